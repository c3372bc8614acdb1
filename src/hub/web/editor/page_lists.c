/* The page of the station's settings with all kinds of content, and the list of each kind. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/event_faults.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/shared.h"
#include "core/content/facts/follow.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/other_hours.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/studio.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/place.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/frame.h"
#include "hub/web/page_studio.h"

/* A longer list gets a search field. */
constexpr int SHORT_LIST_MOST = 20;
constexpr int SUMMARY_MOST = 8;

static const char *const kind_icons[CONTENT_KIND_COUNT] = {
    [CONTENT_SERIES] = "calendar",  [CONTENT_SERVICE] = "hand",
    [CONTENT_ROOM] = "room",        [CONTENT_PAGE] = "info",
    [CONTENT_REQUEST] = "doc",      [CONTENT_LENDABLE] = "umbrella",
    [CONTENT_SUPPLY] = "gift",      [CONTENT_QUEUE] = "queue",
    [CONTENT_DUTY] = "phone",       [CONTENT_CALENDAR] = "lantern",
    [CONTENT_SUBJECT] = "search",   [CONTENT_CATEGORY] = "blocks",
    [CONTENT_STATION] = "home",     [CONTENT_GRID] = "map",
    [CONTENT_ESTATE] = "building",  [CONTENT_PARTNER] = "wrench",
    [CONTENT_TEAM] = "users",       [CONTENT_OCCASION] = "calendar",
    [CONTENT_BROADCAST] = "video",  [CONTENT_WALL] = "board",
    [CONTENT_MATCHING] = "swap",    [CONTENT_HELP] = "hand",
    [CONTENT_ROSTER] = "steward",   [CONTENT_CARE] = "heart",
    [CONTENT_HARDSHIP] = "elder",   [CONTENT_EMERGENCY] = "whistle",
    [CONTENT_ESCALATION] = "phone", [CONTENT_SENSOR] = "bell",
    [CONTENT_AMENITY] = "wrench",   [CONTENT_GIFT] = "gift",
    [CONTENT_ROAD] = "pin",         [CONTENT_PLAN] = "map",
    [CONTENT_MAP] = "map",          [CONTENT_PHOTO] = "camera",
    [CONTENT_FIGURE] = "chart",     [CONTENT_OVERVIEW] = "table",
    [CONTENT_REPORT] = "doc",       [CONTENT_LIMITS] = "lock",
    [CONTENT_NAMES] = "users",      [CONTENT_READINGS] = "speaker",
    [CONTENT_TEXT] = "info",        [CONTENT_SOUNDS] = "speaker",
    [CONTENT_STAFF] = "users",      [CONTENT_LOOK] = "star",
    [CONTENT_NOTICE] = "bell"};

const char *editor_find_icon(enum content_kind kind, const json_t *object)
{
    const char *own = json_word(object, "icon");
    if (own[0] != '\0') {
        return own;
    }
    return kind_icons[kind] != nullptr ? kind_icons[kind] : "list";
}

void editor_put_unpublished(const struct editor_place *place, struct html *html)
{
    const struct turn *turn = place->turn;
    const char *reminder = studio_reminder(turn->store, &turn->member, place->sitting->station,
                                           turn->lang, turn->arena);
    if (turn_query(turn, "saved") != nullptr) {
        /* Show here any error from the draft's review page, which is where a failure to store the
         * draft is reported. */
        struct studio_page review =
            studio_page(place->sitting->studio, STUDIO_REVIEW, turn->lang, turn->arena);
        bool is_well = true;
        for (size_t i = 0; i < review.n; i++) {
            if (review.parts[i].kind == OUTLINE_NOTE && review.parts[i].tone == OUTLINE_WRONG) {
                html_outcome(html, "bad", review.parts[i].label);
                is_well = false;
            }
        }
        html_outcome(html, "good", is_well ? html_say(html, MSG_EDITOR_SAVED) : nullptr);
    }
    if (reminder != nullptr) {
        const struct web_button review = {
            html_say(html, MSG_EDITOR_TO_REVIEW), .classes = "little",
            .href = studio_link(turn->arena, place->sitting->station, STUDIO_REVIEW)};
        struct markup content = html_format(html, "<span class=\"grow text\">%s</span>%s", reminder,
                                            markup_button(html, review));
        html_notice_box(html, (struct web_notice){"warn to-publish", .content = content});
    }
}

/* Returns the URL of the form that adds an object of this kind. A manager gets the shorter form for
 * estates and roads, whose lists still link to the full forms for editing. */
static const char *find_short_form(const struct editor_place *place)
{
    bool is_nearby = (place->kind == CONTENT_ESTATE || place->kind == CONTENT_ROAD) &&
                     place->turn->member.role == MEMBER_HEAD;
    return is_nearby ? arena_printf(place->turn->arena, COUNTER_ROOT EDITOR_NEARBY "?station=%s",
                                    place->sitting->station)
                     : place_address(place, EDITOR_NEW, "");
}

static struct markup make_add(const struct editor_place *place, struct html *html, bool is_main)
{
    const struct web_button add = {
        is_main ? place_say_new(place, html->lang) : html_say(html, MSG_EDITOR_ADD_ONE), "plus",
        is_main ? "primary" : "little",
        is_main ? place_address(place, EDITOR_NEW, "") : find_short_form(place),
        .after = html_some(html, "<span class=\"unseen\"> %s</span>",
                           is_main ? nullptr : place_kind_title(place))};
    return objects_may_create(place->sitting->studio, place->kind) ? markup_button(html, add)
                                                                   : MARKUP("");
}

const char *editor_find_replacement(const struct editor_place *place, const char *id)
{
    const json_t *content = objects_content(place->sitting->studio);
    return place->kind == CONTENT_REQUEST && shared_find(content, id) != nullptr
               ? shared_find_own(content, place->sitting->station, id)
               : nullptr;
}

/* ---- all kinds ---- */

static void put_kind(const struct editor_place *place, struct html *html)
{
    const struct object_entry *all = nullptr;
    const struct studio *studio = place->sitting->studio;
    size_t n = objects_count(studio, place->kind);
    bool is_only = n == 1 && !objects_may_create(studio, place->kind) &&
                   objects_list(studio, place->kind, html->lang, html->arena, &all) == 1;
    const char *about = text_word(html->lang, "editor_about", content_kind_word(place->kind));
    html_write(
        html,
        "<li class=\"card\">%s<span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>%s</span>%s</li>\n",
        markup_icon(html, editor_find_icon(place->kind, nullptr)),
        is_only && all[0].may_edit ? place_address(place, EDITOR_EDIT, all[0].id)
                                   : place_address(place, EDITOR_LIST, ""),
        place_kind_title(place), html_some(html, "<small>%s</small>", about),
        make_add(place, html, false));
}

/* Returns whether this kind of content is in the top section of the settings page, which has the
 * kinds that describe the station and of which it has any objects. Programmes have their own list,
 * and few stations ever change the shipped statistics and wording. */
static bool is_in_front(const struct editor_place *place)
{
    enum editable_shelf shelf = editable_find(place->kind)->shelf;
    return shelf != SHELF_OFFERS && shelf != SHELF_FIGURES && shelf != SHELF_WORDING &&
           objects_count(place->sitting->studio, place->kind) > 0;
}

/* Writes the cards for one group (shelf) of content kinds, except those in the page's top section.
 * If `shelf` is EDITABLE_SHELVES, it writes the top section instead. */
static void put_shelf(struct editor_place place, struct html *html, enum editable_shelf shelf)
{
#define WORD(name, word) word,
    static const char *const words[] = {EDITABLE_SHELF_LIST(WORD)};
#undef WORD
    const uint64_t in_menu = KIND(STATION) | KIND(DUTY) | KIND(NOTICE) | KIND(LOOK);
    enum content_kind kinds[CONTENT_KIND_COUNT];
    size_t mark = html_mark(html);
    for (size_t i = 0, n = objects_kinds(place.sitting->studio, kinds); i < n; i++) {
        place.kind = kinds[i];
        if ((in_menu >> place.kind & 1U) == 0 &&
            (is_in_front(&place) ? EDITABLE_SHELVES : editable_find(place.kind)->shelf) == shelf &&
            (objects_may_create(place.sitting->studio, place.kind) ||
             objects_count(place.sitting->studio, place.kind) > 0)) {
            put_kind(&place, html);
        }
    }
    struct markup cards = html_cut(html, mark);
    if (!markup_is_empty(cards)) {
        html_write(html, "%s<ul class=\"content-kinds\">\n%s</ul>\n",
                   html_some(html, "<h2>%s</h2>",
                             shelf < EDITABLE_SHELVES
                                 ? html_say_word(html, "editor_shelf", words[shelf])
                                 : nullptr),
                   cards);
    }
}

void editor_put_station(const struct editor_place *place, struct html *html)
{
    const char *id = place->sitting->station;
    const struct station *station = catalogue_find_station(store_catalogue(html->store), id);
    if (station != nullptr &&
        objects_may_edit_key(place->sitting->studio, CONTENT_STATION, "name")) {
        const struct web_button change = {
            html_say(html, MSG_EDITOR_CHANGE_STATION), "pencil", "little",
            .href = place_edit_address(html->arena, id, CONTENT_STATION, id)};
        html_write(html,
                   "<div class=\"card station-facts\"><div class=\"body line\">"
                   "<span class=\"grow text\"><b>%s</b>%s%s</span>%s</div></div>\n",
                   station->name, html_some(html, " · %s", text_in(station->address, html->lang)),
                   html_some(html, " · %s", station->phone), markup_button(html, change));
    }
}

enum counter_next editor_show_kinds(struct turn *turn)
{
    struct editor_place place;
    struct html html;
    if (!place_enter(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    turn->query = strchr(place_start(&place), '?');
    frame_begin(turn, &html, nullptr, "editing");
    place_begin_head(&place, &html, nullptr, nullptr,
                     text_get(turn->lang, MSG_PROGRAMMES_SETTINGS));
    const char *records = studio_link(turn->arena, place.sitting->station, STUDIO_RECORDS);
    html_button(&html, (struct web_button){html_say(&html, MSG_STUDIO_RECORDS), .href = records});
    html_write(&html, "%s</div>\n", html.related);
    editor_put_unpublished(&place, &html);
    editor_put_station(&place, &html);
    put_shelf(place, &html, EDITABLE_SHELVES);
    html_write(&html, "<details class=\"fold the-rest\"><summary>%s%s</summary>",
               html_say(&html, MSG_EDITOR_OTHER_KINDS), markup_icon_as(&html, "down", "i caret"));
    for (enum editable_shelf shelf = 0; shelf < EDITABLE_SHELVES; shelf++) {
        put_shelf(place, &html, shelf);
    }
    html_write(&html, "</details>\n");
    return frame_end(turn, &html);
}

/* ---- a list ---- */

/* Returns how often an activity without weekdays or dates takes place, or "". */
static const char *say_rhythm(const struct html *html, const json_t *repeat)
{
    const char *every = json_word(repeat, "every");
    const char *period = every;
    if (str_starts(every, "month")) {
        period = "month";
    } else if (str_starts(every, "quarter")) {
        period = "quarter";
    }
    const char *word = text_word(html->lang, "key_word.every", period);
    return word != nullptr ? word : "";
}

/* Returns a short summary of the object, such as its weekdays, that tells apart two objects of the
 * same name, such as two duties. */
const char *editor_summarise(const struct html *html, const json_t *object)
{
    const json_t *repeat = json_object_get(object, "repeat");
    const json_t *weekdays = json_object_get(repeat != nullptr ? repeat : object, "weekdays");
    const char *days[SUMMARY_MOST], *summary = "";
    size_t n = 0, moved = 0;
    for (size_t i = 0; i < json_array_size(weekdays) && n < SUMMARY_MOST; i++) {
        days[n] = text_word(html->lang, "key_word.weekdays",
                            json_text_only(json_array_get(weekdays, i), LANG_ZH));
        n += days[n] != nullptr;
    }
    const json_t *dates = json_object_get(repeat != nullptr ? repeat : object, "dates");
    for (size_t i = 0; i < json_array_size(dates) && n < SUMMARY_MOST; i++) {
        day_number day = json_day(json_array_get(dates, i));
        days[n++] = sheet_say_session(
            html, object, day, text_date_year(html->arena, html->lang, instant_of_day(day, 0)),
            &moved);
    }
    const char *starts = moved > 0 && moved == n ? "" : json_word(object, "starts");
    const char *parts[] = {
        n > 0 ? text_join(html->arena, html->lang, days, n) : say_rhythm(html, repeat),
        starts[0] != '\0' ? arena_printf(html->arena, "%s–%s", starts, json_word(object, "ends"))
                          : "",
        json_object_get(object, "other_hours") != nullptr
            ? text_get(html->lang, MSG_OTHER_HOURS_SOME)
            : "",
        json_text(json_object_get(object, "line"), html->lang),
        json_word(object, "phone"),
        json_word(object, "zh")};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i][0] != '\0') {
            summary = arena_printf(html->arena, "%s%s%s", summary, summary[0] != '\0' ? " · " : "",
                                   parts[i]);
        }
    }
    return summary;
}

static struct markup make_tag(struct html *html, bool is_shown, const char *colour, enum msg label)
{
    return is_shown ? html_format(html, " <span class=\"tag %s\">%s</span>", colour,
                                  html_say(html, label))
                    : MARKUP("");
}

static enum msg name_sharing(const struct editor_place *place, const struct object_entry *entry)
{
    const json_t *content = objects_content(place->sitting->studio);
    const char *station = place->sitting->station;
    return place->kind == CONTENT_REQUEST && shared_is_declined(content, station, entry->id)
               ? MSG_SHARED_IS_DECLINED
               : MSG_EDITOR_IS_SHARED;
}

static void put_row(const struct editor_place *place, struct html *html,
                    const struct object_entry *entry, const json_t *object, const char *summary)
{
    struct markup name =
        entry->may_edit ? html_format(html, "<a class=\"open\" href=\"%s\">%s</a>",
                                      place_address(place, EDITOR_EDIT, entry->id), entry->name)
                        : html_format(html, "%s", entry->name);
    const struct web_button copy = {
        html_say(html, MSG_EDITOR_COPY), .classes = "little",
        .href = place_address(place, EDITOR_COPY, entry->id),
        .after = html_some(html, "<span class=\"unseen\"> %s</span>", entry->name)};
    /* This "Change" button is only a label, because the name's link covers the whole row. */
    struct markup edit =
        html_some(html, "<span class=\"btn little edits\" aria-hidden=\"true\">%s</span>",
                  entry->may_edit ? html_say(html, MSG_PROGRAMMES_CHANGE) : nullptr);
    enum msg sharing = name_sharing(place, entry);
    bool tells_sharing =
        sharing != MSG_EDITOR_IS_SHARED || store_catalogue(html->store)->stations_len > 1;
    /* An object whose id staff choose, such as a year's holiday calendar, cannot be copied: next
     * year's dates have nothing in common with this year's. */
    bool may_copy = objects_may_create(place->sitting->studio, place->kind) &&
                    !editable_has_chosen_id(place->kind);
    html_write(html, "<li>%s<span class=\"grow\">%s%s%s%s%s%s</span>%s%s</li>\n",
               place->kind == CONTENT_SERIES
                   ? editor_format_cover(place, html, object)
                   : markup_icon(html, editor_find_icon(place->kind, object)),
               name, make_tag(html, entry->state == OBJECT_NEW, "yellow", MSG_EDITOR_IS_NEW),
               make_tag(html, entry->state == OBJECT_CHANGED, "yellow", MSG_EDITOR_IS_CHANGED),
               make_tag(html, entry->homes != 0, "green", MSG_EDITOR_IS_ON_HOME),
               make_tag(html, entry->is_shared && tells_sharing, "blue", sharing),
               html_some(html, "<small>%s</small>", summary), edit,
               may_copy ? markup_button(html, copy) : MARKUP(""));
}

static void put_filter(const struct editor_place *place, struct html *html, const char *words)
{
    const char *label = html_say(html, MSG_EDITOR_FILTER);
    html_write(html, "<form class=\"filters\" action=\"" COUNTER_ROOT COUNTER_CONTENT "/%s\">",
               content_kind_word(place->kind));
    html_hidden(html, "station", place->sitting->station);
    html_write(
        html,
        "<input class=\"grow\" type=\"search\" name=\"words\" aria-label=\"%s\" placeholder=\"%s\"%a>",
        label, label, html_attribute(html, "value", words));
    html_submit(html, html_say(html, MSG_WEB_SEARCH), nullptr);
}

static void put_rows(const struct editor_place *place, struct html *html, const char *words)
{
    const struct studio *studio = place->sitting->studio;
    const struct object_entry *all = nullptr;
    size_t n = objects_list(studio, place->kind, html->lang, html->arena, &all);
    bool has_foreign = false;
    if (n > SHORT_LIST_MOST || words[0] != '\0') {
        put_filter(place, html, words);
    }
    size_t mark = html_mark(html);
    /* Objects with unpublished changes come first. */
    for (size_t i = 0; i < 2 * n; i++) {
        const struct object_entry *entry = &all[i < n ? i : i - n];
        if ((entry->state == OBJECT_PUBLISHED) == (i < n) ||
            editor_find_replacement(place, entry->id) != nullptr ||
            (place->kind == CONTENT_SERVICE &&
             follow_is_part_of_event(objects_content(studio), entry->id))) {
            continue;
        }
        json_auto_t *object = objects_get(studio, place->kind, entry->id);
        const char *summary = editor_summarise(html, object);
        if (place->kind == CONTENT_REQUEST) {
            summary = promise_words_fit(
                catalogue_find_station(store_catalogue(html->store), place->sitting->station),
                summary, html->now, html->arena);
        }
        if (strstr(entry->name, words) != nullptr || strstr(summary, words) != nullptr) {
            put_row(place, html, entry, object, summary);
            has_foreign = has_foreign || (entry->is_shared && !entry->may_edit);
        }
    }
    struct markup rows = html_cut(html, mark);
    if (markup_is_empty(rows)) {
        html_write(html, "<p class=\"empty\">%s</p>",
                   html_say(html, n > 0 ? MSG_EDITOR_NO_MATCH : MSG_EDITOR_EMPTY));
    } else {
        html_write(html, "<ul class=\"rows\">\n%s</ul>%s", rows,
                   html_some(html, "<footer class=\"small\">%s</footer>",
                             has_foreign ? html_say(html, MSG_EDITOR_SHARED_NOT_YOURS) : nullptr));
    }
}

static void put_fault(struct html *html, const char *text, const char *address)
{
    const struct web_button correct = {html_say(html, MSG_EVENT_FAULT_CORRECT), .classes = "little",
                                       .href = address};
    struct markup content = html_format(html, "<span class=\"grow text\">%s</span>%s", text,
                                        markup_button(html, correct));
    html_notice_box(html, (struct web_notice){"warn to-publish", .content = content});
}

/* Warns about faults of published events. New holidays and rooms can break an event that nobody has
 * edited. */
static void put_event_faults(const struct editor_place *place, struct html *html)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const char *station = place->sitting->station;
    for (size_t i = 0; i < catalogue->series_len; i++) {
        const struct series *event = &catalogue->series[i];
        const struct series *room =
            event_faults_find_named_room(catalogue, station, event, html->now);
        instant at = event_faults_find_shut_window(catalogue, station, event, html->now);
        const char *name = text_in(event->name, html->lang);
        if (room != nullptr) {
            put_fault(html,
                      html_say(html, MSG_EVENT_FAULT_UNHELD, name, text_in(room->name, html->lang)),
                      studio_link(html->arena, station, STUDIO_REVIEW));
        }
        if (at != 0) {
            put_fault(
                html,
                html_say(html, MSG_EVENT_FAULT_SHUT, name, text_day(html->arena, html->lang, at)),
                counter_add_query(html->arena, place_address(place, EDITOR_EDIT, event->id),
                                  "focus=opens_days"));
        }
    }
}

enum counter_next editor_show_list(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    const char *words = turn_query(turn, "words");
    struct html html;
    turn->query = strchr(place_start(place), '?');
    const char *title = place->kind == CONTENT_SERIES ? text_get(turn->lang, MSG_EDITOR_ACTIVITIES)
                                                      : place_kind_title(place);
    bool is_duty = place->kind == CONTENT_DUTY;
    bool is_offer = editable_find(place->kind)->shelf == SHELF_OFFERS;
    const char *back = EDITOR_SETTINGS;
    enum msg back_label = MSG_PROGRAMMES_SETTINGS;
    if (is_duty) {
        back = COUNTER_LEDGER "/rota";
        back_label = MSG_HOURS_TITLE;
    } else if (is_offer) {
        back = COUNTER_CONTENT;
        back_label = MSG_EDITOR_TITLE;
    }
    frame_begin(turn, &html, title, "editing column");
    place_begin_head(place, &html,
                     arena_printf(turn->arena, "%s?station=%s", back, place->sitting->station),
                     text_get(turn->lang, back_label), title);
    if ((place->kind == CONTENT_ESTATE || place->kind == CONTENT_ROAD) &&
        turn->member.role == MEMBER_HEAD) {
        html_button(&html,
                    (struct web_button){
                        html_say(&html, MSG_NEARBY_SEVERAL),
                        .href = html_address(turn->arena, COUNTER_ROOT EDITOR_NEARBY "?station=%s",
                                             place->sitting->station)});
    }
    html_write(&html, "%s</div>\n", make_add(place, &html, true));
    editor_put_unpublished(place, &html);
    if (place->kind == CONTENT_SERIES) {
        put_event_faults(place, &html);
    }
    html_write(&html, "<div class=\"card content-list\">");
    put_rows(place, &html, words != nullptr ? words : "");
    html_write(&html, "</div>\n");
    if (place->kind == CONTENT_SERIES) {
        editor_put_taken_down(place, &html);
    }
    return frame_end(turn, &html);
}
