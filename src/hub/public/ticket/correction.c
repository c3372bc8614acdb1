#include "hub/public/ticket/correction.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/phone.h"
#include "features/contacts/correcting_op.h"
#include "hub/public/files.h"
#include "hub/public/form/crisis.h"
#include "hub/public/frame/allow.h"
#include "hub/public/ticket/sender.h"
#include "service/intent/correction.h"
#include "service/web_form/phone_in_answers.h"

constexpr int SHOWN = 200;
constexpr int BAD_FORM = 400;
constexpr int REFUSED = 409;

#define FORMER_PHONE "former_phone"

struct correction_page {
    struct ticket_work *work;
    struct correction_item item;
    /* A copy of the ticket's form, in which only the question being corrected needs an answer. */
    struct request_kind kind;
    const struct field *field;
    struct phone_form form;
};

bool ticket_is_correcting(const struct ticket_work *work)
{
    return route_query(work->visit.call, TICKET_CORRECT_QUERY)[0] != '\0';
}

static const char *get_posted(const void *ctx, const char *name)
{
    const struct public_visit *visit = ctx;
    return public_posted_text(&visit->form, name, visit->html.arena);
}

static void narrow_form(struct correction_page *page)
{
    const struct ticket_reading *reading = &page->work->reading;
    const struct request_kind *whole = correction_find_form(reading);
    size_t n = whole->fields_len, index = (size_t)(page->item.field - whole->fields);
    struct field *fields = arena_array(reading->arena, n, sizeof *fields);
    memcpy(fields, whole->fields, n * sizeof *fields);
    page->kind = *whole;
    page->kind.fields = fields;
    page->kind.is_for_amenities = false;
    page->field = &fields[index];
    for (size_t i = 0; i < n; i++) {
        fields[i].is_required &= correcting_includes(&page->kind, page->field, &fields[i]);
    }
    fields[index].is_required = true;
    fields[index].condition.kind = CONDITION_NONE;
}

static bool is_phone(const struct correction_page *page)
{
    return str_equal(page->item.id, CORRECTING_PHONE);
}

/* Sets up the correction page. Returns false if the ticket does not offer this correction. */
static bool begin(struct ticket_work *work, struct correction_page *page)
{
    struct public_visit *visit = &work->visit;
    *page = (struct correction_page){.work = work};
    if (visit->station == nullptr ||
        !correction_find(&work->reading, route_query(visit->call, TICKET_CORRECT_QUERY),
                         &page->item)) {
        return false;
    }
    if (!is_phone(page)) {
        narrow_form(page);
        page->form = (struct phone_form){.html = &visit->html,
                                         .station = visit->station->id,
                                         .kind = &page->kind,
                                         .get = visit->is_post ? get_posted : nullptr,
                                         .ctx = visit};
        phone_form_begin(&page->form);
    }
    return true;
}

static bool is_recent(const struct ticket_work *work)
{
    const struct html *html = &work->visit.html;
    return correcting_is_same_visit(html->store, work->ticket.view.ticket, nullptr, html->now);
}

static bool is_same_visit(const struct ticket_work *work)
{
    return is_recent(work) && ticket_is_from_sender(work);
}

/* ---- the page ---- */

static void put_phone(struct ticket_work *work, enum msg label, const char *name, const char *help)
{
    struct html *html = &work->visit.html;
    html_input(html, (struct web_field){
                         html_say(html, label), name,
                         work->visit.is_post ? get_posted(&work->visit, name) : "", .id = name,
                         .help = help,
                         .more = ATTRIBUTES(" required type=\"tel\" autocomplete=\"off\"")});
}

static void put_phones(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    put_phone(work, MSG_RENUMBER_RIGHT, PHONE_IN_PHONE, nullptr);
    if (is_same_visit(work)) {
        html_hidden(html, SENDER_FIELD, get_posted(&work->visit, SENDER_FIELD));
    } else {
        bool may_prove = !work->visit.is_post && is_recent(work);
        html_write(html, "<div%a>", html_attribute(html, "data-sender", may_prove ? "1" : nullptr));
        put_phone(work, MSG_CORRECTING_OLD_PHONE, FORMER_PHONE,
                  html_say(html, MSG_CORRECTING_OLD_PHONE_HINT));
        html_write(html, "</div>");
    }
    confirm_put(&work->confirm, &work->visit, CONFIRM_FOR_ENTRY);
}

/* Returns the privacy terms that pressing the button accepts, or NULL if the visitor has already
 * agreed or need not. */
static const char *find_terms(const struct correction_page *page)
{
    const struct ticket_reading *reading = &page->work->reading;
    const struct html *html = &page->work->visit.html;
    if (!reading->view.is_request) {
        return html_say(html, MSG_OWN_QUESTION_USE, (int64_t)reading->series->contact.erase_days);
    }
    bool can_be_personal = false;
    for (size_t i = 0; i < page->kind.fields_len; i++) {
        const struct field *field = &page->kind.fields[i];
        can_be_personal |= correcting_includes(&page->kind, page->field, field) &&
                           (field->class == FIELD_CLASS_PERSONAL || field->kind == FIELD_PLACE ||
                            field->kind == FIELD_TEXT);
    }
    struct consent_words terms = ticket_word_consent(reading);
    const char *const all[] = {terms.who, terms.kept, terms.withdrawal};
    return can_be_personal && !reading->view.has_consent
               ? consent_join(all, sizeof all / sizeof all[0], html->lang, html->arena)
               : nullptr;
}

/* Writes the questions being corrected. `struct intake` holds its own `struct html`, so this page's
 * is copied in. */
static void put_questions(struct correction_page *page)
{
    struct html *html = &page->work->visit.html;
    struct intake *intake = &page->form.intake;
    const char *typed = "";
    phone_form_put_errors(&page->form);
    intake->html = *html;
    for (size_t i = 0; i < page->kind.fields_len; i++) {
        const struct field *field = &page->kind.fields[i];
        if (!correcting_includes(&page->kind, page->field, field)) {
            continue;
        }
        intake_put_question(intake, field);
        if (field->kind == FIELD_TEXT || field->kind == FIELD_PLACE) {
            typed = arena_printf(
                html->arena, "%s %s", typed,
                phone_in_name(&intake->call, field, field->kind == FIELD_PLACE ? "words" : ""));
        }
    }
    *html = intake->html;
    if (typed[0] != '\0') {
        public_crisis_put_for_field(&page->work->visit, typed + strlen(" "),
                                    !page->work->ticket.view.is_request);
    }
    html_notice(html, "", correction_foretell(&page->work->reading, &page->item, nullptr));
}

static enum route_next write_page(struct correction_page *page, int status)
{
    struct ticket_work *work = page->work;
    struct public_visit *visit = &work->visit;
    struct html *html = &visit->html;
    const char *date = ticket_date_query(work, work->ticket.view.ticket);
    const char *terms = is_phone(page) ? nullptr : find_terms(page);
    public_page_begin(
        visit,
        &(struct public_head){
            .title = html_say(html, is_phone(page) ? MSG_RENUMBER_TITLE : MSG_ADDITION_OR_CORRECT),
            .home = public_find_home(visit),
            .css = arena_printf(html->arena, "%s%s", public_form_css, public_crisis_css),
            .script = arena_printf(html->arena, "%s%s%s%s%s", public_conditions_js, public_kept_js,
                                   public_correction_js, public_crisis_js, public_confirm_js),
            .is_personal = true});
    html_outcome(html, "bad", work->error);
    html_write(html, "<div class=\"card\">");
    public_put_form(visit,
                    ticket_path(work, arena_printf(html->arena, "%s" TICKET_CORRECT_QUERY "=%s",
                                                   date, page->item.id)),
                    "ask body", false);
    html_hidden(html, "move", op_kind_word(OP_ADD_WORDS));
    /* `seen_at` tells the hub up to what time the visitor has read staff's replies. This page shows
     * none, so it sends 1, a time before any reply. */
    html_hidden(html, "seen_at", "1");
    if (is_phone(page)) {
        put_phones(work);
    } else {
        put_questions(page);
    }
    if (terms != nullptr) {
        html_write(html, "<p>%s</p>", terms);
        html_hidden(html, "agree", "1");
    }
    html_submit(html, html_say(html, terms != nullptr ? MSG_ADDITION_AGREE : MSG_CORRECTING_SEND),
                "full primary large");
    html_write(html, "</div>\n");
    html_button(html, (struct web_button){html_say(html, MSG_CORRECTING_BACK), .classes = "full",
                                          .href = public_link(visit, ticket_path(work, date))});
    public_put_contact(visit);
    return public_page_end(visit, status);
}

enum route_next ticket_write_correction(struct ticket_work *work, int status)
{
    struct correction_page page;
    return begin(work, &page) ? write_page(&page, status) : ticket_write_page(work, status);
}

/* ---- the form ---- */

/* Reads the corrected phone number into the intent. It must be confirmed with a texted code, and is
 * rate-limited, like the phone number of a new ticket. */
static bool take_phone(struct correction_page *page, struct intent *intent, enum route_next *next)
{
    struct ticket_work *work = page->work;
    struct public_visit *visit = &work->visit;
    char *wanted = arena_alloc(visit->html.arena, PHONE_SIZE);
    const char *former = is_same_visit(work) ? nullptr : get_posted(visit, FORMER_PHONE);
    if (!phone_dial(get_posted(visit, PHONE_IN_PHONE), wanted) ||
        !correction_compose_phone(&work->reading, former, wanted, intent)) {
        bool lacks_former = former != nullptr && former[0] == '\0';
        work->error = html_say(&visit->html, lacks_former ? MSG_CORRECTING_OTHER_PHONE
                                                          : MSG_PHONE_FORM_BAD_PHONE);
        *next = write_page(page, BAD_FORM);
        return false;
    }
    enum confirm_next step = confirm_check(&work->confirm, visit, wanted, CONFIRM_FOR_ENTRY);
    *next = step == CONFIRM_SENDS ? ROUTE_CHANGES : ROUTE_ANSWERS;
    if (step == CONFIRM_ASKS) {
        *next = write_page(page, confirm_has_error(&work->confirm) ? BAD_FORM : SHOWN);
    }
    return step == CONFIRM_PASSED &&
           (work->ticket.view.is_request ||
            public_allow_entry(visit, visit->station->id, (struct public_use){.key = ""},
                               (struct public_entry){false, work->ticket.view.programme, wanted}));
}

static bool take_answers(struct correction_page *page, struct intent *intent)
{
    struct public_visit *visit = &page->work->visit;
    struct phone_in *call = &page->form.intake.call;
    SCOPED_SECRET_ARENA secrets = {};
    struct draft *draft = arena_alloc(&secrets, sizeof *draft);
    phone_in_read_request(call, draft);
    if (call->errors == nullptr && find_terms(page) != nullptr &&
        get_posted(visit, "agree")[0] != '1') {
        phone_in_refuse(call, PHONE_IN_WHOLE, MSG_ADDITION_NEEDS_CONSENT);
    }
    draft->addition = (struct draft_answer){};
    if (call->errors == nullptr &&
        !correction_compose(&page->work->reading, &page->item, draft, intent)) {
        phone_in_refuse(call, PHONE_IN_WHOLE, MSG_PHONE_FORM_TOO_MUCH);
    }
    return call->errors == nullptr;
}

bool ticket_take_correction(struct ticket_work *work, struct intent *intent, enum route_next *next)
{
    struct correction_page page;
    if (!begin(work, &page)) {
        work->error = html_say(&work->visit.html, MSG_PHONES_CHANGED_SINCE);
        *next = ticket_write_page(work, REFUSED);
        return false;
    }
    if (is_phone(&page)) {
        return take_phone(&page, intent, next);
    }
    if (!take_answers(&page, intent)) {
        *next = write_page(&page, BAD_FORM);
        return false;
    }
    return true;
}

void ticket_finish_correction(struct ticket_work *work)
{
    struct public_visit *visit = &work->visit;
    const struct outside_op *op = &work->ops[0];
    if (work->confirm.is_sending) {
        (void)ticket_write_correction(work, SHOWN);
    } else if (op->status != OK) {
        (void)public_notice(visit, NOTICE_NOT_STORED);
    } else if (op->verdict.code != VERDICT_ACCEPTED) {
        work->error = correction_say_refusal(visit->html.lang, op->verdict.reason);
        (void)ticket_write_correction(work, REFUSED);
    } else {
        const char *query =
            arena_printf(visit->html.arena, "%sdid=%s", ticket_date_query(work, work->about),
                         op_kind_word(OP_ADD_WORDS));
        (void)public_redirect(visit, ticket_path(work, query));
    }
}
