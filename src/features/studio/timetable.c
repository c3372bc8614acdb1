/* Builds the content editor's controls for choosing the date from which a new timetable applies,
 * and for closing a room on certain days. */
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/say.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue_read.h"
#include "features/studio/pages.h"

/* ---- from which date ---- */

/* Returns whether the edit changes days or hours, so that staff must say from which date it
 * applies. A list of single days needs no such date. */
static bool needs_date(const struct edit *edit)
{
    enum content_kind kind = thing_kind(&edit->thing);
    const char *key = edit->thing.key;
    if (kind != CONTENT_SERIES && kind != CONTENT_ROOM) {
        return false;
    }
    if (str_starts(key, "repeat.")) {
        return !str_equal(key, "repeat.also") && !str_equal(key, "repeat.except");
    }
    static const char *const hours[] = {"starts",       "ends",         "overnight",
                                        "slot_minutes", "turn_minutes", "other_hours"};
    return edit_is_whole(edit)
               ? edit->now == nullptr
               : words_find((struct words){hours, sizeof hours / sizeof hours[0]}, key) >= 0;
}

bool timetable_is_edited(const struct studio *studio)
{
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        if (needs_date(&edit)) {
            return true;
        }
    }
    return false;
}

static bool has_other_objects(const struct studio *studio)
{
    struct thing first = edit_at(studio->edits, 0).thing;
    for (size_t i = 1; i < json_array_size(studio->edits); i++) {
        if (!str_equal(edit_at(studio->edits, i).thing.id, first.id)) {
            return true;
        }
    }
    return false;
}

static void choose_first(struct doing *doing, const struct studio_deed *deed)
{
    studio_set_days(doing->studio, deed->number, doing->studio->last);
    doing->studio->is_unkept = true;
}

static void put_choice(struct maker *maker, struct outline_part part, bool is_chosen)
{
    part.kind = OUTLINE_CHOICE;
    part.state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN;
    maker_put(maker, part);
}

void timetable_put_question(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    day_number tomorrow = studio_today(studio) + 1;
    if (!timetable_is_edited(studio)) {
        return;
    }
    maker_put_heading(maker, say(maker, MSG_TIMETABLE_FROM_WHEN));
    put_choice(maker,
               (struct outline_part){.id = "from.now",
                                     .label = say(maker, MSG_TIMETABLE_NOW),
                                     .line = say(maker, MSG_TIMETABLE_NOW_LINE),
                                     .deed = DEED(maker, .run = choose_first)},
               studio->first < tomorrow);
    put_choice(maker,
               (struct outline_part){.id = "from.tomorrow",
                                     .label = say(maker, MSG_TIMETABLE_TOMORROW),
                                     .line = words_of_day(&maker->wording, tomorrow),
                                     .deed = DEED(maker, .run = choose_first, .number = tomorrow)},
               studio->first == tomorrow);
    put_choice(maker,
               (struct outline_part){.id = "first",
                                     .label = say(maker, MSG_TIMETABLE_OTHER_DAY),
                                     .line = studio->first > tomorrow
                                                 ? words_of_day(&maker->wording, studio->first)
                                                 : say(maker, MSG_TIMETABLE_OTHER_DAY_LINE),
                                     .go = "when/first"},
               studio->first > tomorrow);
    maker_put(maker,
              (struct outline_part){.kind = OUTLINE_ROW,
                                    .id = "last",
                                    .icon = "undo",
                                    .label = say(maker, MSG_STUDIO_LAST),
                                    .line = studio->last != 0
                                                ? say(maker, MSG_TIMETABLE_UNTIL_LINE,
                                                      words_of_day(&maker->wording, studio->last))
                                                : say(maker, MSG_STUDIO_FOR_GOOD),
                                    .go = "when/last"});
    if ((studio->first >= tomorrow || studio->last != 0) && has_other_objects(studio)) {
        maker_put_note(maker, OUTLINE_INFO, say(maker, MSG_TIMETABLE_OTHERS_WAIT), nullptr);
    }
}

/* Returns the day of `value`, which is a date or a session's id, if that day is today or later and
 * lies outside the period for which the draft will be published. Otherwise returns 0. */
static day_number find_missed(const struct studio *studio, const json_t *value)
{
    struct session_ref ref;
    day_number day = json_is_string(value) && session_id_parse(json_string_value(value), &ref)
                         ? ref.day
                         : json_day(value);
    bool is_outside = day < studio->first || (studio->last != 0 && day > studio->last);
    return day >= studio_today(studio) && is_outside ? day : 0;
}

day_number timetable_find_missed_day(const struct studio *studio, const struct thing *thing)
{
    static const char *const lists[] = {"sessions", "also", "except", "dates"};
    const json_t *now = copy_object(studio->copy, thing->kind, thing->id);
    const json_t *was =
        json_object_get(copy_object(studio->base, thing->kind, thing->id), "repeat");
    const json_t *date = json_object_get(now, "date");
    day_number day = find_missed(studio, json_object_get(now, "session"));
    /* For a moved session, the publication must begin by the session's old day and last until its
     * new one. */
    if (date != nullptr && (day == 0 || day >= studio->first)) {
        day = find_missed(studio, date);
    }
    for (size_t k = 0; k < sizeof lists / sizeof lists[0]; k++) {
        const json_t *list =
            json_object_get(k == 0 ? now : json_object_get(now, "repeat"), lists[k]);
        for (size_t i = 0; day == 0 && i < json_array_size(list); i++) {
            const json_t *one = json_array_get(list, i);
            if (json_is_string(one) &&
                json_place(json_object_get(was, lists[k]), json_string_value(one)) < 0) {
                day = find_missed(studio, one);
            }
        }
    }
    return day;
}

/* ---- closing a room ---- */

static struct thing closed_days_of(const char *room)
{
    return (struct thing){"room", room, "", "repeat.except"};
}

/* Returns a copy of the list of dates with `day` added (if `is_in`) or removed, or NULL if the
 * result is empty. Past dates are dropped, because the earlier versions of the timetable still have
 * them. */
static json_t *set_day(const json_t *list, day_number day, bool is_in, day_number today)
{
    json_t *days = json_array();
    size_t at = 0;
    for (size_t i = 0; i < json_array_size(list); i++) {
        day_number other = json_day(json_array_get(list, i));
        if (other != day && other >= today) {
            json_array_append(days, json_array_get(list, i));
            at += other < day;
        }
    }
    if (is_in) {
        json_array_insert_new(days, at, json_make_day(day));
    }
    if (json_array_size(days) == 0) {
        json_decref(days);
        return nullptr;
    }
    return days;
}

static void put_day(json_t *copy, struct thing thing, day_number day, bool is_in, day_number today)
{
    json_t *before = copy_get(copy, &thing), *after = set_day(before, day, is_in, today);
    (void)copy_set(copy, &thing, after);
    json_decref(after);
    json_decref(before);
}

static void toggle_closed(struct doing *doing, const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    const struct series *room = catalogue_find_room(&studio->catalogue, doing->place.thing.id);
    if (room == nullptr) {
        return;
    }
    const struct recurrence *days = &room->bookable.recurrence;
    bool is_closed = days_contain(days->except, days->except_len, deed->number);
    bool is_extra = days_contain(days->also, days->also_len, deed->number);
    struct session_walk walk = timetable_walk(&studio->catalogue, room, deed->number, deed->number);
    if (!is_closed && !timetable_next(&walk)) {
        studio_say(studio, OUTLINE_INFO, say(doing, MSG_TIMETABLE_CLOSED_ANYWAY));
        return;
    }
    json_t *after = json_copy(studio->copy);
    struct thing thing = closed_days_of(doing->place.thing.id);
    put_day(after, thing, deed->number, !is_closed, studio_today(studio));
    /* Also remove the day from the extra opening days, which would override the closure. */
    if (is_extra && !is_closed) {
        thing.key = "repeat.also";
        put_day(after, thing, deed->number, false, studio_today(studio));
    }
    (void)studio_step(studio, after, STEP_STRICT, doing->lang);
}

static const char *say_closed(struct maker *maker, const struct series *room)
{
    const struct recurrence *days = &room->bookable.recurrence;
    const char **words = arena_array(maker->arena, days->except_len + 1, sizeof *words);
    size_t n = 0;
    for (size_t i = 0; i < days->except_len; i++) {
        if (days->except[i] >= studio_today(maker->studio)) {
            words[n++] = words_of_day(&maker->wording, days->except[i]);
        }
    }
    return n > 0
               ? say(maker, MSG_TIMETABLE_CLOSED_ON, text_join(maker->arena, maker->lang, words, n))
               : text_in(room->facts.when, maker->lang);
}

static void put_rooms(struct maker *maker)
{
    const struct catalogue *catalogue = &maker->studio->catalogue;
    for (size_t i = 0; i < catalogue->rooms_len; i++) {
        const struct series *room = &catalogue->rooms[i];
        struct thing thing = {"room", room->id, "", ""};
        bool may = maker_may(maker, &thing);
        maker_put(maker,
                  (struct outline_part){
                      .kind = OUTLINE_ROW,
                      .id = FORMAT(maker, "item.%s", room->id),
                      .icon = room->icon,
                      .label = text_in(room->name, maker->lang),
                      .line = may ? say_closed(maker, room) : say(maker, MSG_STUDIO_IS_SHARED),
                      .go = may ? path_make(maker->arena, "close", &thing, "") : nullptr});
    }
}

bool studio_make_close(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    const struct series *room = catalogue_find_room(&studio->catalogue, maker->place.thing.id);
    struct thing thing = closed_days_of(maker->place.thing.id), object = thing_of_object(&thing);
    maker->page.up = room != nullptr ? "close" : "daily";
    if (studio->catalogue.rooms_len == 0 || (room != nullptr && !maker_may(maker, &object))) {
        return false;
    }
    maker->page.title =
        room != nullptr ? text_in(room->name, maker->lang) : say(maker, MSG_TIMETABLE_CLOSE);
    maker->page.line =
        say(maker, room != nullptr ? MSG_TIMETABLE_CLOSE_DAYS : MSG_TIMETABLE_CLOSE_WHICH);
    maker_put_news(maker);
    if (room == nullptr) {
        put_rooms(maker);
    } else {
        json_auto_t *closed = copy_get(studio->copy, &thing);
        maker_put_days(maker, &(struct days){.least = studio_today(studio),
                                             .chosen = closed,
                                             .deed = {.run = toggle_closed}});
    }
    maker_put_publish(maker);
    return true;
}

void timetable_put_close_link(struct maker *maker)
{
    if (maker->studio->catalogue.rooms_len > 0) {
        maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "close",
                                               .icon = "lock",
                                               .label = say(maker, MSG_TIMETABLE_CLOSE),
                                               .line = say(maker, MSG_TIMETABLE_CLOSE_LINE),
                                               .go = "close"});
    }
}
