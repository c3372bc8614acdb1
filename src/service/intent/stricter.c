#include "service/intent/stricter.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/keys.h"

/* The object's member that is an object, made when it is not there. */
static json_t *part(json_t *object, const char *name)
{
    json_t *member = json_object_get(object, name);
    if (!member) {
        member = json_object();
        json_object_set_new(object, name, member);
    }
    return member;
}

static bool move(json_t *from, json_t *person, const char *name, const char *id)
{
    json_t *value = json_object_get(from, id);
    if (!value) {
        return false;
    }
    json_object_set(part(person, name), id, value);
    json_object_del(from, id);
    return true;
}

static bool put(const json_t *object, char *out, size_t size)
{
    char *text = json_dumps(object, JSON_COMPACT);
    bool fits = text && str_copy(out, size, text);
    if (text) {
        keys_wipe(text, strlen(text));
    }
    free(text);
    return fits;
}

static json_t *parse(const char *text, const char *otherwise)
{
    return json_loads(text[0] != '\0' ? text : otherwise, 0, NULL);
}

enum status intent_seal_more(const struct catalogue *catalogue, const struct intent *intent,
                             struct intent **out)
{
    const struct request_kind *kind =
        catalogue ? catalogue_find_request(catalogue, intent->file.request) : NULL;
    json_t *fields = parse(intent->file.fields, "{}");
    json_t *shown = parse(intent->file.shown, "{}");
    json_t *person = parse(intent->person.json, "{\"name\":\"\",\"phone\":\"\"}");
    bool has_moved = false;
    enum status status = OK;
    *out = NULL;
    for (size_t i = 0; kind && i < kind->fields_len; i++) {
        const char *id = kind->fields[i].id;
        if (kind->fields[i].class == FIELD_CLASS_PERSONAL) {
            has_moved = move(fields, person, "fields", id) || has_moved;
            has_moved = move(shown, person, "shown", id) || has_moved;
        }
    }
    if (has_moved) {
        struct intent *own = xalloc(sizeof *own);
        *own = *intent;
        own->file.spot[0] = own->file.what[0] = '\0'; /* they repeat answers */
        if (intent->person.json[0] == '\0') {
            own->person.erase_days = kind->contact.erase_days;
        }
        status = put(fields, own->file.fields, sizeof own->file.fields) &&
                         put(shown, own->file.shown, sizeof own->file.shown) &&
                         put(person, own->person.json, sizeof own->person.json)
                     ? OK
                     : ERR_LIMIT;
        *out = own;
    }
    json_decref(fields);
    json_decref(shown);
    json_decref(person);
    return status;
}
