/* Seasons: menus that are kept by name, and stand in for the usual one on their days. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/phrase.h"
#include "features/studio/home_draft.h"
#include "features/studio/pages.h"

const char *seasons_audience(const struct studio *studio, struct arena *arena)
{
    const char *path =
        studio->menu[0] != '\0' ? studio->menu : studio_path_of(studio, VISITOR_RESIDENT, arena);
    struct thing menu = place_of_path(path, arena).thing;
    const json_t *object = copy_holder(studio->copy, &menu);
    json_t *menus = copy_list(studio->copy, "menu");
    const char *audience = arena_strdup(
        arena, json_word(object != NULL ? object : json_array_get(menus, 0), "audience"));
    json_decref(menus);
    return audience;
}

/* The latest of that name for this audience; NULL: there was none. */
static const json_t *find_named(const json_t *copy, const char *name, const char *audience)
{
    json_t *seasons = copy_list(copy, "season");
    const json_t *found = NULL;
    for (size_t i = 0; i < json_array_size(seasons); i++) {
        const json_t *season = json_array_get(seasons, i);
        if (str_equal(json_text(json_object_get(season, "name"), LANG_ZH), name) &&
            str_equal(json_word(season, "audience"), audience) &&
            strcmp(json_word(season, "from"), json_word(found, "from")) >= 0) {
            found = season;
        }
    }
    json_decref(seasons);
    return found;
}

/* A tile's own days go along with its season's. */
static void shift_tiles(json_t *tiles, day_number by)
{
    static const char *const keys[] = {"from", "until"};
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        for (size_t k = 0; k < 2; k++) {
            json_t *tile = json_array_get(tiles, i);
            day_number day = json_day(json_object_get(tile, keys[k]));
            json_object_del(tile, keys[k]);
            if (day != 0 && by != 0) {
                json_object_set_new(tile, keys[k], json_make_day(day + by));
            }
        }
    }
}

void seasons_make(struct doing *doing, const json_t *name, const char *audience, day_number first,
                  day_number last)
{
    char id[CONTENT_NAME_MAX + 1];
    const json_t *copy = doing->studio->copy;
    const json_t *former = find_named(copy, json_text(name, LANG_ZH), audience);
    const json_t *source = former != NULL ? former : copy_menu(copy, audience);
    json_t *future = plans_foresee(doing->studio, first, last);
    const json_t *lasting =
        copy_object(future, former != NULL ? "season" : "menu", json_word(source, "id"));
    json_t *season = json_deep_copy(lasting != NULL ? lasting : source);
    json_decref(future);
    struct thing thing = {"season", id, "", ""}, beside = thing_of_object(&doing->place.thing);
    const json_t *greeting = json_object_get(copy_holder(copy, &beside), "greeting"); /* a twin's */
    day_number former_first = json_day(json_object_get(former, "from"));
    doing_make_id(doing, thing.kind, audience, id);
    shift_tiles(former != NULL ? json_object_get(season, KEY_ORDER) : NULL,
                first != 0 && former_first != 0 ? first - former_first : 0);
    json_object_set_new(season, "id", json_string(id));
    json_object_set_new(season, "name", json_deep_copy(name));
    if (greeting != NULL && former == NULL) {
        json_object_set_new(season, "greeting", json_deep_copy(greeting));
    }
    json_object_del(season, "order");
    json_object_del(season, "from");
    json_object_del(season, "until");
    if (first != 0) {
        json_object_set_new(season, "from", json_make_day(first));
        json_object_set_new(season, "until", json_make_day(last));
    }
    if (doing_set(doing, &thing, season)) {
        doing_go_on(doing, &thing, path_make(doing->arena, "tiles", &thing, ""));
        if (first != 0 && doing->studio->problems[doing->lang].errors == 0) {
            studio_say(
                doing->studio, OUTLINE_GOOD,
                T(doing, former != NULL ? MSG_STUDIO_SEASON_COPIED : MSG_STUDIO_SEASON_MADE));
        }
    }
    json_decref(season);
}

/* ---- when ---- */

/* The next holiday of that name that is not over on the day given; false: the calendar has none. */
static bool find_feast(const struct studio *studio, const char *name, day_number day,
                       struct day_span *out)
{
    for (size_t i = 0; i < studio->catalogue.feasts_len; i++) {
        const struct feast *feast = &studio->catalogue.feasts[i];
        if (str_equal(feast->name.zh, name) && feast->last >= day) {
            *out = (struct day_span){feast->first, feast->last};
            return true;
        }
    }
    return false;
}

static day_number year_later(day_number day)
{
    struct date date = date_of_day(day);
    return day_of_date((struct date){date.year + 1, date.month, 1}) + date.day - 1;
}

enum ready { READY_FESTIVAL, READY_SCHOOL, READY_SUMMER, READY_COUNT };

static enum msg name_of_ready(enum ready ready)
{
    return ready == READY_FESTIVAL ? MSG_STUDIO_FESTIVAL
           : ready == READY_SCHOOL ? MSG_STUDIO_SCHOOL
                                   : MSG_STUDIO_SUMMER;
}

/* first 0: nothing says when. */
static struct day_span days_of_ready(const struct studio *studio, enum ready ready)
{
    enum { BEFORE_SCHOOL = 3, INTO_SCHOOL = 13 };
    const struct calendar *calendar = &studio->catalogue.calendar;
    day_number today = studio_today(studio);
    struct day_span span = {0, 0};
    if (ready == READY_FESTIVAL) {
        (void)find_feast(studio, phrase_get(LANG_ZH, MSG_STUDIO_FESTIVAL), today, &span);
    }
    for (size_t i = calendar->terms_len; ready == READY_SCHOOL && i-- > 0;) {
        if (calendar->terms[i].first + INTO_SCHOOL >= today) {
            span = (struct day_span){calendar->terms[i].first - BEFORE_SCHOOL,
                                     calendar->terms[i].first + INTO_SCHOOL};
        }
    }
    if (ready == READY_SUMMER) {
        struct date date = date_of_day(today);
        int32_t year = date.year + (date.month > 8);
        span = (struct day_span){day_of_date((struct date){year, 7, 1}),
                                 day_of_date((struct date){year, 8, 31})};
    }
    return span;
}

static void make_ready(struct doing *doing, const struct studio_deed *deed)
{
    enum msg msg = name_of_ready((enum ready)deed->number);
    struct day_span span = days_of_ready(doing->studio, (enum ready)deed->number);
    json_t *name = json_make_text(phrase_get(LANG_ZH, msg), phrase_get(LANG_EN, msg));
    seasons_make(doing, name, deed->word, span.first, span.last);
    json_decref(name);
}

/* Around its holiday as it was, which may go by the moon; where the calendar knows that one and not
 * the next, the days are asked for. */
static void make_next_year(struct doing *doing, const struct studio_deed *deed)
{
    const json_t *season = copy_holder(doing->studio->copy, &deed->thing);
    json_t *name = json_deep_copy(json_object_get(season, "name"));
    day_number first = json_day(json_object_get(season, "from")),
               last = json_day(json_object_get(season, "until"));
    day_number by = year_later(first) - first;
    struct day_span then, next;
    if (find_feast(doing->studio, json_text(name, LANG_ZH), first, &then) && then.first <= last) {
        by = find_feast(doing->studio, json_text(name, LANG_ZH), then.last + 1, &next)
                 ? next.first - then.first
                 : 0;
    }
    seasons_make(doing, name, deed->word, by != 0 ? first + by : 0, last + by);
    json_decref(name);
}

void seasons_put_next_year(struct maker *maker)
{
    struct thing thing = thing_of_object(&maker->place.thing);
    const json_t *season = copy_holder(maker->studio->copy, &thing);
    const char *audience = json_word(season, "audience");
    if (json_day(json_object_get(season, "from")) != 0 &&
        json_day(json_object_get(season, "until")) != 0 &&
        find_named(maker->studio->copy, json_text(json_object_get(season, "name"), LANG_ZH),
                   audience) == season) {
        maker_put(maker, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "next-year",
                                               .label = T(maker, MSG_STUDIO_NEXT_YEAR),
                                               .icon = "plus",
                                               .deed = DEED(maker, .run = make_next_year,
                                                            .thing = thing, .word = audience)});
    }
}

/* ---- in the review ---- */

static bool is_new_season(const struct edit *edit)
{
    return thing_kind(&edit->thing) == CONTENT_SEASON && edit->was == NULL &&
           edit->thing.item[0] == '\0' && edit->thing.key[0] == '\0';
}

void seasons_put_edits(struct maker *maker, const struct edit *season)
{
    const json_t *copy = maker->studio->copy;
    const json_t *usual = copy_menu(copy, json_word(season->now, "audience"));
    if (!is_new_season(season) || usual == NULL) {
        return;
    }
    json_t *before = json_copy((json_t *)copy), *plain = json_copy((json_t *)season->now);
    json_object_set(plain, KEY_ORDER, json_object_get(usual, KEY_ORDER));
    json_object_del(plain, "greeting");
    json_object_set(plain, "greeting", json_object_get(usual, "greeting"));
    (void)copy_set(before, &season->thing, plain);
    json_t *edits = edits_between(maker->studio->features, before, copy);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (edits_tell_of(edits, &edit)) {
            maker_put_edit(maker, &edit);
        }
    }
    json_decref(edits);
    json_decref(plain);
    json_decref(before);
}

void seasons_put_others(struct maker *maker)
{
#define WORD(name, word) word,
    static const char *const audiences[] = {VISITOR_LIST(WORD)};
#undef WORD
    const struct studio *studio = maker->studio;
    const char *others[VISITOR_COUNT];
    day_number first = 0;
    size_t n = 0;
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        first = is_new_season(&edit) ? json_day(json_object_get(edit.now, "from")) : first;
    }
    for (int visitor = 0; first != 0 && visitor < VISITOR_COUNT; visitor++) {
        const struct menu *menu = catalogue_menu_of_day(&studio->catalogue, studio->station,
                                                        (enum visitor)visitor, first);
        if (menu != NULL && menu->from == 0) {
            others[n++] = text_word(maker->lang, "visitor", audiences[visitor]);
        }
    }
    if (first != 0) {
        maker_put_note(
            maker, OUTLINE_INFO, T(maker, MSG_STUDIO_SEASON_WAITS),
            n > 0 ? TF(maker, MSG_STUDIO_NO_TWIN, text_join(maker->arena, maker->lang, others, n))
                  : NULL);
    }
}

/* ---- the pages ---- */

static void put_ready(struct maker *maker, enum ready ready, const char *audience)
{
    enum msg name = name_of_ready(ready);
    const json_t *former = find_named(maker->studio->copy, phrase_get(LANG_ZH, name), audience);
    struct day_span span = days_of_ready(maker->studio, ready);
    if (former != NULL &&
        json_day(json_object_get(former, "until")) >= studio_today(maker->studio)) {
        return; /* it is there */
    }
    const char *when = span.first != 0
                           ? TF(maker, MSG_EDIT_SPAN, words_of_day(&maker->wording, span.first),
                                words_of_day(&maker->wording, span.last))
                           : T(maker, MSG_STUDIO_DAYS_ASKED);
    maker_put(maker,
              (struct outline_part){
                  .kind = OUTLINE_ROW,
                  .id = FORMAT(maker, "ready.%d", (int)ready + 1),
                  .icon = "plus",
                  .label = TF(maker, former != NULL ? MSG_STUDIO_LIKE_LAST : MSG_STUDIO_LIKE_USUAL,
                              T(maker, name)),
                  .line = when,
                  .deed = DEED(maker, .run = make_ready, .word = audience, .number = (int)ready)});
}

bool studio_make_seasons(struct maker *maker)
{
    const char *audience = seasons_audience(maker->studio, maker->arena);
    const char *whom = text_word(maker->lang, "visitor", audience);
    struct thing usual = {"menu", json_word(copy_menu(maker->studio->copy, audience), "id"), "",
                          ""};
    if (whom == NULL) {
        return false;
    }
    json_t *seasons = copy_list(maker->studio->copy, "season");
    maker->page.up =
        maker->studio->was_daily ? "daily" : home_path(maker->studio, &usual, maker->arena);
    maker->page.title = T(maker, MSG_STUDIO_SEASONS);
    maker->page.line = T(maker, MSG_STUDIO_SEASONS_LINE);
    maker_put_travel(maker);
    maker_put_news(maker);
    for (size_t i = json_array_size(seasons); i-- > 0;) {
        const json_t *season = json_array_get(seasons, i);
        struct thing thing = {"season", json_word(season, "id"), "", ""};
        maker_put(maker, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = FORMAT(maker, "season.%zu", i + 1),
                             .icon = "sun",
                             .label = words_of_object(&maker->wording, thing.kind, season),
                             .line = words_of_span(&maker->wording, season),
                             .go = path_make(maker->arena, "tiles", &thing, "")});
    }
    maker_put_heading(maker, TF(maker, MSG_STUDIO_SEASON_FOR, whom));
    for (int ready = 0; ready < READY_COUNT; ready++) {
        put_ready(maker, (enum ready)ready, audience);
    }
    maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "new",
                                           .icon = "pen",
                                           .label = T(maker, MSG_STUDIO_NEW_SEASON),
                                           .go = "new/season"});
    maker_put_publish(maker);
    json_decref(seasons);
    return true;
}

static void make_twin(struct doing *doing, const struct studio_deed *deed)
{
    const json_t *season = copy_holder(doing->studio->copy, &deed->thing);
    json_t *name = json_deep_copy(json_object_get(season, "name"));
    day_number last = json_day(json_object_get(season, "until"));
    seasons_make(doing, name, deed->word, last != 0 ? json_day(json_object_get(season, "from")) : 0,
                 last);
    json_decref(name);
}

bool studio_make_twin(struct maker *maker)
{
    struct thing thing = thing_of_object(&maker->place.thing);
    const char *audience = maker->place.thing.item,
               *whom = text_word(maker->lang, "visitor", audience);
    const json_t *season = copy_holder(maker->studio->copy, &thing);
    maker->page.up = path_make(maker->arena, "tiles", &thing, "");
    if (thing_kind(&thing) != CONTENT_SEASON || season == NULL || whom == NULL ||
        copy_menu(maker->studio->copy, audience) == NULL) {
        return false;
    }
    maker->page.title = TF(maker, MSG_EDIT_OF_SEASON,
                           json_text(json_object_get(season, "name"), maker->lang), whom);
    maker_put_news(maker);
    maker_put_note(maker, OUTLINE_INFO, TF(maker, MSG_STUDIO_NO_TWIN, whom),
                   words_of_span(&maker->wording, season));
    maker_put(maker, (struct outline_part){
                         .kind = OUTLINE_MAIN,
                         .id = "make",
                         .label = T(maker, MSG_STUDIO_MAKE_TWIN),
                         .icon = "plus",
                         .deed = DEED(maker, .run = make_twin, .thing = thing, .word = audience)});
    return true;
}
