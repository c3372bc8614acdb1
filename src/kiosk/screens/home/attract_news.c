#include "kiosk/screens/home/attract_news.h"

#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/cover.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/destination.h"
#include "kiosk/layout/hours.h"
#include "kiosk/screens/riders/riders.h"
#include "service/describe/session.h"

constexpr size_t NOTICES_MAX = 3;
constexpr int DAYS_NEAR = 2;
constexpr int DAYS_FAR = 14;
constexpr int EVENT_PX = 156;
constexpr int COVER_PX = 266;
constexpr int PAD_PX = 28;
constexpr int ARROW_PX = 44;

/* ---- the next event ---- */

/* Returns the first session that has not begun, or else one that is under way, or NULL. Cancelled
 * sessions are skipped. */
static const struct session_info *find_session(const struct app *app)
{
    const struct session_info *found = nullptr;
    for (size_t i = 0; i < app->model.agenda.n && !app->setup.has_lost_time; i++) {
        const struct session_info *info = &app->model.agenda.items[i];
        if (info->mark == SESSION_WITHDRAWN || info->ends_at <= app->setup.now) {
            continue;
        }
        if (info->starts_at > app->setup.now) {
            return found != nullptr && found->day < info->day ? found : info;
        }
        found = info;
    }
    return found;
}

void attract_load_news(struct app *app)
{
    const struct agenda_source source = app_agenda_source(app);
    struct agenda_range range = {
        .of = AGENDA_ACTIVITIES, .from = day_of_instant(app->setup.now), .days = DAYS_NEAR};
    app->model.agenda = agenda_load(&source, &range, &app->model.arena);
    if (find_session(app) == nullptr) {
        range.days = DAYS_FAR;
        app->model.agenda = agenda_load(&source, &range, &app->model.arena);
    }
    amenities_load(app);
}

struct event_card {
    struct description_line entry;
    struct text_block when, name;
    int cover_w, words_w, words_h, height;
};

/* Plans the card of the next event. Its height is 0 if there is no event. A long name makes the
 * cover square. */
static struct event_card plan_event(const struct canvas *canvas, int width_px)
{
    const struct session_info *info = find_session(canvas->app);
    if (info == nullptr) {
        return (struct event_card){};
    }
    const struct ui dry = widget_dry(&canvas->ui);
    const struct style *style = dry.style;
    const struct describer by = described_by(canvas);
    struct event_card card = {.entry = describe_session_entry(&by, info, LISTED_IN_BRIEF)};
    const char *when = info->starts_at <= by.now
                           ? TF(canvas, MSG_HOME_RUNNING, text_clock(by.arena, info->ends_at))
                           : text_moment(by.arena, by.lang, info->starts_at, by.now);
    card.when = (struct text_block){.utf8 = when,
                                    .type = TYPE_BODY,
                                    .face = FACE_BOLD,
                                    .line_height = LINES_TITLE,
                                    .is_part = true,
                                    .ink = style->accent.deep};
    card.name = card.when;
    card.name.utf8 = card.entry.label;
    card.name.type = TYPE_TILE;
    card.name.ink = style->ink;
    int room = width_px - style_px(style, 3 * PAD_PX + ARROW_PX);
    card.cover_w = style_px(style, COVER_PX);
    if (widget_text_width(&dry, &card.name) > room - card.cover_w) {
        card.cover_w = style_px(style, EVENT_PX);
        card.name.type = TYPE_LEAD;
    }
    card.words_w = room - card.cover_w;
    card.words_h = widget_text(&dry, (struct box){.w = card.words_w}, &card.when) +
                   widget_text(&dry, (struct box){.w = card.words_w}, &card.name);
    int least = style_px(style, EVENT_PX);
    card.height = card.words_h + style_px(style, PAD_PX) + style->lip_px;
    card.height = card.height > least ? card.height : least;
    card.height = card.height > style->touch_px ? card.height : style->touch_px;
    return card;
}

/* Beside several lines of words, the cover is a square that keeps off the card's edges. */
static void put_cover_beside(const struct ui *ui, struct box box, const struct event_cover *cover)
{
    if (box.h <= box.w) {
        cover_put(ui, box, cover, ui->style->radius_card_px, CORNERS_LEFT);
        return;
    }
    box_cut_left(&box, ui->style->gap_px);
    cover_put(ui, (struct box){box.x, box.y + (box.h - box.w) / 2, box.w, box.w}, cover,
              ui->style->radius_key_px, CORNERS_ALL);
}

/* Draws the next event's card. If spare_px is large enough, the card uses that room for a large
 * cover above its text. */
static void put_event(const struct canvas *canvas, struct box *box, struct event_card card,
                      int spare_px)
{
    const struct ui *ui = &canvas->ui;
    const struct style *style = ui->style;
    const struct touch_card touch = {
        .tap = {.id = "attract.event", .action = destination_find_action(&card.entry.to)},
        .name = card.name.utf8,
        .value = card.when.utf8,
        .is_button = true};
    int top_h = spare_px < box->w * 3 / 5 ? spare_px : box->w * 3 / 5;
    top_h = 2 * top_h >= box->w ? top_h : 0;
    struct card_face face = widget_touch_card(ui, box_cut_bottom(box, card.height + top_h), &touch);
    box_cut_bottom(box, style->gap_px);
    if (top_h > 0) {
        cover_put(ui, box_cut_top(&face.box, top_h), &card.entry.cover, style->radius_card_px,
                  CORNERS_TOP);
    } else {
        put_cover_beside(ui, box_cut_left(&face.box, card.cover_w), &card.entry.cover);
    }
    struct box inner = box_inset(face.box, style_px(style, PAD_PX), 0);
    struct box words = {inner.x, inner.y + (inner.h - card.words_h) / 2, card.words_w, 0};
    card.when.back = card.name.back = face.fill;
    words.y += widget_text(ui, words, &card.when);
    widget_text(ui, words, &card.name);
    int arrow = style_px(style, ARROW_PX);
    draw_icon(
        ui->list,
        (struct box){inner.x + inner.w - arrow, inner.y + (inner.h - arrow) / 2, arrow, arrow},
        "next", style->accent.deep, 0);
}

void attract_put_event(const struct canvas *canvas, struct box *box)
{
    struct event_card card = plan_event(canvas, box->w);
    if (card.height > 0 && card.height <= box->h) {
        put_event(canvas, box, card, box->h - card.height);
    }
}

/* ---- notices ---- */

static bool is_warning(const struct notice *notice)
{
    return notice->is_warning || notice->is_outage || notice->kind != NOTICE_NEWS;
}

bool attract_has_warnings(const struct canvas *canvas)
{
    const struct notice *notice;
    for (size_t i = 0; (notice = notice_shown(canvas->app, i)) != nullptr; i++) {
        if (is_warning(notice)) {
            return true;
        }
    }
    return false;
}

struct banners {
    struct banner all[NOTICES_MAX];
    size_t n;
};

/* Returns the banner's height, including the gap above it. */
static int measure_banner(const struct canvas *canvas, int width_px, const struct banner *banner)
{
    const struct ui dry = widget_dry(&canvas->ui);
    return widget_banner(&dry, (struct box){.w = width_px}, banner) + dry.style->gap_px;
}

/* Adds the titles of the warnings, or of the other notices, as far as they fit in room->h, and
 * subtracts their height from it. */
static void add_titles(const struct canvas *canvas, bool of_warnings, struct box *room,
                       struct banners *out, const char *lines[NOTICES_MAX])
{
    const struct notice *notice;
    for (size_t i = 0; out->n < NOTICES_MAX && (notice = notice_shown(canvas->app, i)) != nullptr;
         i++) {
        if (is_warning(notice) != of_warnings) {
            continue;
        }
        struct banner banner = notice_banner(canvas, notice);
        lines[out->n] = banner.line;
        banner.line = nullptr;
        int height = measure_banner(canvas, room->w, &banner);
        if (height <= room->h) {
            room->h -= height;
            out->all[out->n++] = banner;
        }
    }
}

/* Adds the body text to each notice from index `first` on, as far as the texts fit in room->h. */
static void add_texts(const struct canvas *canvas, size_t first, struct box *room,
                      struct banners *out, const char *const lines[NOTICES_MAX])
{
    for (size_t i = first; i < out->n; i++) {
        struct banner whole = out->all[i];
        whole.line = lines[i];
        int more =
            measure_banner(canvas, room->w, &whole) - measure_banner(canvas, room->w, &out->all[i]);
        if (more <= room->h) {
            room->h -= more;
            out->all[i] = whole;
        }
    }
}

void attract_put_news(const struct canvas *canvas, struct box *box, int keep_px)
{
    int gap = canvas->ui.style->gap_px;
    struct banners banners = {};
    const char *lines[NOTICES_MAX] = {};
    struct box room = {.w = box->w, .h = box->h + gap};
    add_titles(canvas, true, &room, &banners, lines);
    size_t warnings_n = banners.n;
    struct event_card card = plan_event(canvas, box->w);
    bool has_event = card.height > 0 && card.height + gap <= room.h - keep_px;
    room.h -= has_event ? card.height + gap : 0;
    add_texts(canvas, 0, &room, &banners, lines);
    /* A notice that is not a warning is added only if it leaves extra room for the background
     * picture, because the home screen shows that notice too. */
    room.h -= keep_px * 5 / 4;
    add_titles(canvas, false, &room, &banners, lines);
    add_texts(canvas, warnings_n, &room, &banners, lines);
    if (has_event) {
        put_event(canvas, box, card, canvas->ui.style->orientation == LANDSCAPE ? room.h : 0);
    }
    for (size_t i = banners.n; i-- > 0;) {
        int height = measure_banner(canvas, box->w, &banners.all[i]) - gap;
        widget_banner(&canvas->ui, box_cut_bottom(box, height), &banners.all[i]);
        box_cut_bottom(box, gap);
    }
}

void attract_put_warnings(const struct canvas *canvas, struct box *box)
{
    const struct notice *notice;
    for (size_t i = 0, n = 0; n < NOTICES_MAX && (notice = notice_shown(canvas->app, i)) != nullptr;
         i++) {
        if (is_warning(notice) && notice != canvas->app->model.poster) {
            struct banner banner = notice_banner(canvas, notice);
            banner.line = nullptr;
            int height =
                widget_banner(&canvas->ui, (struct box){box->x, box->y, box->w, 0}, &banner);
            box_cut_top(box, height + canvas->ui.style->key_gap_px);
            n++;
        }
    }
}

/* ---- amenities and hours ---- */

/* Returns whether the box holds height_px and still has room for the first warning. With large type
 * in a low window not everything fits, and that warning matters most. */
static bool has_room(const struct canvas *canvas, struct box box, int height_px)
{
    struct box room = box;
    struct banners warnings = {};
    const char *lines[NOTICES_MAX];
    add_titles(canvas, true, &room, &warnings, lines);
    return height_px + (warnings.n > 0 ? measure_banner(canvas, box.w, &warnings.all[0]) : 0) <=
           box.h;
}

/* Returns the buttons for the station's amenities, arranged for this width. There are none except
 * at a riders' rest stop. */
static struct amenity_keys make_amenities(const struct canvas *canvas, int width_px)
{
    struct amenity_keys keys = {};
    if (visit_first(canvas->app) == VISITOR_RIDER) {
        keys = amenities_make_keys(canvas, ESSENTIAL_COUNT);
        amenity_keys_arrange(&canvas->ui, width_px, ESSENTIAL_COUNT, &keys);
    }
    return keys;
}

void attract_put_amenities(const struct canvas *canvas, struct box *box)
{
    const struct ui dry = widget_dry(&canvas->ui);
    struct amenity_keys keys = make_amenities(canvas, box->w);
    if (!has_room(canvas, *box, amenity_keys_put_card(&dry, *box, &keys))) {
        keys.lacking_n = 0;
    }
    int height = amenity_keys_put_card(&dry, *box, &keys);
    if (keys.n + keys.lacking_n > 0 && has_room(canvas, *box, height)) {
        amenity_keys_put_card(&canvas->ui, box_cut_bottom(box, height), &keys);
        box_cut_bottom(box, dry.style->gap_px);
    }
}

void attract_put_hours(const struct canvas *canvas, struct box *box)
{
    const struct summary hours = hours_summarise(canvas, HOURS_BRIEF, "attract.hours");
    const struct ui dry = widget_dry(&canvas->ui);
    struct box tight = {.w = box->w};
    tight.h = summary_put(&dry, tight, &hours) + dry.style->gap_px;
    int height = summary_put(&dry, tight, &hours);
    if (has_room(canvas, *box, height)) {
        summary_put(&canvas->ui, box_cut_bottom(box, height), &hours);
        box_cut_bottom(box, canvas->ui.style->gap_px);
    }
}

/* ---- the band of a wide window ---- */

static const char *join_lines(struct arena *arena, const char *text)
{
    char *joined = text != nullptr ? arena_printf(arena, "%s", text) : nullptr;
    for (char *at = joined; at != nullptr && *at != '\0'; at++) {
        *at = *at == '\n' ? ' ' : *at;
    }
    return joined;
}

/* Draws a row of amenities at the foot of *box, and removes its height and a gap from *box. Returns
 * false if not all of it fits. */
static bool put_amenity_row(const struct canvas *canvas, struct box *box)
{
    const struct ui dry = widget_dry(&canvas->ui);
    struct amenity_keys keys = make_amenities(canvas, box->w);
    if (keys.n == 0) {
        return true;
    }
    keys.lacking_n = 0;
    int height = amenity_keys_put_card(&dry, *box, &keys);
    if (height > box->h || keys.columns < (int)keys.n) {
        return false;
    }
    amenity_keys_put_card(&canvas->ui, box_cut_bottom(box, height), &keys);
    box->h -= dry.style->gap_px;
    return true;
}

static bool put_whole_warnings(const struct canvas *canvas, struct box *box)
{
    int gap = canvas->ui.style->gap_px;
    struct banners banners = {};
    const struct notice *notice;
    for (size_t i = 0;
         banners.n < NOTICES_MAX && (notice = notice_shown(canvas->app, i)) != nullptr; i++) {
        if (is_warning(notice)) {
            struct banner banner = notice_banner(canvas, notice);
            banner.line = join_lines(canvas->arena, banner.line);
            banners.all[banners.n++] = banner;
        }
    }
    for (size_t i = banners.n; i-- > 0;) {
        int height = measure_banner(canvas, box->w, &banners.all[i]) - gap;
        if (height > box->h) {
            return false;
        }
        widget_banner(&canvas->ui, box_cut_bottom(box, height), &banners.all[i]);
        box->h -= gap;
    }
    return true;
}

static bool put_band_cards(const struct canvas *canvas, struct box box, int *height_px)
{
    struct box rest = box;
    bool fits = put_amenity_row(canvas, &rest) && put_whole_warnings(canvas, &rest);
    *height_px = rest.h < box.h ? box.h - rest.h - canvas->ui.style->gap_px : 0;
    return fits;
}

bool attract_put_band(const struct canvas *canvas, struct box box, int *height_px)
{
    const struct style *style = canvas->ui.style;
    struct canvas dry = *canvas;
    dry.ui = widget_dry(&canvas->ui);
    struct box left = box, right = box_cut_right(&left, box.w * 45 / 100);
    box_cut_right(&left, style->gap_px);
    struct event_card card = plan_event(canvas, right.w);
    if (card.height > 0 && put_band_cards(&dry, left, height_px) &&
        card.words_h + style->lip_px + style->key_gap_px <= *height_px) {
        card.height = *height_px;
        (void)put_band_cards(canvas, left, height_px);
        put_event(canvas, &right, card, 0);
        return true;
    }
    return put_band_cards(canvas, box, height_px);
}
