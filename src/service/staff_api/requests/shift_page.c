/* 交接班: the web page on which a staff member hands work over to a colleague, who need not be
 * present. Its paths are:
 *
 *   shift         all the work of the signed-in member
 *   shift/WHOSE   the items that were ticked in a list of work (features/posts)
 *
 * Each request is handed over in its own operation with its own internal note, because one note for
 * all would put one resident's details on another resident's request. */
#include <ctype.h>

#include "base/str.h"
#include "core/domain/mechanism.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"
#include "core/i18n/text.h"
#include "core/pages/form.h"
#include "core/pages/table.h"
#include "features/posts/pages.h"
#include "service/staff_api/requests/request_list.h"
#include "service/staff_api/requests/request_summary.h"

/* The hand-over page lists at most REQUESTS_MAX requests, because a form can have only so many
 * fields; the rest appear once these have been handed over. NOTE_MOST limits each note's length. */
constexpr int REQUESTS_MAX = 24;
constexpr int NOTE_MOST = 100;
constexpr int WAITING_MAX = 50;

struct shift {
    struct ledger_call *call;
    struct works works;
    const struct member *to;
    struct works given;
    struct ledger_deed *deed;
};

static struct request_reader make_reader(struct ledger_call *call)
{
    return (struct request_reader){call->store,
                                   call->member,
                                   call->arena,
                                   call->lang,
                                   call->now,
                                   call->keys,
                                   .place_keys = call->keys,
                                   .shown =
                                       arena_array(call->arena, 1, sizeof(struct access_shown))};
}

/* Lists the untaken requests in the member's areas. They are for information only, as they cannot
 * be handed over before they are taken. */
static void put_waiting(struct ledger_call *call)
{
    if (call->member->grids[0] == '\0') {
        return;
    }
    struct request_reader reader = make_reader(call);
    const struct request_filter filter = {.grid = call->member->grids, .skips_settled = true};
    struct request_list list =
        request_list_find(&reader, &filter, REQUEST_TAB_WAITING, 0, WAITING_MAX);
    bool is_first = true;
    request_summary_rehearse(&reader, list.tickets, list.n);
    for (size_t i = 0; i < list.n; i++) {
        struct request_summary summary;
        if (!request_summary_read(&reader, list.tickets[i], &summary) ||
            summary.awaited[0] == '\0') {
            continue;
        }
        if (is_first) {
            ledger_note(call, OUTLINE_CAUTION, say(call, MSG_SHIFT_WAITING), nullptr);
        }
        is_first = false;
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .id = LP(call, "shift.waiting.%s", list.tickets[i]),
                                         .label = summary.what,
                                         .line = summary.where[0] != '\0' ? summary.where : nullptr,
                                         .go = LP(call, LEDGER_TO_MATTER "%s", list.tickets[i])});
    }
    call->page.has_opened = call->page.has_opened || reader.shown->n > 0;
}

static struct ledger_option describe(const struct ledger_call *call,
                                     const struct request_reader *reader, const struct work *work)
{
    struct request_summary summary;
    if (!request_summary_read(reader, work->id, &summary)) {
        return (struct ledger_option){work->id, .label = work->label};
    }
    struct arena *arena = reader->arena;
    const char *line = work->kind == WORK_CALL_BACK ? work_name_kind(call, work) : summary.where;
    for (const struct job_visit *visit = summary.visits; visit != nullptr; visit = visit->next) {
        line = arena_printf(arena, "%s%s%s", line, line[0] != '\0' ? " · " : "",
                            text_fmt(arena, reader->lang, MSG_PHONE_AGREED,
                                     job_say_visit(visit, reader->lang, arena)));
    }
    return (struct ledger_option){work->id, .label = summary.what,
                                  .line = line[0] != '\0' ? line : nullptr};
}

/* Returns the ticket number in lower case, for use in a form field's name. Naming fields by ticket
 * and not by position keeps a typed note with its request when the list changes. */
static const char *name_field(struct ledger_call *call, const char *ticket)
{
    char *name = arena_strdup(call->arena, ticket);
    for (char *at = name; *at != '\0'; at++) {
        *at = (char)tolower((unsigned char)*at);
    }
    return name;
}

static void add(struct shift *shift, struct work *work, const char *note)
{
    if (shift->to != nullptr && !str_equal(work->holder, shift->to->id)) {
        shift->given.all[shift->given.n++] = *work;
        shift->deed =
            ledger_deed_join(shift->deed, posts_make_deed(shift->call, work, shift->to, note));
    }
}

/* Adds a checkbox and a note field for each request, and returns the number of requests. Requests
 * come first in `shift->works`. */
static size_t ask_requests(struct shift *shift)
{
    struct ledger_call *call = shift->call;
    struct request_reader reader = make_reader(call);
    size_t n = 0;
    while (n < shift->works.n && shift->works.all[n].kind <= WORK_CALL_BACK) {
        n++;
    }
    size_t shown = n < REQUESTS_MAX ? n : REQUESTS_MAX;
    const char **tickets = arena_array(call->arena, shown + 1, sizeof *tickets);
    for (size_t i = 0; i < shown; i++) {
        tickets[i] = shift->works.all[i].id;
    }
    request_summary_rehearse(&reader, tickets, shown);
    for (struct work *work = shift->works.all; work < shift->works.all + shown; work++) {
        struct ledger_option option = describe(call, &reader, work);
        const char *key = name_field(call, work->id);
        bool is_ticked =
            ledger_field(
                call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                            .name = LP(call, "give_%s", key),
                                            .label = say(call, MSG_STAFF_SLIP_NUMBER, work->place),
                                            .stored = work->id,
                                            .is_default = true,
                                            .is_optional = true,
                                            .width = 2,
                                            .options = &option,
                                            .options_len = 1})[0] != '\0';
        const char *note =
            ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_LINES,
                                                     .name = LP(call, "note_%s", key),
                                                     .label = say(call, MSG_SHIFT_NOTE),
                                                     .most = NOTE_MOST,
                                                     .is_optional = true,
                                                     .width = 2});
        if (is_ticked) {
            add(shift, work, note);
        }
    }
    call->page.has_opened = call->page.has_opened || reader.shown->n > 0;
    if (n > REQUESTS_MAX) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_SHIFT_MORE, (int64_t)n - REQUESTS_MAX),
                    nullptr);
    }
    return n;
}

static bool is_own(const struct shift *shift, const struct work *work, enum work_kind kind)
{
    return work->kind == kind && str_equal(work->holder, shift->call->member->id);
}

/* Adds one checkbox that hands over all the member's work of this kind to the colleague. The kind
 * is either the files of residents in care, or the phone calls to residents that are due on days
 * off. */
static void ask_residents(struct shift *shift, enum work_kind kind)
{
    struct ledger_call *call = shift->call;
    bool is_file = kind == WORK_FILE;
    int64_t n = 0;
    for (size_t i = 0; i < shift->works.n; i++) {
        n += is_own(shift, &shift->works.all[i], kind);
    }
    const struct ledger_option all = {
        "all", .label = say(call, is_file ? MSG_SHIFT_FILES_N : MSG_SHIFT_CALLS_N, n)};
    const char *label = say(call, is_file ? MSG_CARE_FILES : MSG_DAY_OFF_TITLE);
    if (n == 0 || ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                                           .name = is_file ? "files" : "calls",
                                                           .label = label,
                                                           .stored = all.id,
                                                           .is_default = true,
                                                           .is_optional = true,
                                                           .width = 4,
                                                           .options = &all,
                                                           .options_len = 1})[0] == '\0') {
        return;
    }
    for (struct work *work = shift->works.all; work < shift->works.all + shift->works.n; work++) {
        if (is_own(shift, work, kind)) {
            add(shift, work, "");
        }
    }
}

static void list_ticked(struct shift *shift, size_t first)
{
    for (struct work *work = shift->works.all + first; work < shift->works.all + shift->works.n;
         work++) {
        ledger_add(shift->call, work_make_row(shift->call, work));
        add(shift, work, "");
    }
}

static struct works keep_ticked(struct ledger_call *call, struct works works)
{
    struct ledger_ticks ticks = ledger_ticks(call);
    size_t kept = 0;
    for (size_t i = 0; i < works.n; i++) {
        bool is_ticked = false;
        for (size_t k = 0; !is_ticked && k < ticks.n; k++) {
            is_ticked = str_equal(ticks.ids[k], works.all[i].id);
        }
        if (is_ticked) {
            works.all[kept++] = works.all[i];
        }
    }
    return (struct works){works.all, kept};
}

static void put_form(struct shift *shift, const struct member *whose, bool is_ticked)
{
    struct ledger_call *call = shift->call;
    shift->given.all = arena_array(call->arena, shift->works.n, sizeof *shift->given.all);
    ledger_form(call, MSG_STAFF_HAND_OVER, is_ticked ? nullptr : "shift");
    shift->to = posts_ask_receiver(call, whose, shift->works);
    size_t requests = ask_requests(shift);
    if (is_ticked) {
        list_ticked(shift, requests);
    } else {
        ask_residents(shift, WORK_FILE);
        ask_residents(shift, WORK_DAY_OFF);
    }
    if (shift->to != nullptr && shift->deed == nullptr) {
        ledger_field_error(call, "to", say(call, MSG_SHIFT_NONE_TICKED));
    } else if (shift->to != nullptr) {
        const char *obstacle = posts_find_obstacle(call, shift->to, shift->given);
        if (obstacle != nullptr) {
            ledger_field_error(call, "to", obstacle);
        } else {
            shift->deed->then = is_ticked ? call->page.up : "shift";
            shift->deed->said = posts_say_given(call, shift->to, (int64_t)shift->given.n);
        }
    }
    ledger_submit(call, "shift.save", say(call, MSG_SHIFT_GIVE), shift->deed);
}

static bool show(struct ledger_call *call)
{
    const struct member *whose = call->member;
    bool is_ticked = call->args[0][0] != '\0';
    if (!call->is_browser || call->keys == nullptr ||
        (is_ticked && !posts_find_whose(call, call->args[0], &whose))) {
        return false;
    }
    struct shift shift = {.call = call, .works = work_list(call, whose)};
    const char *list = whose != nullptr ? LP(call, "posts/of/%s", whose->id) : "posts";
    if (is_ticked) {
        ledger_title(call, say(call, MSG_POSTS_GIVE), whose != nullptr ? whose->name : nullptr);
        shift.works = keep_ticked(call, shift.works);
    } else {
        ledger_title(call, say(call, MSG_STAFF_HAND_OVER),
                     shift.works.n > 0 ? say(call, MSG_SHIFT_LINE) : nullptr);
        if (shift.works.n > 0) {
            ledger_tool(call, "shift.some", "list", MSG_POSTS_SOME, list);
        }
        put_waiting(call);
    }
    call->page.up = is_ticked ? list : LEDGER_TO_DESK;
    bool has_untold = !is_ticked && work_put_untold(call, whose);
    if (shift.works.n > 0) {
        put_form(&shift, whose, is_ticked);
    } else if (!has_untold) {
        ledger_note(call, OUTLINE_INFO,
                    say(call, is_ticked ? MSG_POSTS_NONE_TICKED : MSG_STAFF_HAND_OVER_NONE),
                    nullptr);
    }
    return true;
}

/* Does nothing: the hand-over page needs no entry in the list of staff pages, because the member's
 * personal menu links to it. */
static void offer([[maybe_unused]] struct ledger_call *call)
{
}

static const struct ledger ledger = {"shift", offer, nullptr, show};
const struct mechanism mechanism_shift = {.ledger = &ledger};
