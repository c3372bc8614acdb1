#include "features/lending/intent.h"

#include "core/domain/body_writer.h"

void loan_put_body(const struct loan_intent *loan, enum op_kind kind, struct buf *out)
{
    body_add_text(out, "group", loan->group);
    body_add_if_there(out, "item", kind == OP_LEND ? loan->item : "");
    body_add_if_there(out, "thing", loan->code);
    body_add_if_there(out, "how", loan->how);
    body_add_int(out, "settles", 1);
    if (kind == OP_COUNT || kind == OP_MOVE) {
        body_add_int(out, "n", loan->n);
        body_add_text(out, "station", loan->station);
        body_add_if_there(out, "to", loan->to);
        body_add_text(out, "by", loan->by);
    }
}

void hand_out_put_body(const struct hand_out_intent *hand_out, bool is_offline, struct buf *out)
{
    body_add_text(out, "item", hand_out->item);
    body_add_text(out, "group", hand_out->group);
    body_add_int(out, "n", hand_out->n);
    body_add_int(out, "for_other", hand_out->is_for_other);
    body_add_int(out, "is_given", is_offline);
}
