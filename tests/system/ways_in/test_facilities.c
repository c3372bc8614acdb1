/* Plays every short sequence of actions on a facility at a kiosk, such as reporting it broken or
 * closing that report. After each action it compares the facility's page and its requests with a
 * model. `test_facilities LENGTH` plays longer sequences. */
#include <stdlib.h>

#include "base/str.h"
#include "core/i18n/msg/riders.h"
#include "kiosk/app/screen.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "system/ways_in/kiosk.h"

constexpr int MOVES_MAX = 8;

enum move { BREAKS, MISTAKEN, VISITOR_MENDS, STAFF_MEND, OLDEST_DONE, NEWEST_REFUSED, MOVE_COUNT };
static const char *const names[] = {"breaks",     "mistaken",    "visitor_mends",
                                    "staff_mend", "oldest_done", "newest_refused"};

struct facility {
    struct fault_report {
        char ticket[TICKET_SIZE];
        const char *state; /* "open", or how the report has ended. */
    } reports[MOVES_MAX];
    int n;
    int fault; /* The index of the report about the current breakdown, or -1. */
    const char *history;
};

static void open_page(bool is_staff)
{
    come(is_staff ? world_badge : nullptr);
    if (is_staff) {
        go(world_pin);
    }
    app_go(&world.app, SCREEN_AMENITY, "microwave");
    world_wait(&world, 1000);
}

static void run_timers(void)
{
    bool has_changed = false;
    instant due = 0;
    hub_step(world.hub, &arena, nullptr, 0, nullptr, &has_changed, &due);
    world_event(&world, (struct event){.kind = EVENT_DATA});
}

static int find_open(const struct facility *model, bool is_oldest)
{
    int found = -1;
    for (int i = 0; i < model->n && !(is_oldest && found >= 0); i++) {
        found = str_equal(model->reports[i].state, "open") ? i : found;
    }
    return found;
}

static struct fault_report *report_fault(struct facility *model)
{
    struct fault_report *report = &model->reports[model->n++];
    open_page(false);
    go("say.broken");
    str_copy(report->ticket, TICKET_SIZE, world.app.visit.submission.answer.ticket);
    report->state = "open";
    return report;
}

static bool close_at_desk(struct facility *model, bool is_done)
{
    int i = find_open(model, is_done);
    if (i >= 0) {
        (void)world_move_request(&world, OP_TAKE, model->reports[i].ticket, "");
        (void)world_move_request(&world, is_done ? OP_DONE : OP_REFUSE, model->reports[i].ticket,
                                 "seen");
        model->reports[i].state = is_done ? "done" : "refused";
        model->fault = is_done && i == model->fault ? -1 : model->fault;
    }
    return i >= 0;
}

/* Performs the action on the kiosk and in the model. Returns false if the model does not allow
 * it. */
static bool make(struct facility *model, enum move move)
{
    bool is_broken = model->fault >= 0;
    if (move == OLDEST_DONE || move == NEWEST_REFUSED) {
        return close_at_desk(model, move == OLDEST_DONE);
    }
    if (move == BREAKS && !is_broken) {
        model->fault = (int)(report_fault(model) - model->reports);
        return true;
    }
    if (move == MISTAKEN && !is_broken) {
        report_fault(model)->state = "withdrawn";
        CHECK(world_tap(&world, text_get(LANG_ZH, MSG_AMENITY_MISTAKEN)));
        return true;
    }
    if (move == VISITOR_MENDS ? !is_broken
                              : move != STAFF_MEND || (!is_broken && find_open(model, true) < 0)) {
        return false;
    }
    open_page(move == STAFF_MEND);
    if (HAS(read_screen(), text_get(LANG_ZH, MSG_AMENITY_MISTAKEN)) || !try_to_go("say.mended")) {
        check_fail("the page does not offer to say that it is mended, after%s", model->history);
    }
    for (int i; move == STAFF_MEND && (i = find_open(model, true)) >= 0;) {
        model->reports[i].state = "done";
    }
    model->fault = -1;
    return true;
}

static bool compare(const struct facility *model)
{
    open_page(false);
    const char *wrong = nullptr;
    if (HAS(read_screen(), "#say.mended") != (model->fault >= 0)) {
        wrong = model->fault < 0 ? "it works, but is shown as broken"
                                 : "it is broken, but is shown as working";
    }
    for (int i = 0; i < model->n; i++) {
        struct query *row =
            db_query(store_db(world.store),
                     "SELECT CASE WHEN closed_at IS NULL THEN 'open' ELSE state END FROM request"
                     " WHERE ticket = ?1",
                     "s", model->reports[i].ticket);
        const char *state = query_next(row) ? TEXT("%s", query_text(row, 0)) : "missing";
        query_end(row);
        if (!str_equal(state, model->reports[i].state) ||
            (i > 0 && str_equal(model->reports[i].ticket, model->reports[i - 1].ticket))) {
            wrong = TEXT("report %d is %s, and not a request of its own that is %s", i, state,
                         model->reports[i].state);
        }
    }
    if (wrong != nullptr) {
        check_fail("%s, after%s", wrong, model->history);
    }
    return wrong == nullptr;
}

static bool is_allowed(enum move move, bool is_broken, bool has_open_report)
{
    switch (move) {
    case BREAKS:
    case MISTAKEN:
        return !is_broken;
    case VISITOR_MENDS:
        return is_broken;
    case STAFF_MEND:
        return is_broken || has_open_report;
    default:
        return has_open_report;
    }
}

/* Returns whether the model allows this whole sequence of actions, without playing it on the
 * screens. */
static bool is_possible(const enum move *moves, int length)
{
    bool is_open[MOVES_MAX] = {false};
    int fault = -1;
    for (int i = 0; i < length; i++) {
        int first = -1, last = -1;
        for (int k = 0; k < i; k++) {
            first = is_open[k] && first < 0 ? k : first;
            last = is_open[k] ? k : last;
            is_open[k] &= moves[i] != STAFF_MEND;
        }
        int closed = moves[i] == OLDEST_DONE ? first : last;
        if (!is_allowed(moves[i], fault >= 0, first >= 0)) {
            return false;
        }
        if (moves[i] >= OLDEST_DONE) {
            is_open[closed] = false;
        }
        is_open[i] = moves[i] == BREAKS;
        bool stays = moves[i] == NEWEST_REFUSED || (moves[i] == OLDEST_DONE && closed != fault);
        if (moves[i] == BREAKS) {
            fault = i;
        } else if (!stays) {
            fault = -1;
        }
    }
    return true;
}

/* Plays the sequence of actions, comparing with the model after each. It ends with the facility
 * working and no request open, ready for the next sequence. */
static void play(const enum move *moves, int length)
{
    struct facility model = {.fault = -1, .history = ""};
    bool agrees = true;
    for (int i = 0; i < length && agrees; i++) {
        model.history = TEXT("%s %s", model.history, names[moves[i]]);
        CHECK(make(&model, moves[i]));
        run_timers();
        agrees = compare(&model);
    }
    for (int i = 0; i < model.n; i++) {
        (void)world_move_request(&world, OP_TAKE, model.reports[i].ticket, "");
        (void)world_move_request(&world, OP_DONE, model.reports[i].ticket, "seen");
    }
    run_timers();
    open_page(false);
    (void)try_to_go("say.mended");
    run_timers();
    arena_reset(&arena);
}

static void test_he_adds_which_one(void)
{
    open_page(false);
    CHECK(!HAS(read_screen(), "#amenity.which"));
    go("say.broken");
    /* The station has two microwaves, so the other one still counts as working. */
    CHECK(HAS(read_screen(), text_get(LANG_ZH, MSG_AMENITY_ONE_FILED)));
    const char *ticket = TEXT("%s", world.app.visit.submission.answer.ticket);
    go("amenity.which LEFT addition.next field.agree");
    CHECK_INT(db_int(store_db(world.store), 0,
                     "SELECT count(*) FROM request_addition WHERE ticket = ?1", "s", ticket),
              1);
}

int main(int argc, char **argv)
{
    int64_t length = 5, all = 1, played = 0;
    CHECK(argc < 2 || str_to_int(argv[1], 1, MOVES_MAX, &length));
    text_init();
    world_open(&world, SHIPPED_CONTENT, &world_measure, 1080, 1920);
    world.maker.hub_keys = &world.hub_keys;
    world_hire(&world, "li", "Li", MEMBER_GREETER);
    for (int i = 0; i < length; i++) {
        all *= MOVE_COUNT;
    }
    for (int64_t number = 0; number < all; number++) {
        enum move moves[MOVES_MAX];
        for (int64_t i = 0, rest = number; i < length; i++, rest /= MOVE_COUNT) {
            moves[i] = (enum move)(rest % MOVE_COUNT);
        }
        if (is_possible(moves, (int)length)) {
            play(moves, (int)length);
            played++;
        }
    }
    test_he_adds_which_one();
    printf("%lld histories\n", (long long)played);
    bool is_same = false;
    char difference[128] = "";
    CHECK_INT(store_rebuild(world.store, &is_same, difference, sizeof difference), OK);
    CHECK_STR(is_same ? "" : difference, "");
    world_close(&world);
    arena_fini(&arena);
    return check_done();
}
