#include "hub/html/moment_field.h"

#include "core/i18n/msg/editor.h"

struct attributes html_moment(struct html *html, enum moment_kind kind)
{
    if (kind == MOMENT_NONE) {
        return ATTRIBUTES("");
    }
    if (kind == MOMENT_TIME) {
        return html_attributes(html,
                               " data-moment=\"time\" autocomplete=\"off\" placeholder=\"%s\"",
                               html_say(html, MSG_EDITOR_CLOCK));
    }
    return html_attributes(
        html,
        " data-moment=\"%s\" autocomplete=\"off\" placeholder=\"%s\" data-today=\"%s\" aria-keyshortcuts=\"ArrowDown\"",
        kind == MOMENT_DAY ? "day" : "days",
        html_say(html, kind == MOMENT_DAY ? MSG_EDITOR_DAY : MSG_EDITOR_DAYS),
        moment_write_day(day_of_instant(html->now), html->arena));
}
