/* Tests the buttons that change the state of a wish, a small work, a donation and a neighbour's
 * offer to fulfil a wish, on the pages of the public boards. tests/features/wall/test_pairs.c
 * checks the statistics and lists after such actions. */
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "features/wall/posting.h"
#include "hub/web/requests/job_parts.h"
#include "support/check.h"
#include "system/moves/walk.h"

#define FORMAT(...) arena_printf(&walk->phone.arena, __VA_ARGS__)

enum { WISH, WORK, GIFT, CLAIM };

/* clang-format off */
#define ROW(kind, id, more) \
    ",[\"" kind "\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"N\"" more "}]"
#define FORM(id) ROW("request", id, \
    ",\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":99}}]")
#define WALL(id, more) ROW("wall", id, ",\"page\":\"p\",\"request\":\"wish\"," more ",\"steps\":[" \
    "{\"id\":\"a\",\"name\":\"A\"},{\"id\":\"b\",\"name\":\"B\"},{\"id\":\"c\",\"name\":\"C\"}]")
static const char content[] =
    FORM("wish") FORM("claim") FORM("gift") ROW("partner", "estate", "")
    ROW("page", "p", ",\"icon\":\"heart\",\"sections\":[]")
    WALL("wishes", "\"neighbours\":\"claim\",\"answers\":\"claim\"")
    WALL("works", "\"neighbours\":\"support\"")
    ROW("matching", "m", ",\"page\":\"p\",\"days\":9,\"forms\":[{\"request\":\"gift\"}]");
/* clang-format on */

/* Presses a button on the staff page of the ticket's entry on a public board. move->page is the end
 * of the form's path, and move->fields the button's value. */
static bool press_on_wall(struct walk *walk, const struct walk_move *move, int slip)
{
    struct posting posting;
    if (!posting_find_latest(walk->hub, walk->tickets[slip], &walk->phone.arena, &posting) ||
        posting.is_removed) {
        return false;
    }
    const char *mark = FORMAT("value=\"%s\"", move->fields);
    look(&walk->browser, FORMAT("/ledger/walls/%s/%s/%s", posting.wall, posting.id, move->page));
    if (strstr(walk->browser.html, mark) == nullptr) {
        return false;
    }
    submit(&walk->browser, mark,
           FORMAT("part=%s&f.phrase=write&f.words=public&f.day=0", move->fields));
    return true;
}

#define ON_WALL(path, button) .page = (path), .fields = (button), .press = press_on_wall
static const struct walk_move moves[] = {
    {"take", ON_WEB, .kind = OP_TAKE},
    {"accept", ON_JOB_PAGE, OP_JOB_ACCEPT, .fields = "until=*"},
    {"finish", ON_JOB_PAGE, OP_JOB_FINISH, .fields = "note=#"},
    {"confirm", ON_PHONE, .kind = OP_CONFIRM},
    {"reopen", ON_PHONE, OP_REOPEN, .fields = "why=4"},
    {"withdraw", ON_KIOSK, .kind = OP_WITHDRAW},
    {"done", ON_STAFF_KIOSK, OP_DONE, .fields = "note=#"},
    {"refuse", ON_WEB, OP_REFUSE, .fields = "why=0&note=#"},
    {"redo", ON_WEB, OP_REDO, .fields = "why=0&note=#"},
    {"job", ON_WEB, OP_TRANSFER, "to=" REQUEST_TO_PARTY "estate&words=#", .reader = ON_JOB_PAGE},
    {"step", ON_WALL("step.b", "posting.save")},
    {"undo_step", ON_WALL("step.b", "posting.undo")},
    {"deliver", ON_WALL("step.c", "posting.save")},
    {"undo_delivery", ON_WALL("step.c", "posting.undo")},
    {"remove", ON_WALL("remove", "posting.save")},
    {0},
};
static const char *const starts[] = {"job:1 accept:1 finish:1 job:2 accept:2 finish:2 confirm:2",
                                     "deliver done:1 done:2", "deliver undo_delivery step:1",
                                     nullptr};

static void begin(struct walk *walk)
{
    struct posting posting = {.id = ""};
    for (int slip = WISH; slip <= GIFT; slip++) {
        walk_file(walk, slip == GIFT ? "gift" : "wish", "");
        CHECK(walk_press(walk, &moves[0], slip));
        if (slip != GIFT) {
            look(&walk->browser, FORMAT("/ledger/walls/%s/t.%s/words",
                                        slip == WISH ? "wishes" : "works", walk->tickets[slip]));
            submit(&walk->browser, "value=\"posting.save\"", "part=posting.save&f.words=lamp");
        }
    }
    CHECK(posting_of_source(walk->hub, walk->tickets[WISH], &walk->phone.arena, &posting));
    walk_file(walk, "claim", posting.id);
    walk->history = "";
}

static void compare(struct walk *walk, int slip)
{
    static const struct {
        const char *fault, *sql;
    } rules[] = {
#define OF(role)                                                                                   \
    "SELECT 1 FROM posting p JOIN request r ON r.ticket = p." role " WHERE r.ticket = ?1 AND "
        {"a posting contradicts its request",
         OF("source") "p.is_removed = 0 AND r.state <> 'withdrawn' AND (r.state = 'refused' OR (p.ended_at = 0) <> (r.closed_at IS NULL))"},
        {"the wall shows a reply",
         OF("source") "(p.said LIKE '%typed%' OR p.said LIKE '%sealed%')"},
        {"a claim outlasts its wish", OF("claim") "p.ended_at <> 0 AND r.closed_at IS NULL"},
        {"an ended claim holds a wish", OF("claim") "p.is_removed = 0 AND " REQUEST_IS_GIVEN_UP},
        {"an offer contradicts its request",
         "SELECT 1 FROM request r WHERE r.ticket = ?1 AND r.kind = 'gift' AND CAST(" REQUEST_IS_COMPLETED
         " AS INTEGER) <> (SELECT count(*) FROM offer WHERE ticket = ?1 AND is_ended = 0)"},
    };
    struct store *const stores[] = {walk->hub, walk->home.world.kiosks[0].store};
    for (size_t i = 0; i < 2 * (sizeof rules / sizeof rules[0]); i++) {
        if (db_int(store_db(stores[i % 2]), 0, rules[i / 2].sql, "s", walk->tickets[slip]) != 0) {
            walk_fail(walk, slip, i % 2 == 0 ? "at the hub" : "at the kiosk", rules[i / 2].fault);
        }
    }
}

int main(int argc, char **argv)
{
    static const struct walk_table table = {content, moves,   starts,    nullptr,
                                            begin,   compare, .days = 1, .urgency = "一般"};
    return walk_main(&table, argc, argv);
}
