#include "features/contacts/booking_answers_page.h"

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/booking/answers.h"
#include "features/booking/slip_dates.h"
#include "features/contacts/amendment.h"
#include "features/contacts/answers_page.h"
#include "features/contacts/booking_marks.h"
#include "features/contacts/contact.h"

/* Returns the form with which staff correct a booking's answers to the event's questions. An answer
 * to an earlier version of a question may not fit today's kind of field, so staff edit it as a
 * text. */
static struct request_kind make_form(struct ledger_call *call, const struct series *series,
                                     json_t *person)
{
    struct booking_answers answers = booking_answers_read(series->form, person, false, call->arena);
    struct field *fields = arena_array(call->arena, answers.n + 1, sizeof *fields);
    for (size_t i = 0; i < answers.n; i++) {
        const struct booking_answer *one = &answers.all[i];
        bool fits = one->words[0] == '\0' ||
                    (one->state == BOOKING_ANSWER_GIVEN &&
                     (one->field->kind == FIELD_TEXT) == booking_answers_is_text(person, one->id));
        if (fits && one->field != nullptr) {
            fields[i] = *one->field;
            continue;
        }
        fields[i] = (struct field){one->id, FIELD_TEXT, FIELD_CLASS_PERSONAL,
                                   .label = {one->asked, one->asked}};
        json_object_set_new(json_object_get(person, "fields"), one->id, json_string(one->words));
    }
    return (struct request_kind){.fields = fields, .fields_len = answers.n};
}

static void show_form(struct ledger_call *call, const char *ticket, const struct series *series,
                      json_t *person)
{
    const struct request_kind form = make_form(call, series, person);
    const struct booking_marks marks = booking_marks_read(person, call->arena);
    json_t *seen = json_array();
    struct answer_revision revision = {
        .call = call,
        .ticket = ticket,
        .station = "",
        .urgency = "",
        .form = &form,
        .person = person,
        .body = json_pack("{ss so}", "ticket", ticket, BOOKING_MARKS_SEEN, seen),
        .changes = json_pack("{ss}", "note", text_get(LANG_ZH, MSG_OWN_QUESTION_CHECKED))};
    ledger_form(call, MSG_OWN_QUESTION_TITLE, LP(call, CONTACT_PATH "%s/" AMENDMENT_STEP, ticket));
    for (const struct booking_mark *mark = marks.all; mark < marks.all + marks.n; mark++) {
        ledger_add(call,
                   (struct outline_part){.tone = OUTLINE_CAUTION,
                                         .label = booking_mark_say(mark, call->lang, call->arena),
                                         .is_personal = true});
        json_array_append_new(seen, json_string(mark->op));
    }
    if (marks.n > 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_CORRECTING_CHOOSE_HINT), nullptr);
    }
    for (size_t i = 0; i < form.fields_len; i++) {
        (void)contact_ask_answer(&revision, &form.fields[i]);
    }
    /* The member "amends" is only for correcting a request, not a booking. */
    json_object_del(revision.body, "amends");
    struct ledger_deed *deed = answer_revision_make_op(&revision, call->page.up);
    deed->erase_days = series->contact.erase_days;
    /* The button's id names the holder's latest correction, so that a form that was left open
     * cannot mark a newer correction as seen. */
    if (marks.n > 0) {
        ledger_submit(call, LP(call, "contact.save.%s", marks.all[marks.n - 1].op),
                      say(call, MSG_OWN_QUESTION_SEEN), deed);
    } else {
        ledger_submit(call, "contact.save", say(call, MSG_FIELDS_SAVE), deed);
    }
    answer_revision_end(&revision);
}

bool contact_show_booking_answers(struct ledger_call *call, const char *ticket)
{
    char number[NUMBER_SHOWN_SIZE];
    struct query *row = db_query(
        call->store->db, "SELECT op, programme FROM booking WHERE ticket = ?1", "s", ticket);
    if (!query_next(row)) {
        return false;
    }
    int64_t op = query_int(row, 0);
    const char *programme = LP(call, "%s", query_text(row, 1));
    query_end(row);
    const struct series *series = retired_find_bookable(call->store, programme, call->arena);
    if (series == nullptr || call->keys == nullptr ||
        !contact_may_correct(call->store, call->member, ticket)) {
        return false;
    }
    number_show(slip_dates_find_number(call->store, ticket, call->arena), number);
    ledger_title(call, say(call, MSG_OWN_QUESTION_TITLE),
                 LP(call, "%s · %s", text_in(series->shown, call->lang),
                    say(call, MSG_STAFF_SLIP_NUMBER, number)));
    call->page.up = LP(call, LEDGER_TO_WEB "/slip/%s", ticket);
    json_auto_t *person = ledger_open(call, op);
    if (person == nullptr) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_OWN_QUESTION_NO_DETAILS), nullptr);
    } else {
        show_form(call, ticket, series, person);
    }
    return true;
}
