/* Tries every pair of actions (moves) on a public board's posting and on an offer of help, from
 * several initial states. A reference model is told only which moves were accepted, and says what
 * the board, the lists and the figures must show. Without --all, every seventh pair is tried. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/matching/need.h"
#include "features/wall/street.h"
#include "support/check.h"

enum fate { UNFILED, OPEN, DONE, REFUSED, WITHDRAWN };
/* The parties of a test. OWN is the person who wishes or gives, FIRST is the claimer or the first
 * family, and SECOND is the second family. */
enum { OWN, FIRST, SECOND, PARTIES };

struct model {
    /* `subject` names the wall or the giver's form, and `id` names the posting or the offer. */
    const char *subject, *id;
    const char *tickets[PARTIES];
    enum fate fates[PARTIES];
    bool is_claimed, has_begun, is_fulfilled, is_down, owes_call, has_closed_claim;
    int64_t supporters;
    bool is_offered, is_partners, has_order[PARTIES];
};

static const struct move {
    char letter;
    enum op_kind kind;
    int party;
    const char *members; /* The op's JSON members. If NULL, the op is on the request of `party`. */
} moves[] = {
    {'t', OP_TAKE, OWN, nullptr},
    {'d', OP_DONE, OWN, nullptr},
    {'f', OP_REFUSE, OWN, nullptr},
    {'w', OP_WITHDRAW, OWN, nullptr},
    {'o', OP_REOPEN, OWN, nullptr},
    {'r', OP_REDO, OWN, nullptr},
    {'k', OP_CONFIRM, OWN, nullptr},
    {'T', OP_TAKE, FIRST, nullptr},
    {'D', OP_DONE, FIRST, nullptr},
    {'F', OP_REFUSE, FIRST, nullptr},
    {'W', OP_WITHDRAW, FIRST, nullptr},
    {'O', OP_REOPEN, FIRST, nullptr},
    {'c', OP_FILE, FIRST, ""},
    {'s', OP_POSTING_BACK, OWN, ""},
    {'b', OP_POSTING_STEP, OWN, ",'step':'b'"},
    {'B', OP_POSTING_STEP, OWN, ",'step':'b','undo':1"},
    {'l', OP_POSTING_STEP, OWN, ",'step':'c'"},
    {'L', OP_POSTING_STEP, OWN, ",'step':'c','undo':1"},
    {'x', OP_POSTING_REMOVE, OWN, ",'zh':'" REPLY "'"},
    {'e', OP_OFFER_ENTER, OWN, ""},
    {'p', OP_OFFER_ENTER, OWN, ",'partner':'firm'"},
    {'E', OP_OFFER_END, OWN, ""},
    {'1', OP_NEED_ORDER, FIRST, ""},
    {'2', OP_NEED_ORDER, SECOND, ""},
    {'0', OP_NEED_RECALL, FIRST, nullptr},
};

#define ON_WISHES "tdfworkDFWOcBlLx"
#define ON_WORKS "tdfworksbBlLx"
#define ON_OFFERS "tdfwrDFWOepE120"
static const struct beginning {
    const char *subject, *first, *letters;
} beginnings[] = {
    {"wishes", "", ON_WISHES},     {"wishes", "cT", ON_WISHES}, {"wishes", "cl", ON_WISHES},
    {"wishes", "cdot", ON_WISHES}, {"works", "", ON_WORKS},     {"works", "b", ON_WORKS},
    {"works", "bl", ON_WORKS},     {"barber", "", ON_OFFERS},   {"barber", "d1", ON_OFFERS},
    {"donate", "e", ON_OFFERS},    {"donate", "d1", ON_OFFERS}, {"donate", "d1F2", ON_OFFERS},
    {"donate", "e1rt", ON_OFFERS}, {"donate", "p", ON_OFFERS},
};

static bool is_wall(const struct model *m)
{
    return str_equal(m->subject, "wishes") || str_equal(m->subject, "works");
}

/* ---- the model ---- */

static void change_fate(struct model *m, int party, enum fate from, enum fate to)
{
    m->fates[party] = m->fates[party] == from ? to : m->fates[party];
}

static void expect_on_wall(struct model *m, char letter)
{
    if (strchr("dl", letter) != nullptr && !m->is_down && !m->is_fulfilled) {
        m->is_fulfilled = true;
        m->has_closed_claim = m->fates[FIRST] == OPEN;
        change_fate(m, OWN, OPEN, DONE);
        change_fate(m, FIRST, OPEN, DONE);
    } else if (strchr("orL", letter) != nullptr && !m->is_down) {
        m->is_fulfilled = false;
        change_fate(m, OWN, DONE, OPEN);
        change_fate(m, FIRST, DONE, m->has_closed_claim ? OPEN : DONE);
    } else if (!m->is_down &&
               (strchr("fx", letter) != nullptr || (letter == 'w' && !m->has_begun))) {
        m->is_down = true;
        m->owes_call = m->fates[FIRST] == OPEN;
        change_fate(m, OWN, OPEN, REFUSED);
        change_fate(m, FIRST, OPEN, REFUSED);
    } else if (strchr("BFW", letter) != nullptr) {
        m->is_claimed = m->has_begun = false;
        change_fate(m, FIRST, OPEN, REFUSED);
    }
    m->is_claimed |= letter == 'c';
    m->has_begun |= letter == 'b';
    m->supporters += letter == 's';
}

/* Returns whether the offer should be listed. The donation is a single wheelchair, which can be
 * given once, while the barber's offer never runs out. */
static bool is_listed(const struct model *m)
{
    int given = 0;
    for (int party = FIRST; party < PARTIES && str_equal(m->subject, "donate"); party++) {
        given += m->has_order[party] && m->fates[party] < REFUSED;
    }
    CHECK(given <= 1);
    return m->is_offered && given == 0;
}

static void expect(struct model *m, const struct move *move)
{
    enum fate *fate = &m->fates[move->party], was = *fate;
    if (strchr("dDep", move->letter) != nullptr) {
        *fate = DONE;
    } else if (move->kind == OP_REFUSE) {
        *fate = REFUSED;
    } else if (move->kind == OP_WITHDRAW) {
        *fate = WITHDRAWN;
    } else if (strchr("oOrc", move->letter) != nullptr) {
        *fate = OPEN;
    }
    if (is_wall(m)) {
        expect_on_wall(m, move->letter);
    } else if (move->party == OWN) {
        m->is_offered = *fate == DONE && move->kind != OP_OFFER_END;
        if (move->kind == OP_OFFER_ENTER) {
            m->is_partners = move->letter == 'p';
        }
    } else if (strchr("120", move->letter) != nullptr ||
               (was == REFUSED && str_equal(m->subject, "donate"))) {
        m->has_order[move->party] = move->kind == OP_NEED_ORDER;
    }
}

/* ---- the hub ---- */

/* Returns a unique name for the offer. The count of tickets makes it unique, because each pair of
 * moves files new requests. */
static const char *name_offer(struct street *s)
{
    return TEXT("Gift%dx", (int)s->tickets);
}

static const char *write_members(struct street *s, const struct model *m, const struct move *move)
{
    const char *ticket = m->tickets[move->party];
    const char *sort = str_equal(m->subject, "barber") ? "skill" : "resource";
    if (is_wall(m)) {
        return TEXT("'posting':'%s'%s", m->id, move->members);
    }
    if (move->kind == OP_OFFER_END) {
        return TEXT("'op':'%s'", m->id);
    }
    if (move->kind == OP_NEED_ORDER) {
        return TEXT("'ticket':'%s','offer':'%s'", ticket, m->id);
    }
    return TEXT("'ticket':'%s','station':'demo','sort':'%s','what':'%s','kinds':'aid'%s", ticket,
                sort, name_offer(s), move->members);
}

static bool submit(struct street *s, struct model *m, const struct move *move)
{
    const char *ticket = m->tickets[move->party];
    if (move->members == nullptr) {
        return street_move(s, move->kind, ticket);
    }
    if (move->kind == OP_FILE) {
        const char *claim = street_file(s, "claim", TEXT(",'posting':'%s'", m->id));
        CHECK_INT(claim != nullptr, !m->is_down && !m->is_fulfilled && !m->is_claimed);
        m->tickets[FIRST] = claim != nullptr ? claim : ticket;
        return claim != nullptr;
    }
    bool is_accepted = street_do(s, move->kind, write_members(s, m, move));
    if (move->kind == OP_POSTING_BACK) {
        CHECK_INT(is_accepted, !m->is_down && !m->is_fulfilled);
    } else if (move->kind == OP_NEED_ORDER) {
        CHECK_INT(is_accepted,
                  is_listed(m) && m->fates[move->party] == OPEN && !m->has_order[move->party]);
    }
    return is_accepted;
}

static bool play(struct street *s, struct model *m, char letter)
{
    const struct move *move = moves;
    while (move->letter != letter) {
        move++;
    }
    if (!submit(s, m, move)) {
        return false;
    }
    expect(m, move);
    if (!is_wall(m) &&
        db_int(s->store->db, 0, "SELECT 1 FROM offer WHERE id = ?1", "s", s->op) != 0) {
        m->id = s->op;
    }
    return true;
}

static struct model begin(struct street *s, const struct beginning *beginning)
{
    struct model m = {.subject = beginning->subject, .fates = {OPEN}};
    m.tickets[OWN] = street_file_taken(s, is_wall(&m) ? "wish" : m.subject, ",'fields':{'n':1}");
    m.id = is_wall(&m) ? street_post(s, m.subject, m.tickets[OWN]) : s->op;
    for (int party = FIRST; !is_wall(&m) && party < PARTIES; party++) {
        m.tickets[party] = street_file_taken(s, "need", "");
        m.fates[party] = OPEN;
    }
    for (const char *letter = beginning->first; *letter != '\0'; letter++) {
        CHECK(play(s, &m, *letter));
    }
    return m;
}

/* ---- comparing ---- */

/* The totals over all pairs of moves so far. They reveal a move that touches the records of an
 * earlier pair. */
struct totals {
    int64_t fates[WITHDRAWN + 1], posted, fulfilled, offers, needs, ordered;
};

static void compare_wall(struct street *s, const struct model *m, struct totals *sum)
{
    const struct posting *shown = street_find(s, m->subject, m->id);
    const char *path = TEXT("walls/%s/%s", m->subject, m->id);
    CHECK_INT(shown == nullptr, m->is_down);
    if (shown != nullptr) {
        const struct wall *wall = catalogue_find_wall(store_catalogue(s->store), m->subject);
        CHECK_INT(shown->ended_at != 0, m->is_fulfilled);
        CHECK_INT(posting_reached(shown, wall),
                  m->is_fulfilled ? 2 : m->is_claimed || m->has_begun);
        CHECK_STR(shown->claim, m->is_claimed ? m->tickets[FIRST] : "");
        CHECK_INT(shown->claim_until != 0, m->fates[FIRST] == OPEN);
        CHECK(shown->claim_until <= s->world.clock.wall + 2 * (instant)DAY_S);
        CHECK_INT(shown->supporters, m->supporters);
    }
    CHECK_INT(street_shows(s, path, "posting.called"), m->owes_call);
    CHECK(!street_shows(s, path, REPLY) && !street_shows(s, path, "differs"));
    sum->posted += !m->is_down;
    sum->fulfilled += !m->is_down && m->is_fulfilled;
    CHECK_INT(street_count(s, MEASURE_POSTED, nullptr), sum->posted);
    CHECK_INT(street_count(s, MEASURE_FULFILLED, nullptr), sum->fulfilled);
}

static void compare_lists(struct street *s, const struct model *m, struct totals *sum)
{
    struct need_reader reader = {s->store, store_catalogue(s->store), "demo", &s->arena};
    bool is_skill = str_equal(m->subject, "barber");
    for (int party = FIRST; party < PARTIES; party++) {
        CHECK_INT(need_taker(&reader, m->tickets[party])[0] != '\0', m->has_order[party]);
        sum->needs += m->fates[party] == OPEN;
        sum->ordered += m->has_order[party];
    }
    sum->offers += is_listed(m);
    CHECK_INT(street_shows(s, "matching/list/skill", m->id), is_listed(m) && is_skill);
    CHECK_INT(street_shows(s, "matching/list/resource", m->id), is_listed(m) && !is_skill);
    CHECK_INT(street_shows(s, "matching/list/partners", name_offer(s)),
              is_listed(m) && m->is_partners);
    CHECK_INT(street_shows(s, "matching/delivery/settled", m->tickets[FIRST]),
              m->fates[FIRST] != OPEN);
    CHECK_INT(need_list_open(&reader).len, sum->needs);
    CHECK_INT(need_list_handed_in(&reader, s->world.clock.wall).len, sum->fates[OPEN] - sum->needs);
    CHECK_INT(street_count(s, MEASURE_OFFERS, nullptr), sum->offers);
    CHECK_INT(street_count(s, MEASURE_ORDERED, nullptr), sum->ordered);
}

static void compare(struct street *s, const struct model *m, struct totals *sum)
{
    static const char *const states[] = {"", "filed taken", "done confirmed", "refused",
                                         "withdrawn"};
    for (int party = OWN; party < PARTIES && m->tickets[party] != nullptr; party++) {
        const char *state = world_state(s->store, m->tickets[party]);
        CHECK(state[0] != '\0' && strstr(states[m->fates[party]], state) != nullptr);
        sum->fates[m->fates[party]] += party == OWN || !is_wall(m);
    }
    (is_wall(m) ? compare_wall : compare_lists)(s, m, sum);
    CHECK_INT(street_count(s, MEASURE_OPEN, nullptr), sum->fates[OPEN]);
    CHECK_INT(street_count(s, MEASURE_SETTLED, nullptr), sum->fates[DONE]);
    CHECK_INT(street_count(s, MEASURE_REFUSED, nullptr), sum->fates[REFUSED]);
}

static int walk(struct street *s, const struct beginning *beginning, size_t stride)
{
    const char *letters = beginning->letters;
    struct totals sum = {};
    int pairs = 0;
    street_start(s);
    for (size_t i = 0; i < strlen(letters); i++) {
        bool is_possible = true;
        for (size_t k = i % stride; is_possible && k < strlen(letters); k += stride) {
            int failures = check_failures;
            struct model m = begin(s, beginning);
            is_possible = play(s, &m, letters[i]);
            if (is_possible) {
                (void)play(s, &m, letters[k]);
                pairs++;
            }
            compare(s, &m, &sum);
            if (check_failures > failures) {
                printf("%s: %s, then %c%c\n", m.subject, beginning->first, letters[i], letters[k]);
                street_stop(s);
                return pairs;
            }
        }
    }
    street_stop(s);
    return pairs;
}

int main(int argc, char **argv)
{
    static struct street street;
    int all = 0;
    for (size_t i = 0; i < sizeof beginnings / sizeof beginnings[0]; i++) {
        int pairs = walk(&street, &beginnings[i], argc > 1 && str_equal(argv[1], "--all") ? 1 : 7);
        CHECK(pairs >= 6);
        all += pairs;
    }
    printf("%d pairs\n", all);
    return check_done();
}
