#include "kiosk/screens/browse/policy.h"

#include <string.h>

#include "base/utf8.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/notices.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/layout/passage.h"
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

struct button policy_start_button(const struct canvas *canvas, const struct page *page)
{
    return (struct button){
        .tap = {.id = "policy.start", .action = {ACT_GO, SCREEN_POLICY, page->id}},
        .label =
            button_words(canvas, T(canvas, MSG_POLICY_START), T(canvas, MSG_POLICY_START_BRIEF)),
        .icon = "check",
        .kind = BUTTON_FILLED};
}

/* A longer name would leave the hero no room for the page. */
static bool has_long_name(const struct canvas *canvas, const struct page *page)
{
    enum { CHINESE_MOST = 20, ENGLISH_MOST = 50 };
    const char *name = canvas_text(canvas, page->name);
    return utf8_count(name) > CHINESE_MOST && strlen(name) > ENGLISH_MOST;
}

const char *policy_say_title(const struct canvas *canvas, const struct page *page)
{
    return has_long_name(canvas, page) ? T(canvas, MSG_ERRANDS_TITLE)
                                       : canvas_text(canvas, page->name);
}

void policy_put_facts(const struct canvas *canvas, struct column *column, const struct page *page)
{
    enum { LEADING = 2, BRIEF_BYTES = 120 };
    const struct app_setup *setup = &canvas->app->setup;
    const struct errand_words words =
        errands_describe(page, catalogue_find_station(setup->catalogue, setup->station),
                         canvas->lang, canvas->arena);
    struct fact *brief = arena_array(canvas->arena, words.n, sizeof *brief);
    size_t n = 0;
    if (has_long_name(canvas, page)) {
        column_card(canvas, column, T(canvas, MSG_ERRANDS_NAME), canvas_text(canvas, page->name));
    }
    if (words.caveat != NULL) {
        column_banner(column, &(struct banner){TONE_YELLOW, "info", words.caveat, NULL});
    }
    if (notices_is_untranslated(page->card.facts[ERRAND_BRING], canvas->lang)) {
        column_banner(column, &(struct banner){TONE_BLUE, "globe",
                                               T(canvas, MSG_NOTICES_ONLY_CHINESE), NULL});
    }
    for (size_t i = 0; i < words.n; i++) {
        const struct errand_line *line = &words.lines[i];
        if (i >= LEADING && strlen(line->text) <= BRIEF_BYTES && strchr(line->text, '\n') == NULL) {
            brief[n++] =
                (struct fact){.icon = line->icon, .label = line->label, .value = line->text};
            continue;
        }
        if (n > 0) {
            column_facts(column, FACTS_BESIDE, brief, n);
            n = 0;
        }
        (i < LEADING ? column_lead_card : column_card)(canvas, column, line->label, line->text);
    }
    if (n > 0) {
        column_facts(column, FACTS_BESIDE, brief, n);
    }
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
    brief.n = whole->facts_len;
    if (!handout_fill_slip(&canvas, &brief, out)) {
        return false;
    }
    /* Not the question's `otherwise`: it would tell whoever finds the slip what was answered. */
    out->remark = T(&canvas, outlooks[progress.outlook].title);
    out->uses_title = T(&canvas, outlooks[progress.outlook].next);
    out->uses[0] = T(&canvas, outlooks[progress.outlook].line);
    return true;
}

const struct screen screen_outlook = {.name = "outlook",
                                      .is_entering = true,
                                      .prints = prints,
                                      .view = view_outlook,
                                      .act = policy_act};
