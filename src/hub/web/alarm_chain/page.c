/* The alarm readiness page. It shows whether an alarm would reach a person, each condition (link of
 * the chain) on which that depends, and whom an alarm would call tonight, in order. */
#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/intake.h"
#include "features/alarm_chain/assumed.h"
#include "features/escalation/content.h"
#include "features/notifications/pages.h"
#include "features/publishing/publication.h"
#include "hub/web/administration/administration.h"
#include "hub/web/alarm_chain/parts.h"
#include "hub/web/frame.h"

static const struct look {
    const char *name, *colour, *icon;
} looks[] = {[CHAIN_UNUSED] = {"unused", "muted", nullptr},
             [CHAIN_GOOD] = {"good", "green", "check"},
             [CHAIN_UNCONFIRMED] = {"unconfirmed", "yellow", "mark-yellow"},
             [CHAIN_UNTRIED] = {"untried", "yellow", "mark-yellow"},
             [CHAIN_WEAK] = {"weak", "yellow", "mark-yellow"},
             [CHAIN_BROKEN] = {"broken", "red", "mark-red"}};

static struct markup format_state(struct html *html, enum chain_state state, const char *word)
{
    return html_format(html, "<span class=\"state whole %s\">%s %s</span>", looks[state].colour,
                       markup_icon(html, looks[state].icon), word);
}

/* ---- the links ---- */

static const char *add_ref(struct arena *arena, const char *list, const char *one, const char *ref)
{
    return ref[0] != '\0' ? arena_printf(arena, "%s%s/%s", list, one, ref) : list;
}

/* Returns the URL of the page on which this failed alarm readiness check is fixed, or NULL if this
 * staff member cannot fix it. */
static const char *find_remedy(const struct turn *turn, const struct chain_link *link,
                               const char *station)
{
    struct arena *arena = turn->arena;
    const char *path = nullptr;
    bool may = drill_may_plan(&turn->member, station);
    switch (link->remedy) {
    case REMEDY_WEEK:
        path = COUNTER_LEDGER "/rota";
        may = publication_may(turn->store, &turn->member, station);
        break;
    case REMEDY_ROTA:
        path = add_ref(arena, COUNTER_CONTENT "/duty", "/edit", link->ref);
        may = publication_may(turn->store, &turn->member, station);
        break;
    case REMEDY_STATION:
        path = add_ref(arena, COUNTER_CONTENT "/station", "/edit", station);
        may = publication_may(turn->store, &turn->member, station);
        break;
    case REMEDY_PHONE:
        path = add_ref(arena, COUNTER_LEDGER "/" MESSAGES_PHONES, "", link->ref);
        break;
    case REMEDY_CHANNEL:
        path = add_ref(arena, COUNTER_LEDGER "/" MESSAGES_CHANNELS, "", link->ref);
        break;
    case REMEDY_KIOSK:
        path = add_ref(arena, ADMIN_ROOT, "/kiosk", link->ref);
        break;
    case REMEDY_SENSOR:
        path = add_ref(arena, COUNTER_LEDGER "/sensors", "/one", link->ref);
        may = may && link->state != CHAIN_UNUSED;
        break;
    case REMEDY_HUB:
        return may && link->state > CHAIN_GOOD ? COUNTER_ROOT "?desk#health" : nullptr;
    case REMEDY_DRILL:
        return may ? "#drill" : nullptr;
    case REMEDY_DRILL_LOG:
        return "#drills";
    }
    return may ? chain_page_address(turn, path, station) : nullptr;
}

static const char *choose_remedy_classes(const struct chain_link *link, bool is_primary)
{
    if (is_primary) {
        return "primary little act";
    }
    if (link->state > CHAIN_GOOD) {
        return "little act";
    }
    return "plain little act";
}

static void put_links(const struct turn *turn, struct html *html, const struct alarm_chain *chain,
                      const char *station)
{
    static const char *const icons[CHAIN_LINKS] = {
        [CHAIN_ROTA] = "calendar", [CHAIN_PHONES] = "phone", [CHAIN_CHANNELS] = "talk",
        [CHAIN_LIMITS] = "dial",   [CHAIN_KIOSKS] = "board", [CHAIN_SENSORS] = "pulse",
        [CHAIN_HUB] = "building",  [CHAIN_DRILL] = "whistle"};
    bool has_primary = false;
    html_write(html, "<div class=\"card\" id=\"links\" data-live><ol class=\"rows chain\">\n");
    for (int i = 0; i < CHAIN_LINKS; i++) {
        const struct chain_link *link = &chain->links[i];
        const char *name = alarm_chain_link_name((enum chain_link_kind)i);
        const char *href = find_remedy(turn, link, station);
        bool is_primary = !has_primary && link->state == CHAIN_BROKEN;
        has_primary = has_primary || is_primary;
        html_write(html,
                   "<li class=\"%s\" data-link=\"%s\">%s<b class=\"name\">%s</b>%s"
                   "<span class=\"grow\"><span>%s</span>%s</span>",
                   looks[link->state].name, name, markup_icon(html, icons[i]),
                   html_say_word(html, "chain_link", name),
                   format_state(html, link->state,
                                html_say_word(html, "chain_state", looks[link->state].name)),
                   link->finding, html_some(html, "<small>%s</small>", link->detail));
        if (href != nullptr) {
            html_button(html,
                        (struct web_button){link->action, .href = href,
                                            .classes = choose_remedy_classes(link, is_primary)});
        }
        html_write(html, "</li>\n");
    }
    html_write(html, "</ol></div>\n");
}

/* ---- the rest ---- */

static void put_ladder(struct html *html, const struct chain_question *question,
                       const struct alarm_chain *chain)
{
    const struct escalation *settings =
        catalogue_find_escalation(question->catalogue, question->station);
    html_card_begin(html, (struct web_card){html_say(html, MSG_CHAIN_PLAYED,
                                                     text_clock(html->arena, chain->played_at)),
                                            .id = "ladder", .is_live = true});
    if (chain->steps_len == 0) {
        html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_CHAIN_PLAYED_NOBODY));
        html_card_end(html);
        return;
    }
    html_write(html, "<ul class=\"rows\">\n");
    for (const struct chain_step *step = chain->steps; step < chain->steps + chain->steps_len;
         step++) {
        const char *word = html_say_word(html, step->is_post ? "chain_post" : "chain_call",
                                         looks[step->state].name);
        html_write(html,
                   "<li><b class=\"time\">%s</b><span class=\"grow\">%s<small>%s</small></span>%s"
                   "</li>\n",
                   text_clock(html->arena, step->at), step->who, step->role,
                   format_state(html, step->state, word));
    }
    html_write(html, "</ul><footer class=\"small\">%s</footer>",
               html_say(html, MSG_CHAIN_PLAYED_THEN, settings->repeat_minutes));
    html_card_end(html);
}

static void put_assumed(struct html *html, const struct chain_question *question)
{
    const struct assumption *one =
        assumed_list(question->catalogue, question->station, html->lang, html->arena);
    if (one == nullptr) {
        return;
    }
    html_card_begin(html, (struct web_card){html_say(html, MSG_ASSUMED_TITLE), .id = "assumed"});
    html_write(html, "<ul class=\"rows\">\n");
    for (; one != nullptr; one = one->next) {
        html_write(html, "<li><span class=\"grow\">%s</span></li>\n", one->text);
    }
    html_write(html, "</ul><footer class=\"small\">%s</footer>", html_say(html, MSG_ASSUMED_HINT));
    html_card_end(html);
}

static void put_head(const struct turn *turn, struct html *html)
{
    const char *why = turn_query(turn, "why");
    instant tell_at = instant_of_day(day_of_instant(html->now), CHAIN_TELL_FROM_S);
    html_write(html, "<div class=\"head\"><h1>%s</h1><p class=\"muted\">%s</p>",
               html_say(html, MSG_CHAIN_TITLE), html_say(html, MSG_CHAIN_QUESTION));
    html_write(html, "<p class=\"small end\" id=\"checked\" data-live>%s</p>%s</div>\n",
               html_say(html, MSG_CHAIN_CHECKED, text_clock(html->arena, html->now),
                        text_clock(html->arena, tell_at)),
               html->related);
    html_outcome(html, "bad",
                 why != nullptr ? text_word(html->lang, "drill_refusal", why) : nullptr);
}

enum counter_next alarm_chain_show(struct turn *turn)
{
    struct html html;
    struct chain_question question;
    if (!chain_page_ask(turn, &question)) {
        return turn_go(turn, "");
    }
    struct alarm_chain chain = alarm_chain_judge(&question);
    const struct look *look = &looks[chain.state];
    frame_begin(turn, &html, text_get(turn->lang, MSG_CHAIN_TITLE), "alarm-chain");
    put_head(turn, &html);
    html_write(&html,
               "<div class=\"split narrow\"><div class=\"stack\">\n"
               "<section class=\"chain-answer %s\" id=\"answer\" data-live>%s<div class=\"grow\">"
               "<h2 class=\"%s\">%s</h2><p>%s</p></div></section>\n",
               look->name, markup_icon(&html, look->icon), look->colour, chain.answer,
               chain.detail);
    put_links(turn, &html, &chain, question.station);
    put_assumed(&html, &question);
    html_write(&html, "</div><div class=\"stack\">\n");
    put_ladder(&html, &question, &chain);
    chain_page_put_drill(turn, &html, &question);
    chain_page_put_drill_log(&html, question.station);
    html_write(&html, "</div></div>\n");
    return frame_end(turn, &html);
}

/* ---- the start page ---- */

static const char *put_broken(const struct turn *turn, struct html *html,
                              const struct chain_question *question)
{
    struct alarm_chain chain = alarm_chain_judge(question);
    for (int i = 0; i < CHAIN_LINKS; i++) {
        if (chain.links[i].state == CHAIN_BROKEN) {
            struct markup link =
                html_format(html, "<a href=\"%s\"><b>%s</b> %s</a>",
                            chain_page_address(turn, ALARM_CHAIN_ROOT, question->station),
                            html_say(html, MSG_CHAIN_BANNER, chain.broken), chain.links[i].finding);
            html_notice_box(html, (struct web_notice){"warn chain-broken", .content = link});
            return arena_printf(html->arena, "%s/%s", question->station,
                                alarm_chain_link_name((enum chain_link_kind)i));
        }
    }
    return "";
}

const char *alarm_chain_put_banners(const struct turn *turn, struct html *html)
{
    struct chain_question question;
    struct channel *channels = nullptr;
    struct drill drill;
    /* Write no banner for a station without notification channels, because the start page has its
     * own warning for that. */
    if (!chain_page_ask(turn, &question) ||
        channel_list(turn->store, question.station, turn->arena, &channels) == 0) {
        return "";
    }
    if (drill_find_calling(turn->store, question.station, &drill)) {
        size_t mark = html_mark(html);
        html_write(html, "<p class=\"grow\"><b>%s</b> %s</p>", html_say(html, MSG_DRILL_MARK),
                   html_say(html, MSG_DRILL_PRESS));
        chain_page_put_drill_button(
            html, &drill, "take",
            (struct web_button){html_say(html, MSG_ALARM_TAKE), .classes = "little"});
        html_notice_box(html, (struct web_notice){"drill-running", .content = html_cut(html, mark),
                                                  .has_blocks = true});
    }
    return drill_may_plan(&turn->member, question.station) ? put_broken(turn, html, &question) : "";
}
