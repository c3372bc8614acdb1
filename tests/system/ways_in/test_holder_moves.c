/* Each action on a booking (cancel, change the date and so on) is tried in each state, at the
 * kiosk, on a phone and at the desk. It must succeed in all three or in none, except for the listed
 * differences. */
#include <strings.h>

#include "base/str.h"
#include "features/tickets/description.h"
#include "support/check.h"
#include "system/ways_in/holder.h"

#define OF(move) (1U << HOLDER_##move)
#define CHANGES (OF(CANCEL) | OF(CHANGE_DATE) | OF(CHANGE_PARTY))
#define CHILDREN (OF(RENAME) | OF(RENAME_CHILDREN) | OF(NAME_COLLECTORS))
#define BY(way) (1U << WAY_##way)

enum stage {
    AHEAD,
    ENLARGED,
    WAITING,
    OFFERED,
    CANCELLED,
    CALLED_OFF,
    DUE,
    CHECKED_IN,
    LATE,
    OVER
};

static const struct state {
    const char *name, *programme;
    enum stage stage;
    unsigned moves;
} states[] = {
    {"booked", "barber", AHEAD, CHANGES | OF(CHANGE_TURN) | OF(RENAME)},
    {"waiting", "barber", WAITING, CHANGES | OF(RENAME)},
    {"offered a place", "barber", OFFERED, CHANGES | OF(ACCEPT) | OF(CHANGE_TURN) | OF(RENAME)},
    {"cancelled", "barber", CANCELLED, 0},
    {"called off", "barber", CALLED_OFF, OF(CHANGE_DATE)},
    {"about to begin", "barber", DUE, CHANGES | OF(CHANGE_TURN) | OF(RENAME) | OF(ARRIVE)},
    {"checked in early", "barber", CHECKED_IN, OF(CANCEL) | OF(RENAME)},
    {"marked absent", "talk", LATE, OF(ARRIVE)},
    {"over", "barber", OVER, 0},
    {"a child's", "care", AHEAD, CHANGES | CHILDREN},
    {"with an unnamed child", "care", ENLARGED, CHANGES | CHILDREN | OF(NAME_CHILD)},
    {"a child's, checked in", "care", CHECKED_IN, CHILDREN},
    {"a room's", "room", AHEAD, OF(CANCEL) | OF(CHANGE_DATE) | OF(CHANGE_HOURS) | OF(RENAME)},
};

/* An intended exception: in the places named by `ways` (kiosk, phone, desk), the action has the
 * opposite outcome from the one in the table of states. */
static const struct difference {
    enum holder_move move;
    unsigned ways;
    const char *programme; /* The programme concerned, or NULL for any. */
    bool succeeds;
    const char *reason;
} differences[] = {
    {HOLDER_ACCEPT, BY(DESK), nullptr, false,
     "staff note the answer on their list of people to tell"},
    {HOLDER_ARRIVE, BY(PHONE), nullptr, false, "a phone does not show that its holder has come"},
    {HOLDER_CHANGE_HOURS, BY(KIOSK) | BY(PHONE), nullptr, false,
     "only staff see a room's whole day"},
    {HOLDER_CHANGE_DATE, BY(PHONE), "room", false, "rooms are not booked on phones"},
    {HOLDER_NAME_CHILD, BY(DESK), nullptr, false,
     "the desk asks for the name with the larger party"},
    {HOLDER_NAME_COLLECTORS, BY(PHONE) | BY(DESK), nullptr, false,
     "a link can be forwarded, and a caller can be anybody"},
    {HOLDER_RENAME, BY(PHONE), "care", false, "the holder collects the child"},
    {HOLDER_RENAME, BY(KIOSK), "talk", true, "the scan first checks an absentee in"},
    {HOLDER_RENAME, BY(DESK), nullptr, true, "staff correct a record at any time"},
};
enum { DIFFERENCES = sizeof differences / sizeof differences[0] };

struct move_trial {
    const struct state *state;
    struct slip slip;
    int day;           /* The day of the booked session, counted from the test's first. */
    const char *other; /* The id of the session on the day after the booked one. */
    /* The value of count_moves when the booking had reached the state under test. */
    int64_t moves;
};

/* ---- reaching a state ---- */

/* Counts the accepted ops that changed the booking. Other kinds are left out, because opening a
 * staff page makes an op too. */
static int64_t count_moves(const struct move_trial *trial)
{
    return holder_read_int(
        &trial->slip,
        "(SELECT count(*) FROM op o WHERE o.ticket = b.ticket AND o.code = 'accepted'"
        " AND o.kind IN('cancel', 'accept', 'rebook', 'rename', 'entrust', 'contact', 'check_in'))");
}

static void press_at_desk(const struct slip *slip, const char *mark)
{
    (void)web_get(TEXT("/slip/%s", slip->number));
    (void)web_send(mark, "");
}

static const char *name_own_session(const struct move_trial *trial, int day)
{
    const char *programme = trial->state->programme;
    return TEXT("%s%s", name_session(programme, day), str_equal(programme, "room") ? ".1500" : "");
}

static int find_hour(enum stage stage)
{
    if (stage == OVER) {
        return 20;
    }
    if (stage == LATE) {
        return 15;
    }
    return stage >= DUE ? 16 : 10;
}

/* Makes a new booking, and brings it into the state trial->state. Each booking has three days of
 * its own, so that it does not affect the others. */
static void reach(struct move_trial *trial)
{
    enum stage stage = trial->state->stage;
    int day = trial->day += 3;
    const char *session = name_own_session(trial, day);
    struct slip rival = {};
    holder_set_time(day - 1, 10, 0);
    for (int i = 0; i < 2 && (stage == WAITING || stage == OFFERED); i++) {
        rival = holder_book_at_desk(session, 2, "");
    }
    rival = stage == LATE ? holder_book_at_desk(session, 1, "") : rival;
    trial->slip = holder_book_at_desk(session, 1, "");
    trial->other = name_own_session(trial, day + 1);
    if (stage == OFFERED || stage == CANCELLED) {
        press_at_desk(stage == OFFERED ? &rival : &trial->slip, "/counter/cancel");
    } else if (stage == ENLARGED) {
        holder_open_page(trial->slip.link);
        CHECK(holder_send("name=\"seats\"", "seats=2"));
    } else if (stage == CALLED_OFF) {
        (void)web_get(TEXT("/sessions/off/%s", session));
        (void)web_send("session_off", "why=0&note=Snow");
    }
    /* A booking counts as absent only if somebody else has checked in at the session. */
    if (stage == LATE) {
        holder_set_time(day, 14, 55);
        press_at_desk(&rival, "value=\"check_in\"");
    }
    holder_set_time(stage >= DUE ? day : day - 1, find_hour(stage), 45);
    if (stage == CHECKED_IN) {
        press_at_desk(&trial->slip, "value=\"check_in\"");
    }
    trial->moves = count_moves(trial);
}

/* ---- trying a move ---- */

static int find_other_party(const struct move_trial *trial)
{
    return trial->state->stage == ENLARGED ? 1 : 2;
}

static void name_at_kiosk(const struct move_trial *trial, const char *way, const char *names)
{
    if (try_to_go(way)) {
        go(TEXT("%s %s contact.agree submit", names, trial->slip.phone));
    }
}

static void try_at_kiosk(const struct move_trial *trial, enum holder_move move)
{
#define WRITE(name) "field.name " name " name.done"
    bool is_care = str_equal(trial->state->programme, "care");
    bool has_two = trial->state->stage == ENLARGED;
    come(trial->slip.qr);
    switch (move) {
    case HOLDER_CANCEL:
        (void)try_to_go(trial->state->stage == OFFERED ? "offer.no submit"
                                                       : "ticket.cancel submit");
        break;
    case HOLDER_ACCEPT:
        (void)try_to_go("offer.yes");
        break;
    case HOLDER_CHANGE_DATE:
        (void)try_to_go(TEXT("ticket.%s date.%s turn.any",
                             trial->state->stage == CALLED_OFF ? "others" : "date", trial->other));
        break;
    case HOLDER_CHANGE_TURN:
        (void)try_to_go("ticket.date turn.1830");
        break;
    case HOLDER_CHANGE_PARTY:
        (void)try_to_go(TEXT("ticket.party party.%d", find_other_party(trial)));
        break;
    case HOLDER_RENAME:
        name_at_kiosk(trial, is_care ? "ticket.named named.holder" : "ticket.rename",
                      WRITE("ZHAO"));
        break;
    case HOLDER_RENAME_CHILDREN:
        name_at_kiosk(trial, "ticket.named named.children",
                      has_two ? "MIMI children.next NANA children.next" : WRITE("MIMI"));
        break;
    case HOLDER_NAME_CHILD:
        name_at_kiosk(trial, "ticket.named named.child", WRITE("NANA"));
        break;
    case HOLDER_NAME_COLLECTORS:
        name_at_kiosk(trial, "ticket.named named.adult", WRITE("SUN"));
        break;
    case HOLDER_ARRIVE:
        (void)try_to_go("ticket.arrive");
        break;
    default:
        break;
    }
}

/* Returns the HTML attributes by which a button or hidden field with this name and value is
 * found. */
static const char *mark(const char *name, const char *value)
{
    return TEXT("name=\"%s\" value=\"%s\"", name, value);
}

static void press_on_phone(const char *name, const char *value, const char *more)
{
    (void)holder_send(mark(name, value), TEXT("%s=%s&%s", name, value, more));
}

static void try_on_phone(const struct move_trial *trial, enum holder_move move)
{
    static const char *const words[HOLDER_MOVE_COUNT] = {[HOLDER_CANCEL] = "cancel",
                                                         [HOLDER_ACCEPT] = "accept",
                                                         [HOLDER_ARRIVE] = "check_in",
                                                         [HOLDER_RENAME] = "holder",
                                                         [HOLDER_RENAME_CHILDREN] = "children",
                                                         [HOLDER_NAME_CHILD] = "child",
                                                         [HOLDER_NAME_COLLECTORS] = "adult"};
    holder_open_page(trial->slip.link);
    CHECK_INT(phone.status, 200);
    if (move == HOLDER_CHANGE_DATE) {
        const char *timed = TEXT("name=\"session\" value=\"%s@", trial->other);
        const char *at = strstr(phone.body, timed);
        press_on_phone("session",
                       at != nullptr
                           ? TEXT("%s@%lld", trial->other, strtoll(at + strlen(timed), nullptr, 10))
                           : trial->other,
                       "");
    } else if (move == HOLDER_CHANGE_TURN) {
        press_on_phone("turn", TEXT("%lld", (long long)holder_find_time(trial->day, 18, 30)), "");
    } else if (move == HOLDER_CHANGE_HOURS) {
        press_on_phone("ends_at", TEXT("%lld", (long long)holder_find_time(trial->day, 17, 0)), "");
    } else if (move == HOLDER_CHANGE_PARTY) {
        press_on_phone("seats", TEXT("%d", find_other_party(trial)), "");
    } else if (move == HOLDER_CANCEL || move == HOLDER_ACCEPT || move == HOLDER_ARRIVE) {
        press_on_phone("move", words[move], "");
    } else {
        press_on_phone("who", words[move],
                       TEXT("phone=%s&name.1=%s&name.2=NANA", trial->slip.phone,
                            move == HOLDER_RENAME ? "ZHAO" : "MIMI"));
    }
}

static void try_at_desk(const struct move_trial *trial, enum holder_move move)
{
    const char *marks[HOLDER_MOVE_COUNT] = {
        [HOLDER_CANCEL] = "/counter/cancel",
        [HOLDER_ACCEPT] = "value=\"accept\"",
        [HOLDER_CHANGE_DATE] = mark("session", trial->other),
        [HOLDER_CHANGE_TURN] =
            mark("turn_at", TEXT("%lld", (long long)holder_find_time(trial->day, 18, 30))),
        [HOLDER_CHANGE_HOURS] =
            mark("ends_at", TEXT("%lld", (long long)holder_find_time(trial->day, 17, 0))),
        [HOLDER_CHANGE_PARTY] = mark("seats", TEXT("%d", find_other_party(trial))),
        [HOLDER_NAME_CHILD] = mark("who", "child"),
        [HOLDER_NAME_COLLECTORS] = mark("who", "adult"),
        [HOLDER_ARRIVE] = "value=\"check_in\""};
    const char *details = TEXT("/ledger/contact/%s", trial->slip.number);
    const char *page = web_get(TEXT("/slip/%s", trial->slip.number));
    if (marks[move] != nullptr && HAS(page, marks[move])) {
        (void)web_send(marks[move], move == HOLDER_CHANGE_PARTY ? "child.2=NANA" : "");
    } else if (marks[move] == nullptr && HAS(page, details) &&
               HAS(web_get(details), move == HOLDER_RENAME ? "f.name" : "f.child_1")) {
        (void)web_send("contact.save",
                       TEXT("part=contact.save&f.phone=%s&%s", trial->slip.phone,
                            move == HOLDER_RENAME ? "f.name=ZHAO&f.child_1=Lele&f.child_2=NANA"
                                                  : "f.name=Wang&f.child_1=MIMI&f.child_2=NANA"));
    }
}

static bool has_happened(const struct move_trial *trial, enum holder_move move)
{
    const char *named = TEXT("(SELECT count(*) FROM named n JOIN ticket t ON t.lead = n.lead"
                             " WHERE t.number = ?1 AND is_child = %d)",
                             move == HOLDER_NAME_CHILD);
    const char *const signs[HOLDER_MOVE_COUNT] = {
        [HOLDER_CANCEL] = "state = 'cancelled'",
        [HOLDER_ACCEPT] = "state = 'booked' AND answer_by = 0",
        [HOLDER_CHANGE_DATE] = TEXT("state = 'booked' AND session = '%s'", trial->other),
        [HOLDER_CHANGE_TURN] = "turn_s = 5400",
        [HOLDER_CHANGE_HOURS] = "ends_at - starts_at = 7200",
        [HOLDER_CHANGE_PARTY] = TEXT("seats = %d", find_other_party(trial)),
        [HOLDER_NAME_CHILD] = named,
        [HOLDER_NAME_COLLECTORS] = named,
        [HOLDER_ARRIVE] = "state = 'checked_in'"};
    if (count_moves(trial) == trial->moves) {
        return false;
    }
    if (move == HOLDER_RENAME) {
        return strcasecmp(holder_read_detail(&trial->slip, "name"), "ZHAO") == 0;
    }
    if (move == HOLDER_RENAME_CHILDREN) {
        return strncasecmp(holder_read_detail(&trial->slip, "children"), "MIMI", 4) == 0;
    }
    return holder_read_int(&trial->slip, signs[move]) == 1;
}

static bool is_expected(const struct state *state, enum holder_move move, enum way_in way,
                        bool is_used[DIFFERENCES])
{
    bool succeeds = (state->moves & 1U << move) != 0;
    for (size_t i = 0; i < DIFFERENCES; i++) {
        const struct difference *one = &differences[i];
        if (one->move == move && (one->ways & 1U << way) != 0 && one->succeeds != succeeds &&
            (one->programme == nullptr || str_equal(one->programme, state->programme))) {
            is_used[i] = true;
            return one->succeeds;
        }
    }
    return succeeds;
}

int main(void)
{
    static const char *const way_names[] = {
        [WAY_KIOSK] = "the kiosk", [WAY_PHONE] = "the phone", [WAY_DESK] = "the desk"};
    static void (*const ways[])(const struct move_trial *, enum holder_move) = {
        [WAY_KIOSK] = try_at_kiosk, [WAY_PHONE] = try_on_phone, [WAY_DESK] = try_at_desk};
    struct move_trial trial = {};
    bool is_used[DIFFERENCES] = {};
    holder_open();
    world_publish_changed(&world, WAYS_CONTENT, "series", "talk",
                          "{\"contact\":{\"name\":\"full\"}}");
    for (size_t i = 0; i < sizeof states / sizeof states[0]; i++) {
        trial.state = &states[i];
        reach(&trial);
        for (unsigned n = 0; n < 3 * HOLDER_MOVE_COUNT; n++) {
            enum holder_move move = (enum holder_move)(n / 3);
            enum way_in way = (enum way_in)(n % 3);
            if (count_moves(&trial) != trial.moves) {
                reach(&trial);
            }
            ways[way](&trial, move);
            bool succeeds = has_happened(&trial, move);
            if (succeeds != is_expected(trial.state, move, way, is_used)) {
                check_fail("%s: move %d %s by %s", trial.state->name, (int)move,
                           succeeds ? "succeeds" : "fails", way_names[way]);
            }
        }
    }
    for (size_t i = 0; i < DIFFERENCES; i++) {
        if (!is_used[i]) {
            check_fail("it makes no difference that %s", differences[i].reason);
        }
    }
    return holder_close();
}
