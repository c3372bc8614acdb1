/* The words, the buttons and their ops all come from the ledger (features/emergency/alarm_pages.c).
 * This file arranges them, and puts a sensor's door first. No alarm's button waits for a signal:
 * the page offers phones. */
#include <string.h>

#include "base/str.h"
#include "core/pages/privacy.h"
#include "features/emergency/alarm.h"
#include "features/escalation/on_duty.h"
#include "features/sensors/danger.h"
#include "hub/web/frame.h"
#include "hub/web/page_studio.h"
#include "hub/web/phone/phone.h"

enum { NONCE_BYTES = 8 };

struct alarm_view {
    struct html *html;
    struct studio_view ledger;
    struct alarm alarm;
    bool is_fire;
    struct sensor_door door; /* Its place is NULL unless this is a sensor's open alarm. */
};

static bool is_untaken(const struct alarm *alarm)
{
    return alarm->closed_at == 0 && alarm->taken_at == 0;
}

static void put_siren(const struct alarm_view *view, const char *up)
{
    struct html *html = view->html;
    const struct alarm *alarm = &view->alarm;
    int64_t minutes = (html->now - alarm->raised_at) / MINUTE_S;
    struct text what = {alarm->what[LANG_ZH], alarm->what[LANG_EN]};
    bool has_door = view->door.place != NULL; /* The place then follows at once. */
    const char *icon = has_door ? NULL : is_untaken(alarm) ? "bell" : "check";
    const char *title = has_door ? text_in(what, html->lang) : view->ledger.outline.title;
    const char *waits =
        is_untaken(alarm) && minutes > 0 ? html_say(html, MSG_PHONE_ALARM_WAITS, minutes) : NULL;
    html_write(html,
               "<div class=\"siren stack close%s\"><a class=\"back\" href=\"%s\">%s %s</a>"
               "%s%s%s%s</div>\n",
               is_untaken(alarm) ? "" : " calm",
               ledger_link_with(html->arena, up, view->ledger.query),
               markup_icon_as(html, "back", "i caret"), html_say(html, MSG_ALARM_TITLE),
               markup_icon(html, icon), html_some(html, "<h1>%s</h1>", title),
               html_some(html, "<p><b>%s</b></p>", view->ledger.outline.line),
               html_some(html, "<p>%s</p>", waits));
}

/* A caution does not interrupt a screen reader. */
static void put_note(struct html *html, const struct outline_part *note)
{
    bool is_wrong = note->tone == OUTLINE_WRONG;
    const char *tone = is_wrong ? "bad" : note->tone == OUTLINE_CAUTION ? "warn" : "good";
    struct markup words = html_format(html, "%s%s", html_some(html, "<b>%s</b>", note->label),
                                      html_some(html, " %s", note->line));
    struct attributes role = html_attribute(html, "role", is_wrong ? "alert" : "status");
    html_notice_box(html, (struct web_notice){tone, words, .more = role});
}

/* Writes the run of facts that begins at `at` as a card, and returns its length. */
static size_t put_facts(const struct alarm_view *view, size_t at)
{
    struct html *html = view->html;
    const struct outline *outline = &view->ledger.outline;
    size_t n = 0;
    bool has_heading = at > 0 && outline->parts[at - 1].kind == OUTLINE_HEADING;
    html_write(html, "<div class=\"card\">%s<dl class=\"body facts\">",
               html_some(html, "<header><h2>%s</h2></header>",
                         has_heading ? outline->parts[at - 1].label : NULL));
    for (; at + n < outline->n && outline->parts[at + n].kind == OUTLINE_FACT; n++) {
        const struct outline_part *fact = &outline->parts[at + n];
        /* A fact that is only a label is shown too. */
        html_fact(html, fact->label,
                  fact->line != NULL && fact->line[0] != '\0' ? fact->line : " ");
    }
    html_write(html, "</dl></div>\n");
    return n;
}

static void put_action(const struct alarm_view *view, const struct outline_part *part,
                       const char *classes)
{
    struct html *html = view->html;
    struct web_button button = {part->label, .classes = classes,
                                .more = html_attribute(html, "data-part", part->id)};
    if (part->deed != NULL) {
        part_begin_form(html, &view->ledger, "");
        html_hidden(html, "part", part->id);
        html_hidden(html, "deed", ledger_deed_mark(html->arena, part));
        html_write(html, "%s</form>", markup_button(html, button));
    } else {
        button.href = ledger_link_with(html->arena, part->go, view->ledger.query);
        html_button(html, button);
    }
}

static void put_emergency_call(struct html *html, const char *number)
{
    phone_put_call(html, number, html_say(html, MSG_ALARM_LINK_CALL, number), false);
}

static void put_door(const struct alarm_view *view)
{
    struct html *html = view->html;
    const struct sensor_door *door = &view->door;
    html_card_begin(html, (struct web_card){.id = "door", .classes = "door"});
    html_write(html, "<h2>%s</h2><div class=\"line even\">", door->place);
    phone_put_call(html, door->phone, text_get(html->lang, MSG_DANGER_CALL_RESIDENT), false);
    phone_put_call(html, door->contact_phone, text_get(html->lang, MSG_DANGER_CALL_CONTACT), false);
    put_emergency_call(html, view->is_fire ? "119" : "120");
    html_write(html, "</div>");
    html_card_end(html);
}

static void put_buttons(const struct alarm_view *view)
{
    struct html *html = view->html;
    const struct outline *outline = &view->ledger.outline;
    const struct outline_part *end = outline->parts + outline->n;
    for (const struct outline_part *part = outline->parts; part < end; part++) {
        if (part->kind == OUTLINE_MAIN) {
            put_action(view, part, is_untaken(&view->alarm) ? "go" : "primary large full");
        } else if (part->kind == OUTLINE_TOOL && part->deed != NULL) {
            put_action(view, part, "full");
        }
    }
    html_write(html, "<div class=\"line even\">");
    const char *duty = on_duty_phone(store_catalogue(html->store), view->alarm.station, html->now);
    phone_put_call(html, duty, text_get(html->lang, MSG_PHONE_CALL_DESK), false);
    if (view->door.place == NULL) {
        put_emergency_call(html, view->is_fire ? "119" : "120");
    }
    put_emergency_call(html, view->is_fire ? "120" : "119");
    /* A PC cannot dial. */
    html_write(html, "</div>%s",
               html_some(html, "<p class=\"centre\">%s</p>",
                         duty[0] != '\0' ? html_say(html, MSG_ESCALATION_PHONE, duty) : NULL));
    html_write(html, "<section class=\"closing\"><h2>%s</h2>", html_say(html, MSG_ALARM_END));
    for (const struct outline_part *part = outline->parts; part < end; part++) {
        if (part->kind == OUTLINE_TOOL && part->go != NULL) {
            put_action(view, part, "plain");
        }
    }
    html_write(html, "</section>\n");
}

/* The buttons follow the alarm's own facts, and come before the list of who was told. A
 * sensor's door takes the place of those facts. */
static void put_parts(const struct alarm_view *view)
{
    const struct outline *outline = &view->ledger.outline;
    bool needs_buttons = view->alarm.closed_at == 0;
    bool has_door = view->door.place != NULL;
    if (has_door) {
        put_door(view);
    }
    for (size_t at = 0; at < outline->n; at++) {
        enum outline_part_kind kind = outline->parts[at].kind;
        if (needs_buttons && kind != OUTLINE_NOTE && kind != OUTLINE_ROW &&
            (has_door || kind != OUTLINE_FACT)) {
            put_buttons(view);
            needs_buttons = false;
        }
        if (kind == OUTLINE_NOTE) {
            put_note(view->html, &outline->parts[at]);
        } else if (kind == OUTLINE_ROW) {
            put_action(view, &outline->parts[at], "full");
        } else if (kind == OUTLINE_FACT) {
            at += put_facts(view, at) - 1;
        }
    }
}

/* A resident's data is opened only where the ledger's page has done so, because that is recorded.
 */
static void find_danger(struct turn *turn, const struct ledger_page *page, struct alarm_view *view)
{
    struct ledger_asker asker = {.store = turn->store,
                                 .keys = page->has_opened ? turn->counter->keys : NULL,
                                 .lang = turn->lang};
    view->is_fire = sensor_alarm_needs_119(store_catalogue(turn->store), &view->alarm);
    if (view->alarm.closed_at == 0) {
        (void)sensor_alarm_find_door(&asker, view->alarm.id, turn->arena, &view->door);
    }
}

enum counter_next phone_show_alarm(struct turn *turn)
{
    const char *path = turn->request->path + strlen(COUNTER_LEDGER "/");
    struct html html;
    struct alarm_view view = {.html = &html};
    struct ledger_page page = ledger_page_at(turn, path);
    if (!str_equal(page.path, path) || !alarm_find(turn->store, turn->rest, &view.alarm)) {
        return counter_show_ledger(turn);
    }
    privacy_describe_reading(&page, &turn->member, &turn->job->access);
    find_danger(turn, &page, &view);
    unsigned char bytes[NONCE_BYTES];
    char nonce[2 * NONCE_BYTES + 1];
    struct ledger_outcome *deed = &turn->session->deed;
    turn->counter->env->random(turn->counter->env->ctx, bytes, sizeof bytes);
    hex_encode(bytes, sizeof bytes, nonce);
    turn->query = ledger_query(turn, &page, false);
    view.ledger = (struct studio_view){.root = COUNTER_LEDGER,
                                       .outline = page.outline,
                                       .path = page.path,
                                       .turn = nonce,
                                       .query = turn->query,
                                       .station = page.station};
    frame_begin(turn, &html, NULL, "column one-alarm");
    html_write(&html, "<div id=\"siren\" data-live>");
    put_siren(&view, page.up);
    html_write(&html, "</div><div class=\"stack loose\">");
    if (deed->is_there && !turn->request->is_by_itself) {
        struct outline_part news =
            ledger_news(turn->lang, deed->status, &deed->verdict, deed->said);
        put_note(&html, &news);
        deed->is_there = false;
    }
    html_write(&html, "<div class=\"stack loose\" id=\"live\" data-live>");
    put_parts(&view);
    html_write(&html, "</div></div>\n");
    return frame_end(turn, &html);
}
