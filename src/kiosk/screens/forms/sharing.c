/* The page that asks the visitor whether one outside organisation (a reader) may receive the
 * personal data of a request. The location's ref is that reader's id. */
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/privacy.h"
#include "kiosk/screens/forms/flow.h"

static struct outside_readers list_readers(const struct app *app)
{
    return draft_list_readers(&app->visit.draft, app->setup.catalogue, &app->model.outsiders);
}

static enum consent_answer find_answer(const struct app *app, const char *reader)
{
    return consent_answers_find(&app->visit.draft.readers, reader);
}

bool sharing_ask(struct app *app, enum sharing_which which)
{
    struct outside_readers readers = list_readers(app);
    for (size_t i = 0; i < readers.n; i++) {
        if (which == SHARING_ALL || find_answer(app, readers.all[i].id) == CONSENT_NOT_ASKED) {
            app_go(app, SCREEN_SHARING, readers.all[i].id);
            return true;
        }
    }
    return false;
}

const char *sharing_words(const struct canvas *canvas)
{
    struct outside_readers readers = list_readers(canvas->app);
    const char *parts[OUTSIDE_READERS_MAX];
    for (size_t i = 0; i < readers.n; i++) {
        bool is_agreed = find_answer(canvas->app, readers.all[i].id) == CONSENT_AGREED;
        parts[i] = TF(canvas, is_agreed ? MSG_SHARING_REVIEW_YES : MSG_SHARING_REVIEW_NO,
                      canvas_text(canvas, readers.all[i].name));
    }
    return readers.n > 0 ? text_join(canvas->arena, canvas->lang, parts, readers.n) : nullptr;
}

/* Returns the name of the outside reader, or NULL if its key has just been revoked. */
static const char *find_name(const struct canvas *canvas)
{
    struct outside_readers readers = list_readers(canvas->app);
    const struct outside_reader *reader =
        outside_readers_find(&readers, app_location(canvas->app)->ref);
    return reader != nullptr ? canvas_text(canvas, reader->name) : nullptr;
}

static const char *word_title(const struct canvas *canvas)
{
    const char *name = find_name(canvas);
    return name != nullptr ? TF(canvas, MSG_SHARING_ASK, name) : T(canvas, MSG_SHARING_GONE);
}

static void body(const struct canvas *canvas, struct column *column)
{
    static const enum msg lines[] = {MSG_SHARING_WHAT, MSG_SHARING_IF_NOT, MSG_SHARING_LATER};
    bool is_large = canvas->app->style.type_scale == SCALE_LARGE;
    column_title(column, word_title(canvas), nullptr);
    if (find_name(canvas) == nullptr) {
        return;
    }
    column_content(column);
    if (consent_is_asked_aloud(canvas->app)) {
        column_banner(
            column, &(struct banner){TONE_BLUE, "info", T(canvas, MSG_SHARING_ASK_ALOUD), nullptr});
    }
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        column_space(column);
        column_text(column, &(struct text_block){.utf8 = T(canvas, lines[i]),
                                                 .type = is_large ? TYPE_BODY : TYPE_LEAD,
                                                 .role = ROLE_TEXT});
    }
}

/* Draws the consent question. Its yes and no buttons look alike, and neither is preselected. */
static void view([[maybe_unused]] const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    bool is_gone = find_name(canvas) == nullptr;
    struct button buttons[] = {
        {.tap = {.id = "sharing.no", .action = {ACT_CHOOSE, 0, nullptr}},
         .label = T(canvas, is_gone ? MSG_NAV_CONTINUE : MSG_SHARING_NO)},
        {.tap = {.id = "sharing.yes", .action = {ACT_CHOOSE, 1, nullptr}},
         .label = T(canvas, MSG_SHARING_YES)},
    };
    chrome_bottom(canvas, &rest, buttons, is_gone ? 1 : 2);
    box_cut_top(&rest, flow_steps(canvas, rest, FLOW_REVIEW, nullptr));
    chrome_column(canvas, rest, "list.sharing", word_title(canvas), body);
}

static bool act(struct app *app, const struct action *action,
                [[maybe_unused]] struct effects *effects)
{
    if (action->kind != ACT_CHOOSE) {
        return false;
    }
    struct outside_readers readers = list_readers(app);
    const struct outside_reader *reader = outside_readers_find(&readers, app_location(app)->ref);
    if (reader != nullptr) {
        consent_answers_set(&app->visit.draft.readers, reader->id, action->arg != 0);
    }
    if (reader != nullptr && reader + 1 < readers.all + readers.n) {
        app_go(app, SCREEN_SHARING, reader[1].id);
    } else {
        flow_to_review(app);
    }
    return true;
}

const struct screen screen_sharing = {
    .name = "sharing", .is_entering = true, .view = view, .act = act};
