#include "hub/web/editor/service_form.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "features/studio/object_batch.h"

bool service_form_is_wanted(const struct sheet *sheet)
{
    return sheet->kind == CONTENT_SERVICE &&
           str_equal(values_get(sheet->values, "target"), "request") &&
           str_equal(values_get(sheet->values, "ref"), SERVICE_FORM_NEW);
}

json_t *service_form_read_service(struct sheet *sheet)
{
    json_t *typed = sheet->values;
    sheet->values = json_copy(typed);
    json_object_del(sheet->values, "target");
    json_object_del(sheet->values, "ref");
    json_t *service = sheet_read(sheet);
    json_decref(sheet->values);
    sheet->values = typed;
    return service;
}

enum counter_next service_form_go_on(const struct editor_place *place, const char *service)
{
    struct editor_place form = *place;
    form.kind = CONTENT_REQUEST;
    const char *id = arena_printf(place->turn->arena, EDITOR_NEW_FOR_SERVICE "%s", service);
    return place_continue_at(place, place_link(&form, EDITOR_NEW, id));
}

/* Returns the service that this page makes a form for, or NULL. */
static const json_t *find_service(const struct editor_place *place)
{
    const struct studio *studio = place->sitting->studio;
    if (!str_starts(place->id, EDITOR_NEW_FOR_SERVICE)) {
        return nullptr;
    }
    const char *id = place->id + strlen(EDITOR_NEW_FOR_SERVICE);
    return objects_may_edit_one(studio, CONTENT_SERVICE, id)
               ? copy_object(objects_content(studio), "service", id)
               : nullptr;
}

void service_form_fill(const struct editor_place *place, struct sheet *sheet)
{
    const json_t *service = find_service(place);
    const char *keys = service != nullptr ? "name line icon whom cost" : "";
    for (const char *key; (key = key_list_next(&keys, sheet->arena)) != nullptr;) {
        sheet_fill_key(sheet, sheet->values, key, rule_find(sheet->shape, key),
                       json_object_get(service, key));
    }
    struct object_entry entry;
    if (service != nullptr &&
        objects_find(sheet->studio, CONTENT_SERVICE, json_word(service, "id"), sheet->lang,
                     sheet->arena, &entry) &&
        entry.is_shared) {
        /* The service is shared by all stations, so its form must be too. */
        values_set(sheet->values, "shared", "1");
    }
}

void service_form_put_note(const struct editor_place *place, struct html *html)
{
    const json_t *service = find_service(place);
    if (service != nullptr) {
        html_write(html, "<p class=\"form-note\">%s</p>",
                   html_say(html, MSG_EDITOR_FORM_OF_SERVICE,
                            json_text(json_object_get(service, "name"), html->lang)));
    }
}

void service_form_attach(const struct editor_place *place, json_t *content, const char *form)
{
    const json_t *service = content != nullptr ? find_service(place) : nullptr;
    if (service != nullptr) {
        const char *id = json_word(service, "id");
        json_t *target = json_string("request"), *ref = json_string(form);
        (void)copy_set(content, &(struct thing){"service", id, "", "target"}, target);
        (void)copy_set(content, &(struct thing){"service", id, "", "ref"}, ref);
        json_decref(ref);
        json_decref(target);
    }
}
