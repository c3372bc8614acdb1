#include "features/stats/indicators/silence.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/name.h"
#include "core/fleet/trouble.h"
#include "core/i18n/msg/figures.h"
#include "core/store/ops/fleet.h"
#include "lib/db/db.h"

struct search {
    struct silence_question question;
    struct arena *arena;
    struct buf silent; /* an array of struct silence */
};

struct silence {
    struct fleet_status status;
    instant until;
};

/* Returns when the kiosk was taken out of service, if that was after its last contact with the hub,
 * or 0. */
static instant find_retirement(struct store *store, const struct fleet_status *status)
{
    return db_int(store_db(store), 0,
                  "SELECT a.at FROM audit a JOIN op o ON o.n = a.op"
                  " WHERE a.station = ?1 AND a.at >= ?2 AND o.kind = 'retire'"
                  " AND (o.body ->> 'kiosk') = ?3 ORDER BY a.at LIMIT 1",
                  "sis", status->kiosk.station, status->last_contact, status->kiosk.id);
}

/* Records the kiosk if it may hold records of the requested months that the hub lacks. Its last
 * contact is the last time at which it had nothing more to send. A kiosk that was retired while out
 * of contact still holds its records up to the retirement. */
static void keep_if_silent(void *ctx, const struct fleet_status *status)
{
    struct search *search = ctx;
    const struct silence_question *asked = &search->question;
    if (status->last_contact == 0 || day_of_instant(status->last_contact) > asked->months.last ||
        (asked->station[0] != '\0' && !str_equal(asked->station, status->kiosk.station))) {
        return;
    }
    struct silence silence = {
        *status, status->kiosk.is_active ? asked->now : find_retirement(asked->store, status)};
    if (silence.until - status->last_contact >= KIOSK_SILENT_S &&
        day_of_instant(silence.until) >= asked->months.first) {
        buf_append(&search->silent, &silence, sizeof silence);
    }
}

static const char *say_kiosk(const struct search *search, const struct silence *silence)
{
    const struct silence_question *asked = &search->question;
    const struct fleet_status *status = &silence->status;
    struct arena *arena = search->arena;
    const struct station *station =
        catalogue_find_station(store_catalogue(asked->store), status->kiosk.station);
    day_number heard = day_of_instant(status->last_contact), until = day_of_instant(silence->until);
    day_number first = heard > asked->months.first ? heard : asked->months.first;
    day_number last = until < asked->months.last ? until : asked->months.last;
    const char *days = text_date(arena, asked->lang, instant_of_day(first, 0));
    if (last > first) {
        days = text_fmt(arena, asked->lang, MSG_FIGURES_DAYS, days,
                        text_date(arena, asked->lang, instant_of_day(last, 0)));
    }
    return text_fmt(
        arena, asked->lang, MSG_FIGURES_SILENT,
        station != nullptr ? text_in(station->name, asked->lang) : status->kiosk.station,
        kiosk_name(asked->store, arena, asked->lang, status->kiosk.id),
        arena_printf(arena, "%s %s", text_date(arena, asked->lang, status->last_contact),
                     text_clock(arena, status->last_contact)),
        days);
}

const char *silence_say(struct silence_question question, struct arena *arena)
{
    struct search search = {question, arena, {0}};
    const char *all = nullptr;
    fleet_each(question.store, keep_if_silent, &search);
    for (size_t i = 0; i < search.silent.len / sizeof(struct silence); i++) {
        const char *one = say_kiosk(&search, (const struct silence *)search.silent.data + i);
        all = all != nullptr ? arena_printf(arena, "%s %s", all, one) : one;
    }
    buf_fini(&search.silent);
    return all;
}
