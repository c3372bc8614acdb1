#include "features/roster/mentions.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/domain/phone.h"
#include "core/domain/request_sql.h"
#include "core/i18n/text.h"
#include "core/store/colleagues.h"
#include "core/store/internal.h"
#include "features/emergency/content.h"
#include "features/roster/card.h"
#include "features/roster/content.h"

struct finder {
    const struct mention_search *search;
    const struct catalogue *catalogue;
    struct colleagues staff;
    const struct member *member;
    const struct mention *first, **end;
};

#define SAY(finder, ...) text_fmt((finder)->search->arena, (finder)->search->lang, __VA_ARGS__)

static bool is_asked_for(const struct finder *finder, const char *station)
{
    return finder->search->station[0] == '\0' || catalogue_is_for(station, finder->search->station);
}

static void add(struct finder *finder, enum mention_kind kind, const char *label, const char *path)
{
    static const char *const words[] = {"duty",    "hotline",  "phone", "grid",
                                        "officer", "requests", "post",  "text"};
    /* An object with a rule of its own is not listed again for its text, nor a phone twice. */
    for (const struct mention *old = finder->first; old != NULL; old = old->next) {
        bool is_same_place = path != NULL && old->path != NULL && str_equal(old->path, path);
        if (old->member == finder->member->id && is_same_place &&
            (kind == MENTION_TEXT || str_equal(old->label, label))) {
            return;
        }
    }
    struct mention *one = arena_alloc(finder->search->arena, sizeof *one);
    *one = (struct mention){.kind = kind,
                            .member = finder->member->id,
                            .name = finder->member->name,
                            .label = label,
                            .line = text_word(finder->search->lang, "mention_until", words[kind]),
                            .path = path};
    *finder->end = one;
    finder->end = &one->next;
}

static const char *editor_path(const struct finder *finder, enum content_kind kind, const char *id,
                               const char *station)
{
    const struct editable_kind *editable = editable_find(kind);
    if (editable == NULL) {
        const char *at = station[0] != '\0' ? station : finder->search->station;
        return arena_printf(finder->search->arena, "/studio/%s/%s/%s/%s", at,
                            kind == CONTENT_MENU || kind == CONTENT_SEASON ? "tiles" : "thing",
                            content_kind_word(kind), id);
    }
    return arena_printf(finder->search->arena, "/content/%s/edit/%s%s%s",
                        content_kind_word(editable->kind), id,
                        station[0] != '\0' ? "?station=" : "", station);
}

/* The station's phone takes her place, which is of no use if it is her own. */
static void compare_phone(struct finder *finder, const char *of_station, const char *phone)
{
    const struct station *station = catalogue_find_station(finder->catalogue, of_station);
    char hers[PHONE_SIZE], ours[PHONE_SIZE];
    if (station == NULL || !phone_dial(phone, hers) || !phone_is_mobile(hers)) {
        return;
    }
    const char *const phones[] = {station->phone, station->night_phone, station->text_phone};
    for (size_t i = 0; i < sizeof phones / sizeof phones[0]; i++) {
        if (phone_dial(phones[i], ours) && str_equal(ours, hers)) {
            add(finder, MENTION_PHONE, SAY(finder, MSG_MENTION_PHONE, hers),
                editor_path(finder, CONTENT_STATION, station->id, station->id));
        }
    }
}

static void find_duties(struct finder *finder)
{
    const struct mention_search *search = finder->search;
    day_number today = day_of_instant(search->now);
    for (size_t i = 0; i < finder->catalogue->duties_len; i++) {
        const struct duty *duty = &finder->catalogue->duties[i];
        bool is_over =
            duty->weekday_mask == 0 && duty->dates_len > 0 &&
            instant_of_day(duty->dates[duty->dates_len - 1], 0) + duty->ends_s <= search->now;
        if (is_over || !is_asked_for(finder, duty->station) ||
            !departed_is_in_duty(&finder->staff, finder->member, duty)) {
            continue;
        }
        instant midnight = instant_of_day(today, 0);
        add(finder, MENTION_DUTY,
            SAY(finder, MSG_MENTION_DUTY, text_in(duty->name, search->lang),
                text_span(search->arena, midnight + duty->starts_s, midnight + duty->ends_s)),
            editor_path(finder, CONTENT_DUTY, duty->id, duty->station));
        compare_phone(finder, duty->station, duty->phone);
    }
}

static void find_hotlines(struct finder *finder, const struct emergency *emergency)
{
    enum lang lang = finder->search->lang;
    for (size_t r = 0; is_asked_for(finder, emergency->station) && r < emergency->responses_len;
         r++) {
        const struct response *response = &emergency->responses[r];
        for (size_t i = 0; i < response->phones_len; i++) {
            struct text name = response->phones[i].written_name;
            if (departed_is_in_text(&finder->staff, finder->member, emergency->station, name.zh)) {
                add(finder, MENTION_HOTLINE,
                    SAY(finder, MSG_MENTION_HOTLINE, text_in(response->name, lang),
                        text_in(name, lang)),
                    editor_path(finder, CONTENT_EMERGENCY, emergency->id, emergency->station));
            }
        }
    }
}

static bool has_other_officer(const struct finder *finder, const struct grid *grid)
{
    for (size_t i = 0; i < finder->staff.len; i++) {
        const struct member *other = &finder->staff.all[i];
        if (other != finder->member && other->is_active && member_has_grid(other, grid->id)) {
            return true;
        }
    }
    return false;
}

static void find_grid(struct finder *finder, const struct grid *grid)
{
    const struct mention_search *search = finder->search;
    const char *name = text_in(grid->name, search->lang);
    if (!is_asked_for(finder, grid->station)) {
        return;
    }
    if (departed_is_in_grid(&finder->staff, finder->member, grid)) {
        add(finder, MENTION_GRID,
            SAY(finder, MSG_MENTION_GRID, name, text_in(grid->written.steward, search->lang)),
            editor_path(finder, CONTENT_GRID, grid->id, grid->station));
        compare_phone(finder, grid->station, grid->written.phone);
    }
    if (member_has_grid(finder->member, grid->id) && !has_other_officer(finder, grid)) {
        add(finder, MENTION_OFFICER, SAY(finder, MSG_MENTION_OFFICER, name),
            arena_printf(search->arena, "/admin?station=%s#colleagues", grid->station));
    }
}

static void find_requests(struct finder *finder)
{
    const struct mention_search *search = finder->search;
    int64_t open =
        db_int(search->store->db, 0, "SELECT count(*) FROM request r WHERE " REQUEST_IS_WITH("?1"),
               "s", finder->member->id);
    if (open > 0) {
        add(finder, MENTION_REQUESTS,
            SAY(finder, MSG_MENTION_REQUESTS, text_number(search->arena, open)),
            arena_printf(search->arena, "/requests?who=%s", finder->member->id));
    }
}

static void find_posts(struct finder *finder, const char *station)
{
    const struct mention_search *search = finder->search;
    const struct roster *roster = catalogue_find_roster(finder->catalogue, station);
    if (roster == NULL || !is_asked_for(finder, station) ||
        !catalogue_is_for(finder->member->station, station)) {
        return;
    }
    struct roster_people people = roster_people_read(search->store, station, search->arena);
    for (size_t i = 0; i < people.n; i++) {
        const char *id = row_text(people.at[i].notes, "post");
        const struct roster_term *post = roster_find_term(roster->posts, id);
        if (str_equal(row_text(people.at[i].notes, "member"), finder->member->id)) {
            add(finder, MENTION_POST,
                SAY(finder, MSG_MENTION_POST,
                    post != NULL ? text_in(post->name, search->lang) : id),
                arena_printf(search->arena, "/ledger/roster/person/%s?station=%s", people.at[i].id,
                             station));
        }
    }
    roster_people_fini(&people);
}

static const char *name_object(const json_t *object, enum lang lang)
{
    const json_t *name = json_object_get(object, "name");
    name = name != NULL ? name : json_object_get(object, "title");
    const char *own = json_is_string(name) ? json_string_value(name)
                                           : row_text(name, lang == LANG_EN ? "en" : "zh");
    own = own[0] != '\0' ? own : row_text(name, "zh");
    return own[0] != '\0' ? own : row_text(object, "id");
}

/* A duty that is over, and a helper's badge that is retired, send nobody to her. */
static bool is_harmless(const struct finder *finder, enum content_kind kind, const json_t *object)
{
    const char *member = row_text(object, "member");
    return kind == CONTENT_DUTY ? member[0] == '\0' || str_equal(member, finder->member->id)
                                : json_is_true(json_object_get(object, "retired"));
}

static void find_texts(struct finder *finder)
{
    const struct mention_search *search = finder->search;
    struct query *query =
        db_query(search->store->db,
                 "SELECT kind, id, body FROM content WHERE instr(body, ?1) > 0 ORDER BY kind, id",
                 "s", finder->member->name);
    while (query_next(query)) {
        int kind = content_kind_parse(query_text(query, 0));
        json_t *object = json_loads(query_text(query, 2), 0, NULL);
        const char *id = query_text(query, 1);
        const char *station = kind == CONTENT_STATION ? id : row_text(object, "station");
        if (kind >= 0 && is_asked_for(finder, station) &&
            !is_harmless(finder, (enum content_kind)kind, object) &&
            departed_is_in_text(&finder->staff, finder->member, station, query_text(query, 2))) {
            const char *word = text_word(search->lang, "file_kind", query_text(query, 0));
            add(finder, MENTION_TEXT,
                SAY(finder, MSG_MENTION_TEXT, word != NULL ? word : query_text(query, 0),
                    name_object(object, search->lang)),
                editor_path(finder, (enum content_kind)kind, id, station));
        }
        json_decref(object);
    }
}

static void find_all(struct finder *finder)
{
    const struct catalogue *catalogue = finder->catalogue;
    find_duties(finder);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_EMERGENCY); i++) {
        find_hotlines(finder, &catalogue_emergencies(catalogue)[i]);
    }
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        find_grid(finder, &catalogue->grids[i]);
    }
    find_requests(finder);
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        find_posts(finder, catalogue->stations[i].id);
    }
    find_texts(finder);
}

/* `id` NULL: everybody who has left. The catalogue is not read anew, because callers hold it. */
static const struct mention *list(const struct mention_search *search, const char *id)
{
    struct finder finder = {.search = search,
                            .catalogue = store_catalogue_locked(search->store),
                            .staff = colleagues_read(search->store, search->arena)};
    finder.end = &finder.first;
    for (size_t i = 0; i < finder.staff.len; i++) {
        finder.member = &finder.staff.all[i];
        if (id != NULL ? str_equal(finder.member->id, id) : !finder.member->is_active) {
            find_all(&finder);
        }
    }
    return finder.first;
}

const struct mention *mentions_list(const struct mention_search *search, const char *member)
{
    return list(search, member);
}

const struct mention *mentions_list_departed(const struct mention_search *search)
{
    return list(search, NULL);
}
