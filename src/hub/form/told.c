#include "hub/form/told.h"

#include <string.h>

#include <jansson.h>

#include "features/emergency/police_text.h"
#include "service/public/ticket.h"

/* Returns the first warning that the form attaches to an option chosen in the request. Private
 * answers are not examined. */
static struct text find_warning(const struct ticket_reading *reading, const json_t *answers)
{
    const struct request_kind *kind = reading->kind;
    struct arena *arena = reading->arena;
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        const json_t *value = json_object_get(answers, field->id);
        size_t n = json_is_array(value) ? json_array_size(value) : 1;
        for (size_t k = 0; field->class == FIELD_CLASS_OPEN && k < n; k++) {
            const char *id =
                json_string_value(json_is_array(value) ? json_array_get(value, k) : value);
            const struct option *option =
                id != nullptr ? field_find_option(field, arena_strndup(arena, id, strcspn(id, ".")))
                              : nullptr;
            if (option != nullptr && !text_is_empty(option->warning)) {
                return option->warning;
            }
        }
    }
    return (struct text){};
}

const char *told_read_warning(struct store *store, const struct ticket_reading *reading)
{
    if (reading->kind == nullptr || reading->view.closed_at != 0 ||
        !ticket_shows_programme(reading)) {
        return "";
    }
    struct query *query = db_query(
        store_db(store), "SELECT o.body FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
        "s", reading->view.ticket);
    json_auto_t *body = query_next(query) ? json_loads(query_text(query, 0), 0, nullptr) : nullptr;
    query_end(query);
    struct text warning = find_warning(reading, json_object_get(body, "fields"));
    const char *station = reading->station != nullptr ? reading->station->id : "";
    return police_text_insert(reading->arena, reading->catalogue, station,
                              text_in(warning, reading->lang));
}

const char *told_put_facts(struct html *html, const struct ticket_view *view)
{
    struct ticket_reading reading =
        public_ticket_read(html->store, view, html->lang, html->now, html->arena);
    const struct ticket_description *told = ticket_describe(&reading);
    for (const struct ticket_line *line = told->lines; line < told->lines + told->lines_n; line++) {
        html_fact(html, line->label, line->role == LINE_GUIDE ? line->value : nullptr);
    }
    return told_read_warning(html->store, &reading);
}
