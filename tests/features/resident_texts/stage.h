/* A test hub with a virtual clock and a text message provider whose responses the test invents. The
 * clock begins on Tuesday 24 November at 9:00, and every session starts at 10:00. */
#ifndef FEATURES_RESIDENT_TEXTS_STAGE_H
#define FEATURES_RESIDENT_TEXTS_STAGE_H

#include "lib/messaging/messaging.h"
#include "support/hire.h"

#define MOBILE "13800000001"
#define LANDLINE "02885550101"
#define YOGA "yoga.2026-11-27"

enum { TEXTS = 1, CALLS = 2, DELIVERIES_MAX = 8, TEMPLATES_MAX = 96 };

struct stage {
    struct world world;
    struct store *store;
    struct arena arena;
    int64_t revision;
    uint32_t tickets;
    /* If set, the hub can ask the provider whether a text message was delivered, and gets this
     * reply. */
    enum messaging_pickup reply;
};

void publish(struct stage *s, const char *starts);
void add_provider(struct stage *s, int ways);
void start(struct stage *s, int ways);
void stop(struct stage *s);
instant at(int days, int hour);
void submit(struct stage *s, enum op_kind kind, const char *body, const struct envelope *envelope);
const char *visit(struct stage *s, enum op_kind kind, const char *members, const char *phone,
                  const char *choice);
const char *book(struct stage *s, const char *session, const char *phone, const char *choice);
const char *request(struct stage *s, const char *kind, const char *phone, const char *choice);
void act(struct stage *s, enum op_kind kind, const char *ticket, const char *more);
void set_session(struct stage *s, enum op_kind kind, const char *session);
const char *send_as(struct stage *s, enum messaging_outcome outcome);
const char *send_now(struct stage *s);
const char *send_at(struct stage *s, instant when);
size_t to_phone(struct stage *s);
int64_t queued_ever(struct stage *s);

#endif
