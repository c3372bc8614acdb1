#include "hub/public/form/form.h"

#include <jansson.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/say.h"
#include "core/store/body.h"
#include "service/intent/answer_text.h"
#include "service/intent/outside.h"

/* ---- values ---- */

/* Returns the form's location question if the prefilled `form->place` answers it at least in part,
 * or else NULL. */
static const struct field *find_filled(const struct phone_form *form)
{
    for (size_t i = 0;
         form->place != nullptr && form->kind != nullptr && i < form->kind->fields_len; i++) {
        const struct field *field = &form->kind->fields[i];
        if (field->kind == FIELD_PLACE) {
            return field->place == PLACE_SPOT || form->place->way == PLACE_WAY_HOME ? field
                                                                                    : nullptr;
        }
    }
    return nullptr;
}

static const char *get_filled(const struct phone_form *form, const char *name)
{
    const struct phone_in *call = &form->intake.call;
    const struct field *field = find_filled(form);
    const struct draft_place *place = form->place;
    if (field == nullptr) {
        return "";
    }
    bool is_home = place->way == PLACE_WAY_HOME;
    if (str_equal(name, phone_in_name(call, field, "at"))) {
        return is_home ? arena_printf(call->arena, "estate/%s", place->estate)
                       : arena_printf(call->arena, "road/%s/%s", place->road, place->landmark);
    }
    return is_home && str_equal(name, phone_in_name(call, field, "building"))
               ? building_name(catalogue_find_estate(form->intake.catalogue, place->estate),
                               place->building, BUILDING_TYPED, call->lang, call->arena)
               : "";
}

/* Returns the initial value of the input `name` if it belongs to the preselected option
 * `form->settled`, or else NULL. */
static const char *get_settled(const struct phone_form *form, const char *name)
{
    const struct phone_in *call = &form->intake.call;
    const char *dot = form->settled != nullptr ? strchr(form->settled, '.') : nullptr;
    for (size_t i = 0; dot != nullptr && i < form->kind->fields_len; i++) {
        const struct field *field = &form->kind->fields[i];
        bool is_single = field->kind == FIELD_CHOICE;
        if ((is_single || field->kind == FIELD_CHOICES) &&
            str_equal(form->settled, arena_printf(call->arena, "%s%s", field->id, dot)) &&
            str_equal(name,
                      phone_in_name(call, field,
                                    is_single ? "" : arena_printf(call->arena, "o%s", dot)))) {
            return is_single ? dot + 1 : "1";
        }
    }
    return nullptr;
}

static bool is_first_text(const struct phone_form *form, const char *name)
{
    for (size_t i = 0; i < form->kind->fields_len; i++) {
        if (form->kind->fields[i].kind == FIELD_TEXT) {
            return str_equal(name, phone_in_name(&form->intake.call, &form->kind->fields[i], ""));
        }
    }
    return false;
}

const char *phone_form_value(const struct phone_form *form, const char *name)
{
    if (form->session != nullptr && str_equal(name, PHONE_IN_SESSION)) {
        return form->session;
    }
    if (form->get != nullptr) {
        return form->get(form->ctx, name);
    }
    if (form->words != nullptr && is_first_text(form, name)) {
        return form->words;
    }
    const char *settled = get_settled(form, name);
    return settled != nullptr ? settled : get_filled(form, name);
}

bool phone_form_takes_words(const struct phone_form *form)
{
    bool takes = form->kind != nullptr;
    for (size_t i = 0; takes && i < form->kind->fields_len; i++) {
        const struct field *field = &form->kind->fields[i];
        takes = field->kind != FIELD_TEXT || field->condition.kind != CONDITION_NONE;
    }
    return takes;
}

static const char *get_value(const struct phone_in *call, const char *name)
{
    const char *form = (const char *)call - offsetof(struct phone_form, intake.call);
    return phone_form_value((const struct phone_form *)(const void *)form, name);
}

void phone_form_begin(struct phone_form *form)
{
    const struct html *html = form->html;
    form->intake = (struct intake){.catalogue = store_catalogue(html->store),
                                   .call = {.store = html->store,
                                            .arena = html->arena,
                                            .via = OUTSIDE_VIA_PHONE,
                                            .station = form->station,
                                            .lang = html->lang,
                                            .now = html->now,
                                            .kind = form->kind,
                                            .series = form->series,
                                            .get = get_value}};
}

/* ---- checking ---- */

void phone_form_complain(struct phone_form *form, const char *name, const char *text)
{
    phone_in_complain(&form->intake.call, name, text);
}

/* Replaces errors that are worded for staff taking a phone call with wording for the visitor. */
static void reword_errors(struct phone_in *call)
{
    static const enum msg pairs[][2] = {{MSG_INTAKE_BAD_PHONE, MSG_PHONE_FORM_BAD_PHONE},
                                        {MSG_INTAKE_NEEDS_PHONE, MSG_PHONE_FORM_NEEDS_PHONE},
                                        {MSG_INTAKE_TOO_MUCH, MSG_PHONE_FORM_TOO_MUCH}};
    for (struct phone_in_error *error = call->errors; error != nullptr; error = error->next) {
        for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
            if (error->msg == pairs[i][0]) {
                error->text = say(call, pairs[i][1]);
            }
        }
    }
}

/* Returns whether the intent holds personal answers that need the form's consent. An event's own
 * questions do not count, because they have a separate consent. */
static bool has_personal_answers(const struct intent *intent)
{
    json_auto_t *person = json_loads(intent->person.json, 0, nullptr);
    return (intent->kind == OP_FILE && json_object_size(json_object_get(person, "fields")) > 0) ||
           row_text(person, "children")[0] != '\0';
}

static void check_readers(struct phone_form *form)
{
    struct phone_in *call = &form->intake.call;
    struct outside_readers readers = phone_in_list_readers(call);
    for (size_t i = 0; i < readers.n; i++) {
        const char *name = phone_in_name_reader(call, &readers.all[i]);
        if (consent_answer_parse(phone_form_value(form, name)) == CONSENT_NOT_ASKED) {
            phone_in_refuse(call, name, MSG_SHARING_CHOOSE);
        }
    }
}

bool phone_form_compose(struct phone_form *form, struct intent *out)
{
    struct phone_in *call = &form->intake.call;
    bool is_personal = (phone_in_compose(call, out) && has_personal_answers(out)) ||
                       phone_form_value(form, PHONE_IN_PHONE)[0] != '\0' ||
                       phone_form_value(form, PHONE_IN_NAME)[0] != '\0';
    if (is_personal && phone_form_value(form, PHONE_FORM_CONSENT)[0] == '\0') {
        phone_in_refuse(call, PHONE_FORM_CONSENT, MSG_PHONE_FORM_AGREE);
    }
    if (is_personal) {
        check_readers(form);
    }
    reword_errors(call);
    form->cannot_join = call->cannot_join || is_personal;
    return call->errors == nullptr;
}

/* ---- writing ---- */

/* Returns the form's intake, set up to write into the caller's page. `struct intake` holds its own
 * `struct html`, so the caller's is copied in. */
static struct intake *borrow_page(struct phone_form *form)
{
    form->intake.html = *form->html;
    form->intake.has_booked = form->has_booked;
    form->intake.is_waiting = form->is_waiting;
    return &form->intake;
}

static void return_page(struct phone_form *form)
{
    *form->html = form->intake.html;
}

void phone_form_put_errors(struct phone_form *form)
{
    const struct phone_in *call = &form->intake.call;
    const char *text = phone_in_find_error(call, PHONE_IN_WHOLE);
    if (text == nullptr && form->session != nullptr) {
        text = phone_in_find_error(call, PHONE_IN_SESSION);
    }
    if (call->errors != nullptr) {
        html_outcome(form->html, "bad", text != nullptr ? text : say(call, MSG_PHONE_FORM_NOT_YET));
    }
}

/* Returns whether the location question `field` still has its prefilled answer, and that answer is
 * complete. */
static bool is_settled(const struct phone_form *form, const struct field *field)
{
    static const char *const parts[] = {"at", "building", "side", "words"};
    const struct phone_in *call = &form->intake.call;
    bool is_same = place_is_complete(form->place, field->place);
    for (size_t i = 0; is_same && i < sizeof parts / sizeof parts[0]; i++) {
        const char *name = phone_in_name(call, field, parts[i]);
        is_same = str_equal(phone_form_value(form, name), get_filled(form, name)) &&
                  phone_in_find_error(call, name) == nullptr;
    }
    return is_same;
}

static void begin_fold(struct html *html, const char *classes, const char *icon, const char *title,
                       enum msg line, enum msg opener)
{
    html_write(html,
               "<details class=\"%s\"><summary>"
               "%s<span><b>%s</b><small>%s</small></span><u>%s</u></summary>",
               classes, markup_icon(html, icon), title, html_say(html, line),
               html_say(html, opener));
}

static void put_request(struct phone_form *form)
{
    struct intake *intake = &form->intake;
    struct html *html = &intake->html;
    const struct field *filled = find_filled(form);
    struct phrasing as = {intake->catalogue, html->arena, html->lang, html->now};
    for (size_t i = 0; i < form->kind->fields_len; i++) {
        const struct field *field = &form->kind->fields[i];
        bool is_folded =
            field == filled && field->condition.kind == CONDITION_NONE && is_settled(form, field);
        if (is_folded) {
            begin_fold(html, "filled", "pin", place_text(&as, form->place),
                       MSG_PHONE_FORM_FROM_CODE, MSG_PHONE_FORM_NOT_HERE);
        }
        intake->is_place_folded = is_folded;
        intake_put_question(intake, field);
        if (is_folded) {
            html_write(html, "</details>\n");
            intake_put_entrance(intake, field);
        }
    }
    if (phone_form_takes_words(form)) {
        intake_put_addition(intake, MSG_ADDITION_REVIEW);
    }
}

void phone_form_put_questions(struct phone_form *form)
{
    struct intake *intake = borrow_page(form);
    if (form->kind != nullptr) {
        put_request(form);
    } else if (form->session == nullptr) {
        intake_put_sessions(intake, form->series);
    } else {
        intake_put_party(intake, form->session);
    }
    return_page(form);
}

/* Returns whether the form can collect personal data, and so may need the consent. A place typed in
 * words counts as personal, so every form with a place question does. */
static bool can_be_personal(const struct phone_form *form, const struct contact_policy *policy)
{
    bool can = contact_is_asked(policy) || phone_form_takes_words(form) ||
               (form->series != nullptr && form->series->is_collected);
    for (size_t i = 0; form->kind != nullptr && i < form->kind->fields_len; i++) {
        const struct field *field = &form->kind->fields[i];
        can = can || field->class == FIELD_CLASS_PERSONAL || field->kind == FIELD_PLACE;
    }
    return can;
}

static void put_phone(struct intake *intake, const struct contact_policy *policy)
{
    enum lang lang = intake->call.lang;
    intake_put_input(intake,
                     (struct intake_field){.name = PHONE_IN_PHONE,
                                           .label = text_get(lang, MSG_CONTACT_PHONE),
                                           .more = ATTRIBUTES(" type=\"tel\" autocomplete=\"tel\""),
                                           .is_optional = policy->phone == PHONE_OPTIONAL});
    intake_begin_select(intake, (struct intake_field){.name = PHONE_IN_NOTIFY,
                                                      .label = text_get(lang, MSG_NOTIFY_TITLE)});
    intake_put_option(intake, PHONE_IN_NOTIFY, "", text_get(lang, MSG_NOTIFY_CALL));
    intake_put_option(intake, PHONE_IN_NOTIFY, "text", text_get(lang, MSG_NOTIFY_TEXT_HINT));
    intake_put_option(intake, PHONE_IN_NOTIFY, "family", text_get(lang, MSG_PHONE_FORM_FAMILY));
    intake_end_select(intake, PHONE_IN_NOTIFY);
}

static void put_consent(struct intake *intake)
{
    struct html *html = &intake->html;
    intake_begin_group(intake, (struct intake_field){.name = PHONE_FORM_CONSENT,
                                                     .label = html_say(html, MSG_CONTACT_PRIVACY),
                                                     .hint = intake_say_consent(intake),
                                                     .classes = "choices consent"});
    intake_put_choice(intake, PHONE_FORM_CONSENT, nullptr, html_say(html, MSG_CONTACT_AGREE),
                      nullptr);
    intake_end_group(intake, PHONE_FORM_CONSENT);
}

/* Returns whether the contact fields may be collapsed, which shortens the form for visitors who
 * need not say who they are. */
static bool may_fold(const struct phone_form *form, const struct contact_policy *policy)
{
    bool may =
        form->kind != nullptr && policy->phone == PHONE_OPTIONAL && policy->name != NAME_FULL;
    for (size_t i = 0; may && i < form->kind->fields_len; i++) {
        const struct field *field = &form->kind->fields[i];
        may = field->class != FIELD_CLASS_PERSONAL || field->condition.kind != CONDITION_NONE;
    }
    return may && phone_form_value(form, PHONE_IN_PHONE)[0] == '\0' &&
           phone_form_value(form, PHONE_IN_NAME)[0] == '\0' &&
           phone_form_value(form, PHONE_FORM_CONSENT)[0] == '\0' &&
           phone_in_find_error(&form->intake.call, PHONE_IN_PHONE) == nullptr &&
           phone_in_find_error(&form->intake.call, PHONE_FORM_CONSENT) == nullptr;
}

/* Closes the collapsed contact section and writes the consent after it, because an answer outside
 * the section can need consent too. form.js hides the consent until one of the fields named here is
 * filled in, or the section is opened. */
static void end_contact_fold(struct intake *intake)
{
    const struct request_kind *kind = intake->call.kind;
    const char *names = PHONE_IN_PHONE " " PHONE_IN_NAME " " PHONE_IN_ADDITION;
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        bool is_personal = field->class == FIELD_CLASS_PERSONAL;
        if (is_personal || field->kind == FIELD_PLACE) {
            names = arena_printf(intake->call.arena, "%s %s", names,
                                 phone_in_name(&intake->call, field, is_personal ? "" : "words"));
        }
    }
    html_write(&intake->html, "</details>\n<div class=\"stack\" data-consent-for=\"%s\">", names);
}

void phone_form_put_contact(struct phone_form *form)
{
    const struct contact_policy *policy =
        form->kind != nullptr ? &form->kind->contact : &form->series->contact;
    bool is_folded = may_fold(form, policy);
    struct intake *intake = borrow_page(form);
    struct html *html = &intake->html;
    if (is_folded) {
        begin_fold(html, "filled contact", "phone", html_say(html, MSG_PHONE_FORM_LEAVE_PHONE),
                   MSG_PHONE_FORM_LEAVE_PHONE_LINE, MSG_PHONE_FORM_FILL_IN);
    }
    if (policy->phone == PHONE_OPTIONAL && form->kind != nullptr) {
        html_button(html,
                    (struct web_button){html_say(html, MSG_KEPT_RECALL), .classes = "full recall",
                                        .more = ATTRIBUTES(" type=\"button\" hidden")});
    }
    if (policy->phone != PHONE_NONE) {
        put_phone(intake, policy);
    }
    if (policy->name != NAME_NONE) {
        intake_put_name(intake, policy);
    }
    /* form.js reveals this "remember me" checkbox. It has no name, so it is never submitted. */
    if (policy->phone != PHONE_NONE) {
        html_write(html,
                   "<label class=\"check remember\" hidden><input type=\"checkbox\">%s</label>\n",
                   html_say(html, MSG_KEPT_REMEMBER));
    }
    if (is_folded) {
        end_contact_fold(intake);
    }
    if (form->series != nullptr) {
        intake_put_sharer(intake);
    }
    if (can_be_personal(form, policy)) {
        put_consent(intake);
        intake_put_readers(intake);
    }
    html_write(html, "%s", is_folded ? MARKUP("</div>\n") : MARKUP(""));
    return_page(form);
}
