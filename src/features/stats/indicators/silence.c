#include "features/stats/indicators/silence.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/name.h"
#include "core/fleet/trouble.h"
#include "core/store/ops/fleet.h"

struct search {
    struct silence_question question;
    struct arena *arena;
    struct buf silent; /* struct fleet_status */
};

/* A kiosk's last contact is the last time at which it had nothing more to send. */
static void keep_if_silent(void *ctx, const struct fleet_status *status)
{
    struct search *search = ctx;
    const struct silence_question *asked = &search->question;
    if (status->kiosk.is_active && status->last_contact != 0 &&
        (asked->station[0] == '\0' || str_equal(asked->station, status->kiosk.station)) &&
        asked->now - status->last_contact >= KIOSK_SILENT_S &&
        day_of_instant(status->last_contact) <= asked->months.last) {
        buf_append(&search->silent, status, sizeof *status);
    }
}

static const char *say_kiosk(const struct search *search, const struct fleet_status *status)
{
    const struct silence_question *asked = &search->question;
    struct arena *arena = search->arena;
    const struct station *station =
        catalogue_find_station(store_catalogue(asked->store), status->kiosk.station);
    day_number heard = day_of_instant(status->last_contact), today = day_of_instant(asked->now);
    day_number first = heard > asked->months.first ? heard : asked->months.first;
    day_number last = today < asked->months.last ? today : asked->months.last;
    const char *days = text_date(arena, asked->lang, instant_of_day(first, 0));
    if (last > first) {
        days = text_fmt(arena, asked->lang, MSG_FIGURES_DAYS, days,
                        text_date(arena, asked->lang, instant_of_day(last, 0)));
    }
    return text_fmt(arena, asked->lang, MSG_FIGURES_SILENT,
                    station != NULL ? text_in(station->name, asked->lang) : status->kiosk.station,
                    kiosk_name(asked->store, arena, asked->lang, status->kiosk.id),
                    arena_printf(arena, "%s %s",
                                 text_date(arena, asked->lang, status->last_contact),
                                 text_clock(arena, status->last_contact)),
                    days);
}

const char *silence_say(struct silence_question question, struct arena *arena)
{
    struct search search = {question, arena, {0}};
    const char *all = NULL;
    fleet_each(question.store, keep_if_silent, &search);
    for (size_t i = 0; i < search.silent.len / sizeof(struct fleet_status); i++) {
        const char *one = say_kiosk(&search, (const struct fleet_status *)search.silent.data + i);
        all = all != NULL ? arena_printf(arena, "%s %s", all, one) : one;
    }
    buf_fini(&search.silent);
    return all;
}
