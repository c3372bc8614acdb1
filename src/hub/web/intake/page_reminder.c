/* The page on which staff set a reminder for themselves (features/requests/finding.h). */
#include "base/url.h"
#include "core/domain/number.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/say.h"
#include "features/requests/finding.h"
#include "features/requests/jot.h"
#include "hub/html/moment_field.h"
#include "hub/web/frame.h"
#include "hub/web/intake/call.h"
#include "hub/web/intake/intake.h"
#include "hub/web/requests/requests.h"
#include "hub/web/requests/rows.h"

/* Suggests the text of a reminder about a request. It copies nothing personal, because a reminder
 * has different readers and is erased at a different time. */
static const char *suggest_words(struct turn *turn)
{
    char ticket[TICKET_SIZE], number[NUMBER_SHOWN_SIZE];
    const char *about = turn_query(turn, "about");
    struct request_reader reader = request_rows_begin(turn);
    struct request_summary summary;
    reader.keys = reader.place_keys = nullptr;
    if (about == nullptr || !number_parse(about, ticket) ||
        !request_summary_read(&reader, ticket, &summary)) {
        return "";
    }
    number_show(ticket, number);
    return say(turn, MSG_OWN_REMINDER_ABOUT, summary.kind, (const char *)number);
}

static void put_form(struct intake *intake, const char *line)
{
    struct html *html = &intake->html;
    intake_begin_form(intake, draft_title_of(MSG_OWN_REMINDER_TITLE), (struct text){"", ""});
    intake_put_input(intake, (struct intake_field){.name = line,
                                                   .label = html_say(html, MSG_OWN_REMINDER_WHAT),
                                                   .is_long = true});
    intake_put_input(intake,
                     (struct intake_field){.name = PHONE_IN_UNTIL,
                                           .label = html_say(html, MSG_OWN_REMINDER_DAY),
                                           .hint = html_say(html, MSG_OWN_REMINDER_DAY_HINT),
                                           .more = html_moment(html, MOMENT_DAY)});
    html_write(html, "</div><footer>%s<p class=\"small grow text\">%s</p></footer></form>\n",
               markup_button(html, (struct web_button){html_say(html, MSG_COUNTER_JOT_DO),
                                                       .classes = "primary main"}),
               html_say(html, MSG_OWN_REMINDER_HINT));
}

const struct request_kind *intake_find_reminder_kind(const struct intake *intake)
{
    const struct phone_in *call = &intake->call;
    const struct request_kind *kind = catalogue_find_jot(intake->catalogue, call->station);
    return kind != nullptr && jot_find_line(kind) != nullptr &&
                   finding_fits(intake->catalogue, kind) &&
                   phone_in_may_file(call->member, call->station, kind)
               ? kind
               : nullptr;
}

enum counter_next intake_answer_reminder(struct intake *intake)
{
    struct turn *turn = intake->staff->turn;
    struct phone_in *call = &intake->call;
    call->kind = intake_find_reminder_kind(intake);
    if (call->kind == nullptr) {
        call->is_finding = false;
        return intake_answer_withdrawn(intake, REQUESTS_REMINDER_PATH);
    }
    call->is_reminder = true;
    intake_find_values(intake, REQUESTS_REMINDER_PATH);
    if (turn->request->form != nullptr && intake_send(intake)) {
        return COUNTER_CHANGES;
    }
    const char *line = phone_in_name(call, jot_find_line(call->kind), "");
    if (turn->request->form == nullptr && intake_value(intake, line)[0] == '\0') {
        call->typed = arena_printf(call->arena, "%s=%s&%s", line,
                                   url_encode(call->arena, suggest_words(turn), ""), call->typed);
    }
    intake_begin_page(intake, false);
    html_write(&intake->html, "<div class=\"finding\">");
    put_form(intake, line);
    html_write(&intake->html, "</div>");
    return frame_end(turn, &intake->html);
}
