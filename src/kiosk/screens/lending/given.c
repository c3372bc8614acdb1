/* What became of a hand-out, on the glass and on paper. Neither names anybody. */
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/riders.h"
#include "features/lending/content.h"
#include "features/lending/hand_out.h"
#include "kiosk/app/slip_state.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/described.h"
#include "kiosk/screens/lending/lending.h"
#include "service/describe/hand_out.h"

static struct description_line describe(const struct canvas *canvas, const struct supply *supply)
{
    const struct describer by = described_by(canvas);
    return describe_collection(&by, supply);
}

/* NULL also for who comes back here after something else was sent. */
static const struct supply *supply_of(const struct app *app)
{
    const struct intent *intent = &app->visit.submission.intent;
    return intent->kind == OP_HAND_OUT
               ? catalogue_find_supply(app->setup.catalogue, intent->hand_out.item)
               : NULL;
}

static void load(struct app *app)
{
    const struct supply *supply = supply_of(app);
    if (supply) {
        lending_load_elsewhere(app, &supply->article, supply->terms.each);
    }
}

static enum msg outcome_of(const struct submission *submission)
{
    const struct verdict *verdict = &submission->answer.verdict;
    if (submission->state == SUBMISSION_SENT) {
        return MSG_NOTE_WAIT;
    }
    if (submission->answer.status != OK) {
        return MSG_AMENITY_FAILED;
    }
    if (hand_out_is_given(verdict)) {
        return submission->intent.hand_out.has_slip ? MSG_SUPPLY_AT_DESK : MSG_SUPPLY_GIVEN;
    }
    return verdict->code == VERDICT_PROVISIONAL     ? MSG_NOTE_WAIT
           : verdict->reason == REASON_QUOTA        ? MSG_SUPPLY_HAD
           : verdict->reason == REASON_OUT_OF_STOCK ? MSG_SUPPLY_NONE
           : verdict->reason == REASON_CLOSED       ? MSG_SUPPLY_NOT_NOW
                                                    : MSG_AMENITY_FAILED;
}

static const char *what_of(const struct canvas *canvas, const struct supply *supply)
{
    return TF(
        canvas, MSG_SUPPLY_WHAT, describe(canvas, supply).label,
        thing_amount(canvas, &supply->article, canvas->app->visit.submission.intent.hand_out.n));
}

static void put_given(const struct canvas *canvas, struct column *column,
                      const struct supply *supply)
{
    const struct submission *submission = &canvas->app->visit.submission;
    bool has_slip = submission->intent.hand_out.has_slip;
    if (has_slip) {
        column_figure(column,
                      &(struct readout){.icon = "ticket",
                                        .label = T(canvas, MSG_SUPPLY_NUMBER),
                                        .value = TN(canvas, supply_number(&submission->answer.op)),
                                        .type = TYPE_CODE});
    }
    if (slip_is_missing(canvas->app)) {
        column_banner(column,
                      &(struct banner){TONE_YELLOW, "print", T(canvas, MSG_QUEUE_NO_SLIP), NULL});
    }
    supply_put_empty_desk(canvas, column, supply);
    const char *hint = nullptr;
    if (has_slip) {
        hint = T(canvas, MSG_SUPPLY_SAY_NUMBER);
    } else if (supply->terms.times > 0) {
        hint = T(canvas, MSG_SUPPLY_COUNTS_AS_TAKEN);
    }
    column_banner(column, &(struct banner){TONE_GOOD, "pin", describe(canvas, supply).value, hint});
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct submission *submission = &canvas->app->visit.submission;
    const struct supply *supply = supply_of(canvas->app);
    enum msg outcome = outcome_of(submission);
    instant until = submission->answer.verdict.until;
    if (outcome == MSG_SUPPLY_GIVEN || outcome == MSG_SUPPLY_AT_DESK) {
        put_given(canvas, column, supply);
    } else if (outcome == MSG_SUPPLY_HAD) {
        bool comes_again = supply_is_in_season(&supply->terms, day_of_instant(until)) &&
                           !canvas->app->setup.has_lost_time;
        const char *quota = supply_quota(canvas, supply);
        if (comes_again) {
            quota = arena_printf(
                canvas->arena, "%s · %s", quota,
                TF(canvas, MSG_SUPPLY_AGAIN, text_day(canvas->arena, canvas->lang, until)));
        }
        column_banner(column,
                      &(struct banner){TONE_BLUE, "calendar", quota, T(canvas, MSG_SUPPLY_ASK)});
        if (supply->is_signed && submission->answer.verdict.rank > 0) {
            column_banner(column, &(struct banner){TONE_BLUE, "ticket",
                                                   TF(canvas, MSG_SUPPLY_EARLIER,
                                                      TN(canvas, submission->answer.verdict.rank)),
                                                   describe(canvas, supply).value});
        } else if (supply->is_signed) {
            column_banner(column, &(struct banner){TONE_BLUE, "ticket", T(canvas, MSG_SUPPLY_LOST),
                                                   T(canvas, MSG_SUPPLY_LOST_HINT)});
        }
    } else if (outcome == MSG_SUPPLY_NONE) {
        thing_put_none(canvas, column, &supply->article);
    } else if (outcome != MSG_SUPPLY_NOT_NOW && submission->state == SUBMISSION_ANSWERED) {
        column_banner(column,
                      &(struct banner){TONE_YELLOW, "info",
                                       T(canvas, outcome == MSG_NOTE_WAIT ? MSG_SUPPLY_SLOW
                                                                          : MSG_RESULT_FAILED_HINT),
                                       NULL});
    }
    if (visit_ends_itself(canvas->app) && !slip_is_missing(canvas->app)) {
        column_banner_if_room(
            column, &(struct banner){TONE_BLUE, "clock", T(canvas, MSG_PRESENT_CLOSES), NULL});
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct supply *supply = supply_of(app);
    if (!supply) {
        chrome_gone(canvas, rest);
        return;
    }
    enum msg outcome = outcome_of(&app->visit.submission);
    bool is_good = outcome == MSG_SUPPLY_GIVEN || outcome == MSG_SUPPLY_AT_DESK;
    /* Only the paper sheet knows whether signed goods have been collected. */
    enum msg title =
        outcome == MSG_SUPPLY_HAD && supply->is_signed ? MSG_SUPPLY_REGISTERED : outcome;
    const struct button buttons[] = {
        {.tap = {.id = "supply.more", .action = {ACT_GO, SCREEN_SUPPLIES, ""}},
         .label = T(canvas, MSG_SUPPLY_MORE)},
        {.tap = {.id = "result.done", .action = {ACT_END, VISIT_END_ERRAND, NULL}},
         .label = T(canvas, MSG_SUPPLY_DONE),
         .kind = BUTTON_FILLED},
    };
    bool has_others = supplies_are_offered_besides(app, supply);
    chrome_bottom(canvas, &rest, has_others ? buttons : buttons + 1, has_others ? 2 : 1);
    chrome_outcome(canvas, rest,
                   &(struct page_hero){.title = T(canvas, title),
                                       .line = is_good ? what_of(canvas, supply)
                                                       : describe(canvas, supply).label,
                                       .icon = is_good                    ? "check"
                                               : outcome == MSG_NOTE_WAIT ? "clock"
                                                                          : "info",
                                       .icon_kind = HERO_SEAL},
                   "list.given", body);
}

const struct screen screen_given = {.name = "given", .load = load, .view = view};

void given_slip_fill(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    const struct submission *submission = &app->visit.submission;
    const struct supply *supply = supply_of(app);
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    *out = (struct slip_data){
        .station = station ? canvas_text(&canvas, station->name) : NULL,
        .title = supply ? what_of(&canvas, supply) : T(&canvas, MSG_SUPPLY_TITLE),
        .when = {T(&canvas, MSG_SUPPLY_NUMBER), TN(&canvas, supply_number(&submission->answer.op))},
        .remark =
            submission->intent.hand_out.is_for_other ? T(&canvas, MSG_RECEIPTS_FOR_OTHER) : NULL,
        .where = {T(&canvas, MSG_FIELD_WHERE), supply ? describe(&canvas, supply).value : NULL},
        .uses = {T(&canvas, MSG_SUPPLY_SAY_NUMBER)},
        .printed_at = slip_printed_at(&canvas),
    };
}
