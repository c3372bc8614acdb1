/* Saves a visitor's details on a new card, adds them to the card in use, or erases that card. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"
#include "features/riders/card.h"
#include "features/riders/card_errands.h"
#include "kiosk/app/card.h"
#include "service/intent/compose.h"

void card_begin(struct app *app)
{
    card_drop(app);
    draft_begin(&app->visit.draft, DRAFT_CARD, "");
    app_go(app, SCREEN_CONTACT, "");
}

void card_offer_draft(struct app *app)
{
    struct intent intent;
    if (intent_compose(&app->visit.draft, app->setup.catalogue, 0, nullptr, &intent)) {
        card_details_take(&intent, &app->visit.draft, app->setup.catalogue, CARD_PARTS_ALL,
                          &app->visit.offer);
        app_go(app, SCREEN_CARD_OFFER, "");
    }
    wipe_memory(&intent.person, sizeof intent.person);
}

void card_note_errand(struct app *app)
{
    struct memo *memo = &app->visit.memo;
    const struct intent_answer *answer = &app->visit.submission.answer;
    if (memo->errands_n < MEMO_ERRANDS_MAX && memo->errands[memo->errands_n].phone[0] != '\0' &&
        answer->status == OK && answer->verdict.code != VERDICT_REFUSED) {
        (void)str_copy(memo->errands[memo->errands_n++].ticket, TICKET_SIZE, answer->ticket);
    }
}

/* Counts this visit's earlier tickets with this phone number. The ticket whose result screen offers
 * the card is not counted, because the card lists it in any case. */
int64_t card_count_earlier(const struct app *app, const char *phone)
{
    const struct memo *memo = &app->visit.memo;
    const char *last =
        app_is_on_trail(app, SCREEN_RESULT) ? app->visit.submission.answer.ticket : "";
    int64_t n = 0;
    for (size_t i = 0; i < memo->errands_n; i++) {
        n += str_equal(memo->errands[i].phone, phone) && !str_equal(memo->errands[i].ticket, last);
    }
    return n;
}

void card_link_earlier(const struct app *app, struct intent_person *person)
{
    const struct memo *memo = &app->visit.memo;
    SCOPED_BUF links = {};
    size_t end = strlen(person->json) - 1;
    for (size_t i = 0; i < memo->errands_n; i++) {
        if (str_equal(memo->errands[i].phone, person->phone)) {
            buf_printf(&links, ",\"%s\":true", memo->errands[i].ticket);
        }
    }
    if (links.len > 0) {
        (void)snprintf(person->json + end, sizeof person->json - end, ",\"" CARD_LINKS "\":{%s}}",
                       links.data + 1);
    }
}

void card_save_offer(struct app *app, struct effects *effects)
{
    struct visit *visit = &app->visit;
    if ((visit->offer.parts & CARD_PHONE) == 0 && app_location(app)->screen != SCREEN_CARD) {
        app_go(app, SCREEN_CARD, "add");
        return;
    }
    struct intent intent = {
        .kind = OP_CARD, .card.parts = visit->offer.parts, .person = visit->offer.person};
    size_t len = strlen(intent.person.json);
    if (visit->offer.parts == 0) {
        return;
    }
    if ((visit->offer.parts & CARD_PHONE) == 0) {
        intent.kind = OP_CARD_ADD;
        (void)str_copy(intent.person.phone, sizeof intent.person.phone, visit->rider.phone);
        wipe_memory(visit->rider.phone, sizeof visit->rider.phone);
        (void)str_copy(intent.card.id, sizeof intent.card.id, visit->rider.card);
    } else if (visit->visitor == VISITOR_RIDER || visit->rider.has_card) {
        intent.card.parts |= CARD_OF_RIDER;
    }
    if (intent.kind == OP_CARD_ADD || app_is_on_trail(app, SCREEN_RESULT)) {
        if (intent.kind == OP_CARD) {
            (void)snprintf(intent.person.json + len - 1, sizeof intent.person.json - len + 1,
                           ",\"ticket\":\"%s\"}", visit->submission.answer.ticket);
        }
        /* Leave the result screen, which would otherwise show this new submission. */
        app_go_final(app, SCREEN_CARD_OFFER);
        /* The visitor has already said whose address it is, so that is not asked again. */
        app_location_mutable(app)->arg = CARD_DOOR;
    }
    if (intent.kind == OP_CARD) {
        card_link_earlier(app, &intent.person);
    }
    app_send(app, &intent, effects);
    wipe_memory(&intent.person, sizeof intent.person);
}

void card_erase(struct app *app, struct effects *effects)
{
    struct rider *rider = &app->visit.rider;
    struct intent intent = {.kind = OP_CARD_END, .person.json = "{}"};
    (void)str_copy(intent.card.id, sizeof intent.card.id, rider->card);
    (void)str_copy(intent.person.phone, sizeof intent.person.phone, rider->phone);
    wipe_memory(rider->phone, sizeof rider->phone);
    app_send(app, &intent, effects);
    wipe_memory(&intent.person, sizeof intent.person);
}
