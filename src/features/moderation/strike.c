#include "features/moderation/strike.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/phrase.h"
#include "core/staff/right.h"
#include "core/store/envelopes/erase_at_once.h"
#include "core/store/envelopes/typed.h"
#include "core/store/envelopes/typed_public.h"
#include "core/store/internal.h"
#include "features/booking/session_off.h"
#include "features/moderation/public_words.h"
#include "features/riders/concern.h"
#include "features/wall/pages.h"

/* ---- judging ---- */

static bool has_right(struct application *a)
{
    struct member member;
    return a->context->member == nullptr ||
           (right_signer(a, &member) &&
            member_may(member.role, RIGHT_ADMINISTER,
                       &(struct right_matter){
                           .is_of_station = catalogue_is_for(member.station, a->body.station)}));
}

static enum reason find_objection(struct application *a)
{
    int what = strike_what_parse(row_text(a->body.json, "what"));
    if (!has_right(a)) {
        return REASON_NO_RIGHT;
    }
    if (what < 0) {
        return REASON_BAD_BODY;
    }
    SCOPED_ARENA arena = {};
    struct strike_target target;
    bool is_there =
        !is_hub(a->store) ||
        strike_find(a->store, (enum strike_what)what, a->body.station,
                    row_text(a->body.json, "ref"), row_text(a->body.json, "part"), &arena, &target);
    return is_there ? REASON_NONE : REASON_EDITED_MEANWHILE;
}

static void decide(struct application *a)
{
    verdict_set_by_hub(a, find_objection(a));
}

/* ---- effects ---- */

static void strike_concern(struct application *a, const char *ticket,
                           [[maybe_unused]] const char *part)
{
    concern_set_words(
        a->store, db_int(a->store->db, 0, "SELECT op FROM request WHERE ticket = ?1", "s", ticket),
        "");
}

/* Erases the copies of a public wall posting's text from the history of this ticket, which is the
 * posted wish or a neighbour's claim to fulfil it. */
static void strike_copies(struct store *store, const char *ticket, const char *words)
{
    if (ticket[0] == '\0' || words[0] == '\0') {
        return;
    }
    db_run(store->db,
           "UPDATE ticket_event SET note = ?3 WHERE ticket = ?1 AND instr(note, ?2) > 0"
           " AND EXISTS (SELECT 1 FROM op o WHERE o.n = ticket_event.turn / 1024"
           "  AND o.kind IN('post','posting_step'))",
           "sss", ticket, words, TYPED_ERASED_MARK);
    feed_mark_ticket(store, ticket);
}

static void strike_posting(struct application *a, const char *id, const char *part)
{
    SCOPED_ARENA arena = {};
    struct posting posting;
    if (posting_find(a->store, id, &arena, &posting)) {
        struct text *words = nullptr;
        if (str_equal(part, STRIKE_WHOLE)) {
            words = &posting.words;
        } else if (str_equal(part, "fund")) {
            words = &posting.fund;
        }
        for (size_t i = 0; str_starts(part, WALL_OF_STEP) && i < posting.steps_n; i++) {
            if (str_equal(part + strlen(WALL_OF_STEP), posting.steps[i].id)) {
                words = &posting.steps[i].words;
            }
        }
        if (words != nullptr) {
            strike_copies(a->store, posting.source, words->zh);
            strike_copies(a->store, posting.claim, words->zh);
            *words = words == &posting.words ? (struct text){phrase_get(LANG_ZH, MSG_STRIKE_STRUCK),
                                                             phrase_get(LANG_EN, MSG_STRIKE_STRUCK)}
                                             : (struct text){"", ""};
            posting_write(a->store, &posting);
        }
    }
}

static void strike_offer(struct application *a, const char *id, const char *part)
{
    db_run(a->store->db,
           "UPDATE offer SET what = CASE ?2 WHEN 'what' THEN ?3 ELSE what END,"
           " what_en = CASE ?2 WHEN 'what' THEN ?4 ELSE what_en END,"
           " employer = CASE ?2 WHEN 'employer' THEN ?3 ELSE employer END,"
           " place = CASE ?2 WHEN 'place' THEN ?3 ELSE place END,"
           " pay = CASE ?2 WHEN 'pay' THEN ?3 ELSE pay END WHERE id = ?1",
           "ssss", id, part, phrase_get(LANG_ZH, MSG_STRIKE_STRUCK),
           phrase_get(LANG_EN, MSG_STRIKE_STRUCK));
    feed_mark(a->store, "offer", id);
}

static void strike_recap(struct application *a, const char *event,
                         [[maybe_unused]] const char *part)
{
    db_run(a->store->db, "UPDATE recap SET words = '' WHERE event = ?1", "s", event);
    feed_mark(a->store, "recap", event);
}

static void strike_session(struct application *a, const char *session,
                           [[maybe_unused]] const char *part)
{
    session_off_strike_reason(a->store, session);
}

/* Erases the texts of one entry in a request's history; `part` is the id of its op. A database
 * rebuild skips the op's own texts, which it finds erased already. */
static void strike_step(struct application *a, const char *ticket, const char *part)
{
    struct op_id id;
    if (!hex_decode(part, id.bytes, sizeof id.bytes)) {
        return;
    }
    struct db *db = a->store->db;
    int64_t op = db_int(db, 0, "SELECT n FROM op WHERE id = ?1", "b", id.bytes, sizeof id.bytes);
    if (db_int(db, 0, "SELECT 1 FROM op WHERE n = ?1 AND kind IN('post','posting_step')", "i",
               op)) {
        db_run(db,
               "UPDATE ticket_event SET note = ?3"
               " WHERE ticket = ?1 AND turn / 1024 = ?2 AND note <> ''",
               "sis", ticket, op, TYPED_ERASED_MARK);
        feed_mark_ticket(a->store, ticket);
    } else if (!a->store->is_rebuilding) {
        erase_at_once(a, op);
        typed_erase(a->store, op);
    }
}

static void apply(struct application *a)
{
    static void (*const strike[STRIKE_WHAT_COUNT])(struct application *, const char *,
                                                   const char *) = {
        [STRIKE_CONCERN] = strike_concern, [STRIKE_POSTING] = strike_posting,
        [STRIKE_OFFER] = strike_offer,     [STRIKE_RECAP] = strike_recap,
        [STRIKE_SESSION] = strike_session, [STRIKE_STEP] = strike_step};
    int what = strike_what_parse(row_text(a->body.json, "what"));
    if (is_hub(a->store) && what >= 0) {
        strike[what](a, row_text(a->body.json, "ref"), row_text(a->body.json, "part"));
        db_run(a->store->db,
               "INSERT INTO audit(op, at, member, station) VALUES(?1, ?2, ?3, ?4)"
               " ON CONFLICT DO NOTHING",
               "iiss", a->n, a->judged_at, a->body.by, a->body.station);
    }
}

static const struct op_row ops[] = {
    {OP_STRIKE, BY_STAFF | RIGHT_ALWAYS, "by station what ref part", decide, apply}, {0}};
const struct mechanism mechanism_strike = {.ops = ops,
                                           .typed = public_words_rows,
                                           .ledger = &strike_ledger,
                                           .redirect = typed_public_restore,
                                           .heard = public_words_hear};
