#include "hub/web/editor/values.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/url.h"
#include "hub/form/form.h"

constexpr int NAME_MOST = 100;
constexpr int DECIMAL = 10;

static const char plain[] = "abcdefghijklmnopqrstuvwxyz0123456789-_.";

json_t *values_parse(const char *form, struct arena *arena)
{
    json_t *values = json_object();
    for (const char *at = form; *at != '\0'; at += *at == '&') {
        size_t len = strcspn(at, "&"), name_len = strspn(at, plain);
        if (str_starts(at, VALUES_PREFIX) && at[name_len] == '=' && name_len < NAME_MOST) {
            const char *name = arena_strndup(arena, at, name_len);
            const char *path = name + strlen(VALUES_PREFIX);
            char *text = nullptr;
            if (str_equal(path, VALUES_SEEN)) {
                text = arena_alloc(arena, len + 1);
                (void)form_take(at, name, text, len + 1);
            } else {
                text = form_take_pasted(at, name, true, arena);
            }
            values_set(values, path, text);
        }
        at += len;
    }
    return values;
}

const char *values_encode(const json_t *values, struct arena *arena)
{
    SCOPED_BUF form = {};
    const char *path = nullptr;
    const json_t *value = nullptr;
    json_object_foreach((json_t *)values, path, value)
    {
        buf_printf(&form, VALUES_PREFIX "%s=", path);
        url_put_encoded(&form, json_string_value(value), json_string_length(value), "");
        buf_putc(&form, '&');
    }
    return form.len > 0 ? arena_strdup(arena, form.data) : "";
}

const char *values_get(const json_t *values, const char *path)
{
    const char *text = json_string_value(json_object_get(values, path));
    return text != nullptr ? text : "";
}

void values_set(json_t *values, const char *path, const char *text)
{
    if (text[0] != '\0') {
        json_object_set_new(values, path, json_string(text));
    } else {
        json_object_del(values, path);
    }
}

const char *values_path(struct arena *arena, const char *path, const char *key)
{
    return path[0] != '\0' ? arena_printf(arena, "%s.%s", path, key) : key;
}

const char *values_entry(struct arena *arena, const char *list, size_t place)
{
    return arena_printf(arena, "%s.%zu", list, place);
}

bool values_is_within(const char *path, const char *top)
{
    return str_starts(path, top) && (path[strlen(top)] == '\0' || path[strlen(top)] == '.');
}

size_t values_count(const json_t *values, const char *list, size_t most, struct arena *arena)
{
    size_t n = 0;
    while (n < most && json_object_get(values, values_entry(arena, list, n)) != nullptr) {
        n++;
    }
    return n;
}

static void renumber(json_t *values, const char *list, size_t place, bool is_removed,
                     struct arena *arena)
{
    json_t *moved = json_object(), *value = nullptr;
    const char *path = nullptr;
    void *next = nullptr;
    json_object_foreach_safe(values, next, path, value)
    {
        if (!values_is_within(path, list) || str_equal(path, list)) {
            continue;
        }
        char *rest = nullptr;
        size_t from = strtoul(path + strlen(list) + 1, &rest, DECIMAL);
        if (from < place || (!is_removed && from > place + 1)) {
            continue;
        }
        if (!is_removed || from > place) {
            size_t to = from > place ? from - 1 : from + 1;
            json_object_set(moved, arena_printf(arena, "%s.%zu%s", list, to, rest), value);
        }
        json_object_del(values, path);
    }
    json_object_update(values, moved);
    json_decref(moved);
}

void values_swap(json_t *values, const char *list, size_t place, struct arena *arena)
{
    renumber(values, list, place, false, arena);
}

void values_remove(json_t *values, const char *list, size_t place, struct arena *arena)
{
    renumber(values, list, place, true, arena);
}

bool values_has_any(json_t *values, const char *path)
{
    const char *name = nullptr;
    json_t *value = nullptr;
    json_object_foreach(values, name, value)
    {
        if (values_is_within(name, path)) {
            return true;
        }
    }
    return false;
}

void values_clear(json_t *values, const char *path)
{
    const char *name = nullptr;
    json_t *value = nullptr;
    void *next = nullptr;
    json_object_foreach_safe(values, next, name, value)
    {
        if (values_is_within(name, path)) {
            json_object_del(values, name);
        }
    }
}
