#include "service/public/calendar_file.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "base/hash.h"
#include "base/scope.h"
#include "core/content/catalogue/bilingual.h"
#include "core/content/catalogue/fact_table.h"
#include "core/content/catalogue/own_time.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking_status.h"
#include "core/i18n/msg/events.h"
#include "lib/db/db.h"

static bool is_coming(const char *state, instant ends_at, instant now)
{
    return ends_at > now && booking_has_place(booking_status_of(state));
}

bool calendar_file_is_offered(const struct public_ticket *ticket, instant now)
{
    bool has_date = is_coming(ticket->view.state, ticket->view.ends_at, now);
    for (size_t i = 0; i < ticket->dates_n; i++) {
        has_date = has_date || is_coming(ticket->dates[i].state, ticket->dates[i].ends_at, now);
    }
    return ticket->access == ACCESS_CODE && !ticket->view.is_request && has_date;
}

/* Appends an iCalendar property. A line has at most 75 bytes, so a longer one is folded between two
 * UTF-8 characters, which have up to four bytes. */
static void put_property(struct buf *out, const char *name, const char *text)
{
    constexpr int FOLD_AFTER = 71;
    constexpr int TOP_BITS = 0xC0;
    constexpr int FOLLOWER = 0x80;
    size_t line = out->len;
    buf_printf(out, "%s:", name);
    for (const char *at = text; *at != '\0'; at++) {
        if (out->len - line > FOLD_AFTER && ((unsigned char)*at & TOP_BITS) != FOLLOWER) {
            buf_puts(out, "\r\n ");
            line = out->len - 1;
        }
        if (strchr("\\;,\n", *at) != nullptr) {
            buf_printf(out, "\\%c", *at == '\n' ? 'n' : *at);
        } else if ((unsigned char)*at >= ' ') {
            buf_putc(out, *at);
        }
    }
    buf_puts(out, "\r\n");
}

static void put_time(struct buf *out, const char *name, instant at)
{
    char text[sizeof "20270113T130000Z"] = "";
    time_t seconds = (time_t)at;
    struct tm utc;
    if (gmtime_r(&seconds, &utc) != nullptr &&
        strftime(text, sizeof text, "%Y%m%dT%H%M%SZ", &utc) > 0) {
        put_property(out, name, text);
    }
}

static void put_times(struct buf *out, const struct ticket_reading *reading)
{
    const struct ticket_view *view = &reading->view;
    struct own_time own = own_time_find(reading->catalogue, BOOKED_TIME(view));
    put_time(out, "DTSTAMP", reading->now);
    /* A calendar entry needs a time, so it spans the whole session if the visitor has no time
     * slot. */
    put_time(out, "DTSTART", own.comes_at != 0 ? own.comes_at : view->starts_at);
    put_time(out, "DTEND", own.comes_at != 0 ? own.leaves_at : view->ends_at);
}

static const char *say_fact(const struct ticket_reading *reading, enum msg label, const char *value)
{
    return value[0] == '\0'
               ? ""
               : arena_printf(reading->arena, "%s\n",
                              text_fmt(reading->arena, reading->lang, MSG_ANNOUNCE_FACT,
                                       text_get(reading->lang, label), value));
}

/* Returns the event's facts as text for the calendar entry. The place is left out, because the
 * entry has a separate property for it. */
static const char *say_facts(const struct ticket_reading *reading, struct facts facts)
{
    const char *all = "";
    facts.where = (struct text){};
    const struct listed_facts list = fact_table_list(&facts, FACT_ON_SLIP);
    for (const struct listed_fact *one = list.all; one < list.all + list.n; one++) {
        all = arena_printf(reading->arena, "%s%s", all,
                           say_fact(reading, one->row->label, text_in(one->text, reading->lang)));
    }
    return all;
}

/* Derives the calendar entry's id from the op's id. Calendars are shared, and a hash of the short
 * ticket number would give that number away. */
static uint64_t make_id(struct store *store, const char *ticket)
{
    uint64_t id = HASH_BEGIN;
    struct query *query = db_query(
        store_db(store),
        "SELECT lower(hex(o.id)) FROM booking b JOIN op o ON o.n = b.op WHERE b.ticket = ?1", "s",
        ticket);
    while (query_next(query)) {
        id = hash_text(id, query_text(query, 0));
    }
    return id;
}

/* Appends the VEVENT for one booked date. Its UID stays the same and its SEQUENCE grows, so a file
 * that is imported again replaces the old entry. */
static void put_event(struct buf *out, uint64_t id, const struct station *station,
                      const struct ticket_reading *reading)
{
    const struct ticket_view *view = &reading->view;
    struct arena *arena = reading->arena;
    enum lang lang = reading->lang;
    struct facts facts = ticket_find_guide(reading);
    const char *title = ticket_shows_programme(reading) ? text_in(reading->series->name, lang)
                                                        : text_get(lang, MSG_TO_CALENDAR_NEUTRAL);
    const char *place = bilingual_say_place(arena, facts.where, lang);
    buf_printf(out, "BEGIN:VEVENT\r\nUID:%" PRId64 "-%016" PRIx64 "@yizhan\r\nSEQUENCE:%zu\r\n",
               view->created_at, id, view->events_len + view->events_more);
    put_times(out, reading);
    put_property(out, "SUMMARY", title);
    if (station != nullptr) {
        place = arena_printf(arena, "%s%s%s", text_in(station->name, lang),
                             place[0] != '\0' ? " · " : "", place);
    }
    put_property(out, "LOCATION", place);
    put_property(out, "DESCRIPTION",
                 arena_printf(arena, "%s%s%s", say_facts(reading, facts),
                              say_fact(reading, MSG_TO_CALENDAR_PHONE,
                                       station != nullptr ? station->phone : ""),
                              text_get(lang, MSG_TO_CALENDAR_FIXED)));
    /* Add a reminder only if the programme is not confidential, because it appears on the locked
     * screen, where others can see it. */
    if (ticket_shows_programme(reading)) {
        buf_puts(out, "BEGIN:VALARM\r\nACTION:DISPLAY\r\nTRIGGER:-PT1H\r\n");
        put_property(out, "DESCRIPTION", title);
        buf_puts(out, "END:VALARM\r\n");
    }
    buf_puts(out, "END:VEVENT\r\n");
}

const char *calendar_file_write(struct store *store, const struct public_ticket *ticket,
                                enum lang lang, instant now, struct arena *arena)
{
    SCOPED_BUF out = {};
    buf_puts(&out, "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Yizhan//Bookings//EN\r\n");
    for (size_t i = 0; i == 0 || i < ticket->dates_n; i++) {
        const char *number = ticket->dates_n > 0 ? ticket->dates[i].ticket : ticket->view.ticket;
        SCOPED_BUF json = {};
        struct ticket_view view;
        if (query_ticket_json(store, number, &json, nullptr) &&
            ticket_view_parse(json.data, arena, &view) == OK &&
            is_coming(view.state, view.ends_at, now)) {
            struct ticket_reading reading = public_ticket_read(store, &view, lang, now, arena);
            reading.is_kept = true;
            put_event(&out, make_id(store, number), ticket->station, &reading);
        }
    }
    buf_puts(&out, "END:VCALENDAR\r\n");
    return arena_strdup(arena, out.data);
}
