#include "kiosk/layout/hours.h"

#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/written.h"
#include "service/describe/hours.h"

static void add_line(struct summary *summary, const char *icon, const char *text, enum type type)
{
    bool is_bold = summary->n == 0;
    summary->lines[summary->n++] = (struct summary_line){summary->is_tight ? nullptr : icon, text,
                                                         type, is_bold ? FACE_BOLD : FACE_REGULAR};
}

static void add_brief(const struct canvas *canvas, const struct describer *by,
                      struct summary *summary)
{
    const struct style *style = &canvas->app->style;
    struct banner desk = written_tell_desk(canvas);
    bool is_large = style->type_scale == SCALE_LARGE, is_upright = style->orientation == PORTRAIT;
    const char *today = describe_today(by), *phone = describe_phone(by);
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

static void add_card(const struct canvas *canvas, const struct describer *by, enum hours_size size,
                     struct summary *summary)
{
    struct banner desk = written_tell_desk(canvas);
    add_line(summary, "user",
             desk.line != nullptr ? TF(canvas, MSG_OPENING_AND_THEN, desk.title, desk.line)
                                  : desk.title,
             TYPE_BODY);
    add_line(summary, "clock", describe_today(by), TYPE_BODY);
    add_line(summary, "phone", describe_phone(by), TYPE_BODY);
    if (size >= HOURS_WITH_WEEK) {
        add_line(summary, "calendar", describe_usual_week(by), TYPE_BODY);
    }
    if (size >= HOURS_WITH_ADDRESS) {
        add_line(summary, "pin", describe_address(by), TYPE_BODY);
    }
}

struct summary hours_summarise(const struct canvas *canvas, enum hours_size size, const char *id)
{
    const struct app *app = canvas->app;
    const struct describer by = described_by(canvas);
    struct summary summary = {.is_tight = size == HOURS_BRIEF};
    if (id != nullptr) {
        summary.tap = (struct tap){.id = id, .action = {ACT_GO, SCREEN_OPENING, ""}};
    }
    /* A kiosk that has lost the time cannot tell which day it is. */
    if (written_find_desk(app) == DESK_UNKNOWN) {
        add_line(&summary, "clock", T(canvas, MSG_HOURS_OPENING), TYPE_SMALL);
        if (by.station != nullptr) {
            add_line(&summary, "phone", describe_phone(&by), TYPE_SMALL);
        }
        return summary;
    }
    if (size == HOURS_BRIEF) {
        add_brief(canvas, &by, &summary);
    } else {
        add_card(canvas, &by, size, &summary);
    }
    /* In a wide window with large type, the text beside the tiles needs the whole width, so the
     * icons are left out. */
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
