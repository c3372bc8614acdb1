#include "core/content/catalogue/catalogue.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue_read.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/id_index.h"

const char *text_in(struct text text, enum lang lang)
{
    if (lang == LANG_EN && text.en != NULL && text.en[0] != '\0') {
        return text.en;
    }
    return text.zh == NULL ? "" : text.zh;
}

bool text_is_empty(struct text text)
{
    return text_in(text, LANG_ZH)[0] == '\0';
}

/* For the lists that hold some dozens of objects at most. */
#define FIND(list, len, wanted)                                                                    \
    do {                                                                                           \
        for (size_t i = 0; i < (len); i++) {                                                       \
            if (strcmp((list)[i].id, (wanted)) == 0) {                                             \
                return &(list)[i];                                                                 \
            }                                                                                      \
        }                                                                                          \
        return NULL;                                                                               \
    } while (0)

#define FIND_INDEXED(list, indexed, wanted)                                                        \
    do {                                                                                           \
        for (size_t i = 0;                                                                         \
             (i = id_index_next(catalogue, indexed, wanted, i)) < catalogue->list##_len; i++) {    \
            if (strcmp(catalogue->list[i].id, (wanted)) == 0) {                                    \
                return &catalogue->list[i];                                                        \
            }                                                                                      \
        }                                                                                          \
        return NULL;                                                                               \
    } while (0)

const struct station *catalogue_find_station(const struct catalogue *catalogue, const char *id)
{
    FIND(catalogue->stations, catalogue->stations_len, id);
}

const struct category *catalogue_find_category(const struct catalogue *catalogue, const char *id)
{
    FIND(catalogue->categories, catalogue->categories_len, id);
}

const struct service *catalogue_find_service(const struct catalogue *catalogue, const char *id)
{
    FIND_INDEXED(services, INDEXED_SERVICES, id);
}

const struct series *catalogue_find_series(const struct catalogue *catalogue, const char *id)
{
    FIND_INDEXED(series, INDEXED_SERIES, id);
}

const struct series *catalogue_find_room(const struct catalogue *catalogue, const char *id)
{
    FIND_INDEXED(rooms, INDEXED_ROOMS, id);
}

const struct series *catalogue_find_bookable(const struct catalogue *catalogue, const char *id)
{
    const struct series *series = catalogue_find_series(catalogue, id);
    return series != NULL ? series : catalogue_find_room(catalogue, id);
}

const struct request_kind *catalogue_find_request(const struct catalogue *catalogue, const char *id)
{
    FIND_INDEXED(requests, INDEXED_REQUESTS, id);
}

bool request_is_offered(const struct request_kind *kind, const char *station)
{
    for (size_t i = 0; i < kind->not_at_len; i++) {
        if (str_equal(kind->not_at[i], station)) {
            return false;
        }
    }
    return catalogue_is_for(kind->station, station);
}

const struct request_kind *catalogue_find_offered(const struct catalogue *catalogue, const char *id,
                                                  const char *station)
{
    for (size_t i = 0; id[0] != '\0' && (i = id_index_next(catalogue, INDEXED_REQUESTS, id, i)) <
                                            catalogue->requests_len;
         i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if ((str_equal(kind->id, id) || str_equal(kind->replaces, id)) &&
            request_is_offered(kind, station)) {
            return kind;
        }
    }
    return NULL;
}

struct text catalogue_programme(const struct catalogue *catalogue, bool is_request, const char *id)
{
    if (is_request) {
        const struct request_kind *kind = catalogue_find_request(catalogue, id);
        return kind != NULL ? kind->shown : (struct text){"", ""};
    }
    const struct series *series = catalogue_find_bookable(catalogue, id);
    return series != NULL ? series->shown : (struct text){"", ""};
}

/* The station's own goes before that of all. */
const struct request_kind *catalogue_find_repair(const struct catalogue *catalogue,
                                                 const char *station)
{
    const struct request_kind *found = NULL;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->is_for_amenities && request_is_offered(kind, station) &&
            (found == NULL || kind->station[0] != '\0')) {
            found = kind;
        }
    }
    return found;
}

const struct field *request_first_field(const struct request_kind *kind, enum field_kind of,
                                        enum field_class class)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        if (kind->fields[i].kind == of) {
            return kind->fields[i].class == class ? &kind->fields[i] : NULL;
        }
    }
    return NULL;
}

const struct page *catalogue_find_page(const struct catalogue *catalogue, const char *id)
{
    FIND_INDEXED(pages, INDEXED_PAGES, id);
}

const struct staff *catalogue_find_staff(const struct catalogue *catalogue, const char *id)
{
    FIND(catalogue->staff, catalogue->staff_len, id);
}

const struct staff *catalogue_find_badge(const struct catalogue *catalogue, const char *hash)
{
    for (size_t i = 0; i < catalogue->staff_len; i++) {
        if (strcmp(catalogue->staff[i].badge, hash) == 0) {
            return &catalogue->staff[i];
        }
    }
    return NULL;
}

const struct estate *catalogue_find_estate(const struct catalogue *catalogue, const char *id)
{
    FIND(catalogue->estates, catalogue->estates_len, id);
}

const struct road *catalogue_find_road(const struct catalogue *catalogue, const char *id)
{
    FIND(catalogue->roads, catalogue->roads_len, id);
}

const struct field *request_find_field(const struct request_kind *kind, const char *id)
{
    FIND(kind->fields, kind->fields_len, id);
}

const struct option *field_find_option(const struct field *field, const char *id)
{
    FIND(field->options, field->options_len, id);
}

const struct urgency *request_find_urgency(const struct request_kind *kind, const char *id)
{
    FIND(kind->urgencies, kind->urgencies_len, id);
}

bool request_find_answer(const struct request_kind *kind, const char *answer, size_t *field,
                         size_t *option)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *asked = &kind->fields[i];
        size_t len = strlen(asked->id);
        const struct option *found = strncmp(answer, asked->id, len) == 0 && answer[len] == '.'
                                         ? field_find_option(asked, answer + len + 1)
                                         : NULL;
        if (found != NULL) {
            *field = i;
            *option = (size_t)(found - asked->options);
            return true;
        }
    }
    return false;
}

const struct landmark *road_find_landmark(const struct road *road, const char *id)
{
    FIND(road->landmarks, road->landmarks_len, id);
}

const struct request_kind *catalogue_find_message(const struct catalogue *catalogue,
                                                  const char *station)
{
    const struct request_kind *found = NULL;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->is_for_messages && kind->visitors != 0 && request_is_offered(kind, station) &&
            (found == NULL || kind->station[0] != '\0')) {
            found = kind;
        }
    }
    return found;
}

const struct urgency *catalogue_promise(const struct catalogue *catalogue, const char *request,
                                        const char *urgency)
{
    const struct request_kind *kind = catalogue_find_request(catalogue, request);
    const struct urgency *found = kind ? request_find_urgency(kind, urgency) : NULL;
    return found && !request_is_discreet(catalogue, kind) ? found : NULL;
}

const struct urgency *request_pick_urgency(const struct request_kind *kind,
                                           const struct option *const *chosen, size_t n)
{
    size_t most = kind->urgencies_len - 1;
    for (size_t i = 0; i < n; i++) {
        if (chosen[i]->urgency >= 0 && (size_t)chosen[i]->urgency < most) {
            most = (size_t)chosen[i]->urgency;
        }
    }
    return &kind->urgencies[most];
}

const struct menu *catalogue_find_menu(const struct catalogue *catalogue, const char *station,
                                       enum visitor visitor)
{
    const struct menu *first = NULL;
    for (size_t i = 0; i < catalogue->menus_len; i++) {
        const struct menu *menu = &catalogue->menus[i];
        if (strcmp(menu->station, station) != 0) {
            continue;
        }
        if (menu->visitor == visitor) {
            return menu;
        }
        first = first == NULL ? menu : first;
    }
    return first;
}

const struct menu *catalogue_menu_of_day(const struct catalogue *catalogue, const char *station,
                                         enum visitor visitor, day_number day)
{
    const struct menu *usual = catalogue_find_menu(catalogue, station, visitor);
    for (size_t i = 0; usual != NULL && i < catalogue->seasons_len; i++) {
        const struct menu *season = &catalogue->seasons[i];
        if (strcmp(season->station, station) == 0 && season->visitor == usual->visitor &&
            season->from <= day && day <= season->until) {
            return season;
        }
    }
    return usual;
}

bool menu_item_is_shown(const struct menu_item *item, instant at)
{
    day_number day = day_of_instant(at);
    int32_t second = second_of_instant(at);
    bool has_opened = second >= item->opens_s, has_closed = second >= item->closes_s;
    bool is_hour =
        item->opens_s < item->closes_s ? has_opened && !has_closed : has_opened || !has_closed;
    return !item->is_hidden && is_hour && day >= item->from &&
           (item->until == 0 || day <= item->until);
}

struct text catalogue_text(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; i < catalogue->texts_len; i++) {
        if (strcmp(catalogue->texts[i].id, id) == 0) {
            return catalogue->texts[i].text;
        }
    }
    return (struct text){"", ""};
}

bool catalogue_is_for(const char *of, const char *station)
{
    return of[0] == '\0' || strcmp(of, station) == 0;
}

const struct service *catalogue_find_need(const struct catalogue *catalogue, const char *id,
                                          bool is_series)
{
    for (size_t i = 0; i < catalogue->services_len; i++) {
        for (size_t k = 0; k < catalogue->services[i].ways_len; k++) {
            const struct service_way *way = &catalogue->services[i].ways[k];
            bool is_it = !is_series && str_equal(way->service, id);
            for (size_t s = 0; is_series && s < way->series_len; s++) {
                is_it = is_it || str_equal(way->series[s], id);
            }
            if (is_it) {
                return &catalogue->services[i];
            }
        }
    }
    return NULL;
}

const char *content_kind_word(enum content_kind kind)
{
    return words_content_kind.list[kind];
}

int content_kind_parse(const char *word)
{
    return words_find(words_content_kind, word);
}

const struct request_kind *catalogue_find_jot(const struct catalogue *catalogue,
                                              const char *station)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->visitors == 0 && request_is_offered(kind, station)) {
            return kind;
        }
    }
    return NULL;
}

const struct photo *catalogue_find_photo(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue->photos_len; i++) {
        if (str_equal(catalogue->photos[i].id, id)) {
            return &catalogue->photos[i];
        }
    }
    return NULL;
}
