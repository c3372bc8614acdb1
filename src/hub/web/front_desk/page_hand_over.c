/* 交接班: to whom all goes that the member has taken, and that colleague's yes with badge and PIN.
 */
#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/front_desk/matter.h"
#include "hub/web/sessions/session.h"

static void put_colleagues(struct html *html, const struct member *member, const char *chosen)
{
    size_t room = member_list(html->store, member->station, NULL, 0) + 1;
    struct member *all = arena_array(html->arena, room, sizeof *all);
    size_t n = member_list(html->store, member->station, all, room), shown = 0;
    html_write(html, "<h2>%s</h2>\n<div class=\"line colleagues\">\n",
               html_say(html, MSG_STAFF_TO_WHOM));
    for (size_t i = 0; i < n && i < room; i++) {
        if (!all[i].is_active || str_equal(all[i].id, member->id)) {
            continue;
        }
        struct attributes pressed =
            html_attribute(html, "aria-pressed", str_equal(all[i].id, chosen) ? "true" : NULL);
        html_form(html, "/hand_over", "");
        html_hidden(html, "to", all[i].id);
        html_button(html, (struct web_button){all[i].name, .more = pressed});
        html_write(html, "</form>\n");
        shown++;
    }
    html_write(html, "</div>\n%s",
               html_some(html, "<p>%s</p>\n", shown == 0 ? html_say(html, MSG_STAFF_ALONE) : NULL));
}

static void put_refusal(struct html *html, const char *why)
{
    html_notice_box(html, (struct web_notice){"bad", html_format(html, "<p>%s</p>", why),
                                              .is_outcome = true, .has_blocks = true});
}

/* Each with its reason; its own page passes it on to somebody else. */
static void put_kept(struct html *html, const json_t *kept, const char *name)
{
    put_refusal(html, html_say(html, MSG_COUNTER_KEPT, json_array_size(kept), name));
    html_write(html, "<ul class=\"rows kept\">\n");
    for (size_t i = 0; i < json_array_size(kept); i++) {
        const json_t *matter = json_array_get(kept, i);
        char shown[NUMBER_SHOWN_SIZE];
        number_show(row_text(matter, "ticket"), shown);
        html_write(
            html,
            "<li><span class=\"grow\"><a class=\"open\" href=\"" COUNTER_ROOT "/matter/%s\">%s</a>"
            "<small>%s · %s</small></span><span class=\"small\">%s</span>%s</li>\n",
            row_text(matter, "ticket"), matter_title(matter, html->lang), shown,
            html_say_word(html, "counter_kept", row_text(matter, "reason")),
            html_say(html, MSG_STAFF_MOVE_TRANSFER), markup_icon_as(html, "next", "i caret"));
    }
    html_write(html, "</ul>\n");
}

static void put_receiving(struct html *html, const char *name)
{
    html_write(html, "<h2>%s</h2><p>%s</p>\n", html_say(html, MSG_STAFF_RECEIVE, name),
               html_say(html, MSG_STAFF_RECEIVE_HINT, name));
    html_form(html, "/receive", "receive");
    /* The same page sent twice is one op. */
    html_hidden(html, "turn", text_number(html->arena, html->now));
    html_badge_fields(html);
    html_submit(html, html_say(html, MSG_STAFF_HAND_OVER), "primary");
    html_write(html, "\n<p class=\"hint\">%s</p>\n", html_say(html, MSG_STAFF_RECEIVE_ALONE, name));
}

void page_hand_over(struct html *html, const struct session *session, const struct member *member,
                    const json_t *answer)
{
    struct member to;
    int64_t n = row_int(answer, "n"), charges = row_int(answer, "charges");
    const json_t *kept = json_object_get(answer, "kept");
    bool is_chosen = n + charges > 0 && session->receiver[0] != '\0' &&
                     member_find(html->store, session->receiver, &to) && to.is_active;
    html_begin_head(html, text_get(html->lang, MSG_STAFF_HAND_OVER));
    html_write(html, "</div>\n");
    page_outcome(html, session, NULL);
    html_card_begin(html, (struct web_card){.title = NULL});
    html_write(html, "<div class=\"body stack close\">");
    if (n + charges == 0) {
        html_write(html, "<p>%s</p>", html_say(html, MSG_STAFF_HAND_OVER_NONE));
    } else {
        html_write(html, "<p>%s%s%s</p>\n", n > 0 ? html_say(html, MSG_STAFF_HAND_OVER_N, n) : "",
                   n > 0 && charges > 0 ? " " : "",
                   charges > 0 ? html_say(html, MSG_CARE_HAND_OVER_N, charges) : "");
        html_write(html,
                   "<p><a href=\"" COUNTER_ROOT
                   "/ledger/posts/of/%s\">%s</a> <small>%s</small></p>\n",
                   member->id, html_say(html, MSG_POSTS_SOME), html_say(html, MSG_POSTS_SOME_LINE));
        put_colleagues(html, member, is_chosen ? to.id : "");
    }
    if (is_chosen) {
        html_write(html, "</div><div class=\"body stack close\">");
        if (row_int(answer, "keeps_charges") != 0) {
            put_refusal(html, html_say(html, MSG_REASON_CARE_NO_STEWARD));
        } else if (json_array_size(kept) > 0) {
            put_kept(html, kept, to.name);
        } else {
            put_receiving(html, to.name);
        }
    }
    html_write(html, "</div>");
    html_card_end(html);
}
