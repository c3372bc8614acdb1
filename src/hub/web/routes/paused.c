#include "hub/web/routes/paused.h"

#include "base/crash.h"
#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/administration.h"
#include "hub/form/form.h"
#include "hub/web/alerts.h"
#include "hub/web/frame.h"

constexpr int CONFLICT = 409;
constexpr int FIELD_SIZE = 40;

/* Returns the URL by which a page is recognised as one that has crashed the hub. It omits the
 * parameters `lang` and `tab`, and includes `station` only if `has_station`, since only some links
 * name it. */
static const char *make_link(const struct turn *turn, bool has_station)
{
    const struct counter_request *request = turn->request;
    const char *link = request->path[0] != '\0' ? request->path : "/", *separator = "?";
    for (size_t i = 0; i < request->query_len; i++) {
        const struct counter_query *one = &request->query[i];
        if (!str_equal(one->name, "lang") && !str_equal(one->name, "tab") &&
            (has_station || !str_equal(one->name, "station"))) {
            link = arena_printf(turn->arena, "%s%s%s=%s", link, separator, one->name, one->value);
            separator = "&";
        }
    }
    return link;
}

/* Shows the result of the last action even on a paused page, because a member who has just taken an
 * alarm must learn whether that worked. */
static void put_outcome(struct turn *turn, struct html *html)
{
    struct ledger_outcome *deed = &turn->session->deed;
    if (deed->is_there && !turn->request->is_by_itself) {
        struct outline_part news =
            ledger_news(turn->lang, deed->status, &deed->verdict, deed->said);
        html_outcome(html, news.tone == OUTLINE_GOOD ? "good" : "bad", news.label);
        deed->is_there = false;
    }
}

/* Responds with the notice that the page is paused because it crashed the hub. shell/live.js moves
 * this notice into a page that is already open. */
static void answer_page(struct turn *turn, const char *name, const char *link)
{
    struct html html;
    frame_begin_bare(turn, &html);
    put_outcome(turn, &html);
    html_write(&html, "<h1>%s</h1><div id=\"paused\" role=\"alert\"><p>%s</p>",
               html_say(&html, MSG_CRASH_PAGE_TITLE), html_say(&html, MSG_CRASH_PAGE));
    html_form(&html, PAUSED_RETRY, "");
    html_hidden(&html, "page", name);
    html_hidden(&html, "link", draft_link_is_good(link) ? link : turn->request->path);
    html_submit(&html, html_say(&html, MSG_CRASH_RETRY), "little");
    html_write(&html, "</div><p>");
    html_button(&html, (struct web_button){html_say(&html, MSG_CRASH_OTHER_PAGES),
                                           .href = !member_role_is_staff(turn->member.role) ||
                                                           str_equal(link, "/more")
                                                       ? COUNTER_ROOT
                                                       : COUNTER_ROOT "/more"});
    html_write(&html, "</p></main>\n");
    counter_answer_page(turn->answer, CONFLICT, html_end(&html));
}

static bool has_crashed(const struct turn *turn, const char *name)
{
    struct crash_place place = crash_get_place();
    place.mark = alerts_make_crash_mark(&turn->member, name);
    crash_set_place(place);
    return crash_has_mark(place.mark);
}

static bool intercept_form(struct turn *turn)
{
    char entry[FIELD_SIZE], part[FIELD_SIZE];
    const char *form = turn->request->form;
    bool takes_alarm = form_take(form, "part", part, sizeof part) && str_equal(part, "alarm.take");
    if (takes_alarm || !form_take(form, "entry", entry, sizeof entry) || entry[0] == '\0' ||
        !has_crashed(turn, entry)) {
        return false;
    }
    counter_refuse(turn, CONFLICT, MSG_CRASH_ENTRY);
    return true;
}

bool paused_intercept(struct turn *turn, const char *pattern)
{
    crash_set_place((struct crash_place){COUNTER_ROOT, pattern, 0});
    /* Never pause a request without a login, or these two routes, without which a page could
     * neither hear of an alarm nor send a form. */
    if (turn->found != SESSION_IN || str_equal(pattern, COUNTER_PULSE) ||
        str_equal(pattern, "/here")) {
        return false;
    }
    if (turn->request->form != nullptr) {
        return intercept_form(turn);
    }
    /* The request that fetches the alerts is never paused. After a recorded crash, the alerts are
     * written in a simpler form instead (hub/web/alerts.h). */
    if (str_equal(pattern, COUNTER_ALERTS)) {
        (void)(has_crashed(turn, COUNTER_ALERTS) && has_crashed(turn, ALERTS_AGAIN));
        return false;
    }
    char name[HASH_NAME_SIZE];
    const char *link = make_link(turn, false);
    hash_name(link, strlen(link), name);
    bool is_paused = has_crashed(turn, name);
    if (is_paused) {
        answer_page(turn, name, make_link(turn, true));
    }
    return is_paused;
}

enum counter_next paused_take_retry(struct turn *turn)
{
    char name[HASH_NAME_SIZE], link[DRAFT_LINK_SIZE];
    if (form_take(turn->request->form, "page", name, sizeof name)) {
        crash_remove_mark(alerts_make_crash_mark(&turn->member, name));
    }
    bool has_link =
        form_take(turn->request->form, "link", link, sizeof link) && draft_link_is_good(link);
    return turn_go(turn, has_link ? link : "");
}
