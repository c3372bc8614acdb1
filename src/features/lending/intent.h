/* A visitor's or staff member's input about a station's stock, such as borrowing, returning or
 * counting items, and the op bodies made from it. */
#ifndef FEATURES_LENDING_INTENT_H
#define FEATURES_LENDING_INTENT_H

#include "base/buf.h"
#include "core/domain/code.h"
#include "core/domain/op.h"
#include "core/domain/verdict.h"

struct loan_intent {
    char item[CONTENT_ID_SIZE]; /* for LEND: the item's id in the content, or "" */
    /* the kind of item, and the code on its label; `code` is "" for unlabelled items */
    char group[16], code[CODE_BODY_SIZE];
    char how[8];                 /* for RETURN: "", "broken" or "lost" */
    int32_t n;                   /* for COUNT and MOVE: the number of items */
    char station[KIOSK_ID_SIZE]; /* for COUNT and MOVE: the station where the items are */
    char to[KIOSK_ID_SIZE];      /* for MOVE: the station that they go to */
    char by[CONTENT_ID_SIZE];    /* for COUNT and MOVE: the staff member */
};

struct hand_out_intent {
    char item[CONTENT_ID_SIZE], group[16];
    int32_t n;
    bool is_for_other;
    bool has_slip; /* the visitor signs for the supply at the desk */
};

/* The next two functions append the intent's JSON fields to an op's body
 * (core/domain/body_writer.h). */
void loan_put_body(const struct loan_intent *loan, enum op_kind kind, struct buf *out);
void hand_out_put_body(const struct hand_out_intent *hand_out, bool is_offline, struct buf *out);

#endif
