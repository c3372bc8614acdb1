#include "features/sensors/push.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"

constexpr int DEPTH_MAX = 4;
constexpr int MS_PER_S = 1000;

static const char *const format_words[] = {"onenet", "aep", "json"};

const char *sensor_format_word(enum sensor_format format)
{
    return format_words[format];
}

int sensor_format_parse(const char *word)
{
    for (int i = 0; i < SENSOR_FORMAT_COUNT; i++) {
        if (str_equal(format_words[i], word)) {
            return i;
        }
    }
    return -1;
}

/* Parses JSON leniently, so that one odd value does not lose the alarm beside it: a text may be
 * padded with NULs, and a SIM card's number has more digits than an integer holds. */
static json_t *load_json(const char *text, size_t len)
{
    json_error_t error;
    json_t *root = json_loadb(text, len, JSON_ALLOW_NUL, &error);
    return root == nullptr && json_error_code(&error) == json_error_numeric_overflow
               ? json_loadb(text, len, JSON_ALLOW_NUL | JSON_DECODE_INT_AS_REAL, nullptr)
               : root;
}

/* Returns a JSON value as text, because platforms send the same value as a number in one product
 * and as a string in the next. */
static const char *text_of(const json_t *value, struct arena *arena)
{
    if (json_is_string(value)) {
        return arena_strdup(arena, json_string_value(value));
    }
    if (json_is_integer(value)) {
        return arena_printf(arena, "%lld", (long long)json_integer_value(value));
    }
    if (json_is_real(value)) {
        /* From a million on, %g would round a timestamp or a device's numeric ID. */
        double number = json_real_value(value);
        return arena_printf(arena, number < 1e6 ? "%g" : "%.0f", number);
    }
    if (json_is_boolean(value)) {
        return json_is_true(value) ? "true" : "false";
    }
    return "";
}

static const char *field_text(const json_t *object, const char *name, struct arena *arena)
{
    return text_of(json_object_get(object, name), arena);
}

static instant field_time(const json_t *object, const char *name, int per_s, struct arena *arena)
{
    int64_t number = 0;
    return str_to_int(field_text(object, name, arena), 1, INT64_MAX, &number) ? number / per_s : 0;
}

static void add_value(struct sensor_push *push, const char *field, const char *text,
                      struct arena *arena)
{
    struct sensor_value *value = arena_alloc(arena, sizeof *value);
    *value = (struct sensor_value){arena_strdup(arena, field), text, push->values};
    push->values = value;
}

/* OneNET wraps each value as {"value": …, "time": …}. */
/* NOLINTNEXTLINE(misc-no-recursion): DEPTH_MAX limits it. */
static void add_values(struct sensor_push *push, json_t *object, int depth, struct arena *arena)
{
    const char *field = nullptr;
    json_t *value = nullptr;
    json_object_foreach(object, field, value)
    {
        json_t *wrapped = json_object_get(value, "value");
        json_t *inner = wrapped != nullptr ? wrapped : value;
        add_value(push, field, text_of(inner, arena), arena);
        if (depth < DEPTH_MAX) {
            add_values(push, inner, depth + 1, arena);
        }
    }
}

static const char *read_onenet(const json_t *root, struct arena *arena, struct sensor_push *out)
{
    const char *field = nullptr;
    json_t *value = nullptr;
    out->msg = field_text(root, "msg", arena);
    out->nonce = field_text(root, "nonce", arena);
    out->signature = field_text(root, "signature", arena);
    json_auto_t *msg = load_json(out->msg, strlen(out->msg));
    json_t *data = json_object_get(msg, "data"), *params = json_object_get(data, "params");
    bool is_object = json_is_object(msg);
    out->device = field_text(msg, "deviceName", arena);
    out->is_offline = str_equal(row_text(data, "status"), "offline");
    /* The times inside `msg` are preferred, because a retry does not change them. */
    out->at = field_time(data, "time", MS_PER_S, arena);
    json_object_foreach(params, field, value)
    {
        instant at = field_time(value, "time", MS_PER_S, arena);
        out->at = at > out->at ? at : out->at;
    }
    /* A device may set the times in `msg` by its own clock, and a wrong one must not make an alarm
     * look old. If they are missing or too early, the push's time replaces them. */
    out->pushed_at = field_time(root, "time", MS_PER_S, arena);
    out->is_undated = out->at == 0 || out->at < out->pushed_at - SENSOR_LATE_S;
    if (out->is_undated) {
        out->at = out->pushed_at;
    }
    /* The identity includes the push's id, because a device whose clock has stopped may send the
     * same `msg` for each new alarm. */
    const char *id = field_text(root, "id", arena);
    out->identity = id[0] != '\0' ? arena_printf(arena, "%s/%s", id, out->msg)
                                  : arena_printf(arena, "%lld/%s", (long long)out->at, out->msg);
    add_values(out, params, 1, arena);
    return is_object ? nullptr
                     : "msg must be a string that holds a JSON object. Turn encryption off.";
}

static void read_aep(const json_t *root, struct arena *arena, struct sensor_push *out)
{
    out->device = field_text(root, "deviceId", arena);
    out->at = field_time(root, "timestamp", MS_PER_S, arena);
    out->is_offline = str_equal(row_text(root, "messageType"), "deviceOnlineOfflineReport") &&
                      str_equal(field_text(root, "eventType", arena), "0");
    add_value(out, "serviceId", field_text(root, "serviceId", arena), arena);
    add_values(out, json_object_get(root, "payload"), 1, arena);
    add_values(out, json_object_get(root, "eventContent"), 1, arena);
}

static void read_plain(const json_t *root, struct arena *arena, struct sensor_push *out)
{
    out->device = field_text(root, "device", arena);
    out->at = field_time(root, "time", 1, arena);
    add_values(out, json_object_get(root, "values"), 1, arena);
}

const char *sensor_push_parse(enum sensor_format format, const char *body, size_t len,
                              struct arena *arena, struct sensor_push *out)
{
    const char *problem = nullptr;
    *out = (struct sensor_push){.device = "", .msg = "", .nonce = "", .signature = ""};
    json_auto_t *root = len <= SENSOR_PUSH_MAX ? load_json(body, len) : nullptr;
    if (!json_is_object(root)) {
        return "The body must be a JSON object of at most 32 kB.";
    }
    out->identity = arena_strndup(arena, body, len);
    if (format == SENSOR_ONENET) {
        problem = read_onenet(root, arena, out);
    } else if (format == SENSOR_AEP) {
        read_aep(root, arena, out);
    } else {
        read_plain(root, arena, out);
    }
    if (problem == nullptr && (out->device[0] == '\0' || strlen(out->device) >= SENSOR_CODE_SIZE)) {
        problem = "The push must name its device in at most 64 bytes.";
    }
    return problem == nullptr && out->at <= 0 ? "The push must have a time." : problem;
}

static bool is_below(const char *text, int32_t limit)
{
    char *end = nullptr;
    double number = strtod(text, &end);
    return end != text && *end == '\0' && number < limit;
}

bool sensor_push_matches(const struct sensor_push *push, const struct sensor_event *event)
{
    for (const struct sensor_value *value = push->values; value != nullptr; value = value->next) {
        if (str_equal(value->field, event->field) &&
            (event->is[0] == '\0' || str_equal(value->text, event->is)) &&
            (event->below == 0 || is_below(value->text, event->below))) {
            return true;
        }
    }
    return false;
}
