/* Writes the inputs of the booking and request forms that staff fill in for a caller, and residents
 * on their own phones. Each input has its label above it and its error below it. */
#include "hub/form/fields.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/text_limits.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/titled_name.h"
#include "features/contacts/contact.h"
#include "hub/html/limit.h"

const char *intake_value(const struct intake *intake, const char *name)
{
    return intake->call.get(&intake->call, name);
}

static struct web_field describe(struct intake *intake, const struct intake_field *field)
{
    struct html *html = &intake->html;
    /* Do not add "optional" if the hint already says it. Many hints do, because a kiosk has no such
     * mark. */
    bool is_said = field->hint != nullptr &&
                   strstr(field->hint, text_get(html->lang, MSG_FORM_OPTIONAL_IN_HINT)) != nullptr;
    const char *optional =
        field->is_optional && !is_said ? html_say(html, MSG_FORM_OPTIONAL) : nullptr;
    struct web_field out = {
        .label = field->label,
        .name = field->name,
        .id = arena_printf(html->arena, "jot-%s", field->name),
        .error = phone_in_find_error(&intake->call, field->name),
        .beside = html_format(html, "%s%s", html_some(html, "<small>%s</small>", optional),
                              html_some(html, "<small>%s</small>", field->hint)),
        .box = html_attribute(html, "data-if", field->shown_if)};
    /* The first field with an error gets the focus. */
    out.more = html_attributes(html, "%a%a", field->more,
                               html_flag(out.error != nullptr && !intake->has_focus, "autofocus"));
    intake->has_focus = intake->has_focus || out.error != nullptr;
    return out;
}

void intake_put_input(struct intake *intake, struct intake_field field)
{
    struct web_field input = describe(intake, &field);
    input.value = intake_value(intake, field.name);
    (field.is_long ? html_textarea : html_input)(&intake->html, input);
}

void intake_begin_select(struct intake *intake, struct intake_field field)
{
    struct web_field select = describe(intake, &field);
    html_select_begin(&intake->html, &select);
}

void intake_put_option(struct intake *intake, const char *name, const char *value,
                       const char *label)
{
    html_option(&intake->html, value, label, str_equal(intake_value(intake, name), value));
}

void intake_end_select(struct intake *intake, const char *name)
{
    struct web_field select = describe(intake, &(struct intake_field){.name = name});
    html_select_end(&intake->html, &select);
}

void intake_begin_group(struct intake *intake, struct intake_field field)
{
    struct html *html = &intake->html;
    struct web_field group = describe(intake, &field);
    struct attributes wrong =
        group.error != nullptr
            ? html_attributes(html, " aria-describedby=\"%s-hint\" tabindex=\"-1\"", group.id)
            : ATTRIBUTES("");
    html_write(html, "<fieldset%a%a%a><legend>%s%s</legend><div class=\"%s\">", group.box, wrong,
               group.more, group.label, group.beside,
               field.classes != nullptr ? field.classes : "choices");
}

void intake_end_group(struct intake *intake, const char *name)
{
    const char *error = phone_in_find_error(&intake->call, name);
    html_write(&intake->html, "</div>");
    if (error != nullptr) {
        html_write(&intake->html, "<p class=\"error\" id=\"jot-%s-hint\">%s</p>", name, error);
    }
    html_write(&intake->html, "</fieldset>\n");
}

void intake_put_choice(struct intake *intake, const char *name, const char *value,
                       const char *label, const char *line)
{
    struct html *html = &intake->html;
    const char *sent = value != nullptr ? value : "1";
    html_choose(
        html, (struct web_choice){label, name, sent, .classes = line != nullptr ? "lined" : nullptr,
                                  .after = html_some(html, " <small>%s</small>", line),
                                  .is_tick = value == nullptr,
                                  .is_chosen = str_equal(intake_value(intake, name), sent)});
}

static enum msg choose_name_label(const struct contact_policy *policy, bool is_parent)
{
    if (policy->name == NAME_SURNAME) {
        return MSG_INTAKE_SURNAME;
    }
    if (is_parent) {
        return MSG_INTAKE_PARENT_NAME;
    }
    if (policy->name == NAME_FULL) {
        return MSG_INTAKE_FULL_NAME;
    }
    return MSG_CONTACT_NAME;
}

void intake_put_name(struct intake *intake, const struct contact_policy *policy)
{
    struct html *html = &intake->html;
    bool is_surname = policy->name == NAME_SURNAME;
    bool is_parent = intake->call.series != nullptr && intake->call.series->is_collected;
    intake_put_input(
        intake,
        (struct intake_field){.name = PHONE_IN_NAME,
                              .label = text_get(html->lang, choose_name_label(policy, is_parent)),
                              .more = html_limit_characters(html, PERSON_NAME_CHARACTERS),
                              .is_optional = !contact_needs_name(policy, false)});
    if (is_surname && intake->catalogue->addresses_len > 0) {
        intake_begin_select(
            intake,
            (struct intake_field){.name = PHONE_IN_ADDRESS,
                                  .label = text_get(html->lang, MSG_INTAKE_TITLE_OF_ADDRESS)});
        intake_put_option(intake, PHONE_IN_ADDRESS, "", text_get(html->lang, MSG_INTAKE_NO_ANSWER));
        for (size_t i = 0; i < intake->catalogue->addresses_len; i++) {
            struct text address = intake->catalogue->addresses[i];
            if (titled_name_offers(address.zh, html->lang)) {
                intake_put_option(intake, PHONE_IN_ADDRESS, address.zh,
                                  text_in(address, html->lang));
            }
        }
        intake_end_select(intake, PHONE_IN_ADDRESS);
    }
}
