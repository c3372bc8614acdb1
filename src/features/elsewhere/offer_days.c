#include "features/elsewhere/offer_days.h"

#include <string.h>

#include "core/content/catalogue/rhythm_words.h"
#include "core/i18n/msg/hours.h"

constexpr size_t NAMED_DATES_MAX = 4;

static const char *join(struct arena *arena, enum lang lang, const char *first, const char *second)
{
    if (first[0] == '\0' || second[0] == '\0') {
        return first[0] != '\0' ? first : second;
    }
    return text_fmt(arena, lang, MSG_HOURS_JOIN_KINDS, first, second);
}

/* Returns the dates and their hours as text. Of a long list, only the first dates and the last one
 * are named. */
static const char *say_dates(const struct elsewhere_date *dates, size_t n, enum lang lang,
                             struct arena *arena)
{
    const char *words = "";
    for (size_t i = 0; i < n && i < NAMED_DATES_MAX; i++) {
        words =
            join(arena, lang, words,
                 text_fmt(arena, lang, MSG_RHYTHM_HOURS,
                          text_day(arena, lang, instant_of_day(dates[i].day, 0)), dates[i].hours));
    }
    return n <= NAMED_DATES_MAX
               ? words
               : text_fmt(arena, lang, MSG_RHYTHM_UNTIL, arena_printf(arena, "%s\u2026", words),
                          text_date_year(arena, lang, instant_of_day(dates[n - 1].day, 0)));
}

const char *offer_days_say(const struct elsewhere_offer *offer, instant now, enum lang lang,
                           struct arena *arena)
{
    const char *when = text_is_empty(offer->facts.when) ? "" : text_in(offer->facts.when, lang);
    for (size_t i = 0; i < offer->dates_len; i++) {
        if (offer->dates[i].day >= day_of_instant(now)) {
            return join(arena, lang, say_dates(&offer->dates[i], offer->dates_len - i, lang, arena),
                        when);
        }
    }
    return when;
}

static void add_dates(const struct catalogue *catalogue, const struct bookable *bookable,
                      day_number today, struct arena *arena, struct elsewhere_offer *offer)
{
    const struct recurrence *recurrence = &bookable->recurrence;
    size_t most = recurrence->dates_len + recurrence->also_len;
    day_number *days = arena_array(arena, most + 1, sizeof *days), last = today;
    if (recurrence->dates_len > 0) {
        last = recurrence->dates[recurrence->dates_len - 1];
    }
    if (recurrence->also_len > 0 && recurrence->also[recurrence->also_len - 1] > last) {
        last = recurrence->also[recurrence->also_len - 1];
    }
    size_t n = recurrence_days(recurrence, &catalogue->calendar, today, last, days, most);
    struct elsewhere_date *dates = arena_array(arena, n, sizeof *dates);
    for (size_t i = 0; i < n; i++) {
        dates[i] = (struct elsewhere_date){
            .day = days[i],
            .hours = rhythm_say_hours(arena, session_find_hours(bookable, days[i]))};
    }
    offer->dates = dates;
    offer->dates_len = n;
}

static const char *add_first_day(const struct calendar *calendar, const struct bookable *bookable,
                                 const char *when, enum lang lang, struct arena *arena)
{
    day_number day = rhythm_find_first_day(calendar, &bookable->recurrence);
    const char *first = text_date(arena, lang, instant_of_day(day, 0));
    const char *words =
        when[0] != '\0' ? when : text_in(rhythm_say(arena, calendar, bookable), lang);
    /* The usual sentence already names the first day if the event has a last day, so avoid saying
     * it twice. */
    bool is_told = strstr(words, text_fmt(arena, lang, MSG_RHYTHM_FROM, "", first)) != nullptr;
    return is_told ? words : text_fmt(arena, lang, MSG_RHYTHM_FROM, words, first);
}

void offer_days_add(const struct catalogue *catalogue, const struct series *series, instant now,
                    struct arena *arena, struct elsewhere_offer *offer)
{
    const struct bookable *bookable = &series->bookable;
    day_number today = day_of_instant(now);
    if (bookable->recurrence.kind == RECUR_DATES) {
        add_dates(catalogue, bookable, today, arena, offer);
    } else if (bookable->recurrence.from > today) {
        const struct text when = offer->facts.when;
        const char *words[LANG_COUNT];
        for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
            words[lang] =
                add_first_day(&catalogue->calendar, bookable,
                              text_is_empty(when) ? "" : text_in(when, lang), lang, arena);
        }
        offer->facts.when = (struct text){.zh = words[LANG_ZH], .en = words[LANG_EN]};
    }
}
