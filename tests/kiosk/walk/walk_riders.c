/* What riders see: the card and what the printer made of it, home that knows them, the check-in. */
#include "kiosk/walk/walk.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/passed_words.h"
#include "kiosk/app/card.h"
#include "kiosk/app/scan.h"

static void look(struct walk *walk, const char *what)
{
    walk->world->app.is_stale = true;
    (void)snprintf(walk->way, sizeof walk->way, "riders, %s", what);
    walk_look_through(walk);
}

static void look_at_card(struct walk *walk)
{
    static const enum printer_job_state jobs[] = {PRINTER_JOB_QUEUED, PRINTER_JOB_CONFIRMED,
                                                  PRINTER_JOB_UNCONFIRMED, PRINTER_JOB_FAILED};
    struct submission *submission = &walk->world->app.visit.submission;
    walk_tap(walk, "#rider.card");
    look(walk, "no number");
    world_type(walk->world, "13800138000", 100);
    world_wait(walk->world, 100);
    look(walk, "a number");
    walk_tap(walk, "#submit");
    for (size_t i = 0; i < sizeof jobs / sizeof jobs[0]; i++) {
        submission->job_state = jobs[i];
        submission->answer.hub_answered = i % 2 == 0;
        look(walk, "a card");
    }
    submission->answer.status = ERR_FULL;
    look(walk, "no card");
    submission->answer.status = OK;
}

static void look_at_home(struct walk *walk)
{
    static const enum card_standing standings[] = {CARD_UNKNOWN, CARD_IN_FORCE};
    static const enum scan_news news[] = {SCAN_CARD_REPLACED, SCAN_CARD_EXPIRED, SCAN_FOR_PHONE};
    struct visit *visit = &walk->world->app.visit;
    for (size_t i = 0; i < sizeof standings / sizeof standings[0]; i++) {
        visit->rider.has_card = true;
        visit->rider.standing = standings[i];
        look(walk, "home that knows a card");
    }
    for (size_t i = 0; i < sizeof news / sizeof news[0]; i++) {
        visit->scan.news = news[i];
        look(walk, "a card that counts no more");
    }
    visit->scan.news = SCAN_NOTHING;
}

static void look_at_present(struct walk *walk)
{
    struct app *app = &walk->world->app;
    struct submission *submission = &app->visit.submission;
    walk_tap(walk, "#rider.present");
    struct rider *rider = &app->visit.rider;
    for (size_t i = 0; i < RIDER_REPORTS_MAX; i++) {
        struct card_errand *report = &rider->reports[i];
        *report =
            (struct card_errand){.kind = TICKET_REQUEST, .at = app->setup.now, .tone = (int)i};
        (void)str_copy(report->programme, sizeof report->programme,
                       app->setup.catalogue->requests[i].id);
        struct request_status status = {.state = (enum request_state)i};
        (void)str_copy(report->state.zh, LOOKUP_TITLE_SIZE,
                       request_say(LANG_ZH, &status, TOLD_RESIDENT));
        (void)str_copy(report->state.en, LOOKUP_TITLE_SIZE,
                       request_say(LANG_EN, &status, TOLD_RESIDENT));
    }
    rider->latest = rider->reports[REQUEST_DONE];
    rider->reports_n = RIDER_REPORTS_MAX;
    app->visit.rider.accepted = 12;
    look(walk, "checked in");
    submission->answer.verdict.reason = REASON_ALREADY_HERE;
    look(walk, "checked in before");
    submission->answer.status = ERR_FULL;
    look(walk, "not checked in");
    app_go(app, SCREEN_REPORTS, "");
    app_location_mutable(app)->arg = 1; /* The hub was asked, and these reports are its answer. */
    rider->can_confirm = true;
    rider->page = rider->next = 1;
    look(walk, "the reports of a card");
    rider->page = 0;
    app_back(app);
}

enum { ERRAND_STEPS = 9 };

/* From riders' home; digits are typed. */
static void look_at_errands(struct walk *walk)
{
    static const char *const errands[][ERRAND_STEPS] = {
        {"#menu.about", "#amenity.seats", "#say.full", "#say.broken", "#nav.back", "#amenity.water",
         "#say.broken", "#nav.home"},
        {"#menu.report", "#seen.fire-risk.charging", "#place.river-road.arcade-west", "#side.east",
         "#submit"},
        {"#menu.report", "#seen.fire-risk.charging", "#place.river-road.arcade-east", "#join.1"},
        {"#menu.report", "#seen.road.hole", "#place.plan", "#place.east", "#submit"},
        {"#menu.voice", "#submit"},
        {"#menu.voice", "#item.concerns"},
        {"#menu.supplies", "#item.winter-parcels", "#supply.other", "13900002222", "#submit"},
        {"#menu.supplies", "#item.heat-packs", "#submit", "13900002222", "#submit"},
        {"#menu.supplies", "#item.heat-packs", "#submit", "13900002222", "#submit"},
    };
    for (size_t i = 0; i < sizeof errands / sizeof errands[0]; i++) {
        walk_start(walk);
        walk->world->app.visit.visitor = VISITOR_RIDER;
        app_restyle(&walk->world->app);
        if (!draw_find_id(app_frame(&walk->world->app), errands[i][0] + 1)) {
            walk_tap(walk, "#home.more");
        }
        for (const char *const *step = errands[i]; *step != NULL; step++) {
            if (**step == '#') {
                walk_find(walk, *step);
            } else {
                world_type(walk->world, *step, 100);
                world_wait(walk->world, 100);
            }
            if (walk->world->app.visit.note.state == NOTE_LISTENS) {
                walk_see(walk); /* calling somebody would end it */
            } else {
                walk_look_through(walk);
            }
        }
    }
}

static void look_along(struct walk *walk, const struct code *card, const char *const *steps)
{
    struct app *app = &walk->world->app;
    walk_start(walk);
    card_take(app, card);
    world_event(walk->world, (struct event){.kind = EVENT_TIME});
    for (; *steps != NULL; steps++) {
        look(walk, "with a card");
        if (app_location(app)->screen == SCREEN_HOME && !draw_find_id(app_frame(app), *steps + 1)) {
            walk_tap(walk, "#home.more");
        }
        walk_find(walk, *steps);
    }
    look(walk, "with a card");
}

/* A card with saved details: its offer, its errands, and its end. */
static void look_at_saved_card(struct walk *walk)
{
    static const char *const ways[][ERRAND_STEPS + 5] = {
        {"#visitor.elder", "#menu.errand", "#item.go", "#field.goods.rice", "#detail.plain",
         "#form.next", "#field.when.morning", "#place.fangji", "#place.3", "#place.2", "#place.301",
         "#submit", "#card.offer"},
        {"#menu.haircut", "#session.haircut-day.2026-12-10", "#session.book", "#submit"},
        {"#again.errand-shop", "#field.when.morning"},
        {"#menu.tickets", "#tickets.card", "#card.end", "#submit"},
    };
    struct app *app = &walk->world->app;
    struct code card = {.kind = CODE_CARD};
    walk_start(walk);
    card_begin(app);
    (void)str_copy(app->visit.draft.contact.name, DRAFT_NAME_SIZE, "Wang");
    walk_type_new_phone(walk);
    char phone[PHONE_SIZE];
    (void)str_copy(phone, sizeof phone, app->visit.draft.contact.phone);
    look(walk, "a new card");
    card_offer_draft(app);
    look(walk, "the offer of a card");
    walk_find(walk, "#card.save");
    look(walk, "a card with details");
    (void)code_parse(app->visit.submission.answer.qr, &card);
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        look_along(walk, &card, ways[i]);
    }
    for (int is_holder = 0; is_holder <= 1; is_holder++) {
        world_type(walk->world, is_holder ? phone : "13700000000", 100);
        world_wait(walk->world, 100);
        walk_find(walk, "#submit");
        look(walk, "the end of a card");
        if (!is_holder) {
            walk_find(walk, "#submit");
        }
    }
}

void walk_riders(struct walk *walk)
{
    walk_start(walk);
    walk->world->app.visit.visitor = VISITOR_RIDER;
    app_restyle(&walk->world->app);
    app_load(&walk->world->app);
    look(walk, "home");
    look_at_card(walk);
    walk_tap(walk, "#nav.home");
    look_at_home(walk);
    look_at_present(walk);
    look_at_errands(walk);
    look_at_saved_card(walk);
    walk_start(walk);
}
