#include "kiosk/transcripts/visitor.h"

#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/screens/screens.h"
#include "lib/printer/slip.h"
#include "lib/ui/segment.h"

constexpr int PAGES_MAX = 40;
constexpr int STEPS_MAX = 12;
constexpr int HEADER_TEXTS = 2;
constexpr int DATES_READ = 4;

static struct visitor_at_kiosk *visitor_of(struct walk *walk)
{
    return (struct visitor_at_kiosk *)walk;
}

static struct app *app_of(struct visitor_at_kiosk *her)
{
    return &her->walk.world->app;
}

/* ---- reading ---- */

static bool is_furniture(const struct draw_node *node)
{
    return str_starts(node->id, "nav.") || str_starts(node->id, "key.") ||
           str_starts(node->id, "pad.") || str_starts(node->id, "candidate.") ||
           node->role == ROLE_KEY || node->role == ROLE_LIST || node->role == ROLE_QR ||
           node->trait == TRAIT_ASIDE || (node->name[0] == '\0' && node->value[0] == '\0');
}

static bool fits_pattern(const char *at, char sign)
{
    switch (sign) {
    case 'X':
        return strspn(at, "0123456789ABCDEFGHJKMNPQRSTVWXYZ") > 0;
    case '9':
        return strspn(at, "0123456789") > 0;
    default:
        return *at == sign;
    }
}

/* Replaces each character of a ticket's number, its short number and a phone number with 9, because
 * they differ in every errand. */
static void level_numbers(char *text)
{
    static const char *const patterns[] = {"XXX-XXXX-XXXX-XXXX-XXXX-X", "XXX-XXXX-XXX",
                                           "999 9999 9999", "9999 9999"};
    for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++) {
        const char *pattern = patterns[i];
        for (char *at = text; *at != '\0'; at++) {
            size_t n = 0;
            while (pattern[n] != '\0' && fits_pattern(at + n, pattern[n])) {
                n++;
            }
            if (pattern[n] == '\0') {
                memcpy(at, pattern, n);
            }
        }
    }
}

static void word_node(const struct draw_node *node, struct buf *out)
{
    bool is_choice = node->role == ROLE_CHECK || node->role == ROLE_TAB;
    bool is_button = node->role == ROLE_BUTTON;
    bool has_value =
        node->value[0] != '\0' && !str_equal(node->value, "on") && !str_equal(node->value, "off");
    const char *opening = "";
    if (is_choice) {
        opening = "○";
    } else if (is_button) {
        opening = "[";
    }
    buf_clear(out);
    buf_printf(out, "%s%s%s%s%s%s", opening,
               node->enabled == NODE_DISABLED && (is_choice || is_button) ? "-" : "", node->name,
               has_value && node->name[0] ? ": " : "", has_value ? node->value : "",
               is_button ? "]" : "");
    for (char *at = out->data; (at = strchr(at, '\n')) != nullptr;) {
        *at = ' ';
    }
    level_numbers(out->data);
}

/* Returns the pager's label for the current page, cut off where the total number of pages would
 * begin. */
static const char *pager_words(struct visitor_at_kiosk *her)
{
    struct arena *arena = &her->paper->arena;
    const char *line = text_fmt(arena, her->walk.how.lang, MSG_NAV_PAGE,
                                text_number(arena, app_location(app_of(her))->page + 1), "#");
    return arena_strndup(arena, line, strcspn(line, "#"));
}

/* Adds the page's texts that the passage does not have yet. A text that one page shows twice is
 * kept twice. */
static void copy_page(struct visitor_at_kiosk *her, const struct draw_list *list, int header_texts,
                      struct passage *to)
{
    SCOPED_BUF text = {};
    size_t known = passage_len(to);
    const char *pager = pager_words(her);
    for (const struct draw_cmd *cmd = draw_next_node(list, nullptr); cmd != nullptr;
         cmd = draw_next_node(list, cmd)) {
        header_texts = cmd->node.role == ROLE_TEXT ? header_texts - 1 : -1;
        if (header_texts >= 0 || is_furniture(&cmd->node) || str_starts(cmd->node.name, pager)) {
            continue;
        }
        const struct draw_cmd *next = draw_next_node(list, cmd);
        if (app_location(app_of(her))->screen == SCREEN_SERIES && cmd->node.role == ROLE_ITEM &&
            next != nullptr && str_starts(next->node.id, "session.") &&
            ++her->dates_read > DATES_READ) {
            continue;
        }
        word_node(&cmd->node, &text);
        if (!passage_has(to, text.data, cmd->node.action.kind != 0 ? SIZE_MAX : known)) {
            paper_add_phrase(her->paper, to, text.data);
        }
    }
}

static void tell_time(struct visitor_at_kiosk *her)
{
    if (her->is_time_untold) {
        day_number day = day_of_instant(her->now);
        struct date date = date_of_day(day);
        int minute = (int)((her->now - instant_of_day(day, 0)) / MINUTE_S);
        visitor_remark(her, arena_printf(&her->paper->arena, "%d-%02d-%02d %d:%02d", date.year,
                                         date.month, date.day, minute / 60, minute % 60));
        her->is_time_untold = false;
    }
}

/* Returns the passage for the current screen. A screen that the visitor returns to within a visit
 * keeps its passage. */
static struct passage *passage_of_screen(struct visitor_at_kiosk *her)
{
    const struct app *app = app_of(her);
    const struct location *at = app_location(app);
    char label[128], key[256];
    (void)snprintf(label, sizeof label, "%s%s%s", app_screen_name(app), her->state[0] ? ", " : "",
                   her->state);
    (void)snprintf(key, sizeof key, "%s %s %d", label, at->ref,
                   at->screen == SCREEN_FORM || at->screen == SCREEN_POLICY ? at->arg : 0);
    struct passage *passage =
        her->visited != nullptr ? her->visited->next : her->errand.transcript->passages;
    while (passage != nullptr && !str_equal(passage->key, key)) {
        passage = passage->next;
    }
    if (passage == nullptr) {
        tell_time(her);
        passage = paper_add_passage(her->paper, her->errand.transcript, label);
        passage->key = arena_strdup(&her->paper->arena, key);
        passage->at = her->now;
    }
    return passage;
}

static void show_page(struct app *app, int page)
{
    if (app_location(app)->page != page) {
        app_location_mutable(app)->page = page;
        app->is_stale = true;
    }
}

bool visitor_turn_to(struct visitor_at_kiosk *her, int page)
{
    show_page(app_of(her), page);
    const struct draw_cmd *next = draw_find_id(app_frame(app_of(her)), "nav.next");
    return page < PAGES_MAX && next != nullptr && next->node.enabled != NODE_DISABLED;
}

void walk_see(struct walk *walk)
{
    struct visitor_at_kiosk *her = visitor_of(walk);
    if (her->is_silent) {
        return;
    }
    int shown = app_location(app_of(her))->page;
    struct passage *passage = passage_of_screen(her);
    her->dates_read = 0;
    bool has_more = true;
    for (int page = 0; has_more; page++) {
        has_more = visitor_turn_to(her, page);
        copy_page(her, app_frame(app_of(her)), HEADER_TEXTS, passage);
    }
    show_page(app_of(her), shown);
}

void walk_visit(struct walk *walk)
{
    walk_see(walk);
}

void walk_look_through(struct walk *walk)
{
    walk_see(walk);
}

/* The screen walk calls this before each optional detour. Returning false makes it take none. */
bool walk_is_new([[maybe_unused]] struct walk *walk, [[maybe_unused]] const char *what)
{
    return false;
}

void walk_tell(struct walk *walk, const char *what, const char *name,
               [[maybe_unused]] struct box box)
{
    struct visitor_at_kiosk *her = visitor_of(walk);
    visitor_fail(her, arena_printf(&her->paper->arena, "%s %s", what, name));
}

static bool is_letter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/* Lays out the slip, and fails if a line break splits a word. In the display list, a node holds a
 * whole text, and the DRAW_TEXT commands after it hold its single lines. */
static void check_lines(struct visitor_at_kiosk *her, struct slip_data data, bool is_large,
                        struct arena *arena)
{
    struct draw_list list;
    const char *text = "", *end = text;
    data.is_large = is_large;
    slip_layout(&data, SLIP_PAPER_58, &world_measure, arena, &list);
    for (const struct draw_cmd *cmd = list.cmds; cmd < list.cmds + list.n; cmd++) {
        if (cmd->kind == DRAW_NODE) {
            end = text = cmd->node.name;
        }
        const char *start = cmd->kind == DRAW_TEXT ? strstr(end, cmd->text.utf8) : nullptr;
        if (start == nullptr) {
            continue;
        }
        if (start > text && ((is_letter(start[-1]) && is_letter(start[0])) ||
                             segment_text(arena, text, strlen(text))[start - text - 1])) {
            visitor_fail(her, arena_printf(arena, "its slip breaks a word of \"%s\"", text));
        }
        end = start + strlen(cmd->text.utf8);
    }
}

static void read_slip(struct visitor_at_kiosk *her)
{
    SCOPED_ARENA arena = {};
    struct slip_data data;
    struct draw_list list = {};
    if (!her->is_silent && submission_slip(app_of(her), &arena, &data)) {
        slip_layout(&data, SLIP_PAPER_80, &world_measure, &arena, &list);
        struct passage *slip = paper_add_passage(her->paper, her->errand.transcript, "slip");
        slip->at = her->now;
        copy_page(her, &list, 0, slip);
        check_lines(her, data, false, &arena);
        check_lines(her, data, true, &arena);
    }
}

void visitor_remark(struct visitor_at_kiosk *her, const char *text)
{
    (void)paper_add_passage(her->paper, her->errand.transcript, text);
}

void visitor_fail(struct visitor_at_kiosk *her, const char *why)
{
    SCOPED_BUF page = {};
    draw_dump(app_frame(app_of(her)), &page);
    printf("%s: %s, at %s\n%s", her->errand.transcript->title, why, app_screen_name(app_of(her)),
           page.data);
    visitor_remark(her, arena_printf(&her->paper->arena, "FAILED: %s", why));
    her->walk.problems++;
}

/* ---- touching ---- */

/* Turns to the page that has this control, and returns the control. If no page has it, stays on the
 * current page and returns NULL. */
static const struct draw_node *turn_to_control(struct visitor_at_kiosk *her, const char *id,
                                               bool is_beginning)
{
    struct app *app = app_of(her);
    int shown = app_location(app)->page;
    bool has_more = true;
    for (int page = -1; has_more; page++) {
        has_more = page < 0 || visitor_turn_to(her, page);
        const struct draw_list *list = app_frame(app);
        for (const struct draw_cmd *cmd = draw_next_node(list, nullptr); cmd != nullptr;
             cmd = draw_next_node(list, cmd)) {
            if (cmd->node.enabled != NODE_DISABLED && cmd->node.action.kind != 0 &&
                (is_beginning ? str_starts(cmd->node.id, id) : str_equal(cmd->node.id, id))) {
                return &cmd->node;
            }
        }
    }
    show_page(app, shown);
    return nullptr;
}

const char *visitor_find(struct visitor_at_kiosk *her, const char *beginning)
{
    const struct draw_node *node = turn_to_control(her, beginning, true);
    return node != nullptr ? arena_printf(&her->paper->arena, "#%s", node->id) : nullptr;
}

/* Returns the visitor's preferred answer to the question that this choice belongs to, or NULL. */
static const char *preferred_answer(const struct visitor_at_kiosk *her, const char *choice)
{
    for (size_t i = 0; i < sizeof her->errand.answers / sizeof her->errand.answers[0]; i++) {
        const char *answer = her->errand.answers[i];
        if (answer != nullptr &&
            strncmp(answer, choice, (size_t)(strrchr(answer, '.') - answer + 1)) == 0) {
            return answer;
        }
    }
    return nullptr;
}

bool walk_tap(struct walk *walk, const char *what)
{
    struct visitor_at_kiosk *her = visitor_of(walk);
    const char *answer = preferred_answer(her, what);
    if (what[0] != '#' || str_starts(what, "#nav.")) {
        return world_tap(walk->world, what);
    }
    walk_see(walk);
    const struct draw_node *node =
        answer != nullptr ? turn_to_control(her, answer + 1, false) : nullptr;
    if (node != nullptr && !str_equal(node->value, "on")) {
        what = answer;
    } else if ((node = turn_to_control(her, what + 1, false)) == nullptr) {
        return false;
    }
    if (!her->is_silent) {
        char touch[512];
        (void)snprintf(touch, sizeof touch, "→ %s", node->name);
        paper_add_phrase(her->paper, passage_of_screen(her), touch);
    }
    return world_tap(walk->world, what);
}

/* ---- visits ---- */

void visitor_arrive(struct visitor_at_kiosk *her)
{
    struct app *app = app_of(her);
    /* The clock is reset so that errands take no time, and their screens name the same times. */
    her->walk.world->now = her->now;
    world_event(her->walk.world, (struct event){.kind = EVENT_TIME});
    app_wipe(app, SCREEN_HOME, &(struct effects){});
    app->visit.visitor = her->errand.as;
    app_restyle(app);
    app_load(app);
    her->state = "";
    her->visited = her->errand.transcript->passages;
    while (her->visited != nullptr && her->visited->next != nullptr) {
        her->visited = her->visited->next;
    }
}

void visitor_begin(struct visitor_at_kiosk *her)
{
    visitor_arrive(her);
    if (her->errand.screen != SCREEN_HOME) {
        app_go(app_of(her), her->errand.screen, her->errand.ref);
    }
    bool was_silent = her->is_silent;
    her->is_silent |= her->errand.is_read;
    walk_see(&her->walk);
    if (her->errand.first != nullptr && !walk_tap(&her->walk, her->errand.first)) {
        walk_tell(&her->walk, "there is no", her->errand.first, (struct box){});
    }
    her->is_silent = was_silent;
}

static bool is_outcome(enum screen_id screen)
{
    return screen == SCREEN_RESULT || screen == SCREEN_NUMBER || screen == SCREEN_LENT ||
           screen == SCREEN_GIVEN || screen == SCREEN_JOINED || screen == SCREEN_CARD_MADE ||
           screen == SCREEN_PRESENT;
}

static bool tap_first(struct visitor_at_kiosk *her, const char *beginning)
{
    const char *id = visitor_find(her, beginning);
    return id != nullptr && walk_tap(&her->walk, id);
}

/* Taps the button that leads onward from a screen that is not a step of a form. */
static bool go_on(struct visitor_at_kiosk *her)
{
    static const char *const ways[] = {"item.go", "session.book", "submit", "place.", "seen."};
    enum screen_id screen = app_location(app_of(her))->screen;
    walk_see(&her->walk);
    if (screen == SCREEN_SUPPLY_PHONE || screen == SCREEN_CARD) {
        walk_type_new_phone(&her->walk);
    } else if (screen == SCREEN_SESSION) {
        (void)tap_first(her, "guests.");
        (void)tap_first(her, "purpose.");
    }
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        if (tap_first(her, ways[i])) {
            return true;
        }
    }
    return false;
}

bool visitor_finish(struct visitor_at_kiosk *her, struct slip_held *out)
{
    struct app *app = app_of(her);
    const struct intent_answer *answer = &app->visit.submission.answer;
    for (int i = 0; i < STEPS_MAX && !is_outcome(app_location(app)->screen); i++) {
        enum screen_id screen = app_location(app)->screen;
        if (screen == SCREEN_FORM || screen == SCREEN_CHILDREN || screen == SCREEN_CONTACT) {
            walk_go_through(&her->walk, !her->keeps_phone);
            break;
        }
        if (!go_on(her)) {
            break;
        }
    }
    walk_see(&her->walk);
    if (!is_outcome(app_location(app)->screen) || answer->status != OK ||
        answer->verdict.code == VERDICT_REFUSED) {
        visitor_fail(her, "it does not come to a good end");
        return false;
    }
    read_slip(her);
    memcpy(out->number, answer->ticket, sizeof out->number);
    memcpy(out->qr, answer->qr, sizeof out->qr);
    her->ended++;
    return true;
}

bool visitor_repeat(struct visitor_at_kiosk *her, struct slip_held *out)
{
    her->is_silent = true;
    visitor_begin(her);
    bool is_done = visitor_finish(her, out);
    her->is_silent = false;
    return is_done;
}

void visitor_scan(struct visitor_at_kiosk *her, const char *code)
{
    world_type(her->walk.world, code, 3);
    world_event(her->walk.world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
}

void visitor_look_up(struct visitor_at_kiosk *her, const struct slip_held *slip, const char *state)
{
    visitor_arrive(her);
    visitor_scan(her, slip->qr);
    her->state = state;
    walk_see(&her->walk);
    if (app_location(app_of(her))->screen == SCREEN_HOME) {
        visitor_fail(her, "its slip leads nowhere");
    }
}

void visitor_plan(struct visitor_at_kiosk *her, struct appointment appointment)
{
    struct appointment **at = &her->appointments;
    while (*at != nullptr && (*at)->at <= appointment.at) {
        at = &(*at)->next;
    }
    appointment.errand = her->errand;
    appointment.next = *at;
    *at = arena_array(&her->paper->arena, 1, sizeof **at);
    **at = appointment;
}
