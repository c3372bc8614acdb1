#include "service/staff_api/held.h"

#include "base/str.h"
#include "core/content/catalogue/alternatives.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking_status.h"
#include "core/domain/rebook.h"
#include "core/i18n/msg/bookings.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"
#include "features/booking/advice.h"
#include "features/booking/by_phone.h"
#include "features/booking/guest.h"
#include "lib/db/rehearsal.h"
#include "service/staff_api/guests.h"

static bool is_called_off(const struct held *held)
{
    return booking_status_of(held->state) == BOOKING_STATUS_CALLED_OFF;
}

/* Of a session that was called off another date is wanted. */
static struct booking_move_facts facts_of(const struct held *held)
{
    const char *state = is_called_off(held) ? booking_state_word(BOOKING_BOOKED) : held->state;
    return booking_guest_facts(state, false, held->starts_at, held->ends_at);
}

struct held held_from(const struct catalogue *catalogue, const struct ticket_view *view)
{
    return (struct held){.catalogue = catalogue,
                         .programme = view->programme,
                         .session = view->session,
                         .state = view->state,
                         .starts_at = view->starts_at,
                         .ends_at = view->ends_at,
                         .turn_at = view->turn_at,
                         .seats = view->seats,
                         .has_clock = true};
}

struct agenda held_load_dates(const struct held *held, const struct agenda_source *source,
                              struct arena *arena)
{
    struct agenda all = agenda_next(source, held->programme, HELD_DATES_MAX, arena);
    for (size_t i = 0; i < source->catalogue->series_len; i++) {
        const char *id = source->catalogue->series[i].id;
        if (!str_equal(id, held->programme) &&
            alternatives_allow_move(source->catalogue, held->programme, id)) {
            all = agenda_join(all, agenda_next(source, id, HELD_DATES_MAX, arena), arena);
        }
    }
    all.n = all.n < HELD_DATES_MAX ? all.n : HELD_DATES_MAX;
    return all;
}

struct verdict held_judge(const struct held *held, const struct session_info *info, int32_t seats,
                          instant now)
{
    struct rebook_facts facts = {.held = facts_of(held),
                                 .held_seats = held->seats,
                                 .is_same_session = str_equal(held->session, info->id),
                                 .is_same_series = alternatives_allow_move(
                                     held->catalogue, held->programme, info->series->id),
                                 .to = info->facts};
    facts.held.has_clock = held->has_clock;
    facts.to.has_turns &=
        !facts.is_same_session; /* held_judge_party counts her own turn as free. */
    facts.to.is_there =
        !facts.is_same_session && rebook_joins_late(&facts.to, info->series->is_room, now);
    return rebook_judge(&facts, seats, now);
}

enum msg held_say_refusal(enum reason reason)
{
    return reason == REASON_CLOSED                                  ? MSG_SESSION_CLOSED
           : reason == REASON_UNKNOWN_SESSION                       ? MSG_SESSION_WITHDRAWN
           : reason == REASON_FULL || reason == REASON_NO_ALLOTMENT ? MSG_REBOOK_NO_ROOM
                                                                    : MSG_REBOOK_NOT_POSSIBLE;
}

bool held_lists(const struct held *held, const struct session_info *info, bool is_free)
{
    return !str_equal(info->id, held->session) &&
           (is_free ||
            (!info->series->is_room && (session_is_bookable(info) || info->mark == SESSION_FULL ||
                                        info->mark == SESSION_WITHDRAWN)));
}

int32_t held_party_most(const struct held *held, const struct series *series)
{
    int32_t most = series->bookable.party_max;
    return most > held->seats ? most : held->seats;
}

size_t held_list_turns(const struct held *held, const struct taken_turns *taken, instant now,
                       instant out[TURNS_MAX])
{
    const struct series *series = timetable_series_of(held->catalogue, NULL, held->session);
    if (series == NULL) {
        return 0;
    }
    const struct turn_seeker seeker = {&series->bookable,
                                       held->starts_at,
                                       held->ends_at,
                                       held->seats,
                                       held->turn_at,
                                       held->seats,
                                       now};
    size_t n = 0, all = free_turns_list(taken, &seeker, out);
    for (size_t i = 0; i < all; i++) {
        if (out[i] != held->turn_at) {
            out[n++] = out[i];
        }
    }
    return n;
}

enum reason held_judge_party(const struct held *held, const struct session_info *info,
                             const struct taken_turns *taken, int32_t seats, instant now,
                             instant times[TURNS_MAX], size_t *n)
{
    const struct turn_seeker seeker = {&info->series->bookable,
                                       held->starts_at,
                                       held->ends_at,
                                       seats,
                                       held->turn_at,
                                       held->seats,
                                       now};
    enum reason reason = held_judge(held, info, seats, now).reason;
    *n = 0;
    if (reason != REASON_NONE || taken == NULL || held->turn_at == 0 || seats <= held->seats ||
        info->series->bookable.turn_s == 0 || free_turns_include(taken, &seeker, held->turn_at)) {
        return reason;
    }
    *n = free_turns_list(taken, &seeker, times);
    return *n > 0 ? REASON_TURN_GONE : REASON_FULL;
}

size_t held_list_turns_of(const struct held *held, const struct session_info *info,
                          const struct taken_turns *taken, instant now, instant out[TURNS_MAX])
{
    const struct turn_seeker seeker = {.bookable = &info->series->bookable,
                                       .starts_at = info->starts_at,
                                       .ends_at = info->ends_at,
                                       .seats = held->seats,
                                       .now = now};
    return free_turns_list(taken, &seeker, out);
}

bool held_has_later_dates(const struct agenda *agenda)
{
    return agenda->n >= HELD_DATES_MAX && agenda->items[agenda->n - 1].mark != SESSION_NOT_YET;
}

/* ---- on web pages ---- */

static bool is_on_slip(const struct ticket_reading *reading, instant starts_at)
{
    bool is = false;
    for (size_t i = 0; i < reading->dates_n; i++) {
        is |= reading->dates[i].starts_at == starts_at &&
              !str_equal(reading->dates[i].ticket, reading->view.ticket) &&
              booking_is_current(booking_status_of(reading->dates[i].state));
    }
    return is;
}

/* A phone gets no place that is kept for the kiosk. */
static void limit_to_way(struct store *store, const struct ticket_reading *reading,
                         struct session_info *info)
{
    if (reading->way == WAY_PHONE) {
        by_phone_gather(store, &info->series->bookable, info->id, reading->view.ticket,
                        &info->facts);
    }
}

static void list_turns_of_dates(const struct ticket_reading *reading, struct store *store,
                                struct held_choices *out)
{
    const struct held held = held_from(reading->catalogue, &reading->view);
    struct taken_turns taken;
    for (struct rehearsal r = db_rehearse(store_db(store), out->dates_n); rehearsal_next(&r);) {
        if (out->dates[r.i].info->series->bookable.turn_s > 0) {
            taken_turns_read(store, out->dates[r.i].info->id, &taken);
        }
    }
    for (struct held_date *date = out->dates; date < out->dates + out->dates_n; date++) {
        if (date->is_free && date->info->series->bookable.turn_s > 0) {
            taken_turns_read(store, date->info->id, &taken);
            date->turns = arena_array(reading->arena, TURNS_MAX, sizeof *date->turns);
            date->turns_n =
                held_list_turns_of(&held, date->info, &taken, reading->now, date->turns);
        }
    }
}

/* The other dates of the same slip are left out, because nobody can book a session twice. */
static void list_dates(const struct ticket_reading *reading, const struct agenda_source *source,
                       struct held_choices *out)
{
    const struct held held = held_from(reading->catalogue, &reading->view);
    struct agenda agenda = held_load_dates(&held, source, reading->arena);
    out->has_later_dates = held_has_later_dates(&agenda);
    for (size_t i = 0; i < agenda.n; i++) {
        struct session_info *info = &agenda.items[i];
        if (session_is_bookable(info)) {
            limit_to_way(source->store, reading, info);
        }
        bool is_free = held_judge(&held, info, held.seats, source->now).code == VERDICT_ACCEPTED;
        if (held_lists(&held, info, is_free) && !is_on_slip(reading, info->starts_at)) {
            out->dates[out->dates_n++] = (struct held_date){.info = info, .is_free = is_free};
        }
    }
    list_turns_of_dates(reading, source->store, out);
}

static void list_parties(const struct ticket_reading *reading, const struct agenda_source *source,
                         struct held_choices *out)
{
    const struct held held = held_from(reading->catalogue, &reading->view);
    struct session_info info;
    if (!agenda_find(source, held.session, &info)) {
        return;
    }
    limit_to_way(source->store, reading, &info);
    out->parties_n = held_party_most(&held, info.series);
    out->parties = arena_array(reading->arena, (size_t)out->parties_n, sizeof *out->parties);
    struct taken_turns taken = {.n = 0};
    if (held.turn_at != 0) {
        taken_turns_read(source->store, held.session, &taken);
    }
    for (int32_t i = 0; i < out->parties_n; i++) {
        struct held_party *party = &out->parties[i];
        party->turns = arena_array(reading->arena, TURNS_MAX, sizeof *party->turns);
        party->reason = held_judge_party(&held, &info, &taken, i + 1, source->now, party->turns,
                                         &party->turns_n);
    }
}

static struct agenda_source source_of(struct store *store, const struct ticket_reading *reading)
{
    return (struct agenda_source){.catalogue = reading->catalogue,
                                  .station =
                                      reading->series != NULL ? reading->series->station : "",
                                  .store = store,
                                  .now = reading->now,
                                  .is_by_staff = reading->is_by_staff};
}

struct held_choices held_list_choices(struct store *store, const struct ticket_reading *reading)
{
    const struct agenda_source source = source_of(store, reading);
    struct held_choices choices = {.offers_time = false};
    if (ticket_offers(reading, HOLDER_CHANGE_TURN)) {
        const struct held held = held_from(reading->catalogue, &reading->view);
        struct taken_turns taken;
        taken_turns_read(store, held.session, &taken);
        choices.turns = arena_array(reading->arena, TURNS_MAX, sizeof *choices.turns);
        choices.turns_n = held_list_turns(&held, &taken, reading->now, choices.turns);
        choices.offers_time = true;
    }
    if (ticket_offers(reading, HOLDER_CHANGE_DATE)) {
        list_dates(reading, &source, &choices);
        choices.offers_time = true;
    }
    if (ticket_offers(reading, HOLDER_CHANGE_PARTY)) {
        list_parties(reading, &source, &choices);
    }
    return choices;
}

/* ---- the question ---- */

static void put_turns(const instant *turns, size_t n, struct buf *out)
{
    buf_puts(out, ",\"turns\":[");
    for (size_t i = 0; i < n; i++) {
        buf_printf(out, "%s%lld", i > 0 ? "," : "", (long long)turns[i]);
    }
    buf_putc(out, ']');
}

static void put_dates(const char *programme, const struct held_choices *choices, struct buf *out)
{
    for (size_t i = 0; i < choices->dates_n; i++) {
        const struct session_info *info = choices->dates[i].info;
        buf_puts(out, i > 0 ? ",{\"session\":" : "{\"session\":");
        buf_put_json(out, info->id);
        put_int(out, "starts_at", info->starts_at);
        put_int(out, "ends_at", info->ends_at);
        if (!str_equal(info->series->id, programme)) {
            put_text(out, "zh", text_in(info->series->shown, LANG_ZH));
            put_text(out, "en", text_in(info->series->shown, LANG_EN));
        }
        put_int(out, "is_free", choices->dates[i].is_free);
        put_int(out, "is_withdrawn", info->mark == SESSION_WITHDRAWN);
        put_int(out, "has_later", choices->has_later_dates);
        put_turns(choices->dates[i].turns, choices->dates[i].turns_n, out);
        buf_putc(out, '}');
    }
}

static void put_turns_and_parties(const struct held_choices *choices, struct buf *out)
{
    put_turns(choices->turns, choices->turns_n, out);
    buf_puts(out, ",\"parties\":[");
    for (int32_t i = 0; i < choices->parties_n; i++) {
        const struct held_party *party = &choices->parties[i];
        buf_printf(out, "%s{\"seats\":%d,\"is_free\":%d,\"reason\":%d", i > 0 ? "," : "",
                   (int)i + 1, party->reason == REASON_NONE, (int)party->reason);
        put_turns(party->turns, party->turns_n, out);
        buf_putc(out, '}');
    }
    buf_putc(out, ']');
}

static struct agenda load_slots(const struct agenda_source *source, const struct ticket_view *view,
                                day_number from, int days, struct arena *arena)
{
    return agenda_load(
        source, &(struct agenda_range){AGENDA_ROOMS, from, days, "", view->programme}, arena);
}

/* The same length at any start of the booking's day, and the same hours on the days around it. */
static void put_shifts(const struct ticket_view *view, const struct agenda_source *source,
                       struct buf *out)
{
    enum { DAYS_AROUND = 7 };
    struct arena arena = {0};
    day_number own = day_of_instant(view->starts_at);
    struct agenda slots = load_slots(source, view, own - DAYS_AROUND, 2 * DAYS_AROUND + 1, &arena);
    const char *separator = "";
    for (size_t i = 0; i < 2 * slots.n; i++) {
        const struct session_info *slot = &slots.items[i % slots.n];
        instant ends_at = slot->starts_at + view->ends_at - view->starts_at;
        bool is_own_day = day_of_instant(slot->starts_at) == own;
        bool is_own_time = second_of_instant(slot->starts_at) == second_of_instant(view->starts_at);
        if ((i < slots.n ? is_own_day && !is_own_time : is_own_time && !is_own_day) &&
            advice_may_have_hours(source->store, view->ticket, slot->id, ends_at, source->now)) {
            buf_printf(out, "%s{\"is_free\":1", separator);
            put_text(out, "session", slot->id);
            put_int(out, "starts_at", slot->starts_at);
            put_int(out, "ends_at", ends_at);
            buf_putc(out, '}');
            separator = ",";
        }
    }
    arena_fini(&arena);
}

static void put_ends(const struct ticket_view *view, const struct agenda_source *source,
                     struct buf *out)
{
    struct arena arena = {0};
    struct agenda slots = load_slots(source, view, day_of_instant(view->starts_at), 1, &arena);
    const char *separator = "";
    for (size_t i = 0; i < slots.n; i++) {
        instant ends_at = slots.items[i].ends_at;
        if (ends_at > view->starts_at && ends_at != view->ends_at &&
            advice_may_have_hours(source->store, view->ticket, view->session, ends_at,
                                  source->now)) {
            buf_printf(out, "%s%lld", separator, (long long)ends_at);
            separator = ",";
        }
    }
    arena_fini(&arena);
}

static void put_held(const struct desk *desk, const struct ticket_view *view, struct arena *arena,
                     struct buf *out)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    const struct ticket_reading reading = {
        .view = *view,
        .catalogue = store_catalogue(desk->store),
        .series = retired_find_bookable(desk->store, view->programme, arena),
        .may_move = true,
        .way = WAY_DESK,
        .is_by_staff = true,
        .dates = dates,
        .dates_n = query_dates(desk->store, view->ticket, dates),
        .now = desk->now,
        .arena = arena};
    const struct agenda_source source = source_of(desk->store, &reading);
    const struct held_choices choices = held_list_choices(desk->store, &reading);
    enum booking_status status = booking_status_of(view->state);
    bool is_room = ticket_offers(&reading, HOLDER_CHANGE_HOURS);
    bool has_hours = is_room && !choices.offers_time;
    buf_puts(out, "{\"session\":");
    buf_put_json(out, view->session);
    put_int(out, "seats", view->seats);
    put_int(out, "is_changeable", choices.offers_time || is_room);
    put_int(out, "has_hours", has_hours);
    put_int(out, "is_called_off", status == BOOKING_STATUS_CALLED_OFF);
    put_int(out, "may_cancel", ticket_offers(&reading, HOLDER_CANCEL));
    put_int(out, "may_rename",
            ticket_offers(&reading, HOLDER_RENAME) ||
                ticket_offers(&reading, HOLDER_RENAME_CHILDREN));
    put_int(out, "starts_at", view->starts_at);
    buf_puts(out, ",\"ends\":[");
    if (is_room || (status == BOOKING_STATUS_CHECKED_IN &&
                    catalogue_find_room(source.catalogue, view->programme) != NULL)) {
        put_ends(view, &source, out);
    }
    buf_puts(out, "],\"dates\":[");
    if (has_hours) {
        put_shifts(view, &source, out);
    } else {
        put_dates(view->programme, &choices, out);
    }
    buf_putc(out, ']');
    put_turns_and_parties(&choices, out);
    buf_putc(out, '}');
}

void held_put(const struct desk *desk, const char *ticket, struct buf *out)
{
    struct arena arena = {0};
    struct guest_row row;
    struct ticket_view view;
    struct buf json = {0};
    bool may = guest_find(desk->store, ticket, &arena, &row) && !row.is_request &&
               guests_may_give_slip(desk, &row) &&
               query_ticket_json(desk->store, ticket, &json, NULL) &&
               ticket_view_parse(json.data, &arena, &view) == OK;
    buf_puts(out, "{\"held\":");
    if (may) {
        put_held(desk, &view, &arena, out);
    } else {
        buf_puts(out, "null");
    }
    buf_putc(out, '}');
    buf_fini(&json);
    arena_fini(&arena);
}
