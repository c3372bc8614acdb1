#include "features/moderation/concern_words.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/filed_option.h"
#include "core/domain/number.h"
#include "core/domain/public_words.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/say.h"
#include "core/pages/ledger.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/riders/concern.h"
#include "features/wall/content.h"
#include "lib/db/columns.h"

constexpr int WORDS_SIZE = 4 * CONCERN_WORDS_MAX + 1;
constexpr int NAME_LEAST = 2 /* characters */;

#define CONCERNS " FROM concern c JOIN request r ON r.op = c.op"
#define TAKES_WORDS                                                                                \
    "NOT " REQUEST_IS_OPEN " AND r.state <> 'withdrawn'"                                           \
    " AND NOT EXISTS (SELECT 1 FROM envelope e WHERE e.op = c.op AND e.box IS NULL)"

struct closed_concern {
    int64_t op;
    char station[KIOSK_ID_SIZE], words[WORDS_SIZE];
};

static bool find_closed(struct store *store, const char *ticket, struct closed_concern *out)
{
    struct query *query =
        db_query(store->db,
                 "SELECT c.op, c.station, c.words" CONCERNS " WHERE r.ticket = ?1 AND " TAKES_WORDS,
                 "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    out->op = query_int(query, 0);
    (void)str_copy(out->station, sizeof out->station, query_text(query, 1));
    (void)str_copy(out->words, sizeof out->words, query_text(query, 2));
    query_end(query);
    return true;
}

bool concern_words_may_write(struct store *store, const struct member *member, const char *ticket)
{
    struct closed_concern concern;
    struct right_matter matter;
    return find_closed(store, ticket, &concern) && member_matter(store, member, ticket, &matter) &&
           member_may(member->role, RIGHT_EDIT, &matter);
}

/* Returns a word of the text that one of the station's anonymous public boards would refuse as
 * identifying, or NULL. */
static const char *find_telling_word(const struct catalogue *catalogue, const char *station,
                                     const char *words)
{
    const char *word = nullptr;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(catalogue)[i];
        if (str_equal(wall->station, station) &&
            wall_find_leak(catalogue, wall, words, &word) == WALL_LEAK_WORD) {
            return word;
        }
    }
    return nullptr;
}

/* ---- the op ---- */

static enum reason find_objection(struct application *a)
{
    struct closed_concern concern;
    char words[WORDS_SIZE];
    if (is_hub(a->store) && !right_holds(a, RIGHT_EDIT, a->body.ticket)) {
        return REASON_NO_RIGHT;
    }
    if (!take_text(a->body.json, "zh", words, sizeof words) || words[0] == '\0' ||
        utf8_count(words) > CONCERN_WORDS_MAX) {
        return REASON_BAD_BODY;
    }
    if (public_words_have_phone(words)) {
        return REASON_OFFER_PHONE;
    }
    if (!is_hub(a->store)) {
        return REASON_NONE;
    }
    if (!find_closed(a->store, a->body.ticket, &concern)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    return find_telling_word(store_catalogue_locked(a->store), concern.station, words) != nullptr
               ? REASON_POSTING_TELLS
               : REASON_NONE;
}

static void decide(struct application *a)
{
    verdict_set_by_hub(a, find_objection(a));
}

/* Stores the text that the public board shows for a closed concern (a request with public results).
 * When the database is rebuilt, a text that was erased is already empty, so it does not come
 * back. */
static void apply(struct application *a)
{
    struct closed_concern concern;
    if (is_hub(a->store) && find_closed(a->store, a->body.ticket, &concern)) {
        concern_set_words(a->store, concern.op, row_text(a->body.json, "zh"));
    }
}

static void follow_erasure(struct application *a)
{
    if (a->kind == OP_ERASE) {
        concern_set_words(a->store,
                          db_int(a->store->db, 0, "SELECT n FROM op WHERE id = ?1", "b",
                                 a->body.op.bytes, sizeof a->body.op.bytes),
                          "");
    }
}

/* ---- the pages ---- */

static bool is_public_here(const struct ledger_call *call, const struct request_kind *kind)
{
    return kind->answer_hours > 0 && catalogue_is_for(kind->station, call->station);
}

/* Returns the ticket number as it is printed. Pages show it because two concerns of one day can
 * have the same topic. */
static const char *show_number(struct ledger_call *call, const char *ticket)
{
    char *shown = arena_alloc(call->arena, NUMBER_SHOWN_SIZE);
    number_show(ticket, shown);
    return shown;
}

#define CONCERN_COLUMNS(FIRST, NEXT)                                                               \
    FIRST(CONCERN_COLUMN_TICKET, "r.ticket")                                                       \
    NEXT(CONCERN_COLUMN_FILED_AT, "r.filed_at")                                                    \
    NEXT(CONCERN_COLUMN_WHAT, "c.what")                                                            \
    NEXT(CONCERN_COLUMN_WORDS, "c.words")                                                          \
    NEXT(CONCERN_COLUMN_TAKES_WORDS, "CASE WHEN " TAKES_WORDS " THEN 1 ELSE 0 END")                \
    NEXT(CONCERN_COLUMN_FILING, "(SELECT " REQUEST_BODY " FROM op o WHERE o.n = r.op)")
enum { COLUMNS_NUMBERED(CONCERN_COLUMNS) };

static void add_concerns(struct ledger_call *call, const struct request_kind *kind)
{
    const struct field *topic = request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN);
    struct query *query = db_query(call->store->db,
                                   "SELECT " COLUMNS_SQL(CONCERN_COLUMNS) CONCERNS
                                   " WHERE c.station = ?1 AND c.kind = ?2"
                                   " AND r.state <> 'withdrawn' ORDER BY c.op DESC LIMIT ?3",
                                   "ssi", call->station, kind->id, (int64_t)CONCERNS_TOLD);
    while (query_next(query)) {
        if (query_int(query, CONCERN_COLUMN_TAKES_WORDS) == 0) {
            continue;
        }
        json_t *filing = json_loads(query_text(query, CONCERN_COLUMN_FILING), 0, nullptr);
        struct text what =
            filed_option_name(filing, topic, query_text(query, CONCERN_COLUMN_WHAT), call->arena);
        json_decref(filing);
        bool is_written = query_text(query, CONCERN_COLUMN_WORDS)[0] != '\0';
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_ROW,
                       .id = LP(call, "concern.%s", query_text(query, CONCERN_COLUMN_TICKET)),
                       .label = LP(call, "%s · %s · %s",
                                   text_date(call->arena, call->lang,
                                             query_int(query, CONCERN_COLUMN_FILED_AT)),
                                   text_in(text_is_empty(what) ? kind->name : what, call->lang),
                                   show_number(call, query_text(query, CONCERN_COLUMN_TICKET))),
                       .line = is_written ? arena_strdup(call->arena,
                                                         query_text(query, CONCERN_COLUMN_WORDS))
                                          : nullptr,
                       .tag = is_written ? nullptr : say(call, MSG_CONCERN_WORDS_MISSING),
                       .tone = OUTLINE_CAUTION,
                       .go = LP(call, "concerns/%s", query_text(query, CONCERN_COLUMN_TICKET))});
    }
}

static void show_list(struct ledger_call *call)
{
    ledger_title(call, say(call, MSG_CONCERN_WORDS_TITLE), say(call, MSG_CONCERN_WORDS_PRIVATE));
    for (size_t i = 0; i < call->catalogue->requests_len; i++) {
        if (is_public_here(call, &call->catalogue->requests[i])) {
            add_concerns(call, &call->catalogue->requests[i]);
        }
    }
    if (call->page.outline.n == 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_CONCERN_WORDS_NONE), nullptr);
    }
}

/* Returns the name that the visitor gave with the request, if the proposed public text contains it
 * and the staff member may read it. Otherwise returns NULL. */
static const char *find_name(struct ledger_call *call, int64_t op, const char *words)
{
    struct right_matter matter;
    if (!member_matter(call->store, call->member, call->args[0], &matter) ||
        !member_may(call->member->role, RIGHT_OPEN_REQUEST, &matter)) {
        return nullptr;
    }
    json_auto_t *personal = ledger_open(call, op);
    const char *name = arena_strdup(call->arena, row_text(personal, "name"));
    return utf8_count(name) >= NAME_LEAST && strstr(words, name) != nullptr ? name : nullptr;
}

/* Returns why the text must not be shown on the public board, or NULL if it may be. */
static const char *explain_leak(struct ledger_call *call, int64_t op, const char *words)
{
    if (public_words_have_phone(words)) {
        return say(call, MSG_PUBLIC_WORDS_HAS_PHONE);
    }
    const char *word = find_telling_word(call->catalogue, call->station, words);
    word = word != nullptr ? word : find_name(call, op, words);
    return word != nullptr ? say(call, MSG_PUBLIC_WORDS_TELLS, word) : nullptr;
}

static bool show_last_look(struct ledger_call *call, const struct closed_concern *concern)
{
    const char *words = ledger_typed(call, "words");
    if (words[0] == '\0') {
        return false;
    }
    const char *leak = explain_leak(call, concern->op, words);
    ledger_title(call, say(call, MSG_CONCERN_WORDS_ASK), nullptr);
    ledger_fact(call, say(call, MSG_RIGHTS_TICKET), show_number(call, call->args[0]));
    ledger_fact(call, say(call, MSG_WALL_DESK_READS), words);
    if (leak != nullptr) {
        ledger_add(
            call, (struct outline_part){.tone = OUTLINE_WRONG, .label = leak, .is_personal = true});
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "concern.rewrite",
                                               .icon = "pencil",
                                               .label = say(call, MSG_WALL_DESK_REWRITE),
                                               .go = call->page.up});
        return true;
    }
    json_t *body = json_pack("{ss ss}", "ticket", call->args[0], "zh", words);
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CONCERN_WORDS_HINT), nullptr);
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_MAIN,
                         .id = "concern.publish",
                         .icon = "check",
                         .label = say(call, MSG_CONCERN_WORDS_PUBLISH),
                         .deed = ledger_deed(call, OP_CONCERN_WORDS, body, nullptr, "concerns",
                                             say(call, MSG_CONCERN_WORDS_PUBLISHED))});
    return true;
}

static bool show(struct ledger_call *call)
{
    struct closed_concern concern;
    const char *ticket = call->args[0];
    if (!is_hub(call->store) || !ledger_may(call, RIGHT_EDIT, "")) {
        return false;
    }
    if (ticket[0] == '\0') {
        show_list(call);
        return true;
    }
    if (!concern_words_may_write(call->store, call->member, ticket) ||
        !find_closed(call->store, ticket, &concern)) {
        return false;
    }
    call->station = call->page.station = arena_strdup(call->arena, concern.station);
    ledger_form(call, MSG_CONCERN_WORDS_TITLE, LP(call, "concerns/%s", ticket));
    if (call->args[1][0] != '\0') {
        return str_equal(call->args[1], "look") && show_last_look(call, &concern);
    }
    ledger_title(call, say(call, MSG_CONCERN_WORDS_ASK), say(call, MSG_CONCERN_WORDS_HINT));
    ledger_fact(call, say(call, MSG_RIGHTS_TICKET), show_number(call, ticket));
    ledger_ask(call, (struct ledger_input){.kind = LEDGER_TEXT,
                                           .name = "words",
                                           .text = arena_strdup(call->arena, concern.words),
                                           .most = CONCERN_WORDS_MAX,
                                           .then = LP(call, "concerns/%s/look", ticket)});
    return true;
}

static void offer(struct ledger_call *call)
{
    if (is_hub(call->store) && ledger_may(call, RIGHT_EDIT, "") &&
        db_int(call->store->db, 0, "SELECT 1 FROM concern WHERE station = ?1 LIMIT 1", "s",
               call->station) != 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.concerns",
                                               .icon = "megaphone",
                                               .label = say(call, MSG_CONCERN_WORDS_TITLE),
                                               .line = say(call, MSG_CONCERN_WORDS_LINE),
                                               .go = "concerns"});
    }
}

static const struct ledger ledger = {"concerns", offer, nullptr, show};
static const struct op_row ops[] = {{OP_CONCERN_WORDS, BY_STAFF, "by ticket zh", decide, apply},
                                    {0}};
const struct mechanism mechanism_concern_words = {
    .ops = ops, .ledger = &ledger, .heard = follow_erasure};
