#include "kiosk/layout/promise_text.h"

#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/results.h"
#include "kiosk/app/promise.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/written.h"
#include "service/describe/time_limit.h"

static bool is_nobody_there(struct desk_phone phone)
{
    return phone.is_night || phone.is_on_call;
}

const char *promise_text_warning(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct describer by = described_by(canvas);
    const struct desk_phone phone = desk_phone(app);
    if (by.station == nullptr || (!phone.is_unanswered && app->link.state == LINK_OFFLINE &&
                                  !written_is_surely_empty(app))) {
        return T(canvas, is_nobody_there(phone) ? MSG_FORM_UNTOLD_EMPTY : MSG_FORM_UNTOLD);
    }
    return time_limit_say_warning(&by);
}

const char *promise_text_line(const struct canvas *canvas, const struct request_kind *kind,
                              const char *line)
{
    const struct describer by = described_by(canvas);
    const struct offer_news news = promise_read_news(canvas->app);
    return kind != nullptr && by.station != nullptr ? time_limit_say_line(&by, &news, kind, line)
                                                    : line;
}

/* Says when staff are back. It names the date, because a slip is read on later days too. */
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
    enum msg untold = is_nobody_there(phone) ? MSG_RESULT_UNTOLD_EMPTY : MSG_RESULT_UNTOLD;
    return (struct readout){.icon = "phone",
                            .label = T(canvas, is_unreached ? MSG_RESULT_UNREACHED : untold),
                            .value = phone.number,
                            .type = TYPE_TITLE};
}
