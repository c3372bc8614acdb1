/* A resident borrows a wheelchair. The test tries pairs of actions (moves) by her, the manager and
 * the content editor. */
#include "base/str.h"
#include "core/i18n/msg/lending.h"
#include "features/lending/loan_item.h"
#include "features/lending/loan_list.h"
#include "support/check.h"
#include "system/moves/walk.h"

#define FORMAT(...) arena_printf(&walk->phone.arena, __VA_ARGS__)
#define CHAIR "CHAIR0001"

constexpr int LONGER = 1;
constexpr int RETIRED = 2;
constexpr int CHAIRS = 4;
enum fate { OUT, LOST, BACK, BROKEN };

/* The test's own record of the loan. */
static struct record {
    enum fate fate;
    instant due_at;
} loan, before;
/* The address of the page that followed the manager's last action, which offers to undo it, and the
 * value of walk->steps at which that page is current. */
static struct {
    const char *address;
    int64_t step;
} receipt;

static const char *vary(struct walk *walk)
{
    if (walk->changes & RETIRED) {
        return "";
    }
    return FORMAT(
        ",[\"lendable\",\"chairs\",{\"id\":\"chairs\",\"station\":\"demo\",\"group\":\"chair\","
        "\"name\":\"轮椅\",\"lent\":\"scanned\",\"days\":%d,\"count\":%d,\"pause_after_days\":7,"
        "\"pause_days\":7,\"contact\":{\"phone\":\"required\",\"name\":\"none\"}}]",
        walk->changes & LONGER ? 9 : 1, CHAIRS);
}

static struct intent_answer scan(struct walk *walk, enum op_kind kind, const char *how)
{
    struct intent *intent = walk_make_intent(walk, kind, kind == OP_LEND ? 0 : -1);
    intent->thing = (struct loan_intent){.item = "chairs", .group = "chair", .code = CHAIR};
    str_copy(intent->thing.how, sizeof intent->thing.how, how);
    return walk_submit(walk, intent);
}

static void begin(struct walk *walk)
{
    struct intent_answer answer = scan(walk, OP_LEND, "");
    str_copy(walk->tickets[walk->slips++], TICKET_SIZE, answer.ticket);
    loan = (struct record){OUT, answer.verdict.due_at};
    receipt.step = -1;
    pass(&walk->home, 1000);
    world_settle(&walk->home.world);
}

static bool press_at_kiosk(struct walk *walk, const struct walk_move *move, int slip)
{
    if (loan.fate >= BACK) {
        return false;
    }
    (void)scan(walk, OP_RETURN, move->page);
    loan.fate = (enum fate)move->value;
    walk_expect_int(walk, slip, "the offline kiosk",
                    loan_item_read(walk->home.world.kiosks[0].store, "chair", CHAIR).is_out, false);
    return true;
}

/* Presses a button on the staff's lending page. The move's name is also its button's value. */
static bool press_at_desk(struct walk *walk, const struct walk_move *move, int slip)
{
    bool is_undo = str_equal(move->name, "undo");
    const char *mark = FORMAT("value=\"%s\"", move->name);
    if ((is_undo && receipt.step != walk->steps) ||
        strstr(walk_look(walk, is_undo ? receipt.address : "/shelf?code=" CHAIR), mark) ==
            nullptr) {
        return false;
    }
    submit(&walk->browser, mark, FORMAT("move=%s", move->name));
    follow(&walk->browser);
    if (is_undo) {
        loan = before;
        return true;
    }
    receipt.address = FORMAT("%s", walk->browser.address);
    receipt.step = walk->steps + 1;
    before = loan;
    loan.fate = (enum fate)move->value;
    if (str_equal(move->name, "extend")) {
        loan.due_at = loan_item_read(walk->hub, "chair", CHAIR).due_at;
        walk_expect_int(walk, slip, "a later due time", loan.due_at > before.due_at, true);
    }
    return true;
}

static const struct walk_move moves[] = {
    {"lost", .press = press_at_desk, .value = LOST},
    {"back", .press = press_at_desk, .value = BACK},
    {"extend", .press = press_at_desk, .value = OUT},
    {"undo", .press = press_at_desk},
    {"retire", .press = walk_change_content, .value = RETIRED},
    {"broken", .press = press_at_desk, .value = BROKEN},
    {"longer", .press = walk_change_content, .value = LONGER},
    {"wait", .press = walk_wait, .value = 2 * 24 * 60},
    {"forgive", .press = press_at_desk, .value = OUT},
    {"kiosk_back", .page = "", .press = press_at_kiosk, .value = BACK},
    {"kiosk_broken", .page = "broken", .press = press_at_kiosk, .value = BROKEN},
    {0},
};
static const char *const starts[] = {"", "wait", "lost", nullptr};

static void compare_store(struct walk *walk, int slip, struct store *store)
{
    struct loan_item item = loan_item_read(store, "chair", CHAIR);
    struct loan_row row = {};
    CHECK(loan_list_find(store, walk->tickets[slip], &row));
    walk_expect_int(walk, slip, "the loan's due time", row.due_at, loan.due_at);
    walk_expect_int(walk, slip, "the loan's return", row.returned_at != 0, loan.fate >= BACK);
    walk_expect_int(walk, slip, "the scanned item's due time", item.is_out ? item.due_at : 0,
                    loan.fate < BACK ? loan.due_at : 0);
    walk_expect_int(walk, slip, "the scanned item's damage", item.is_broken, loan.fate == BROKEN);
    if (!(walk->changes & RETIRED)) {
        walk_expect_int(walk, slip, "the stock", stock_left(store, "demo", "chair", CHAIRS),
                        CHAIRS - (loan.fate != BACK));
    }
}

static void compare(struct walk *walk, int slip)
{
    static const struct {
        const char *report, *words;
        enum msg item;
    } says[] = {[OUT] = {"lent", "还没还", MSG_SHELF_TAG_OUT},
                [LOST] = {"lost", "丢了", MSG_SHELF_TAG_LOST},
                [BACK] = {"returned", "已还", MSG_LOAN_DESK_FREE},
                [BROKEN] = {"returned", "已还", MSG_SHELF_TAG_BROKEN}};
    bool is_late = loan.fate == OUT && loan.due_at < walk->home.world.clock.wall;
    compare_store(walk, slip, walk->hub);
    compare_store(walk, slip, walk->home.world.kiosks[0].store);
    walk_expect(walk, slip, "report_loan",
                walk_select(walk, slip, "SELECT state FROM report_loan WHERE ticket = ?1"),
                says[loan.fate].report);
    walk_expect(walk, slip, "the resident's copy", walk_read_copy(walk, slip, "loan"),
                says[loan.fate].words);
    walk_expect_int(walk, slip, "the overdue loans",
                    strstr(walk_look(walk, "/shelf?view=late"), walk->tickets[slip]) != nullptr,
                    is_late);
    post(&walk->browser, "/search", "find=13800005670");
    follow(&walk->browser);
    walk_expect_in(walk, slip, "the search",
                   walk_find_element(walk, walk->browser.html, "li", walk->tickets[slip]),
                   is_late ? "逾期没还" : says[loan.fate].words);
    if (loan.fate < BACK || !(walk->changes & RETIRED)) {
        walk_expect_in(walk, slip, "the item's page",
                       walk_find_element(walk, walk_look(walk, "/shelf?code=" CHAIR), "h2", "轮椅"),
                       text_get(LANG_ZH, says[loan.fate].item));
    }
}

int main(int argc, char **argv)
{
    static const struct walk_table table = {"",      moves,     starts,    nullptr,     begin,
                                            compare, OF_OTHERS, .days = 1, .vary = vary};
    return walk_main(&table, argc, argv);
}
