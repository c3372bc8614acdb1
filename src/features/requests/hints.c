#include "features/requests/hints.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/words_in_english.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/staff/standing.h"
#include "core/store/internal.h"
#include "features/requests/agreed.h"
#include "features/requests/english.h"

/* The `kind` in the table staff_item for an op on a request that the hub refused without its author
 * seeing that. The item's detail is the op's row. */
#define LOST_MOVE "lost_move"

constexpr int ANSWERED_WITHIN_S = 10;

void hints_hear_refusal(struct application *a)
{
    struct member member;
    if (request_is_move_of(a->kind, MOVER_STAFF) && !str_equal(a->op->kiosk, "hub") &&
        a->context->arrived_at - a->judged_at > ANSWERED_WITHIN_S && right_signer(a, &member)) {
        SCOPED_ARENA arena = {};
        staff_add(a, LOST_MOVE, a->body.ticket, arena_printf(&arena, "%lld", (long long)a->n));
    }
}

/* Returns a sentence about the last op on this request that the hub refused without its author
 * seeing that, or NULL if there is none or the request was closed since. */
static const char *say_lost_move(struct store *store, const char *ticket, enum lang lang,
                                 struct arena *arena)
{
    int64_t op =
        db_int(store->db, 0,
               "SELECT CAST(i.detail AS BIGINT) FROM staff_item i"
               " WHERE i.kind = '" LOST_MOVE "' AND i.ref IN (" REQUEST_GROUP_TICKETS ")"
               " AND i.at >= (SELECT coalesce(closed_at, 0) FROM request WHERE ticket = ?1)"
               " ORDER BY i.n DESC LIMIT 1",
               "s", ticket);
    if (op == 0) {
        return nullptr;
    }
    struct query *row = db_query(store->db,
                                 "SELECT m.name, o.kind FROM op o"
                                 " JOIN member m ON m.id = (o.body ->> 'by') WHERE o.n = ?1",
                                 "i", op);
    if (!query_next(row)) {
        return nullptr;
    }
    const char *move = text_word(lang, "staff_move", query_text(row, 1));
    const char *sentence = text_fmt(arena, lang, MSG_HINTS_LOST_MOVE, query_text(row, 0),
                                    move != nullptr ? move : text_get(lang, MSG_HINTS_CALL));
    query_end(row);
    return sentence;
}

static void put_hint(const char *zh, const char *en, struct buf *out)
{
    if (zh != nullptr && en != nullptr) {
        buf_puts(out, out->data[out->len - 1] == '[' ? "{\"zh\":" : ",{\"zh\":");
        buf_put_json(out, zh);
        put_text(out, "en", en);
        buf_putc(out, '}');
    }
}

static void put_message(enum msg message, struct buf *out)
{
    put_hint(text_get(LANG_ZH, message), text_get(LANG_EN, message), out);
}

static bool has_attachments(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM envelope WHERE box IS NOT NULL AND op IN"
                  " (SELECT n.op FROM request_note n JOIN op o ON o.n = n.op"
                  " WHERE o.kind <> 'contact' AND n.ticket IN (" REQUEST_GROUP_TICKETS ")"
                  " UNION ALL SELECT op FROM request_photo"
                  " WHERE ticket IN (" REQUEST_GROUP_TICKETS ")) LIMIT 1",
                  "s", ticket) != 0;
}

static void put_chosen_days(struct store *store, const char *ticket, day_number today,
                            struct buf *out)
{
    bool is_chosen[AGREE_AHEAD_DAYS];
    const char *separator = "";
    agreed_mark_chosen_days(store, ticket, today, is_chosen);
    buf_puts(out, ",\"chosen_days\":[");
    for (int i = 0; i < AGREE_AHEAD_DAYS; i++) {
        if (is_chosen[i]) {
            buf_printf(out, "%s%lld", separator, (long long)today + i);
            separator = ",";
        }
    }
    buf_putc(out, ']');
}

void hints_put(struct store *store, const struct member *member, const char *ticket, instant now,
               bool is_browser, struct buf *out)
{
    SCOPED_ARENA arena = {};
    struct request_standing standing = {};
    struct right_matter rights;
    struct agreed agreed;
    if (!member_matter(store, member, ticket, &rights)) {
        return;
    }
    bool may_open = member_may(member->role, RIGHT_OPEN_REQUEST, &rights);
    agreed_read(store, ticket, &agreed);
    if (agreed.until > now) {
        request_stands(store, ticket, &standing);
    }
    buf_puts(out, ",\"hints\":[");
    const char *lost = say_lost_move(store, ticket, LANG_ZH, &arena);
    put_hint(lost, lost != nullptr ? say_lost_move(store, ticket, LANG_EN, &arena) : nullptr, out);
    if (agreed.until > now && !rights.is_confidential &&
        agreed_visit_is_on_hold(&standing.status)) {
        put_message(MSG_PASSED_VISIT_ON_HOLD, out);
    }
    if (may_open && is_hub(store) && agreed_find_leak(store, ticket) != 0) {
        put_message(MSG_PASSED_WORD_KNOWN, out);
    }
    if (!is_browser && (may_open || !rights.is_confidential) &&
        english_was_used_for_request(store, ticket)) {
        put_message(MSG_ENGLISH_AT_KIOSK, out);
    }
    if (!is_browser && may_open && has_attachments(store, ticket)) {
        put_message(MSG_HINTS_ATTACHMENTS, out);
    }
    buf_putc(out, ']');
    if (!is_browser && (may_open || !rights.is_confidential)) {
        put_chosen_days(store, ticket, day_of_instant(now), out);
    }
}
