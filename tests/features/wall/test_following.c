/* Tests postings on public boards and offers of help over time, their staff pages, and the records
 * that an earlier release has left. */
#include "core/store/internal.h"
#include "features/wall/street.h"
#include "support/check.h"

static instant read_due(struct street *s, const char *ticket)
{
    return db_int(s->store->db, -1, "SELECT due_at FROM request WHERE ticket = ?1", "s", ticket);
}

static void pass_days(struct street *s, int days)
{
    s->world.clock.wall += days * (instant)DAY_S;
    world_hub_time(&s->world);
}

static void step(struct street *s, const char *id, const char *more)
{
    CHECK(street_do(s, OP_POSTING_STEP, TEXT("'posting':'%s',%s", id, more)));
}

static void test_a_mistaken_delivery(struct street *s)
{
    const char *wish = street_file_taken(s, "wish", ""), *id = street_post(s, "wishes", wish);
    const char *claim = street_file(s, "claim", TEXT(",'posting':'%s'", id));
    instant wish_due = read_due(s, wish), claim_due = read_due(s, claim);
    step(s, id, "'step':'c'");
    CHECK_INT(street_count(s, MEASURE_SETTLED, nullptr), 1);
    CHECK_INT(street_count(s, MEASURE_SETTLED, "claim"), 1);
    pass_days(s, 1);
    step(s, id, "'step':'c','undo':1");
    CHECK(read_due(s, wish) == wish_due && read_due(s, claim) == claim_due);
    CHECK_STR(world_state(s->store, wish), "taken");
    CHECK_STR(world_state(s->store, claim), "filed");
    CHECK_INT(
        world_int(s->store, "SELECT count(*) FROM ticket_event WHERE kind IN('reopen', 'done')"),
        0);

    /* The neighbour's claim is already overdue when the resident with the wish says that nobody
     * came. */
    step(s, id, "'step':'c'");
    pass_days(s, 2);
    CHECK(street_move(s, OP_REOPEN, wish));
    CHECK_INT(read_due(s, claim), s->world.clock.wall + DAY_S);
    CHECK(street_move(s, OP_TAKE, wish));
    CHECK(read_due(s, wish) > wish_due);
    pass_days(s, 2);
    CHECK_INT(street_count(s, MEASURE_LATE, "claim"), 1);
    CHECK_INT(street_count(s, MEASURE_DUE, nullptr), 0);
    pass_days(s, 3); /* The claim lapses a working day after it was due. */
    CHECK_STR(world_state(s->store, claim), "refused");

    CHECK(street_file(s, "claim", TEXT(",'posting':'%s'", id)) != nullptr);
    CHECK(street_move(s, OP_WITHDRAW, wish));
    CHECK(street_reminds(s, "claim is off"));
    CHECK(street_shows(s, TEXT("walls/wishes/%s", id), "posting.called"));
    CHECK(!street_do(s, OP_POSTING_CHANGE, TEXT("'posting':'%s','what':'outcome','zh':'W'", id)));
    CHECK(street_do(s, OP_POSTING_CHANGE, TEXT("'posting':'%s','what':'call'", id)));
    CHECK(!street_reminds(s, "claim is off"));
    CHECK(!street_shows(s, TEXT("walls/wishes/%s", id), "posting.called"));
}

static void test_a_mistaken_posting(struct street *s)
{
    const char *wish = street_file_taken(s, "wish", "");
    for (int round = 0; round < 2; round++) {
        s->is_release = round == 1;
        const char *id = street_post(s, "wishes", wish);
        const char *claim = street_file(s, "claim", TEXT(",'posting':'%s'", id));
        CHECK(street_do(s, OP_POSTING_REMOVE, TEXT("'posting':'%s','zh':'贴错了'", id)));
        CHECK(street_find(s, "wishes", id) == nullptr);
        CHECK_STR(world_state(s->store, claim), "refused");
        CHECK_STR(world_state(s->store, wish), s->is_release ? "refused" : "taken");
        CHECK_INT(street_shows(s, "walls/wishes", wish), !s->is_release);
    }
}

static void test_the_public_sentence(struct street *s)
{
    const char *work = street_file_taken(s, "wish", ""), *id = street_post(s, "works", work);
    CHECK(street_shows(s, "walls/works", "wall.new"));
    CHECK(street_shows(s, TEXT("walls/works/%s", id), "posting.words"));
    /* This wall has no fund, so the page does not mention one. */
    CHECK(!street_shows(s, TEXT("walls/works/%s", id), "posting.fund"));
    CHECK(street_move(s, OP_DONE, work));
    instant done_at = s->world.clock.wall;
    pass_days(s, 5);
    CHECK(street_reminds(s, TEXT("%s/step.c", id)));
    step(s, id, "'step':'c','zh':'装好了','keeps_day':1");
    CHECK_INT(world_int(s->store, "SELECT ended_at FROM posting"), done_at);
    CHECK(!street_reminds(s, id));

    CHECK(street_move(s, OP_REOPEN, work) && street_move(s, OP_REFUSE, work));
    CHECK(street_find(s, "works", id) == nullptr && street_reminds(s, TEXT("%s/outcome", id)));
    const char *outcome = TEXT("'posting':'%s','what':'outcome','zh':'会挡消防通道'", id);
    CHECK(street_do(s, OP_POSTING_CHANGE, outcome));
    CHECK(street_find(s, "works", id) != nullptr && !street_reminds(s, id));
    CHECK(street_move(s, OP_REOPEN, work));
    CHECK(street_find(s, "works", id) == nullptr && !street_do(s, OP_POSTING_CHANGE, outcome));
}

static void test_the_ops_of_a_release(struct street *s)
{
    s->is_release = true;
    const char *work = street_file_taken(s, "wish", ""), *id = street_post(s, "works", work);
    CHECK(street_move(s, OP_REFUSE, work));
    CHECK(street_find(s, "works", id) != nullptr && street_reminds(s, id));
    CHECK(street_move(s, OP_DONE, street_file_taken(s, "barber", "")));
    CHECK_INT(street_count(s, MEASURE_OFFERS, nullptr), 0);

    const char *wish = street_file_taken(s, "wish", "");
    for (int round = 0; round < 3; round++) {
        s->is_release = round < 2;
        id = street_post(s, "wishes", wish);
        step(s, id, "'step':'c'");
        CHECK_INT(street_count(s, MEASURE_POSTED, "wishes"), 1);
        CHECK_INT(street_count(s, MEASURE_FULFILLED, nullptr), 1);
        CHECK(street_move(s, OP_REOPEN, wish) && street_move(s, OP_TAKE, wish));
        CHECK_INT(street_count(s, MEASURE_FULFILLED, nullptr), 0);
        CHECK_INT(street_reminds(s, id), s->is_release);
    }
}

static void test_only_a_confirmed_job_ends_a_posting(struct street *s)
{
    static const char ended[] = "SELECT count(*) FROM posting WHERE ended_at <> 0";
    const char *passed = street_file_taken(s, "wish", ""), *own = street_file_taken(s, "wish", "");
    street_post(s, "works", passed);
    street_post(s, "works", own);
    CHECK(street_do(s, OP_JOB_PASS, TEXT("'ticket':'%s','party':'firm','name':'Firm'", passed)));
    const char *job = TEXT("'ticket':'%s','op':'%s'", passed, s->op);
    CHECK(street_do(s, OP_JOB_ACCEPT, job) && street_do(s, OP_JOB_FINISH, job));
    s->is_release = true;
    CHECK(street_move(s, OP_DONE, own));
    s->is_release = false;
    CHECK(street_move(s, OP_CONFIRM, own));
    CHECK_INT(world_int(s->store, ended), 0);
    CHECK(street_move(s, OP_CONFIRM, passed));
    CHECK_INT(world_int(s->store, ended), 1);
}

static bool order(struct street *s, const char *offer, const char *more)
{
    return street_do(
        s, OP_NEED_ORDER,
        TEXT("'ticket':'%s','offer':'%s'%s", street_file_taken(s, "need", ""), offer, more));
}

static void test_several_items(struct street *s)
{
    static const char listed[] = "SELECT count(*) FROM offer WHERE is_ended = 0";
    static const char entry[] = "'station':'demo','sort':'resource','what':'W','kinds':'aid'";
    CHECK(street_move(s, OP_DONE, street_file_taken(s, "donate", ",'fields':{'n':2}")));
    const char *id = s->op;
    CHECK(order(s, id, "") && street_shows(s, TEXT("matching/offer/%s", id), "1 left"));
    world_settle(&s->world);
    CHECK_INT(world_int(s->world.kiosks[0].store, listed), 1);
    CHECK(order(s, id, ""));
    CHECK(!order(s, id, ""));
    world_settle(&s->world);
    CHECK_INT(world_int(s->world.kiosks[0].store, listed), 0);
    CHECK(street_do(s, OP_OFFER_RENEW, TEXT("'op':'%s'", id)) && order(s, id, ""));

    CHECK(street_do(s, OP_OFFER_ENTER, entry));
    id = s->op;
    instant until = world_int(s->store, "SELECT max(until) FROM offer");
    pass_days(s, 2);
    CHECK(street_do(s, OP_OFFER_ENTER, TEXT("%s,'op':'%s'", entry, id)));
    CHECK_INT(world_int(s->store, "SELECT max(until) FROM offer"), until);
    CHECK(order(s, id, "") && order(s, id, ",'last':1") && !order(s, id, ""));
}

static void test_a_giver_whom_a_release_closed(struct street *s)
{
    const char *barber = street_file_taken(s, "barber", "");
    const char *entry =
        TEXT("'station':'demo','sort':'skill','what':'W','kinds':'aid','ticket':'%s'", barber);
    s->is_release = true;
    CHECK(street_move(s, OP_DONE, barber));
    s->is_release = false;
    instant closed_at = world_int(s->store, "SELECT closed_at FROM request");
    pass_days(s, 1);
    CHECK(street_reminds(s, "matching/incoming") && street_shows(s, "matching/incoming", barber));
    CHECK(street_do(s, OP_OFFER_ENTER, entry) &&
          street_do(s, OP_OFFER_END, TEXT("'op':'%s'", s->op)));
    CHECK(!street_reminds(s, "matching/incoming") && !street_do(s, OP_OFFER_ENTER, entry));
    CHECK_INT(world_int(s->store, "SELECT closed_at FROM request"), closed_at);
}

/* Tests the due day of a request for a show on a chosen date, once staff have contacted the
 * resident. Today is Tuesday 24 November, and the form allows five working days after that
 * contact. */
static void test_an_invitation(struct street *s)
{
    static const struct {
        const char *day;
        int due_in;
    } cases[] = {{"2026-11-26", 7}, {"2026-12-01", 8}, {"2026-12-19", 27}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *show =
            street_file_taken(s, "show", TEXT(",'fields':{'day':'%s'}", cases[i].day));
        CHECK(street_do(s, OP_FOLLOW_UP, TEXT("'ticket':'%s','note':'reached'", show)));
        CHECK_INT(day_of_instant(read_due(s, show)) - day_of_instant(TEST_NOW), cases[i].due_in);
    }
    pass_days(s, 25);
    CHECK_INT(street_count(s, MEASURE_LATE, nullptr), 2);
}

/* Tests the due day of a request for a chosen date if its form has no days_after_contact, like
 * those of early releases. */
static void test_an_invitation_on_an_old_form(struct street *s)
{
    const char *soon = street_file_taken(s, "old", ",'fields':{'day':'2026-11-25'}");
    const char *late = street_file_taken(s, "old", ",'fields':{'day':'2026-12-19'}");
    CHECK(!street_do(s, OP_FOLLOW_UP, TEXT("'ticket':'%s','note':'reached'", soon)));
    CHECK(street_do(s, OP_FOLLOW_UP, TEXT("'ticket':'%s','note':'reached'", late)));
    CHECK_INT(day_of_instant(read_due(s, late)) - day_of_instant(TEST_NOW), 27);
    pass_days(s, 5);
    CHECK_INT(street_count(s, MEASURE_LATE, nullptr), 1);
}

static void check_supporters(struct street *s, const char *id, int n)
{
    struct posting posting;
    world_settle(&s->world);
    CHECK(posting_find(s->store, id, &s->arena, &posting) && posting.supporters == n);
    CHECK(posting_find(s->world.kiosks[0].store, id, &s->arena, &posting) &&
          posting.supporters == n);
}

static void test_joining_a_proposal_supports_it(struct street *s)
{
    const char *work = street_file_taken(s, "wish", ",'spot':'gate','what':'bench'");
    CHECK(street_do(s, OP_JOIN, TEXT("'ticket':'%s'", work)));
    const char *id = street_post(s, "works", work);
    check_supporters(s, id, 1);
    CHECK(street_do(s, OP_POSTING_BACK, TEXT("'posting':'%s'", id)));
    check_supporters(s, id, 2);
    CHECK(street_do(s, OP_JOIN, TEXT("'ticket':'%s'", work)));
    check_supporters(s, id, 3);
    step(s, id, "'step':'b'");
    check_supporters(s, id, 3);
}

int main(void)
{
    void (*const tests[])(struct street *) = {test_a_mistaken_delivery,
                                              test_joining_a_proposal_supports_it,
                                              test_the_public_sentence,
                                              test_the_ops_of_a_release,
                                              test_several_items,
                                              test_a_giver_whom_a_release_closed,
                                              test_an_invitation,
                                              test_an_invitation_on_an_old_form,
                                              test_only_a_confirmed_job_ends_a_posting,
                                              test_a_mistaken_posting};
    static struct street street;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        street_start(&street);
        tests[i](&street);
        street_stop(&street);
    }
    return check_done();
}
