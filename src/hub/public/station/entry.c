/* Handles the phone form for a booking or a claim (an offer to fulfil a public posting): shows it,
 * checks the posted values and makes the op. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/phone.h"
#include "hub/form/losses.h"
#include "hub/form/pasted.h"
#include "hub/public/frame/allow.h"
#include "hub/public/station/station.h"
#include "service/public/attempt.h"

static const char *get_posted(const void *ctx, const char *name)
{
    const struct public_visit *visit = ctx;
    return public_posted_text(&visit->form, name, visit->html.arena);
}

void entry_begin(struct station_visit *page, struct phone_form *form)
{
    form->html = &page->visit.html;
    form->station = page->visit.station->id;
    form->get = page->visit.is_post ? get_posted : nullptr;
    form->ctx = &page->visit;
    phone_form_begin(form);
}

static const char *find_place(const struct station_visit *page, const struct phone_form *form,
                              enum lang lang)
{
    return text_in(catalogue_session_where(page->catalogue, form->series, form->session), lang);
}

/* Copies the session's times and place, as the posted form showed them, into the booking intent, so
 * that a resent form is recognised. Returns whether the session has moved since the form was
 * shown. */
static bool take_shown_session(const struct station_visit *page, const struct phone_form *form,
                               struct intent *intent)
{
    instant starts_at = strtoll(get_posted(&page->visit, "starts"), nullptr, 10);
    instant ends_at = strtoll(get_posted(&page->visit, "ends"), nullptr, 10);
    if (intent->kind != OP_BOOK || starts_at == 0) {
        return false;
    }
    const char *shown = get_posted(&page->visit, "where"), *place = find_place(page, form, LANG_ZH);
    if (starts_at == page->starts_at && ends_at == page->ends_at &&
        str_equal(shown, pasted_tidy(place, strlen(place), false, page->visit.html.arena))) {
        return false;
    }
    intent->book.starts_at = starts_at;
    intent->book.ends_at = ends_at;
    (void)str_copy(intent->book.where, sizeof intent->book.where, shown);
    return true;
}

/* Prepares the op for a valid form. Returns true if the caller should return `*next`, and false if
 * it should show the form again. */
static bool prepare(struct station_visit *page, struct phone_form *form, struct intent *intent,
                    enum route_next *next)
{
    struct public_visit *visit = &page->visit;
    struct outside_source source = public_source(visit, visit->station->id);
    bool has_moved = take_shown_session(page, form, intent);
    enum public_attempt attempt =
        public_attempt_choose(&source, intent, visit->html.now, visit->html.arena);
    if (attempt == ATTEMPT_TOO_MANY) {
        *next = public_notice(visit, NOTICE_USED_UP);
        return true;
    }
    if (attempt == ATTEMPT_NEW && has_moved) {
        const struct html *html = &visit->html;
        phone_form_complain(form, PHONE_IN_WHOLE,
                            html_say(&page->visit.html, MSG_STATION_PAGE_MOVED,
                                     text_day(html->arena, html->lang, page->starts_at),
                                     text_span(html->arena, page->starts_at, page->ends_at),
                                     find_place(page, form, html->lang)));
        return false;
    }
    if (attempt == ATTEMPT_NEW && waiting_ask(page, form, intent)) {
        return false;
    }
    if (attempt == ATTEMPT_NEW) {
        enum confirm_next step =
            confirm_check(&page->confirm, visit, intent->person.phone, CONFIRM_FOR_ENTRY);
        if (step != CONFIRM_PASSED) {
            *next = ROUTE_CHANGES;
            return step == CONFIRM_SENDS;
        }
        struct public_entry entry = {form->kind != nullptr,
                                     form->kind != nullptr ? form->kind->id : form->series->id,
                                     intent->person.phone};
        if (!public_allow_entry(visit, visit->station->id, (struct public_use){.key = ""}, entry)) {
            *next = ROUTE_ANSWERS;
            return true;
        }
    }
    *next = outside_make(&source, intent, &page->op) == OK
                ? ROUTE_CHANGES
                : public_notice(visit, NOTICE_NOT_STORED);
    return true;
}

bool entry_take(struct station_visit *page, struct phone_form *form, enum route_next *next)
{
    if (!page->visit.is_post || page->is_shown_again) {
        return false;
    }
    SCOPED_SECRET_ARENA secrets = {};
    struct intent *intent = arena_alloc(&secrets, sizeof *intent);
    return phone_form_compose(form, intent) && prepare(page, form, intent, next);
}

static const char *explain(const struct station_visit *page)
{
    const struct html *html = &page->visit.html;
    const struct verdict *verdict = &page->op.verdict;
    const char *text = losses_say_refusal(html, verdict->reason, verdict->limit);
    if (page->op.status != OK || text == nullptr) {
        return html_say(html, MSG_STATION_PAGE_TRY_AGAIN);
    }
    return verdict->reason == REASON_FULL && verdict->left > 0
               ? html_say(html, MSG_STATION_PAGE_FEWER, text_number(html->arena, verdict->left))
               : text;
}

static bool was_refused(const struct station_visit *page)
{
    return page->is_shown_again && !page->confirm.is_sending;
}

void entry_put_refusal(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    if (!was_refused(page)) {
        return;
    }
    if (page->op.verdict.reason == REASON_POSTING_CLAIMED) {
        html_outcome(html, "warn", html_say(html, MSG_STATION_PAGE_CLAIM_HOLDS));
        return;
    }
    /* If this phone number has already booked, do not link to that ticket, because anybody can type
     * any phone number. */
    bool holds = page->op.verdict.reason == REASON_ALREADY_BOOKED;
    enum msg failure =
        page->op.kind == OP_BOOK ? MSG_STATION_PAGE_NOT_BOOKED : MSG_STATION_PAGE_NOT_CLAIMED;
    const char *other =
        holds && page->op.verdict.limit == 1 ? html_say(html, MSG_LIMIT_SHARER_HOW) : nullptr;
    struct markup words =
        html_format(html, "<span><b>%s</b> %s%s</span>",
                    holds ? explain(page) : html_say(html, failure), html_some(html, "%s ", other),
                    holds ? html_say(html, MSG_STATION_PAGE_BOOKING_HOLDS) : explain(page));
    html_notice_box(html, (struct web_notice){holds ? "warn" : "bad", words, .is_outcome = true});
    if (holds && station_has_mine(page)) {
        station_begin_rows(page, nullptr);
        station_put_mine_row(page);
        station_end_rows(page);
    }
}

void entry_put(struct station_visit *page, struct phone_form *form, const char *button)
{
    struct html *html = &page->visit.html;
    form->has_booked = was_refused(page) && page->op.verdict.reason == REASON_ALREADY_BOOKED &&
                       page->op.verdict.limit == 1;
    html_write(html, "<div class=\"card\">");
    public_put_entry_form(&page->visit, "ask body", false);
    if (page->starts_at != 0) {
        html_write(html,
                   "<input type=\"hidden\" name=\"starts\" value=\"%s\">"
                   "<input type=\"hidden\" name=\"ends\" value=\"%s\">"
                   "<input type=\"hidden\" name=\"where\" value=\"%s\">",
                   text_number(html->arena, page->starts_at),
                   text_number(html->arena, page->ends_at), find_place(page, form, LANG_ZH));
        const char *agreement = waiting_put_answer(page, form);
        button = agreement != nullptr ? agreement : button;
    }
    phone_form_put_errors(form);
    phone_form_put_questions(form);
    public_crisis_put_in_form(&page->visit, form);
    phone_form_put_contact(form);
    if ((form->kind != nullptr ? form->kind->contact : form->series->contact).phone != PHONE_NONE) {
        confirm_put(&page->confirm, &page->visit, CONFIRM_FOR_ENTRY);
    }
    html_write(
        html, "%s</form></div>\n",
        markup_button(html, (struct web_button){button, "check", .classes = "primary large full"}));
}
