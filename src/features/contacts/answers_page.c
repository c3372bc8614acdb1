#include "features/contacts/answers_page.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/field_range.h"
#include "core/domain/charge.h"
#include "core/domain/number.h"
#include "core/domain/request_sql.h"
#include "core/domain/text_limits.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/pages/table.h"
#include "core/staff/member.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/contacts/amendment.h"
#include "features/contacts/contact.h"
#include "features/contacts/correcting_page.h"
#include "features/contacts/kept_choice.h"
#include "features/contacts/phone.h"
#include "features/contacts/place.h"
#include "features/emergency/police_text.h"
#include "features/jobs/job.h"
#include "features/requests/additions.h"
#include "features/riders/amenity.h"

struct answers_page {
    struct answer_revision revision;
    struct right_matter rights;
    json_t *person;
    /* True if the request has encrypted personal data that was not opened. A form answer that the
     * unencrypted part lacks may be in there. */
    bool has_unread_part;
    size_t asked;
};

static json_t *find_stored(const struct answer_revision *revision, const struct field *field)
{
    return answer_revision_find(answer_revision_find_part(revision, field), field);
}

/* ---- choices ---- */

/* Returns a stored choice as a form field's value. The stored answer is OPTION, OPTION.DETAIL or a
 * list of them. */
static const char *join_chosen(struct ledger_call *call, const json_t *value)
{
    const char *all = json_is_string(value) ? json_string_value(value) : "";
    for (size_t i = 0; i < json_array_size(value); i++) {
        const char *id = json_string_value(json_array_get(value, i));
        all = LP(call, "%s%s%s", all, i > 0 ? "," : "", id != nullptr ? id : "");
    }
    return all;
}

static bool has_option(struct ledger_call *call, const char *chosen, const struct option *option)
{
    return ledger_value_has(chosen, option->id) ||
           strstr(LP(call, ",%s", chosen), LP(call, ",%s.", option->id)) != nullptr;
}

/* Adds to an option's label the name that it had when the resident chose it, because the option may
 * have been renamed since. */
static void add_kept_words(const struct answer_revision *revision, const struct field *field,
                           bool is_lost, struct ledger_option *option)
{
    struct ledger_call *call = revision->call;
    const struct answer_reader reader = {call->catalogue, LANG_ZH, call->arena};
    const char *kept = kept_choice_find_words(
        &reader, field, answer_revision_find_part(revision, field), option->id);
    if (kept != nullptr) {
        option->label =
            say(call, is_lost ? MSG_REQUESTS_PAIR : MSG_CORRECTING_INSTEAD_OF, option->label, kept);
    }
}

/* Lists the question's options, followed by chosen ones that the content no longer has. Returns how
 * many are still in the content. */
static size_t list_options(const struct answer_revision *revision, const struct field *field,
                           struct ledger_field *question)
{
    struct ledger_call *call = revision->call;
    size_t room = field->options_len + strlen(question->stored), n = 0;
    for (size_t i = 0; i < field->options_len; i++) {
        room += field->options[i].details_len;
    }
    struct ledger_option *options = arena_array(call->arena, room, sizeof *options);
    for (size_t i = 0; i < field->options_len; i++) {
        const struct option *option = &field->options[i];
        const char *name = text_in(option->name, call->lang);
        if (option->details_len == 0) {
            options[n++] = (struct ledger_option){option->id, .label = name};
        }
        for (size_t k = 0; k < option->details_len; k++) {
            const struct option *detail = &option->details[k];
            options[n++] = (struct ledger_option){
                LP(call, "%s.%s", option->id, detail->id),
                .label = say(call, MSG_REQUESTS_PAIR, name, text_in(detail->name, call->lang))};
        }
    }
    const size_t offered = n;
    /* A chosen option that the content no longer has is listed too, so that it does not vanish when
     * staff correct something else. */
    for (const char *at = question->stored; *at != '\0'; at += *at == ',') {
        const char *id = arena_strndup(call->arena, at, strcspn(at, ","));
        size_t i = 0;
        while (i < n && !str_equal(options[i].id, id)) {
            i++;
        }
        if (i == n) {
            options[n++] = (struct ledger_option){id, .label = say(call, MSG_AMEND_AS_FILED)};
        }
        add_kept_words(revision, field, i >= offered, &options[i]);
        at += strlen(id);
    }
    question->options = options;
    question->options_len = n;
    return offered;
}

/* Shows a warning if an option that staff have chosen implies a higher urgency than the request
 * has, so that they do not believe that correcting the form has called for help. */
static void warn_of_urgency(const struct answer_revision *revision, const struct field *field,
                            const char *chosen)
{
    struct ledger_call *call = revision->call;
    const struct urgency *present = request_find_urgency(revision->form, revision->urgency);
    for (size_t i = 0; i < field->options_len; i++) {
        const struct option *option = &field->options[i];
        if (option->urgency >= 0 && has_option(call, chosen, option) &&
            (present == nullptr || &revision->form->urgencies[option->urgency] < present)) {
            if (revision->form->urgencies[option->urgency].is_danger) {
                ledger_field_error(call, LP(call, "answer_%td", field - revision->form->fields),
                                   say(call, MSG_AMEND_IS_DANGER));
            } else {
                ledger_note(call, OUTLINE_CAUTION, say(call, MSG_AMEND_IS_URGENT),
                            police_text_insert(call->arena, call->catalogue, revision->station,
                                               text_in(option->warning, call->lang)));
            }
            return;
        }
    }
}

/* Returns whether `chosen` has the same options as the stored answer, in any order. */
static bool is_same_choice(const struct ledger_field *question, const char *chosen)
{
    for (size_t i = 0; i < question->options_len; i++) {
        const char *id = question->options[i].id;
        if (ledger_value_has(chosen, id) != ledger_value_has(question->stored, id)) {
            return false;
        }
    }
    return true;
}

static json_t *ask_choice(const struct answer_revision *revision, const struct field *field,
                          struct ledger_field question)
{
    struct ledger_call *call = revision->call;
    json_t *stored = find_stored(revision, field);
    const bool takes_one = field->kind == FIELD_CHOICE;
    const bool is_single = takes_one && json_array_size(stored) < 2;
    question.kind = is_single ? LEDGER_FIELD_ONE : LEDGER_FIELD_SEVERAL;
    question.stored = join_chosen(call, stored);
    question.refreshes = true;
    const size_t offered = list_options(revision, field, &question);
    const char *chosen = ledger_field(call, question);
    if (is_same_choice(&question, chosen)) {
        return json_incref(stored);
    }
    warn_of_urgency(revision, field, chosen);
    if ((takes_one && strchr(chosen, ',') == nullptr) || chosen[0] == '\0') {
        return chosen[0] != '\0' ? json_string(chosen) : nullptr;
    }
    json_t *list = json_array();
    /* An option that the content no longer has does not count against the limit. */
    int32_t counted = 0;
    for (size_t i = 0; i < question.options_len; i++) {
        if (ledger_value_has(chosen, question.options[i].id)) {
            json_array_append_new(list, json_string(question.options[i].id));
            counted += i < offered;
        }
    }
    int32_t least = takes_one ? 1 : field_choices_least(field);
    int32_t most = takes_one ? 1 : field_choices_most(field);
    if (json_array_size(list) < (size_t)least || counted > most) {
        ledger_field_error(call, question.name, say(call, MSG_INTAKE_HOW_MANY, least, most));
    }
    return list;
}

/* Updates the request's heading if `field` is its form's first choice question that is not
 * personal. The public boards list a request under the option chosen there. */
static void set_heading(struct answer_revision *revision, const struct field *field)
{
    const char *id = join_chosen(revision->call, answer_revision_find(revision->body, field));
    if (field != request_first_field(revision->form, FIELD_CHOICE, FIELD_CLASS_OPEN)) {
        return;
    }
    if (row_text(revision->filing, "spot")[0] != '\0') {
        json_object_set_new(revision->body, "what", json_stringn(id, strcspn(id, ".")));
    }
    if (revision->form->answer_hours > 0) {
        json_object_set_new(revision->body, "listed", json_stringn(id, strcspn(id, ".")));
    }
}

/* ---- the other answers ---- */

static json_t *ask_number(struct ledger_call *call, const struct field *field, json_t *stored,
                          struct ledger_field question)
{
    int64_t number = 0;
    question.kind = LEDGER_FIELD_NUMBER;
    question.stored = stored != nullptr ? LP(call, "%lld", json_integer_value(stored)) : nullptr;
    const char *typed = ledger_field(call, question);
    if (stored != nullptr && str_equal(typed, question.stored)) {
        /* An unchanged value of a number field is kept, even if it is outside the limits that the
         * form has today. */
        return json_incref(stored);
    }
    if (typed[0] != '\0' && !str_to_int(typed, field->min, field_number_most(field), &number)) {
        ledger_field_error(call, question.name,
                           say(call, MSG_INTAKE_RANGE, field->min, field_number_most(field)));
    }
    return typed[0] != '\0' ? json_integer(number) : nullptr;
}

/* Adds a text field for one of the request's questions, and returns the value entered. A stored
 * answer that is not text, such as a spoken one, stays until staff write it down. A voice recording
 * stays in any case. */
static json_t *ask_text(struct ledger_call *call, json_t *stored, struct ledger_field question)
{
    question.kind = LEDGER_FIELD_LINES;
    question.stored = json_string_value(stored);
    const bool is_unwritten = stored != nullptr && !json_is_string(stored);
    question.is_optional = question.is_optional || is_unwritten;
    const char *typed = ledger_field(call, question);
    if (typed[0] != '\0') {
        return json_string(typed);
    }
    return is_unwritten ? json_incref(stored) : nullptr;
}

const char *contact_ask_answer(struct answer_revision *revision, const struct field *field)
{
    struct ledger_call *call = revision->call;
    json_t *stored = find_stored(revision, field);
    struct ledger_field question = {
        .name = LP(call, "answer_%td", field - revision->form->fields),
        .label = text_in(field->label, call->lang),
        .is_optional =
            !field->is_required || (stored == nullptr && field->condition.kind == CONDITION_NONE),
        .width = 4};
    json_t *value;
    revision->keeps_chosen_words = true;
    if (field->kind == FIELD_TEXT) {
        value = ask_text(call, stored, question);
    } else if (field->kind == FIELD_NUMBER) {
        value = ask_number(call, field, stored, question);
    } else {
        value = ask_choice(revision, field, question);
    }
    const char *chosen = LP(call, "%s", join_chosen(call, value));
    bool is_personal = field->class == FIELD_CLASS_PERSONAL || field->kind == FIELD_TEXT ||
                       answer_revision_find(revision->person, field) != nullptr;
    if (json_equal(value, stored)) {
        json_decref(value);
    } else if (answer_revision_set(revision, field, is_personal ? nullptr : value,
                                   is_personal ? value : nullptr)) {
        set_heading(revision, field);
    }
    return chosen;
}

/* ---- the form ---- */

/* Returns whether this page may correct the answer to this question. Preferred days are changed by
 * agreeing a visit with the resident instead, and an amenity's state by its own ops. */
static bool is_editable(const struct answers_page *page, const struct field *field)
{
    const struct answer_revision *revision = &page->revision;
    if (field->kind == FIELD_DATE || field->kind == FIELD_HALFDAYS ||
        field_is_only_urgency(revision->form, field) ||
        (field->kind != FIELD_TEXT &&
         str_starts(row_text(revision->filing, "spot"), AMENITY_SPOT))) {
        return false;
    }
    return revision->person != nullptr ||
           (field->class != FIELD_CLASS_PERSONAL && field->kind != FIELD_TEXT &&
            (!page->has_unread_part || find_stored(revision, field) != nullptr));
}

static void ask_answers(struct answers_page *page)
{
    struct answer_revision *revision = &page->revision;
    struct ledger_call *call = revision->call;
    const struct field *fields = revision->form->fields;
    const char **chosen =
        (const char **)arena_array(call->arena, revision->form->fields_len, sizeof *chosen);
    bool reads_door = page->rights.is_own || page->rights.is_answering;
    for (size_t i = 0; i < revision->form->fields_len; i++) {
        const struct field *field = &fields[i], *cause = &fields[field->condition.field];
        bool applies = field->condition.kind == CONDITION_NONE ||
                       has_option(call, chosen[field->condition.field],
                                  &cause->options[field->condition.option]) ==
                           (field->condition.kind == CONDITION_IF);
        chosen[i] = applies ? join_chosen(call, find_stored(revision, field)) : "";
        if (!is_editable(page, field)) {
            continue;
        }
        page->asked += applies;
        if (applies && field->kind == FIELD_PLACE) {
            contact_ask_place(revision, field, reads_door ? PLACE_FROM_DOOR : PLACE_FROM_BUILDING);
        } else if (applies) {
            chosen[i] = contact_ask_answer(revision, field);
        } else if (!str_equal(chosen[field->condition.field],
                              join_chosen(call, find_stored(revision, cause)))) {
            (void)answer_revision_set(revision, field, nullptr, nullptr);
        }
    }
}

/* Adds a field for the free text that staff noted beside the form's answers. It is stored like the
 * answer to a question. */
static void ask_noted_words(struct answers_page *page)
{
    struct answer_revision *revision = &page->revision;
    struct ledger_call *call = revision->call;
    const struct field field = {
        .id = ADDITION_FIELD,
        .label = {text_get(LANG_ZH, MSG_ADDITION_LABEL), text_get(LANG_EN, MSG_ADDITION_LABEL)},
        .kind = FIELD_TEXT,
        .class = FIELD_CLASS_PERSONAL};
    json_t *stored = answer_revision_find(revision->person, &field);
    if (!json_is_string(stored) || row_text(revision->filing, "helper")[0] == '\0') {
        return;
    }
    page->asked++;
    json_t *value = ask_text(call, stored,
                             (struct ledger_field){.name = "addition",
                                                   .label = text_in(field.label, call->lang),
                                                   .most = MESSAGE_CHARACTERS,
                                                   .is_optional = true,
                                                   .width = 4});
    if (json_equal(value, stored)) {
        json_decref(value);
    } else {
        (void)answer_revision_set(revision, &field, nullptr, value);
    }
}

/* Offers to correct the job description that staff gave to an outside party, which may repeat the
 * request's mistake. Returns the op that changes it, or NULL. A kiosk makes one op at a time, so
 * there the page only points the description out. */
static struct ledger_deed *ask_job_words(const struct answers_page *page)
{
    struct ledger_call *call = page->revision.call;
    struct job job;
    if (!job_find_current(call->store, page->revision.ticket, call->arena, &job) ||
        !job_is_live(call->store, &job) || job.words[0] == '\0') {
        return nullptr;
    }
    if (!call->is_browser ||
        !charge_allows(call->member->role, job_right(OP_JOB_SHOW), &page->rights)) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_AMEND_JOB_WORDS_STAY), nullptr);
        return nullptr;
    }
    const char *stored = typed_read(call->store, call->keys, job.words, call->arena).text;
    call->page.has_opened = true;
    const char *words = ledger_field(
        call, (struct ledger_field){LEDGER_FIELD_LINES, "job_words", say(call, MSG_AMEND_JOB_WORDS),
                                    .stored = stored, .is_optional = true});
    if (str_equal(words, stored)) {
        return nullptr;
    }
    json_t *body = json_pack("{ss ss ss ss}", "ticket", job.ticket, "op", job.id, "words", words,
                             "photos", job.photos);
    return ledger_deed(call, OP_JOB_SHOW, body, nullptr, call->page.up,
                       say(call, MSG_DETAILS_SAVED));
}

static bool has_live_job(struct ledger_call *call, const char *ticket)
{
    struct job job;
    return job_find_current(call->store, ticket, call->arena, &job) &&
           job_is_live(call->store, &job);
}

/* Shows the message that the request's holder added last, because it may ask for a change. */
static void show_addition(const struct answers_page *page)
{
    struct ledger_call *call = page->revision.call;
    const struct addition *list =
        additions_list(call->store, call->keys, call->member, page->revision.ticket, call->arena);
    if (list != nullptr && !list->is_correction) {
        call->page.has_opened = true;
        ledger_note(call, OUTLINE_INFO, say(call, MSG_ADDITION_CARD),
                    text_said(call->lang, list->text));
    }
}

static void show_form(struct answers_page *page)
{
    struct answer_revision *revision = &page->revision;
    struct ledger_call *call = revision->call;
    ledger_form(call, call->is_browser ? MSG_AMEND_TITLE_WITH_PHONE : MSG_AMEND_TITLE,
                LP(call, CONTACT_PATH "%s/" AMENDMENT_STEP, revision->ticket));
    show_addition(page);
    ask_answers(page);
    ask_noted_words(page);
    /* The phone number counts as a field that can be corrected, because a request for a call may
     * have no other. */
    page->asked += call->is_browser && contact_takes_phone(page->person);
    if (page->has_unread_part || page->asked == 0) {
        ledger_note(call, OUTLINE_INFO,
                    say(call, page->has_unread_part ? MSG_AMEND_UNREAD : MSG_AMEND_NO_ANSWERS),
                    nullptr);
    }
    if (page->asked == 0) {
        return;
    }
    /* Only a browser asks for the phone number here. A kiosk makes one op at a time, so it has a
     * separate page for that. */
    struct ledger_deed *deed =
        call->is_browser ? contact_ask_phone(call, revision->ticket, page->person) : nullptr;
    struct ledger_deed *words = ask_job_words(page);
    deed = words != nullptr ? ledger_deed_join(deed, words) : deed;
    if (row_int(revision->body, "amends") != 0) {
        deed = ledger_deed_join(answer_revision_make_op(revision, call->page.up), deed);
        if (has_live_job(call, revision->ticket)) {
            for (struct ledger_deed *one = deed; one != nullptr; one = one->next) {
                one->said = say(call, MSG_AMEND_PRINT_AGAIN);
            }
        }
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "contact.save",
                                           .icon = "check",
                                           .label = say(call, MSG_FIELDS_SAVE),
                                           .deed = deed,
                                           .go = deed == nullptr ? call->page.up : nullptr,
                                           .submits = true});
}

bool contact_show_answers(struct ledger_call *call, const char *ticket)
{
    char number[NUMBER_SHOWN_SIZE];
    struct answers_page page = {.asked = 0};
    enum amendment_right right = amendment_find_right(call->store, call->member, ticket);
    if (call->keys != nullptr &&
        (right == AMEND_NOTHING ||
         !member_matter(call->store, call->member, ticket, &page.rights))) {
        return false;
    }
    number_show(ticket, number);
    ledger_title(call, say(call, call->is_browser ? MSG_AMEND_TITLE_WITH_PHONE : MSG_AMEND_TITLE),
                 say(call, MSG_STAFF_SLIP_NUMBER, number));
    call->page.up = LP(call, LEDGER_TO_MATTER "%s", ticket);
    if (call->keys == nullptr) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_AMEND_OFFLINE), nullptr);
        return true;
    }
    int64_t sealed = db_int(call->store->db, 0,
                            "SELECT r.op FROM request r JOIN envelope e ON e.op = r.op"
                            " WHERE r.ticket = ?1 AND e.box IS NOT NULL AND " REQUEST_IS_AWAITED,
                            "s", ticket);
    /* The personal data of a confidential request is decrypted only for the staff member who
     * handles it, because any other member must first give a reason. */
    bool may_read =
        right == AMEND_ALL_ANSWERS && (page.rights.is_own || !page.rights.is_confidential);
    json_auto_t *person = sealed != 0 && may_read ? ledger_open(call, sealed) : nullptr;
    page.person = person;
    page.has_unread_part = sealed != 0 && person == nullptr;
    if (answer_revision_begin(call, ticket, person, &page.revision) && page.revision.is_open) {
        if (!correcting_show_choice(&page.revision)) {
            show_form(&page);
        }
    } else {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_AMEND_NO_ANSWERS), nullptr);
    }
    answer_revision_end(&page.revision);
    return true;
}
