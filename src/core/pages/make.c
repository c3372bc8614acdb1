/* Calls a ledger (a group of staff pages) to build a page, and then adapts the page for a browser
 * or a kiosk. */
#include <assert.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/backups.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/clerk.h"
#include "core/pages/ledger.h"
#include "core/pages/paging.h"
#include "core/pages/privacy.h"
#include "core/pages/ringing.h"
#include "core/pages/steps.h"
#include "core/staff/station_choice.h"
#include "core/staff/unconfirmed.h"
#include "core/store/internal.h"

/* Prepares `call` for building a page. Returns false if there is no content yet, or none for the
 * member's station. */
static bool begin(struct ledger_call *call, const struct ledger_asker *asker,
                  const struct ledger_place *place, const char *station, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(asker->store);
    *call = (struct ledger_call){.store = asker->store,
                                 .keys = asker->keys,
                                 .member = asker->member,
                                 .now = asker->now,
                                 .lang = asker->lang,
                                 .arena = arena,
                                 .catalogue = catalogue,
                                 .place = place};
    call->steps = arena_alloc(arena, sizeof *call->steps);
    *call->steps = steps_none();
    call->parts_room = LEDGER_PARTS_MAX;
    call->parts = arena_array(arena, call->parts_room, sizeof *call->parts);
    call->lines = arena_array(arena, LEDGER_PAPER_LINES_MAX, sizeof *call->lines);
    call->page = (struct ledger_page){
        .station = "",
        .path = "",
        .up = LEDGER_TO_DESK,
        .outline = {.title = say(call, MSG_LEDGER_TITLE), .parts = call->parts},
        .paper.lines = call->lines};
    for (size_t i = 0; i < LEDGER_ARGS_MAX; i++) {
        call->args[i] = "";
    }
    if (catalogue == nullptr || catalogue->stations_len == 0) {
        return false;
    }
    if (asker->member->station[0] != '\0') {
        station = asker->member->station;
    } else if (catalogue_find_station(catalogue, station) == nullptr) {
        station = station_find_oldest(asker->store, catalogue)->id;
    }
    call->station = call->page.station = arena_strdup(arena, station);
    return catalogue_find_station(catalogue, station) != nullptr;
}

static void show_all(struct ledger_call *call)
{
    const struct catalogue *catalogue = call->catalogue;
    bool has_choice = call->member->station[0] == '\0' && call->keys != nullptr;
    for (size_t i = 0; has_choice && catalogue->stations_len > 1 && i < catalogue->stations_len;
         i++) {
        const struct station *station = &catalogue->stations[i];
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TAB,
                             .id = LP(call, "at.%s", station->id),
                             .label = arena_strdup(call->arena, text_in(station->name, call->lang)),
                             .state = str_equal(station->id, call->station) ? OUTLINE_CHOSEN
                                                                            : OUTLINE_PLAIN,
                             .go = LP(call, LEDGER_AT_STATION "%s", station->id)});
    }
    for (const struct mechanism *const *one = call->store->mechanisms; *one != nullptr; one++) {
        if ((*one)->ledger != nullptr) {
            (*one)->ledger->offer(call);
        }
    }
}

static const char *above(const char *path, struct arena *arena)
{
    const char *last = strrchr(path, '/');
    return arena_strndup(arena, path, last != nullptr ? (size_t)(last - path) : 0);
}

static void add_row(struct ledger_call *call, const char *id, enum msg label, const char *go)
{
    ledger_add(
        call,
        (struct outline_part){
            .kind = OUTLINE_ROW, .id = id, .icon = "alert", .label = say(call, label), .go = go});
}

/* Restricts a staff member whose account has not been confirmed since the hub was restored from a
 * backup. Returns true if it has built a notice page in place of this path. Alarm and care alert
 * pages stay open with the rights of a greeter, who sees an address only after taking on its
 * alert. */
static bool turn_away_unconfirmed(struct ledger_call *call, const char *path)
{
    static const char *const open[] = {RINGING_LEDGER, "care/alerts", "care/enter/", "care/help/"};
    struct member *greeter = arena_alloc(call->arena, sizeof *greeter);
    *greeter = *call->member;
    greeter->role = MEMBER_GREETER;
    call->member = greeter;
    for (size_t i = 0; i < sizeof open / sizeof open[0]; i++) {
        if (str_starts(path, open[i])) {
            return false;
        }
    }
    call->page.path = UNCONFIRMED_PAGE;
    ledger_title(call, say(call, MSG_UNCONFIRMED_TITLE), nullptr);
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_UNCONFIRMED_WHY),
                say(call, MSG_UNCONFIRMED_DO));
    add_row(call, "unconfirmed.alarms", MSG_UNCONFIRMED_ALARMS, RINGING_LEDGER);
    add_row(call, "unconfirmed.care", MSG_CARE_ALERTS, "care/alerts");
    return true;
}

static bool show_one(struct ledger_call *call, const char *path)
{
    char *step = arena_strdup(call->arena, path);
    const char *word = step;
    for (size_t i = 0; i < LEDGER_ARGS_MAX && (step = strchr(step, '/')) != nullptr; i++) {
        *step++ = '\0';
        call->args[i] = step;
    }
    call->page.path = path;
    call->page.up = above(path, call->arena);
    for (const struct mechanism *const *one = call->store->mechanisms; *one != nullptr; one++) {
        if ((*one)->ledger != nullptr && str_equal((*one)->ledger->word, word)) {
            return (*one)->ledger->show(call);
        }
    }
    return false;
}

/* Adds a note that the page was cut off. That is needed for too many columns, or one part that is
 * too large, which paging cannot solve. */
static void end_cut(struct ledger_call *call)
{
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_LEDGER_TOO_MANY), nullptr);
}

static void end_paper(struct ledger_call *call)
{
    if (call->lines_left_out > 0 && call->page.paper.n == LEDGER_PAPER_LINES_MAX) {
        call->lines[LEDGER_PAPER_LINES_MAX - 1] = (struct ledger_line){
            "", say(call, MSG_LIST_PAPER_MORE, (int64_t)call->lines_left_out + 1)};
    }
}

static void cut_to_steps(char *path, size_t most)
{
    for (char *at = path; (at = strchr(at, '/')) != nullptr; at++) {
        if (--most == 0) {
            *at = '\0';
            return;
        }
    }
}

static void make(struct ledger_call *call, const struct ledger_asker *asker,
                 const struct ledger_place *place, const struct ledger_memory *memory,
                 struct arena *arena)
{
    const char *station = place->station;
    char *path = arena_strdup(arena, place->path);
    if (str_starts(path, LEDGER_AT_STATION)) {
        path += strlen(LEDGER_AT_STATION);
        station = arena_strndup(arena, path, strcspn(path, "/"));
        path += strlen(station);
        path += path[0] == '/';
    }
    struct ledger_steps steps = steps_take(path);
    cut_to_steps(path, 1 + LEDGER_ARGS_MAX);
    /* The arena's position is saved so that the memory of a failed attempt to build the page can be
     * freed. A page builder may read the whole register of residents before it finds that a path
     * leads nowhere. */
    struct arena_mark mark = arena_mark(arena);
    bool is_unconfirmed = unconfirmed_is(asker->store, asker->member);
    while (begin(call, asker, place, station, arena)) {
        call->memory = memory;
        call->is_browser = memory != nullptr;
        call->is_export = memory != nullptr && memory->is_export;
        *call->steps = steps;
        if (is_unconfirmed && turn_away_unconfirmed(call, path)) {
            return;
        }
        if (path[0] == '\0') {
            show_all(call);
        } else if (!show_one(call, path)) {
            char *last = strrchr(path, '/');
            *(last != nullptr ? last : path) = '\0';
            arena_rewind(arena, mark);
            steps = steps_none();
            continue;
        }
        end_paper(call);
        steps_keep_filters(call);
        if (!call->is_browser && !questions_ask(call)) {
            questions_sum_up(call);
            rows_flatten(call);
        }
        if (!call->is_export) {
            paging_select(call);
        }
        if (call->lacks_columns) {
            end_cut(call);
        }
        return;
    }
}

struct ledger_page ledger_make_with(const struct ledger_asker *asker,
                                    const struct ledger_place *place,
                                    const struct ledger_memory *memory, struct arena *arena)
{
    struct ledger_call call;
    make(&call, asker, place, memory, arena);
    return call.page;
}

struct ledger_page ledger_make(const struct ledger_asker *asker, const struct ledger_place *place,
                               struct arena *arena)
{
    return ledger_make_with(asker, place, nullptr, arena);
}

void ledger_answer(const struct ledger_asker *asker, const json_t *question, struct access *access,
                   struct buf *out)
{
    SCOPED_SECRET_ARENA arena = {};
    struct ledger_call call;
    struct ledger_place *place = arena_alloc(&arena, sizeof *place);
    ledger_place_take(question, place);
    make(&call, asker, place, nullptr, &arena);
    privacy_describe_reading(&call.page, asker->member, access);
    if (asker->keys != nullptr) {
        privacy_describe_refusal(asker->store, &call.page, asker->member, place->path, access);
    }
    privacy_move_title(&call);
    buf_puts(out, "{\"page\":");
    while (!ledger_page_put(&call.page, out)) {
        if (call.page.outline.n <= 2) {
            call.page.paper.title = nullptr;
        }
        size_t all = call.page.outline.n;
        call.page.outline.n /= 3;
        while (call.page.outline.n > 0 && call.parts[call.page.outline.n].kind == OUTLINE_CELL &&
               call.parts[call.page.outline.n].column > 0) {
            call.page.outline.n--; /* drops cells, so that a table ends with a whole row */
        }
        for (size_t i = call.page.outline.n; all > 3 && i < all; i++) {
            if (call.parts[i].kind == OUTLINE_MAIN) {
                call.parts[call.page.outline.n++] = call.parts[i];
            }
        }
        end_cut(&call);
    }
    buf_putc(out, '}');
}

bool ledger_reminder_sounds(const struct outline_part *part)
{
    return part->tone == OUTLINE_WRONG && part->go != nullptr &&
           (part->state == OUTLINE_CHOSEN || part->mark == OUTLINE_YELLOW);
}

static void gather_reminders(struct ledger_call *call, const struct ledger_asker *asker,
                             const char *station, bool is_ringing_only, struct arena *arena)
{
    static const struct ledger_place nowhere;
    bool is_there = begin(call, asker, &nowhere, station, arena);
    if (is_there && !is_ringing_only && unconfirmed_is(asker->store, asker->member)) {
        add_row(call, "unconfirmed", MSG_UNCONFIRMED_TITLE, UNCONFIRMED_PAGE);
    }
    for (const struct mechanism *const *one = asker->store->mechanisms; is_there && *one; one++) {
        const struct ledger *ledger = (*one)->ledger;
        if (ledger == nullptr || ledger->remind == nullptr) {
            continue;
        }
        if (str_equal(ledger->word, RINGING_LEDGER)) {
            ledger->remind(call);
        } else if (!is_ringing_only) {
            size_t first = call->page.outline.n;
            ledger->remind(call);
            for (size_t i = first; i < call->page.outline.n; i++) {
                assert(!ledger_reminder_sounds(&call->parts[i]));
            }
        }
    }
}

struct outline ledger_list_ringing(const struct ledger_asker *asker, const char *station,
                                   struct arena *arena)
{
    struct ledger_call call;
    gather_reminders(&call, asker, station, true, arena);
    return call.page.outline;
}

/* Moves some reminder rows to the front of the rows from `first` on: with `only_sounding` those
 * that ring or chime, and otherwise the urgent ones. Returns the index of the first row that was
 * not moved forward. */
static size_t move_forward(struct ledger_call *call, size_t first, bool only_sounding)
{
    for (size_t i = first; i < call->page.outline.n; i++) {
        struct outline_part part = call->parts[i];
        if (only_sounding ? ledger_reminder_sounds(&part) : part.tone == OUTLINE_WRONG) {
            memmove(&call->parts[first + 1], &call->parts[first], (i - first) * sizeof part);
            call->parts[first++] = part;
        }
    }
    return first;
}

void ledger_put_reminders(const struct ledger_asker *asker, const char *station, struct buf *out)
{
    SCOPED_ARENA arena = {};
    struct ledger_call call;
    gather_reminders(&call, asker, station, false, &arena);
    if (call.page.outline.n > LEDGER_REMINDERS_MAX) {
        (void)move_forward(&call, move_forward(&call, 0, true), false);
        int64_t more = (int64_t)call.page.outline.n - (LEDGER_REMINDERS_MAX - 1);
        call.page.outline.n = LEDGER_REMINDERS_MAX - 1;
        ledger_add(&call, (struct outline_part){.kind = OUTLINE_ROW,
                                                .id = "reminders.more",
                                                .icon = "book",
                                                .label = say(&call, MSG_LIST_REMINDERS_MORE, more),
                                                .go = ""});
    }
    buf_puts(out, ",\"reminders\":");
    if (!ledger_page_put(&call.page, out)) {
        buf_puts(out, "null");
    }
}
