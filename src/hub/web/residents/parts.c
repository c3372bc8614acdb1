#include "hub/web/residents/parts.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "features/residents/content.h"
#include "features/residents/details.h"

struct desk *residents_make_desk(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct desk *desk = arena_alloc(turn->arena, sizeof *desk);
    *desk = (struct desk){.store = turn->store,
                          .env = env,
                          .now = env->wall(env->ctx),
                          .keys = turn->counter->keys,
                          .member = turn->member,
                          .access = &turn->job->access};
    return desk;
}

const char *residents_find_station(struct turn *turn)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const char *ids[] = {turn->member.station, turn->station, turn->session->station};
    size_t n = turn->member.station[0] != '\0' ? 1 : sizeof ids / sizeof ids[0];
    for (size_t i = 0; catalogue != NULL && i < n; i++) {
        const struct station *station = catalogue_find_station(catalogue, ids[i]);
        if (station != NULL) {
            return station->id;
        }
    }
    return n > 1 && catalogue != NULL && catalogue->stations_len > 0 ? catalogue->stations[0].id
                                                                     : "";
}

const char *residents_query_station(const struct turn *turn, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    bool chooses =
        turn->member.station[0] == '\0' && catalogue != NULL && catalogue->stations_len > 1;
    return chooses ? arena_printf(turn->arena, "?station=%s", station) : "";
}

void residents_put_link(struct html *html, const char *classes, const char *link, const char *label)
{
    html_put(html, "<a");
    html_wrap(html, " class=\"", classes, "\"");
    html_wrap(html, " href=\"" COUNTER_ROOT, link, "\">");
    html_text(html, label);
    html_put(html, "</a>");
}

void residents_put_fact(struct html *html, const char *label, const char *text)
{
    if (text[0] != '\0') {
        html_wrap(html, "<dt>", label, "</dt>");
        html_wrap(html, "<dd>", text, "</dd>");
    }
}

void residents_put_phone(struct html *html, const char *classes, const char *phone)
{
    if (phone[0] != '\0') {
        html_wrap(html, "<a class=\"", classes, "\"");
        html_wrap(html, " href=\"tel:", phone, "\">");
        html_wrap(html, "", text_phone(html->arena, phone), "</a>");
    }
}

void residents_begin_table(struct html *html, const char *classes, const char *caption,
                           const enum msg *columns, size_t n)
{
    html_wrap(html, "<table class=\"table ", classes, "\">");
    html_wrap(html, "<caption class=\"unseen\">", caption, "</caption>");
    html_put(html, "<thead><tr>");
    for (size_t i = 0; i < n; i++) {
        html_wrap(html, "<th scope=\"col\">", text_get(html->lang, columns[i]), "</th>");
    }
    html_put(html, "</tr></thead><tbody>\n");
}

/* A date of birth is YYYY-MM-DD or YYYY-MM. */
int residents_find_age(const struct person_details *details, instant now)
{
    char *end = NULL;
    struct date today = date_of_day(day_of_instant(now));
    long year = strtol(details->born, &end, 10);
    long month = *end == '-' ? strtol(end + 1, &end, 10) : 0;
    long day = *end == '-' ? strtol(end + 1, &end, 10) : 1;
    if (year < 1 || year > today.year || month < 1) {
        return -1;
    }
    return today.year - (int)year -
           (today.month < month || (today.month == month && today.day < day));
}

void residents_put_classes(struct html *html, const struct person_details *details)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_HARDSHIP); i++) {
        const struct hardship *one = &catalogue_hardships(catalogue)[i];
        if (classes_have(details->classes, one->id)) {
            html_wrap(html, " <span class=\"tag\">", text_in(one->name, html->lang), "</span>");
        }
    }
}
