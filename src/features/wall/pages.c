#include "features/wall/pages.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/tables.h"
#include "core/pages/row.h"
#include "core/store/internal.h"
#include "features/requests/matter.h"
#include "features/wall/content.h"
#include "features/wall/course.h"
#include "lib/db/rehearsal.h"

/* Open requests of kind ?1 at station ?2 that are not on the wall. */
#define WAITING_SQL                                                                                \
    " FROM kiosk k CROSS JOIN request r INDEXED BY request_listed ON r.kiosk = k.id"               \
    " WHERE " REQUEST_HAS_OPEN_STATE " AND " REQUEST_IS_OPEN " AND r.kind = ?1 AND k.station = ?2" \
    " AND NOT EXISTS (SELECT 1 FROM posting p WHERE p.source = r.ticket AND p.ended_at = 0)"

/* Of posting p. A release may have left it open although its request is closed, or the reverse. */
#define IS_OUT_OF_STEP                                                                             \
    "p.is_removed = 0 AND EXISTS (SELECT 1 FROM request r WHERE r.ticket = p.source AND"           \
    " CASE WHEN p.ended_at = 0 THEN r.state = 'refused' OR " REQUEST_IS_COMPLETED                  \
    " ELSE " REQUEST_IS_OPEN " AND NOT EXISTS"                                                     \
    " (SELECT 1 FROM posting l WHERE l.source = p.source AND l.ended_at = 0) END)"

static const char *words_in(struct ledger_call *call, struct text text)
{
    return arena_strdup(call->arena, text_in(text, call->lang));
}

static const char *day_words(struct ledger_call *call, instant at)
{
    return text_date(call->arena, call->lang, at);
}

/* NULL: it is another station's. */
static const struct page *page_of(const struct ledger_call *call, const struct wall *wall)
{
    return wall != NULL && str_equal(wall->station, call->station)
               ? wall_recall_page(call->catalogue, wall)
               : NULL;
}

/* A retired wall keeps its postings, and takes no new ones. */
static bool is_retired(const struct ledger_call *call, const struct wall *wall)
{
    return catalogue_find_wall(call->catalogue, wall->id) == NULL;
}

/* A row that leads on; without the right to post it only tells. */
static struct outline_part make_edit(struct ledger_call *call, bool is_open,
                                     struct outline_part part, const char *what)
{
    part.kind = OUTLINE_ROW;
    part.go = is_open && ledger_may(call, RIGHT_EDIT, "") ? LP(call, "%s/%s", call->page.path, what)
                                                          : NULL;
    part.opens_here = part.go != NULL;
    return part;
}

static void add_edit(struct ledger_call *call, struct outline_part part, const char *what)
{
    ledger_add(call, make_edit(call, true, part, what));
}

static bool can_note(const struct wall *wall, const struct posting *posting, size_t step)
{
    bool is_claim = wall->manner == WALL_CLAIM && step == WALL_STEP_CLAIM;
    return step > 0 && !posting->is_removed &&
           (!is_claim || (posting_step(posting, wall, step).at != 0 && posting->ended_at == 0));
}

static void add_matter(struct ledger_call *call, const char *id, enum msg label, const char *line,
                       const char *ticket)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = id,
                                           .icon = "doc",
                                           .label = LT(call, label),
                                           .line = line,
                                           .go = LP(call, LEDGER_TO_MATTER "%s", ticket)});
}

static void tell_unsent(struct ledger_call *call)
{
    int64_t n = db_int(call->store->db, 0,
                       "SELECT count(*) FROM op WHERE acked = 0 AND code = 'provisional'"
                       " AND kind IN('post','posting_change','posting_step','posting_remove')",
                       "");
    if (n > 0) {
        ledger_note(call, OUTLINE_CAUTION, LF(call, MSG_WALL_DESK_UNSENT, LN(call, n)), NULL);
    }
}

/* ---- a request that proposes something ---- */

/* As the desk knows it, for the caller to give back; NULL: there is none such. */
static json_t *read_matter(struct ledger_call *call, const char *ticket)
{
    struct buf text = {0};
    json_t *matter = matter_put(call->store, call->member, ticket, &text)
                         ? json_loads(text.data, 0, NULL)
                         : NULL;
    buf_fini(&text);
    return matter;
}

/* Of a pair of question and answer; "" where it was spoken. */
static const char *said_in(struct ledger_call *call, const json_t *pair, size_t which)
{
    const char *text = json_string_value(json_array_get(pair, which));
    return arena_strdup(call->arena, text != NULL ? text : "");
}

static bool is_checked(const json_t *matter)
{
    return request_is_in_hand(request_state_of(row_text(matter, "state")));
}

static void add_waiting(struct ledger_call *call, const char *ticket, int64_t n)
{
    json_t *matter = read_matter(call, ticket);
    const json_t *answers = json_object_get(matter, "answers");
    const char **parts = arena_array(call->arena, json_array_size(answers) + 1, sizeof *parts);
    size_t parts_n = 0;
    for (size_t i = 0; i < json_array_size(answers); i++) {
        parts[parts_n] = said_in(call, json_array_get(answers, i), 1);
        parts_n += parts[parts_n][0] != '\0';
    }
    struct outline_part row = {
        .kind = OUTLINE_ROW,
        .id = LP(call, "proposal.%d", (int)n),
        .is_personal = true,
        .label = parts_n > 0 ? text_join(call->arena, call->lang, parts, parts_n) : ticket,
        .line = day_words(call, row_int(matter, "filed_at")),
        .tag = LT(call, is_checked(matter) ? MSG_WALL_DESK_CHECKED : MSG_WALL_DESK_UNCHECKED),
        .tone = is_checked(matter) ? OUTLINE_GOOD : OUTLINE_CAUTION,
        .go = LP(call, "%s/" WALL_OF_TICKET "%s", call->page.path, ticket)};
    ROW_ADD(call, row, row.line);
    if (is_checked(matter) && ledger_may(call, RIGHT_EDIT, "")) {
        row_add_opener(call, &row, "post", LT(call, MSG_WALL_DESK_POST),
                       LP(call, "%s/words", row.go));
    } else if (!is_checked(matter) && call->is_browser) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                               .id = LP(call, "%s.matter", row.id),
                                               .label = LT(call, MSG_WALL_DESK_CHECK),
                                               .go = LP(call, LEDGER_TO_MATTER "%s", ticket)});
    }
    json_decref(matter);
}

static void show_proposal(struct ledger_call *call, const char *ticket)
{
    json_t *matter = read_matter(call, ticket);
    const json_t *answers = json_object_get(matter, "answers");
    call->page.outline.line = LT(call, MSG_WALL_DESK_WAITING);
    for (size_t i = 0; i < json_array_size(answers); i++) {
        ledger_fact(call, said_in(call, json_array_get(answers, i), 0),
                    said_in(call, json_array_get(answers, i), 1));
    }
    add_matter(call, "proposal.matter", MSG_WALL_DESK_MATTER,
               arena_strdup(call->arena, row_text(matter, "owner_name")), ticket);
    if (!is_checked(matter)) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_REASON_POSTING_UNCHECKED), NULL);
    } else if (ledger_may(call, RIGHT_EDIT, "")) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "proposal.post",
                                               .icon = "board",
                                               .label = LT(call, MSG_WALL_DESK_POST),
                                               .go = LP(call, "%s/words", call->page.path),
                                               .opens_here = true});
    }
    json_decref(matter);
}

/* ---- a posting ---- */

const char *wall_find_last_form(struct arena *arena, const struct wall *wall,
                                const struct posting *posting)
{
    return arena_printf(arena, "walls/%s/%s/%s%s", wall->id, posting->id,
                        posting->is_removed ? "outcome" : WALL_OF_STEP,
                        posting->is_removed ? "" : wall->steps[wall->steps_len - 1].id);
}

/* At a kiosk, staff use the visitors' wall. */
static void add_claiming(struct ledger_call *call, const struct wall *wall,
                         const struct posting *posting, enum outline_part_kind kind, const char *id)
{
    if (call->is_browser && wall->manner == WALL_CLAIM && posting->ended_at == 0 &&
        posting->claim[0] == '\0' && !is_retired(call, wall) && ledger_may(call, RIGHT_JOT, "")) {
        ledger_add(call, (struct outline_part){
                             .kind = kind,
                             .id = LP(call, "%s.claim", id),
                             .label = LT(call, MSG_WALL_DESK_NOTE_CLAIM),
                             .go = LP(call, LEDGER_TO_WEB "/new/request/%s/%s?station=%s",
                                      wall->answers, posting->id, call->station)});
    }
}

/* The claim is a request of its own, which can be postponed once a member has taken it. */
static void add_postponing(struct ledger_call *call, const char *claim)
{
    bool is_taken = db_int(call->store->db, 0,
                           "SELECT 1 FROM request r WHERE ticket = ?1 AND " REQUEST_IS_IN_HAND, "s",
                           claim) != 0;
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_ROW,
                         .id = "posting.postpone",
                         .icon = "clock",
                         .label = LT(call, MSG_WALL_DESK_POSTPONE),
                         .line = is_taken ? NULL : LT(call, MSG_WALL_DESK_POSTPONE_UNTAKEN),
                         .go = is_taken && call->is_browser
                                   ? LP(call, LEDGER_TO_WEB "/matter/%s/delay", claim)
                                   : LP(call, LEDGER_TO_MATTER "%s", claim)});
}

static void add_tasks(struct ledger_call *call, const struct wall *wall,
                      const struct posting *posting)
{
    if (db_int(call->store->db, 0, "SELECT 1 FROM posting p WHERE p.id = ?1 AND " IS_OUT_OF_STEP,
               "s", posting->id) != 0) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_WALL_DESK_DIFFERS),
                    LT(call, MSG_WALL_DESK_DIFFERS_LINE));
    }
    if (str_equal(posting->task, POSTING_TASK_CALL) && ledger_may(call, RIGHT_EDIT, "")) {
        json_t *body = json_pack("{ss ss}", "posting", posting->id, "what", POSTING_TASK_CALL);
        add_matter(call, "posting.claimer", MSG_WALL_DESK_CALL, LT(call, MSG_WALL_DESK_CALL_LINE),
                   posting->claim);
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_MAIN,
                                         .id = "posting.called",
                                         .label = LT(call, MSG_WALL_DESK_CALLED),
                                         .deed = ledger_deed(call, OP_POSTING_CHANGE, body, NULL,
                                                             NULL, LT(call, MSG_WALL_DESK_SAVED))});
    }
    if (course_takes_outcome(call->store, wall, posting)) {
        add_edit(call,
                 (struct outline_part){.id = "posting.outcome",
                                       .icon = "megaphone",
                                       .label = LT(call, MSG_WALL_DESK_OUTCOME),
                                       .line = words_in(call, posting_outcome(posting))},
                 "outcome");
    }
    if (posting->claim_until != 0) {
        add_postponing(call, posting->claim);
    }
    add_claiming(call, wall, posting, OUTLINE_TOOL, "posting");
}

static void add_steps(struct ledger_call *call, const struct wall *wall,
                      const struct posting *posting)
{
    enum msg claim_until =
        is_retired(call, wall) ? MSG_OUTLIVING_CLAIM_UNTIL : MSG_WALL_DESK_CLAIM_UNTIL;
    ledger_heading(call, LT(call, MSG_WALL_STEPS));
    ROW_HEADS(call, MSG_WALL_DESK_STEP, MSG_WALL_DESK_READS, MSG_RECAP_WHEN);
    for (size_t i = 0; i < wall->steps_len; i++) {
        struct posting_step step = posting_step(posting, wall, i);
        bool is_claim = wall->manner == WALL_CLAIM && i == WALL_STEP_CLAIM;
        bool is_ahead = i > posting_reached(posting, wall) && !posting->is_removed;
        struct outline_part row = make_edit(
            call, can_note(wall, posting, i),
            (struct outline_part){
                .id = LP(call, "step.%zu", i + 1),
                .label = words_in(call, wall->steps[i].name),
                .line = is_claim && posting->claim_until != 0
                            ? LF(call, claim_until, day_words(call, posting->claim_until))
                            : words_in(call, step.words),
                .tag = step.at != 0 ? day_words(call, step.at)
                                    : LT(call, is_ahead ? MSG_WALL_NOT_YET : MSG_WALL_DESK_UNNOTED),
                .tone = step.at != 0 ? OUTLINE_GOOD : OUTLINE_INFO},
            LP(call, WALL_OF_STEP "%s", step.id));
        ROW_ADD(call, row, row.line);
        if (row.go != NULL) {
            row_add_opener(call, &row, "note",
                           LT(call, step.at != 0 ? MSG_WALL_DESK_REWRITE : MSG_RECAP_NOTE_IT),
                           row.go);
        }
    }
}

/* The same on paper, for the meeting. */
static void add_opinions(struct ledger_call *call, const struct wall *wall,
                         const struct posting *posting)
{
    ledger_heading(call, LT(call, MSG_WALL_DESK_OPINIONS));
    if (!is_hub(call->store)) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_WALL_DESK_OPINIONS_OFFLINE), NULL);
        return;
    }
    call->page.paper.title = words_in(call, posting->words);
    call->page.paper.foot = LT(call, MSG_WALL_DESK_PAPER_FOOT);
    for (size_t i = 0; i < wall->opinions_len; i++) {
        const char *name = words_in(call, wall->opinions[i].name);
        const char *times =
            LF(call, MSG_WALL_DESK_TIMES,
               LN(call,
                  db_int(call->store->db, 0,
                         "SELECT count(*) FROM posting_touch WHERE posting = ?1 AND opinion = ?2",
                         "ss", posting->id, wall->opinions[i].id)));
        ledger_fact(call, name, times);
        (void)ledger_print(call, name, times);
    }
    if (wall->follows[0] != '\0') {
        int64_t followers = db_int(call->store->db, 0,
                                   "SELECT count(*) FROM posting_answer a JOIN request r"
                                   " ON r.ticket = a.ticket WHERE a.posting = ?1 AND r.kind = ?2"
                                   " AND r.state <> 'withdrawn'",
                                   "ss", posting->id, wall->follows);
        ledger_fact(call, text_get(call->lang, MSG_WALL_FOLLOWERS),
                    text_number(call->arena, followers));
    }
    struct query *query = db_query(
        call->store->db,
        "SELECT r.ticket, r.filed_at FROM posting_answer a JOIN request r ON r.ticket = a.ticket"
        " WHERE a.posting = ?1 AND r.state <> 'withdrawn' AND r.kind <> ?2 ORDER BY r.op DESC",
        "ss", posting->id, wall->follows);
    int64_t n = 0;
    while (query_next(query)) {
        add_matter(call, LP(call, "opinion.%d", (int)++n), MSG_WALL_DESK_OPINION_OWN,
                   day_words(call, query_int(query, 1)), query_text(query, 0));
    }
    query_end(query);
    (void)ledger_print(call, LT(call, MSG_WALL_DESK_OPINION_OWN),
                       LF(call, MSG_WALL_DESK_TIMES, LN(call, n)));
}

static void add_changes(struct ledger_call *call, const struct wall *wall,
                        const struct posting *posting)
{
    const struct photo *photo = catalogue_find_photo(call->catalogue, posting->photo);
    ledger_heading(call, LT(call, MSG_WALL_DESK_CHANGE));
    add_edit(call,
             (struct outline_part){
                 .id = "posting.words", .icon = "pencil", .label = LT(call, MSG_WALL_DESK_WORDS)},
             "words");
    if (wall->funds.len > 0) {
        add_edit(call,
                 (struct outline_part){.id = "posting.fund",
                                       .icon = "briefcase",
                                       .label = LT(call, MSG_WALL_FUND),
                                       .line = text_is_empty(posting->fund)
                                                   ? LT(call, MSG_WALL_FUND_NONE)
                                                   : words_in(call, posting->fund)},
                 "fund");
    }
    /* A photo would show who it is. */
    if (wall->never_len == 0) {
        add_edit(call,
                 (struct outline_part){.id = "posting.photo",
                                       .icon = "camera",
                                       .label = LT(call, MSG_WALL_DESK_PHOTO),
                                       .line = photo != NULL ? words_in(call, photo->name)
                                                             : LT(call, MSG_WALL_DESK_NO_PHOTO)},
                 "photo");
    }
    if (ledger_may(call, RIGHT_EDIT, "")) {
        add_edit(call,
                 (struct outline_part){.id = "posting.remove",
                                       .icon = "trash",
                                       .label = LT(call, MSG_WALL_DESK_REMOVE)},
                 "remove");
    }
}

static void show_posting(struct ledger_call *call, const struct wall *wall,
                         const struct posting *posting)
{
    ledger_title(call, words_in(call, posting->words), call->page.outline.title);
    tell_unsent(call);
    if (posting->is_removed) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_WALL_DESK_REMOVED),
                    day_words(call, posting->ended_at));
    } else if (is_retired(call, wall)) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_OUTLIVING_NOTE), NULL);
    }
    add_tasks(call, wall, posting);
    if (wall->manner == WALL_SUPPORT) {
        ledger_fact(call, LT(call, MSG_WALL_SUPPORT_COUNT),
                    LF(call, MSG_WALL_PEOPLE, LN(call, posting->supporters)));
    }
    if (posting->source[0] != '\0') {
        add_matter(call, "posting.source", MSG_WALL_DESK_SOURCE, NULL, posting->source);
    }
    add_steps(call, wall, posting);
    if (wall->manner == WALL_OPINION) {
        add_opinions(call, wall, posting);
    }
    if (!posting->is_removed) {
        add_changes(call, wall, posting);
    }
}

/* ---- a wall ---- */

/* The next step that staff can note, and the changes that are made most often. */
static void add_actions(struct ledger_call *call, const struct wall *wall,
                        const struct posting *posting, const struct outline_part *row)
{
    size_t next = posting_reached(posting, wall) + 1;
    next += next < wall->steps_len && !can_note(wall, posting, next);
    if (next < wall->steps_len) {
        row_add_opener(call, row, "step",
                       LF(call, MSG_WALL_DESK_NOTE_STEP, words_in(call, wall->steps[next].name)),
                       LP(call, "%s/" WALL_OF_STEP "%s", row->go, wall->steps[next].id));
    }
    row_add_opener(call, row, "remove", LT(call, MSG_WALL_DESK_REMOVE),
                   LP(call, "%s/remove", row->go));
}

static void add_posting(struct ledger_call *call, const struct wall *wall,
                        const struct posting *posting, size_t n)
{
    size_t reached = posting_reached(posting, wall);
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .id = LP(call, "posting.%zu", n),
                               .label = words_in(call, posting->words),
                               .line = day_words(call, posting_step(posting, wall, reached).at),
                               .tag = posting->is_removed
                                          ? LT(call, MSG_WALL_DESK_REMOVED)
                                          : words_in(call, wall->steps[reached].name),
                               .tone = posting->is_removed || reached == 0 ? OUTLINE_INFO
                                       : posting->ended_at != 0            ? OUTLINE_GOOD
                                                                           : OUTLINE_CAUTION,
                               .go = LP(call, "%s/%s", call->page.path, posting->id)};
    if (wall->manner == WALL_SUPPORT) {
        ROW_ADD(call, row, LF(call, MSG_WALL_PEOPLE, LN(call, posting->supporters)), row.line);
    } else {
        ROW_ADD(call, row, row.line);
    }
    add_claiming(call, wall, posting, OUTLINE_BUTTON, row.id);
    if (posting->ended_at == 0 && ledger_may(call, RIGHT_EDIT, "")) {
        add_actions(call, wall, posting, &row);
    }
}

static void add_proposals(struct ledger_call *call, const struct wall *wall)
{
    struct query *query =
        db_query(call->store->db, "SELECT r.ticket" WAITING_SQL " ORDER BY r.due_at, r.op", "ss",
                 wall->request, call->station);
    for (int64_t n = 1; query_next(query); n++) {
        if (n == 1) {
            ledger_heading(call, LT(call, MSG_WALL_DESK_WAITING));
            ROW_HEADS(call, MSG_TABLE_WHAT, MSG_RECAP_WHEN, MSG_TABLE_STATE);
        }
        add_waiting(call, arena_strdup(call->arena, query_text(query, 0)), n);
    }
    query_end(query);
}

/* The residents who proposed something for a retired wall still wait for an answer. */
static void add_unposted(struct ledger_call *call, const struct wall *wall)
{
    struct query *query = db_query(
        call->store->db, "SELECT r.ticket, r.filed_at" WAITING_SQL " ORDER BY r.due_at, r.op", "ss",
        wall->request, call->station);
    for (int n = 1; query_next(query); n++) {
        if (n == 1) {
            ledger_heading(call, LT(call, MSG_OUTLIVING_WALL_WAITING));
        }
        add_matter(call, LP(call, "unposted.%d", n), MSG_WALL_DESK_MATTER,
                   day_words(call, query_int(query, 1)), query_text(query, 0));
    }
    query_end(query);
}

static void show_wall(struct ledger_call *call, const struct wall *wall)
{
    tell_unsent(call);
    bool is_gone = is_retired(call, wall);
    enum msg open = is_gone ? MSG_OUTLIVING_WALL_OPEN : MSG_WALL_DESK_POSTED;
    if (is_gone) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_OUTLIVING_NOTE), NULL);
        add_unposted(call, wall);
    } else {
        add_proposals(call, wall);
    }
    size_t n = 0;
    const struct posting *list =
        posting_list(call->store, wall->id, POSTING_FOR_STAFF, call->now, call->arena, &n);
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || (list[i].ended_at != 0) != (list[i - 1].ended_at != 0)) {
            ledger_heading(call, LT(call, list[i].ended_at != 0 ? MSG_WALL_DESK_ENDED : open));
            ROW_HEADS(call, MSG_TABLE_WHAT);
            if (wall->manner == WALL_SUPPORT) {
                ROW_HEADS(call, MSG_WALL_SUPPORT_COUNT);
            }
            ROW_HEADS(call, MSG_RECAP_WHEN, MSG_WALL_STEPS);
        }
        add_posting(call, wall, &list[i], i + 1);
    }
    if (n == 0 && !is_gone) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_WALL_DESK_NONE), NULL);
    }
    if (ledger_may(call, RIGHT_EDIT, "") && !is_gone) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "wall.new",
                                               .opens_here = true,
                                               .icon = "plus",
                                               .label = LT(call, MSG_WALL_DESK_NEW),
                                               .go = LP(call, "%s/new/words", call->page.path)});
    }
}

static bool show(struct ledger_call *call)
{
    const struct wall *wall = catalogue_recall_wall(call->catalogue, call->args[ARG_WALL]);
    const struct page *page = page_of(call, wall);
    const char *about = call->args[ARG_ABOUT];
    bool is_entry = call->args[ARG_WHAT][0] != '\0';
    struct posting posting;
    if (page == NULL || (is_entry && !ledger_may(call, RIGHT_EDIT, "")) ||
        str_equal(strrchr(call->page.path, '/'), "/")) {
        return false;
    }
    ledger_title(call, words_in(call, page->name), NULL);
    if (about[0] == '\0') {
        call->page.up = "";
        show_wall(call, wall);
        return true;
    }
    if (is_retired(call, wall) && (str_equal(about, "new") || str_starts(about, WALL_OF_TICKET))) {
        return false;
    }
    if (str_equal(about, "new")) {
        return is_entry && wall_show_entry(call, wall, NULL, "");
    }
    const char *ticket = str_starts(about, WALL_OF_TICKET) ? about + strlen(WALL_OF_TICKET) : NULL;
    if (ticket != NULL ? db_int(call->store->db, 0, "SELECT 1" WAITING_SQL " AND r.ticket = ?3",
                                "sss", wall->request, call->station, ticket) == 0
                       : !posting_find(call->store, about, call->arena, &posting) ||
                             !str_equal(posting.wall, wall->id)) {
        return false;
    }
    if (is_entry) {
        return ticket != NULL ? wall_show_entry(call, wall, NULL, ticket)
                              : wall_show_entry(call, wall, &posting, "");
    }
    if (ticket != NULL) {
        show_proposal(call, ticket);
    } else {
        show_posting(call, wall, &posting);
    }
    return true;
}

static void offer(struct ledger_call *call)
{
    for (size_t i = 0; i < catalogue_len_ever(call->catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = catalogue_wall_ever(call->catalogue, i);
        const struct page *page = page_of(call, wall);
        size_t listed = 1;
        if (page != NULL && is_retired(call, wall)) {
            (void)posting_list(call->store, wall->id, POSTING_FOR_STAFF, call->now, call->arena,
                               &listed);
        }
        if (page == NULL || listed == 0) {
            continue;
        }
        int64_t posted =
            db_int(call->store->db, 0,
                   "SELECT count(*) FROM posting WHERE wall = ?1 AND ended_at = 0", "s", wall->id);
        int64_t waiting = db_int(call->store->db, 0, "SELECT count(*)" WAITING_SQL, "ss",
                                 wall->request, call->station);
        const char *counts =
            is_retired(call, wall)
                ? LF(call, MSG_OUTLIVING_WALL_COUNTS, LN(call, posted + waiting))
                : LF(call, MSG_WALL_DESK_COUNTS, LN(call, posted), LN(call, waiting));
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = LP(call, "wall.%s", wall->id),
                             .icon = arena_strdup(call->arena, page->icon),
                             .label = words_in(call, page->name),
                             .line = counts,
                             .tag = is_retired(call, wall) ? LT(call, MSG_OUTLIVING_TAG) : NULL,
                             .go = LP(call, "walls/%s", wall->id)});
    }
}

/* A missing sentence is asked for only for a while, because the wall is true without it. */
static void remind_of_tasks(struct ledger_call *call, const struct wall *wall)
{
    struct posting posting;
    struct query *query = db_query(
        call->store->db,
        "SELECT p.id FROM posting p WHERE p.id IN(SELECT id FROM posting WHERE wall = ?1"
        " AND ended_at = 0 UNION ALL SELECT id FROM posting WHERE wall = ?1 AND ended_at > ?2) AND"
        " (p.said ->> 'task' = 'call' OR (p.said ->> 'task' = 'words' AND p.ended_at > ?3)"
        " OR (" IS_OUT_OF_STEP ")) ORDER BY p.ended_at DESC, p.id LIMIT 5",
        "sii", wall->id, call->now - POSTING_SHOWN_DAYS * (instant)DAY_S,
        call->now - TO_RING_LATE_S);
    while (query_next(query) &&
           posting_find(call->store, query_text(query, 0), call->arena, &posting)) {
        bool lacks_words = str_equal(posting.task, POSTING_TASK_WORDS);
        enum msg task = lacks_words               ? MSG_WALL_DESK_OUTCOME
                        : posting.task[0] != '\0' ? MSG_WALL_DESK_CALL
                                                  : MSG_WALL_DESK_DIFFERS;
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = LP(call, "posting.%s", posting.id),
                             .icon = task == MSG_WALL_DESK_CALL ? "phone" : "board",
                             .label = LT(call, task),
                             .line = words_in(call, posting.words),
                             .go = lacks_words ? wall_find_last_form(call->arena, wall, &posting)
                                               : LP(call, "walls/%s/%s", wall->id, posting.id)});
    }
    query_end(query);
}

/* What is proposed is a matter on the desk's list already. */
static void remind_of_wall(struct ledger_call *call, const struct wall *wall)
{
    const struct page *page = page_of(call, wall);
    if (page == NULL) {
        return;
    }
    remind_of_tasks(call, wall);
    int64_t n =
        db_int(call->store->db, 0,
               "SELECT count(*) FROM posting WHERE wall = ?1 AND ended_at = 0 AND claim <> ''", "s",
               wall->id);
    if (n > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = LP(call, "wall.%s", wall->id),
                                               .icon = arena_strdup(call->arena, page->icon),
                                               .label = LF(call, MSG_WALL_DESK_TO_DELIVER,
                                                           words_in(call, page->name), LN(call, n)),
                                               .go = LP(call, "walls/%s", wall->id)});
    }
}

static void remind(struct ledger_call *call)
{
    size_t n =
        ledger_may(call, RIGHT_EDIT, "") ? catalogue_len_ever(call->catalogue, CONTENT_WALL) : 0;
    size_t parts = call->page.outline.n;
    for (struct rehearsal r = db_rehearse(call->store->db, n); rehearsal_next(&r);) {
        remind_of_wall(call, catalogue_wall_ever(call->catalogue, r.i));
        call->page.outline.n = parts;
    }
    for (size_t i = 0; i < n; i++) {
        remind_of_wall(call, catalogue_wall_ever(call->catalogue, i));
    }
}

const struct ledger wall_ledger = {"walls", offer, remind, show};
