/* One amenity: where it is, what is free, and one touch for whoever finds it otherwise. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/home_tile.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/riders.h"
#include "kiosk/app/promise.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/described.h"
#include "kiosk/screens/riders/riders.h"
#include "service/describe/facility.h"
#include "service/intent/broken_amenity.h"

static const struct amenity_news *news_of(const struct canvas *canvas,
                                          const struct amenity *amenity)
{
    const struct describer by = described_by(canvas);
    const struct offer_news news = promise_read_news(canvas->app);
    return facility_find_news(&by, &news, amenity);
}

static const struct listed_facility *list_briefly(const struct canvas *canvas, size_t *n)
{
    const struct describer by = described_by(canvas);
    const struct offer_news news = promise_read_news(canvas->app);
    *n = 0;
    return by.station != NULL ? facility_list(&by, &news, FACILITY_BRIEF, n) : NULL;
}

/* Makes the spaces unbreakable, so that a line ends only between two facilities. */
static const char *keep_together(struct arena *arena, const char *words)
{
    for (const char *space; (space = strchr(words, ' ')) != NULL;) {
        words = arena_printf(arena, "%.*s\u00a0%s", (int)(space - words), words, space + 1);
    }
    return words;
}

const char *amenities_line(const struct canvas *canvas)
{
    enum { MOST = 3 };
    const char *parts[MOST];
    size_t n = 0, len;
    const struct listed_facility *all = list_briefly(canvas, &len);
    for (size_t i = 0; i < len && n < MOST; i++) {
        if (!all[i].is_lacking && all[i].entry.tag.label != NULL) {
            const char *part = TF(canvas, MSG_AMENITY_IS, all[i].entry.label, all[i].state);
            parts[n++] = canvas->lang == LANG_EN ? keep_together(canvas->arena, part) : part;
        }
    }
    return text_join(canvas->arena, canvas->lang, parts, n);
}

/* An amenity leads to its own page, or to the site map if it is outdoors and can be used now. */
static struct amenity_key make_key(const struct listed_facility *facility)
{
    const struct description_line *entry = &facility->entry;
    bool works = entry->tag.mood == MOOD_GOOD;
    enum screen_id screen = works && facility->is_outdoors ? SCREEN_PLAN : SCREEN_AMENITY;
    return (struct amenity_key){.tap = {.id = entry->id, .action = {ACT_GO, screen, entry->to.id}},
                                .icon = entry->icon,
                                .label = entry->label,
                                .state = facility->state,
                                .is_news = entry->tag.label != nullptr,
                                .is_out = !works};
}

struct amenity_keys amenities_make_keys(const struct canvas *canvas, size_t most)
{
    size_t len = 0, n = 0, present = 0;
    const struct listed_facility *all = list_briefly(canvas, &len);
    struct amenity_key *keys = arena_array(canvas->arena, len + 1, sizeof *keys);
    for (; n < len && (!all[n].is_lacking || n < most); n++) {
        keys[n] = make_key(&all[n]);
        present += !all[n].is_lacking;
    }
    size_t lacking_n = n - present;
    for (size_t i = present; i > 0 && present > most; i--) {
        if (!all[i - 1].is_essential) {
            memmove(&keys[i - 1], &keys[i], (present - i) * sizeof *keys);
            present--;
        }
    }
    return (struct amenity_keys){.keys = keys,
                                 .n = present < most ? present : most,
                                 .lacking = keys + present,
                                 .lacking_n = lacking_n,
                                 .lacking_label = T(canvas, MSG_HOME_TILE_ELSEWHERE)};
}

/* ---- its page; the location's arg counts what was said on it ---- */

static const struct amenity *amenity_of(const struct app *app)
{
    return catalogue_find_amenity(app->setup.catalogue, app_location(app)->ref);
}

/* The page's one statement: what came of the visitor's report, or else the amenity's state. It is
 * always as high as its highest form, so that the buttons below it stay where they are. */
static void put_state(const struct canvas *canvas, struct column *column,
                      const struct amenity *amenity)
{
    const struct app *app = canvas->app;
    const struct intent_answer *answer = &app->visit.submission.answer;
    const struct description_line *state = description_find(canvas->subject, ROLES_FACTS);
    const char *repair = state->note;
    struct readout now = {
        .label = state->label, .side = repair, .value = state->value, .type = TYPE_TILE};
    enum { THANKS, UNTOLD, FAILED, LONGEST, BANNERS };
    const struct banner banners[BANNERS] = {
        {TONE_GOOD, "check", T(canvas, MSG_AMENITY_THANKS), repair ? repair : now.value},
        {TONE_YELLOW, "wifioff", T(canvas, MSG_RESULT_STORED),
         desk_phone_say(canvas, desk_phone(app), NULL)},
        {TONE_RED, "alert", T(canvas, MSG_AMENITY_FAILED), T(canvas, MSG_RESULT_FAILED_HINT)},
        {TONE_GOOD, "check", T(canvas, MSG_AMENITY_THANKS), T(canvas, MSG_AMENITY_ONE_FILED)}};
    struct readout highest = now;
    highest.side = T(canvas, MSG_AMENITY_ONE_FILED);
    highest.value = amenity->use.places <= 1 ? T(canvas, MSG_AMENITY_REPORTED) : now.value;
    int height = column_height(column, card_readout, &now);
    for (int i = 0; i <= BANNERS; i++) {
        int own = i < BANNERS ? column_height(column, widget_banner, &banners[i])
                              : column_height(column, card_readout, &highest);
        height = own > height ? own : height;
    }
    bool has_said =
        app_location(app)->arg > 0 && app->visit.submission.state == SUBMISSION_ANSWERED;
    struct box box = column_take(column, height);
    if (has_said && (answer->status != OK || answer->verdict.code == VERDICT_REFUSED)) {
        widget_banner(&column->ui, box, &banners[FAILED]);
    } else if (news_of(canvas, amenity)->is_untold && !news_of(canvas, amenity)->state.is_out) {
        widget_banner(&column->ui, box, &banners[UNTOLD]);
    } else if (has_said) {
        widget_banner(&column->ui, box, &banners[THANKS]);
    } else {
        card_readout(&column->ui, box, &now);
    }
}

static struct button say_button(const struct canvas *canvas, const char *how, const char *icon)
{
    bool is_busy = canvas->app->visit.submission.state == SUBMISSION_SENT;
    return (struct button){.tap = {.id = arena_printf(canvas->arena, "say.%s", how),
                                   .action = {ACT_MOVE, OP_CONDITION, how},
                                   .state = is_busy ? TAP_BUSY : TAP_NORMAL,
                                   .is_submit = true},
                           .label = text_word(canvas->lang, "amenity_say", how),
                           .icon = icon};
}

static bool takes_reports(const struct canvas *canvas, const struct amenity *amenity)
{
    return !news_of(canvas, amenity)->state.is_out;
}

/* A report that was made leaves its place empty, so that nothing else comes under the finger. */
static void put_says(const struct canvas *canvas, struct column *column,
                     const struct amenity *amenity)
{
    const struct app *app = canvas->app;
    const struct amenity_news *news = news_of(canvas, amenity);
    struct button buttons[2] = {0};
    int n = 0;
    if (amenity->use.places > 0) {
        buttons[n] = news->state.is_full ? buttons[n] : say_button(canvas, "full", "users");
        n++;
    }
    /* Another one of several may break after the first one's report was closed. */
    bool may_report = !news->state.is_broken ||
                      (amenity->use.places > 1 && news->ticket[0] == '\0' && !news->is_untold);
    if (catalogue_find_repair(app->setup.catalogue, app->setup.station)) {
        buttons[n] = may_report ? say_button(canvas, "broken", "wrench") : buttons[n];
        n++;
    }
    if (n == 0 || !takes_reports(canvas, amenity)) {
        return;
    }
    const char *question = T(canvas, MSG_AMENITY_SAY);
    int heading_px = column_height(column, page_section, question, NULL) + app->style.gap_px;
    column_space(column);
    struct box box = column_take(column, heading_px + app->style.inline_button_px);
    if (buttons[0].label != NULL || buttons[1].label != NULL) {
        question = app_location(app)->arg > 0 ? T(canvas, MSG_AMENITY_SAY_MORE) : question;
        page_section(&column->ui, (struct box){box.x, box.y, box.w, 0}, question, NULL);
        /* Few visitors come to report a fault, so a single button does not take the whole width. */
        buttons[0].size = buttons[1].size = BUTTON_INLINE;
        widget_buttons(&column->ui, box_cut_bottom(&box, app->style.inline_button_px), buttons, 2);
    }
}

/* Whether the last thing that this visitor has sent is a report of this amenity. */
static bool has_just_reported(const struct app *app, const struct amenity *amenity)
{
    const struct submission *sent = &app->visit.submission;
    return sent->state == SUBMISSION_ANSWERED && sent->intent.kind == OP_FILE &&
           sent->answer.token[0] != '\0' && str_starts(sent->intent.file.spot, AMENITY_SPOT) &&
           str_equal(sent->intent.file.spot + strlen(AMENITY_SPOT), amenity->id);
}

/* The buttons that end a report are in the bottom bar, away from those that make one. */
static void put_bottom(const struct canvas *canvas, struct box *rest, const struct amenity *amenity)
{
    const struct amenity_news *news = news_of(canvas, amenity);
    const struct describer by = described_by(canvas);
    bool may_close = news->has_open_report && clerk_is_in(&canvas->app->visit.staff.clerk);
    const char *ends[] = {news->state.is_full ? "free" : NULL,
                          news->state.is_broken || may_close ? AMENITY_MENDED : NULL};
    struct button buttons[2];
    size_t n = 0;
    for (size_t i = 0; i < 2 && takes_reports(canvas, amenity); i++) {
        if (ends[i] != NULL) {
            buttons[n++] = say_button(canvas, ends[i], NULL);
        }
    }
    /* Nothing has been mended in the moment since his own report, but he may take it back. */
    if (n > 0 && news->state.is_broken && has_just_reported(canvas->app, amenity)) {
        buttons[n - 1].label = T(canvas, MSG_AMENITY_MISTAKEN);
        buttons[n - 1].tap.action.ref = "mistaken";
    }
    if (n < 2 && app_location(canvas->app)->arg > 0) {
        buttons[n++] = (struct button){
            .tap = {.id = "amenity.done", .action = {ACT_END, VISIT_END_ERRAND, NULL}},
            .label = T(canvas, MSG_NAV_DONE),
            .kind = BUTTON_FILLED};
    } else if (n < 2 && facility_find_point(&by, amenity)) {
        buttons[n++] = (struct button){
            .tap = {.id = "amenity.plan", .action = {ACT_GO, SCREEN_PLAN, amenity->id}},
            .label = T(canvas, MSG_LEND_WHERE),
            .icon = "map"};
    }
    chrome_bottom(canvas, rest, buttons, n);
}

/* One touch reports the whole amenity, though only one of its sockets may be dead. */
static void put_which_one(const struct canvas *canvas, struct column *column)
{
    const struct action remark = {ACT_WRITE, OP_ADD_WORDS, nullptr};
    const struct row row = {.tap = {.id = "amenity.which", .action = remark},
                            .icon = "pencil",
                            .title = T(canvas, MSG_AMENITY_WHICH_ONE),
                            .line = T(canvas, MSG_AMENITY_WHICH_ONE_LINE),
                            .end = ROW_CHEVRON};
    column_space(column);
    column_rows(column, &row, 1);
}

/* Large type in a wide window has no room for another card, and its hero's line is large already.
 */
static bool has_answer_card(const struct app *app)
{
    return amenity_of(app) != nullptr &&
           (app->style.orientation == PORTRAIT || app->style.type_scale == SCALE_NORMAL);
}

/* What the visitor has come for, such as the way there or the Wi-Fi password. */
static void put_answer(struct column *column, const char *answer)
{
    constexpr size_t LARGE_LINES = 2;
    if (!has_answer_card(column->canvas->app) || answer == nullptr || answer[0] == '\0') {
        return;
    }
    struct ui dry = column_measuring(column);
    struct text_block words = {.utf8 = answer, .type = TYPE_TITLE, .face = FACE_BOLD};
    int width = column->box.w - 2 * dry.style->margin_px;
    bool is_short = widget_text_lines(&dry, width, &words).n <= LARGE_LINES;
    column_put(column, card_readout,
               &(struct readout){.value = answer, .type = is_short ? TYPE_TITLE : TYPE_BUTTON});
    column_space(column);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct amenity *amenity = amenity_of(canvas->app);
    if (amenity == NULL) {
        described_put(column, canvas->subject, ROLES_ALL);
        return;
    }
    column->is_changing = true;
    put_answer(column, ((const struct description *)canvas->subject)->line);
    put_state(canvas, column, amenity);
    put_says(canvas, column, amenity);
    if (has_just_reported(canvas->app, amenity)) {
        put_which_one(canvas, column);
    }
    described_put(column, canvas->subject, ROLES_ALL & ~ROLES_FACTS);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct describer by = described_by(canvas);
    const struct offer_news news = promise_read_news(app);
    struct description description;
    if (by.station == NULL ||
        !describe_facility(&by, &news, app_location(app)->ref, &description)) {
        chrome_gone(canvas, rest);
        return;
    }
    if (amenity_of(app) != NULL) {
        put_bottom(canvas, &rest, amenity_of(app));
    } else {
        chrome_bottom(canvas, &rest, NULL, 0);
    }
    struct page_hero hero = described_make_hero(&description);
    hero.line = has_answer_card(app) ? nullptr : hero.line;
    canvas->subject = &description;
    chrome_outcome(canvas, rest, &hero, "list.amenity", body);
    canvas->subject = NULL;
}

static void fill_broken(const struct app *app, const struct amenity *amenity,
                        const struct request_kind *kind, struct intent *intent)
{
    intent->person.erase_days = kind->contact.erase_days; /* A card lists the report so long. */
    intent->kind = OP_FILE;
    intent->revision = app->setup.catalogue->revision;
    str_copy(intent->file.request, sizeof intent->file.request, kind->id);
    str_copy(intent->file.grid, sizeof intent->file.grid, kind->grid);
    str_copy(intent->file.urgency, sizeof intent->file.urgency,
             request_pick_urgency(kind, NULL, 0)->id);
    (void)intent_name_amenity(intent, amenity); /* A name alone always fits. */
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    const struct amenity *amenity = amenity_of(app);
    const struct request_kind *repair =
        catalogue_find_repair(app->setup.catalogue, app->setup.station);
    if (action->kind == ACT_WRITE && amenity && has_just_reported(app, amenity)) {
        const struct intent_answer *filed = &app->visit.submission.answer;
        lookup_number(app, filed->ticket, filed->token, effects);
        app_go(app, SCREEN_TICKET, filed->ticket);
        return app_screen(app)->act(app, action, effects); /* That page takes added words. */
    }
    if (action->kind != ACT_MOVE || !amenity) {
        return false;
    }
    struct intent intent = {.kind = OP_CONDITION, .file = {.spot = ""}};
    if (str_equal(action->ref, "broken") && repair) {
        fill_broken(app, amenity, repair, &intent);
    } else if (str_equal(action->ref, "mistaken")) {
        const struct intent_answer *filed = &app->visit.submission.answer;
        intent.kind = OP_WITHDRAW;
        str_copy(intent.move.ticket, sizeof intent.move.ticket, filed->ticket);
        str_copy(intent.move.token, sizeof intent.move.token, filed->token);
    } else {
        bool is_checked =
            str_equal(action->ref, AMENITY_MENDED) && clerk_is_in(&app->visit.staff.clerk);
        str_copy(intent.condition.amenity, sizeof intent.condition.amenity, amenity->id);
        str_copy(intent.condition.how, sizeof intent.condition.how,
                 is_checked ? AMENITY_CHECKED : action->ref);
    }
    app_location_mutable(app)->arg++;
    app_send(app, &intent, effects);
    return true;
}

const struct screen screen_amenity = {
    .name = "amenity", .load = amenities_load, .view = view, .act = act};
