/* Draws a feature's form of several fields on one card. */
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/tables.h"
#include "hub/html/moment_field.h"
#include "hub/web/outline/ledger_answers.h"
#include "hub/web/outline/outline_drawing.h"

constexpr int QUARTERS = 4;
constexpr int BUTTONS_MOST = 10;
constexpr int SHORT_TEXT = 20;
constexpr int QUARTER_EM = 12;

struct form {
    struct html *html;
    const struct studio_view *view;
    bool is_change; /* whether the form changes a record that already has values */
    bool has_focus;
    bool refreshes;
};

static bool is_menu(const struct ledger_field *field)
{
    return field->kind == LEDGER_FIELD_ONE && (field->is_menu || field->options_len > BUTTONS_MOST);
}

static bool has_buttons(const struct ledger_field *field)
{
    return field->kind == LEDGER_FIELD_SEVERAL ||
           (field->kind == LEDGER_FIELD_ONE && !is_menu(field));
}

static int width_of(const struct ledger_field *field)
{
    if (field->width > 0) {
        return field->width < QUARTERS ? field->width : QUARTERS;
    }
    if (has_buttons(field)) {
        size_t em = 0;
        for (size_t i = 0; i < field->options_len; i++) {
            const char *label = field->options[i].label;
            /* Estimates the label's width in em. A Latin letter is half as wide as a Chinese
             * character. */
            em += 2 + (strlen(label) + utf8_count(label)) / 4;
            em += field->options[i].line != nullptr ? QUARTER_EM : 0;
        }
        if (em <= QUARTER_EM) {
            return 1;
        }
        if (em <= (size_t)2 * QUARTER_EM) {
            return 2;
        }
        return QUARTERS;
    }
    bool is_text = field->kind == LEDGER_FIELD_TEXT || field->kind == LEDGER_FIELD_CODE;
    if (field->kind == LEDGER_FIELD_LINES || field->kind == LEDGER_FIELD_SECRET) {
        return QUARTERS;
    }
    if (is_text && field->most > 3 * SHORT_TEXT) {
        return QUARTERS;
    }
    if (is_text && field->most > SHORT_TEXT) {
        return 2;
    }
    return 1;
}

static bool is_changed(const struct form *form, const struct ledger_field *field)
{
    return form->is_change && !field->is_default && field->kind != LEDGER_FIELD_SECRET &&
           field->is_answered && !str_equal(field->value, field->stored);
}

static const char *say_remark(const struct html *html, const struct ledger_field *field)
{
    if (field->kind == LEDGER_FIELD_SEVERAL) {
        return field->options_len > 1 ? html_say(html, MSG_FIELDS_SEVERAL) : nullptr;
    }
    if (field->is_optional) {
        return html_say(html, MSG_FIELDS_OPTIONAL);
    }
    return nullptr;
}

static const char *say_help(const struct form *form, const struct ledger_field *field,
                            const char *former)
{
    if (!is_changed(form, field)) {
        return field->hint;
    }
    if (former[0] != '\0') {
        return html_say(form->html, MSG_FIELDS_WAS, former);
    }
    return html_say(form->html, MSG_FIELDS_WAS_EMPTY);
}

/* Returns the web_field for drawing one form field. Its input is narrow, so the hint goes below it,
 * unless the field's former value is shown there. */
static struct web_field describe(const struct form *form, const struct ledger_field *field)
{
    struct html *html = form->html;
    const char *former = answers_say(html->arena, field, field->stored);
    const char *remark = say_remark(html, field);
    return (struct web_field){.label = field->label,
                              .name = answers_name(html->arena, field),
                              .value = field->kind != LEDGER_FIELD_SECRET ? field->value : nullptr,
                              .id = arena_printf(html->arena, "%s-%s",
                                                 form->view->is_inner ? "inner" : "field",
                                                 field->name),
                              .error = form->view->shows_errors ? field->error : nullptr,
                              .help = say_help(form, field, former),
                              .classes = arena_printf(html->arena, "wide-%d%s", width_of(field),
                                                      is_changed(form, field) ? " changed" : ""),
                              .beside = html_some(html, " <small>%s</small>", remark)};
}

/* Returns the autofocus attribute for the form's first field with an error, and no attribute for
 * any other. */
static struct attributes take_focus(struct form *form, const struct web_field *shown)
{
    bool takes = !form->has_focus && shown->error != nullptr;
    form->has_focus = form->has_focus || takes;
    return html_flag(takes, "autofocus");
}

static void put_option(struct form *form, const struct ledger_field *field,
                       const struct web_field *shown, const struct ledger_option *option)
{
    struct html *html = form->html;
    bool is_tick = field->kind == LEDGER_FIELD_SEVERAL;
    bool is_none = option->id[0] == '\0';
    html_choose(html,
                (struct web_choice){
                    .label = option->label,
                    .name = is_tick ? arena_printf(html->arena, "%s.%s", shown->name, option->id)
                                    : shown->name,
                    .value = is_tick ? "1" : option->id,
                    .classes = option->line != nullptr ? "described" : nullptr,
                    .after = html_some(html, " <small>%s</small>", option->line),
                    .is_tick = is_tick,
                    .is_chosen = !is_none && ledger_value_has(field->value, option->id),
                    .more = html_attributes(
                        html, " data-part=\"%s%s%s\"%a%a%a", field->name, is_none ? "-none" : ".",
                        option->id, html_flag(option->is_disabled, "disabled"),
                        html_flag(field->refreshes, "data-refreshes"),
                        option->is_disabled ? ATTRIBUTES("") : take_focus(form, shown))});
}

static void put_buttons(struct form *form, const struct ledger_field *field)
{
    struct html *html = form->html;
    struct web_field shown = describe(form, field);
    const char *said = shown.error != nullptr ? shown.error : shown.help;
    const char *said_id =
        said != nullptr ? arena_printf(html->arena, "%s-hint", shown.id) : nullptr;
    html_write(html, "<fieldset class=\"%s\"%a%a><legend>%s%s</legend><div class=\"choices\">",
               shown.classes, html_attribute(html, "aria-describedby", said_id),
               html_flag(field->is_optional, "data-optional"), field->label, shown.beside);
    for (size_t i = 0; i < field->options_len; i++) {
        put_option(form, field, &shown, &field->options[i]);
    }
    /* Add a "none" option, because without JavaScript a radio button cannot be cleared. */
    if (field->kind == LEDGER_FIELD_ONE && field->is_optional && field->value[0] != '\0') {
        put_option(form, field, &shown,
                   &(struct ledger_option){.id = "", .label = html_say(html, MSG_FIELDS_NONE)});
    }
    const char *said_class = shown.error != nullptr ? "error" : "small";
    html_write(html, "</div>%s</fieldset>\n",
               said != nullptr ? html_format(html, "<p class=\"%s\" id=\"%s\">%s</p>", said_class,
                                             said_id, said)
                               : MARKUP(""));
}

static void put_menu(struct html *html, const struct ledger_field *field,
                     const struct web_field *shown)
{
    html_select_begin(html, shown);
    if (field->is_optional || field->value[0] == '\0') {
        html_option(html, "",
                    html_say(html, field->is_optional ? MSG_FIELDS_NONE : MSG_FIELDS_CHOOSE),
                    false);
    }
    for (size_t i = 0; i < field->options_len; i++) {
        const struct ledger_option *option = &field->options[i];
        html_write(html, "<option value=\"%s\"%a%a>%s%s</option>", option->id,
                   html_flag(str_equal(option->id, field->value), "selected"),
                   html_flag(option->is_disabled, "disabled"), option->label,
                   html_some(html, " · %s", option->line));
    }
    html_select_end(html, shown);
}

static struct attributes describe_kind(struct html *html, enum ledger_field_kind kind)
{
    switch (kind) {
    case LEDGER_FIELD_LINES:
        return ATTRIBUTES(" rows=\"2\"");
    case LEDGER_FIELD_NUMBER:
        return ATTRIBUTES(" inputmode=\"numeric\"");
    case LEDGER_FIELD_PHONE:
        return ATTRIBUTES(" type=\"tel\"");
    case LEDGER_FIELD_DATE:
        return html_moment(html, MOMENT_DAY);
    case LEDGER_FIELD_TIME:
        return html_moment(html, MOMENT_TIME);
    case LEDGER_FIELD_CODE:
        return ATTRIBUTES(" spellcheck=\"false\" data-scanned");
    case LEDGER_FIELD_SECRET:
        return ATTRIBUTES(" type=\"password\" autocomplete=\"off\"");
    default:
        return ATTRIBUTES("");
    }
}

/* Writes one field. The hub validates every field, so the browser gets no attributes that would
 * reject or cut input. */
static void put_field(struct form *form, const struct outline_part *part)
{
    struct html *html = form->html;
    const struct ledger_field *field = part->field;
    form->refreshes = form->refreshes || field->refreshes;
    html_hidden(html, answers_mark_name(html->arena, field), answers_mark(html->arena, field));
    if (has_buttons(field)) {
        put_buttons(form, field);
        return;
    }
    struct web_field shown = describe(form, field);
    shown.more = html_attributes(
        html, " data-part=\"%s\"%a%a%a%a", part->id, describe_kind(html, field->kind),
        html_attribute(html, "aria-required", field->is_optional ? nullptr : "true"),
        html_flag(field->refreshes, "data-refreshes"), take_focus(form, &shown));
    if (is_menu(field)) {
        put_menu(html, field, &shown);
    } else if (field->kind == LEDGER_FIELD_LINES) {
        html_textarea(html, shown);
    } else {
        html_input(html, shown);
    }
}

/* Writes the group of fields that begins at index `at` of `all`, and returns the index at which the
 * next group begins. */
static size_t put_group(struct form *form, const struct outline *all, size_t at)
{
    struct html *html = form->html;
    const struct outline_part *parts = all->parts;
    bool has_heading = parts[at].kind == OUTLINE_HEADING;
    html_write(html, "<div class=\"body%s\">", has_heading ? " part" : "");
    if (has_heading) {
        html_write(html, "<h2>%s%s</h2>", parts[at].label,
                   html_some(html, " <small>%s</small>", parts[at].line));
        at++;
    }
    html_write(html, "<div class=\"quarters\">");
    for (size_t len = 0; at < all->n && parts[at].kind != OUTLINE_HEADING; at += len) {
        len = parts[at].kind == OUTLINE_FIELD ? 1 : parts_run(form->view, parts + at, all->n - at);
        if (parts[at].kind == OUTLINE_FIELD) {
            put_field(form, &parts[at]);
        } else {
            html_write(html, "<div class=\"wide-4\">");
            parts_put_run(html, form->view, parts + at, len);
            html_write(html, "</div>");
        }
    }
    html_write(html, "</div></div>\n");
    return at;
}

static void put_submit(struct html *html, const char *id, const char *label, const char *icon,
                       const char *classes)
{
    html_button(html, (struct web_button){.label = label,
                                          .icon = icon,
                                          .classes = classes,
                                          .name = "part",
                                          .value = id,
                                          .more = html_attribute(html, "data-part", id)});
}

void form_put(struct html *html, const struct studio_view *view, const struct outline *parts,
              const struct outline *submits)
{
    struct form form = {.html = html, .view = view};
    for (size_t i = 0; i < parts->n; i++) {
        const struct ledger_field *field = parts->parts[i].field;
        form.is_change = form.is_change || (parts->parts[i].kind == OUTLINE_FIELD &&
                                            !field->is_default && field->stored[0] != '\0');
    }
    part_begin_form(html, view, "card several");
    for (size_t at = 0; at < parts->n;) {
        at = put_group(&form, parts, at);
    }
    /* The submit buttons precede the others, because the Enter key presses a form's first
     * button. */
    html_write(html, "<footer>");
    for (size_t i = 0; i < submits->n; i++) {
        const struct outline_part *part = &submits->parts[i];
        if (part->state != OUTLINE_DISABLED) {
            put_submit(html, part->id, part->label, part->icon,
                       part->kind == OUTLINE_MAIN ? "primary" : nullptr);
        }
    }
    if (form.refreshes) {
        put_submit(html, PART_REFRESH, html_say(html, MSG_FIELDS_REFRESH), nullptr, nullptr);
    }
    put_submit(html, PART_CANCEL, html_say(html, MSG_FIELDS_CANCEL), nullptr, "plain");
    html_write(html, "</footer></form>\n");
}
