/* What a visitor types at the kiosk arrives, or stays in her form.
 *
 * She fills in every form of the example, once for each answer that brings a further text box, and
 * types a marker into every box. She then goes back from the review, and presses each button that
 * sends, one in each visit. tests/system/privacy checks that staff can read what has arrived. */
#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/envelopes/open_envelope.h"
#include "kiosk/visitor.h"
#include "kiosk/walk/walk.h"
#include "lib/db/db.h"

constexpr int MARKERS_MAX = 16;
constexpr int MARKER_SIZE = 8;
constexpr int BUTTONS_MAX = 8;

static struct {
    char all[MARKERS_MAX][MARKER_SIZE], boxes[MARKERS_MAX][CONTENT_ID_SIZE];
    size_t n;
    int made, forms, presses, at_press, sent;
    bool has_own_place; /* Whether the visitor types the place in her own words. */
    bool is_at_review;
} typed;

/* ---- reading and tapping for walk_forms.c ---- */

static bool ends_plainly(const char *text)
{
    const char *found = strstr(text, "ABC");
    return found != nullptr && str_equal(found, "ABC");
}

/* Called for each screen of the automatic walk, which types "ABC" into every text box. Adds two
 * more letters to such a text, to make it a unique marker. */
void walk_see(struct walk *walk)
{
    const struct draw_list *list = app_frame(&walk->world->app);
    for (const struct draw_cmd *cmd = draw_next_node(list, nullptr); cmd != nullptr;
         cmd = draw_next_node(list, cmd)) {
        if (cmd->node.role == ROLE_INPUT && ends_plainly(cmd->node.value) &&
            typed.n < MARKERS_MAX) {
            char *marker = typed.all[typed.n];
            (void)snprintf(marker, MARKER_SIZE, "ABC%c%c", 'A' + typed.made / 26 % 26,
                           'A' + typed.made % 26);
            typed.made++;
            (void)str_copy(typed.boxes[typed.n++], CONTENT_ID_SIZE, cmd->node.id);
            type(walk->world, marker + strlen("ABC"));
            return;
        }
    }
}

void walk_visit(struct walk *walk)
{
    walk_see(walk);
}

void walk_look_through(struct walk *walk)
{
    walk_see(walk);
}

bool walk_is_new([[maybe_unused]] struct walk *walk, [[maybe_unused]] const char *what)
{
    return false;
}

void walk_tell(struct walk *walk, const char *what, const char *name,
               [[maybe_unused]] struct box box)
{
    check_fail("%s: %s %s", walk->way, what, name);
}

static bool turn_to(struct world *world, const char *id)
{
    for (int page = 0; page < PAGES_MAX && !has(world, id); page++) {
        (void)world_tap(world, "#nav.next");
    }
    return has(world, id);
}

/* Taps a control for the automatic walk through a form. On the review screen it does not submit,
 * but stops the walk by pretending that the result screen was reached. */
bool walk_tap(struct walk *walk, const char *what)
{
    struct world *world = walk->world;
    if (str_equal(what, "#submit") && app_location(&world->app)->screen == SCREEN_REVIEW) {
        typed.is_at_review = true;
        app_location_mutable(&world->app)->screen = SCREEN_RESULT;
        return true;
    }
    bool is_own = typed.has_own_place && str_starts(what, "#place.") && has(world, "place.other");
    return world_tap(world, is_own ? "#place.other" : what);
}

/* ---- one visit ---- */

struct answer {
    /* The indexes of the form's question and of the option to choose there, or -1 for no
     * preference. */
    int field, option;
};

static bool fill(struct walk *walk, const struct request_kind *kind, struct answer answer)
{
    struct world *world = walk->world;
    typed.n = 0;
    typed.is_at_review = false;
    begin(world, SCREEN_REQUEST, kind->id);
    touch(world, "item.go");
    if (answer.field >= 0) {
        world->app.visit.draft.answers[answer.field].chosen = UINT64_C(1) << answer.option;
        world->app.is_stale = true;
    }
    walk_go_through(walk, true);
    if (!typed.is_at_review) {
        return false;
    }
    app_location_mutable(&world->app)->screen = SCREEN_REVIEW;
    world->app.is_stale = true;
    if (turn_to(world, "review.add")) {
        touch(world, "review.add");
        type(world, "ABC");
        walk_see(walk);
        touch(world, "addition.next");
    }
    return true;
}

/* Goes back through the form, skips `passed` buttons that submit it, and presses the next one. */
static bool press_button(struct world *world, int passed, char id[CONTENT_ID_SIZE])
{
    while (app_location(&world->app)->screen != SCREEN_REQUEST &&
           app_location(&world->app)->screen != SCREEN_HOME) {
        (void)turn_to(world, "submit");
        const struct draw_list *list = app_frame(&world->app);
        for (const struct draw_cmd *cmd = draw_next_node(list, nullptr); cmd != nullptr;
             cmd = draw_next_node(list, cmd)) {
            if (cmd->node.is_submit && passed-- == 0) {
                (void)snprintf(id, CONTENT_ID_SIZE, "#%s", cmd->node.id);
                return world_tap(world, id);
            }
        }
        app_back(&world->app);
    }
    return false;
}

static void read_arrivals(struct world *world, int64_t after, struct buf *out)
{
    struct query *row =
        db_query(store_db(world->store),
                 "SELECT n, body FROM op WHERE n > ?1 AND code = 'accepted'", "i", after);
    while (query_next(row)) {
        json_auto_t *opened =
            envelope_open(world->store, &world->hub_keys, query_int(row, 0), nullptr);
        SCOPED_FREE char *text = json_dumps(opened, JSON_COMPACT);
        buf_printf(out, "%s%s", query_text(row, 1), text != nullptr ? text : "");
    }
}

static bool try_button(struct walk *walk, const struct request_kind *kind, struct answer answer,
                       int passed)
{
    struct world *world = walk->world;
    char id[CONTENT_ID_SIZE];
    SCOPED_BUF arrived = {};
    int64_t before = db_int(store_db(world->store), 0, "SELECT max(n) FROM op", "");
    if (!fill(walk, kind, answer) || !press_button(world, passed, id)) {
        return false;
    }
    read_arrivals(world, before, &arrived);
    typed.presses++;
    typed.at_press += (int)typed.n;
    for (size_t i = 0; i < typed.n; i++) {
        if (arrived.len > 0 && strstr(arrived.data, typed.all[i]) != nullptr) {
            typed.sent++;
        } else if (arrived.len > 0 || world->app.visit.draft.kind == DRAFT_NONE) {
            check_fail("%s: %s is lost by %s, at %s", kind->id, typed.boxes[i], id,
                       app_screen_name(&world->app));
        }
    }
    return true;
}

/* Fills in the form once for each button that can submit it. The first visit files a report, which
 * later visits are offered to join. */
static void try_buttons(struct walk *walk, const struct request_kind *kind, struct answer answer)
{
    (void)str_copy(walk->way, sizeof walk->way, kind->id);
    int passed = 0;
    while (passed < BUTTONS_MAX && try_button(walk, kind, answer, passed)) {
        passed++;
    }
    CHECK_STR(passed > 0 ? kind->id : "a form that can be sent", kind->id);
}

static void try_form(struct walk *walk, const struct request_kind *kind)
{
    const struct answer none = {-1, -1};
    bool has_place = false;
    typed.forms++;
    try_buttons(walk, kind, none);
    for (const struct field *field = kind->fields; field < kind->fields + kind->fields_len;
         field++) {
        if (field->kind == FIELD_TEXT && field->condition.kind == CONDITION_IF) {
            try_buttons(walk, kind,
                        (struct answer){(int)field->condition.field, (int)field->condition.option});
        }
        has_place = has_place || field->kind == FIELD_PLACE;
    }
    typed.has_own_place = has_place;
    if (has_place) {
        try_buttons(walk, kind, none);
    }
    typed.has_own_place = false;
}

int main(void)
{
    static struct world world;
    static struct walk walk = {.world = &world, .is_direct = true};
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    const struct catalogue *catalogue = world.app.setup.catalogue;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->visitors != 0 && request_is_offered(kind, "demo")) {
            try_form(&walk, kind);
        }
    }
    printf("%d forms were sent %d times with %d markers, and %d have arrived\n", typed.forms,
           typed.presses, typed.at_press, typed.sent);
    CHECK(typed.sent > 50 && walk.problems == 0);
    world_close(&world);
    return check_done();
}
