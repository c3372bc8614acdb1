#include "hub/public/kept/kept.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "core/i18n/msg/phone.h"
#include "hub/public/files.h"

constexpr int KEPT_DAYS = 90;
constexpr int SHOWN = 200;

static struct markup make_button(struct html *html, const char *classes, enum msg label)
{
    return markup_button(html, (struct web_button){html_say(html, label), .classes = classes,
                                                   .more = ATTRIBUTES(" type=\"button\"")});
}

static void add_storage_script(struct public_visit *visit)
{
    if (visit->script == nullptr || strstr(visit->script, public_kept_js) == nullptr) {
        public_add_script(visit, public_kept_js);
    }
}

void kept_note_arrival(struct public_visit *visit)
{
    add_storage_script(visit);
    public_add_script(visit, "keptHere.arrive();\n");
}

/* Writes the card that offers to save the ticket on the phone. The time to keep the ticket is sent
 * as a duration, not a date, because the phone's clock may be wrong. */
void kept_put_offer(struct public_visit *visit, const struct kept_ticket *ticket)
{
    struct html *html = &visit->html;
    int64_t left_s = ticket->last_at > html->now ? ticket->last_at - html->now : 0;
    html_write(html,
               "<div class=\"card\" id=\"keep\" hidden data-number=\"%s\" data-title=\"%s\""
               " data-rank=\"%s\" data-kept-s=\"%s\"%a%a><ul class=\"rows\" aria-live=\"polite\">",
               ticket->number, ticket->title, text_number(html->arena, ticket->rank),
               text_number(html->arena, left_s + (int64_t)KEPT_DAYS * DAY_S),
               html_flag(ticket->is_new, "data-new"), html_flag(ticket->is_secret, "data-secret"));
    html_write(html, "<li><span class=\"grow\">%s</span>%s</li>", html_say(html, MSG_KEPT_ASK),
               make_button(html, "little keep", MSG_KEPT_KEEP));
    html_write(html, "<li tabindex=\"-1\">%s</li>", html_say(html, MSG_KEPT_DONE));
    html_write(html, "</ul></div>\n");
    add_storage_script(visit);
    public_add_script(visit, public_kept_offer_js);
}

void kept_put_removal(struct public_visit *visit, const char *number, struct markup code)
{
    struct html *html = &visit->html;
    html_write(html,
               "<details class=\"card fold\" id=\"remove\" hidden data-number=\"%s\""
               " data-unsaved=\"%s\"><summary>%s<b class=\"grow\">%s</b>%s</summary>",
               number, html_say(html, MSG_KEPT_CLEAR), markup_icon(html, "trash"),
               html_say(html, MSG_KEPT_REMOVE), markup_icon_as(html, "down", "i caret"));
    html_write(html,
               "<div class=\"body stack close\"><p>%s</p><div class=\"stack close centre\">%s</div>"
               "<p class=\"small\">%s</p>%s</div></details>\n",
               html_say(html, MSG_KEPT_REMOVE_LINE), code, html_say(html, MSG_KEPT_BACK),
               make_button(html, "danger full", MSG_KEPT_REMOVE_DO));
    add_storage_script(visit);
    public_add_script(visit, public_kept_remove_js);
}

enum route_next kept_send_row(struct public_visit *visit, const struct kept_ticket *ticket,
                              const char *date, const char *state)
{
    json_auto_t *row = ticket == nullptr
                           ? json_object()
                           : json_pack("{s:s, s:I, s:s, s:s}", "title", ticket->title, "rank",
                                       (json_int_t)ticket->rank, "date", date, "state", state);
    if (ticket != nullptr && !markup_is_empty(ticket->code)) {
        json_object_set_new(row, "code", json_string(ticket->code.html));
    }
    SCOPED_FREE char *text = json_dumps(row, JSON_COMPACT);
    const char *body = arena_printf(visit->html.arena, "%s", text != nullptr ? text : "{}");
    (void)route_answer(visit->call, SHOWN, "application/json", body);
    return ROUTE_ANSWERS;
}

void kept_put_some(struct public_visit *visit, int most, const char *all)
{
    struct html *html = &visit->html;
    struct markup more = all == nullptr
                             ? MARKUP("")
                             : html_format(html, "<a href=\"%s\" hidden>%s</a>",
                                           public_link(visit, all), html_say(html, MSG_KEPT_ALL));
    html_write(
        html,
        "<div class=\"card\" id=\"kept\" hidden data-most=\"%d\"><header><h2>%s</h2>%s</header>"
        "<ul class=\"rows\"></ul><template><li><span class=\"grow\"><a class=\"open\"></a>"
        "<small></small><b class=\"state\"></b></span>%s</li></template></div>\n",
        most, html_say(html, MSG_KEPT_TITLE), more, markup_icon_as(html, "next", "i caret"));
    add_storage_script(visit);
    public_add_script(visit, public_kept_list_js);
}

static void put_question(struct html *html)
{
    html_write(html,
               "<div class=\"card\" id=\"kept-question\" hidden><div class=\"body stack close\">"
               "<h2 tabindex=\"-1\">%s</h2><p>%s</p></div><ul class=\"rows\"></ul>",
               html_say(html, MSG_KEPT_FORGET_ASK), html_say(html, MSG_KEPT_FORGET_CODES));
    html_write(html,
               "<template><li><span class=\"grow\"><b></b><small></small></span>"
               "<div class=\"kept-code\"></div><p class=\"error\" hidden>%s</p>%s</li></template>",
               html_say(html, MSG_KEPT_NO_CODE), make_button(html, "little", MSG_KEPT_REMOVE_ONE));
    html_write(html, "<div class=\"body stack close\"><p class=\"small\">%s</p>%s%s</div></div>\n",
               html_say(html, MSG_KEPT_BACK), make_button(html, "danger full", MSG_KEPT_FORGET_DO),
               make_button(html, "full stay", MSG_KEPT_STAY));
}

void kept_put_all(struct public_visit *visit)
{
    struct html *html = &visit->html;
    kept_put_some(visit, 0, nullptr);
    html_write(html, "<p id=\"kept-none\">%s</p>", html_say(html, MSG_KEPT_NONE));
    html_write(html,
               "<div class=\"card\" id=\"kept-all\" hidden><ul class=\"rows\" aria-live=\"polite\">"
               "<li id=\"kept-contact\"><span class=\"grow\"><b>%s</b><small></small></span></li>",
               html_say(html, MSG_KEPT_CONTACT));
    html_write(html, "<li><span class=\"grow\">%s</span>%s</li>",
               html_say(html, MSG_KEPT_FORGET_LINE),
               make_button(html, "little forget", MSG_KEPT_FORGET));
    html_write(html, "<li id=\"kept-gone\" tabindex=\"-1\" hidden>%s</li></ul></div>\n",
               html_say(html, MSG_KEPT_GONE));
    put_question(html);
    html_write(html, "<p class=\"small\">%s</p>\n",
               html_say(html, MSG_KEPT_HINT, (int64_t)KEPT_DAYS));
    public_add_script(visit, public_kept_forget_js);
}
