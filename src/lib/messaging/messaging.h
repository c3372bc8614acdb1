/* The services through which the hub reaches people: group robots, Standard Webhooks, and providers
 * of text messages and calls. This folder builds and signs their requests (request.h) and reads
 * their answers (answer.h). It does no I/O and has no clock; lib/transport does the sending. */
#ifndef LIB_MESSAGING_MESSAGING_H
#define LIB_MESSAGING_MESSAGING_H

#include <stddef.h>

#include "base/instant.h"

enum messaging_kind {
    MESSAGING_WECOM,
    MESSAGING_DINGTALK,
    MESSAGING_FEISHU,
    MESSAGING_WEBHOOK,
    MESSAGING_ALIYUN,
    MESSAGING_TENCENT,
    MESSAGING_KIND_COUNT
};

enum messaging_way {
    MESSAGING_POST, /* to a robot or a webhook */
    MESSAGING_TEXT,
    MESSAGING_CALL,
};

/* The settings of one account with a messaging service. A field that the service does not use is ""
 * or NULL. */
struct messaging_account {
    enum messaging_kind kind;
    /* For a provider of texts and calls, an empty url means the provider's official host. An empty
     * call_url means its official host for calls, unless url names another server, which then gets
     * the calls too. */
    const char *url, *call_url;
    const char *secret;    /* optional for DingTalk and Feishu; "whsec_…" for a webhook */
    const char *key_id;    /* Aliyun's AccessKey ID, or Tencent's SecretId */
    const char *sign_name; /* the sender's approved name in text messages */
    const char *app_id, *voice_app_id, *region; /* Tencent only */
    const char *keyword;                        /* a word that the robot demands in each message */
    /* Aliyun only: the account's own phone number, from which calls come; empty if Aliyun's shared
     * numbers are used */
    const char *caller;
};

struct messaging_variable {
    const char *name, *value;
};

struct messaging_message {
    enum messaging_way way;
    const char *id; /* the message's id, which is the same for every attempt */
    /* Robots: plain text, in which the library disarms mentions and markup. If the text is too long
     * it is cut, but a last line that holds a link is kept whole. */
    const char *text;
    bool mentions_all; /* robots: the whole group is notified */
    /* webhooks only: the event's type, such as "alarm.raised", and its data as a JSON object */
    const char *type, *data_json;
    instant created_at;
    /* SMS and calls only: the recipient, and the provider's message template */
    const char *phone, *template_id;
    const struct messaging_variable *variables;
    size_t variables_len;
    /* If call_id is set, nothing is sent. Instead the provider is asked how the call or text with
     * this id ended, which it accepted at `created_at`. `asked` counts the earlier such queries. A
     * query about a text needs `phone` too. */
    const char *call_id;
    int asked;
};

enum messaging_outcome {
    MESSAGING_SENT,
    MESSAGING_RETRY,     /* It was surely not delivered; try later. */
    MESSAGING_THROTTLED, /* It was not delivered; try later, and pause the whole channel. */
    MESSAGING_UNKNOWN,   /* It may have been delivered. */
    MESSAGING_REJECTED,  /* This message or this phone number will never be accepted. */
    MESSAGING_REFUSED,   /* It was not delivered, for a reason that this release does not know. */
    MESSAGING_BROKEN,    /* The channel will not work until an administrator fixes it. */
    MESSAGING_GONE,      /* HTTP 410: the receiver wants no more messages. */
};
enum { MESSAGING_OUTCOME_COUNT = MESSAGING_GONE + 1, MESSAGING_CODE_SIZE = 80 };
enum { MESSAGING_CALL_ID_SIZE = 64 };

/* A provider's reply to a query about how a call or a text ended. */
enum messaging_pickup {
    MESSAGING_PICKUP_UNKNOWN, /* There was no query, or no reply. */
    MESSAGING_PENDING,        /* The provider has no outcome yet. */
    MESSAGING_FORBIDDEN,      /* The account's key lacks the permission for this query. */
    MESSAGING_ANSWERED,
    MESSAGING_UNANSWERED,    /* The phone was busy, off or not picked up. */
    MESSAGING_DEAD_NUMBER,   /* The phone number is invalid or out of service. */
    MESSAGING_NOT_CONNECTED, /* The call failed for any other reason. */
    MESSAGING_DELIVERED,
    MESSAGING_UNDELIVERED,
};

struct messaging_result {
    enum messaging_outcome outcome;
    int retry_after_s; /* the shortest pause that the service asks for, or 0 */
    /* The service's own error code, or "http_503", "timeout" and so on; "" if the message was sent.
     * It never holds a secret, a URL or a phone number. */
    char code[MESSAGING_CODE_SIZE];
    /* the id of a call or text, if the provider can be asked how it ended */
    char call_id[MESSAGING_CALL_ID_SIZE];
    enum messaging_pickup pickup; /* the reply to a query about how a call or text ended */
};

/* "wecom", "dingtalk", "feishu", "webhook", "aliyun" or "tencent". */
const char *messaging_kind_name(enum messaging_kind kind);
bool messaging_kind_find(const char *name, enum messaging_kind *out);
/* Whether this kind of service sends SMS and makes calls, instead of posting to a chat or a
 * webhook. */
bool messaging_kind_is_provider(enum messaging_kind kind);
/* Whether the kind posts into a group chat. */
bool messaging_kind_is_robot(enum messaging_kind kind);
/* Returns the name of the permission that the account's API key needs to ask how a call or SMS
 * ended, or NULL if the provider cannot be asked. */
const char *messaging_query_right(enum messaging_kind kind, enum messaging_way way);
/* "sent", "retry" and so on. */
const char *messaging_outcome_name(enum messaging_outcome outcome);

/* Whether the error code `code` is in `codes`, a list separated by spaces. An entry that ends with
 * a star matches every code with that prefix. */
bool messaging_code_is_in(const char *codes, const char *code);

/* How many messages one account may send in any minute and in any second. Both are above zero. */
struct messaging_rate {
    int per_minute, per_second;
};
struct messaging_rate messaging_rate_of(enum messaging_kind kind);

/* Returns whether the text is a valid caller id, which has 5 to 20 digits. */
bool messaging_caller_is_valid(const char *caller);

/* Whether url is http:// or https:// with a host, and has no user name, fragment or white space. */
bool messaging_url_is_valid(const char *url);
/* Whether url is https:// and leads to the official API of this kind of service. A webhook has no
 * official API. */
bool messaging_url_is_official(enum messaging_kind kind, const char *url);
/* How the service's own URLs begin; for a provider it is the whole URL. "" for a webhook. */
const char *messaging_official_url(enum messaging_kind kind, enum messaging_way way);
/* Whether a webhook's secret is "whsec_" followed by the Base64 of 24 to 64 bytes. */
bool messaging_webhook_secret_is_valid(const char *secret);

#endif
