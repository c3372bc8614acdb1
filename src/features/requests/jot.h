/* 记一笔 by who works at the hub itself: what somebody wants who rang, as the request that a
 * terminal makes of the same form. A request is settled by the station of the terminal that filed
 * it, so one made here names a terminal of the member's station (member "kiosk" of its body). */
#ifndef FEATURES_REQUESTS_JOT_H
#define FEATURES_REQUESTS_JOT_H

#include <stdbool.h>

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
#include "core/store/store.h"

enum { JOT_TEXT_SIZE = 1001 };

/* What there is to fill in: one line, and a phone number as kind->contact wants it. */
struct jot_form {
    const struct request_kind *kind; /* of the store's catalogue */
    const struct field *what;
    char kiosk[KIOSK_ID_SIZE];
};

/* What was filled in, as it was typed but for its spaces. */
struct jot_said {
    char what[JOT_TEXT_SIZE];
    char phone[PHONE_SIZE];
};

/* Ready to be stored, with nothing personal in clear. Zeroed before; jot_fini ends it. */
struct jot {
    struct op_id op;
    char ticket[TICKET_SIZE];
    struct buf body;
    unsigned char *box;
    struct envelope envelope;
};

/* False: the member may not, their station has no terminal, or its content has no such form that
 * one line answers. */
bool jot_find(struct store *store, const char *member, struct jot_form *out);
/* The same at one of the stations at which the member works; "": at any. */
bool jot_find_at(struct store *store, const struct member *member, const char *station,
                 struct jot_form *out);
/* Whether all is there that the form wants. */
bool jot_has_what(const struct jot_form *form, const struct jot_said *said);
bool jot_has_phone(const struct jot_form *form, const struct jot_said *said);
/* seed: secret, and the same of the same page, so that a form that is sent twice is one matter.
 * lang: in which the form was read. Takes tens of milliseconds with a phone number; reads. */
enum status jot_make(struct store *store, const struct env *env, const struct contact_cost *cost,
                     const struct jot_form *form, const struct jot_said *said, const char *member,
                     const char *seed, enum lang lang, struct jot *out) MUST_CHECK;
/* In a batch of the hub's writer. ERR_CONFLICT: another matter has the number; a new seed gives a
 * new one. */
enum status jot_submit(struct store *store, const struct env *env, const struct jot *jot,
                       struct verdict *out) MUST_CHECK;
void jot_fini(struct jot *jot);

#endif
