#include "features/booking/advice.h"

#include "base/str.h"
#include "features/booking/places.h"

enum { ELSEWHERE_DAYS = 35 };

static struct verdict judge(struct store *store, const char *session, const unsigned char *contact,
                            instant now)
{
    struct application asked = {.store = store, .body = {.note = ""}, .judged_at = now};
    struct booking_facts facts;
    (void)booking_gather(&asked, session, contact, &facts);
    facts.limits = store_catalogue_locked(store)->limits;
    return booking_judge(&facts, 1, now);
}

void advice_put_limit(struct store *store, const char *session,
                      const unsigned char contact[HASH_SIZE], instant now, struct buf *out)
{
    struct session_plan plan;
    struct verdict verdict = {.reason = REASON_NONE};
    if (session_lookup(store, session, &plan) && !plan.series->is_confidential) {
        verdict = judge(store, session, contact, now);
    }
    bool is_limit =
        verdict.reason == REASON_ALREADY_BOOKED || verdict.reason == REASON_TOO_MANY_BOOKINGS;
    buf_printf(out, "{\"reason\":\"%s\",\"limit\":%d}",
               reason_word(is_limit ? verdict.reason : REASON_NONE),
               is_limit ? (int)verdict.limit : 0);
}

static void put_words(struct buf *out, const char *name, struct text text)
{
    buf_printf(out, ",\"%s\":{\"zh\":", name);
    buf_put_json(out, text.zh);
    put_text(out, "en", text.en);
    buf_putc(out, '}');
}

/* 0: none has a place. */
static instant first_free(struct store *store, const struct series *series, day_number from,
                          instant now)
{
    for (day_number day = from; day < from + ELSEWHERE_DAYS; day++) {
        char id[CONTENT_ID_SIZE];
        struct session_plan plan;
        session_id_make(series->id, day, -1, id);
        if (session_lookup(store, id, &plan) &&
            judge(store, id, NULL, now).code == VERDICT_ACCEPTED) {
            return plan.starts_at;
        }
    }
    return 0;
}

void advice_put_elsewhere(struct store *store, const char *session, instant now, struct buf *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct station *station = NULL;
    struct session_plan here;
    instant first = 0;
    bool is_known = session_lookup(store, session, &here);
    for (size_t i = 0; is_known && i < catalogue->series_len; i++) {
        const struct series *series = &catalogue->series[i];
        bool is_like = str_equal(series->name.zh, here.series->name.zh) &&
                       !str_equal(series->station, here.series->station);
        instant at = is_like ? first_free(store, series, day_of_instant(here.starts_at), now) : 0;
        if (at != 0 && (first == 0 || at < first)) {
            first = at;
            station = catalogue_find_station(catalogue, series->station);
        }
    }
    if (station == NULL) {
        buf_puts(out, "{}");
        return;
    }
    buf_printf(out, "{\"starts_at\":%lld", (long long)first);
    put_words(out, "name", station->name);
    put_words(out, "address", station->address);
    put_text(out, "phone", station->phone);
    buf_putc(out, '}');
}
