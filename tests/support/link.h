/* A hub and kiosks in one process; bytes are passed by hand. */
#ifndef SUPPORT_LINK_H
#define SUPPORT_LINK_H

#include "core/crypto/member.h"
#include "service/engine/step.h"
#include "service/sync/client.h"
#include "support/fixture.h"
#include "support/old_release.h"

struct test_hub {
    struct store *store;
    struct hub_keys keys;
    struct hub *hub;
    struct env env;
    const char *folder;
    bool is_rolled_back; /* Like a hub of release 0.8, it does not say its level. */
};

enum { LINK_READERS_MAX = 8 };

struct test_kiosk {
    struct store *store;
    struct kiosk_keys keys;
    struct sync_client *client;
    struct env env;
    /* link_settle opens the sealed rows with the first of these that can (support/hire.h). */
    struct member_keys readers[LINK_READERS_MAX];
    int readers_len;
    bool is_older; /* its bookings do not say which time the visitor read */
    enum release release;
    struct buf *heard; /* If set, it collects the hub's answers. */
};

void link_hub_start(struct test_hub *hub, const char *folder, struct test_clock *clock);
void link_hub_stop(struct test_hub *hub);
/* A token for station demo, valid one day. */
void link_token(struct test_hub *hub, char out[96]);
void link_token_of(struct test_hub *hub, const char *station, char out[96]);
void link_kiosk_start(struct test_kiosk *kiosk, const char *folder, const char *name,
                      struct test_clock *clock, const char *token);
void link_kiosk_stop(struct test_kiosk *kiosk);

/* Carries requests until the kiosk only polls; false when it could not get there in 300. */
bool link_settle(struct test_kiosk *kiosk, struct test_hub *hub);
/* One exchange as it is; lose_answer: the hub hears, the kiosk does not. Returns whether there was
 * something to send. */
bool link_exchange(struct test_kiosk *kiosk, struct test_hub *hub, bool lose_answer);

/* Books with the kiosk's own way of choosing a pool ("hub" or the kiosk's id); returns the verdict
 * given here. ticket: TICKET_SIZE. */
struct verdict link_book(struct test_kiosk *kiosk, const char *session, int seats, const char *pool,
                         int phone, char *ticket);
/* With more members: ,"NAME":VALUE … */
struct verdict link_book_with(struct test_kiosk *kiosk, const char *session, int seats,
                              const char *pool, int phone, const char *more, char *ticket);
/* Files a request of a kind whose one urgency is "urgent"; phone and ticket as above. */
struct verdict link_file(struct test_kiosk *kiosk, const char *request, int phone, char *ticket);

#endif
