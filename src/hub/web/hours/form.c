#include "hub/web/hours/form.h"

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/opening_words.h"
#include "core/parse/spans.h"
#include "core/parse/value.h"
#include "hub/form/form.h"
#include "hub/html/components.h"
#include "hub/web/hours/sentences.h"

#define SHIFTED "f.shifted"
#define NIGHT "f.night"
#define PHONE "f.night_phone"

constexpr int BAR_WIDTH = 240;

static const char *name_field(struct arena *arena, int row, enum opening_kind kind)
{
    return arena_printf(arena, "f.%s.%s", opening_row_word(row), opening_kind_word(kind));
}

void hours_form_fill(struct hours_form *form, const struct opening_week *week,
                     const char *night_phone, struct arena *arena)
{
    *form = (struct hours_form){.week = *week,
                                .night_phone = night_phone,
                                .phone = {.typed = night_phone},
                                .has_night_phone = night_phone[0] != '\0',
                                .is_week_read = true};
    for (int row = 0; row < OPENING_ROWS; row++) {
        for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
            form->days[row][kind].typed = spans_write(arena, &form->week.days[row][kind], "–");
        }
    }
}

/* Reads the night phone. The hub calls this number in an alarm, so it must be one that can be
 * dialled from anywhere. */
static void read_phone(struct hours_form *form, const char *fields, enum lang lang,
                       struct arena *arena)
{
    const char *number = "";
    form->phone.typed = form_take_pasted(fields, PHONE, false, arena);
    form->has_night_phone = str_equal(form_take_pasted(fields, NIGHT, false, arena), "yes");
    if (!form->has_night_phone) {
        return;
    }
    if (typed_phone(arena, typed_word(arena, form->phone.typed), &number) == TYPED_READ &&
        phone_is_national(number)) {
        form->night_phone = number;
    } else {
        form->phone.problem = text_get(lang, MSG_SETUP_NOT_DIALLED);
    }
}

bool hours_form_read(struct hours_form *form, const char *fields, enum lang lang,
                     struct arena *arena)
{
    *form = (struct hours_form){.night_phone = "", .is_week_read = true};
    form->week.has_shifted_as_monday = form_take_pasted(fields, SHIFTED, false, arena)[0] != '\0';
    for (int row = 0; row < OPENING_ROWS; row++) {
        for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
            struct hours_field *field = &form->days[row][kind];
            field->typed = form_take_pasted(fields, name_field(arena, row, kind), false, arena);
            field->problem = spans_read(field->typed, lang, &form->week.days[row][kind]);
            form->is_week_read = form->is_week_read && field->problem == nullptr;
        }
    }
    if (form->is_week_read && !opening_has_any(&form->week, OPENING_OPEN)) {
        form->days[MONDAY][OPENING_OPEN].problem = text_get(lang, MSG_HOURS_NEVER_OPEN);
        form->is_week_read = false;
    }
    read_phone(form, fields, lang, arena);
    return form->is_week_read && form->phone.problem == nullptr;
}

/* ---- drawing ---- */

static const char *say_kind(const struct html *html, enum opening_kind kind)
{
    return html_say_word(html, "key.week_day", opening_kind_word(kind));
}

static void put_field(struct html *html, const struct hours_form *form, int row,
                      enum opening_kind kind, bool takes_focus)
{
    const struct hours_field *field = &form->days[row][kind];
    const char *name = name_field(html->arena, row, kind);
    enum msg if_empty = MSG_MESSAGES_NOT_SET;
    if (kind != OPENING_OPEN) {
        if_empty = MSG_HOURS_NOBODY;
    } else if (opening_has_any(&form->week, OPENING_OPEN)) {
        if_empty = MSG_HOURS_SHUT;
    }
    html_write(html, "<td data-label=\"%s\">", say_kind(html, kind));
    html_write(html,
               "<input type=\"text\" name=\"%s\" value=\"%s\" aria-label=\"%s %s\""
               " placeholder=\"%s\" data-limit=\"60\" autocomplete=\"off\""
               " aria-describedby=\"%s.error\"%a%a>",
               name, field->typed, opening_say_row(html->lang, row), say_kind(html, kind),
               html_say(html, if_empty), name,
               html_attribute(html, "aria-invalid", field->problem != nullptr ? "true" : nullptr),
               html_flag(takes_focus, "autofocus"));
    html_write(html, "<p class=\"error\" id=\"%s.error\">%s</p></td>", name, field->problem);
}

static void put_bar(struct html *html, const struct opening_week *week, int row)
{
    html_write(html,
               "<td class=\"day-bar\" id=\"hours-%s\" data-redrawn><svg viewBox=\"0 0 240 18\""
               " aria-hidden=\"true\"><rect class=\"is-shut\" y=\"7\" width=\"240\" height=\"4\""
               " rx=\"2\"></rect>",
               opening_row_word(row));
    for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
        for (int32_t i = 0; i < week->days[row][kind].n; i++) {
            struct opening_span span = week->days[row][kind].spans[i];
            html_write(html,
                       "<rect class=\"is-%s\" x=\"%d\" width=\"%d\" height=\"18\" rx=\"3\"></rect>",
                       opening_kind_word(kind), span.from_s * BAR_WIDTH / DAY_S,
                       (span.until_s - span.from_s) * BAR_WIDTH / DAY_S);
        }
    }
    html_write(html, "</svg></td>");
}

static void put_table(struct html *html, const struct hours_form *form)
{
    constexpr int DAY_HOURS = 24;
    constexpr int MARK_HOURS = 6;
    bool has_focus = false;
    size_t mark = html_mark(html);
    for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
        html_write(html,
                   "<th scope=\"col\"><svg class=\"key\" aria-hidden=\"true\"><rect class=\"is-%s\""
                   " width=\"12\" height=\"12\" rx=\"2\"></rect></svg>%s</th>",
                   opening_kind_word(kind), say_kind(html, kind));
    }
    html_write(html, "<td class=\"day-bar\"><svg viewBox=\"0 0 240 18\" aria-hidden=\"true\">");
    for (int hour = 0; hour <= DAY_HOURS; hour += MARK_HOURS) {
        html_write(html, "<text x=\"%d\" y=\"14\">%d</text>", hour * BAR_WIDTH / DAY_HOURS, hour);
    }
    html_write(html, "</svg></td>");
    struct markup cells = html_cut(html, mark);
    html_table_begin(html, (struct web_table){.columns = (const enum msg[]){MSG_HOURS_WHICH_DAY},
                                              .n = 1,
                                              .cells = cells});
    for (int row = 0; row < OPENING_ROWS; row++) {
        html_write(html, "<tr><th scope=\"row\">%s</th>", opening_say_row(html->lang, row));
        for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
            bool has_problem = form->days[row][kind].problem != nullptr;
            put_field(html, form, row, kind, has_problem && !has_focus);
            has_focus = has_focus || has_problem;
        }
        put_bar(html, &form->week, row);
        html_write(html, "</tr>\n");
    }
    html_table_end(html);
    html_write(html,
               "<div class=\"filters\"><label class=\"check\">"
               "<input type=\"checkbox\" name=\"" SHIFTED "\" value=\"1\"%a>%s</label></div>",
               html_flag(form->week.has_shifted_as_monday, "checked"),
               html_say(html, MSG_KEY_WEEK_SHIFTED_AS_MONDAY));
}

static void put_night(struct html *html, const struct hours_form *form)
{
    bool takes_focus = form->is_week_read && form->phone.problem != nullptr;
    html_write(
        html,
        "<div class=\"body night-phone\"><fieldset><legend><b>%s</b></legend><div class=\"choices\">",
        html_say(html, MSG_HOURS_NIGHT_ASK));
    html_choose(html, (struct web_choice){html_say(html, MSG_HOURS_NIGHT_YES), NIGHT, "yes",
                                          .is_chosen = form->has_night_phone});
    html_choose(html, (struct web_choice){html_say(html, MSG_HOURS_NIGHT_NO), NIGHT, "no",
                                          .is_chosen = !form->has_night_phone});
    html_write(html, "</div></fieldset>");
    html_input(html,
               (struct web_field){html_say(html, MSG_KEY_STATION_NIGHT_PHONE), PHONE,
                                  form->phone.typed, .id = PHONE, .error = form->phone.problem,
                                  .more = html_attributes(html, " type=\"tel\" data-limit=\"30\"%a",
                                                          html_flag(takes_focus, "autofocus"))});
    html_write(html, "<p class=\"small if-none\">%s</p></div>",
               html_say(html, MSG_HOURS_NIGHT_NONE));
}

void hours_form_put(struct html *html, const struct hours_form *form, struct markup footer)
{
    html_write(
        html,
        "<div class=\"split narrow\" id=\"week-hours\" data-follow=\"" COUNTER_ROOT HOURS_FOLLOW
        "\">");
    const struct web_button copy = {html_say(html, MSG_HOURS_COPY), .classes = "little end",
                                    .more =
                                        ATTRIBUTES(" type=\"button\" id=\"hours-copy\" hidden")};
    struct markup beside = html_format(html, "<small>%s</small>%s", html_say(html, MSG_HOURS_HOW),
                                       markup_button(html, copy));
    html_card_begin(html,
                    (struct web_card){html_say(html, MSG_KEY_STATION_WEEK), .beside = beside});
    put_table(html, form);
    put_night(html, form);
    html_write(html, "<footer>%s<small class=\"end\">%s</small></footer>", footer,
               html_say(html, MSG_HOURS_ROTA));
    html_card_end(html);
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_HOURS_SAYS)});
    html_write(html, "<div class=\"body stack\" id=\"hours-says\" data-redrawn data-stale=\"%s\">",
               html_say(html, MSG_HOURS_STALE));
    if (form->is_week_read) {
        hours_put_sentences(html, &form->week, form->has_night_phone ? form->phone.typed : "");
    } else {
        html_write(html, "<p class=\"muted\">%s</p>", html_say(html, MSG_HOURS_UNFINISHED));
    }
    html_write(html, "</div>");
    html_card_end(html);
    html_write(html, "</div>\n");
}
