#include "features/studio/maker.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/week_json.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/studio.h"
#include "features/studio/new_promises.h"

/* ---- paths ---- */

struct place place_of_path(const char *path, struct arena *arena)
{
    enum { PARTS = 6 };
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789-_.";
    const char *parts[PARTS];
    for (size_t i = 0; i < PARTS; i++) {
        size_t len = strspn(path, letters);
        bool is_empty = (len == 1 && path[0] == '_') || len > CONTENT_NAME_MAX;
        parts[i] = arena_strndup(arena, path, is_empty ? 0 : len);
        path += len + (path[len] == '/');
    }
    return (struct place){parts[0], {parts[1], parts[2], parts[3], parts[4]}, parts[5]};
}

const char *path_make(struct arena *arena, const char *page, const struct thing *thing,
                      const char *more)
{
    const char *parts[] = {thing->kind, thing->id, thing->item, thing->key, more}, *tail = "";
    for (size_t i = sizeof parts / sizeof parts[0]; i-- > 0;) {
        bool is_empty = parts[i] == NULL || parts[i][0] == '\0';
        if (!is_empty || tail[0] != '\0') {
            tail = arena_printf(arena, "/%s%s", is_empty ? "_" : parts[i], tail);
        }
    }
    return arena_printf(arena, "%s%s", page, tail);
}

struct thing thing_of_object(const struct thing *thing)
{
    return (struct thing){thing->kind, thing->id, "", ""};
}

struct thing thing_of_holder(const struct thing *thing)
{
    return (struct thing){thing->kind, thing->id, thing->item, ""};
}

const char *path_of_key(struct arena *arena, const struct thing *thing)
{
    return path_make(arena, "key", thing, "");
}

const char *studio_path_of(const struct studio *studio, enum visitor visitor, struct arena *arena)
{
    const struct menu *menu =
        catalogue_menu_of_day(&studio->catalogue, studio->station, visitor, studio_today(studio));
    return menu != NULL
               ? arena_printf(arena, "tiles/%s/%s", menu->from != 0 ? "season" : "menu", menu->id)
               : "daily";
}

/* ---- parts ---- */

void maker_put(struct maker *maker, struct outline_part part)
{
    if (maker->page.n == maker->room) {
        maker->room = 2 * maker->room + 32;
        struct outline_part *parts = arena_array(maker->arena, maker->room, sizeof *parts);
        if (maker->page.n > 0) {
            memcpy(parts, maker->parts, maker->page.n * sizeof *parts);
        }
        maker->page.parts = maker->parts = parts;
    }
    maker->parts[maker->page.n++] = part;
}

const char *maker_keep(struct maker *maker, const char *text)
{
    return arena_strdup(maker->arena, text != NULL ? text : "");
}

struct thing maker_keep_thing(struct maker *maker, struct thing thing)
{
    return (struct thing){maker_keep(maker, thing.kind), maker_keep(maker, thing.id),
                          maker_keep(maker, thing.item), maker_keep(maker, thing.key)};
}

const struct studio_deed *maker_keep_deed(struct maker *maker, struct studio_deed deed)
{
    struct studio_deed *kept = arena_alloc(maker->arena, sizeof *kept);
    *kept = (struct studio_deed){deed.run, maker_keep_thing(maker, deed.thing),
                                 maker_keep(maker, deed.word), deed.number};
    return kept;
}

void maker_put_note(struct maker *maker, enum outline_tone tone, const char *label,
                    const char *line)
{
    maker_put(maker, (struct outline_part){
                         .kind = OUTLINE_NOTE, .tone = tone, .label = label, .line = line});
}

void maker_put_heading(struct maker *maker, const char *label)
{
    maker_put(maker, (struct outline_part){.kind = OUTLINE_HEADING, .label = label});
}

void maker_put_news(struct maker *maker)
{
    if (maker->studio->news != NULL) {
        maker_put_note(maker, maker->studio->news_tone, maker_keep(maker, maker->studio->news),
                       NULL);
    }
}

void maker_put_problems(struct maker *maker, const struct thing *object)
{
    const struct content_problems *problems = &maker->studio->problems[maker->lang];
    for (size_t i = 0; i < problems->n; i++) {
        const struct content_problem *problem = &problems->all[i];
        struct thing where = {problem->kind, problem->id, problem->item, ""};
        if (object != NULL &&
            !(str_equal(object->kind, where.kind) && str_equal(object->id, where.id))) {
            continue;
        }
        struct thing whole = thing_of_object(&where);
        if (!thing_has_tiles(&where) && copy_holder(maker->studio->copy, &where) == NULL) {
            where = whole; /* Only tiles and holidays have pages of their own. */
        }
        bool is_on_menu =
            thing_has_tiles(&where) && (where.item[0] != '\0' || problem->key[0] == '\0');
        const char *line = object == NULL ? words_of_holder(&maker->wording, &whole) : NULL;
        if (where.item[0] != '\0') {
            const char *item = words_of_holder(&maker->wording, &where);
            line = line != NULL ? FORMAT(maker, "%s · %s", line, item) : item;
        }
        maker_put(maker,
                  (struct outline_part){
                      .kind = OUTLINE_NOTE,
                      .tone = problem->severity == CONTENT_ERROR ? OUTLINE_WRONG : OUTLINE_CAUTION,
                      .id = FORMAT(maker, "problem.%zu", i + 1),
                      .label = problem->text,
                      .line = line,
                      .go = object == NULL ? path_make(maker->arena, is_on_menu ? "tiles" : "thing",
                                                       &where, "")
                                           : NULL});
    }
}

void maker_put_waiting(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    size_t clashes = json_array_size(studio->clashes);
    if (studio->was_refused) {
        maker_put_note(maker, OUTLINE_CAUTION, T(maker, MSG_STUDIO_OWN_REFUSED), NULL);
    } else if (clashes > 0) {
        maker_put_note(maker, OUTLINE_CAUTION, TF(maker, MSG_STUDIO_CLASHES, TN(maker, clashes)),
                       NULL);
    } else if (studio->was_found && edits_count(studio->edits) > 0) {
        maker_put_note(maker, OUTLINE_INFO,
                       TF(maker, MSG_STUDIO_FOUND, TN(maker, edits_count(studio->edits))), NULL);
    }
}

static void travel(struct doing *doing, const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    json_t *before = json_incref(studio->copy);
    studio_travel(studio, deed->number);
    /* It may have been done on another page. Both ways it is told as it was done. */
    json_t *later = deed->number < 0 ? before : studio->copy;
    json_t *done = edits_between(studio->features, deed->number < 0 ? studio->copy : before, later);
    struct wording wording = {studio->features, later, doing->lang, studio_today(studio),
                              doing->arena};
    if (json_array_size(done) > 0) {
        struct edit edit = edit_at(done, json_array_size(done) - 1);
        edit = edit_is_silent(&edit) ? edit_at(done, 0) : edit;
        studio_say(studio, OUTLINE_INFO,
                   TF(doing, deed->number < 0 ? MSG_STUDIO_UNDONE : MSG_STUDIO_REDONE,
                      words_of_edit(&wording, &edit).what));
    }
    json_decref(done);
    json_decref(before);
}

const struct studio_deed *maker_find_travel(struct maker *maker, int by)
{
    return studio_can_travel(maker->studio, by) ? DEED(maker, .run = travel, .number = by) : NULL;
}

void maker_put_travel(struct maker *maker)
{
    for (int by = -1; by <= 1; by += 2) {
        maker_put(maker, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .state = studio_can_travel(maker->studio, by) ? OUTLINE_PLAIN
                                                                           : OUTLINE_DISABLED,
                             .id = by < 0 ? "undo" : "redo",
                             .label = T(maker, by < 0 ? MSG_STUDIO_UNDO : MSG_STUDIO_REDO),
                             .icon = by < 0 ? "undo" : "redo",
                             .column = 1,
                             .deed = DEED(maker, .run = travel, .number = by)});
    }
}

void maker_put_publish(struct maker *maker)
{
    size_t n = edits_count(maker->studio->edits) + json_array_size(maker->studio->clashes);
    maker_put(maker,
              (struct outline_part){.kind = OUTLINE_MAIN,
                                    .state = n > 0 ? OUTLINE_PLAIN : OUTLINE_DISABLED,
                                    .id = "review",
                                    .label = n > 0 ? TF(maker, MSG_STUDIO_TO_REVIEW, TN(maker, n))
                                                   : T(maker, MSG_STUDIO_NO_EDITS),
                                    .icon = "send",
                                    .go = STUDIO_REVIEW});
}

/* ---- days ---- */

static day_number first_of_month(day_number day)
{
    return day - date_of_day(day).day + 1;
}

static day_number last_day(const struct maker *maker, const struct days *days)
{
    enum { AHEAD_DAYS = 2 * 366 };
    return days->most != 0 ? days->most : studio_today(maker->studio) + AHEAD_DAYS;
}

static struct outline_part day_part(struct maker *maker, const struct days *days, day_number day)
{
    char date[DATE_TEXT_SIZE];
    struct studio_deed deed = days->deed;
    date_write(day, date);
    deed.number = day;
    bool is_chosen = json_day(days->chosen) == day || json_place(days->chosen, date) >= 0;
    return (struct outline_part){.kind = OUTLINE_DAY,
                                 .state = is_chosen ? OUTLINE_CHOSEN
                                          : day < days->least || day > last_day(maker, days)
                                              ? OUTLINE_DISABLED
                                              : OUTLINE_PLAIN,
                                 .id = FORMAT(maker, "day.%s", date),
                                 .label = TN(maker, date_of_day(day).day),
                                 .line = words_of_day(&maker->wording, day),
                                 .column = (int)weekday_of_day(day),
                                 .deed = maker_keep_deed(maker, deed)};
}

void maker_put_day_tool(struct maker *maker, const struct days *days, const char *id,
                        enum msg label, day_number day)
{
    struct outline_part part = day_part(maker, days, day);
    if (part.state != OUTLINE_DISABLED) {
        maker_put(maker,
                  (struct outline_part){
                      .kind = OUTLINE_TOOL, .id = id, .label = T(maker, label), .deed = part.deed});
    }
}

static void put_month_tab(struct maker *maker, const char *id, day_number first,
                          enum outline_state state)
{
    struct date date = date_of_day(first);
    const char *month = text_word(maker->lang, "studio_month", TN(maker, date.month));
    maker_put(maker, (struct outline_part){
                         .kind = OUTLINE_TAB,
                         .state = state,
                         .id = id,
                         .label = state == OUTLINE_CHOSEN
                                      ? TF(maker, MSG_EDIT_YEAR, TN(maker, date.year), month)
                                      : month,
                         .go = path_make(maker->arena, maker->place.page, &maker->place.thing,
                                         TN(maker, first))});
}

void maker_put_days(struct maker *maker, const struct days *days)
{
    enum { FEW_DAYS = 15 };
    int64_t asked = days->shown > days->least ? days->shown : days->least;
    (void)str_to_int(maker->place.more, days->least - 31, last_day(maker, days), &asked);
    day_number first = first_of_month((day_number)asked), next = first_of_month(first + 31);
    put_month_tab(maker, "month.before", first_of_month(first - 1),
                  first > days->least ? OUTLINE_PLAIN : OUTLINE_DISABLED);
    put_month_tab(maker, "month.shown", first, OUTLINE_CHOSEN);
    put_month_tab(maker, "month.after", next,
                  next <= last_day(maker, days) ? OUTLINE_PLAIN : OUTLINE_DISABLED);
    for (day_number day = first; day < next; day++) {
        maker_put(maker, day_part(maker, days, day));
    }
    /* At a month's end most of what is meant lies in the next one. */
    if (next - days->least < FEW_DAYS && next <= last_day(maker, days)) {
        maker_put_heading(
            maker, text_word(maker->lang, "studio_month", TN(maker, date_of_day(next).month)));
        for (day_number day = next; day < first_of_month(next + 31); day++) {
            maker_put(maker, day_part(maker, days, day));
        }
    }
}

/* ---- deeds ---- */

bool doing_set(struct doing *doing, const struct thing *thing, const json_t *value)
{
    json_t *after = json_copy(doing->studio->copy);
    (void)copy_set(after, thing, value);
    bool is_tile = thing_has_tiles(thing) && thing->item[0] != '\0';
    return studio_step(doing->studio, after, is_tile ? STEP_STRICT : STEP_LENIENT, doing->lang);
}

void doing_go_on(struct doing *doing, const struct thing *holder, const char *otherwise)
{
    struct content_key keys[CONTENT_KEYS_MAX];
    struct thing thing = *holder;
    bool has_week = json_object_get(copy_holder(doing->studio->copy, holder), "week") != NULL;
    doing->next = otherwise;
    for (size_t i = thing_keys(doing->studio->features, holder, keys); i-- > 0;) {
        thing.key = keys[i].name;
        json_t *value = copy_get(doing->studio->copy, &thing);
        if (keys[i].is_required && value == NULL &&
            !(has_week && week_replaces_key(thing.kind, thing.key))) {
            doing->next = path_of_key(doing->arena, &thing);
        }
        json_decref(value);
    }
}

/* ---- names ---- */

const char *words_of_station(const struct maker *maker, const char *station)
{
    const json_t *name = json_object_get(maker->studio->stations, station);
    if (name == NULL) {
        name = json_object_get(copy_object(maker->studio->copy, "station", station), "name");
    }
    return arena_strdup(maker->arena, name != NULL ? json_text(name, maker->lang) : station);
}

bool maker_may(const struct maker *maker, const struct thing *thing)
{
    const json_t *object = copy_object(maker->studio->copy, thing->kind, thing->id);
    bool is_shared =
        thing_kind(thing) != CONTENT_STATION && json_word(object, "station")[0] == '\0';
    return copy_holder(maker->studio->copy, thing) != NULL &&
           (!is_shared || maker->studio->may_edit_shared);
}

void doing_make_id(const struct doing *doing, const char *kind, const char *words,
                   char out[CONTENT_NAME_MAX + 1])
{
    const struct studio *studio = doing->studio;
    long long n = studio->now;
    do {
        edit_make_id(kind, FORMAT(doing, "%s %s %lld", studio->station, studio->member.id, n++),
                     words, out);
    } while (copy_object(studio->copy, kind, out) != NULL);
}

void maker_put_edit(struct maker *maker, const struct edit *edit)
{
    struct edit_words words = words_of_edit(&maker->wording, edit);
    const struct studio *studio = maker->studio;
    /* A kiosk's row has no room for them. */
    if (!studio->is_at_kiosk && str_equal(maker->place.page, STUDIO_REVIEW)) {
        words.where = new_promises_append(
            &maker->wording, catalogue_find_station(&studio->catalogue, studio->station), edit,
            words.where);
    }
    maker_put(maker,
              (struct outline_part){.kind = OUTLINE_ROW, .label = words.what, .line = words.where});
}
