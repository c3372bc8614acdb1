#include "hub/serve/drill_page.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/common.h"
#include "core/staff/member.h"
#include "features/alarm_chain/drill.h"
#include "hub/html/components.h"

/* Returns the page's stylesheet. The browsers inside chat apps can be old, so it uses no CSS
 * variables and no flex gap. */
static struct markup make_style(void)
{
    return MARKUP(
        "<style>*{box-sizing:border-box}h1,p{margin:0}"
        "body{margin:0;background:#f4f2ec;color:#17211d;overflow-wrap:anywhere;"
        "font:17px/1.45 'PingFang SC','Noto Sans CJK SC','Microsoft YaHei',system-ui,sans-serif}"
        "header{background:#0b4a90;color:#fff}.passed{background:#0b5945}"
        "header>div,main{max-width:480px;margin:0 auto;padding:20px 16px}"
        "header a{float:right;padding:12px 0 12px 16px;color:#fff}h1{font-size:34px}"
        "main>*{margin-bottom:14px}fieldset{min-width:0;margin:0 0 14px;padding:0;border:0}"
        ".notice{padding:10px 14px;border:2px solid #664a00;border-radius:12px;background:#fff3cc}"
        "legend{padding:0 0 6px;font-weight:bold}"
        ".names{display:grid;grid-template-columns:1fr 1fr;grid-gap:8px}"
        "label{display:flex;align-items:center;min-height:48px;padding:4px 10px;"
        "border:1px solid #7e7b72;border-radius:10px;background:#fff;font-weight:bold}"
        "input{flex:none;width:22px;height:22px;margin:0 8px 0 0}"
        "button{position:-webkit-sticky;position:sticky;bottom:8px;width:100%;height:96px;border:0;"
        "border-radius:20px;background:#0b4a90;color:#fff;font:inherit;font-size:40px;"
        "font-weight:bold}</style>");
}

static enum msg choose_heading(const struct drill *drill)
{
    switch (drill->state) {
    case DRILL_PASSED:
        return MSG_DRILL_LINK_PASSED;
    case DRILL_RUNNING:
        return MSG_DRILL_MARK;
    default:
        return MSG_DRILL_LINK_OVER;
    }
}

static void put_head(struct html *html, const struct drill *drill)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, drill->station) : nullptr;
    bool is_chinese = html->lang == LANG_ZH;
    html_write(html,
               "<!doctype html>\n<html lang=\"%s\"><head><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
               "<meta name=\"robots\" content=\"noindex\">"
               "<meta name=\"referrer\" content=\"no-referrer\"><title>%s</title>%s</head>\n",
               is_chinese ? "zh-CN" : "en", html_say(html, MSG_DRILL_MARK), make_style());
    html_write(html,
               "<body><header%a><div><a href=\"?lang=%s\" lang=\"%s\">%s</a><h1>%s</h1><p>%s</p>"
               "</div></header><main>\n",
               html_attribute(html, "class", drill->state == DRILL_PASSED ? "passed" : ""),
               is_chinese ? "en" : "zh", is_chinese ? "en" : "zh-CN",
               html_say(html, MSG_LANG_SWITCH), html_say(html, choose_heading(drill)),
               station != nullptr ? text_in(station->name, html->lang) : drill->station);
}

static const char *name_with_station(struct html *html, const struct member *member)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, member->station) : nullptr;
    return station != nullptr ? html_say(html, MSG_ALARM_NEXT_DOOR,
                                         text_in(station->name, html->lang), member->name)
                              : member->name;
}

/* Writes the form on which a staff member picks a name and answers the drill. The station's own
 * staff are listed first. */
static void put_form(struct html *html, const struct drill *drill)
{
    size_t room = member_list(html->store, "", nullptr, 0);
    struct member *members = arena_array(html->arena, room + 1, sizeof *members);
    size_t n = member_list(html->store, "", members, room);
    html_write(html, "<form method=\"post\"><fieldset><legend>%s</legend><div class=\"names\">",
               html_say(html, MSG_ALARM_LINK_WHO));
    for (int is_own = 1; is_own >= 0; is_own--) {
        for (size_t i = 0; i < n && i < room; i++) {
            if (str_equal(members[i].station, drill->station) == (is_own != 0) &&
                drill_may_take(html->store, drill, &members[i])) {
                html_write(html,
                           "<label><input type=\"radio\" name=\"member\" required value=\"%s\">%s"
                           "</label>\n",
                           members[i].id,
                           is_own != 0 ? members[i].name : name_with_station(html, &members[i]));
            }
        }
    }
    html_write(html, "</div></fieldset><button>%s</button></form>\n",
               html_say(html, MSG_ALARM_TAKE));
}

static const char *say_why_running(struct html *html, const struct alarm_page_request *request)
{
    if (request->why[0] != '\0') {
        return html_say(html, str_equal(request->why, ALARM_PAGE_NO_NAME) ? MSG_ALARM_LINK_NO_NAME
                                                                          : MSG_DRILL_REFUSAL_BUSY);
    }
    enum drill_refusal refusal = drill_check_taking(html->store, request->alarm, request->member);
    return request->member[0] != '\0' && refusal != DRILL_ALLOWED
               ? html_say_word(html, "drill_refusal", drill_refusal_word(refusal))
               : nullptr;
}

bool drill_page_write(struct arena *arena, struct store *reader,
                      const struct alarm_page_request *request, struct hub_page *out)
{
    struct drill drill;
    if (request->alarm == nullptr || !drill_find(reader, request->alarm, &drill)) {
        return false;
    }
    struct html html = {
        .arena = arena, .store = reader, .lang = request->lang, .now = request->now};
    put_head(&html, &drill);
    if (drill.state == DRILL_RUNNING) {
        html_outcome(&html, "bad", say_why_running(&html, request));
        html_write(&html, "<p>%s</p>\n", html_say(&html, MSG_DRILL_PRESS));
        put_form(&html, &drill);
    } else {
        html_write(&html, "<p><b>%s</b></p><p>%s</p>\n",
                   drill_say_outcome(reader, &drill, html.lang, arena),
                   html_say(&html, drill.state == DRILL_GAVE_WAY ? MSG_DRILL_SEE_ALARM
                                                                 : MSG_DRILL_NOTHING_TO_DO));
    }
    html_write(&html, "</main>");
    *out = (struct hub_page){.status = 200, .html = html_end(&html)};
    return true;
}
