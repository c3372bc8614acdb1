/* The layout of one alarm's staff page (features/emergency/alarm_pages.c): first the street address
 * to go to, and a button that cannot be missed. hub/web/outline draws the parts. An alarm's buttons
 * are never queued for when the phone is online again; the page offers phone numbers instead. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/staff.h"
#include "features/emergency/alarm.h"
#include "features/escalation/on_duty.h"
#include "features/sensors/danger.h"
#include "hub/web/ledger/ledger_private.h"
#include "hub/web/page_studio.h"
#include "hub/web/shell/call_button.h"

enum place { AT_DOOR, AT_START, AT_BUTTONS, AT_CLOSING, AT_END };

struct alarm_view {
    struct html *html;
    struct studio_view ledger;
    struct alarm alarm;
    bool is_fire;
    /* The home to go to. Its `place` is NULL unless this is a sensor's open alarm. */
    struct sensor_door door;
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
    /* For a sensor's alarm the home's address is shown directly below the title, so the title then
     * omits it. */
    bool has_door = view->door.place != nullptr;
    const char *icon = nullptr;
    if (!has_door) {
        icon = is_untaken(alarm) ? "bell" : "check";
    }
    const char *title = has_door ? text_in(what, html->lang) : view->ledger.outline.title;
    const char *waits =
        is_untaken(alarm) && minutes > 0 ? html_say(html, MSG_PHONE_ALARM_WAITS, minutes) : nullptr;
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

/* Selects the page's parts for one section. The buttons come after the alarm's facts and before the
 * list of who was told. For a sensor's alarm, the home's address replaces those facts. */
static struct studio_view select_parts(const struct alarm_view *view, enum place wanted)
{
    const struct outline *all = &view->ledger.outline;
    struct outline_part *parts = arena_array(view->html->arena, all->n, sizeof *parts);
    struct studio_view selected = view->ledger;
    enum place section = AT_START;
    selected.outline = (struct outline){.parts = parts};
    for (const struct outline_part *part = all->parts; part < all->parts + all->n; part++) {
        bool is_button = part->kind == OUTLINE_MAIN || part->kind == OUTLINE_TOOL;
        bool heads_tools = part->kind == OUTLINE_HEADING && part + 1 < all->parts + all->n &&
                           part[1].kind == OUTLINE_TOOL;
        if (is_button || (part->kind == OUTLINE_FACT && view->door.place != nullptr)) {
            section = AT_END;
        }
        enum place place = section;
        if (is_button && part->deed != nullptr) {
            place = AT_BUTTONS;
        } else if (is_button || heads_tools) {
            place = AT_CLOSING;
        } else if (part->kind == OUTLINE_ROW && part->is_personal) {
            place = AT_DOOR;
        }
        if (place == wanted) {
            parts[selected.outline.n++] = *part;
        }
    }
    return selected;
}

static void put_cards(const struct alarm_view *view, enum place place, const char *classes)
{
    struct studio_view selected = select_parts(view, place);
    if (selected.outline.n > 0) {
        html_write(view->html, "<div class=\"%s\">", classes);
        outline_put(view->html, &selected);
        html_write(view->html, "</div>\n");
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
    struct studio_view buttons = select_parts(view, AT_BUTTONS);
    struct studio_view closing = select_parts(view, AT_CLOSING);
    const char *large = is_untaken(&view->alarm) ? "btn go" : "btn primary large full";
    for (size_t i = 0; i < buttons.outline.n; i++) {
        const struct outline_part *part = &buttons.outline.parts[i];
        part_put(html, &buttons, part, part->kind == OUTLINE_MAIN ? large : "btn full");
    }
    html_write(html, "<div class=\"line even\">");
    const char *duty = on_duty_phone(store_catalogue(html->store), view->alarm.station, html->now);
    phone_put_call(html, duty, text_get(html->lang, MSG_PHONE_CALL_DESK), false);
    if (view->door.place == nullptr) {
        put_emergency_call(html, view->is_fire ? "119" : "120");
    }
    put_emergency_call(html, view->is_fire ? "120" : "119");
    /* Also show the duty number as text, because a PC cannot dial it. */
    html_write(html, "</div>%s",
               html_some(html, "<p class=\"centre\">%s</p>",
                         duty[0] != '\0' ? html_say(html, MSG_ESCALATION_PHONE, duty) : nullptr));
    html_write(html, "<section class=\"closing\">");
    parts_put(html, &closing, ~0U);
    html_write(html, "</section>\n");
}

/* Sets `view->is_fire`, and `view->door` to the home that an open alarm concerns. A resident's data
 * is decrypted only if the page has already done so, because that access is logged. */
static void find_danger(struct turn *turn, const struct ledger_page *page, struct alarm_view *view)
{
    struct ledger_asker asker = {.store = turn->store,
                                 .keys = page->has_opened ? turn->counter->keys : nullptr,
                                 .lang = turn->lang};
    view->is_fire = sensor_alarm_needs_119(store_catalogue(turn->store), &view->alarm);
    if (view->alarm.closed_at == 0) {
        (void)sensor_alarm_find_door(&asker, view->alarm.id, turn->arena, &view->door);
    }
}

bool ledger_put_alarm(struct turn *turn, struct html *html, const struct studio_view *ledger,
                      const struct outline_part *news)
{
    static const char prefix[] = "alarm/one/";
    struct alarm_view view = {.html = html, .ledger = *ledger};
    if (!str_starts(ledger->path, prefix) ||
        !alarm_find(turn->store, ledger->path + strlen(prefix), &view.alarm)) {
        return false;
    }
    find_danger(turn, ledger->ledger, &view);
    html_write(html, "<main id=\"main\" class=\"studio carded one-alarm\">\n"
                     "<div id=\"siren\" data-live>");
    put_siren(&view, ledger->ledger->up);
    /* The note about the last action goes inside the part that refreshes itself, so that the next
     * refresh removes it. "It has stopped ringing" may be untrue by then. */
    html_write(html, "</div><div class=\"stack loose\" id=\"live\" data-live>");
    if (news != nullptr) {
        part_put_note(html, ledger, news);
    }
    if (view.door.place != nullptr) {
        put_door(&view);
    }
    put_cards(&view, AT_DOOR, "whose");
    put_cards(&view, AT_START, "stack loose");
    if (view.alarm.closed_at == 0) {
        put_buttons(&view);
    }
    put_cards(&view, AT_END, "stack loose");
    html_write(html, "</div></main>\n");
    return true;
}
