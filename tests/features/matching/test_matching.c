/* Offers, jobs and orders between two terminals and their hub. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/store/records/query.h"
#include "features/matching/need.h"
#include "features/stats/indicators/count.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/hire.h"

#define REQUEST(id, more)                                                                          \
    "['request','" id "',{'id':'" id "','station':'demo','name':'" id "','fields':[]," more        \
    "'urgencies':[{'id':'urgent','name':'U','within':{'unit':'hours','n':2}}]}],"
static const char content[] = REQUEST("give", "") REQUEST(
    "secret",
    "'confidential':true,'shown':'N',") "['help','fix',{'id':'fix','station':'demo','name':'F','needs':[{'request':'hazard'},"
                                        "{'request':'secret'}],'offered':[{'request':'give'},"
                                        "{'request':'can','answers':['s.a']}]}],"
                                        "['partner','firm',{'id':'firm','station':'demo','name':'Firm','offers':["
                                        "{'id':'van','name':'Van','kind_of':'fix'}]}],"
                                        "['request','can',{'id':'can','station':'demo','name':'Can','fields':[{'id':'s','label':'S',"
                                        "'kind':'choices','options':[{'id':'a','name':'Taps'},{'id':'b','name':'Hair'},{'id':'c','name':'Law'}]}],"
                                        "'urgencies':[{'id':'urgent','name':'U','within':{'unit':'hours','n':2}}]}],"
                                        "['matching','m',{'id':'m','station':'demo','page':'p','days':100,"
                                        "'forms':[{'request':'give'},{'request':'can'}],"
                                        "'jobs':{'page':'j','days':14}}]";
#define SKILL "'station':'demo','sort':'skill','what':'Locks','kinds':'fix'"
#define JOB "'station':'demo','sort':'job','what':'Cook','employer':'E','place':'P','pay':'150'"
#define PERSON "{\"name\":\"Zhao\",\"phone\":\"13900002222\"}"

struct stage {
    struct world world;
    struct arena arena;
    struct clerk li, wang, greeter;
    struct op_id op; /* made last */
    const char *id;  /* … in hexadecimal */
};

static char *quoted(struct stage *s, const char *text)
{
    char *json = arena_strdup(&s->arena, text);
    for (char *at = json; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }
    return json;
}

static void start(struct stage *s)
{
    *s = (struct stage){0};
    world_start_with(&s->world, 2, quoted(s, content));
    hire(&s->world, "li", MEMBER_OFFICER, "demo", &s->li);
    hire(&s->world, "wang", MEMBER_OFFICER, "demo", &s->wang);
    hire(&s->world, "greeter", MEMBER_GREETER, "demo", &s->greeter);
}

static void stop(struct stage *s)
{
    world_stop(&s->world); /* rebuild equals live */
    arena_fini(&s->arena);
}

/* At a terminal, which does not send it yet. */
static struct verdict make(struct stage *s, int kiosk, const struct clerk *by, enum op_kind kind,
                           const char *members, const char *person)
{
    static struct intent intent;
    struct op_maker maker = maker_of(&s->world.kiosks[kiosk]);
    struct intent_answer answer;
    char hex[2 * OP_ID_SIZE + 1];
    intent = (struct intent){.kind = kind, .is_whole = true, .is_signed = true, .signer = by->keys};
    str_copy(intent.whole.by, sizeof intent.whole.by, by->member.id);
    snprintf(intent.whole.body, sizeof intent.whole.body, "{%s,\"by\":\"%s\"}", quoted(s, members),
             by->member.id);
    str_copy(intent.person.json, sizeof intent.person.json, person);
    intent.person.erase_days = OFFER_ERASE_DAYS;
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    hex_encode(answer.op.bytes, OP_ID_SIZE, hex);
    s->op = answer.op;
    s->id = arena_strdup(&s->arena, hex);
    return answer.verdict;
}

/* What the hub has against the last op, once it has heard all. */
static enum reason settle(struct stage *s)
{
    struct verdict verdict = {0};
    bool is_final = false;
    world_settle(&s->world);
    CHECK(query_op_verdict(s->world.hub.store, &s->op, &verdict, &is_final));
    return verdict.reason;
}

static enum reason act(struct stage *s, const struct clerk *by, enum op_kind kind,
                       const char *members)
{
    make(s, 1, by, kind, members, "");
    return settle(s);
}

#define TEXT(...) arena_printf(&s->arena, __VA_ARGS__)

static bool stands(struct stage *s, struct store *store, const char *id)
{
    const struct offer *offer = offer_by_id(store, store_catalogue(store), id, &s->arena);
    return offer != NULL && offer_stands(offer, s->world.clock.wall);
}

static const char *taker(struct stage *s, struct store *store, const char *ticket)
{
    return need_taker(&(struct need_reader){store, store_catalogue(store), "demo", &s->arena},
                      ticket);
}

/* Whether the hub's page for this member has the text. */
static bool shows(struct stage *s, const struct clerk *by, const char *path, const char *text)
{
    static struct ledger_place place;
    struct buf json = {0};
    str_copy(place.path, sizeof place.path, path);
    struct ledger_page page =
        ledger_make(&(struct ledger_asker){s->world.hub.store, &s->world.hub.keys, &by->member,
                                           s->world.clock.wall, LANG_EN},
                    &place, &s->arena);
    CHECK(ledger_page_put(&page, &json));
    bool has = strstr(json.data, text) != NULL;
    buf_fini(&json);
    return has;
}

static void pass_days(struct stage *s, int days)
{
    for (int i = 0; i < days; i++) {
        s->world.clock.wall += DAY_S;
        world_hub_time(&s->world);
    }
    world_settle(&s->world);
}

static int64_t envelopes(struct stage *s)
{
    return world_int(s->world.hub.store, "SELECT count(*) FROM envelope WHERE box IS NOT NULL");
}

static void test_what_is_refused(struct stage *s)
{
    static const char *const bad[] = {
        "'station':'demo','sort':'gift','what':'W','kinds':'fix'",
        "'station':'demo','sort':'skill','what':'W'",
        "'station':'demo','sort':'skill','what':'W','kinds':'.'",
        "'station':'demo','sort':'skill','what':'W','kinds':'fix.none'",
        "'station':'demo','sort':'skill','what':7,'kinds':'fix'",
        "'station':'demo','sort':'job','what':'W','employer':'E'",
        SKILL ",'grids':'nowhere'",
        SKILL ",'times':'night'",
        SKILL ",'partner':'nobody'",
        SKILL ",'pay':'1'",
        JOB ",'partner':'firm'",
    };
    struct clerk other;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        CHECK_INT(act(s, &s->li, OP_OFFER_ENTER, bad[i]), REASON_BAD_BODY);
    }
    CHECK_INT(act(s, &s->li, OP_OFFER_ENTER, SKILL ",'what_en':'Ring 139 0000 2222'"),
              REASON_OFFER_PHONE);
    CHECK_INT(act(s, &s->greeter, OP_OFFER_ENTER, SKILL), REASON_NO_RIGHT);
    CHECK_INT(act(s, &s->li, OP_OFFER_END, TEXT("'op':'%s'", s->id)), REASON_OFFER_GONE);
    CHECK_INT(world_int(s->world.hub.store, "SELECT count(*) FROM offer"), 0);

    /* The terminal has not heard that he only greets now. */
    hire(&s->world, "zhou", MEMBER_OFFICER, "demo", &other);
    hire_alone(&s->world, "zhou", MEMBER_GREETER, "demo", &(struct clerk){0});
    make(s, 0, &other, OP_OFFER_ENTER, SKILL, "");
    CHECK(stands(s, s->world.kiosks[0].store, s->id));
    CHECK_INT(settle(s), REASON_NO_RIGHT);
    CHECK(!stands(s, s->world.kiosks[0].store, s->id));
}

/* It is shown at once without a line, lapses by itself, and whom to ring goes some time after. */
static void test_a_job(struct stage *s)
{
    struct store *here = s->world.kiosks[0].store, *there = s->world.kiosks[1].store;
    make(s, 0, &s->li, OP_OFFER_ENTER, JOB, PERSON);
    const char *id = s->id, *about = TEXT("'op':'%s'", id);
    CHECK(stands(s, here, id) && !stands(s, there, id));
    CHECK_INT(settle(s), REASON_NONE);
    CHECK(stands(s, there, id));
    CHECK_INT(world_int(s->world.hub.store, "SELECT count(*) FROM feed WHERE body LIKE '%Zhao%'"),
              0);

    CHECK_INT(act(s, &s->greeter, OP_OFFER_LOOK, about), REASON_NO_RIGHT);
    CHECK(!shows(s, &s->li, TEXT("matching/offer/%s/look/%s", id, id), "Zhao"));
    CHECK_INT(act(s, &s->li, OP_OFFER_LOOK, about), REASON_NONE);
    const char *look = TEXT("matching/offer/%s/look/%s", id, s->id);
    CHECK(shows(s, &s->li, look, "Zhao") && !shows(s, &s->wang, look, "Zhao"));

    pass_days(s, 11);
    CHECK(!shows(s, &s->li, look, "Zhao") && !shows(s, &s->li, "matching/confirm", "Cook"));
    pass_days(s, 3);
    CHECK(stands(s, there, id) && shows(s, &s->li, "matching/confirm", "Cook"));
    pass_days(s, 1);
    CHECK(!stands(s, there, id));
    CHECK_INT(act(s, &s->wang, OP_OFFER_RENEW, about), REASON_NONE);
    CHECK(stands(s, here, id));
    pass_days(s, 14 + OFFER_ERASE_DAYS);
    CHECK_INT(envelopes(s), 1);
    CHECK_INT(act(s, &s->li, OP_OFFER_RENEW, about), REASON_OFFER_GONE);
    pass_days(s, 1);
    CHECK_INT(envelopes(s), 0);
}

/* One ends it while the other, without a line, corrects it. */
static void test_ended_meanwhile(struct stage *s)
{
    struct store *there = s->world.kiosks[1].store;
    CHECK_INT(act(s, &s->li, OP_OFFER_ENTER, SKILL), REASON_NONE);
    const char *id = s->id;
    make(s, 0, &s->li, OP_OFFER_END, TEXT("'op':'%s'", id), "");
    CHECK(link_settle(&s->world.kiosks[0], &s->world.hub));
    make(s, 1, &s->wang, OP_OFFER_ENTER, TEXT(SKILL ",'times':'evening','op':'%s'", id), "");
    CHECK_INT(world_int(there, "SELECT count(*) FROM offer WHERE times = 'evening'"), 1);
    CHECK_INT(settle(s), REASON_OFFER_GONE);
    CHECK_INT(world_int(there, "SELECT count(*) FROM offer WHERE times = '' AND is_ended = 1"), 1);
}

/* Two accept it at once; its envelope outlives the request for as long as the offer stands. */
static void test_handed_in(struct stage *s)
{
    char ticket[TICKET_SIZE], need[TICKET_SIZE];
    file_as(&s->world, "give", "", "", ticket);
    CHECK(shows(s, &s->li, "matching/incoming", "handed.1"));
    make(s, 0, &s->li, OP_OFFER_ENTER, TEXT(SKILL ",'ticket':'%s'", ticket), "");
    const char *id = s->id;
    make(s, 1, &s->wang, OP_OFFER_ENTER, TEXT(SKILL ",'ticket':'%s'", ticket), "");
    CHECK_INT(settle(s), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(world_int(s->world.kiosks[1].store, "SELECT count(*) FROM offer"), 1);
    CHECK_STR(world_state(s->world.kiosks[0].store, ticket), "done");
    CHECK(!shows(s, &s->li, "matching/incoming", "handed.1"));
    CHECK_INT(world_int(s->world.hub.store, "SELECT (e.erase_at - o.until) / 86400 FROM offer o"
                                            " JOIN envelope e ON e.op = o.contact"),
              30);
    pass_days(s, 60);
    CHECK_INT(envelopes(s), 1);
    CHECK_INT(act(s, &s->li, OP_OFFER_END, TEXT("'op':'%s'", id)), REASON_NONE);
    pass_days(s, 31);
    CHECK_INT(envelopes(s), 0);

    file(&s->world, need);
    CHECK_INT(act(s, &s->li, OP_OFFER_ENTER, TEXT(SKILL ",'ticket':'%s'", need)), REASON_BAD_BODY);
    file_as(&s->world, "give", "", "", ticket);
    work(&s->world, &s->wang, OP_TAKE, ticket, "");
    CHECK_INT(act(s, &s->li, OP_OFFER_ENTER, TEXT(SKILL ",'ticket':'%s'", ticket)), REASON_TAKEN);
}

static bool asks_for_a_kind(struct stage *s)
{
    struct buf json = {0};
    ledger_put_reminders(&(struct ledger_asker){s->world.hub.store, &s->world.hub.keys,
                                                &s->li.member, s->world.clock.wall, LANG_EN},
                         "demo", &json);
    bool asks = strstr(json.data, "matching.unsorted") != NULL;
    buf_fini(&json);
    return asks;
}

static void list_skills(struct stage *s, const char *ticked)
{
    char ticket[TICKET_SIZE];
    struct test_kiosk *kiosk = &s->world.kiosks[0];
    number_make(1, (uint32_t)world_int(s->world.hub.store, "SELECT count(*) FROM op"), ticket);
    world_do(kiosk->store, &kiosk->env, OP_FILE, ticket,
             quoted(s, TEXT(",'request':'can','grid':'g1','urgency':'urgent','fields':{'s':[%s]}",
                            ticked)),
             PROOF_NONE);
    world_settle(&s->world);
    struct store *hub = s->world.hub.store;
    struct need need = {.grids = "", .times = ""};
    CHECK(need_find(&(struct need_reader){hub, store_catalogue(hub), "demo", &s->arena}, ticket,
                    &need));
    CHECK_STR(need.grids, "g1"); /* A ticked skill is neither a grid nor a time. */
    CHECK_STR(need.times, "");
    work(&s->world, &s->li, OP_TAKE, ticket, "");
    work(&s->world, &s->li, OP_DONE, ticket, "Thanks");
}

static void test_skills_without_a_kind(struct stage *s)
{
    list_skills(s, "'a','b'");
    CHECK(shows(s, &s->li, "matching/list/resource/_kind.fix", "Taps, Hair"));
    CHECK(!asks_for_a_kind(s));
    list_skills(s, "'b','c'");
    CHECK(shows(s, &s->li, "matching/list/resource", "Hair, Law"));
    CHECK(!shows(s, &s->li, "matching/list/resource/_kind.fix", "Hair, Law"));
    CHECK(asks_for_a_kind(s));
}

/* In a browser, one click takes a need that nobody has, and gives it to the helper. */
static void check_pairing(struct stage *s, const char *ticket)
{
    struct ledger_asker asker = {s->world.hub.store, &s->world.hub.keys, &s->li.member,
                                 s->world.clock.wall, LANG_EN};
    struct ledger_place *place = arena_alloc(&s->arena, sizeof *place);
    str_copy(place->path, sizeof place->path, TEXT("matching/pair/%s/firm.van", ticket));
    struct ledger_page page =
        ledger_make_with(&asker, place, &(struct ledger_memory){0}, &s->arena);
    const struct ledger_deed *deed = ledger_page_part(&page, "pair.take")->deed;
    CHECK(deed->kind == OP_TAKE && deed->next != NULL && deed->next->kind == OP_NEED_ORDER);
}

static void test_orders(struct stage *s)
{
    struct store *here = s->world.kiosks[0].store, *hub = s->world.hub.store;
    char ticket[TICKET_SIZE], secret[TICKET_SIZE];
    file(&s->world, ticket);
    check_pairing(s, ticket);
    const char *recall = TEXT("'ticket':'%s'", ticket),
               *order = TEXT("%s,'offer':'firm.van'", recall);
    CHECK_INT(act(s, &s->li, OP_NEED_ORDER, order), REASON_NO_RIGHT);
    work(&s->world, &s->li, OP_TAKE, ticket, "");
    CHECK_INT(act(s, &s->wang, OP_NEED_ORDER, order), REASON_NO_RIGHT);
    CHECK_INT(act(s, &s->li, OP_NEED_RECALL, recall), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(act(s, &s->li, OP_NEED_ORDER, TEXT("%s,'offer':'firm.x'", recall)),
              REASON_OFFER_GONE);

    make(s, 0, &s->li, OP_NEED_ORDER, order, "");
    CHECK_STR(taker(s, here, ticket), "Firm");
    CHECK_STR(taker(s, hub, ticket), "");
    CHECK_INT(act(s, &s->li, OP_NEED_ORDER, order), REASON_NEED_ORDERED);
    CHECK_STR(taker(s, here, ticket), "Firm");
    CHECK(shows(s, &s->greeter, "matching/partner/firm", "doing.1"));
    CHECK_INT(act(s, &s->li, OP_NEED_RECALL, recall), REASON_NONE);
    CHECK_STR(taker(s, here, ticket), "");
    CHECK(!shows(s, &s->greeter, "matching/partner/firm", "doing.1"));
    CHECK_INT(act(s, &s->li, OP_NEED_ORDER, order), REASON_NONE);
    CHECK(!shows(s, &s->li, "matching/delivery", "need.1"));
    pass_days(s, 1);
    CHECK(shows(s, &s->li, "matching/delivery", "Overdue"));
    work(&s->world, &s->li, OP_DONE, ticket, "Carried");
    CHECK_INT(act(s, &s->li, OP_NEED_RECALL, recall), REASON_NOT_ALLOWED_NOW);
    CHECK(shows(s, &s->li, "matching/partner/firm", "did.1"));
    CHECK(shows(s, &s->li, "matching/delivery/settled", "Carried"));

    file_as(&s->world, "secret", "", "", secret);
    work(&s->world, &s->li, OP_TAKE, secret, "");
    CHECK(!shows(s, &s->li, "matching", "need.1"));
    CHECK(!shows(s, &s->li, TEXT("matching/need/%s", secret), "secret"));
    CHECK_INT(act(s, &s->li, OP_NEED_ORDER, TEXT("'ticket':'%s','offer':'firm.van'", secret)),
              REASON_NOT_ALLOWED_NOW);
}

static void test_a_need_that_is_put_off_offline(struct stage *s)
{
    struct store *here = s->world.kiosks[0].store;
    char ticket[TICKET_SIZE];
    struct need need = {0};
    instant until = s->world.clock.wall + DAY_S;
    file(&s->world, ticket);
    work(&s->world, &s->li, OP_TAKE, ticket, "");
    make(s, 0, &s->li, OP_DELAY,
         TEXT("'ticket':'%s','note':'No van','number':%lld", ticket, (long long)until), "");
    CHECK(need_find(&(struct need_reader){here, store_catalogue(here), "demo", &s->arena}, ticket,
                    &need));
    CHECK_INT(need.due_at, until);
    CHECK_INT(settle(s), REASON_NONE);
}

static void check_taker(struct stage *s, const char *ticket, const char *name, size_t given_to_firm)
{
    struct store *hub = s->world.hub.store;
    struct need_reader reader = {hub, store_catalogue(hub), "demo", &s->arena};
    CHECK_STR(taker(s, hub, ticket), name);
    CHECK_STR(taker(s, s->world.kiosks[0].store, ticket), name);
    CHECK_INT(need_list_ordered(&reader, "firm", NULL).len, given_to_firm);
}

static size_t count_ordered(struct stage *s)
{
    struct figure figure = {
        .id = "ordered", .station = "demo", .measure = MEASURE_ORDERED, .sex = "", .share_of = ""};
    instant now = s->world.clock.wall;
    day_number today = day_of_instant(now);
    struct months past = months_around(today, A_YEAR), future = months_around(today, A_MONTH);
    /* The statement reads the earlier or the later requests, depending on the period. */
    past.first = months_around(today - 800, A_YEAR).first;
    future.last = months_around(today + 800, A_YEAR).last;
    struct count *count = count_begin(s->world.hub.store, NULL, "demo", now, &s->arena);
    size_t n = count_rows(count, &figure, past, WHOLE_STATION).n;
    count = count_begin(s->world.hub.store, NULL, "demo", now, &s->arena);
    CHECK_INT(count_rows(count, &figure, future, WHOLE_STATION).n, n);
    return n;
}

static bool reminds(struct stage *s, const struct clerk *by, const char *ticket)
{
    struct buf json = {0};
    ledger_put_reminders(&(struct ledger_asker){s->world.hub.store, &s->world.hub.keys, &by->member,
                                                s->world.clock.wall, LANG_EN},
                         "demo", &json);
    bool has = strstr(json.data, TEXT("matching/need/%s", ticket)) != NULL;
    buf_fini(&json);
    return has;
}

static void move_at_hub(struct stage *s, enum op_kind kind, const char *ticket, const char *more)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    CHECK_INT(store_submit(s->world.hub.store, kind,
                           quoted(s, TEXT("{'ticket':'%s',%s}", ticket, more)), NULL, &context,
                           &s->op, &verdict),
              OK);
    CHECK_INT(settle(s), REASON_NONE);
}

static void file_for_firm(struct stage *s, char ticket[TICKET_SIZE])
{
    file(&s->world, ticket);
    work(&s->world, &s->li, OP_TAKE, ticket, "");
    CHECK_INT(act(s, &s->li, OP_NEED_ORDER, TEXT("'ticket':'%s','offer':'firm.van'", ticket)),
              REASON_NONE);
}

static void test_a_system_takes_what_a_helper_has(struct stage *s)
{
    char ticket[TICKET_SIZE];
    struct clerk head;
    hire(&s->world, "head", MEMBER_HEAD, "demo", &head);
    file_for_firm(s, ticket);
    move_at_hub(s, OP_TRANSFER, ticket, "'by':'li','note':'N'");
    CHECK(!reminds(s, &head, ticket));
    move_at_hub(s, OP_TAKE, ticket, "'by':'City (API)'");
    check_taker(s, ticket, "City + Firm", 1);
    CHECK(reminds(s, &head, ticket) && count_ordered(s) == 1);
    CHECK_INT(act(s, &head, OP_NEED_RECALL, TEXT("'ticket':'%s'", ticket)), REASON_NONE);
    check_taker(s, ticket, "City", 0);
    CHECK(!reminds(s, &head, ticket) && count_ordered(s) == 1);
    move_at_hub(s, OP_TRANSFER, ticket, "'by':'City (API)','note':'N'");
    CHECK_INT(count_ordered(s), 0);
    move_at_hub(s, OP_TAKE, ticket, "'by':'City (API)'");
    move_at_hub(s, OP_DONE, ticket, "'by':'City (API)','note':'Dry'");
    CHECK_INT(count_ordered(s), 1);
}

static void test_an_order_outlives_a_withdrawal(struct stage *s)
{
    char lead[TICKET_SIZE], other[TICKET_SIZE];
    file_for_firm(s, lead);
    file(&s->world, other);
    move_at_hub(s, OP_MERGE, other, TEXT("'by':'li','into':'%s'", lead));
    move_at_hub(s, OP_WITHDRAW, lead, "'by':'li'");
    check_taker(s, other, "Firm", 1);
    CHECK(!reminds(s, &s->li, lead) && count_ordered(s) == 1);
    move_at_hub(s, OP_WITHDRAW, other, "'by':'li'");
    CHECK(reminds(s, &s->li, other) &&
          shows(s, &s->li, TEXT("matching/need/%s", other), "need.recall"));
    CHECK_INT(act(s, &s->li, OP_NEED_RECALL, TEXT("'ticket':'%s'", other)), REASON_NONE);
    CHECK(!reminds(s, &s->li, other));
    CHECK_INT(world_int(s->world.hub.store,
                        "SELECT count(*) FROM ticket_event WHERE kind = 'need_recall'"),
              0);
}

static void test_only_one_party_does_it(struct stage *s)
{
    char ticket[TICKET_SIZE];
    file(&s->world, ticket);
    const char *it = TEXT("'ticket':'%s'", ticket), *order = TEXT("%s,'offer':'firm.van'", it);
    const char *to_firm = TEXT("%s,'party':'firm','name':'Firm'", it);
    const char *to_system = TEXT("%s,'to':'City (API)','note':'N'", it);
    work(&s->world, &s->li, OP_TAKE, ticket, "");
    CHECK_INT(act(s, &s->li, OP_NEED_ORDER, order), REASON_NONE);
    CHECK_INT(act(s, &s->li, OP_JOB_PASS, TEXT("%s,'desk':'Other'", it)), REASON_NEED_ORDERED);
    CHECK_INT(act(s, &s->li, OP_TRANSFER, to_system), REASON_NEED_ORDERED);
    CHECK_INT(act(s, &s->li, OP_JOB_PASS, to_firm), REASON_NONE);
    const char *job = s->id;
    check_taker(s, ticket, "Firm", 1);
    CHECK_INT(act(s, &s->li, OP_NEED_ORDER, order), REASON_NEED_ORDERED);
    CHECK(shows(s, &s->li, "matching/delivery/working", "Firm"));
    CHECK(shows(s, &s->li, TEXT("matching/need/%s", ticket), "Firm"));
    CHECK(!shows(s, &s->li, TEXT("matching/need/%s", ticket), "need.recall"));
    CHECK_INT(act(s, &s->li, OP_JOB_DECLINE, TEXT("%s,'op':'%s','note':'N'", it, job)),
              REASON_NONE);
    check_taker(s, ticket, "", 0);
    CHECK_INT(act(s, &s->li, OP_JOB_PASS, TEXT("%s,'op':'%s'", to_firm, job)), REASON_NONE);
    CHECK_INT(act(s, &s->li, OP_JOB_ACCEPT, TEXT("%s,'op':'%s'", it, s->id)), REASON_NONE);
    work(&s->world, &s->li, OP_DONE, ticket, "Dry");
    check_taker(s, ticket, "Firm", 1);
    work(&s->world, &s->li, OP_REDO, ticket, "Wet");
    check_taker(s, ticket, "", 1);
    CHECK_INT(act(s, &s->li, OP_TRANSFER, to_system), REASON_NONE);
    check_taker(s, ticket, "City", 1);
    CHECK_INT(count_ordered(s), 1);
}

int main(void)
{
    void (*const tests[])(struct stage *) = {test_what_is_refused,
                                             test_a_job,
                                             test_ended_meanwhile,
                                             test_handed_in,
                                             test_skills_without_a_kind,
                                             test_orders,
                                             test_only_one_party_does_it,
                                             test_a_system_takes_what_a_helper_has,
                                             test_an_order_outlives_a_withdrawal,
                                             test_a_need_that_is_put_off_offline};
    static struct stage stage;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        start(&stage);
        tests[i](&stage);
        stop(&stage);
    }
    return check_done();
}
