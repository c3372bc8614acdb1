#include "service/intent/body.h"

#include <inttypes.h>

#include "base/str.h"

static void put_name(struct buf *out, const char *name)
{
    bool is_first = out->data[out->len - 1] == '{';
    buf_printf(out, "%s\"%s\":", is_first ? "" : ",", name);
}

static void add_text(struct buf *out, const char *name, const char *text)
{
    put_name(out, name);
    buf_put_json(out, text);
}

static void add_if_there(struct buf *out, const char *name, const char *text)
{
    if (text[0]) {
        add_text(out, name, text);
    }
}

static void add_int(struct buf *out, const char *name, int32_t value)
{
    put_name(out, name);
    buf_printf(out, "%" PRId32, value);
}

static void put_book(const struct intent *intent, const char *pool, struct buf *out)
{
    add_text(out, "session", intent->book.session);
    add_int(out, "seats", intent->book.seats);
    add_text(out, "pool", pool);
    if (intent->book.starts_at != 0) {
        put_name(out, "starts_at");
        buf_printf(out, "%" PRId64, intent->book.starts_at);
    }
    if (intent->book.is_there) {
        add_int(out, "there", 1);
    }
    const struct booking_extras *extras = &intent->book.extras;
    add_if_there(out, "lead", intent->book.lead);
    add_if_there(out, "purpose", extras->purpose);
    if (extras->slots > 1) {
        add_int(out, "slots", extras->slots);
    }
    if (extras->guests > 0) {
        add_int(out, "guests", extras->guests);
    }
    if (extras->is_sharer) {
        add_int(out, "sharer", 1);
    }
}

_Static_assert(INTENT_JSON_MAX + INTENT_SHOWN_MAX + 1000 <= OP_BODY_MAX,
               "the largest request fits into an op");

static void put_file(const struct intent *intent, struct buf *out)
{
    add_text(out, "request", intent->file.request);
    add_text(out, "grid", intent->file.grid);
    add_text(out, "urgency", intent->file.urgency);
    add_if_there(out, "spot", intent->file.spot);
    add_if_there(out, "what", intent->file.what);
    add_if_there(out, "posting", intent->file.posting);
    put_name(out, "fields");
    buf_puts(out, intent->file.fields[0] ? intent->file.fields : "{}");
    if (intent->file.shown[0]) {
        put_name(out, "shown");
        buf_puts(out, intent->file.shown);
    }
}

static void put_move(const struct intent *intent, struct buf *out)
{
    if (intent->move.token[0]) {
        add_text(out, "token", intent->move.token);
    }
    if (intent->move.rating > 0) {
        add_int(out, "rating", intent->move.rating);
    }
    if (intent->move.why[0]) {
        add_text(out, "note", intent->move.why);
    }
    add_if_there(out, "who", intent->move.who);
    if (intent->move.is_of_slip) {
        add_int(out, "slip", 1);
    }
    if (intent->kind == OP_REBOOK) {
        add_text(out, "session", intent->move.session);
        add_int(out, "seats", intent->move.seats);
    }
}

static void put_work(const struct intent *intent, struct buf *out)
{
    add_text(out, "by", intent->work.by);
    add_if_there(out, "op", intent->work.op);
    if (intent->work.session[0]) {
        add_text(out, "session", intent->work.session);
    }
    if (intent->work.note[0]) {
        add_text(out, "note", intent->work.note);
    }
    if (intent->work.note_en[0]) {
        add_text(out, "en", intent->work.note_en);
    }
    if (intent->work.to[0]) {
        add_text(out, "to", intent->work.to);
    }
    if (intent->work.until != 0) {
        put_name(out, "number");
        buf_printf(out, "%" PRId64, intent->work.until);
    }
    if (intent->work.ends != 0) {
        put_name(out, "until");
        buf_printf(out, "%" PRId64, intent->work.ends);
    }
}

static void put_call(const struct intent *intent, struct buf *out)
{
    char hex[2 * OP_ID_SIZE + 1];
    if (intent->kind == OP_CALL) {
        add_text(out, "screen", intent->call.screen);
        return;
    }
    hex_encode(intent->call.op.bytes, sizeof intent->call.op.bytes, hex);
    add_text(out, "op", hex);
    if (intent->kind != OP_CALL_OFF) {
        add_text(out, "by", intent->call.by);
    }
}

static void put_thing(const struct intent *intent, struct buf *out)
{
    add_text(out, "group", intent->thing.group);
    add_if_there(out, "item", intent->kind == OP_LEND ? intent->thing.item : "");
    add_if_there(out, "thing", intent->thing.code);
    add_if_there(out, "how", intent->thing.how);
    if (intent->kind == OP_COUNT || intent->kind == OP_MOVE) {
        add_int(out, "n", intent->thing.n);
        add_text(out, "station", intent->thing.station);
        add_if_there(out, "to", intent->thing.to);
        add_text(out, "by", intent->thing.by);
    }
}

/* A card's code is made when all else is ready (intent.c). */
static void put_rest_stop(const struct intent *intent, struct buf *out)
{
    if (intent->kind == OP_PRESENT) {
        add_text(out, "what", "rider");
        add_if_there(out, "grid", intent->present.grid);
    } else if (intent->kind == OP_HAND_OUT) {
        add_text(out, "item", intent->hand_out.item);
        add_text(out, "group", intent->hand_out.group);
        add_int(out, "n", intent->hand_out.n);
        add_int(out, "for_other", intent->hand_out.is_for_other);
        add_int(out, "is_given", intent->link == INTENT_LINK_OFFLINE);
    } else if (intent->kind == OP_CONDITION) {
        add_text(out, "amenity", intent->condition.amenity);
        add_text(out, "how", intent->condition.how);
    } else if (intent->kind == OP_JOIN) {
        add_text(out, "spot", intent->join.spot);
    }
}

static void put_own(const struct intent *intent, const char *pool, struct buf *out)
{
    if (intent->is_signed && intent->kind == OP_CHECK_IN) {
        put_work(intent, out);
        return;
    }
    switch (intent->kind) {
    case OP_BOOK:
        put_book(intent, pool, out);
        break;
    case OP_FILE:
        put_file(intent, out);
        break;
    case OP_TAKE:
    case OP_WORK:
    case OP_DONE:
    case OP_REFUSE:
    case OP_TRANSFER:
    case OP_OPEN:
    case OP_TELL:
    case OP_DELAY:
    case OP_AGREE:
    case OP_FOLLOW_UP:
    case OP_REDO:
    case OP_HAND_OVER:
    case OP_SESSION_OFF:
    case OP_SESSION_ON:
    case OP_FORGIVE:
    case OP_COLLECT:
    case OP_QUEUE_CALL:
        put_work(intent, out);
        break;
    case OP_LEND:
    case OP_RETURN:
    case OP_COUNT:
    case OP_MOVE:
        put_thing(intent, out);
        break;
    case OP_CALL:
    case OP_CALL_OFF:
    case OP_CALL_ANSWER:
    case OP_CALL_CLOSE:
        put_call(intent, out);
        break;
    case OP_CARD:
    case OP_PRESENT:
    case OP_HAND_OUT:
    case OP_CONDITION:
    case OP_JOIN:
        put_rest_stop(intent, out);
        break;
    case OP_QUEUE:
        add_text(out, "queue", intent->queue.id);
        break;
    case OP_RETIRE:
        add_text(out, "kiosk", intent->retire.kiosk);
        break;
    default:
        put_move(intent, out);
        break;
    }
}

void intent_put_body(const struct intent *intent, const char *ticket, const char *pool,
                     struct buf *out)
{
    if (intent->is_whole) {
        buf_puts(out, intent->whole.body);
        return;
    }
    buf_putc(out, '{');
    if (ticket[0]) {
        add_text(out, "ticket", ticket);
    }
    put_own(intent, pool, out);
    if (intent->helper[0]) {
        add_text(out, "helper", intent->helper);
    }
    if (intent->is_on_paper) {
        add_int(out, "on_paper", 1);
    }
    buf_putc(out, '}');
}
