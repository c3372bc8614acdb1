/* Writes the parts around the questions, such as the heading, tabs and buttons, on the pages for
 * recording a phone call. */
#include "base/str.h"
#include "core/content/catalogue/fact_table.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/work_orders.h"
#include "features/emergency/police_text.h"
#include "hub/form/losses.h"
#include "hub/web/frame.h"
#include "hub/web/intake/call.h"
#include "hub/web/requests/requests.h"

const char *intake_link(const struct intake *intake, const char *path)
{
    return arena_printf(intake->call.arena, COUNTER_ROOT "%s%s", path, intake->staff->carried);
}

static void put_tab(struct intake *intake, const char *path, enum msg label, bool is_current)
{
    struct html *html = &intake->html;
    html_write(html, "<a href=\"%s\"%a>%s</a>", intake_link(intake, path),
               html_attribute(html, "aria-current", is_current ? "true" : nullptr),
               html_say(html, label));
}

void intake_begin_page(struct intake *intake, bool is_booking)
{
    struct html *html = &intake->html;
    const struct phone_in *call = &intake->call;
    const char *title = text_get(call->lang, MSG_WEB_INTAKE);
    frame_begin(intake->staff->turn, html, title, "intake");
    html_write(html, "<div class=\"head\"><h1>%s</h1><nav class=\"tabs\" aria-label=\"%s\">", title,
               title);
    put_tab(intake, "/new", MSG_INTAKE_TAB_REQUEST, !is_booking && !call->is_finding);
    put_tab(intake, "/new/book", MSG_INTAKE_TAB_BOOKING, is_booking);
    put_tab(intake, INTAKE_FOUND_PATH, MSG_FINDING_TITLE, call->is_finding && !call->is_reminder);
    if (intake_find_reminder_kind(intake) != nullptr) {
        put_tab(intake, REQUESTS_REMINDER_PATH, MSG_OWN_REMINDER_TITLE, call->is_reminder);
    }
    html_write(html, "</nav></div>\n");
    intake_put_stranded(intake);
}

void intake_put_row(struct intake *intake, const char *icon, const char *path, const char *name,
                    const char *line)
{
    struct html *html = &intake->html;
    html_write(html,
               "<li>%s<span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>%s</span></li>\n",
               markup_icon(html, icon), intake_link(intake, path), name,
               html_some(html, "<small>%s</small>", line));
}

/* After a room booking was refused, returns a sentence that says until when the room is free.
 * Returns NULL unless the room is free at the requested start. */
static const char *say_shorter(struct intake *intake)
{
    struct html *html = &intake->html;
    struct session_ref ref;
    const char *free_s = turn_query(intake->staff->turn, "free_s");
    int64_t until_s = 0;
    if (free_s == nullptr || !session_id_parse(intake_value(intake, PHONE_IN_SESSION), &ref) ||
        !str_to_int(free_s, ref.start_s + 1, DAY_S - 1, &until_s)) {
        return nullptr;
    }
    int64_t minutes = (until_s - ref.start_s) / MINUTE_S;
    return html_say(html, MSG_OWN_TIME_ROOM_SHORTER,
                    minutes % 60 == 0 ? html_say(html, MSG_HOURS_LONG, minutes / 60)
                                      : html_say(html, MSG_HOURS_MINUTES, minutes),
                    text_clock(html->arena, instant_of_day(ref.day, (int32_t)until_s)));
}

/* Turns the refusal in the address's query into an error on the field that can fix it. */
static void take_refusal(struct intake *intake)
{
    static const char *const names[][2] = {{"full", PHONE_IN_SESSION},
                                           {"closed", PHONE_IN_SESSION},
                                           {"not_open", PHONE_IN_SESSION},
                                           {"unknown_session", PHONE_IN_SESSION},
                                           {"already_booked", PHONE_IN_PHONE}};
    struct phone_in *call = &intake->call;
    const char *word = turn_query(intake->staff->turn, "refused"), *name = PHONE_IN_WHOLE;
    if (word == nullptr) {
        return;
    }
    for (size_t i = 0; call->series != nullptr && i < sizeof names / sizeof names[0]; i++) {
        name = str_equal(word, names[i][0]) ? names[i][1] : name;
    }
    bool is_known_order = call->kind != nullptr && reason_parse(word) == REASON_ALREADY_HERE;
    const char *text =
        is_known_order ? text_get(call->lang, MSG_WORK_ORDER_KNOWN) : say_shorter(intake);
    text = text != nullptr ? text : text_word(call->lang, "intake_refused", word);
    const char *most = turn_query(intake->staff->turn, "limit");
    int64_t limit = 0;
    if (text == nullptr && reason_parse(word) >= 0) {
        (void)str_to_int(most != nullptr ? most : "", 0, INT16_MAX, &limit);
        text = losses_say_refusal(&intake->html, (enum reason)reason_parse(word), limit);
    }
    intake->has_booked = reason_parse(word) == REASON_ALREADY_BOOKED && limit <= 1;
    phone_in_complain(call, name,
                      text != nullptr ? text : text_get(call->lang, MSG_COUNTER_NOT_STORED));
}

void intake_begin_form(struct intake *intake, struct text name, struct text line)
{
    struct html *html = &intake->html;
    const struct env *env = intake->staff->turn->counter->env;
    unsigned char nonce[8];
    char turn[2 * sizeof nonce + 1];
    env->random(env->ctx, nonce, sizeof nonce);
    hex_encode(nonce, sizeof nonce, turn);
    take_refusal(intake);
    html_form(html, intake->staff->path, "jot card");
    draft_put_permit(html, &intake->staff->draft);
    html_hidden(html, "tab", intake->staff->turn->tab);
    html_hidden(html, "turn", turn);
    html_hidden(html, "station", intake->call.station);
    html_hidden(html, "resident", intake->staff->resident);
    if (intake->staff->follows_note) {
        html_hidden(html, "noted", "1");
    }
    html_write(html, "<header><h2>%s</h2>%s</header><div class=\"body stack\">\n", name,
               html_some(html, "<span class=\"small\">%s</span>", line));
    if (intake->call.errors != nullptr) {
        const char *whole = phone_in_find_error(&intake->call, PHONE_IN_WHOLE);
        html_outcome(html, "bad", whole != nullptr ? whole : html_say(html, MSG_INTAKE_NOT_YET));
    }
}

static void put_phone(struct intake *intake, const struct contact_policy *policy)
{
    enum lang lang = intake->call.lang;
    intake_put_input(intake,
                     (struct intake_field){.name = PHONE_IN_PHONE,
                                           .label = text_get(lang, MSG_CONTACT_PHONE),
                                           .more = ATTRIBUTES(" type=\"tel\" data-limit=\"24\""),
                                           .is_optional = policy->phone == PHONE_OPTIONAL});
    intake_begin_select(intake,
                        (struct intake_field){.name = PHONE_IN_NOTIFY,
                                              .label = text_get(lang, MSG_NOTIFY_STAFF_HOW)});
    intake_put_option(intake, PHONE_IN_NOTIFY, "", text_get(lang, MSG_NOTIFY_CALL));
    intake_put_option(intake, PHONE_IN_NOTIFY, "family", text_get(lang, MSG_NOTIFY_STAFF_FAMILY));
    intake_put_option(intake, PHONE_IN_NOTIFY, "text", text_get(lang, MSG_NOTIFY_STAFF_TEXT));
    intake_end_select(intake, PHONE_IN_NOTIFY);
}

void intake_end_form(struct intake *intake, const struct contact_policy *policy, const char *button)
{
    struct html *html = &intake->html;
    html_write(html, "<div class=\"caller\">");
    if (policy->phone != PHONE_NONE) {
        put_phone(intake, policy);
    }
    if (phone_in_takes_name(&intake->call)) {
        intake_put_name(intake, policy);
    }
    html_write(html, "</div>");
    if (intake->call.series != nullptr) {
        intake_put_sharer(intake);
    }
    if (intake->call.kind != nullptr && policy->phone != PHONE_NONE) {
        html_write(html,
                   "<label class=\"check\"><input type=\"checkbox\" name=\"" PHONE_IN_WITHHELD
                   "\" value=\"1\"%a>%s</label>",
                   html_flag(intake_value(intake, PHONE_IN_WITHHELD)[0] != '\0', "checked"),
                   html_say(html, MSG_NOTED_CALL_WITHHOLD));
    }
    intake_put_readers(intake);
    struct web_button take = {html_say(html, MSG_INTAKE_AND_TAKE), .name = INTAKE_TAKE,
                              .value = "1"};
    struct web_button done = {html_say(html, MSG_DONE_AT_ONCE_BUTTON), .name = INTAKE_TAKE,
                              .value = INTAKE_DONE};
    bool may_complete = intake_may_take(intake) && intake->call.kind->visitors == 0;
    html_write(html, "</div><footer>%s%s%s<p class=\"small grow text\">%s %s</p></footer></form>\n",
               markup_button(html, (struct web_button){button, .classes = "primary main"}),
               intake_may_take(intake) ? markup_button(html, take) : MARKUP(""),
               may_complete ? markup_button(html, done) : MARKUP(""),
               html_say(html, MSG_STAFF_ASK_ALOUD), intake_say_consent(intake));
}

void intake_put_facts(struct intake *intake, const struct facts *facts)
{
    struct html *html = &intake->html;
    const struct listed_facts list = fact_table_list(facts, FACT_ON_PAGE);
    size_t mark = html_mark(html);
    for (size_t i = 0; i < list.n; i++) {
        html_fact(html, html_say(html, list.all[i].row->label),
                  police_text_insert(html->arena, intake->catalogue, intake->call.station,
                                     text_in(list.all[i].text, html->lang)));
    }
    struct markup written = html_cut(html, mark);
    if (!markup_is_empty(written)) {
        html_card_begin(html, (struct web_card){.title = html_say(html, MSG_INTAKE_FACTS)});
        html_write(html, "<div class=\"body\"><dl class=\"facts\">%s</dl></div>", written);
        html_card_end(html);
    }
}
