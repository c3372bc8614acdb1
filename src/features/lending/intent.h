/* What a visitor or staff want to do with a station's items, and the op bodies that say it. */
#ifndef FEATURES_LENDING_INTENT_H
#define FEATURES_LENDING_INTENT_H

#include "base/buf.h"
#include "core/domain/code.h"
#include "core/domain/op.h"
#include "core/domain/verdict.h"

struct loan_intent {
    char item[CONTENT_ID_SIZE];           /* LEND: as content has it, or "" */
    char group[16], code[CODE_BODY_SIZE]; /* code: "" of what is only counted */
    char how[8];                          /* RETURN: "", broken, lost */
    int32_t n;                            /* COUNT, MOVE */
    char station[KIOSK_ID_SIZE];          /* COUNT, MOVE: where … */
    char to[KIOSK_ID_SIZE];               /* MOVE: … and where to */
    char by[CONTENT_ID_SIZE];             /* COUNT, MOVE: staff */
};

struct hand_out_intent {
    char item[CONTENT_ID_SIZE], group[16];
    int32_t n;
    bool is_for_other;
    bool has_slip; /* it is signed for at the desk */
};

/* Both append fields to a body (core/domain/body_writer.h). */
void loan_put_body(const struct loan_intent *loan, enum op_kind kind, struct buf *out);
void hand_out_put_body(const struct hand_out_intent *hand_out, bool is_offline, struct buf *out);

#endif
