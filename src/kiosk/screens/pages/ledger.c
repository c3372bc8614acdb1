/* The ledgers' pages (core/pages/ledger.h) on the glass. All of them are one step of the trail:
 * each knows itself where 返回 leads. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/pages/labels.h"
#include "features/stats/map/picture.h"
#include "kiosk/app/card.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/pages/arrange.h"
#include "kiosk/screens/staff/work.h"

/* Of a panel 1080 wide: title, field and what is said of it. */
enum { ABOVE_PX = 520, ABOVE_LARGE_PX = 640, NOTES_MAX = 3 };

static struct ledger_clerk *ledger_of(struct app *app)
{
    return &app->visit.staff.clerk.ledger;
}

/* ---- a list ---- */

/* What became of the last deed or question stands above the page's own parts; but below a map
 * that is touched, which would move under the finger when that goes. */
static struct outline with_news(const struct canvas *canvas, struct outline page)
{
    const struct staff_state *staff = &canvas->app->visit.staff;
    const struct clerk *clerk = &staff->clerk;
    struct outline_part *parts = arena_array(canvas->arena, page.n + NOTES_MAX, sizeof *parts);
    bool is_placing = page.n > 0 && page.parts[0].kind == OUTLINE_MAP && page.parts[0].go != NULL;
    size_t first = is_placing ? map_parts(page.parts, page.n) : 0, n = first;
    if (staff->has_moved) {
        parts[n++] = ledger_news(canvas->lang, staff->status, &staff->verdict, clerk->ledger.said);
    }
    if (clerk->news == CLERK_REFUSED) {
        parts[n++] =
            ledger_news(canvas->lang, OK,
                        &(struct verdict){.code = VERDICT_REFUSED, .reason = clerk->reason}, "");
    } else if (clerk->news == CLERK_UNANSWERED) {
        parts[n++] = (struct outline_part){.tone = OUTLINE_CAUTION,
                                           .label = T(canvas, MSG_STAFF_UNANSWERED)};
    } else if (clerk->ledger.page[0] == '\0') {
        parts[n++] = (struct outline_part){.label = T(canvas, MSG_STAFF_ASKING)};
    } else if (canvas->app->link.state == LINK_OFFLINE && n == first) {
        parts[n++] =
            (struct outline_part){.tone = OUTLINE_CAUTION, .label = T(canvas, MSG_LEDGER_OFFLINE)};
    } else if (glance_has_reconnected(canvas->app) && n == first) {
        parts[n++] =
            (struct outline_part){.tone = OUTLINE_GOOD, .label = T(canvas, MSG_LINK_RETURNED)};
    }
    if (clerk->ledger.lacks_picture) {
        parts[n++] = (struct outline_part){.label = T(canvas, MSG_MAP_NO_PICTURE)};
    }
    for (size_t i = 0; i < page.n; i++) {
        parts[i < first ? i : n++] = page.parts[i];
    }
    return (struct outline){page.title[0] != '\0' ? page.title : T(canvas, MSG_LEDGER_TITLE),
                            page.line, parts, n};
}

/* ---- an input ---- */

static struct box natural(struct box box)
{
    return (struct box){box.x, box.y, box.w, 0};
}

/* Why what was typed will not do; NULL: nothing speaks against it. */
static const char *wrong_of(const struct canvas *canvas, const struct ledger_page *page)
{
    const struct ledger_clerk *ledger = &canvas->app->visit.staff.clerk.ledger;
    const struct outline *outline = &page->outline;
    if (ledger->is_missing) {
        return T(canvas, MSG_LEDGER_MISSING);
    }
    bool has_note = outline->n > 0 && outline->parts[0].kind == OUTLINE_NOTE;
    return has_note && ledger->is_untouched ? outline->parts[0].label : NULL;
}

static int put_hint(const struct canvas *canvas, struct box box, const char *hint)
{
    return widget_text(&canvas->ui, natural(box),
                       &(struct text_block){.utf8 = hint != NULL ? hint : "",
                                            .type = TYPE_SMALL,
                                            .back = canvas->app->style.bg});
}

static void view_text(struct canvas *canvas, const struct ledger_page *page)
{
    const struct style *style = &canvas->app->style;
    const char *wrong = wrong_of(canvas, page), *hint = wrong ? wrong : page->outline.line;
    struct canvas dry = *canvas;
    struct box rest = chrome_begin(canvas);
    chrome_bottom(canvas, &rest, NULL, 0);
    writing_put(canvas, &rest,
                style_px(style, style->type_scale == SCALE_LARGE ? ABOVE_LARGE_PX : ABOVE_PX),
                TYPING_DONE, NULL);
    rest = box_inset(rest, style->margin_px, style->gap_px);
    dry.ui = widget_dry(&canvas->ui);
    struct textbox textbox = writing_textbox(
        canvas, &(struct writing){.id = "field.text",
                                  .name = page->outline.title,
                                  .text = canvas->app->visit.staff.clerk.ledger.entered,
                                  .hint = page->outline.title,
                                  .points_max = page->input.most,
                                  .lines_least = 1});
    int gap = style->gap_px / 2, least = style->field_px + style->gap_px * 2;
    int title = page_section(&dry.ui, natural(rest), page->outline.title, NULL) + gap;
    if (chrome_is_low(canvas)) {
        chrome_title(canvas, &rest, page->outline.title, hint);
        hint = NULL;
    } else if (title + least <= rest.h) {
        box_cut_top(&rest,
                    page_section(&canvas->ui, natural(rest), page->outline.title, NULL) + gap);
    }
    if (hint != NULL && put_hint(&dry, rest, hint) + gap + least <= rest.h) {
        box_cut_top(&rest, put_hint(canvas, rest, hint) + gap);
    }
    writing_fit(canvas, rest, &textbox);
    textbox_put(&canvas->ui, natural(rest), &textbox);
}

/* Returns how high it is. */
static int put_number(const struct canvas *canvas, struct box box, const struct ledger_page *page)
{
    int top = box.y, gap = canvas->app->style.gap_px;
    struct input input = {.tap = {.id = "field.number", .action = {ACT_FOCUS, 0, ""}},
                          .name = page->outline.title,
                          .text = canvas->app->visit.staff.clerk.ledger.entered,
                          .is_bold = true,
                          .focus = FIELD_CURSOR,
                          .error = wrong_of(canvas, page)};
    box_cut_top(&box, page_section(&canvas->ui, natural(box), page->outline.title, NULL) + gap);
    box_cut_top(&box, input_field(&canvas->ui, natural(box), &input) + gap);
    if (input.error == NULL && page->outline.line != NULL) {
        box_cut_top(&box, put_hint(canvas, box, page->outline.line) + gap);
    }
    return box.y - top;
}

static void view_number(struct canvas *canvas, const struct ledger_page *page)
{
    const struct style *style = &canvas->app->style;
    struct canvas dry = *canvas;
    struct box rest = chrome_begin(canvas);
    struct button done = {.tap = {.id = "write.done", .action = {ACT_KEY, KEY_DONE, NULL}},
                          .label = T(canvas, MSG_PAD_DONE),
                          .icon = "check",
                          .kind = BUTTON_FILLED};
    chrome_bottom(canvas, &rest, &done, 1);
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    dry.ui = widget_dry(&canvas->ui);
    struct box pad = chrome_pad(canvas, &box, put_number(&dry, box, page), 0);
    struct keys keys = chrome_keys(canvas);
    put_number(canvas, box, page);
    input_digit_pad(&canvas->ui, pad, &keys);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct ledger_page page = ledger_clerk_page(&app->visit.staff.clerk.ledger, canvas->arena);
    struct outline outline = with_news(canvas, page.outline);
    draw_name(canvas->ui.list, outline.title);
    canvas->has_keys = page.input.kind != LEDGER_NO_INPUT;
    if (page.input.kind == LEDGER_TEXT) {
        view_text(canvas, &page);
    } else if (page.input.kind != LEDGER_NO_INPUT) {
        view_number(canvas, &page);
    } else {
        struct button print = print_page_button(canvas, "ledger.print", MSG_LEDGER_PRINT);
        parts_put_list(canvas, chrome_begin(canvas), "list.ledger", &outline,
                       page.paper.title != NULL ? &print : NULL);
    }
}

static bool prints(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    struct ledger_page page = ledger_clerk_page(&app->visit.staff.clerk.ledger, arena);
    const struct station *station = catalogue_find_station(app->setup.catalogue, page.station);
    *out = (struct slip_data){.station = station ? canvas_text(&canvas, station->name) : NULL,
                              .title = page.paper.title,
                              .remark = page.paper.remark,
                              .printed_at = slip_printed_at(&canvas),
                              .destroy = page.paper.foot};
    for (size_t i = 0; i < page.paper.n && i < SLIP_ASKED_MAX; i++) {
        out->asked[i] = (struct slip_field){page.paper.lines[i].label, page.paper.lines[i].text};
    }
    return page.paper.title != NULL;
}

/* ---- touches ---- */

static void go(struct app *app, const char *path, struct effects *effects)
{
    const struct request_kind *jot = catalogue_find_jot(app->setup.catalogue, app->setup.station);
    if (str_starts(path, LEDGER_TO_MATTER)) {
        staff_show(app, path + strlen(LEDGER_TO_MATTER), effects);
    } else if (str_equal(path, LEDGER_TO_JOT) && jot != NULL) {
        staff_jot(app, jot->id);
    } else if (str_equal(path, LEDGER_TO_CARD)) {
        card_begin(app);
    } else if (str_equal(path, LEDGER_TO_GUESTS)) {
        staff_home(app, effects);
        app->visit.staff.looked_for[0] = '\0';
        app_go(app, SCREEN_GUESTS, "");
        staff_follow(app, effects);
    } else if (str_starts(path, "out/")) {
        staff_home(app, effects);
    } else {
        staff_turn_to(app, path, effects);
    }
}

static void send(struct app *app, const struct ledger_deed *deed, struct effects *effects)
{
    struct ledger_clerk *ledger = ledger_of(app);
    struct intent *intent = xalloc(sizeof *intent);
    intent->kind = deed->kind;
    intent->is_signed = intent->is_whole = true;
    intent->person.erase_days = deed->erase_days;
    (void)str_copy(intent->whole.by, sizeof intent->whole.by, app->visit.staff.clerk.member.id);
    (void)str_copy(ledger->then, sizeof ledger->then, deed->then ? deed->then : ledger->shown);
    (void)str_copy(ledger->said, sizeof ledger->said, deed->said);
    bool fits = str_copy(intent->whole.body, sizeof intent->whole.body, deed->body) &&
                str_copy(intent->person.json, sizeof intent->person.json,
                         deed->personal != NULL ? deed->personal : "");
    ledger_deed_find_phone(deed->kind, intent->person.json, intent->person.phone);
    if (fits) {
        staff_submit(app, intent, effects);
    } else {
        app->visit.staff.clerk.news = CLERK_REFUSED;
        app->visit.staff.clerk.reason = REASON_BAD_BODY;
    }
    keys_wipe(intent, sizeof *intent);
    free(intent);
}

/* id NULL: what was typed is done. spot: of ACT_SPOT. While the next page is awaited the old one
 * does nothing. */
static void touch(struct app *app, const char *id, int64_t spot, struct effects *effects)
{
    struct arena arena = {0};
    struct ledger_clerk *ledger = ledger_of(app);
    struct ledger_page page = ledger_clerk_page(ledger, &arena);
    const struct outline_part *part = id != NULL ? ledger_page_part(&page, id) : NULL;
    bool is_awaited = app->visit.staff.is_moving ||
                      (!ledger->has_come && app->visit.staff.clerk.asked != CLERK_ASKED_NOTHING);
    if (!is_awaited && id == NULL) {
        ledger->is_missing = !ledger_place_type(&ledger->place, &page.input, ledger->entered);
        if (!ledger->is_missing) {
            go(app, page.input.then, effects);
        }
    } else if (!is_awaited && part != NULL && part->go != NULL) {
        go(app,
           part->kind != OUTLINE_MAP
               ? part->go
               : arena_printf(&arena, "%s/%d-%d", part->go, (int)(spot % ACTION_SPOT_ROW),
                              (int)(spot / ACTION_SPOT_ROW)),
           effects);
    } else if (!is_awaited && part != NULL) {
        send(app, part->deed, effects);
    }
    arena_wipe(&arena);
    arena_fini(&arena);
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    struct ledger_clerk *ledger = ledger_of(app);
    if (ledger->input == LEDGER_NO_INPUT) {
        return;
    }
    if (code == KEY_DONE || code == EVENT_KEY_ENTER) {
        touch(app, NULL, 0, effects);
        return;
    }
    if (ledger->input == LEDGER_TEXT) {
        text_type(ledger->entered, sizeof ledger->entered, (size_t)ledger->most, code);
    } else {
        if (ledger->is_untouched && code >= '0' && code <= '9') {
            keys_wipe(ledger->entered, sizeof ledger->entered);
        }
        digits_type(ledger->entered, (size_t)ledger->most, code);
    }
    ledger->is_untouched = ledger->is_missing = false;
}

static void go_up(struct app *app, struct effects *effects)
{
    struct arena arena = {0};
    bool is_lost = app->visit.staff.clerk.news != CLERK_NO_NEWS;
    if (!app->visit.staff.is_moving) {
        go(app, is_lost ? LEDGER_TO_DESK : ledger_clerk_page(ledger_of(app), &arena).up, effects);
    }
    arena_wipe(&arena);
    arena_fini(&arena);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_PART:
    case ACT_SPOT:
        touch(app, action->ref, action->arg, effects);
        return true;
    case ACT_KEY:
        key(app, (uint32_t)action->arg, effects);
        return true;
    case ACT_REPRINT:
        app_print_page(app, effects);
        return true;
    case ACT_BACK:
        go_up(app, effects);
        return true;
    default:
        return false;
    }
}

static bool types(const struct app *app)
{
    return app->visit.staff.clerk.ledger.input == LEDGER_TEXT;
}

/* Looks whether the picture of the page's map is here. Returns what tells the page from others:
 * its path, but while a pin is moved about the map's own, which has no spot in it. */
static uint64_t look_at_page(struct app *app)
{
    struct arena arena = {0};
    struct ledger_clerk *ledger = ledger_of(app);
    struct outline page = ledger_clerk_page(ledger, &arena).outline;
    const char *path = ledger->shown;
    bool lacks_picture = false;
    for (size_t i = 0; i < page.n; i++) {
        if (page.parts[i].kind == OUTLINE_MAP) {
            const char *hash = map_picture_of(app->setup.catalogue, &page.parts[i]).hash;
            lacks_picture = hash == NULL || !photo_is_here(app, hash);
            path = page.parts[i].go != NULL ? page.parts[i].go : path;
        }
    }
    uint64_t place = hash_text(HASH_BEGIN, path);
    app->is_stale = app->is_stale || lacks_picture != ledger->lacks_picture;
    ledger->lacks_picture = lacks_picture;
    arena_wipe(&arena);
    arena_fini(&arena);
    return place;
}

/* Another page is another place: it begins at its top, with its own keyboard and slip. */
static void follow(struct app *app, struct effects *effects)
{
    char ref[CONTENT_ID_SIZE];
    struct location *location = app_location_mutable(app);
    if (ledger_of(app)->place_hash == 0 || ledger_of(app)->lacks_picture) {
        ledger_of(app)->place_hash = look_at_page(app);
    }
    snprintf(ref, sizeof ref, "%016" PRIx64, ledger_of(app)->place_hash);
    if (ledger_of(app)->has_come && !str_equal(ref, location->ref)) {
        (void)str_copy(location->ref, sizeof location->ref, ref);
        location->page = 0;
        app_drop_page_slip(app, effects);
        typing_leave(app);
        if (types(app)) {
            typing_write_in(app, LANG_ZH);
        }
        app->is_stale = true;
    }
    work_follow_lang(app, effects);
}

const struct screen screen_ledger = {.name = "ledger",
                                     .is_entering = true,
                                     .takes_letters = true,
                                     .prints = prints,
                                     .view = view,
                                     .act = act,
                                     .key = key,
                                     .types = types,
                                     .follow = follow};
