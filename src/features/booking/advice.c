#include "features/booking/advice.h"

#include "base/str.h"
#include "core/store/records/query.h"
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
    struct verdict verdict = judge(store, session, contact, now);
    bool is_limit =
        verdict.reason == REASON_ALREADY_BOOKED || verdict.reason == REASON_TOO_MANY_BOOKINGS;
    buf_printf(out, "{\"reason\":\"%s\",\"limit\":%d}",
               reason_word(is_limit ? verdict.reason : REASON_NONE),
               is_limit ? (int)verdict.limit : 0);
}

enum reason advice_check_contact(struct application *a, const unsigned char *contact)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    struct booking_row row;
    size_t n = query_dates(a->store, a->body.ticket, dates);
    enum reason reason = REASON_NONE;
    for (size_t i = 0; reason == REASON_NONE && i < (n > 0 ? n : 1); i++) {
        struct application date = *a;
        struct booking_facts facts;
        if (n > 0) {
            str_copy(date.body.ticket, sizeof date.body.ticket, dates[i].ticket);
        }
        if (booking_read(&date, date.body.ticket, &row) &&
            booking_gather(&date, row.session, contact, &facts)) {
            facts.limits = store_catalogue_locked(a->store)->limits;
            facts.by_staff = facts_is_by_staff(a);
            reason = booking_judge_contact(&facts, a->judged_at).reason;
        }
    }
    return reason;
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
