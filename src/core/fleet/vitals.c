#include "core/fleet/vitals.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"

enum { NAME_SIZE = sizeof "vitals." + KIOSK_ID_SIZE };

/* Beyond these no number is true, and within them none overflows what is reckoned with it. */
#define SECONDS_MAX (INT64_C(1) << 37)

enum monitor_state monitor_state_parse(const char *word)
{
    return str_equal(word, "unplugged") ? MONITOR_UNPLUGGED
           : str_equal(word, "failed")  ? MONITOR_FAILED
                                        : MONITOR_OK;
}

void vitals_put(const struct vitals *vitals, struct buf *out)
{
    buf_printf(
        out,
        "{\"version\":\"%s\",\"printer\":\"%s\",\"desk_printer\":\"%s\",\"disk_free\":%" PRId64
        ",\"clock_ahead\":%" PRId64 ",\"queue\":%" PRId64 ",\"touched_at\":%" PRId64 "%s",
        vitals->version, vitals->printer, vitals->desk_printer, vitals->disk_free,
        vitals->clock_ahead_s, vitals->queue, vitals->touched_at,
        vitals->has_voice_failed ? ",\"voice_failed\":true" : "");
    buf_puts(out, vitals->lacks_syllables ? ",\"no_syllables\":true" : "");
    buf_puts(out, vitals->has_sound_failed ? ",\"sound_failed\":true" : "");
    buf_puts(out, vitals->has_microphone_failed ? ",\"microphone_failed\":true" : "");
    buf_puts(out, vitals->has_recogniser_failed ? ",\"recogniser_failed\":true" : "");
    buf_puts(out, vitals->lacks_security_updates ? ",\"no_security_updates\":true" : "");
    buf_puts(out, vitals->is_mute ? ",\"mute\":true" : "");
    buf_puts(out, vitals->is_deaf ? ",\"deaf\":true" : "");
    buf_puts(out, vitals->recognises ? ",\"recognises\":true" : "");
    if (vitals->takes_commands) {
        buf_printf(out, ",\"commands\":true,\"paused\":%s,\"address\":\"%s\"",
                   vitals->is_paused ? "true" : "false", vitals->address);
    }
    if (vitals->crashed_at != 0) {
        buf_printf(out, ",\"crashed_at\":%" PRId64, vitals->crashed_at);
    }
    if (vitals->width_px > 0) {
        buf_printf(out, ",\"width\":%d,\"height\":%d", vitals->width_px, vitals->height_px);
    }
    if (vitals->monitor != MONITOR_OK) {
        put_text(out, "no_screen", vitals->monitor == MONITOR_UNPLUGGED ? "unplugged" : "failed");
    }
    if (vitals->platform[0] != '\0') {
        put_text(out, "platform", vitals->platform);
    }
    if (vitals->update_id[0] != '\0') {
        put_text(out, "update", vitals->update_id);
        put_text(out, "update_state", update_state_name(vitals->update_state));
    }
    buf_putc(out, '}');
}

bool vitals_copy_word(char out[VITALS_WORD_SIZE], const char *text)
{
    size_t len = strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789_.+-");
    (void)str_copy(out, VITALS_WORD_SIZE, text[len] == '\0' ? text : "");
    return out[0] != '\0';
}

static void take_word(const json_t *object, const char *name, char out[VITALS_WORD_SIZE])
{
    if (!vitals_copy_word(out, row_text(object, name))) {
        (void)str_copy(out, VITALS_WORD_SIZE, "unknown");
    }
}

static void take_update(const json_t *object, struct vitals *out)
{
    const char *id = row_text(object, "update");
    bool is_offered = update_id_is_valid(id);
    (void)vitals_copy_word(out->platform, row_text(object, "platform"));
    (void)str_copy(out->update_id, sizeof out->update_id, is_offered ? id : "");
    out->update_state =
        is_offered ? update_state_parse(row_text(object, "update_state")) : UPDATE_OFFERED;
}

static int64_t take_number(const json_t *object, const char *name, int64_t min, int64_t max,
                           int64_t otherwise)
{
    const json_t *value = json_object_get(object, name);
    int64_t n = json_integer_value(value);
    return json_is_integer(value) && n >= min && n <= max ? n : otherwise;
}

bool vitals_take(const json_t *object, struct vitals *out)
{
    if (!json_is_object(object)) {
        return false;
    }
    take_word(object, "version", out->version);
    take_word(object, "printer", out->printer);
    take_word(object, "desk_printer", out->desk_printer);
    out->disk_free = take_number(object, "disk_free", 0, INT64_MAX, -1);
    out->clock_ahead_s = take_number(object, "clock_ahead", -SECONDS_MAX, SECONDS_MAX, 0);
    out->queue = take_number(object, "queue", 0, INT32_MAX, 0);
    out->touched_at = take_number(object, "touched_at", 0, SECONDS_MAX, 0);
    out->crashed_at = take_number(object, "crashed_at", 0, SECONDS_MAX, 0);
    out->has_voice_failed = json_is_true(json_object_get(object, "voice_failed"));
    out->lacks_syllables = json_is_true(json_object_get(object, "no_syllables"));
    out->has_sound_failed = json_is_true(json_object_get(object, "sound_failed"));
    out->has_microphone_failed = json_is_true(json_object_get(object, "microphone_failed"));
    out->has_recogniser_failed = json_is_true(json_object_get(object, "recogniser_failed"));
    out->lacks_security_updates = json_is_true(json_object_get(object, "no_security_updates"));
    out->is_mute = json_is_true(json_object_get(object, "mute"));
    out->is_deaf = json_is_true(json_object_get(object, "deaf"));
    out->recognises = json_is_true(json_object_get(object, "recognises"));
    out->takes_commands = json_is_true(json_object_get(object, "commands"));
    out->is_paused = json_is_true(json_object_get(object, "paused"));
    const char *address = row_text(object, "address");
    if (address[strspn(address, "0123456789abcdef.:")] != '\0' ||
        !str_copy(out->address, sizeof out->address, address)) {
        out->address[0] = '\0';
    }
    out->width_px = (int)take_number(object, "width", SCREEN_PX_MIN, SCREEN_PX_MAX, 0);
    out->height_px = (int)take_number(object, "height", SCREEN_PX_MIN, SCREEN_PX_MAX, 0);
    out->monitor = monitor_state_parse(row_text(object, "no_screen"));
    take_update(object, out);
    return true;
}

static int disk_grade(int64_t bytes)
{
    return (bytes >= 0) + (bytes >= DISK_FULL_BYTES) + (bytes >= DISK_LOW_BYTES);
}

bool vitals_differ(const struct vitals *a, const struct vitals *b)
{
    return !str_equal(a->version, b->version) || !str_equal(a->printer, b->printer) ||
           !str_equal(a->desk_printer, b->desk_printer) ||
           disk_grade(a->disk_free) != disk_grade(b->disk_free) ||
           llabs(a->clock_ahead_s - b->clock_ahead_s) >= CLOCK_OFF_S / 2 || a->queue != b->queue ||
           a->is_paused != b->is_paused || !str_equal(a->address, b->address) ||
           a->has_voice_failed != b->has_voice_failed || a->width_px != b->width_px ||
           a->height_px != b->height_px || !str_equal(a->update_id, b->update_id) ||
           a->update_state != b->update_state || a->monitor != b->monitor ||
           a->crashed_at != b->crashed_at || a->lacks_syllables != b->lacks_syllables ||
           a->has_sound_failed != b->has_sound_failed || a->is_mute != b->is_mute ||
           a->is_deaf != b->is_deaf || a->recognises != b->recognises ||
           a->lacks_security_updates != b->lacks_security_updates ||
           a->has_microphone_failed != b->has_microphone_failed ||
           a->has_recogniser_failed != b->has_recogniser_failed;
}

static void name_of(const char *kiosk, char out[NAME_SIZE])
{
    (void)snprintf(out, NAME_SIZE, "vitals.%s", kiosk);
}

enum status vitals_keep(struct store *store, const char *kiosk, const struct vitals *vitals)
{
    char name[NAME_SIZE];
    struct buf text = {0};
    name_of(kiosk, name);
    vitals_put(vitals, &text);
    enum status status = store_meta_set(store, name, text.data);
    buf_fini(&text);
    return status;
}

bool vitals_read(struct store *store, const char *kiosk, struct vitals *out)
{
    char name[NAME_SIZE], text[META_VALUE_MAX];
    name_of(kiosk, name);
    if (!store_meta_get(store, name, text, sizeof text)) {
        return false;
    }
    json_t *object = json_loads(text, 0, NULL);
    bool is_there = vitals_take(object, out);
    json_decref(object);
    return is_there;
}
