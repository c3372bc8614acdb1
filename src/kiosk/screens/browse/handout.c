#include "kiosk/screens/browse/handout.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/sentences.h"
#include "service/describe/notice.h"
#include "service/describe/page.h"
#include "service/public/station_pages.h"
#include "service/public/switch.h"

/* The most bytes in a QR code: version 14 at level M, about 120 Chinese characters. An old phone
 * cannot read a denser code from a screen. */
constexpr int CODE_BYTES_MAX = 362;
constexpr int CODE_PANEL =
    660; /* the QR panel's greatest height, in pixels of a screen 1080 wide */

static const struct station *station_of(const struct app *app)
{
    return catalogue_find_station(app->setup.catalogue, app->setup.station);
}

/* ---- the handout's text ---- */

static void add_part(struct handout *handout, const char *label, const char *text)
{
    if (handout->n < SLIP_ASKED_MAX && text[0] != '\0') {
        handout->parts[handout->n++] = (struct slip_field){label, text};
    }
}

/* Returns the URL at which a phone can open this page of the station in the visitor's language, or
 * NULL if the page is not offered to phones. The path must match those that hub/public/station
 * serves. */
static const char *find_link(const struct canvas *canvas, enum station_page page, const char *rest)
{
    const struct app_setup *setup = &canvas->app->setup;
    const struct station *station = station_of(canvas->app);
    const char *home = station != nullptr && station_page_is_offered(station, page) &&
                               public_switch_reaches_tickets(setup->store)
                           ? station_page_link_home(setup->store, setup->station, canvas->arena)
                           : nullptr;
    if (home == nullptr) {
        return nullptr;
    }
    int path_len = (int)strcspn(rest, "#");
    return arena_printf(canvas->arena, "%s/%s%.*s%s%s", home, station_page_word(page), path_len,
                        rest, canvas->lang == LANG_EN ? "?lang=en" : "", rest + path_len);
}

static struct describer make_describer(const struct canvas *canvas)
{
    struct describer by = described_by(canvas);
    by.read_on = READ_ON_PAPER;
    return by;
}

/* Adds a description line to the handout as a label and a text. If the line has only a label, the
 * label becomes the text. */
static void add_line(const struct canvas *canvas, struct handout *handout,
                     const struct description_line *line)
{
    const char *all[] = {line->tag.label, line->value, line->note}, *text = nullptr;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i] != nullptr) {
            text = text != nullptr ? arena_printf(canvas->arena, "%s\n%s", text, all[i]) : all[i];
        }
    }
    if (line->role == SAYS_STATE && line->mood == MOOD_WARNING) {
        handout->caveat = line->label;
    } else if (text != nullptr) {
        add_part(handout, line->label, text);
    } else if (line->role != SAYS_PICTURE) {
        add_part(handout, nullptr, line->label);
    }
}

static const char *say_title(const struct describer *by, const struct page *page, int section)
{
    const struct described_page described = describe_page(by, &(struct offer_news){}, page);
    return section > 0 ? page_get_section(&described, (size_t)section - 1).title
                       : described.whole.title;
}

const struct handout *handout_of_page(const struct canvas *canvas, const char *id, int section)
{
    struct describer by = make_describer(canvas), in_chinese = by;
    const struct page *page = catalogue_find_page(by.catalogue, id);
    if (by.station == nullptr || page == nullptr || section < 0 ||
        (size_t)section > page->sections_len) {
        return nullptr;
    }
    in_chinese.lang = LANG_ZH;
    const struct described_page described = describe_page(&by, &(struct offer_news){}, page);
    const struct description shown =
        section > 0 ? page_get_section(&described, (size_t)section - 1) : described.whole;
    const char *anchor = section > 0 ? arena_printf(canvas->arena, "#%s", shown.lines[0].id) : "";
    struct handout *handout = arena_alloc(canvas->arena, sizeof *handout);
    *handout =
        (struct handout){.name = {say_title(&in_chinese, page, section), shown.title},
                         .title = shown.title,
                         .link = find_link(canvas, STATION_PAGE_SERVICES,
                                           arena_printf(canvas->arena, "/page/%s%s", id, anchor))};
    if (section > 0) {
        add_part(handout, nullptr, shown.lines[0].value);
        return handout;
    }
    handout->has_hours = described.names_hours;
    for (size_t i = 0; i < shown.n; i++) {
        add_line(canvas, handout, &shown.lines[i]);
        handout->facts_len = i < described.facts_n ? handout->n : handout->facts_len;
    }
    return handout;
}

/* Returns the handout for a notice, or NULL if the notice is not shown. Its title has dates instead
 * of words like "tomorrow", because it may be read on another day. */
const struct handout *handout_of_notice(const struct canvas *canvas, const char *id)
{
    const struct notice *notice = notice_shown(canvas->app, 0);
    for (size_t i = 1; notice != nullptr && !str_equal(notice->id, id); i++) {
        notice = notice_shown(canvas->app, i);
    }
    if (notice == nullptr) {
        return nullptr;
    }
    struct handout *handout = arena_alloc(canvas->arena, sizeof *handout);
    const struct describer by = make_describer(canvas);
    const struct description description = describe_notice(&by, notice);
    *handout = (struct handout){.title = description.title,
                                .is_notice = true,
                                .link = find_link(canvas, STATION_PAGE_NOTICES,
                                                  arena_printf(canvas->arena, "#notice-%s", id))};
    for (size_t i = 0; i < description.n; i++) {
        add_line(canvas, handout, &description.lines[i]);
    }
    return handout;
}

/* ---- printing the handout ---- */

/* Copies the handout's parts onto the slip. A long text is split over several fields, because a
 * slip limits the lines of each. */
static void fill_parts(const struct canvas *canvas, const struct handout *handout,
                       struct slip_data *out)
{
    constexpr int PIECE_BYTES = 300;
    constexpr int KEPT_FREE = 2;
    /* A slip's title has room for at least this many characters. */
    constexpr int TITLE_MOST = 44;
    size_t n = 0;
    if ((handout->is_notice || handout->facts_len > 0) && utf8_count(out->title) > TITLE_MOST) {
        out->asked[n++] = (struct slip_field){nullptr, out->title};
        out->title = T(canvas, handout->is_notice ? MSG_NOTICES_TITLE : MSG_ERRANDS_TITLE);
    }
    for (size_t i = 0; i < handout->n; i++) {
        struct slip_field part = handout->parts[i];
        /* The desk's phone number is skipped, because the slip's foot already has it. */
        if (str_equal(part.text, station_of(canvas->app)->phone)) {
            continue;
        }
        while (part.text[0] != '\0' && n < SLIP_ASKED_MAX - KEPT_FREE) {
            size_t len = strlen(part.text) > PIECE_BYTES ? sentences_len(part.text, PIECE_BYTES)
                                                         : strlen(part.text);
            out->asked[n++] =
                (struct slip_field){part.label, arena_strndup(canvas->arena, part.text, len)};
            part = (struct slip_field){nullptr, part.text + len + strspn(part.text + len, " \n")};
        }
        if (part.text[0] != '\0') {
            out->asked[n++] = (struct slip_field){nullptr, T(canvas, MSG_SHARE_REST)};
            break;
        }
    }
    /* The station desk's hours are left out if the handout gives the hours of another office, so
     * that the visitor does not confuse the two and go to that office at the wrong time. */
    if (!handout->has_hours) {
        const struct describer by = make_describer(canvas);
        out->asked[n] =
            (struct slip_field){T(canvas, MSG_SHARE_DESK_HOURS), describe_desk_hours(&by)};
    }
}

/* Returns the phone numbers for the foot of a slip whose texts are filled in. If one of the texts
 * has the desk's number, the foot has only a different number that is answered now. */
static struct slip_field make_foot(const struct canvas *canvas, const struct slip_data *slip)
{
    const char *desk = station_of(canvas->app)->phone;
    const struct desk_phone now = desk_phone(canvas->app);
    for (size_t i = 0; i < SLIP_ASKED_MAX; i++) {
        if (slip->asked[i].text != nullptr && strstr(slip->asked[i].text, desk) != nullptr) {
            return str_equal(now.number, desk)
                       ? (struct slip_field){}
                       : (struct slip_field){T(canvas, MSG_SOS_DUTY_PHONE), now.number};
        }
    }
    return (struct slip_field){T(canvas, MSG_SLIP_PHONE), slip_phone_words(canvas)};
}

bool handout_fill_slip(const struct canvas *canvas, const struct handout *handout,
                       struct slip_data *out)
{
    const struct station *station = station_of(canvas->app);
    struct arena *arena = canvas->arena;
    if (handout == nullptr || station == nullptr) {
        return false;
    }
    *out = (struct slip_data){
        .station = slip_place_words(arena, canvas->lang, station->name),
        .title = handout->is_notice ? handout->title
                                    : slip_place_words(arena, canvas->lang, handout->name),
        .warning = handout->caveat,
        .has_answers_first = handout->facts_len > 0,
        .uses_title = handout->facts_len > 0 ? nullptr : T(canvas, MSG_SHARE_DESK_KNOWS),
        .printed_at = slip_printed_at(canvas),
    };
    if (handout->link != nullptr && strlen(handout->link) <= SLIP_QR_MAX) {
        out->link = (struct slip_field){T(canvas, MSG_SHARE_ON_PHONE), handout->link};
    }
    fill_parts(canvas, handout, out);
    out->phone = make_foot(canvas, out);
    return true;
}

/* ---- passing the handout to a phone by QR code ---- */

/* Opens the screen that shares a page by QR code. The section is stored plus one in the location's
 * `arg`, because 0 there means that a notice is shared. */
void handout_share_page(struct app *app, const char *id, int section)
{
    app_go(app, SCREEN_SHARE, id);
    app_location_mutable(app)->arg = section + 1;
}

static const struct handout *find_shared(const struct canvas *canvas)
{
    const struct location *location = app_location(canvas->app);
    return location->arg > 0 ? handout_of_page(canvas, location->ref, location->arg - 1)
                             : handout_of_notice(canvas, location->ref);
}

static const char *join_line(const struct canvas *canvas, const char *text, struct slip_field line)
{
    if (line.text[0] == '\0') {
        return text;
    }
    return arena_printf(canvas->arena, "%s\n%s", text,
                        line.label != nullptr
                            ? TF(canvas, MSG_NOTICE_DATES_TITLE, line.label, line.text)
                            : line.text);
}

/* Returns the whole handout as plain text. It begins with the station's name, because it is read
 * away from the kiosk. */
static const char *say_whole(const struct canvas *canvas, const struct handout *handout)
{
    const struct station *station = station_of(canvas->app);
    const char *text =
        TF(canvas, MSG_SHARE_HEAD, station != nullptr ? canvas_text(canvas, station->name) : "",
           handout->title);
    if (handout->caveat != nullptr) {
        text = join_line(canvas, text, (struct slip_field){nullptr, handout->caveat});
    }
    for (size_t i = 0; i < handout->n; i++) {
        text = join_line(canvas, text, handout->parts[i]);
    }
    if (handout->is_notice) {
        return text;
    }
    const struct describer by = make_describer(canvas);
    const char *with_desk =
        join_line(canvas, text, (struct slip_field){nullptr, describe_desk(&by).value});
    return !handout->has_hours && strlen(with_desk) <= CODE_BYTES_MAX ? with_desk : text;
}

static int put_code(const struct ui *ui, struct box box, const struct qr_panel *panel)
{
    box.h = panel->most_px;
    return widget_qr_panel(ui, box, panel);
}

static const char *say_heading(const struct canvas *canvas)
{
    return T(canvas, app_location(canvas->app)->arg > 0 ? MSG_SHARE_TO_PHONE : MSG_SHARE_OFFER);
}

/* Draws the QR code, which holds a link to the handout if there is one, and otherwise the handout's
 * text. A notice is meant for pasting into a chat, so it uses the link only if its text does not
 * fit. */
static void body_share(const struct canvas *canvas, struct column *column)
{
    const struct handout *handout = find_shared(canvas);
    if (handout == nullptr) {
        return;
    }
    const char *payload = say_whole(canvas, handout);
    bool is_long = strlen(payload) > CODE_BYTES_MAX;
    enum msg how = handout->is_notice ? MSG_SHARE_HOW : MSG_SHARE_PAGE_HOW;
    if (handout->link != nullptr && (is_long || !handout->is_notice)) {
        payload = handout->link;
        how = MSG_SHARE_LINK_HOW;
    } else if (is_long) {
        const char *tail = T(canvas, MSG_SHARE_REST);
        size_t len = sentences_len(payload, CODE_BYTES_MAX - strlen(tail));
        payload = arena_printf(canvas->arena, "%.*s%s", (int)len, payload, tail);
        how = handout->is_notice ? MSG_SHARE_TOO_LONG : MSG_SHARE_PAGE_TOO_LONG;
    }
    column_title(column, say_heading(canvas), handout->title);
    column_space(column);
    int most = style_px(&canvas->app->style, CODE_PANEL), room = column_room(column);
    struct qr_panel panel = {.payload = payload,
                             .caption = T(canvas, MSG_SHARE_SCAN),
                             .line = T(canvas, how),
                             .most_px = room < most ? room : most};
    column_put(column, put_code, &panel);
}

static void view_share([[maybe_unused]] const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    if (find_shared(canvas) == nullptr) {
        chrome_gone(canvas, rest);
        return;
    }
    chrome_bottom(canvas, &rest, nullptr, 0);
    chrome_column(canvas, rest, "list.share", say_heading(canvas), body_share);
}

/* `is_entering` lengthens the idle timeout, because visitors need time on this screen to find their
 * phone and open its QR scanner. */
const struct screen screen_share = {.name = "share", .is_entering = true, .view = view_share};
