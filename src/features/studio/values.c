/* The page on which one key gets its value; how it looks follows from the key's type. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/studio.h"
#include "features/studio/home_draft.h"
#include "features/studio/object_batch.h"
#include "features/studio/objects_private.h"
#include "features/studio/pages.h"

/* On to what is missing, or back. */
static void set(struct doing *doing, const json_t *value)
{
    struct thing holder = thing_of_holder(&doing->place.thing);
    bool is_new_season =
        thing_kind(&holder) == CONTENT_SEASON && holder.item[0] == '\0' &&
        json_object_get(copy_holder(doing->studio->copy, &holder), "until") == NULL;
    if (doing_set(doing, &doing->place.thing, value)) {
        doing_go_on(doing, &holder,
                    is_new_season ? path_make(doing->arena, "tiles", &holder, "")
                                  : doing->page->up);
    }
}

/* ---- what is typed ---- */

/* The first of the things in whose words it stands; NULL: there is none. */
static const char *find_mention(const struct doing *doing, const char *words)
{
    struct wording wording = {doing->studio->features, doing->studio->copy, doing->lang,
                              studio_today(doing->studio), doing->arena};
    const char *name, *found = NULL;
    json_t *object;
    json_object_foreach(doing->studio->copy, name, object)
    {
        char *text = json_dumps(object, JSON_COMPACT);
        if (found == NULL && !str_starts(name, "station/") && strstr(text, words) != NULL) {
            const json_t *title = json_object_get(object, "title");
            found = title != NULL ? arena_strdup(doing->arena, json_text(title, doing->lang))
                                  : words_of_object(&wording, "", object);
        }
        free(text);
    }
    return found;
}

/* What does not change along with it; NULL: there is nothing to say. */
static const char *advice_of(const struct doing *doing, const json_t *value)
{
    const struct studio_input *before = &doing->page->input;
    const char *was = before->text[LANG_ZH];
    if (str_equal(json_text_only(value, LANG_ZH), was)) {
        return NULL;
    }
    const char *mention =
        before->kind == STUDIO_PHONE && was[0] != '\0' ? find_mention(doing, was) : NULL;
    return mention != NULL ? TF(doing, MSG_STUDIO_OLD_PHONE, was, mention)
           : str_starts(doing->place.thing.key, "desk.") ? T(doing, MSG_STUDIO_OLD_HOURS)
           : str_equal(doing->place.thing.key, "greeting") && value != NULL &&
                   !str_starts(doing->page->up, "home/")
               ? TF(doing, MSG_STUDIO_GREETS, json_text(value, doing->lang))
               : NULL;
}

static void write_text(struct doing *doing, const json_t *value)
{
    const char *advice = advice_of(doing, value);
    json_t *published = copy_get(doing->studio->base, &doing->place.thing);
    json_t *was = copy_get(doing->studio->copy, &doing->place.thing);
    json_t *now = objects_drop_old_english(published, was, value);
    set(doing, now);
    json_decref(now);
    json_decref(was);
    json_decref(published);
    if (advice != NULL && doing->studio->news == NULL) {
        studio_say(doing->studio, OUTLINE_INFO, advice);
    }
}

static int minutes_of(const json_t *clock)
{
    const char *text = json_is_string(clock) ? json_string_value(clock) : "0:0";
    return (int)(60 * strtol(text, NULL, 10) + strtol(strchr(text, ':') + 1, NULL, 10));
}

/* A session that is moved lasts as long as it did, where that ends within the day. */
static void write_start(struct doing *doing, const json_t *starts)
{
    struct thing change = thing_of_object(&doing->place.thing);
    json_t *moved = json_copy((json_t *)copy_holder(doing->studio->copy, &change));
    int length =
        minutes_of(json_object_get(moved, "ends")) - minutes_of(json_object_get(moved, "starts"));
    int end = minutes_of(starts) + length;
    json_object_set(moved, "starts", (json_t *)starts);
    if (length > 0 && end < 24 * 60) {
        json_object_set_new(moved, "ends", json_sprintf("%02d:%02d", end / 60, end % 60));
    }
    if (doing_set(doing, &change, moved)) {
        doing->next = doing->page->up;
    }
    json_decref(moved);
}

void values_put_input(struct maker *maker, const json_t *value)
{
    enum { PHONE_MOST = 20, CLOCK_MOST = 5 };
    struct studio_input *input = &maker->page.input;
    enum value_type type = maker->key.type;
    input->kind = type == VALUE_TEXT    ? STUDIO_LINE
                  : type == VALUE_BODY  ? STUDIO_LINES
                  : type == VALUE_PHONE ? STUDIO_PHONE
                                        : STUDIO_CLOCK;
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        input->text[lang] = maker_keep(maker, json_text_only(value, (enum lang)lang));
        input->most[lang] = type == VALUE_PHONE   ? PHONE_MOST
                            : type == VALUE_CLOCK ? CLOCK_MOST
                                                  : content_key_most(&maker->key, (enum lang)lang);
    }
    if (input->kind == STUDIO_LINE && maker->place.thing.item[0] != '\0') {
        tiles_find(maker);
        input->is_tile_line = str_equal(maker->key.name, "line");
    }
    maker->write = str_equal(maker->key.name, "starts") ? write_start : write_text;
}

/* ---- what is chosen ---- */

static void choose_word(struct doing *doing, const struct studio_deed *deed)
{
    json_t *value = deed->word[0] != '\0' ? json_string(deed->word) : NULL;
    set(doing, value);
    json_decref(value);
}

static void put_words(struct maker *maker, const json_t *value)
{
    const struct content_key *key = &maker->key;
    /* A tile without a size has the usual one. */
    const char *usual = str_equal(key->name, "size") ? "normal" : "";
    const char *now = json_is_string(value) ? json_string_value(value) : usual;
    for (size_t i = 0; i < key->words_len + (!key->is_required && usual[0] == '\0'); i++) {
        const char *word = i < key->words_len ? key->words[i] : "";
        maker_put(maker, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .state = str_equal(word, now) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .id = FORMAT(maker, "word.%s", word[0] != '\0' ? word : "none"),
                             .label = word[0] != '\0' ? content_key_word(key, maker->lang, word)
                                                      : T(maker, MSG_EDIT_NONE),
                             .deed = DEED(maker, .run = choose_word,
                                          .word = str_equal(word, usual) ? "" : word)});
    }
}

static void put_icons(struct maker *maker, const json_t *value)
{
    for (size_t i = 0; content_icons[i] != NULL; i++) {
        const char *icon = content_icons[i], *name = text_word(maker->lang, "icon", icon);
        if (name != NULL) {
            bool is_chosen = json_is_string(value) && str_equal(json_string_value(value), icon);
            maker_put(maker,
                      (struct outline_part){.kind = OUTLINE_ICON,
                                            .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                            .id = FORMAT(maker, "icon.%s", icon),
                                            .label = name,
                                            .icon = icon,
                                            .deed = DEED(maker, .run = choose_word, .word = icon)});
        }
    }
}

static void choose_target(struct doing *doing, const struct studio_deed *deed)
{
    json_t *value = json_loads(deed->word, 0, NULL);
    set(doing, value);
    if (doing->studio->news == NULL) {
        studio_say(doing->studio, OUTLINE_INFO, T(doing, MSG_STUDIO_OLD_NAME));
    }
    json_decref(value);
}

/* ---- days ---- */

static void choose_day(struct doing *doing, const struct studio_deed *deed)
{
    json_t *value = deed->number != 0 ? json_make_day(deed->number) : NULL;
    set(doing, value);
    json_decref(value);
}

static bool takes_place_anyway(const struct doing *doing, day_number day)
{
    const struct catalogue *catalogue = &doing->studio->catalogue;
    const struct series *series = catalogue_find_series(catalogue, doing->place.thing.id);
    if (thing_kind(&doing->place.thing) != CONTENT_SERIES || series == NULL) {
        return false;
    }
    struct session_plan plan;
    char session[CONTENT_ID_SIZE];
    session_id_make(series->id, day, -1, session);
    return catalogue_find_session(catalogue, session, &plan);
}

/* The page stays, for the next one. */
static void toggle_day(struct doing *doing, const struct studio_deed *deed)
{
    json_t *before = copy_get(doing->studio->copy, &doing->place.thing), *days = json_array();
    bool is_new = true;
    size_t at = 0;
    for (size_t i = 0; i < json_array_size(before); i++) {
        json_t *day = json_array_get(before, i);
        is_new = is_new && json_day(day) != deed->number;
        at += json_day(day) < deed->number;
        if (json_day(day) != deed->number) {
            json_array_append(days, day);
        }
    }
    if (is_new && takes_place_anyway(doing, deed->number)) {
        studio_say(doing->studio, OUTLINE_WRONG, T(doing, MSG_STUDIO_IS_USUAL_DAY));
    } else {
        json_t *after = json_copy(doing->studio->copy);
        if (is_new) {
            json_array_insert_new(days, at, json_make_day(deed->number));
        }
        (void)copy_set(after, &doing->place.thing, json_array_size(days) > 0 ? days : NULL);
        (void)studio_step(doing->studio, after, STEP_STRICT, doing->lang);
    }
    json_decref(days);
    json_decref(before);
}

static void put_dates(struct maker *maker, const json_t *value)
{
    const struct thing *thing = &maker->place.thing;
    day_number today = studio_today(maker->studio);
    day_number from = json_day(json_object_get(copy_holder(maker->studio->copy, thing), "from"));
    bool is_list = maker->key.type == VALUE_LIST, is_end = strstr(thing->key, "until") != NULL;
    struct days days = {.shown = json_day(value) != 0 ? json_day(value) : from,
                        .least = today,
                        .chosen = value,
                        .deed = {.run = is_list ? toggle_day : choose_day}};
    int64_t year = 0;
    if (thing_kind(thing) == CONTENT_CALENDAR && str_to_int(thing->id, 1970, 9998, &year)) {
        days.least = day_of_date((struct date){(int32_t)year, 1, 1});
        days.most = day_of_date((struct date){(int32_t)year + 1, 1, 1}) - 1 + (is_end ? 31 : 0);
        days.shown = days.shown == 0 && today <= days.most ? today : days.shown;
    }
    days.least = is_end && from > days.least ? from : days.least;
    if (year == 0 && !is_list) {
        day_number start = days.least;
        maker_put_day_tool(maker, &days, "today", MSG_DAY_TODAY, today);
        maker_put_day_tool(maker, &days, "tomorrow", MSG_DAY_TOMORROW, today + 1);
        if (is_end) {
            maker_put_day_tool(maker, &days, "week", MSG_STUDIO_FOR_WEEK, start + 6);
            maker_put_day_tool(maker, &days, "month", MSG_STUDIO_FOR_MONTH, start + 29);
        }
    }
    if (!is_list && !maker->key.is_required) {
        maker_put(maker,
                  (struct outline_part){.kind = OUTLINE_TOOL,
                                        .id = "none",
                                        .label = words_of_value(&maker->wording, thing, NULL),
                                        .deed = DEED(maker, .run = choose_day)});
    }
    maker_put_days(maker, &days);
    if (is_list) {
        maker_put_publish(maker);
    }
}

/* ---- the pages ---- */

static bool make_key(struct maker *maker)
{
    const struct thing *thing = &maker->place.thing;
    struct thing holder = thing_of_holder(thing);
    const struct content_key *key = &maker->key;
    if (!thing_find_key(maker->studio->features, thing, &maker->key) || !maker_may(maker, thing) ||
        key->type == VALUE_FLAG || key->item_type == VALUE_OBJECT) {
        return false;
    }
    json_t *value = copy_get(maker->studio->copy, thing);
    maker->page.title = TF(maker, MSG_STUDIO_KEY_OF, words_of_holder(&maker->wording, &holder),
                           content_key_label(key, maker->lang));
    maker->page.line = content_key_hint(key, maker->lang);
    maker_put_news(maker);
    if (str_equal(key->name, KEY_TARGET)) {
        tiles_put_offers(maker, value, (struct studio_deed){.run = choose_target, .thing = holder});
    } else if (key->type == VALUE_WORD) {
        put_words(maker, value);
    } else if (key->type == VALUE_ICON) {
        put_icons(maker, value);
    } else if (key->item_type == VALUE_DATE) {
        put_dates(maker, value);
    } else {
        values_put_input(maker, value);
    }
    json_decref(value);
    return true;
}

bool studio_make_key(struct maker *maker)
{
    struct thing holder = thing_of_holder(&maker->place.thing);
    bool is_only_key = thing_kind(&holder) == CONTENT_SERIES;
    maker->page.up = is_only_key ? "list/series" : path_make(maker->arena, "thing", &holder, "");
    return make_key(maker);
}

bool studio_make_quick(struct maker *maker)
{
    struct thing holder = thing_of_holder(&maker->place.thing);
    maker->page.up = home_path(maker->studio, &holder, maker->arena);
    return make_key(maker);
}

/* ---- new objects ---- */

static void write_holiday(struct doing *doing, const json_t *name)
{
    struct thing holiday = doing->place.thing;
    const json_t *year = copy_object(doing->studio->copy, holiday.kind, holiday.id);
    json_t *object = json_pack("{s:O}", "name", name);
    holiday.item = TN(doing, json_array_size(json_object_get(year, "holidays")));
    if (doing_set(doing, &holiday, object)) {
        doing_go_on(doing, &holiday, doing->page->up);
    }
    json_decref(object);
}

static void write_season(struct doing *doing, const json_t *name)
{
    seasons_make(doing, name, seasons_audience(doing->studio, doing->arena), 0, 0);
}

/* A notice or a gift. */
static void write_object(struct doing *doing, const json_t *words)
{
    char id[CONTENT_NAME_MAX + 1];
    const struct studio *studio = doing->studio;
    struct thing thing = {doing->place.thing.kind, id, "", ""};
    doing_make_id(doing, thing.kind, json_text(words, LANG_ZH), id);
    json_t *object = thing_kind(&thing) == CONTENT_NOTICE
                         ? json_pack("{s:O, s:s, s:o}", "title", words, "kind", "news", "from",
                                     json_make_day(studio_today(studio)))
                         : json_pack("{s:O, s:s}", "name", words, "icon", "gift");
    json_object_set_new(object, "id", json_string(id));
    json_object_set_new(object, "station", json_string(studio->station));
    if (doing_set(doing, &thing, object)) {
        doing_go_on(doing, &thing, path_make(doing->arena, "thing", &thing, ""));
    }
    json_decref(object);
}

bool studio_make_new(struct maker *maker)
{
    const struct thing *place = &maker->place.thing;
    enum content_kind kind = thing_kind(place);
    bool is_holiday = kind == CONTENT_CALENDAR;
    struct thing first = {place->kind, place->id, is_holiday ? "0" : "",
                          kind == CONTENT_NOTICE ? "title" : "name"};
    maker->page.title = text_word(maker->lang, "studio_new", place->kind);
    maker->page.up = kind == CONTENT_SEASON
                         ? "seasons"
                         : path_make(maker->arena, is_holiday ? "thing" : "list", place, "");
    if (maker->page.title == NULL ||
        !thing_find_key(maker->studio->features, &first, &maker->key) ||
        (is_holiday && !maker_may(maker, place))) {
        return false;
    }
    maker->page.line = content_key_hint(&maker->key, maker->lang);
    maker_put_news(maker);
    values_put_input(maker, NULL);
    maker->write = is_holiday               ? write_holiday
                   : kind == CONTENT_SEASON ? write_season
                                            : write_object;
    return true;
}
