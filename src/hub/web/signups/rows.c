/* Shows the lines of a pasted list of sign-ups: the questions that staff must decide, and what
 * becomes of each line. */
#include "base/str.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/written_lists.h"
#include "hub/web/signups/signups.h"

/* ---- questions ---- */

static struct markup markup_line(struct html *html, const struct signup *line)
{
    return line->number > 0 ? html_format(html, "%d. %s", line->number, line->text)
                            : html_format(html, "%s", line->text);
}

static void put_input(struct html *html, size_t index, const char *part, enum msg label,
                      const char *value)
{
    bool has_digits = str_equal(part, "party") || str_equal(part, "phone");
    html_input(html, (struct web_field){
                         html_say(html, label), signups_name_field(html->arena, index, part), value,
                         .classes = str_equal(part, "party") ? "few-digits" : nullptr,
                         .more = html_attribute(html, "inputmode", has_digits ? "tel" : nullptr)});
}

static void put_fields(struct html *html, const struct signup_plan *plan, size_t index)
{
    const struct signup *line = &plan->rows[index].line;
    const struct series *series = plan->of.series;
    bool is_new = plan->rows[index].held == nullptr;
    html_hidden(html, signups_name_field(html->arena, index, "shown"), "1");
    html_write(html, "<div class=\"values\">");
    if (is_new && series->is_collected) {
        put_input(html, index, "children", MSG_SIGNUPS_CHILDREN, line->children);
    }
    if (is_new) {
        put_input(html, index, "name", series->is_collected ? MSG_SIGNUPS_ADULT : MSG_SIGNUPS_NAME,
                  line->name);
    }
    if (is_new && series->contact.phone != PHONE_NONE) {
        put_input(html, index, "phone", MSG_SIGNUPS_PHONE, line->phone);
    }
    if (!series->is_collected) {
        put_input(html, index, "party", MSG_SIGNUPS_PARTY,
                  line->party > 0 ? text_number(html->arena, line->party) : "");
    }
    if (is_new) {
        put_input(html, index, "remark", MSG_SIGNUPS_REMARK, line->remark);
    }
    html_write(html, "</div>");
}

static void put_choice(struct html *html, const struct signup_plan *plan, size_t index,
                       bool is_taking)
{
    static const enum msg labels[2][2] = {{MSG_SIGNUPS_LEAVE, MSG_SIGNUPS_TAKE},
                                          {MSG_SIGNUPS_LEAVE_BOOKED, MSG_SIGNUPS_TAKE_PARTY}};
    bool is_booked = plan->rows[index].held != nullptr;
    const char *value = is_taking ? SIGNUP_TAKE : SIGNUP_LEAVE;
    /* Do not offer to enlarge a booking of a children's event here. The extra child needs a name,
     * which the booking's own page asks for. */
    if (is_taking && is_booked && plan->of.series->is_collected) {
        return;
    }
    html_choose(
        html, (struct web_choice){
                  html_say(html, labels[is_booked][is_taking]),
                  signups_name_field(html->arena, index, SIGNUP_CHOICE), value,
                  .is_chosen = str_equal(plan->answer(plan, index, SIGNUP_CHOICE), value),
                  .is_required = true,
                  .more = html_attribute(html, "data-batch",
                                         plan->rows[index].batch == (is_taking ? SIGNUP_BATCH_TAKE
                                                                               : SIGNUP_BATCH_LEAVE)
                                             ? value
                                             : nullptr)});
}

/* Returns a button that makes the same choice for all undecided lines of one kind. It is hidden
 * until the script reveals it. */
static struct markup markup_batch(struct html *html, const struct signup_plan *plan,
                                  enum signup_batch batch)
{
    bool is_taking = batch == SIGNUP_BATCH_TAKE;
    size_t n = 0;
    for (size_t i = 0; i < plan->n; i++) {
        n += plan->rows[i].step == SIGNUP_STEP_ASK && plan->rows[i].batch == batch;
    }
    if (n < 2) {
        return MARKUP("");
    }
    return markup_button(
        html, (struct web_button){
                  html_say(html, is_taking ? MSG_SIGNUPS_TAKE_LIKELY : MSG_SIGNUPS_LEAVE_LIKELY, n),
                  .classes = "little wraps",
                  .more = html_attributes(html, " type=\"button\" hidden data-chooses=\"%s\"",
                                          is_taking ? SIGNUP_TAKE : SIGNUP_LEAVE)});
}

void signups_put_questions(struct html *html, const struct signup_plan *plan)
{
    size_t n = 0;
    for (size_t i = 0; i < plan->n; i++) {
        n += plan->rows[i].question != nullptr;
    }
    if (n == 0) {
        return;
    }
    html_card_begin(
        html, (struct web_card){
                  html_say(html, MSG_SIGNUPS_QUESTIONS, n), .id = "questions",
                  .beside = html_format(html, "%s%s", markup_batch(html, plan, SIGNUP_BATCH_TAKE),
                                        markup_batch(html, plan, SIGNUP_BATCH_LEAVE))});
    for (size_t i = 0; i < plan->n; i++) {
        const struct signup_row *row = &plan->rows[i];
        if (row->question == nullptr) {
            continue;
        }
        html_write(html, "<div class=\"body\"><fieldset class=\"stack close\"><legend>%s</legend>",
                   markup_line(html, &row->line));
        html_notice(html, "warn", row->question);
        html_notice(html, "bad", row->error);
        put_fields(html, plan, i);
        html_write(html, "<div class=\"choices\">");
        put_choice(html, plan, i, true);
        put_choice(html, plan, i, false);
        html_write(html, "</div></fieldset></div>\n");
    }
    html_card_end(html);
}

/* ---- all lines ---- */

static bool is_waiting(const struct signup_row *row)
{
    return row->step == SIGNUP_STEP_KEEP && row->held->status == BOOKING_STATUS_WAITING;
}

static struct markup markup_tag(struct html *html, const char *tone, const char *words)
{
    return html_format(html, "<span class=\"tag %s\">%s</span>", tone, words);
}

/* Returns the status tag of a pasted line that is to be booked. On the result page, a line that is
 * still waiting to be booked was refused. */
static struct markup markup_booking(struct html *html, const struct signup_row *row, bool is_result)
{
    if (row->forecast == VERDICT_REFUSED || is_result) {
        enum msg why = row->forecast == VERDICT_REFUSED ? MSG_SIGNUPS_FULL : MSG_SIGNUPS_NOT_BOOKED;
        return markup_tag(html, "red", html_say(html, why));
    }
    return row->forecast == VERDICT_WAITING
               ? markup_tag(html, "yellow", html_say(html, MSG_SIGNUPS_WILL_WAIT))
               : markup_tag(html, "green", html_say(html, MSG_SIGNUPS_WILL_BOOK));
}

static struct markup markup_step(struct html *html, const struct signup_row *row, bool is_result)
{
    switch (row->step) {
    case SIGNUP_STEP_ASK:
        return markup_tag(html, is_result ? "red" : "yellow",
                          html_say(html, is_result ? MSG_SIGNUPS_NOT_BOOKED : MSG_SIGNUPS_ASKED));
    case SIGNUP_STEP_BOOK:
        return markup_booking(html, row, is_result);
    case SIGNUP_STEP_RESIZE:
        if (is_result || row->forecast == VERDICT_REFUSED) {
            return markup_tag(html, "red", html_say(html, MSG_SIGNUPS_NO_RESIZE, row->held->seats));
        }
        return markup_tag(html, "green",
                          html_say(html, MSG_SIGNUPS_RESIZE, row->held->seats, row->line.party));
    case SIGNUP_STEP_KEEP:
        return is_waiting(row)
                   ? markup_tag(html, "yellow", html_say(html, MSG_SIGNUPS_KEPT_WAITING))
                   : markup_tag(html, is_result ? "green" : "", html_say(html, MSG_SIGNUPS_KEPT));
    case SIGNUP_STEP_REPEAT:
        return markup_tag(html, "", html_say(html, MSG_SIGNUPS_REPEAT));
    case SIGNUP_STEP_LEAVE:
        break;
    }
    return markup_tag(html, "", html_say(html, MSG_SIGNUPS_LEFT_OUT));
}

/* Returns the name, phone number and other details to show for a pasted line. If the person is
 * already booked, they come from the booking, which staff may have corrected. */
static struct signup find_shown(const struct signup_row *row)
{
    const struct signup_held *held = row->held;
    if (row->step == SIGNUP_STEP_KEEP) {
        return (struct signup){.name = held->name,
                               .phone = held->phone,
                               .children = held->children,
                               .remark = held->remark,
                               .party = held->seats};
    }
    bool is_read = row->step != SIGNUP_STEP_ASK && row->step != SIGNUP_STEP_LEAVE;
    return is_read ? row->line
                   : (struct signup){.name = "", .phone = "", .children = "", .remark = ""};
}

static const char *say_who(const struct signup *line)
{
    return line->children[0] != '\0' ? line->children : line->name;
}

static int count_people(const struct signup_plan *plan, enum verdict_code forecast)
{
    int people = 0;
    for (const struct signup_row *row = plan->rows; row < plan->rows + plan->n; row++) {
        people += row->step == SIGNUP_STEP_BOOK && row->forecast == forecast ? row->line.party : 0;
    }
    return people;
}

void signups_put_lines(struct html *html, const struct signup_plan *plan, bool is_result)
{
    static const enum msg columns[] = {MSG_SIGNUPS_LINE, MSG_SIGNUPS_NAME, MSG_SIGNUPS_PHONE,
                                       MSG_SIGNUPS_PARTY, MSG_SIGNUPS_OUTCOME};
    const char *summary = html_say(html, MSG_SIGNUPS_SUMMARY, count_people(plan, VERDICT_ACCEPTED),
                                   count_people(plan, VERDICT_WAITING));
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_SIGNUPS_LINES), "lines",
                                .beside = html_some(html, "<p>%s</p>", is_result ? "" : summary)});
    html_table_begin(html, (struct web_table){"stacks", html_say(html, MSG_SIGNUPS_LINES), columns,
                                              .n = sizeof columns / sizeof columns[0]});
    for (const struct signup_row *row = plan->rows; row < plan->rows + plan->n; row++) {
        struct signup shown = find_shown(row);
        html_write(html,
                   "<tr><th scope=\"row\">%s</th><td><b>%s</b>%s</td><td class=\"whole\">%s</td>"
                   "<td class=\"whole\">%s</td><td>%s</td></tr>\n",
                   markup_line(html, &row->line), say_who(&shown),
                   html_some(html, " <small>%s</small>", shown.remark), shown.phone,
                   shown.party > 0 ? html_say(html, MSG_SIGNUPS_PEOPLE, shown.party) : "",
                   markup_step(html, row, is_result));
    }
    html_table_end(html);
    html_card_end(html);
}

/* ---- notices ---- */

struct name_list {
    const char **all;
    size_t n;
};

static struct name_list begin_names(struct html *html, size_t most)
{
    return (struct name_list){arena_array(html->arena, most + 1, sizeof(const char *)), 0};
}

static void put_names(struct html *html, enum msg sentence, struct name_list names)
{
    if (names.n > 0) {
        html_notice(
            html, "warn",
            html_say(html, sentence, text_join(html->arena, html->lang, names.all, names.n)));
    }
}

void signups_put_gone(struct html *html, const struct signup_plan *plan)
{
    struct name_list names = begin_names(html, plan->held_n);
    for (const struct signup_held *held = plan->held; held < plan->held + plan->held_n; held++) {
        if (signup_held_has_gone(held)) {
            names.all[names.n++] = held->children[0] != '\0' ? held->children : held->name;
        }
    }
    put_names(html, MSG_SIGNUPS_GONE, names);
}

void signups_put_outcome(struct html *html, const struct signup_plan *plan)
{
    struct name_list silent = begin_names(html, plan->n), refused = begin_names(html, plan->n);
    int placed = 0, waiting = 0;
    for (const struct signup_row *row = plan->rows; row < plan->rows + plan->n; row++) {
        struct signup shown = find_shown(row);
        if (row->held != nullptr) {
            *(row->held->status == BOOKING_STATUS_WAITING ? &waiting : &placed) += row->held->seats;
        }
        if (is_waiting(row) && shown.phone[0] == '\0') {
            silent.all[silent.n++] = say_who(&shown);
        }
        if (row->step == SIGNUP_STEP_BOOK || row->step == SIGNUP_STEP_RESIZE ||
            row->step == SIGNUP_STEP_ASK) {
            refused.all[refused.n++] = say_who(&row->line);
        }
    }
    html_outcome(html, refused.n == 0 ? "good" : "",
                 html_say(html, MSG_SIGNUPS_DONE, placed, waiting));
    put_names(html, MSG_SIGNUPS_TELL_REFUSED, refused);
    put_names(html, MSG_SIGNUPS_TELL_YOURSELF, silent);
    if (waiting > 0) {
        html_notice_box(html, (struct web_notice){
                                  "warn", .content = html_format(
                                              html, "%s <a href=\"" COUNTER_ROOT "/tell\">%s</a>",
                                              html_say(html, MSG_SIGNUPS_TO_TELL),
                                              html_say(html, MSG_STAFF_TELL))});
    }
}
