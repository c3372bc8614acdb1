#include "hub/web/setup/nearby_fields.h"

#include "core/i18n/msg/setup.h"
#include "hub/form/form.h"

static const struct {
    const char *name;
    enum msg label, hint, example;
} fields[NEARBY_LISTS] = {
    {"f.estates", MSG_NEARBY_ESTATES, MSG_NEARBY_ESTATES_HINT, MSG_NEARBY_ESTATES_EXAMPLE},
    {"f.streets", MSG_NEARBY_STREETS, MSG_NEARBY_STREETS_HINT, MSG_NEARBY_STREETS_EXAMPLE},
};

struct nearby nearby_fields_read(const char *form, struct arena *arena)
{
    struct nearby nearby = {};
    for (int i = 0; i < NEARBY_LISTS; i++) {
        nearby.lines[i] = form_take_pasted(form, fields[i].name, true, arena);
    }
    return nearby;
}

void nearby_fields_put(struct html *html, const struct nearby *nearby, bool shows_problems)
{
    for (int i = 0; i < NEARBY_LISTS; i++) {
        const char *problem = shows_problems ? nearby->problems[i] : nullptr;
        html_textarea(
            html,
            (struct web_field){
                html_say(html, fields[i].label), fields[i].name, nearby->lines[i],
                .id = fields[i].name, .error = problem, .help = html_say(html, fields[i].example),
                .classes = "nearby",
                .beside = html_format(html, "<small>%s</small>", html_say(html, fields[i].hint)),
                .more = html_attributes(html, " rows=\"3\"%a",
                                        html_flag(problem != nullptr, "autofocus"))});
    }
}
