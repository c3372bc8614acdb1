/* Plays random sequences of actions, over some weeks, on a wish and on neighbours' offers (claims)
 * to fulfil it. Slip 0 is the wish, and the last slip is its latest claim. The manager is the staff
 * member responsible for the wish. */
#include "system/moves/told_wishes.h"

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/content/catalogue/working_time.h"
#include "features/wall/posting.h"
#include "support/check.h"

enum { WISH, MOVES = 14, TRIES = 120 };

#define GIFT_TOLD "邻居的心意，社区收到了"
#define GIFT_MARK "心意到了，请转交"

static bool find_posting(struct walk *walk, struct posting *out)
{
    return posting_find_latest(walk->hub, walk->tickets[WISH], &walk->phone.arena, out);
}

static void file(struct walk *walk, const char *form, const char *posting)
{
    const struct catalogue *catalogue = store_catalogue(walk->hub);
    struct intent *intent = walk_make_intent(walk, OP_FILE, walk->slips);
    intent->revision = catalogue->revision;
    str_copy(intent->file.request, sizeof intent->file.request, form);
    str_copy(intent->file.urgency, sizeof intent->file.urgency,
             catalogue_find_request(catalogue, form)->urgencies[0].id);
    str_copy(intent->file.posting, sizeof intent->file.posting, posting);
    str_copy(walk->tickets[walk->slips], TICKET_SIZE, walk_submit(walk, intent).ticket);
    walk->slips++;
    world_settle(&walk->home.world);
}

static const struct wall *find_wall(struct walk *walk)
{
    const struct catalogue *catalogue = store_catalogue(walk->hub);
    CHECK_INT(catalogue_len(catalogue, CONTENT_WALL), 1);
    return catalogue_walls(catalogue);
}

/* ---- moves ---- */

static bool claim(struct walk *walk, [[maybe_unused]] const struct walk_move *move,
                  [[maybe_unused]] int slip)
{
    struct posting posting;
    if (walk->slips == WALK_TICKETS_MAX || !find_posting(walk, &posting) || posting.ended_at != 0 ||
        posting.claim[0] != '\0') {
        return false;
    }
    file(walk, find_wall(walk)->answers, posting.id);
    return true;
}

/* Presses a button on the wish's page of the public board. move->value is the index of the board's
 * progress step, and move->fields the button's value. */
static bool press_on_wall(struct walk *walk, const struct walk_move *move,
                          [[maybe_unused]] int slip)
{
    struct arena *arena = &walk->phone.arena;
    struct posting posting;
    const char *mark = arena_printf(arena, "value=\"%s\"", move->fields);
    if (!find_posting(walk, &posting)) {
        return false;
    }
    look(&walk->browser, arena_printf(arena, "/ledger/walls/%s/%s/step.%s", posting.wall,
                                      posting.id, find_wall(walk)->steps[move->value].id));
    if (strstr(walk->browser.html, mark) == nullptr) {
        return false;
    }
    submit(&walk->browser, mark, arena_printf(arena, "part=%s&f.phrase=1&f.day=0", move->fields));
    return true;
}

/* These moves apply to the latest claim. */
static const struct walk_move moves[] = {
    {"take", ON_WEB, .kind = OP_TAKE},
    {"claim", .press = claim},
    {"agree", ON_WEB, OP_AGREE, .fields = "day=*&time=*"},
    {"postpone", ON_WEB, OP_DELAY, .fields = "number=*&why=1"},
    {"receive", ON_WEB, OP_DONE, .fields = "why=1"},
    {"receive_at_kiosk", ON_STAFF_KIOSK, OP_DONE, .fields = "note=#", .reader = ON_WEB},
    {"redo", ON_WEB, OP_REDO, .fields = "why=1"},
    {"withdraw", ON_KIOSK, .kind = OP_WITHDRAW},
    {"release", .fields = "posting.undo", .press = press_on_wall, .value = WALL_STEP_CLAIM},
    {"deliver", .fields = "posting.save", .press = press_on_wall, .value = WALL_STEP_CLAIM + 1},
    {"undo", .fields = "posting.undo", .press = press_on_wall, .value = WALL_STEP_CLAIM + 1},
    {0},
};
enum { TAKE, CLAIM, AGREE, KINDS = sizeof moves / sizeof moves[0] - 1, DELIVER = KINDS - 2 };
/* The relative chance of each entry of `moves`, followed by that of letting time pass. */
static const int weights[KINDS + 1] = {12, 12, 4, 2, 2, 1, 3, 1, 1, 1, 6, 5};

static int pick_kind(struct told *told)
{
    int total = 0, kind = 0;
    for (int i = 0; i <= KINDS; i++) {
        total += weights[i];
    }
    for (int left = told_pick(told, 0, total - 1); left >= weights[kind]; kind++) {
        left -= weights[kind];
    }
    return kind;
}

/* ---- rules ---- */

/* What the hub's records say of the latest offer (claim) by a neighbour to fulfil the wish. */
struct claim {
    enum request_state state;
    instant due_at, agreed_at;
    /* Whether the claim still holds: the wish has neither ended nor been reopened to other
     * neighbours. */
    bool holds;
};

static struct claim read_claim(struct walk *walk)
{
    struct posting posting;
    struct ticket_view view = walk_read_slip(walk, walk->hub, walk->slips - 1);
    CHECK(find_posting(walk, &posting));
    return (struct claim){view.status.state, view.due_at, view.agreed_at,
                          posting.ended_at == 0 && posting.claim[0] != '\0'};
}

static const char *check_gift(struct told *told, const struct claim *was, const struct claim *is)
{
    struct walk *walk = &told->walk;
    bool waits = is->holds && request_is_completed(is->state);
    bool has_come = waits && request_is_open(was->state);
    const char *row = walk_find_element(walk, walk_look(walk, "/"), "li", walk->tickets[WISH]);
    const char *page = walk_read(walk, ON_PHONE, WISH), *fold = strstr(page, "<details");
    const char *told_at = strstr(page, GIFT_TOLD);
    struct ticket_view wish = walk_read_slip(walk, walk->hub, WISH);
    const struct ticket_event *last = &wish.events[wish.events_len - 1];
    if (has_come && (told_at == nullptr || (fold != nullptr && fold < told_at))) {
        return "the wisher's page does not say it";
    }
    if (has_come && !str_equal(last->kind, op_kind_word(OP_REPLY))) {
        return "it is no news of which the wisher would be told";
    }
    if (!waits && is->holds && strstr(last->note, GIFT_TOLD) != nullptr) {
        return "the wisher is not told that it was a mistake";
    }
    if (has_come && wish.due_at > NOW + 14 * (instant)DAY_S) {
        return "her officer has weeks to pass it on";
    }
    if (waits == (strstr(row, GIFT_MARK) != nullptr)) {
        return nullptr;
    }
    return waits ? "her officer's 今天 does not say it"
                 : "her officer is told of a gift that is gone";
}

static const char *check_lapse(struct told *told, const struct claim *was, const struct claim *is)
{
    const struct catalogue *catalogue = store_catalogue(told->walk.hub);
    const struct station *station = catalogue_find_station(catalogue, "demo");
    instant from = instant_of_day(day_of_instant(was->due_at) + 1, 0);
    instant today = instant_of_day(day_of_instant(NOW), 0);
    if (!was->holds || !request_is_open(was->state)) {
        return nullptr;
    }
    if (is->holds) {
        bool is_over = was->agreed_at == 0 && from < today &&
                       presence_holds_between(catalogue, station, PRESENCE_WORKING, from, today);
        return is_over ? "it holds the wish for ever" : nullptr;
    }
    if (was->agreed_at != 0) {
        return "it has lapsed although the helper may have come as agreed";
    }
    if (from >= NOW || !presence_holds_between(catalogue, station, PRESENCE_WORKING, from, NOW)) {
        return "it has lapsed before staff had a day to note the gift";
    }
    return nullptr;
}

static const char *check_words(struct told *told)
{
    static const char *const for_helper[] = {"不要开门", "来的人", "对不起", "请您确认"};
    static const char *const for_staff[] = {"口令", "答应居民", "按时办", "等居民"};
    int slip = told->walk.slips - 1;
    const char *own = walk_read(&told->walk, ON_PHONE, slip);
    const char *staffs = walk_read(&told->walk, ON_WEB, slip);
    for (size_t i = 0; i < sizeof for_helper / sizeof for_helper[0]; i++) {
        if (strstr(own, for_helper[i]) != nullptr) {
            return FORMAT("the helper reads %s", for_helper[i]);
        }
    }
    for (size_t i = 0; i < sizeof for_staff / sizeof for_staff[0]; i++) {
        if (strstr(staffs, for_staff[i]) != nullptr) {
            return FORMAT("staff read %s", for_staff[i]);
        }
    }
    return nullptr;
}

static void report(struct told *told, unsigned rule, const char *name, const char *wrong)
{
    if (wrong != nullptr && (told->broken & 1U << rule) == 0) {
        told->broken |= 1U << rule;
        check_fail("%s: %s; seed %lld: %s", name, wrong, (long long)told->seed, told->walk.history);
    }
}

/* ---- what the wisher and the helpers know ---- */

/* What one person knows of the wish. `is_closed` and `due_at` concern only the resident who made
 * the wish. */
struct knowledge {
    int replies;
    bool is_closed, is_withdrawn;
    instant visit_at, due_at;
    /* Since when there has been a reply, a result or its undoing that this person does not know of,
     * or 0. */
    instant since;
};

static struct knowledge read_truth(struct walk *walk, int slip)
{
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    bool is_open = request_is_open(view.status.state);
    struct knowledge truth = {.is_closed = slip == WISH && !is_open,
                              .is_withdrawn = view.status.state == REQUEST_WITHDRAWN,
                              .visit_at = is_open ? view.agreed_at : 0,
                              .due_at = slip == WISH ? view.due_at : 0};
    for (size_t i = 0; i < view.events_len; i++) {
        truth.replies += str_equal(view.events[i].kind, op_kind_word(OP_REPLY));
    }
    return truth;
}

static struct knowledge touch_page(struct walk *walk, int slip)
{
    struct phone *phone = &walk->phone;
    walk->pages[slip][ON_PHONE] = nullptr;
    phone->body = walk_read(walk, ON_PHONE, slip);
    if (phone_shows(phone, "value=\"seen\"")) {
        phone_send(phone, phone_find_form(phone, "value=\"seen\""), "");
    }
    walk->pages[slip][ON_PHONE] = nullptr;
    return read_truth(walk, slip);
}

static const char *check_row(struct told *told, const char *list, int slip, struct knowledge *known)
{
    const struct catalogue *catalogue = store_catalogue(told->walk.hub);
    const struct knowledge truth = read_truth(&told->walk, slip);
    bool has_row = strstr(list, FORMAT("data-ticket=\"%s\"", told->walk.tickets[slip])) != nullptr;
    bool has_words = known->replies < truth.replies || truth.is_closed != known->is_closed;
    bool has_other_visit = known->visit_at != truth.visit_at;
    if (!has_words) {
        known->since = 0;
    } else if (known->since == 0) {
        known->since = NOW;
    }
    day_number day = working_time_add_days(catalogue, catalogue_find_station(catalogue, "demo"),
                                           day_of_instant(known->since), 1);
    bool is_due = (has_other_visit && known->visit_at > NOW) ||
                  (has_words && NOW >= instant_of_day(day, second_of_instant(known->since)));
    if (is_due && !has_row && !truth.is_withdrawn) {
        return FORMAT("the news of slip %d is in no row", slip);
    }
    return has_row && !has_words && !has_other_visit && truth.due_at <= known->due_at
               ? FORMAT("the row of slip %d has no news", slip)
               : nullptr;
}

static int count_before(const char *page, const char *end, const char *text)
{
    int n = 0;
    for (const char *at = strstr(page, text); at != nullptr && at < end;
         at = strstr(at + 1, text)) {
        n++;
    }
    return n;
}

/* Checks that the wish's phone page shows each unread reply outside its collapsed section. Returns
 * a description of the fault, or NULL. A gift that was recorded, taken back and recorded again
 * leaves the same reply twice, and both must show. */
static const char *check_unread(struct walk *walk, const struct knowledge *known)
{
    struct ticket_view view = walk_read_slip(walk, walk->hub, WISH);
    const char *page = walk_read(walk, ON_PHONE, WISH), *fold = strstr(page, "<details");
    int replies = 0, gifts = 0;
    for (const struct ticket_event *one = view.events; one < view.events + view.events_len; one++) {
        if (!str_equal(one->kind, op_kind_word(OP_REPLY)) || ++replies <= known->replies) {
            continue;
        }
        bool is_gift = strstr(one->note, GIFT_TOLD) != nullptr;
        gifts += is_gift;
        if (count_before(page, fold, one->note) < (is_gift ? gifts : 1)) {
            return "the wisher's page folds it away";
        }
    }
    return nullptr;
}

static void check_knowledge(struct told *told, struct knowledge known[WALK_TICKETS_MAX])
{
    struct walk *walk = &told->walk;
    const char *list = walk_look(walk, "/tell");
    for (int slip = 0; slip < walk->slips; slip++) {
        report(told, 3, "the list has the news", check_row(told, list, slip, &known[slip]));
    }
    report(told, 4, "an unread reply stays unfolded", check_unread(walk, &known[WISH]));
    if (told_pick(told, 0, 3) == 0) {
        int slip = told_pick(told, 0, walk->slips - 1);
        walk->history = FORMAT("%s look:%d", walk->history, slip);
        known[slip] = touch_page(walk, slip);
    }
}

/* ---- a history ---- */

static void post_wish(struct told *told)
{
    struct walk *walk = &told->walk;
    const struct wall *wall = find_wall(walk);
    file(walk, wall->request, "");
    CHECK(walk_press(walk, &moves[TAKE], WISH));
    look(&walk->browser, FORMAT("/ledger/walls/%s/t.%s/words", wall->id, walk->tickets[WISH]));
    submit(&walk->browser, "value=\"posting.save\"", "part=posting.save&f.phrase=1");
    world_settle(&walk->home.world);
    CHECK(walk_press(walk, &moves[CLAIM], WISH));
}

/* Advances the clock: mostly until shortly after the neighbour's claim is due, and otherwise by a
 * random number of hours. */
static void wait_hours(struct told *told, const struct claim *claim)
{
    instant until = claim->due_at > NOW && told_pick(told, 0, 2) > 0
                        ? claim->due_at + 20 * MINUTE_S
                        : NOW + told_pick(told, 1, 40) * (instant)HOUR_S;
    told->walk.history =
        FORMAT("%s wait(%lld min)", told->walk.history, (long long)(until - NOW) / MINUTE_S);
    told_pass(told, until - NOW);
}

static void play(struct told *told)
{
    struct walk *walk = &told->walk;
    struct knowledge known[WALK_TICKETS_MAX] = {{0}};
    post_wish(told);
    known[WISH] = touch_page(walk, WISH);
    for (int made = 0, tries = 0; made < MOVES && tries < TRIES; tries++) {
        struct claim was = read_claim(walk);
        int kind = pick_kind(told);
        bool has_waited = kind == KINDS;
        if (has_waited) {
            wait_hours(told, &was);
        } else if (!walk_press(walk, &moves[kind], walk->slips - 1)) {
            continue;
        }
        struct claim is = read_claim(walk);
        report(told, 0, "a gift's arrival is told", check_gift(told, &was, &is));
        report(told, 1, "a claim lapses only if nothing came",
               has_waited ? check_lapse(told, &was, &is) : nullptr);
        report(told, 2, "a helper is no resident who waits", check_words(told));
        /* Staff agree the visit with the claimer on the phone, so she knows of it. */
        if (kind == AGREE) {
            known[walk->slips - 1].visit_at = is.agreed_at;
        }
        check_knowledge(told, known);
        made++;
    }
    /* The wish is closed, so that the next sequence's wish is the staff member's only one. */
    (void)walk_press(walk, &moves[DELIVER], WISH);
    for (int slip = 0; slip < walk->slips; slip++) {
        (void)touch_page(walk, slip);
    }
}

void told_wishes_play(struct told *told)
{
    static const struct walk_table table = {"", moves, .subject = OF_REQUESTS};
    struct walk *walk = &told->walk;
    const struct walk_table *usual = walk->table;
    arena_fini(&walk->phone.arena);
    walk->table = &table;
    walk->history = "";
    walk->slips = 0;
    told->broken = 0;
    told->is_offline = false;
    told->random = (uint64_t)told->seed * UINT64_C(0x9E3779B97F4A7C15);
    told_pass(told, told_pick(told, 1, 24) * (instant)HOUR_S);
    play(told);
    walk->table = usual;
}
