#include "features/matching/content.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/part.h"

enum { DAYS_MAX = 3650 };

/* ---- sets ---- */

bool id_set_has(const char *set, const char *id)
{
    for (const char *at = set; *at != '\0'; at += strspn(at, ".")) {
        size_t len = strcspn(at, ".");
        if (len == strlen(id) && memcmp(at, id, len) == 0) {
            return true;
        }
        at += len;
    }
    return false;
}

const char *id_set_next(struct arena *arena, const char **set)
{
    const char *at = *set + strspn(*set, ".");
    size_t len = strcspn(at, ".");
    *set = at + len;
    return len > 0 ? arena_strndup(arena, at, len) : NULL;
}

const char *id_set_with(struct arena *arena, const char *set, const char *id)
{
    return id_set_has(set, id) ? set
                               : arena_printf(arena, "%s%s%s", set, set[0] != '\0' ? "." : "", id);
}

bool id_sets_meet(struct arena *arena, const char *one, const char *other)
{
    bool do_meet = one[0] == '\0' || other[0] == '\0';
    for (const char *id; !do_meet && (id = id_set_next(arena, &one)) != NULL;) {
        do_meet = id_set_has(other, id);
    }
    return do_meet;
}

/* ---- reading ---- */

static const char *read_set(struct reader *reader, const json_t *object, const char *key)
{
    size_t n = 0;
    const char *const *ids = read_strings(reader, object, key, &n);
    const char *set = "";
    for (size_t i = 0; i < n; i++) {
        set = id_set_with(reader->arena, set, ids[i]);
    }
    return set;
}

static const struct help_form *read_forms(struct reader *reader, const json_t *row, const char *key,
                                          size_t *len)
{
    const json_t *list = read_array(reader, row, key, len);
    struct help_form *forms = arena_array(reader->arena, *len, sizeof *forms);
    for (size_t i = 0; i < *len; i++) {
        const json_t *one = json_array_get(list, i);
        forms[i].request = read_string(reader, one, "request");
        forms[i].answers = read_strings(reader, one, "answers", &forms[i].answers_len);
    }
    return forms;
}

static void read_help(struct reader *reader, const json_t *row, void *out)
{
    struct help *help = out;
    *help = (struct help){.id = read_string(reader, row, "id"),
                          .station = read_string(reader, row, "station"),
                          .icon = read_string(reader, row, "icon"),
                          .name = read_text(reader, row, "name"),
                          .request = read_string(reader, row, "request")};
    help->retired_at = json_integer_value(json_object_get(row, "retired_at"));
    help->needs = read_forms(reader, row, "needs", &help->needs_len);
    help->offered = read_forms(reader, row, "offered", &help->offered_len);
}

static void read_routes(struct reader *reader, const json_t *row, struct partner *partner)
{
    const json_t *list = read_array(reader, row, "routes", &partner->routes_len);
    struct partner_route *routes = arena_array(reader->arena, partner->routes_len, sizeof *routes);
    for (size_t i = 0; i < partner->routes_len; i++) {
        const json_t *one = json_array_get(list, i);
        routes[i] = (struct partner_route){
            .request = read_string(reader, one, "request"),
            .estates = read_set(reader, one, "estates"),
            .is_straight = read_bool(reader, one, "straight"),
            .member = read_string(reader, one, "member"),
            .answer_minutes = read_int(reader, one, "answer_minutes", 0, 0, INT32_MAX)};
    }
    partner->routes = routes;
}

static void read_partner(struct reader *reader, const json_t *row, void *out)
{
    struct partner *partner = out;
    *partner = (struct partner){.id = read_string(reader, row, "id"),
                                .station = read_string(reader, row, "station"),
                                .icon = read_string(reader, row, "icon"),
                                .phone = read_string(reader, row, "phone"),
                                .name = read_text(reader, row, "name")};
    const json_t *list = read_array(reader, row, "offers", &partner->offers_len);
    struct partner_offer *offers = arena_array(reader->arena, partner->offers_len, sizeof *offers);
    for (size_t i = 0; i < partner->offers_len; i++) {
        const json_t *one = json_array_get(list, i);
        offers[i] = (struct partner_offer){
            .id = arena_printf(reader->arena, "%s.%s", partner->id, read_string(reader, one, "id")),
            .name = read_text(reader, one, "name"),
            .kind = read_string(reader, one, "kind_of"),
            .grids = read_set(reader, one, "grids"),
            .times = read_set(reader, one, "times"),
            .is_skill = read_bool(reader, one, "skill")};
    }
    partner->offers = offers;
    partner->reader = arena_printf(reader->arena, PARTNER_READER "%s", partner->id);
    read_routes(reader, row, partner);
}

static void read_matching(struct reader *reader, const json_t *row, void *out)
{
    struct matching *matching = out;
    const json_t *jobs = json_object_get(row, "jobs");
    *matching = (struct matching){.id = read_string(reader, row, "id"),
                                  .station = read_string(reader, row, "station"),
                                  .page = read_string(reader, row, "page"),
                                  .series = read_string(reader, row, "series"),
                                  .days = read_int(reader, row, "days", 0, 1, DAYS_MAX),
                                  .jobs = {read_string(reader, jobs, "page"),
                                           read_string(reader, jobs, "request"),
                                           read_int(reader, jobs, "days", 0, 1, DAYS_MAX)}};
    const json_t *list = read_array(reader, row, "forms", &matching->forms_len);
    struct matching_form *forms = arena_array(reader->arena, matching->forms_len, sizeof *forms);
    for (size_t i = 0; i < matching->forms_len; i++) {
        forms[i] = (struct matching_form){read_string(reader, json_array_get(list, i), "request"),
                                          read_bool(reader, json_array_get(list, i), "skill")};
    }
    list = read_array(reader, row, "times", &matching->times_len);
    struct matching_time *times = arena_array(reader->arena, matching->times_len, sizeof *times);
    for (size_t i = 0; i < matching->times_len; i++) {
        const json_t *one = json_array_get(list, i);
        times[i].time = read_string(reader, one, "time");
        times[i].answers = read_strings(reader, one, "answers", &times[i].answers_len);
    }
    matching->retired_at = json_integer_value(json_object_get(row, "retired_at"));
    matching->forms = forms;
    matching->times = times;
}

/* ---- finding ---- */

const struct matching *catalogue_find_matching(const struct catalogue *catalogue,
                                               const char *station)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue_len(catalogue, CONTENT_MATCHING); i++) {
        if (str_equal(catalogue_matchings(catalogue)[i].station, station)) {
            return &catalogue_matchings(catalogue)[i];
        }
    }
    return NULL;
}

const struct help *catalogue_find_help(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue_len(catalogue, CONTENT_HELP); i++) {
        if (str_equal(catalogue_helps(catalogue)[i].id, id)) {
            return &catalogue_helps(catalogue)[i];
        }
    }
    return NULL;
}

const struct partner *catalogue_find_partner(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue_len(catalogue, CONTENT_PARTNER); i++) {
        if (str_equal(catalogue_partners(catalogue)[i].id, id)) {
            return &catalogue_partners(catalogue)[i];
        }
    }
    return NULL;
}

const struct matching *catalogue_recall_matching(const struct catalogue *catalogue,
                                                 const char *station)
{
    const struct matching *found = catalogue_find_matching(catalogue, station);
    return found == NULL && catalogue != NULL && catalogue->retired != NULL
               ? catalogue_find_matching(catalogue->retired, station)
               : found;
}

const struct help *catalogue_recall_help(const struct catalogue *catalogue, const char *id)
{
    const struct help *found = catalogue_find_help(catalogue, id);
    return found == NULL && catalogue != NULL && catalogue->retired != NULL
               ? catalogue_find_help(catalogue->retired, id)
               : found;
}

const struct partner *catalogue_recall_partner(const struct catalogue *catalogue, const char *id)
{
    const struct partner *found = catalogue_find_partner(catalogue, id);
    return found == NULL && catalogue != NULL && catalogue->retired != NULL
               ? catalogue_find_partner(catalogue->retired, id)
               : found;
}

bool partner_has_route(const struct partner *partner, const char *request)
{
    for (size_t i = 0; i < partner->routes_len; i++) {
        if (str_equal(partner->routes[i].request, request)) {
            return true;
        }
    }
    return false;
}

bool catalogue_has_needs(const struct catalogue *catalogue, const char *request)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue_len(catalogue, CONTENT_HELP); i++) {
        for (size_t k = 0; k < catalogue_helps(catalogue)[i].needs_len; k++) {
            if (str_equal(catalogue_helps(catalogue)[i].needs[k].request, request)) {
                return true;
            }
        }
    }
    return false;
}

/* The page of offers is found by the partners, and by what they offer. */
static void describe_page(const struct search_list *items, const struct page *page,
                          struct search_item *item)
{
    const struct catalogue *catalogue = items->catalogue;
    const struct matching *matching = catalogue_find_matching(catalogue, items->station);
    bool is_of_offers = matching != NULL && str_equal(matching->page, page->id);
    for (size_t i = 0; is_of_offers && i < catalogue_len(catalogue, CONTENT_PARTNER); i++) {
        const struct partner *partner = &catalogue_partners(catalogue)[i];
        if (!catalogue_is_for(partner->station, items->station)) {
            continue;
        }
        item->more = search_join(items, item->more, search_text_of(items, partner->name));
        for (size_t k = 0; k < partner->offers_len; k++) {
            item->more =
                search_join(items, item->more, search_text_of(items, partner->offers[k].name));
        }
    }
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_HELP, sizeof(struct help), read_help},
    {CONTENT_PARTNER, sizeof(struct partner), read_partner},
    {CONTENT_MATCHING, sizeof(struct matching), read_matching},
    {0},
};
const struct catalogue_part matching_catalogue = {.kinds = kinds, .describe_page = describe_page};
