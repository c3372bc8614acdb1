#include "kiosk/screens/browse/policy.h"

#include "kiosk/screens/browse/handout.h"

/* A card's questions, one a page, and the outlook that they end in. The desk decides, so no outlook
 * refuses or promises, and each tells what to bring. Answers make no op: all that is kept of them
 * is how far one has come, in the trail, so that 返回 takes the last one back. */

enum outlook { OUTLOOK_LIKELY, OUTLOOK_UNSURE, OUTLOOK_UNLIKELY, OUTLOOK_COUNT };

struct progress {
    const struct page *page; /* NULL: content has no such card or question any more */
    size_t at;               /* the question that is asked, or was last */
    enum outlook outlook;
};

static struct progress progress_of(const struct app *app)
{
    const struct location *location = app_location(app);
    const struct page *page = catalogue_find_page(app->setup.catalogue, location->ref);
    size_t at = (size_t)location->arg / OUTLOOK_COUNT;
    return (struct progress){page && at < page->card.questions_len ? page : NULL, at,
                             (enum outlook)(location->arg % OUTLOOK_COUNT)};
}

static void progress_go(struct app *app, enum screen_id screen, const struct progress *progress)
{
    app_go(app, screen, progress->page->id);
    app_location_mutable(app)->arg = (int)progress->at * OUTLOOK_COUNT + (int)progress->outlook;
}

static const char *checked_words(const struct canvas *canvas, const struct page *page)
{
    struct date date = date_of_day(page->card.checked);
    return TF(canvas, MSG_POLICY_CHECKED, TN(canvas, date.year),
              text_date(canvas->arena, canvas->lang, instant_of_day(page->card.checked, 0)));
}

struct button policy_start_button(const struct canvas *canvas, const struct page *page)
{
    return (struct button){
        .tap = {.id = "policy.start", .action = {ACT_GO, SCREEN_POLICY, page->id}},
        .label =
            button_words(canvas, T(canvas, MSG_POLICY_START), T(canvas, MSG_POLICY_START_BRIEF)),
        .icon = "check",
        .kind = BUTTON_FILLED};
}

void policy_put_facts(const struct canvas *canvas, struct column *column, const struct page *page)
{
    const struct fact facts[] = {
        {.icon = "bag",
         .label = T(canvas, MSG_FIELD_BRING),
         .value = canvas_text(canvas, page->card.bring)},
        {.icon = "pin",
         .label = T(canvas, MSG_POLICY_WHERE),
         .value = canvas_text(canvas, page->card.where)},
        {.icon = "calendar",
         .label = T(canvas, MSG_POLICY_CHECKED_ON),
         .value = checked_words(canvas, page)},
    };
    column_facts(column, FACTS_BESIDE, facts, sizeof facts / sizeof facts[0]);
}

/* ---- a question ---- */

static struct choice choice_of(const struct canvas *canvas, const char *word, const char *label,
                               enum outlook outlook)
{
    /* Each question has ids of its own: a finger that bounces answers no second one. */
    return (struct choice){.tap = {.id = arena_printf(canvas->arena, "answer.%zu.%s",
                                                      progress_of(canvas->app).at + 1, word),
                                   .action = {ACT_CHOOSE, outlook, NULL},
                                   .secrecy = SECRECY_VALUE},
                           .label = label};
}

static void body_question(const struct canvas *canvas, struct column *column)
{
    struct progress progress = progress_of(canvas->app);
    if (!progress.page) {
        return;
    }
    const struct policy_question *question = &progress.page->card.questions[progress.at];
    struct choice *choices = arena_array(canvas->arena, question->answers_len + 3, sizeof *choices);
    size_t n = 0;
    for (; n < question->answers_len; n++) {
        const struct policy_answer *answer = &question->answers[n];
        choices[n] =
            choice_of(canvas, TN(canvas, (int64_t)n + 1), canvas_text(canvas, answer->name),
                      answer->is_unlikely ? OUTLOOK_UNLIKELY : OUTLOOK_LIKELY);
    }
    if (n == 0) {
        choices[n++] = choice_of(canvas, "yes", T(canvas, MSG_POLICY_YES), OUTLOOK_LIKELY);
        choices[n++] = choice_of(canvas, "no", T(canvas, MSG_POLICY_NO), OUTLOOK_UNLIKELY);
    }
    choices[n++] = choice_of(canvas, "unsure", T(canvas, MSG_POLICY_UNSURE), OUTLOOK_UNSURE);
    const char *count = TF(canvas, MSG_POLICY_COUNT, canvas_text(canvas, progress.page->name),
                           TN(canvas, (int64_t)progress.at + 1),
                           TN(canvas, (int64_t)progress.page->card.questions_len));
    column_title(
        column, canvas_text(canvas, question->label),
        text_is_empty(question->hint)
            ? count
            : arena_printf(canvas->arena, "%s\n%s", canvas_text(canvas, question->hint), count));
    column_content(column);
    column_space(column);
    column_choices(column, choices, n, 1);
    column_banner_if_room(column,
                          &(struct banner){TONE_BLUE, "lock", T(canvas, MSG_POLICY_PRIVATE), NULL});
}

static void view_question(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct page *page = progress_of(app).page;
    if (!page) {
        chrome_gone(canvas, rest);
        return;
    }
    canvas->is_asking = true;
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.policy", canvas_text(canvas, page->name), body_question);
}

static bool act_question(struct app *app, const struct action *action, struct effects *effects)
{
    struct progress progress = progress_of(app);
    if (action->kind != ACT_CHOOSE || !progress.page) {
        return false;
    }
    if (action->arg != OUTLOOK_LIKELY) {
        progress.outlook = (enum outlook)action->arg;
    }
    /* Nobody is asked more about themselves once the outlook is clear. */
    if (progress.outlook == OUTLOOK_UNLIKELY ||
        progress.at + 1 == progress.page->card.questions_len) {
        app_drop_page_slip(app, effects);
        progress_go(app, SCREEN_OUTLOOK, &progress);
    } else {
        progress.at++;
        progress_go(app, SCREEN_POLICY, &progress);
    }
    return true;
}

const struct screen screen_policy = {
    .name = "policy", .is_entering = true, .view = view_question, .act = act_question};

/* ---- the outlook ---- */

static const struct {
    enum msg title, next, line;
} outlooks[OUTLOOK_COUNT] = {
    [OUTLOOK_LIKELY] = {MSG_POLICY_LIKELY, MSG_POLICY_LIKELY_NEXT, MSG_POLICY_LIKELY_LINE},
    [OUTLOOK_UNSURE] = {MSG_POLICY_OPEN, MSG_POLICY_LIKELY_NEXT, MSG_POLICY_OPEN_LINE},
    [OUTLOOK_UNLIKELY] = {MSG_POLICY_UNLIKELY, MSG_POLICY_UNLIKELY_NEXT, MSG_POLICY_UNLIKELY_LINE},
};

static void body_outlook(const struct canvas *canvas, struct column *column)
{
    struct progress progress = progress_of(canvas->app);
    if (!progress.page) {
        return;
    }
    struct text otherwise = progress.page->card.questions[progress.at].otherwise;
    bool has_own = progress.outlook == OUTLOOK_UNLIKELY && !text_is_empty(otherwise);
    column_banner(column,
                  &(struct banner){progress.outlook == OUTLOOK_LIKELY ? TONE_GOOD : TONE_BLUE,
                                   "talk", T(canvas, outlooks[progress.outlook].next),
                                   has_own ? canvas_text(canvas, otherwise)
                                           : T(canvas, outlooks[progress.outlook].line)});
    policy_put_facts(canvas, column, progress.page);
    /* Not whoever has the night: this can wait for the desk. */
    const struct station *station =
        catalogue_find_station(canvas->app->setup.catalogue, canvas->app->setup.station);
    if (station) {
        column_banner_if_room(
            column,
            &(struct banner){TONE_BLUE, "phone",
                             TF(canvas, MSG_POLICY_RING, desk_phone(canvas->app).number), NULL});
    }
}

static void view_outlook(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct page *page = progress_of(app).page;
    if (!page) {
        chrome_gone(canvas, rest);
        return;
    }
    struct button print = print_page_button(canvas, "policy.print", MSG_PLAN_PRINT);
    chrome_bottom(canvas, &rest, &print, app->printer != PRINTER_NONE);
    chrome_hero(canvas, &rest,
                &(struct page_hero){.title = T(canvas, outlooks[progress_of(app).outlook].title),
                                    .line = canvas_text(canvas, page->name),
                                    .icon = page->icon});
    chrome_column(canvas, rest, "list.outlook", canvas_text(canvas, page->name), body_outlook);
}

bool policy_act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_REPRINT) {
        app_print_page(app, effects);
        return true;
    }
    /* What waits for paper is not to come out in front of the next visitor. */
    if (action->kind == ACT_BACK || action->kind == ACT_HOME || action->kind == ACT_GO) {
        app_drop_page_slip(app, effects);
    }
    return false;
}

void policy_fill_outlook(const struct canvas *canvas, const struct page *page,
                         struct slip_data *out)
{
    enum outlook outlook = progress_of(canvas->app).outlook;
    /* Not the question's `otherwise`: it would tell whoever finds the slip what was answered. */
    out->uses_title = T(canvas, outlooks[outlook].next);
    out->uses[0] = T(canvas, outlooks[outlook].line);
    out->uses[1] = arena_printf(canvas->arena, "%s %s", T(canvas, MSG_POLICY_CHECKED_ON),
                                checked_words(canvas, page));
}

static bool prints(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    struct progress progress = progress_of(app);
    const struct handout *whole =
        progress.page != NULL ? handout_of_page(&canvas, progress.page->id, 0) : NULL;
    if (whole == NULL) {
        return false;
    }
    struct handout brief = *whole;
    brief.n = 0;
    if (!handout_fill_slip(&canvas, &brief, out)) {
        return false;
    }
    out->remark = T(&canvas, outlooks[progress.outlook].title);
    policy_fill_outlook(&canvas, progress.page, out);
    return true;
}

const struct screen screen_outlook = {.name = "outlook",
                                      .is_entering = true,
                                      .prints = prints,
                                      .view = view_outlook,
                                      .act = policy_act};
