/* The random actions of visitors, and what each action tells them about their tickets. */
#include "base/str.h"
#include "core/domain/number.h"
#include "features/booking/concerned.h"
#include "features/booking/guest.h"
#include "features/timetables/history.h"
#include "support/check.h"

static struct verdict ask_hub(struct history *h, enum op_kind kind, const char *ticket,
                              const char *more)
{
    return world_do(h->world.hub.store, &h->world.hub.env, kind, ticket, more, PROOF_GENUINE);
}

/* Returns the hours that a visitor is shown for a booking of `slots` slots that begins at
 * `date`. */
static struct hours find_hours(const struct history *h, struct date_of date, int slots)
{
    struct hours hours = model_session(&h->model, date)->hours;
    return (struct hours){hours.start, hours.start + slots * (hours.end - hours.start)};
}

static void note_slip(struct history *h, struct holder *holder, struct hours hours)
{
    holder->is = holder->told = checks_read_terms(h, holder);
    holder->told.hours = hours;
    holder->told.where = model_session(&h->model, holder->date)->where;
}

/* Submits the holder's booking, and returns the reason in its verdict, which says why if it is
 * refused. */
static enum reason send_booking(struct history *h, struct holder *holder, enum situation way,
                                int slots, const char *lead)
{
    const char *session = content_session(h, holder->date);
    const char *more = "";
    if (slots > 1) {
        more = arena_printf(&h->arena, ",\"slots\":%d", slots);
    } else if (lead != nullptr) {
        more = arena_printf(&h->arena, ",\"lead\":\"%s\"", lead);
    }
    if (way == SEEN_BY_KIOSK) {
        return link_book_with(&h->world.kiosks[holder->date.programme / SORTS], session,
                              holder->seats, "hub", h->holders_len + 1, more, holder->ticket)
            .reason;
    }
    struct hours hours = find_hours(h, holder->date, slots);
    number_make(0, (uint32_t)history_now(h) * 4 + (uint32_t)holder->date.day % 4, holder->ticket);
    more = arena_printf(&h->arena,
                        "%s,\"session\":\"%s\",\"seats\":%d,\"pool\":\"hub\",\"starts_at\":%lld,"
                        "\"ends_at\":%lld,\"where\":\"%s\"%s",
                        more, session, holder->seats, (long long)history_instant(hours.start),
                        (long long)history_instant(hours.end),
                        content_place(model_session(&h->model, holder->date)->where),
                        way == SEEN_BY_PHONE ? ",\"via\":\"phone\"" : "");
    return ask_hub(h, OP_BOOK, holder->ticket, more).reason;
}

/* Makes a random booking of the session. Returns its ticket number, or NULL if it is refused. */
static const char *book(struct history *h, struct date_of date, enum situation way,
                        const char *lead)
{
    bool is_room = model_sort(date.programme) == ROOM;
    const struct model_session *session = model_session(&h->model, date);
    struct holder *holder = &h->holders[h->holders_len];
    struct guest_row row;
    int slots = is_room ? history_pick(h, 1, 3) : 1;
    *holder = (struct holder){.date = date, .seats = is_room ? 1 : history_pick(h, 1, 2)};
    enum reason reason = send_booking(h, holder, way, slots, lead);
    station_settle(&h->world);
    bool is_sold = guest_find(h->world.hub.store, holder->ticket, &h->arena, &row);
    history_note(h, "%s books %s, %d × %d: %s", holder->ticket, content_session(h, date),
                 holder->seats, slots, is_sold ? row.state : reason_word(reason));
    if (!session->exists || session->is_off) {
        CHECK(!is_sold);
        history_count(h, SEEN_NOT_SOLD, true);
    } else if (slots == 1) {
        CHECK(reason != REASON_UNKNOWN_SESSION);
    }
    if (!is_sold) {
        return nullptr;
    }
    note_slip(h, holder, find_hours(h, date, slots));
    history_count(h, way, true);
    history_count(h, SEEN_FURTHER_DATE, lead != nullptr);
    history_count(h, SEEN_SEVERAL_SLOTS, slots > 1);
    history_count(h, SEEN_WAITING, holder->is.is_waiting);
    return h->holders[h->holders_len++].ticket;
}

void visitors_book(struct history *h)
{
    struct date_of date = history_pick_date(h);
    enum situation way = (enum situation)history_pick(h, SEEN_BY_KIOSK, SEEN_BY_STAFF);
    bool is_room = model_sort(date.programme) == ROOM;
    if (h->holders_len + 3 > HOLDERS_MAX) {
        return;
    }
    const char *lead =
        book(h, date, is_room && way == SEEN_BY_PHONE ? SEEN_BY_KIOSK : way, nullptr);
    for (int more = history_pick(h, -3, 2); lead != nullptr && !is_room && more > 0; more--) {
        if (++date.day < DAYS - 1) {
            (void)book(h, date, way, lead);
        }
    }
}

/* Returns a holder whose booking is not over, or NULL. */
static struct holder *pick_holder(struct history *h)
{
    for (int tries = 0; tries < 10 && h->holders_len > 0; tries++) {
        struct holder *holder = &h->holders[history_pick(h, 0, h->holders_len - 1)];
        if (!holder->has_left && holder->is.hours.end > history_now(h)) {
            return holder;
        }
    }
    return nullptr;
}

/* Checks in most holders whose session is about to begin or is running. Having come, they know its
 * start and place. They know its end only if the length or the end's time of day is as they were
 * told. */
void visitors_check_in(struct history *h)
{
    int now = history_now(h);
    for (int i = 0; i < h->holders_len; i++) {
        struct holder *holder = &h->holders[i];
        struct terms *told = &holder->told, is = holder->is;
        if (holder->has_left || holder->has_come || now < is.hours.start - HOUR ||
            now >= is.hours.end || history_pick(h, 0, 3) == 0 ||
            ask_hub(h, OP_CHECK_IN, holder->ticket, "").code != VERDICT_ACCEPTED) {
            continue;
        }
        history_note(h, "%s checks in", holder->ticket);
        history_count(h, SEEN_CHECK_IN, true);
        CHECK(!is.is_off);
        if (told->hours.end - told->hours.start != is.hours.end - is.hours.start &&
            (told->hours.end - is.hours.end) % DAY != 0) {
            is.hours.end = told->hours.end;
        }
        *told = is;
    }
}

void visitors_cancel(struct history *h)
{
    struct holder *holder = pick_holder(h);
    if (holder != nullptr && ask_hub(h, OP_CANCEL, holder->ticket, "").code == VERDICT_ACCEPTED) {
        history_note(h, "%s cancels", holder->ticket);
        history_count(h, SEEN_CANCEL, true);
        holder->has_left = true;
    }
}

/* A random ticket holder rebooks to another date, or asks staff for other hours of a room. */
void visitors_rebook(struct history *h)
{
    struct holder *holder = pick_holder(h);
    if (holder == nullptr) {
        return;
    }
    struct date_of date = holder->date;
    bool is_room = model_sort(date.programme) == ROOM;
    date.slot += is_room ? history_pick(h, -2, 3) : 0;
    date.day += is_room ? 0 : history_pick(h, 1, 2);
    if (date.day >= DAYS - 1 || !model_session(&h->model, date)->exists) {
        return;
    }
    struct hours hours = find_hours(h, date, is_room ? history_pick(h, 1, 3) : 1);
    const char *more = arena_printf(&h->arena, ",\"session\":\"%s\",\"seats\":%d,\"ends_at\":%lld",
                                    content_session(h, date), holder->seats,
                                    is_room ? (long long)history_instant(hours.end) : 0);
    bool is_same = date.slot == holder->date.slot && hours.end == holder->is.hours.end;
    if (!is_same && ask_hub(h, OP_REBOOK, holder->ticket, more).code == VERDICT_ACCEPTED) {
        history_note(h, "%s rebooks to %s", holder->ticket, history_say_hours(h, hours));
        history_count(h, SEEN_REBOOK, true);
        holder->date = date;
        holder->has_changed = true;
        note_slip(h, holder, hours);
    }
}

static void hear(struct history *h, struct holder *holder, bool is_offered)
{
    static const char *const answers[] = {"told", "coming", "declined"};
    const char *answer = answers[is_offered ? history_pick(h, 0, 2) : 0];
    const char *members =
        arena_printf(&h->arena, "\"ticket\":\"%s\",\"note\":\"%s\"", holder->ticket, answer);
    struct verdict verdict = editor_send(&h->editors[0], OP_TELL, members);
    history_note(h, "%s is rung up: %s %s", holder->ticket, answer, reason_word(verdict.reason));
    if (verdict.code == VERDICT_ACCEPTED) {
        history_count(h, SEEN_TOLD, true);
        history_count(h, SEEN_OFFER, answer != answers[0]);
        holder->has_left = holder->has_left || answer == answers[2];
        holder->told = holder->is.is_off ? holder->told : holder->is;
        holder->told.is_off = holder->is.is_off;
    }
}

/* Simulates staff phoning most of the people on one station's list of those affected by a
 * change. */
void visitors_hear(struct history *h)
{
    struct concerned_row rows[HOLDERS_MAX];
    size_t n = concerned_list(h->world.hub.store, content_station(history_pick(h, 0, 1) * SORTS),
                              h->world.clock.wall, rows, HOLDERS_MAX);
    for (size_t i = 0; i < n; i++) {
        for (int k = 0; k < h->holders_len; k++) {
            if (str_equal(h->holders[k].ticket, rows[i].ticket) && history_pick(h, 0, 4) > 0) {
                hear(h, &h->holders[k], rows[i].answer_hours > 0);
            }
        }
    }
}
