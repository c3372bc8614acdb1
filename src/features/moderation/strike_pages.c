/* The pages on which a manager finds a text or a photo and erases ("strikes") it. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/say.h"
#include "core/staff/member.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/moderation/strike.h"
#include "features/requests/photos.h"

enum { ARG_WHAT, ARG_REF, ARG_PART };
constexpr int YEAR_MIN = 1970;
constexpr int YEAR_MAX = 9999;

/* ---- describing ---- */

static bool is_confidential(struct ledger_call *call, const char *ticket)
{
    struct right_matter matter;
    return !member_matter(call->store, call->member, ticket, &matter) || matter.is_confidential;
}

static const char *join(struct ledger_call *call, const char *first, const char *second)
{
    return LP(call, "%s%s%s", first, first[0] != '\0' && second[0] != '\0' ? " · " : "", second);
}

/* Returns all the text that is erased if this op is struck: its typed texts, and an internal
 * note. */
static const char *read_words(struct ledger_call *call, int64_t op, int kind)
{
    char name[TYPED_STORED_SIZE];
    const char *words = "";
    const struct typed_row *row = typed_find_row(call->store, kind);
    const char *members = row != nullptr ? row->members : "";
    const struct hub_keys common = personal_make_common_keys();
    const struct hub_keys *keys = row != nullptr && row->is_public ? &common : call->keys;
    while (typed_next_member(&members, name)) {
        words = join(
            call, words,
            text_said(call->lang, typed_read_op(call->store, keys, op, name, call->arena).text));
    }
    json_auto_t *personal = ledger_open(call, op);
    if (kind != OP_ADD_WORDS) { /* In OP_ADD_WORDS, "note" is a voice recording and not text. */
        words = join(call, words, row_text(personal, "note"));
    }
    call->page.has_opened = true;
    return words;
}

/* Returns the photo's name, with the same number that it has on the request's page. */
static const char *name_photo(struct ledger_call *call, const struct strike_target *target)
{
    struct request_photo *photos = nullptr;
    size_t n = request_photos_list(call->store, target->ref, call->arena, &photos);
    for (size_t i = 0; i < n; i++) {
        if (photos[i].op == target->op) {
            return say(call, MSG_PHOTOS_NUMBER, (int64_t)i + 1);
        }
    }
    return nullptr;
}

static void describe_step(struct ledger_call *call, const struct strike_target *target,
                          struct outline_part *row)
{
    struct query *query =
        db_query(call->store->db, "SELECT kind, coalesce(body ->> 'by', '') FROM op WHERE n = ?1",
                 "i", target->op);
    if (!query_next(query)) {
        return;
    }
    int kind = op_kind_parse(query_text(query, 0));
    const char *by = arena_strdup(call->arena, query_text(query, 1));
    query_end(query);
    const char *who =
        by[0] != '\0' ? ledger_member_name(call, by) : say(call, MSG_REQUESTS_RESIDENT);
    const char *about =
        join(call, who, text_moment(call->arena, call->lang, target->at, call->now));
    const char *photo = name_photo(call, target);
    const char *words = "";
    if (photo != nullptr) {
        words = photo;
    } else if (!is_confidential(call, target->ref)) {
        words = read_words(call, target->op, kind);
    }
    row->icon = photo != nullptr ? "camera" : "talk";
    row->label = words[0] != '\0' ? words : about;
    row->line = words[0] != '\0' ? about : nullptr;
}

static struct outline_part describe(struct ledger_call *call, const struct strike_target *target)
{
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .label = target->words,
                               .line = text_date_year(call->arena, call->lang, target->at),
                               .is_personal = true};
    if (target->op != 0) {
        describe_step(call, target, &row);
    }
    return row;
}

/* ---- the pages ---- */

/* Returns the first year of the main list, which covers this year and the last. Each earlier year
 * has a list of its own. */
static int first_recent_year(const struct ledger_call *call)
{
    return date_of_day(day_of_instant(call->now)).year - 1;
}

static const char *list_path(struct ledger_call *call, enum strike_what what, day_number day)
{
    int year = date_of_day(day).year;
    if (what == STRIKE_STEP) {
        return LP(call, "strike/step/%s", call->args[ARG_REF]);
    }
    return year < first_recent_year(call) ? LP(call, "strike/%s/%d", strike_what_word(what), year)
                                          : LP(call, "strike/%s", strike_what_word(what));
}

static void add_targets(struct ledger_call *call, enum strike_what what,
                        const struct strike_target *all, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        struct outline_part row = describe(call, &all[i]);
        row.id = LP(call, "text.%zu", i + 1);
        row.go = LP(call, "strike/%s/%s/%s", strike_what_word(what), all[i].ref, all[i].part);
        ledger_add(call, row);
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO,
                    say(call, what == STRIKE_STEP ? MSG_STRIKE_NOTHING : MSG_STRIKE_NONE), nullptr);
    }
}

static void add_year(struct ledger_call *call, enum strike_what what)
{
    int64_t asked = 0;
    bool is_old = str_to_int(call->args[ARG_REF], YEAR_MIN, first_recent_year(call) - 1, &asked);
    int year = is_old ? (int)asked : first_recent_year(call);
    day_number from = day_of_date((struct date){year, 1, 1});
    day_number until = day_of_date((struct date){is_old ? year + 1 : YEAR_MAX, 1, 1});
    day_number earlier = strike_find_earlier(call->store, what, call->station, from);
    struct strike_target *all = nullptr;
    size_t n =
        strike_list_between(call->store, what, call->station, from, until, call->arena, &all);
    add_targets(call, what, all, n);
    if (earlier >= 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "texts.earlier",
                                               .icon = "calendar",
                                               .label = say(call, MSG_RECAP_EARLIER),
                                               .go = list_path(call, what, earlier)});
    }
}

static void show_public(struct ledger_call *call, enum strike_what shown)
{
    call->page.up = "";
    ledger_title(call, say(call, MSG_STRIKE_TITLE), say(call, MSG_STRIKE_TICKETS));
    for (int what = 0; what < STRIKE_STEP; what++) {
        const char *word = strike_what_word((enum strike_what)what);
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TAB,
                                               .id = LP(call, "kind.%s", word),
                                               .label = text_word(call->lang, "strike_tab", word),
                                               .state = what == (int)shown ? OUTLINE_CHOSEN
                                                                           : OUTLINE_PLAIN,
                                               .go = LP(call, "strike/%s", word)});
    }
    add_year(call, shown);
}

static void show_steps(struct ledger_call *call)
{
    const char *ticket = call->args[ARG_REF];
    call->page.up = LP(call, LEDGER_TO_MATTER "%s", ticket);
    ledger_title(call, say(call, MSG_STRIKE_WHICH),
                 is_confidential(call, ticket) ? say(call, MSG_STRIKE_CONFIDENTIAL) : nullptr);
    struct strike_target *all = nullptr;
    size_t n = strike_list(call->store, STRIKE_STEP, call->station, ticket, call->arena, &all);
    add_targets(call, STRIKE_STEP, all, n);
}

static bool ask_once_more(struct ledger_call *call, enum strike_what what)
{
    struct strike_target target;
    if (!strike_find(call->store, what, call->station, call->args[ARG_REF], call->args[ARG_PART],
                     call->arena, &target)) {
        return false;
    }
    json_t *body = json_pack("{ss ss ss ss}", "station", call->station, "what",
                             strike_what_word(what), "ref", target.ref, "part", target.part);
    call->page.up = list_path(call, what, day_of_instant(target.at));
    ledger_title(call, say(call, MSG_STRIKE_TITLE), nullptr);
    ledger_add(call, describe(call, &target));
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_STRIKE_SURE), say(call, MSG_STRIKE_SURE_LINE));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "text.strike",
                                           .icon = "trash",
                                           .label = say(call, MSG_STRIKE_DO),
                                           .deed = ledger_deed(call, OP_STRIKE, body, nullptr,
                                                               call->page.up,
                                                               say(call, MSG_STRIKE_DONE))});
    return true;
}

static bool may_strike(const struct ledger_call *call)
{
    return is_hub(call->store) && ledger_may(call, RIGHT_ADMINISTER, "");
}

/* Switches the page to the request's station, because a manager of all stations can come here from
 * a request of any of them. */
static bool go_to_station(struct ledger_call *call, const char *ticket)
{
    char station[KIOSK_ID_SIZE];
    if (!strike_find_station(call->store, ticket, station) ||
        !catalogue_is_for(call->member->station, station)) {
        return false;
    }
    call->station = call->page.station = arena_strdup(call->arena, station);
    return true;
}

static bool show(struct ledger_call *call)
{
    const char *word = call->args[ARG_WHAT];
    int what = word[0] != '\0' ? strike_what_parse(word) : STRIKE_CONCERN;
    if (what < 0 || !may_strike(call) ||
        (what == STRIKE_STEP && !go_to_station(call, call->args[ARG_REF]))) {
        return false;
    }
    if (call->args[ARG_PART][0] != '\0') {
        return ask_once_more(call, (enum strike_what)what);
    }
    if (what == STRIKE_STEP) {
        show_steps(call);
    } else {
        show_public(call, (enum strike_what)what);
    }
    return true;
}

static void offer(struct ledger_call *call)
{
    if (may_strike(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.strike",
                                               .icon = "trash",
                                               .label = say(call, MSG_STRIKE_TITLE),
                                               .line = say(call, MSG_STRIKE_LINE),
                                               .go = "strike"});
    }
}

const struct ledger strike_ledger = {"strike", offer, nullptr, show};
