/* 交接班: whoever leaves gives what they have taken to somebody else, all at once; that one says
 * yes with badge and PIN (sign_in.c). Chosen rows are handed over in features/posts. */
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/news.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/teams.h"
#include "core/store/vault.h"
#include "kiosk/app/missing.h"
#include "kiosk/screens/staff/work.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "core/staff/owner.h"

void work_load_colleagues(struct app *app)
{
    struct clerk *clerk = &app->visit.staff.clerk;
    struct store *store = app->setup.store;
    size_t room = store ? member_list(store, app->setup.station, NULL, 0) : 0;
    struct member *members = xalloc((room + 1) * sizeof *members);
    size_t n = store ? member_list(store, app->setup.station, members, room) : 0;
    clerk->colleagues_n = 0;
    clerk->colleagues_more = 0;
    for (size_t i = 0; i < n && i < room; i++) {
        bool is_colleague = members[i].is_active && !str_equal(members[i].id, clerk->member.id);
        if (is_colleague && clerk->colleagues_n == CLERK_COLLEAGUES_MAX) {
            clerk->colleagues_more++;
        } else if (is_colleague) {
            struct clerk_colleague *to = &clerk->colleagues[clerk->colleagues_n++];
            str_copy(to->id, sizeof to->id, members[i].id);
            str_copy(to->name, sizeof to->name, members[i].name);
        }
    }
    free(members);
}

static void load(struct app *app)
{
    const struct clerk *clerk = &app->visit.staff.clerk;
    work_load_colleagues(app);
    app->model.charges = 0;
    if (app->setup.store) {
        vault_open(app->setup.store, &clerk->keys);
        app->model.charges = owner_count_charges(app->setup.store, clerk->member.id);
        vault_close(app->setup.store);
    }
}

static int own_matters(const struct app *app)
{
    const struct clerk *clerk = &app->visit.staff.clerk;
    int n = 0;
    for (int i = 0; i < clerk->matters_n; i++) {
        n += clerk->matters[i].is_own && !clerk->matters[i].is_to_ring;
    }
    return n;
}

static bool has_work(const struct app *app)
{
    return own_matters(app) + app->model.charges + app->visit.staff.clerk.own_calls > 0;
}

static const char *add_sentence(const struct canvas *canvas, const char *before, enum msg sentence,
                                int64_t n)
{
    if (n == 0) {
        return before;
    }
    return arena_printf(canvas->arena, "%s%s%s", before, before[0] != '\0' ? " " : "",
                        TF(canvas, sentence, TN(canvas, n)));
}

static const char *what_goes(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    if (!has_work(app)) {
        bool may_have_calls = app->visit.staff.clerk.untold > 0 || app->link.state == LINK_OFFLINE;
        return may_have_calls ? NULL : T(canvas, MSG_STAFF_HAND_OVER_NONE);
    }
    const char *all = add_sentence(canvas, "", MSG_STAFF_HAND_OVER_N, own_matters(app));
    all = add_sentence(canvas, all, MSG_CARE_HAND_OVER_N, app->model.charges);
    return add_sentence(canvas, all, MSG_UNTOLD_OWN_CALLS, app->visit.staff.clerk.own_calls);
}

static void put_untold(const struct canvas *canvas, struct column *column)
{
    int64_t n = canvas->app->visit.staff.clerk.untold;
    if (n > 0) {
        struct row *row = arena_alloc(canvas->arena, sizeof *row);
        *row = (struct row){.tap = {.id = "staff.tell", .action = {ACT_GO, SCREEN_TELL, ""}},
                            .icon = "phone",
                            .title = TF(canvas, MSG_UNTOLD_LEFT, TN(canvas, n)),
                            .line = T(canvas, MSG_UNTOLD_LEFT_LINE),
                            .end = ROW_CHEVRON};
        column_rows(column, row, 1);
    } else if (canvas->app->link.state == LINK_OFFLINE && !has_work(canvas->app)) {
        column_banner(
            column, &(struct banner){TONE_BLUE, "info", T(canvas, MSG_UNTOLD_LEFT_UNKNOWN), NULL});
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct clerk *clerk = &app->visit.staff.clerk;
    struct choice *choices = arena_array(canvas->arena, CLERK_COLLEAGUES_MAX, sizeof *choices);
    column_title(column, T(canvas, MSG_STAFF_HAND_OVER), what_goes(canvas));
    work_put_news(canvas, column);
    put_untold(canvas, column);
    if (!has_work(app)) {
        return;
    }
    for (int i = 0; i < clerk->colleagues_n; i++) {
        choices[i] = (struct choice){
            .tap = {.id = arena_printf(canvas->arena, "colleague.%d", i + 1),
                    .action = {ACT_WORDS, i + 1, NULL},
                    .state = app->visit.staff.words == i + 1 ? TAP_CHOSEN : TAP_NORMAL},
            .kind = CHOICE_RADIO,
            .label = clerk->colleagues[i].name};
    }
    if (clerk->colleagues_n > 0) {
        column_question(column, T(canvas, MSG_STAFF_TO_WHOM), choices, (size_t)clerk->colleagues_n,
                        2);
        more_put_note(canvas, column, MSG_LIST_COLLEAGUES_MORE, clerk->colleagues_more);
    } else {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_STAFF_ALONE), NULL});
        return;
    }
    struct row some = {.tap = {.id = "hand-over.some", .action = {ACT_LEDGER, 0, ""}},
                       .title = T(canvas, MSG_POSTS_SOME),
                       .line = T(canvas, MSG_POSTS_SOME_LINE),
                       .end = ROW_CHEVRON};
    column_rows(column, &some, 1);
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct staff_state *staff = &app->visit.staff;
    bool can_go = staff->words > 0 && has_work(app);
    struct button go = {.tap = {.id = "submit",
                                .action = {.kind = ACT_SUBMIT},
                                .state = staff->is_moving ? TAP_BUSY
                                         : can_go         ? TAP_NORMAL
                                                          : TAP_DISABLED,
                                .is_submit = true},
                        .label = T(canvas, MSG_STAFF_HAND_OVER),
                        .icon = "swap",
                        .kind = BUTTON_FILLED};
    go.tap = missing_lead(go.tap, "colleague");
    struct box rest = chrome_begin(canvas);
    chrome_column_submit(canvas, rest, "list.colleagues", T(canvas, MSG_STAFF_HAND_OVER), body, &go,
                         1);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    char path[LEDGER_PATH_SIZE];
    switch ((enum action_kind)action->kind) {
    case ACT_LEDGER:
        (void)snprintf(path, sizeof path, "posts/give/%s", staff->clerk.member.id);
        staff_turn_to(app, path, effects);
        return true;
    case ACT_WORDS:
        staff->words = (int)action->arg;
        staff->has_moved = false;
        return true;
    case ACT_SUBMIT:
        if (staff->words > 0 && staff->words <= staff->clerk.colleagues_n) {
            staff_hand_over(app);
        }
        return true;
    default:
        return false;
    }
}

const struct screen screen_hand_over = {
    .name = "hand_over", .load = load, .view = view, .act = act};
