/* 记一笔 by who works at the hub itself: what somebody wants who rang, as the request that a
 * terminal makes of the same form. A request is settled by the station of the terminal that filed
 * it, so one made here names a terminal of the member's station (member "kiosk" of its body). */
#ifndef FEATURES_REQUESTS_JOT_H
#define FEATURES_REQUESTS_JOT_H

#include <stdbool.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/env.h"
#include "base/lang.h"
#include "base/status.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/personal.h"
#include "core/domain/member.h"
#include "core/domain/op.h"
#include "core/domain/phone.h"
#include "core/domain/verdict.h"
#include "core/store/records/filing.h"
#include "core/store/store.h"

struct json_t;

/* A filing has this member, set to 1, if the caller has asked for confidence. It then has no
 * consent to an outside reader, and its page tells staff. */
#define JOT_WITHHELD "withheld"

/* What there is to fill in: one line, and a phone number as kind->contact wants it. */
struct jot_form {
    const struct request_kind *kind; /* of the store's catalogue */
    const struct field *what;
    char kiosk[KIOSK_ID_SIZE];
};

/* Ready to be stored, with nothing personal in clear. Zeroed before; jot_fini ends it. */
struct jot {
    struct op_id op;
    char ticket[TICKET_SIZE];
    struct buf body;
    unsigned char *box;
    struct envelope envelope;
};

/* The station's first kiosk, or any station's for "". A retired one serves if none is active. */
bool jot_find_kiosk(struct store *store, const char *station, char id[KIOSK_ID_SIZE]);
/* The line that can be typed; NULL: the form requires more than that. */
const struct field *jot_find_line(const struct request_kind *kind);
/* At one of the stations at which the member works; "": at any. False: the member may not, the
 * station has no terminal, or its content has no such form that one line answers. */
bool jot_find_at(struct store *store, const struct member *member, const char *station,
                 struct jot_form *out);
void jot_fini(struct jot *jot);

/* The first words of the note in an opened envelope, which may be NULL; "" if there are none. */
const char *jot_cut_words(const struct json_t *person, struct arena *arena);
/* The question whose answer is a note's topic; NULL if the form is NULL or has none. */
const struct field *jot_find_topic_field(const struct request_kind *form);
/* The topic that the note's author has chosen, which is not personal; or an empty text. */
struct text jot_find_topic(struct store *store, const struct json_t *filing, struct arena *arena);
/* Reads any request's heading and fee, as filing_read_subject does. A note is headed by its topic,
 * because the name of the staff's own form means nothing to a resident. */
struct filing_subject jot_read_subject(const struct catalogue *catalogue,
                                       const struct request_kind *form,
                                       const struct json_t *filing);
/* The title of a note for staff who may not read it: its topic, who noted it down, and when.
 * `filing` is the body of its op. */
const char *jot_say_author(struct store *store, const struct json_t *filing, instant filed_at,
                           enum lang lang, struct arena *arena);

#endif
