#include "kiosk/layout/hours.h"

#include <string.h>

#include "core/content/catalogue/on_offer.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/written.h"

const char *hours_say_day(const struct canvas *canvas, const struct station *station,
                          enum presence_aspect aspect, day_number day)
{
    const char *text = nullptr;
    instant midnight = instant_of_day(day, 0), end = midnight + DAY_S, now = canvas->app->setup.now;
    /* Hours that staff entered today count from that minute, but visitors read them whole. */
    const struct station_period so_far = {CONTENT_STATION, now - second_of_instant(now), now,
                                          station_find_hours(station, now),
                                          .next = station->periods};
    struct station shown = *station;
    shown.periods = &so_far;
    for (instant at = midnight; at < end;) {
        struct presence_span span =
            presence_find_span(canvas->app->setup.catalogue, &shown, aspect, at, end);
        if (span.until <= at) {
            break;
        }
        if (span.from == midnight && span.until == end) {
            return T(canvas, MSG_HOURS_ALL_DAY);
        }
        const char *one = arena_printf(canvas->arena, "%s–%s", text_clock(canvas->arena, span.from),
                                       span.until == end ? T(canvas, MSG_HOURS_MIDNIGHT)
                                                         : text_clock(canvas->arena, span.until));
        text = text != nullptr ? TF(canvas, MSG_HOURS_JOIN_SPANS, text, one) : one;
        at = span.until;
    }
    return text;
}

/* A station without a week has only the hours of its desk. */
static const char *say_today(const struct canvas *canvas, const struct station *station)
{
    instant now = canvas->app->setup.now;
    bool has_week = station_find_hours(station, now).week != nullptr;
    const char *hours = hours_say_day(canvas, station, has_week ? PRESENCE_OPEN : PRESENCE_THERE,
                                      day_of_instant(now));
    struct presence_span events =
        hours == nullptr && has_week
            ? on_offer_find_events(canvas->app->setup.catalogue, station->id, day_of_instant(now))
            : (struct presence_span){};
    if (events.from != 0) {
        return TF(canvas, MSG_OPENING_EVENTS_TODAY,
                  text_span(canvas->arena, events.from, events.until));
    }
    if (hours == nullptr) {
        return T(canvas, has_week ? MSG_OPENING_SHUT_TODAY : MSG_OPENING_NO_DESK_TODAY);
    }
    return TF(canvas, has_week ? MSG_OPENING_OPEN_TODAY : MSG_OPENING_DESK_TODAY, hours);
}

static const char *say_phone(const struct canvas *canvas)
{
    struct desk_phone phone = desk_phone(canvas->app);
    return TF(canvas,
              phone.is_night || phone.is_on_call ? MSG_OPENING_DUTY_PHONE : MSG_OPENING_PHONE,
              phone.number);
}

static void add_line(struct summary *summary, const char *icon, const char *text, enum type type)
{
    bool is_bold = summary->n == 0;
    summary->lines[summary->n++] = (struct summary_line){summary->is_tight ? nullptr : icon, text,
                                                         type, is_bold ? FACE_BOLD : FACE_REGULAR};
}

static void add_brief(const struct canvas *canvas, const struct station *station,
                      struct summary *summary)
{
    const struct style *style = &canvas->app->style;
    struct banner desk = written_tell_desk(canvas);
    bool is_large = style->type_scale == SCALE_LARGE, is_upright = style->orientation == PORTRAIT;
    const char *today = say_today(canvas, station), *phone = say_phone(canvas);
    const char *staff = desk.line != nullptr && !is_large
                            ? TF(canvas, MSG_OPENING_AND_THEN, desk.title, desk.line)
                            : desk.title;
    add_line(summary, nullptr, staff, is_upright && !is_large ? TYPE_BODY : TYPE_SMALL);
    if (is_upright) {
        add_line(summary, nullptr, arena_printf(canvas->arena, "%s · %s", today, phone),
                 TYPE_SMALL);
    } else {
        add_line(summary, nullptr, today, TYPE_SMALL);
        add_line(summary, nullptr, phone, TYPE_SMALL);
    }
}

/* Each group of days starts a line, so that no day seems to belong to the hours before it. */
static const char *say_week(const struct canvas *canvas, const struct station *station)
{
    instant now = canvas->app->setup.now;
    const char *rest = station_say_kind(station, OPENING_STAFFED, now, canvas->lang, canvas->arena);
    const char *comma = TF(canvas, MSG_HOURS_JOIN_GROUPS, "", ""), *lines = "";
    for (const char *at = strstr(rest, comma); at != nullptr && strchr(at, ':') != nullptr;
         at = strstr(rest, comma)) {
        lines = arena_printf(canvas->arena, "%s%.*s\n", lines, (int)(at - rest), rest);
        rest = at + strlen(comma);
    }
    return on_offer_add_duties(canvas->app->setup.catalogue, station, now,
                               arena_printf(canvas->arena, "%s%s", lines, rest), canvas->lang,
                               canvas->arena);
}

static void add_card(const struct canvas *canvas, const struct station *station,
                     enum hours_size size, struct summary *summary)
{
    struct banner desk = written_tell_desk(canvas);
    add_line(summary, "user",
             desk.line != nullptr ? TF(canvas, MSG_OPENING_AND_THEN, desk.title, desk.line)
                                  : desk.title,
             TYPE_BODY);
    add_line(summary, "clock", say_today(canvas, station), TYPE_BODY);
    add_line(summary, "phone", say_phone(canvas), TYPE_BODY);
    if (size >= HOURS_WITH_WEEK) {
        add_line(summary, "calendar", say_week(canvas, station), TYPE_BODY);
    }
    if (size >= HOURS_WITH_ADDRESS) {
        add_line(summary, "pin", canvas_text(canvas, station->address), TYPE_BODY);
    }
}

struct summary hours_summarise(const struct canvas *canvas, enum hours_size size, const char *id)
{
    const struct app *app = canvas->app;
    struct summary summary = {.is_tight = size == HOURS_BRIEF};
    if (id != nullptr) {
        summary.tap = (struct tap){.id = id, .action = {ACT_GO, SCREEN_OPENING, ""}};
    }
    /* A kiosk that has lost the time cannot tell which day it is. */
    if (written_find_desk(app) == DESK_UNKNOWN) {
        add_line(&summary, "clock", T(canvas, MSG_HOURS_OPENING), TYPE_SMALL);
        add_line(&summary, "phone", say_phone(canvas), TYPE_SMALL);
        return summary;
    }
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    if (size == HOURS_BRIEF) {
        add_brief(canvas, station, &summary);
    } else {
        add_card(canvas, station, size, &summary);
    }
    /* Large words beside the tiles need the whole width. */
    bool is_narrow = app->style.orientation == LANDSCAPE && app->style.type_scale == SCALE_LARGE;
    for (size_t i = 0; is_narrow && i < summary.n; i++) {
        summary.lines[i].icon = nullptr;
    }
    return summary;
}

struct summary hours_fit(const struct canvas *canvas, struct box box, const char *id)
{
    struct ui dry = widget_dry(&canvas->ui);
    struct summary best = hours_summarise(canvas, HOURS_BRIEF, id);
    for (int size = HOURS_CARD; size <= HOURS_WITH_WEEK; size++) {
        struct summary larger = hours_summarise(canvas, (enum hours_size)size, id);
        if (summary_put(&dry, (struct box){.w = box.w}, &larger) > box.h) {
            break;
        }
        best = larger;
    }
    return best;
}
