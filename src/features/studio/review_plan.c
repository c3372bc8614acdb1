/* Builds the review page's rows, and their subpages, that say whom a draft concerns, to which
 * stations it goes, and when. */
#include "base/str.h"
#include "core/content/diff/other_station.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/studio.h"
#include "features/studio/impact.h"
#include "features/studio/notice_dates.h"
#include "features/studio/objects_private.h"
#include "features/studio/pages.h"
#include "features/studio/review_parts.h"

/* ---- whom the draft concerns ---- */

static void add_once(const char **parts, size_t *n, size_t most, const char *words)
{
    for (size_t i = 0; i < *n; i++) {
        words = words != nullptr && str_equal(parts[i], words) ? nullptr : words;
    }
    if (words != nullptr && *n < most) {
        parts[(*n)++] = words;
    }
}

/* Names the visitors whom the edit concerns, or returns nullptr if it concerns all visitors. */
static const char *whom_of(struct maker *maker, const struct edit *edit, bool affects_bookings)
{
    const struct studio *studio = maker->studio;
    const json_t *object = copy_object(studio->copy, edit->thing.kind, edit->thing.id);
    object = object != nullptr ? object : edit->was;
    const json_t *seats = json_object_get(studio->seats, json_word(object, "session"));
    switch (thing_kind(&edit->thing)) {
    case CONTENT_MENU:
    case CONTENT_SEASON:
        return text_word(maker->lang, "visitor", json_word(object, "audience"));
    case CONTENT_CHANGE:
        if (seats == nullptr) {
            return T(maker, MSG_STUDIO_WHOM_BOOKED);
        }
        return json_integer_value(seats) > 0
                   ? TF(maker, MSG_STUDIO_WHOM_SEATS, TN(maker, json_integer_value(seats)))
                   : nullptr;
    case CONTENT_CALENDAR:
        return T(maker, MSG_STUDIO_WHOM_EVERYWHERE);
    case CONTENT_FIGURE:
    case CONTENT_OVERVIEW:
    case CONTENT_REPORT:
        return T(maker, MSG_STUDIO_WHOM_STAFF);
    case CONTENT_GIFT:
        return T(maker, MSG_VISITOR_RIDER);
    default:
        return edit_may_cancel(edit) && affects_bookings ? T(maker, MSG_STUDIO_WHOM_BOOKED)
                                                         : nullptr;
    }
}

/* Returns the row that says whom the draft concerns. */
static struct outline_part make_whom(struct maker *maker)
{
    constexpr int MOST = 8;
    const char *parts[MOST];
    /* Only the hub knows all bookings, so a kiosk assumes that some are affected. */
    bool affects_bookings = maker->studio->is_at_kiosk ||
                            affected_bookings(maker->studio, maker->lang, maker->arena).n > 0;
    bool is_for_all = false;
    size_t n = 0;
    for (size_t i = 0; i < json_array_size(maker->studio->edits); i++) {
        struct edit edit = edit_at(maker->studio->edits, i);
        is_for_all = is_for_all || whom_of(maker, &edit, affects_bookings) == nullptr;
    }
    for (size_t i = 0; i < json_array_size(maker->studio->edits); i++) {
        struct edit edit = edit_at(maker->studio->edits, i);
        const char *whom = whom_of(maker, &edit, affects_bookings);
        add_once(parts, &n, MOST,
                 whom == nullptr || (is_for_all && edit_is_face(&edit))
                     ? T(maker, MSG_STUDIO_WHOM_ALL)
                     : whom);
    }
    return (struct outline_part){.kind = OUTLINE_ROW,
                                 .icon = "users",
                                 .label = T(maker, MSG_STUDIO_WHOM),
                                 .line = text_join(maker->arena, maker->lang, parts, n)};
}

/* ---- where and when ---- */

static bool is_to_all(const struct studio *studio)
{
    return json_place(studio->to, ALL_STATIONS) >= 0;
}

/* Returns whether the staff member may choose other stations at which to publish the draft. Once
 * stations are chosen, this stays true even if later edits cannot apply to other stations, so that
 * the choice can be undone. */
static bool may_choose_stations(const struct studio *studio)
{
    return studio->member.station[0] == '\0' &&
           (json_array_size(studio->to) > 0 || edits_can_spread(studio->edits, studio->base));
}

const char *review_say_where(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    size_t n = json_array_size(studio->to);
    const char **names =
        arena_array(maker->arena, n + 1 + studio->impact->stations_len, sizeof *names);
    names[0] = words_of_station(maker, studio->station);
    for (size_t i = 0; i < n; i++) {
        names[i + 1] = words_of_station(maker, json_string_value(json_array_get(studio->to, i)));
    }
    for (size_t i = 0; i < studio->impact->stations_len; i++) {
        if (json_place(studio->to, studio->impact->stations[i]) < 0) {
            names[++n] = words_of_station(maker, studio->impact->stations[i]);
        }
    }
    const char *where = is_to_all(studio) ? T(maker, MSG_STUDIO_ALL_STATIONS)
                                          : text_join(maker->arena, maker->lang, names, n + 1);
    return studio->impact->misses_stations ? TF(maker, MSG_STUDIO_WHERE_PARTLY, where) : where;
}

static void choose_station(struct doing *doing, const struct studio_deed *deed)
{
    json_t *to = doing->studio->to;
    int at = json_place(to, deed->word);
    if (deed->number != 0 || is_to_all(doing->studio)) {
        json_array_clear(to);
    }
    if (at >= 0 && deed->number == 0) {
        json_array_remove(to, (size_t)at);
    } else if (deed->word[0] != '\0') {
        json_array_append_new(to, json_string(deed->word));
    }
    doing->studio->is_unkept = true;
    doing->next = deed->number != 0 ? STUDIO_REVIEW : doing->next;
}

static void put_station(struct maker *maker, const char *id, const char *label, bool is_chosen,
                        struct studio_deed deed)
{
    deed.run = choose_station;
    maker_put(maker, (struct outline_part){.kind = OUTLINE_CHOICE,
                                           .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                           .id = id,
                                           .label = label,
                                           .deed = maker_keep_deed(maker, deed)});
}

bool studio_make_where(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    const char *id;
    json_t *name;
    maker->page.up = STUDIO_REVIEW;
    maker->page.title = T(maker, MSG_STUDIO_WHERE);
    maker->page.line = T(maker, MSG_STUDIO_WHERE_LINE);
    put_station(maker, "here", T(maker, MSG_STUDIO_THIS_STATION), json_array_size(studio->to) == 0,
                (struct studio_deed){.number = 1});
    put_station(maker, "all", T(maker, MSG_STUDIO_ALL_STATIONS), is_to_all(studio),
                (struct studio_deed){.word = ALL_STATIONS, .number = 1});
    maker_put_heading(maker,
                      T(maker, json_object_size(studio->stations) > 0 ? MSG_STUDIO_SOME_STATIONS
                                                                      : MSG_STUDIO_NO_STATIONS));
    json_object_foreach(studio->stations, id, name)
    {
        if (!str_equal(id, studio->station)) {
            put_station(maker, FORMAT(maker, "station.%s", id),
                        maker_keep(maker, json_text(name, maker->lang)),
                        json_place(studio->to, id) >= 0, (struct studio_deed){.word = id});
        }
    }
    maker_put(maker, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "done",
                                           .label = T(maker, MSG_PAD_DONE),
                                           .icon = "check",
                                           .go = STUDIO_REVIEW});
    return may_choose_stations(studio);
}

/* Returns the first or last day that the review page shows. 0 means "from now" for the first day
 * and "no end" for the last. */
static day_number find_day(const struct studio *studio, bool is_last)
{
    const json_t *notice = notice_dates_find_only(studio);
    day_number day = is_last ? studio->last : studio->first;
    if (notice != nullptr) {
        day = json_day(json_object_get(notice, is_last ? "until" : "from"));
    }
    return is_last || day > studio_today(studio) ? day : 0;
}

static void choose_day(struct doing *doing, const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    bool is_last = str_equal(doing->place.thing.kind, "last");
    const json_t *notice = notice_dates_find_only(studio);
    doing->next = STUDIO_REVIEW;
    if (notice != nullptr) {
        /* A notice must have a last day, so the choice "no end" (0) is ignored for it. */
        if (deed->number != 0 || (!is_last && find_day(studio, false) != 0)) {
            json_t *after = json_copy(studio->copy);
            json_t *day = json_make_day(deed->number != 0 ? deed->number : studio_today(studio));
            (void)copy_set(
                after,
                &(struct thing){"notice", json_word(notice, "id"), "", is_last ? "until" : "from"},
                day);
            json_decref(day);
            (void)studio_step(studio, after, STEP_LENIENT, doing->lang);
        }
        return;
    }
    studio_set_days(studio, is_last ? studio->first : deed->number,
                    is_last ? deed->number : studio->last);
    studio->is_unkept = true;
}

bool studio_make_when(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    bool is_last = str_equal(maker->place.thing.kind, "last");
    day_number today = studio_today(studio), day = find_day(studio, is_last);
    day_number start = find_day(studio, false) != 0 ? find_day(studio, false) : today;
    bool is_of_notice = is_last && notice_dates_find_only(studio) != nullptr;
    json_t *chosen = day != 0 ? json_make_day(day) : nullptr;
    struct days days = {.shown = day,
                        .least = is_last ? start : today + 1,
                        .chosen = chosen,
                        .deed = {.run = choose_day}};
    maker->page.up = STUDIO_REVIEW;
    maker->page.title = T(maker, is_last ? MSG_STUDIO_LAST : MSG_STUDIO_FIRST);
    enum msg line = is_last ? MSG_STUDIO_LAST_LINE : MSG_STUDIO_FIRST_LINE;
    enum msg none = is_last ? MSG_STUDIO_FOR_GOOD : MSG_STUDIO_NOW;
    maker->page.line = T(maker, is_of_notice ? MSG_KEY_HINT_NOTICE_UNTIL : line);
    maker_put(maker,
              (struct outline_part){.kind = OUTLINE_TOOL,
                                    .id = "none",
                                    .label = T(maker, is_of_notice ? MSG_LIVE_HOME_LEAVE : none),
                                    .deed = DEED(maker, .run = choose_day)});
    if (is_last) {
        maker_put_day_tool(maker, &days, "week", MSG_STUDIO_FOR_WEEK, start + 6);
    } else {
        maker_put_day_tool(maker, &days, "tomorrow", MSG_DAY_TOMORROW, today + 1);
    }
    maker_put_days(maker, &days);
    json_decref(chosen);
    return true;
}

/* Returns whether `edit` adds a tile for an object that `edits` creates. Such a tile ends when its
 * object ends. */
static bool adds_own_tile(const json_t *edits, const struct edit *edit)
{
    bool does = false;
    for (size_t i = 0; thing_has_tiles(&edit->thing) && i < json_array_size(edits); i++) {
        struct edit other = edit_at(edits, i);
        does = does || (edit->was == nullptr && edit_is_whole(&other) && other.was == nullptr &&
                        str_equal(other.thing.id, json_word(edit->now, "ref")));
    }
    return does;
}

/* Returns the label for a publication without a last day. If the draft only adds notices, duties,
 * events and supplies with their own dates, "No end date" would be false. On a kiosk an event's
 * dates do not count, because the kiosk does not list them. */
static enum msg name_open_end(const struct studio *studio)
{
    const json_t *edits = studio->edits;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (adds_own_tile(edits, &edit) || (edit_is_order(&edit) && edit_is_silent(&edit))) {
            continue;
        }
        const json_t *repeat = json_object_get(edit.now, "repeat");
        bool is_dated = thing_kind(&edit.thing) == CONTENT_NOTICE ||
                        (thing_kind(&edit.thing) == CONTENT_SUPPLY &&
                         json_object_get(edit.now, "until") != nullptr) ||
                        json_object_get(edit.now, "dates") != nullptr ||
                        (!studio->is_at_kiosk && (json_object_get(repeat, "dates") != nullptr ||
                                                  json_object_get(repeat, "until") != nullptr));
        if (!edit_is_whole(&edit) || edit.now == nullptr || !is_dated) {
            return MSG_STUDIO_FOR_GOOD;
        }
    }
    return json_array_size(edits) > 0 ? MSG_STUDIO_OWN_DATES : MSG_STUDIO_FOR_GOOD;
}

void review_put_plan(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    day_number first = find_day(studio, false), last = find_day(studio, true);
    maker_put_heading(maker, T(maker, MSG_STUDIO_HOW));
    maker_put(maker, make_whom(maker));
    const char *go = may_choose_stations(studio) ? "where" : nullptr;
    /* Show the row unless there is known to be only one station. A kiosk that has not heard from
     * its hub does not know how many there are. */
    if (!studio->is_alone && json_object_size(studio->stations) != 1) {
        maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "where",
                                               .icon = "pin",
                                               .label = T(maker, MSG_STUDIO_WHERE),
                                               .line = review_say_where(maker),
                                               .go = go});
    }
    if (timetable_is_edited(studio)) {
        return; /* A timetable change asks for its dates at the top of the page instead. */
    }
    maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "first",
                                           .icon = "calendar",
                                           .label = T(maker, MSG_STUDIO_FIRST),
                                           .line = first != 0 ? words_of_day(&maker->wording, first)
                                                              : T(maker, MSG_STUDIO_NOW),
                                           .go = "when/first"});
    maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "last",
                                           .icon = "undo",
                                           .label = T(maker, MSG_STUDIO_LAST),
                                           .line = last != 0 ? words_of_day(&maker->wording, last)
                                                             : T(maker, name_open_end(studio)),
                                           .go = "when/last"});
}
