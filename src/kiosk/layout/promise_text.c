#include "kiosk/layout/promise_text.h"

#include <stdlib.h>
#include <string.h>

#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/promise.h"
#include "kiosk/layout/written.h"

static bool is_nobody_there(struct desk_phone phone)
{
    return phone.is_night || phone.is_on_call;
}

const char *promise_text_warning(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    if (desk_phone(app).is_unanswered) {
        return T(canvas, MSG_HOURS_UNANSWERED);
    }
    if (app->link.state == LINK_OFFLINE && !written_is_surely_empty(app)) {
        return T(canvas,
                 is_nobody_there(desk_phone(app)) ? MSG_FORM_UNTOLD_EMPTY : MSG_FORM_UNTOLD);
    }
    return TF(canvas, app->setup.has_lost_time ? MSG_FORM_RING : MSG_FORM_UNREACHED,
              desk_phone(app).number);
}

static bool has_number(const char *text, long number)
{
    for (const char *at = strpbrk(text, "123456789"); at != nullptr;) {
        char *end = nullptr;
        if (strtol(at, &end, 10) == number) {
            return true;
        }
        at = strpbrk(end, "123456789");
    }
    return false;
}

/* Content that has no English is shown in Chinese, so the words of both languages are tried. */
static bool has_time_word(const struct canvas *canvas, const char *line)
{
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        const char *at = text_get((enum lang)lang, MSG_FORM_TIME_WORDS);
        for (size_t len = 0; *at != '\0'; at += len + (at[len] == ',')) {
            len = strcspn(at, ",");
            if (strstr(line, arena_strndup(canvas->arena, at, len)) != nullptr) {
                return true;
            }
        }
    }
    return false;
}

/* A number tells which urgency the line is about. A time in words may be about any of them. */
static bool promises_too_much(const struct canvas *canvas, const struct request_kind *kind,
                              const char *line)
{
    bool names_urgency = false;
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        if (has_number(line, kind->urgencies[i].term.n)) {
            names_urgency = true;
            if (!promise_holds(canvas->app, &kind->urgencies[i])) {
                return true;
            }
        }
    }
    return !names_urgency && has_time_word(canvas, line) &&
           !promise_holds_for_kind(canvas->app, kind);
}

const char *promise_text_line(const struct canvas *canvas, const struct request_kind *kind,
                              const char *line)
{
    if (kind == nullptr || !promises_too_much(canvas, kind, line)) {
        return kind != nullptr ? promise_fit(canvas->app, line, canvas->arena) : line;
    }
    struct desk_phone phone = desk_phone(canvas->app);
    return phone.is_unanswered ? T(canvas, MSG_CALL_EMPTY)
                               : TF(canvas, MSG_FORM_RING, phone.number);
}

/* A slip is read on later days too, so this names the date. */
static const char *say_return(const struct canvas *canvas, instant at)
{
    return at == 0
               ? T(canvas, MSG_HOURS_NEVER_STAFFED)
               : TF(canvas, MSG_HOURS_BACK_AT,
                    arena_printf(canvas->arena, "%s %s", text_date(canvas->arena, canvas->lang, at),
                                 text_clock(canvas->arena, at)));
}

struct readout promise_text_figure(const struct canvas *canvas, bool is_unreached)
{
    const struct app *app = canvas->app;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    struct desk_phone phone = desk_phone(app);
    instant at = phone.is_unanswered ? presence_find_change(app->setup.catalogue, station,
                                                            PRESENCE_THERE, app->setup.now)
                                     : 0;
    return promise_text_figure_of(canvas, is_unreached, phone, at);
}

struct readout promise_text_figure_of(const struct canvas *canvas, bool is_unreached,
                                      struct desk_phone phone, instant staffed_at)
{
    if (phone.is_unanswered) {
        return (struct readout){.icon = "clock",
                                .label =
                                    T(canvas, is_unreached ? MSG_HOURS_UNTOLD : MSG_HOURS_UNSENT),
                                .value = say_return(canvas, staffed_at),
                                .type = TYPE_TITLE};
    }
    return (struct readout){.icon = "phone",
                            .label = T(canvas, is_unreached             ? MSG_RESULT_UNREACHED
                                               : is_nobody_there(phone) ? MSG_RESULT_UNTOLD_EMPTY
                                                                        : MSG_RESULT_UNTOLD),
                            .value = phone.number,
                            .type = TYPE_TITLE};
}

const char *promise_text_numbers(const struct canvas *canvas, bool is_spoken)
{
    struct desk_phone phone = desk_phone(canvas->app);
    return phone.is_unanswered
               ? T(canvas, is_spoken ? MSG_HOURS_SOS_NUMBERS : MSG_HOURS_SOS_BAR)
               : TF(canvas, is_spoken ? MSG_SOS_BAR_SPOKEN : MSG_SOS_BAR, phone.number);
}

const char *promise_text_numbers_and_address(const struct canvas *canvas, bool is_spoken)
{
    const struct app *app = canvas->app;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    return arena_printf(canvas->arena, "%s\n%s", promise_text_numbers(canvas, is_spoken),
                        station != nullptr ? canvas_text(canvas, station->address) : "");
}
