/* 交接班: the staff page "shift", on which a member passes her open requests to a colleague who
 * need not be there. Each request is a `transfer` with an internal note of its own, because one
 * note for all would put one resident's details on another's request. Only browsers have the page.
 */
#include <ctype.h>

#include "base/str.h"
#include "core/domain/mechanism.h"
#include "core/i18n/text.h"
#include "core/pages/form.h"
#include "core/pages/table.h"
#include "features/posts/pages.h"
#include "service/staff_api/requests/request_list.h"
#include "service/staff_api/requests/request_summary.h"

/* A browser can send only so many answers. The rest is listed once these have gone. */
enum { REQUESTS_MAX = 24, NOTE_MOST = 100 };
enum { WAITING_MAX = 50 };

struct shift {
    struct ledger_call *call;
    struct works works;
    const struct member *to;
    struct ledger_deed *deed;
    int64_t n;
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

/* The untaken requests of her areas wait for her, but are not hers to hand over yet. */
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
            ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_SHIFT_WAITING), NULL);
        }
        is_first = false;
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .id = LP(call, "shift.waiting.%s", list.tickets[i]),
                                         .label = summary.what,
                                         .line = summary.where[0] != '\0' ? summary.where : NULL,
                                         .go = LP(call, LEDGER_TO_MATTER "%s", list.tickets[i])});
    }
    call->page.has_opened = call->page.has_opened || reader.shown->n > 0;
}

static struct ledger_option describe(const struct request_reader *reader, const struct work *work)
{
    struct request_summary summary;
    if (!request_summary_read(reader, work->id, &summary)) {
        return (struct ledger_option){work->id, .label = work->label};
    }
    return (struct ledger_option){work->id, .label = summary.what,
                                  .line = summary.where[0] != '\0' ? summary.where : NULL};
}

/* A field is named by its ticket, so that a note stays with its request when the list changes. */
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
    if (shift->to == NULL) {
        return;
    }
    const char *obstacle = posts_find_obstacle(shift->call, shift->to, (struct works){work, 1});
    if (obstacle != NULL) {
        ledger_field_error(shift->call, "to", obstacle);
    }
    shift->deed =
        ledger_deed_join(shift->deed, posts_make_deed(shift->call, work, shift->to, note));
    shift->n++;
}

/* Returns how many of the rows are requests. They are listed first. */
static size_t ask_requests(struct shift *shift)
{
    struct ledger_call *call = shift->call;
    struct request_reader reader = make_reader(call);
    size_t n = 0;
    while (n < shift->works.n && shift->works.all[n].kind == WORK_REQUEST) {
        n++;
    }
    for (struct work *work = shift->works.all;
         work < shift->works.all + n && work < shift->works.all + REQUESTS_MAX; work++) {
        struct ledger_option option = describe(&reader, work);
        const char *key = name_field(call, work->id);
        bool is_ticked =
            ledger_field(
                call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                            .name = LP(call, "give_%s", key),
                                            .label = LF(call, MSG_STAFF_SLIP_NUMBER, work->place),
                                            .stored = work->id,
                                            .is_default = true,
                                            .is_optional = true,
                                            .width = 2,
                                            .options = &option,
                                            .options_len = 1})[0] != '\0';
        const char *note =
            ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_LINES,
                                                     .name = LP(call, "note_%s", key),
                                                     .label = LT(call, MSG_SHIFT_NOTE),
                                                     .most = NOTE_MOST,
                                                     .is_optional = true,
                                                     .width = 2});
        if (is_ticked) {
            add(shift, work, note);
        }
    }
    call->page.has_opened = call->page.has_opened || reader.shown->n > 0;
    if (n > REQUESTS_MAX) {
        ledger_note(call, OUTLINE_INFO,
                    LF(call, MSG_SHIFT_MORE, LN(call, (int64_t)n - REQUESTS_MAX)), NULL);
    }
    return n;
}

static void ask_files(struct shift *shift, size_t first)
{
    struct ledger_call *call = shift->call;
    size_t n = 0;
    for (size_t i = first; i < shift->works.n; i++) {
        n += str_equal(shift->works.all[i].holder, call->member->id);
    }
    const struct ledger_option all = {"all",
                                      .label = LF(call, MSG_SHIFT_FILES_N, LN(call, (int64_t)n))};
    if (n == 0 || ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                                           .name = "files",
                                                           .label = LT(call, MSG_CARE_FILES),
                                                           .stored = all.id,
                                                           .is_default = true,
                                                           .is_optional = true,
                                                           .width = 4,
                                                           .options = &all,
                                                           .options_len = 1})[0] == '\0') {
        return;
    }
    for (struct work *work = shift->works.all + first; work < shift->works.all + shift->works.n;
         work++) {
        if (str_equal(work->holder, call->member->id)) {
            add(shift, work, "");
        }
    }
}

static bool show(struct ledger_call *call)
{
    if (!call->is_browser || call->keys == NULL) {
        return false;
    }
    struct shift shift = {.call = call, .works = work_list(call, call->member)};
    ledger_title(call, LT(call, MSG_STAFF_HAND_OVER), LT(call, MSG_SHIFT_LINE));
    call->page.up = LEDGER_TO_DESK;
    ledger_tool(call, "shift.badge", "key", MSG_SHIFT_BY_BADGE, LEDGER_TO_HAND_OVER);
    put_waiting(call);
    if (shift.works.n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_STAFF_HAND_OVER_NONE), NULL);
        return true;
    }
    ledger_form(call, MSG_STAFF_HAND_OVER, "shift");
    shift.to = posts_ask_receiver(call, shift.works);
    ask_files(&shift, ask_requests(&shift));
    if (shift.deed != NULL && shift.to != NULL) {
        shift.deed->then = "shift";
        shift.deed->said = LF(call, MSG_POSTS_GIVEN, LN(call, shift.n), shift.to->name);
    } else if (shift.to != NULL) {
        ledger_field_error(call, "to", LT(call, MSG_SHIFT_NONE_TICKED));
    }
    ledger_submit(call, "shift.save", LT(call, MSG_SHIFT_GIVE), shift.deed);

    return true;
}

/* The member's own menu leads to the page. */
static void offer(struct ledger_call *call)
{
    (void)call;
}

static const struct ledger ledger = {"shift", offer, NULL, show};
const struct mechanism mechanism_shift = {.ledger = &ledger};
