#include "core/content/catalogue/week_json.h"

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/opening_words.h"
#include "core/parse/spans.h"

bool week_read_json(const json_t *json, struct opening_week *out)
{
    bool is_read = json_is_object(json);
    out->has_shifted_as_monday = json_is_true(json_object_get(json, "shifted_as_monday"));
    for (int row = 0; row < OPENING_ROWS; row++) {
        const json_t *day = json_object_get(json, opening_row_word(row));
        for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
            const char *text = json_string_value(json_object_get(day, opening_kind_word(kind)));
            is_read =
                spans_read(text != NULL ? text : "", LANG_EN, &out->days[row][kind]) == NULL &&
                is_read;
        }
    }
    return is_read;
}

json_t *week_make_json(const struct opening_week *week)
{
    struct arena arena = {0};
    json_t *json = json_object();
    for (int row = 0; row < OPENING_ROWS; row++) {
        json_t *day = json_object();
        for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
            if (week->days[row][kind].n > 0) {
                json_object_set_new(day, opening_kind_word(kind),
                                    json_string(spans_write(&arena, &week->days[row][kind], "-")));
            }
        }
        if (json_object_size(day) > 0) {
            json_object_set(json, opening_row_word(row), day);
        }
        json_decref(day);
    }
    if (week->has_shifted_as_monday) {
        json_object_set_new(json, "shifted_as_monday", json_true());
    }
    arena_fini(&arena);
    return json;
}

/* An older kiosk refuses to edit a station whose hours are longer than this. */
static const char *say_briefly(struct arena *arena, enum lang lang, const struct opening_week *week)
{
    static const size_t most[LANG_COUNT] = {[LANG_ZH] = 72, [LANG_EN] = 186};
    const char *text = opening_say_week(arena, lang, week);
    if (utf8_count(text) > most[lang]) {
        text = opening_say_fully(arena, lang, week, OPENING_OPEN);
    }
    return utf8_count(text) > most[lang] ? text_get(lang, MSG_HOURS_VARY) : text;
}

static json_t *make_clock(int32_t second)
{
    return json_sprintf("%02d:%02d", second / HOUR_S, second % HOUR_S / MINUTE_S);
}

void week_fill_older_keys(json_t *station)
{
    struct arena arena = {0};
    struct opening_week week;
    if (!week_read_json(json_object_get(station, "week"), &week)) {
        return;
    }
    struct desk_hours desk = opening_find_desk(&week);
    if (!opening_has_any(&week, OPENING_STAFFED)) {
        desk.opens_s =
            desk.closes_s - MINUTE_S; /* They need a desk, and claim staff in its hours. */
    }
    json_object_set_new(station, "hours",
                        json_pack("{s:s, s:s}", "zh", say_briefly(&arena, LANG_ZH, &week), "en",
                                  say_briefly(&arena, LANG_EN, &week)));
    json_object_set_new(station, "desk",
                        json_pack("{s:o, s:o}", "opens", make_clock(desk.opens_s), "closes",
                                  make_clock(desk.closes_s)));
    arena_fini(&arena);
}

bool week_replaces_key(const char *shape, const char *key)
{
    return str_equal(shape, "station")
               ? str_equal(key, "hours") || str_equal(key, "desk") || str_starts(key, "desk.")
               : str_equal(shape, "escalation") && str_equal(key, "open");
}
