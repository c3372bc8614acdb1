/* The ops of walls (features/wall/posting.h). */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/phrase.h"
#include "core/i18n/text.h"
#include "core/staff/right.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/wall/content.h"
#include "features/wall/course.h"
#include "features/wall/pages.h"

/* The `limit` of a removal's verdict if it was posted by mistake, so that its source stays open.
 * The ops of the releases lack this, and so keep their effects. */
enum { KEEPS_SOURCE = 1 };

/* What an op says, and what it is about. */
struct deed {
    struct arena arena;
    char id[POSTING_ID_SIZE], source[TICKET_SIZE], zh[POSTING_TEXT_SIZE], en[POSTING_TEXT_SIZE];
    char what[CONTENT_ID_SIZE], step[CONTENT_ID_SIZE], photo[CONTENT_ID_SIZE],
        opinion[CONTENT_ID_SIZE];
    bool is_undo;
    instant at;
    const struct catalogue *catalogue;
    const struct wall *wall; /* NULL: content has none such, or there is no such posting */
    struct posting posting;  /* `id` NULL: there is none */
};

/* False: the body is not in the form. End with arena_fini in any case. */
static bool read_deed(struct application *a, struct deed *out)
{
    char wall[CONTENT_ID_SIZE];
    const json_t *json = a->body.json, *at = json_object_get(json, "at"),
                 *undo = json_object_get(json, "undo");
    *out = (struct deed){.catalogue = store_catalogue_locked(a->store),
                         .is_undo = undo != NULL,
                         .at = at != NULL ? json_integer_value(at) : a->judged_at};
    if (!take_text(json, "posting", out->id, sizeof out->id) ||
        !take_text(json, "wall", wall, sizeof wall) ||
        !take_text(json, "source", out->source, sizeof out->source) ||
        !take_text(json, "zh", out->zh, sizeof out->zh) ||
        !take_text(json, "en", out->en, sizeof out->en) ||
        !take_text(json, "what", out->what, sizeof out->what) ||
        !take_text(json, "step", out->step, sizeof out->step) ||
        !take_text(json, "photo", out->photo, sizeof out->photo) ||
        !take_text(json, "opinion", out->opinion, sizeof out->opinion)) {
        return false;
    }
    if (a->kind == OP_POST) {
        out->wall = catalogue_find_wall(out->catalogue, wall);
    } else if (posting_find(a->store, out->id, &out->arena, &out->posting)) {
        out->wall = catalogue_recall_wall(out->catalogue, out->posting.wall);
    }
    return utf8_count(out->zh) <= POSTING_WORDS_MAX &&
           (undo == NULL || json_integer_value(undo) == 1);
}

/* ---- judging ---- */

static bool may_post(struct application *a, const struct wall *wall)
{
    struct member member;
    return a->context->member == NULL ||
           (right_signer(a, &member) &&
            member_may(
                member.role, RIGHT_EDIT,
                &(struct right_matter){.is_of_station = member.station[0] == '\0' ||
                                                        str_equal(member.station, wall->station)}));
}

static enum reason judge_post(struct application *a, struct deed *deed)
{
    if (deed->zh[0] == '\0') {
        return REASON_NEEDS_NOTE;
    }
    if (deed->source[0] == '\0' || !is_hub(a->store)) {
        return REASON_NONE;
    }
    if (posting_of_source(a->store, deed->source, &deed->arena, &deed->posting)) {
        return REASON_POSTING_TWICE;
    }
    int64_t is_checked = db_int(
        a->store->db, -1,
        "SELECT CASE WHEN " REQUEST_IS_IN_HAND " THEN 1 ELSE 0 END FROM request r"
        " JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1 AND r.kind = ?2 AND k.station = ?3",
        "sss", deed->source, deed->wall->request, deed->wall->station);
    return is_checked < 0    ? REASON_UNKNOWN_TICKET
           : is_checked == 0 ? REASON_POSTING_UNCHECKED
                             : REASON_NONE;
}

static enum reason judge_change(struct application *a, const struct deed *deed)
{
    if (deed->posting.is_removed) {
        bool is_good = str_equal(deed->what, "outcome")
                           ? course_takes_outcome(a->store, deed->wall, &deed->posting)
                           : str_equal(deed->what, POSTING_TASK_CALL);
        return is_good ? REASON_NONE : REASON_POSTING_OVER;
    }
    if (str_equal(deed->what, "photo")) {
        const struct photo *photo = catalogue_find_photo(deed->catalogue, deed->photo);
        bool is_good = deed->photo[0] == '\0' || (photo != NULL && deed->wall->never_len == 0 &&
                                                  str_equal(photo->station, deed->wall->station));
        return is_good ? REASON_NONE : REASON_BAD_BODY;
    }
    if (str_equal(deed->what, "words")) {
        return deed->zh[0] != '\0' ? REASON_NONE : REASON_NEEDS_NOTE;
    }
    return str_equal(deed->what, "fund") ? REASON_NONE : REASON_BAD_BODY;
}

/* Only a request claims, and only while the posting goes on is that called off. */
static enum reason judge_step(struct application *a, struct deed *deed)
{
    const struct posting *posting = &deed->posting;
    struct posting other;
    int index = wall_find_step(deed->wall, deed->step);
    bool is_claim = deed->wall->manner == WALL_CLAIM && index == WALL_STEP_CLAIM;
    if (index <= 0 || (is_claim && !deed->is_undo) || deed->at > a->judged_at + DAY_S ||
        deed->at < a->judged_at - POSTING_LATE_DAYS * (instant)DAY_S) {
        return REASON_BAD_BODY;
    }
    if (!deed->is_undo || !is_hub(a->store)) {
        return REASON_NONE;
    }
    if (posting_step(posting, deed->wall, (size_t)index).at == 0 ||
        (is_claim && posting->ended_at != 0)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    bool is_posted_anew = (size_t)index == deed->wall->steps_len - 1 &&
                          posting_of_source(a->store, posting->source, &deed->arena, &other);
    return is_posted_anew ? REASON_POSTING_TWICE : REASON_NONE;
}

static enum reason judge_staff(struct application *a, struct deed *deed)
{
    const char *word;
    if (!may_post(a, deed->wall)) {
        return REASON_NO_RIGHT;
    }
    if (wall_find_leak(deed->catalogue, deed->wall, deed->zh, &word) != WALL_LEAK_NONE ||
        wall_find_leak(deed->catalogue, deed->wall, deed->en, &word) != WALL_LEAK_NONE) {
        return REASON_POSTING_TELLS;
    }
    return a->kind == OP_POST             ? judge_post(a, deed)
           : a->kind == OP_POSTING_CHANGE ? judge_change(a, deed)
           : a->kind == OP_POSTING_STEP   ? judge_step(a, deed)
           : deed->zh[0] == '\0'          ? REASON_NEEDS_NOTE
                                          : REASON_NONE;
}

static enum reason judge_back(struct application *a, const struct deed *deed)
{
    char station[KIOSK_ID_SIZE];
    bool is_offered = deed->wall->manner == WALL_SUPPORT && deed->opinion[0] == '\0';
    for (size_t i = 0; deed->wall->manner == WALL_OPINION && i < deed->wall->opinions_len; i++) {
        is_offered = is_offered || str_equal(deed->wall->opinions[i].id, deed->opinion);
    }
    if (!is_offered || !station_of_op(a, station) || !str_equal(station, deed->posting.station)) {
        return REASON_BAD_BODY;
    }
    if (deed->posting.ended_at != 0 ||
        catalogue_find_wall(deed->catalogue, deed->wall->id) == NULL) {
        return REASON_POSTING_OVER;
    }
    int64_t touches =
        db_int(a->store->db, 0,
               "SELECT count(*) FROM posting_touch WHERE posting = ?1 AND kiosk = ?2 AND at > ?3",
               "ssi", deed->id, a->op->kiosk, a->judged_at - DAY_S);
    return touches < POSTING_TOUCHES_MAX ? REASON_NONE : REASON_POSTING_ENOUGH;
}

static enum reason judge_deed(struct application *a, struct deed *deed)
{
    if (a->kind == OP_POSTING_LAPSE) {
        instant until = deed->posting.claim_until;
        return until != 0 && until <= a->judged_at ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
    }
    bool is_gone = deed->posting.is_removed && a->kind != OP_POSTING_CHANGE;
    /* Staff finish the postings of a retired wall, which only the hub knows. */
    if (deed->wall == NULL && deed->posting.id != NULL && !is_gone && a->kind != OP_POSTING_BACK &&
        !is_hub(a->store)) {
        return REASON_NONE;
    }
    if (deed->wall == NULL || is_gone) {
        return a->kind == OP_POST ? REASON_UNKNOWN_KIND : REASON_POSTING_OVER;
    }
    return a->kind == OP_POSTING_BACK ? judge_back(a, deed) : judge_staff(a, deed);
}

static void judge(struct application *a)
{
    struct deed deed;
    enum reason reason = read_deed(a, &deed) ? judge_deed(a, &deed) : REASON_BAD_BODY;
    verdict_set_by_hub(a, reason);
    a->verdict.is_followed =
        a->verdict.code == VERDICT_ACCEPTED && op_is_of_staff(a->store, a->kind);
    if (a->verdict.is_followed && a->kind == OP_POSTING_REMOVE &&
        phrase_is(deed.zh, MSG_WALL_DESK_REMOVE_MISTAKE)) {
        a->verdict.limit = KEEPS_SOURCE;
    }
    arena_fini(&deed.arena);
}

/* ---- effects ---- */

static void post(struct application *a, struct deed *deed)
{
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, deed->id);
    deed->posting = (struct posting){.id = deed->id,
                                     .station = deed->wall->station,
                                     .wall = deed->wall->id,
                                     .source = deed->source,
                                     .claim = "",
                                     .posted_at = a->judged_at,
                                     .words = {deed->zh, deed->en},
                                     .fund = {"", ""},
                                     .photo = "",
                                     .task = ""};
    course_begin(a, &deed->posting);
}

static void change(struct application *a, struct deed *deed)
{
    struct posting *posting = &deed->posting;
    const struct text words = {deed->zh, deed->en};
    if (a->kind == OP_POSTING_BACK) {
        posting->supporters += deed->opinion[0] == '\0';
    } else if (a->kind == OP_POSTING_LAPSE) {
        course_release(a, deed->wall, posting, phrase_get(LANG_ZH, MSG_WALL_NOTE_LAPSED));
    } else if (a->kind == OP_POSTING_REMOVE) {
        course_remove(a, posting, a->verdict.limit == KEEPS_SOURCE ? NULL : deed->zh);
    } else if (a->kind == OP_POSTING_CHANGE && str_equal(deed->what, "photo")) {
        posting->photo = deed->photo;
    } else if (a->kind == OP_POSTING_CHANGE && str_equal(deed->what, POSTING_TASK_CALL)) {
        posting->task = "";
    } else if (a->kind == OP_POSTING_CHANGE && str_equal(deed->what, "outcome")) {
        posting_set_step(posting, (struct posting_step){POSTING_OUTCOME, a->judged_at, words});
        posting->task = "";
    } else if (a->kind == OP_POSTING_CHANGE) {
        *(str_equal(deed->what, "fund") ? &posting->fund : &posting->words) = words;
    } else if (deed->wall != NULL && wall_find_step(deed->wall, deed->step) > 0) {
        if (deed->is_undo) {
            course_undo(a, deed->wall, posting, deed->step);
        } else {
            instant was =
                posting_step(posting, deed->wall, (size_t)wall_find_step(deed->wall, deed->step))
                    .at;
            instant at = was != 0 && row_int(a->body.json, "keeps_day") != 0 ? was : deed->at;
            course_step(a, deed->wall, posting, (struct posting_step){deed->step, at, words});
        }
    }
}

static void effect(struct application *a)
{
    struct deed deed;
    bool is_read = read_deed(a, &deed);
    if (is_read && a->kind == OP_POSTING_BACK) {
        db_run(
            a->store->db,
            "INSERT INTO posting_touch(op, posting, kiosk, opinion, at) VALUES(?1, ?2, ?3, ?4, ?5)"
            " ON CONFLICT DO NOTHING",
            "isssi", a->n, deed.id, a->op->kiosk, deed.opinion, a->judged_at);
    }
    bool is_there = a->kind == OP_POST ? deed.wall != NULL : deed.posting.id != NULL;
    if (is_hub(a->store) && is_read && is_there) {
        (a->kind == OP_POST ? post : change)(a, &deed);
        course_write(a, &deed.posting);
    } else if (is_hub(a->store)) {
        /* Accepted before the hub went back to a copy that lacks its posting or wall. */
        staff_add(a, "excess", deed.id, op_kind_word(a->kind));
    }
    arena_fini(&deed.arena);
}

/* Staff first get a whole working day to note a gift that has come. A helper with an agreed time
 * may have kept it, so only staff end her claim. */
static void run_lapse(struct store *store, const struct due_row *due, instant now)
{
    struct arena arena = {0};
    struct posting posting;
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    if (posting_find(store, due->key, &arena, &posting) && posting.claim_until != 0 &&
        db_int(store->db, 0, "SELECT agreed_at FROM request WHERE ticket = ?1", "s",
               posting.claim) == 0) {
        instant at = course_find_next_day_end(store, &posting, posting.claim_until);
        if (at > now) {
            due_set(store, due->kind, posting.id, at);
        } else {
            due_submit(store, OP_POSTING_LAPSE, posting.claim, posting.claim_until,
                       arena_printf(&arena, "{\"posting\":\"%s\"}", posting.id), now);
        }
    }
    arena_fini(&arena);
}

/* The reason for a removal is not published. It is the reply to the request that was posted. */
static int64_t find_source(struct application *a)
{
    return db_int(
        a->store->db, 0,
        "SELECT r.op FROM posting p JOIN request r ON r.ticket = p.source WHERE p.id = ?1", "s",
        row_text(a->body.json, "posting"));
}

static const struct typed_row typed[] = {{OP_POSTING_REMOVE, "zh", .record = find_source}, {0}};
static const struct op_row ops[] = {
    {OP_POST, BY_STAFF, "by wall zh", judge, effect},
    {OP_POSTING_CHANGE, BY_STAFF, "by posting what", judge, effect},
    {OP_POSTING_STEP, BY_STAFF, "by posting step", judge, effect},
    {OP_POSTING_REMOVE, BY_STAFF, "by posting zh", judge, effect},
    {OP_POSTING_LAPSE, BY_HUB, "posting", judge, effect},
    {OP_POSTING_BACK, BY_KIOSK, "posting", judge, effect},
    {0},
};
static const struct derived_row derived[] = {
    {"posting",
     "id, station, wall, source, claim, claim_until, supporters, posted_at, ended_at, is_removed, said"},
    {"posting_answer", "ticket, posting"},
    {"posting_touch", "op, posting, kiosk, opinion, at"},
    {0},
};
static const struct due_kind due[] = {{"posting", run_lapse, due_keep}, {0}};
const struct mechanism mechanism_wall = {.schema = &wall_schema,
                                         .catalogue = &wall_catalogue,
                                         .ops = ops,
                                         .typed = typed,
                                         .rows = posting_rows,
                                         .derived = derived,
                                         .due = due,
                                         .ledger = &wall_ledger,
                                         .vet = course_vet,
                                         .attend = course_attend};
