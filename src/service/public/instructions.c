#include "service/public/instructions.h"

#include <string.h>

#include <jansson.h>

#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/text.h"
#include "lib/db/db.h"

struct instructions instructions_for_booking(const struct catalogue *catalogue,
                                             const struct series *series, const char *session)
{
    series = timetable_series_of(catalogue, series, session);
    if (series == NULL || series->is_confidential) {
        return (struct instructions){0};
    }
    return (struct instructions){.where = catalogue_session_where(catalogue, series, session),
                                 .bring = series->facts.bring,
                                 .cost = series->facts.cost};
}

struct instructions instructions_for_request(const struct catalogue *catalogue,
                                             const struct request_kind *kind)
{
    if (kind == NULL || request_is_discreet(catalogue, kind)) {
        return (struct instructions){0};
    }
    return (struct instructions){.where = kind->facts.where,
                                 .who = kind->facts.who,
                                 .bring = kind->facts.bring,
                                 .cost = kind->facts.cost};
}

/* Returns the first warning of an answer that anybody may read. */
static struct text find_warning(const struct request_kind *kind, const json_t *answers,
                                struct arena *arena)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        const json_t *value = json_object_get(answers, field->id);
        size_t n = json_is_array(value) ? json_array_size(value) : 1;
        for (size_t k = 0; field->class == FIELD_CLASS_OPEN && k < n; k++) {
            const char *id =
                json_string_value(json_is_array(value) ? json_array_get(value, k) : value);
            const struct option *option =
                id != NULL ? field_find_option(field, arena_strndup(arena, id, strcspn(id, ".")))
                           : NULL;
            if (option != NULL && !text_is_empty(option->warning)) {
                return option->warning;
            }
        }
    }
    return (struct text){0};
}

struct instructions instructions_read(struct store *store, const struct ticket_view *view,
                                      struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(store);
    if (!view->is_request) {
        return instructions_for_booking(
            catalogue, catalogue_find_bookable(catalogue, view->programme), view->session);
    }
    const struct request_kind *kind = catalogue_find_request(catalogue, view->programme);
    struct instructions told = instructions_for_request(catalogue, kind);
    if (kind != NULL && view->closed_at == 0 && !request_is_discreet(catalogue, kind)) {
        struct query *query =
            db_query(store_db(store),
                     "SELECT o.body FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                     "s", view->ticket);
        json_t *body = query_next(query) ? json_loads(query_text(query, 0), 0, NULL) : NULL;
        query_end(query);
        told.warning = find_warning(kind, json_object_get(body, "fields"), arena);
        json_decref(body);
    }
    return told;
}

const char *instructions_say_arrival(struct arena *arena, enum lang lang,
                                     const struct series *series, instant at)
{
    int32_t minutes = series->bookable.capacity > 1 ? series->bookable.no_show_minutes : 0;
    return !series->bookable.has_check_in ? NULL
           : minutes == 0                 ? text_get(lang, MSG_BOOKED_CHECK_IN)
           : at == 0
               ? text_fmt(arena, lang, MSG_BOOKED_CHECK_IN_WITHIN, text_number(arena, minutes))
               : text_fmt(arena, lang, MSG_BOOKED_CHECK_IN_BY,
                          text_clock(arena, at + (instant)minutes * MINUTE_S));
}
