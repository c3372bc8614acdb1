#include "kiosk/app/card.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/passed_words.h"
#include "features/riders/card.h"
#include "service/intent/compose.h"

/* ---- the card in use ---- */

static void read_row(struct app *app)
{
    struct rider *rider = &app->visit.rider;
    if (app->setup.store != nullptr) {
        rider->standing = card_find(app->setup.store, rider->card, app->setup.now);
        rider->parts = card_find_parts(app->setup.store, rider->card);
    }
    rider->has_card = rider->standing == CARD_IN_FORCE || rider->standing == CARD_UNKNOWN;
}

void card_drop(struct app *app)
{
    struct visit *visit = &app->visit;
    wipe_memory(&visit->rider, sizeof visit->rider);
    /* An offer to save details without a phone number was meant for the dropped card. */
    if ((visit->offer.parts & CARD_PHONE) == 0) {
        wipe_memory(&visit->offer, sizeof visit->offer);
    }
    if (visit->kept.draft.card.is_used) {
        app_drop_kept(app);
    }
    draft_use_card(&visit->draft, app->setup.catalogue, 0);
    app->is_stale = true;
}

/* Returns whether a visitor's card could fill in the current form. It cannot fill in a request
 * while offline, because staff then read the request from the kiosk's own copy and need typed
 * details. */
bool card_could_fill(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    bool is_errand = draft->kind == DRAFT_BOOKING || draft->kind == DRAFT_LOAN ||
                     (draft->kind == DRAFT_REQUEST && app->link.state != LINK_OFFLINE);
    return is_errand && !draft_is_discreet(draft, app->setup.catalogue) &&
           !clerk_is_in(&app->visit.staff.clerk) &&
           draft_asks(draft, app->setup.catalogue)->phone != PHONE_NONE;
}

static bool suits_form(const struct app *app)
{
    return card_is_in_use(app) && card_could_fill(app);
}

void card_take(struct app *app, const struct code *code)
{
    struct rider *rider = &app->visit.rider;
    card_drop(app);
    card_id(code, rider->card);
    read_row(app);
    if (rider->has_card) {
        card_presence(code, rider->who);
    }
    /* Wipe the details remembered during this visit, which may be the previous visitor's. */
    if (rider->parts != 0) {
        wipe_memory(&app->visit.memo, sizeof app->visit.memo);
    }
    /* If the visitor scans the card after starting to type a phone number, discard the typed digits
     * so that the card fills the number in. */
    struct draft_contact *contact = &app->visit.draft.contact;
    if (rider->parts != 0 && contact->phone[0] != '\0' && contact->way == NOTIFY_OWN &&
        suits_form(app)) {
        wipe_memory(contact->phone, sizeof contact->phone);
        contact->choice = PHONE_CHOICE_OPEN;
    }
}

/* Returns whether the visitor is in an anonymous request form, which is one that asks for neither a
 * name nor a phone number. */
static bool is_in_anonymous_form(const struct app *app)
{
    return app->visit.draft.kind == DRAFT_REQUEST && app_is_on_trail(app, SCREEN_FORM) &&
           !contact_is_asked(draft_asks(&app->visit.draft, app->setup.catalogue));
}

bool card_is_in_use(const struct app *app)
{
    return app->visit.rider.has_card && app->setup.catalogue != nullptr &&
           !is_in_anonymous_form(app) &&
           !draft_is_discreet(&app->visit.draft, app->setup.catalogue);
}

/* ---- forms ---- */

static bool may_fill(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    bool is_blank = draft->contact.choice == PHONE_CHOICE_OPEN && draft->contact.phone[0] == '\0' &&
                    draft->contact.way == NOTIFY_OWN;
    return (is_blank || draft->contact.choice == PHONE_CHOICE_CARD) && suits_form(app);
}

void card_fill_draft(struct app *app)
{
    struct draft *draft = &app->visit.draft;
    /* If the visitor chooses another phone number, the card fills in nothing, because somebody who
     * found the card could otherwise have the holder's address and name read out. The card stays in
     * use only if it could list the new ticket, which rules out a loan. */
    if (draft->kind == DRAFT_LOAN && draft->card.is_used &&
        draft->contact.choice != PHONE_CHOICE_CARD && draft->contact.choice != PHONE_CHOICE_NONE) {
        card_drop(app);
    }
    draft_use_card(draft, app->setup.catalogue, may_fill(app) ? app->visit.rider.parts : 0);
}

/* Returns whether a submission that takes no details from the visitor's card is still linked to
 * that card. The card lists a ticket that has a phone number only if it is the phone number saved
 * on the card. */
static bool counts_for_card(const struct app *app, const struct intent *intent)
{
    enum screen_id screen = app_location(app)->screen;
    bool has_phone = intent->person.phone[0] != '\0';
    switch (intent->kind) {
    case OP_FILE:
        return has_phone || screen == SCREEN_NOTE || screen == SCREEN_SIGHTING_SEND ||
               !clerk_is_in(&app->visit.staff.clerk);
    case OP_BOOK:
        return has_phone && app->visit.rider.parts != 0;
    case OP_HAND_OUT:
        return !has_phone && intent->person.json[0] != '\0';
    default:
        return intent->kind == OP_JOIN;
    }
}

static void note_offer(struct app *app, const struct intent *intent)
{
    struct visit *visit = &app->visit;
    bool has_saved = visit->rider.has_card && visit->rider.parts != 0;
    int wanted = 0;
    if (visit->draft.card.is_used) {
        wanted = card_lacks(visit->rider.parts);
    } else if (!has_saved && intent->person.phone[0] != '\0') {
        wanted = CARD_PARTS_ALL;
    }
    bool is_offered = !clerk_is_in(&visit->staff.clerk) &&
                      !draft_is_discreet(&visit->draft, app->setup.catalogue);
    card_details_take(intent, &visit->draft, app->setup.catalogue, is_offered ? wanted : 0,
                      &visit->offer);
}

static void note_phone(struct app *app, const struct intent *intent, bool is_of_draft)
{
    struct memo *memo = &app->visit.memo;
    bool is_listable = is_of_draft && intent->kind != OP_LEND &&
                       (app->visit.offer.parts & CARD_PHONE) != 0 &&
                       !draft_is_for_children(&app->visit.draft, app->setup.catalogue);
    if (memo->errands_n < MEMO_ERRANDS_MAX) {
        (void)str_copy(memo->errands[memo->errands_n].phone, PHONE_SIZE,
                       is_listable ? intent->person.phone : "");
    }
}

bool card_attach(struct app *app, struct intent *intent)
{
    struct rider *rider = &app->visit.rider;
    const struct draft *draft = &app->visit.draft;
    bool is_of_draft = intent->kind == OP_LEND
                           ? draft->kind == DRAFT_LOAN && intent->person.json[0] != '\0'
                           : (intent->kind == OP_BOOK || intent->kind == OP_FILE) &&
                                 app_location(app)->screen == SCREEN_REVIEW;
    if (op_makes_ticket(intent->kind)) {
        note_offer(app, intent);
    }
    note_phone(app, intent, is_of_draft);
    rider->has_asked = rider->was_put_away = false;
    rider->is_spent = rider->has_card && intent->kind != OP_PRESENT && intent->kind != OP_CARD_ADD;
    if (is_of_draft && draft->card.is_used) {
        return intent_use_card(intent, draft, app->setup.catalogue, rider->card);
    }
    if (card_is_in_use(app) && counts_for_card(app, intent)) {
        intent_add_card(&intent->person, rider->card);
    }
    return true;
}

/* ---- the card's lists ---- */

static bool take_errand(const json_t *row, enum ticket_kind kind, struct card_errand *out)
{
    const json_t *told = json_object_get(row, "told");
    *out = (struct card_errand){.kind = kind,
                                .tone = (int)row_int(told, "tone"),
                                .needs = (enum card_need)row_int(row, "needs"),
                                .at = row_int(row, "at"),
                                .next_at = row_int(row, kind == TICKET_BOOKING ? "at" : "next_at"),
                                .is_visit = row_int(row, "is_visit") != 0,
                                .is_open = kind == TICKET_BOOKING ||
                                           request_is_open(request_status_parse(row).state)};
    lookup_take_title(json_object_get(row, "title"), &out->title);
    lookup_take_words(told, "state", &out->state);
    lookup_take_words(told, "time", &out->time);
    lookup_take_words(told, "note", &out->note);
    return str_copy(out->check_in, sizeof out->check_in, row_text(told, "check_in")) &&
           str_copy(out->programme, sizeof out->programme, row_text(row, "programme")) &&
           str_copy(out->session, sizeof out->session, row_text(row, "session")) &&
           str_copy(out->what, sizeof out->what, row_text(row, "what")) &&
           out->programme[0] != '\0';
}

static void take_errands(struct rider *rider, const json_t *answer)
{
    const json_t *bookings = json_object_get(answer, "booking_rows"),
                 *again = json_object_get(answer, "again");
    rider->bookings_n = rider->repeats_n = 0;
    for (size_t i = 0; i < json_array_size(bookings) && i < CARD_BOOKINGS_MAX; i++) {
        rider->bookings_n += take_errand(json_array_get(bookings, i), TICKET_BOOKING,
                                         &rider->bookings[rider->bookings_n]);
    }
    for (size_t i = 0; i < json_array_size(again) && i < CARD_REPEATS_MAX; i++) {
        const json_t *row = json_array_get(again, i);
        struct card_repeat *repeat = &rider->repeats[rider->repeats_n];
        *repeat = (struct card_repeat){.seats = (int32_t)row_int(row, "seats")};
        size_t len = json_dumpb(json_object_get(row, "fields"), repeat->choices,
                                sizeof repeat->choices - 1, JSON_COMPACT);
        rider->repeats_n +=
            len < sizeof repeat->choices &&
            str_copy(repeat->programme, sizeof repeat->programme, row_text(row, "programme"));
    }
}

static void take_reports(struct rider *rider, const char *text)
{
    json_auto_t *answer = json_loads(text, JSON_REJECT_DUPLICATES, nullptr);
    const json_t *reports = json_object_get(answer, "reports");
    rider->has_answer = json_is_object(answer) && json_object_get(answer, "error") == nullptr;
    rider->is_confirmed = json_is_true(json_object_get(answer, "confirmed"));
    rider->can_confirm = json_is_false(json_object_get(answer, "confirmed"));
    rider->reports_n = 0;
    rider->reports_more = row_int(answer, "more");
    rider->next = row_int(answer, "next");
    rider->next_open = row_int(answer, "next_open");
    rider->accepted = row_int(answer, "accepted");
    (void)take_errand(answer, TICKET_REQUEST, &rider->latest);
    for (size_t i = 0; i < json_array_size(reports) && i < RIDER_REPORTS_MAX; i++) {
        rider->reports_n += take_errand(json_array_get(reports, i), TICKET_REQUEST,
                                        &rider->reports[rider->reports_n]);
    }
    take_errands(rider, answer);
}

void rider_ask_reports(struct app *app, struct effects *effects)
{
    struct rider *rider = &app->visit.rider;
    struct buf out = {};
    if (!rider->has_card) {
        return;
    }
    if (app->link.state == LINK_NONE && app->setup.store && app->setup.hub_keys) {
        rider_put_reports(app->setup.store, app->setup.hub_keys, rider->card, rider->page,
                          app->setup.now, &out);
        take_reports(rider, out.data);
        buf_fini(&out);
    } else if (app->link.state == LINK_ONLINE) {
        rider->ask_id = app_number(app);
        (void)snprintf(rider->question, sizeof rider->question,
                       "{\"ask\":\"card\",\"card\":\"%s\",\"page\":%d}", rider->card,
                       (int)rider->page);
        effects_add(
            effects,
            &(struct effect){.kind = EFFECT_ASK, .arg = rider->ask_id, .text = rider->question});
    }
}

void rider_turn_page(struct app *app, int64_t page, struct effects *effects)
{
    struct rider *rider = &app->visit.rider;
    rider->page = page;
    rider->reports_n = rider->bookings_n = 0;
    rider->reports_more = rider->next = rider->next_open = rider->ask_id = 0;
    rider->has_answer = false;
    rider_ask_reports(app, effects);
    app_load(app);
}

bool rider_answered(struct app *app, const struct event *event)
{
    struct rider *rider = &app->visit.rider;
    if (rider->ask_id == 0 || event->ask_id != rider->ask_id) {
        return false;
    }
    rider->ask_id = 0;
    take_reports(rider, event->text);
    app_load(app);
    return true;
}

/* ---- forgetting ---- */

int64_t card_deadline_ms(const struct app *app)
{
    bool is_kept = !app->visit.rider.has_card || app_screen(app)->is_entering ||
                   app_is_step_of_form(app_location(app)->screen) || app->is_speaking ||
                   app->visit.submission.state == SUBMISSION_SENT;
    return is_kept ? INT64_MAX : app->visit.idle.since_ms + CARD_IDLE_S * 1000;
}

void card_follow(struct app *app, struct effects *effects)
{
    struct rider *rider = &app->visit.rider;
    bool is_home = app_location(app)->screen == SCREEN_HOME;
    bool had_card = rider->has_card;
    if (had_card) {
        read_row(app); /* Read the card again, because staff may have blocked it meanwhile. */
    }
    if (had_card != rider->has_card || (is_home && rider->is_spent)) {
        card_drop(app);
    } else if (app->setup.at_ms >= card_deadline_ms(app)) {
        card_drop(app);
        rider->was_put_away = true;
    }
    if (app->visit.draft.card.is_used && app->visit.submission.state != SUBMISSION_SENT) {
        card_fill_draft(app);
    }
    if (!rider->has_card && app_location(app)->screen == SCREEN_REPORTS) {
        app_home(app);
    }
    if (rider->page != 0 && !app_is_on_trail(app, SCREEN_REPORTS)) {
        /* Go back to the first page of the card's tickets, which is the page that the other screens
         * show. */
        rider_turn_page(app, 0, effects);
    }
    /* The list of the card's tickets is also needed after an "already booked" refusal, to tell
     * whether the existing booking was made with this card. */
    bool needs_list =
        is_home || (app_location(app)->screen == SCREEN_RESULT &&
                    app->visit.submission.state == SUBMISSION_ANSWERED &&
                    app->visit.submission.answer.verdict.reason == REASON_ALREADY_BOOKED);
    if (needs_list && rider->parts != 0 && !rider->has_asked && app->link.state != LINK_OFFLINE) {
        rider->has_asked = true;
        rider_ask_reports(app, effects);
        app_load(app);
    }
}
