#include "hub/web/shell/html.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/tables.h"
#include "core/pages/page.h"
#include "core/staff/station_choice.h"
#include "features/contacts/contact.h"
#include "features/residents/pages.h"
#include "features/rota/pages.h"

const char *ledger_link(struct arena *arena, const char *path)
{
    if (path == NULL) {
        return "";
    }
    if (str_starts(path, LEDGER_TO_MATTER)) {
        return arena_printf(arena, COUNTER_ROOT "/matter/%s#matter",
                            path + strlen(LEDGER_TO_MATTER));
    }
    const char *station =
        str_starts(path, LEDGER_AT_STATION) ? path + strlen(LEDGER_AT_STATION) : "";
    const char *rest = strchr(station, '/');
    if (rest != NULL) {
        return arena_printf(arena, COUNTER_ROOT COUNTER_LEDGER "%s?station=%.*s", rest,
                            (int)(rest - station), station);
    }
    if (str_starts(path, LEDGER_TO_CONTENT)) {
        return arena_printf(arena, COUNTER_ROOT "/content/%s", path + strlen(LEDGER_TO_CONTENT));
    }
    if (str_starts(path, LEDGER_TO_WEB "/")) {
        return arena_printf(arena, COUNTER_ROOT "%s", path + strlen(LEDGER_TO_WEB));
    }
    if (str_starts(path, PEOPLE_TO_RESIDENT)) {
        return arena_printf(arena, COUNTER_ROOT "/resident%s", path + strlen(PEOPLE_TO_RESIDENT));
    }
    if (str_starts(path, ROTA_TO_EDITOR)) {
        return arena_printf(arena, COUNTER_ROOT COUNTER_CONTENT "/duty?station=%s",
                            path + strlen(ROTA_TO_EDITOR));
    }
    if (str_starts(path, PEOPLE_TO_NEW_FILES)) {
        return arena_printf(arena, COUNTER_ROOT "/care_files?station=%s",
                            path + strlen(PEOPLE_TO_NEW_FILES));
    }
    return str_equal(path, LEDGER_TO_JOT) ? COUNTER_ROOT "/jot"
           : str_equal(path, LEDGER_TO_DESK)
               ? COUNTER_ROOT
               : arena_printf(arena, COUNTER_ROOT COUNTER_LEDGER "/%s", path);
}

void html_choice(struct html *html, int value, bool is_chosen, enum msg label)
{
    html_choose(html, (struct web_choice){.label = html_say(html, label),
                                          .name = "why",
                                          .value = text_number(html->arena, value),
                                          .is_chosen = is_chosen,
                                          .is_required = true});
}

void html_form_with(struct html *html, const char *path, const char *classes,
                    struct attributes more)
{
    html_write(html,
               "<form method=\"post\" action=\"" COUNTER_ROOT "%s\" class=\"%s\""
               " autocomplete=\"off\"%a>",
               ENCODED(path), classes, more);
    html_hidden(html, "token", html->token);
    if (html->station != NULL) {
        html_hidden(html, "here", html->station);
    }
}

const char *html_say_at_station(struct html *html, enum msg label)
{
    return html->station != NULL
               ? station_name_on_button(store_catalogue(html->store), html->station,
                                        html_say(html, label), html->lang, html->arena)
               : html_say(html, label);
}

void html_form(struct html *html, const char *path, const char *classes)
{
    html_form_with(html, path, classes, ATTRIBUTES(""));
}

void html_begin_head(struct html *html, const char *title)
{
    html_write(html, "<div class=\"head\"><h1>%s</h1>", title);
}

struct markup markup_correct_phone(struct html *html, const char *ticket)
{
    return html_format(html,
                       "<a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" CONTACT_PATH "%s\">%s</a>",
                       ticket, html_say(html, MSG_DETAILS_CORRECT));
}
