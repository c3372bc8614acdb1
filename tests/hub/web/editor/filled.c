#include "hub/web/editor/filled.h"

#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"

static const char *unescape(const char *at, size_t len, struct arena *arena)
{
    static const char *const entities[][2] = {
        {"&amp;", "&"}, {"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&#39;", "'"}};
    char *text = arena_alloc(arena, len + 1), *out = text;
    for (const char *end = at + len; at < end; at++, out++) {
        *out = *at;
        for (size_t i = 0; *at == '&' && i < sizeof entities / sizeof entities[0]; i++) {
            if (str_starts(at, entities[i][0])) {
                *out = entities[i][1][0];
                at += strlen(entities[i][0]) - 1;
            }
        }
    }
    *out = '\0';
    return text;
}

static const char *attribute(const char *tag, const char *name, struct arena *arena)
{
    const char *begin = arena_printf(arena, " %s=\"", name), *at = strstr(tag, begin);
    at = at != nullptr ? at + strlen(begin) : "";
    return unescape(at, strcspn(at, "\""), arena);
}

/* Returns whether a browser would send this checkbox: it is checked and not disabled. */
static bool is_ticked(const char *tag)
{
    return strstr(tag, " checked") != nullptr && strstr(tag, " disabled") == nullptr;
}

json_t *filled_read(const char *html, struct arena *arena)
{
    json_t *fields = json_object();
    const char *select = "";
    for (const char *at = html; (at = strchr(at, '<')) != nullptr && !str_starts(at, "</form>");
         at++) {
        if (!str_starts(at, "<input") && !str_starts(at, "<option") && !str_starts(at, "<select") &&
            !str_starts(at, "<textarea")) {
            continue;
        }
        const char *tag = arena_strndup(arena, at, strcspn(at, ">") + 1);
        const char *name = attribute(tag, "name", arena), *value = attribute(tag, "value", arena);
        const char *type = attribute(tag, "type", arena), *inside = at + strlen(tag);
        bool is_tick = str_equal(type, "radio") || str_equal(type, "checkbox");
        if (str_starts(tag, "<select")) {
            select = name;
        } else if (str_starts(tag, "<option")) {
            if (json_object_get(fields, select) == nullptr ||
                strstr(tag, " selected>") != nullptr) {
                json_object_set_new(fields, select, json_string(value));
            }
        } else if (str_starts(tag, "<textarea")) {
            json_object_set_new(fields, name,
                                json_string(unescape(inside, strcspn(inside, "<"), arena)));
        } else if (str_starts(tag, "<input") && (!is_tick || is_ticked(tag))) {
            json_object_set_new(fields, name, json_string(value));
        }
    }
    return fields;
}

void filled_type(json_t *fields, const char *typed, struct arena *arena)
{
    for (const char *at = typed; *at != '\0'; at += *at == '|') {
        size_t name_len = strcspn(at, "="), len = strcspn(at, "|");
        json_object_set_new(fields, arena_strndup(arena, at, name_len),
                            json_stringn(at + name_len + 1, len - name_len - 1));
        at += len;
    }
}

const char *filled_encode(const json_t *fields, struct arena *arena)
{
    SCOPED_BUF form = {};
    const char *name = nullptr;
    json_t *value = nullptr;
    json_object_foreach((json_t *)fields, name, value)
    {
        buf_printf(&form, "%s=", name);
        for (const char *at = json_string_value(value); *at != '\0'; at++) {
            buf_printf(&form, *at == '\n' ? "%%0D%%%02X" : "%%%02X", (unsigned char)*at);
        }
        buf_putc(&form, '&');
    }
    return arena_strdup(arena, form.data);
}
