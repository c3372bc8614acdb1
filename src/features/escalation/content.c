#include "features/escalation/content.h"

#include "base/str.h"
#include "core/content/catalogue/part.h"

static const struct escalation defaults = {.id = "",
                                           .station = "",
                                           .lang = LANG_ZH,
                                           .head_minutes = 3,
                                           .neighbours_minutes = 3,
                                           .repeat_minutes = 10,
                                           .urgent_minutes = 4 * 60,
                                           .bundle_minutes = 2,
                                           .quiet_from_s = 21 * HOUR_S,
                                           .quiet_until_s = 8 * HOUR_S};

#define WORD_OF(name, word) word,
static const char *const news_words[] = {NEWS_KIND_LIST(WORD_OF)};
static const char *const lang_words[] = {LANG_LIST(WORD_OF)};

/* Reads a list of news kinds into a bit set. Unknown words, as from a later release, are
 * skipped. */
static uint32_t read_news(struct reader *reader, const json_t *row, const char *key)
{
    size_t len = 0;
    uint32_t set = 0;
    const char *const *words = read_strings(reader, row, key, &len);
    for (size_t i = 0; i < len; i++) {
        int kind = words_find((struct words){news_words, NEWS_KIND_COUNT}, words[i]);
        set |= kind >= 0 ? UINT32_C(1) << kind : 0;
    }
    return set;
}

static int32_t read_wait(struct reader *reader, const json_t *row, const char *key,
                         int32_t fallback)
{
    return read_int(reader, row, key, fallback, 1, ESCALATION_MINUTES_MAX);
}

static void read_escalation(struct reader *reader, const json_t *row, void *to)
{
    struct escalation *out = to;
    const json_t *quiet = json_object_get(row, "quiet"), *open = json_object_get(row, "open");
    *out = defaults;
    out->id = read_string(reader, row, "id");
    out->station = read_string(reader, row, "station");
    out->lang =
        (enum lang)read_word(reader, row, "lang", (struct words){lang_words, LANG_COUNT}, LANG_ZH);
    out->head_minutes = read_wait(reader, row, "head_minutes", out->head_minutes);
    out->neighbours_minutes = read_wait(reader, row, "neighbours_minutes", out->neighbours_minutes);
    out->repeat_minutes = read_wait(reader, row, "repeat_minutes", out->repeat_minutes);
    out->bundle_minutes = read_wait(reader, row, "bundle_minutes", out->bundle_minutes);
    out->urgent_minutes = read_int(reader, row, "urgent_minutes", out->urgent_minutes, 0,
                                   ESCALATION_URGENT_MINUTES_MAX);
    if (quiet != nullptr) {
        out->quiet_from_s = read_clock(reader, quiet, "from") % DAY_S;
        out->quiet_until_s = read_clock(reader, quiet, "until") % DAY_S;
    }
    if (open != nullptr) {
        out->has_open_hours = true;
        out->open_from_s = read_clock(reader, open, "from") % DAY_S;
        out->open_until_s = read_clock(reader, open, "until") % DAY_S;
    }
    out->muted = read_news(reader, row, "mute");
    out->texted = read_news(reader, row, "texts");
}

const struct escalation *catalogue_find_escalation(const struct catalogue *catalogue,
                                                   const char *station)
{
    for (size_t i = 0; catalogue != nullptr && i < catalogue_len(catalogue, CONTENT_ESCALATION);
         i++) {
        if (str_equal(catalogue_escalations(catalogue)[i].station, station)) {
            return &catalogue_escalations(catalogue)[i];
        }
    }
    return &defaults;
}

instant escalation_after_quiet(const struct escalation *escalation, instant at)
{
    int32_t length = (escalation->quiet_until_s - escalation->quiet_from_s + DAY_S) % DAY_S;
    int32_t passed = (second_of_instant(at) - escalation->quiet_from_s + DAY_S) % DAY_S;
    return passed < length ? at + (length - passed) : at;
}

instant escalation_after_night(const struct escalation *escalation, instant at)
{
    bool has_quiet = escalation->quiet_from_s != escalation->quiet_until_s;
    return escalation_after_quiet(has_quiet ? escalation : catalogue_find_escalation(nullptr, ""),
                                  at);
}

bool escalation_is_morning_late(const struct escalation *escalation, instant at, instant due_at)
{
    instant morning = escalation_after_quiet(escalation, at);
    instant evening = at - (second_of_instant(at) - escalation->quiet_from_s + DAY_S) % DAY_S;
    return morning > at && due_at >= evening && due_at < morning + HOUR_S;
}

bool escalation_is_due_early(const struct escalation *escalation, const struct urgency *urgency,
                             instant at, instant due_at)
{
    return escalation->urgent_minutes > 0 &&
           (urgency->term.unit == TERM_MINUTES || urgency->term.unit == TERM_HOURS) &&
           escalation_is_morning_late(escalation, at, due_at);
}

bool escalation_is_open(const struct escalation *escalation, instant at)
{
    int32_t length = (escalation->open_until_s - escalation->open_from_s + DAY_S) % DAY_S;
    int32_t passed = (second_of_instant(at) - escalation->open_from_s + DAY_S) % DAY_S;
    return escalation->has_open_hours && (length == 0 || passed < length);
}

bool escalation_is_urgent(const struct escalation *escalation, const struct urgency *urgency)
{
    const struct term *term = &urgency->term;
    /* Only limits in minutes or hours can be urgent. Limits in other units can wait until the
     * service desk opens. */
    return urgency->is_danger ||
           (term->unit == TERM_MINUTES && term->n <= escalation->urgent_minutes) ||
           (term->unit == TERM_HOURS && term->n <= escalation->urgent_minutes / 60);
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_ESCALATION, sizeof(struct escalation), read_escalation},
    {0},
};
const struct catalogue_part escalation_catalogue = {.kinds = kinds};
