#include "kiosk/layout/promise_text.h"

#include <stdlib.h>
#include <string.h>

#include "kiosk/app/promise.h"

const char *promise_text_warning(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    if (app->link.state == LINK_OFFLINE) {
        return T(canvas, MSG_FORM_UNTOLD);
    }
    return TF(canvas, app->setup.has_lost_time ? MSG_FORM_RING : MSG_FORM_UNREACHED,
              desk_phone(app).number);
}

static bool has_number(const char *text, long number)
{
    for (const char *at = strpbrk(text, "123456789"); at != NULL;) {
        char *end = NULL;
        if (strtol(at, &end, 10) == number) {
            return true;
        }
        at = strpbrk(end, "123456789");
    }
    return false;
}

const char *promise_text_line(const struct canvas *canvas, const struct request_kind *kind,
                              const char *line)
{
    for (size_t i = 0; kind != NULL && i < kind->urgencies_len; i++) {
        const struct urgency *urgency = &kind->urgencies[i];
        if (has_number(line, urgency->term.n) && !promise_holds(canvas->app, urgency)) {
            return TF(canvas, MSG_FORM_RING, desk_phone(canvas->app).number);
        }
    }
    return line;
}

struct readout promise_text_figure(const struct canvas *canvas, bool is_unreached)
{
    return (struct readout){.icon = "phone",
                            .label =
                                T(canvas, is_unreached ? MSG_RESULT_UNREACHED : MSG_RESULT_UNTOLD),
                            .value = desk_phone(canvas->app).number,
                            .type = TYPE_TITLE};
}
