/* One request as its page's heading, a row of a list and the export say it: what exactly, where,
 * who has it and when it is due. Hub only. A confidential request, and an ordinary one that shares
 * its title, has only that neutral title: no place, no grid and no urgency, whoever reads it. */
#ifndef SERVICE_STAFF_API_REQUESTS_REQUEST_SUMMARY_H
#define SERVICE_STAFF_API_REQUESTS_REQUEST_SUMMARY_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/keys.h"
#include "core/domain/member.h"
#include "core/i18n/passed_words.h"
#include "core/staff/access.h"
#include "core/store/store.h"
#include "features/jobs/job.h"
#include "features/requests/work_order.h"
#include "features/tickets/timeliness.h"

/* The staff member who reads requests, and what the reading needs. */
struct request_reader {
    struct store *store;
    const struct member *member;
    struct arena *arena; /* It receives decrypted words, so its owner must wipe it. */
    enum lang lang;
    instant now;
    const struct hub_keys *keys; /* NULL: nothing is decrypted */
    /* These open only the chosen parts of a place that is encrypted because of its typed words.
     * Those parts are not personal, so that is no reading. It may be NULL. */
    const struct hub_keys *place_keys;
    /* It receives each ticket of which something was decrypted, and the caller must record them
     * (core/staff/access.h). Once it is full, nothing more is decrypted. */
    struct access_shown *shown;
};

/* How urgent a request is by its nature. That has nothing to do with being late. */
enum request_urgency { URGENCY_USUAL, URGENCY_SOON, URGENCY_URGENT };

/* Texts are in the reader's language and arena, and "" where there is nothing to say. */
struct request_summary {
    const char *ticket, *station;
    int64_t op;             /* the row of the op that filed it */
    const char *what;       /* the answer that was chosen, or the first words; else the kind */
    const char *typed;      /* all free text that the reader may see */
    bool has_spoken_crisis; /* in the draft of a voice note that the reader may hear */
    const char *kind, *where, *grid;
    const struct field *place; /* the question that `where` answers, or NULL */
    bool is_place_typed; /* The answer is not personal, but at least its words are encrypted. */
    const char *awaited; /* for whom an untaken request waits, as a sentence */
    const char *hand_over_note; /* that a colleague left when she passed it to the reader */
    const char *handler;        /* a colleague's name, or an office outside */
    struct request_status status;
    struct work_order order;
    const char *party; /* the partner of its current job, or the system that has it */
    const char *desk;  /* the office of its current job, if that is no partner */
    enum job_why back; /* why its job needs the responsible member now */
    enum request_urgency urgency;
    instant filed_at, closed_at;
    instant began_at, due_at;       /* of its present time limit; due_at 0: none was promised yet */
    const struct job_visit *visits; /* that were agreed with any resident of its group */
    instant first_due_at;           /* by which it is on time or late; 0: it is neither */
    instant came_at; /* when staff first came or answered, if that was the promise; otherwise 0 */
    bool has_come;   /* They have done so within its present time limit. */
    bool is_arrival; /* The promise is that somebody comes. */
    const struct urgency *promised; /* NULL if it is discreet or unknown */
    struct timeliness time;
    enum op_kind
        main_move; /* unless a step on another page comes first (features/tickets/staff.h) */
    bool is_duplicate, is_reported; /* core/domain/request_sql.h */
    int64_t events; /* how many its history has, which tells a repeated move from a new one */
    int duplicates; /* that were merged into it, and have not been withdrawn */
    int rating;     /* 0: none */
    bool is_own, is_reopened, is_discreet;
    bool is_reminder;                      /* features/requests/finding.h */
    bool is_due_covered;                   /* It may really be due earlier (core/staff/twin.h). */
    bool has_new_words;                    /* The resident has added words that nobody has read. */
    bool has_new_photo;                    /* The resident has added one since the last event. */
    bool needs_call_back, was_called_back; /* after a bad rating */
};

/* False: there is no such request, or the member may not list it. */
bool request_summary_read(const struct request_reader *reader, const char *ticket,
                          struct request_summary *out);
/* Call it before reading several (lib/db/rehearsal.h). It decrypts and records nothing. */
void request_summary_rehearse(const struct request_reader *reader, const char *const *tickets,
                              size_t n);

/* `kind` may be NULL, for one that the content has lost; such a request counts as discreet. */
bool request_kind_is_discreet(const struct catalogue *catalogue, const struct request_kind *kind);
enum request_urgency request_urgency_of(const struct catalogue *catalogue,
                                        const struct request_kind *kind,
                                        const struct urgency *urgency, const char *station);
/* Decrypts the envelope of an op about this ticket, and adds the ticket to reader->shown. The
 * caller has checked the right, and releases the result. NULL: there is none, or it was erased. */
struct json_t *request_reader_open(const struct request_reader *reader, const char *ticket,
                                   int64_t op);

#endif
