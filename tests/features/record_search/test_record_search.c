/* What the staff's search finds, for whom, and what its index holds after each kind of change. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/code.h"
#include "core/domain/number.h"
#include "core/staff/access.h"
#include "core/staff/envelope.h"
#include "core/staff/slip_code.h"
#include "core/store/envelopes/search_block.h"
#include "features/record_search/find.h"
#include "features/record_search/terms.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/world.h"

#define FORM(id, name, more)                                                                       \
    ",['request','" id "',{'id':'" id "','station':'demo','name':'" name "'," more                 \
    "'urgencies':[{'id':'u','name':'U','within':{'unit':'hours','n':2}}],'fields':[],"             \
    "'contact':{'phone':'optional','name':'surname'}}]"
#define ESTATE(id, grid, name)                                                                     \
    ",['estate','" id "',{'id':'" id "','station':'demo','grid':'" grid "','name':'" name "',"     \
    "'buildings':[{'first':1,'last':40,'units':4,'floors':20,'rooms':4}]}]"
#define SECRET "'confidential':true,'shown':'约个时间',"
#define CONTENT(fix, estate)                                                                       \
    ",['grid','g1',{'id':'g1','station':'demo','name':'G'}]"                                       \
    ",['grid','g2',{'id':'g2','station':'demo','name':'F'}]"                                       \
    ",['lendable','chairs',{'id':'chairs','station':'demo','group':'chair','name':'轮椅',"         \
    "'lent':'counted','hours':24,'count':5}]" FORM("fix", "小修", fix) FORM("law", "法律", SECRET) \
        FORM("meet", "约个时间", "") ESTATE("e", "g1", estate) ESTATE("far", "g2", "望河公寓")

static const struct member head = {.id = "head", .station = "demo", .role = MEMBER_HEAD},
                           greeter = {.id = "li", .station = "demo", .role = MEMBER_GREETER},
                           officer = {.id = "o",
                                      .station = "demo",
                                      .role = MEMBER_OFFICER,
                                      .grids = "g2"},
                           stranger = {.id = "s", .station = "other", .role = MEMBER_HEAD};

struct stage {
    struct world world;
    struct arena arena;
    uint32_t serial;
    const char *leak, *law, *meet, *lamp, *booking, *loan, *wang;
};

static const char *quote(struct stage *stage, const char *text)
{
    char *json = arena_strdup(&stage->arena, text);
    for (char *at = json; (at = strchr(at, '\'')) != nullptr;) {
        *at = '"';
    }
    return json;
}

/* Submits an op at this hub's or kiosk's store, with `personal` as its encrypted data unless that
 * is NULL. Returns the op's id. */
static const char *submit(struct stage *stage, struct store *store, enum op_kind kind,
                          const char *body, const char *personal)
{
    struct apply_context context = {.arrived_at = stage->world.clock.wall,
                                    .by_staff = store == stage->world.hub.store};
    SCOPED_BUF plain = {};
    struct envelope envelope;
    struct verdict verdict;
    struct op_id id;
    SCOPED_FREE unsigned char *box = nullptr;
    char *hex = arena_alloc(&stage->arena, PERSON_ID_SIZE);
    buf_puts(&plain, quote(stage, personal != nullptr ? personal : "{}"));
    CHECK_INT(envelope_seal(store, &stage->world.hub.env, nullptr, &plain, "", &box, &envelope),
              OK);
    envelope.erase_days = 30;
    CHECK_INT(store_submit(store, kind, quote(stage, body),
                           personal != nullptr ? &envelope : nullptr, &context, &id, &verdict),
              OK);
    CHECK(verdict.code != VERDICT_REFUSED && verdict.code != VERDICT_PARKED);
    hex_encode(id.bytes, sizeof id.bytes, hex);
    return hex;
}

static const char *make_ticket(struct stage *stage, enum op_kind kind, const char *members,
                               const char *personal)
{
    char *ticket = arena_alloc(&stage->arena, TICKET_SIZE);
    int64_t kiosk = world_int(stage->world.hub.store, "SELECT max(number) FROM kiosk");
    number_make((uint32_t)kiosk, 12345670 + ++stage->serial, ticket);
    submit(stage, stage->world.kiosks[0].store, kind,
           arena_printf(&stage->arena, "{'ticket':'%s',%s}", ticket, members), personal);
    return ticket;
}

static const char *enter(struct stage *stage, const char *where, const char *personal)
{
    return submit(stage, stage->world.hub.store, OP_RESIDENT,
                  arena_printf(&stage->arena, "{'station':'demo',%s}", where), personal);
}

static int64_t count_missing(struct stage *stage)
{
    return world_int(stage->world.hub.store, "SELECT count(*) FROM search_block WHERE box IS NULL");
}

static void let_hub_index(struct stage *stage)
{
    for (int i = 0; i < 50 && (i == 0 || count_missing(stage) > 0); i++) {
        world_hub_time(&stage->world);
    }
    CHECK_INT(count_missing(stage), 0);
}

/* Fills the last block of the search index with unrelated ops, so that the hub stores that
 * block. */
static void fill_block(struct stage *stage)
{
    struct store *hub = stage->world.hub.store;
    CHECK_INT(store_begin(hub), OK);
    for (int i = 0; i < SEARCH_BLOCK_OPS; i++) {
        struct access access;
        access_describe_reading("li", "demo", arena_printf(&stage->arena, "%u", ++stage->serial),
                                &(struct access_shown){.n = 0}, &access);
        CHECK_INT(access_record(hub, &access), OK);
    }
    CHECK_INT(store_commit(hub), OK);
    let_hub_index(stage);
}

static void begin(struct stage *stage)
{
    *stage = (struct stage){.serial = 0};
    world_start(&stage->world, 1);
    fixture_publish_changed(stage->world.hub.store, 2, nullptr, nullptr,
                            quote(stage, CONTENT("", "纺机新村")));
    world_settle(&stage->world);
    static const char wang[] = "{'name':'王','address':'阿姨','phone':'13800000021',"
                               "'fields':{'w':'厨房漏水，Very wet','p':{}},"
                               "'shown':{'w':['?'],'p':['?','纺机新村 3号楼 2单元 501']}}";
    stage->leak = make_ticket(stage, OP_FILE, "'request':'fix','grid':'g1','urgency':'u'", wang);
    stage->law = make_ticket(stage, OP_FILE, "'request':'law','grid':'g1','urgency':'u'",
                             "{'name':'秘密','phone':'13800000021'}");
    stage->meet = make_ticket(stage, OP_FILE, "'request':'meet','grid':'g1','urgency':'u'",
                              "{'name':'赵','phone':'13900007777'}");
    stage->lamp = make_ticket(stage, OP_FILE,
                              "'request':'fix','grid':'g2','urgency':'u','fields':{'w':'x'},"
                              "'shown':{'w':['哪里坏了','楼道灯']}",
                              nullptr);
    stage->booking =
        make_ticket(stage, OP_BOOK, "'session':'large.2026-11-25','seats':1,'pool':'hub'",
                    "{'name':'王','phone':'13800000021','children':'乐乐'}");
    stage->loan = make_ticket(stage, OP_LEND, "'item':'chairs','group':'chair'",
                              "{'name':'王','phone':'13800000021'}");
    world_settle(&stage->world);
    stage->wang = enter(stage, "'estate':'e','building':3",
                        "{'name':'王 秀兰','phone':'13800000021','unit':'2','room':'501',"
                        "'contact':'李建华','contact_phone':'13800000022'}");
    enter(stage, "'estate':'e','building':2", "{'name':'王秀兰兰','unit':'3','room':'501'}");
    enter(stage, "'estate':'far','building':33", "{'name':'王河','room':'1201'}");
}

static void end(struct stage *stage)
{
    world_stop(&stage->world);
    arena_fini(&stage->arena);
}

static struct record_results run(struct stage *stage, const struct member *member,
                                 const char *typed)
{
    struct record_search search = {stage->world.hub.store,  &stage->world.hub.keys, member,
                                   stage->world.clock.wall, &stage->arena,          {3, 3, 3, 3}};
    return record_search_run(&search, typed);
}

/* How many residents, requests, bookings and loans are found, as four digits. */
static const char *count(struct stage *stage, const struct member *member, const char *typed)
{
    struct record_results results = run(stage, member, typed);
    CHECK(results.is_whole);
    return arena_printf(&stage->arena, "%zu%zu%zu%zu", results.of[0].n, results.of[1].n,
                        results.of[2].n, results.of[3].n);
}

/* Returns whether a stored block of the search index contains this text when it is decrypted. */
static bool index_has(struct stage *stage, const char *text)
{
    struct copy_key key;
    SCOPED_BUF plain = {};
    bool has = false;
    copy_key_derive(&stage->world.hub.keys, &key);
    struct query *query = db_query(store_db(stage->world.hub.store),
                                   "SELECT id, box FROM search_block WHERE box IS NOT NULL", "");
    while (query_next(query)) {
        size_t len = 0;
        const void *box = query_blob(query, 1, &len);
        CHECK(block_decrypt(&key, query_int(query, 0), box, len, &plain));
        has = has || strstr(plain.data, text) != nullptr;
    }
    return has;
}

static const struct {
    const struct member *member;
    const char *typed, *found;
} cases[] = {
    {&head, "王", "3111"},
    {&head, "王阿姨", "0100"},
    {&head, "王秀兰", "2000"},
    {&head, "王　漏水", "0100"},
    {&head, "王 着火", "0000"},
    {&head, "ＶＥＲＹ wet", "0100"},
    {&head, "乐乐", "0010"},
    {&head, "轮椅", "0001"},
    {&head, "李建华", "1000"},
    {&head, "哪里坏了", "0000"},
    {&head, "demo", "0000"},
    {&head, "|;=<>#%", "0000"},
    /* Pinyin */
    {&head, "wangxiulan", "2000"},
    {&head, "Wang Xiu Lan", "2000"},
    {&head, "wxl", "2000"},
    {&head, "wangxl", "2000"},
    {&head, "wxll", "1000"},
    {&head, "wangxiula", "0000"},
    {&head, "wang'ayi lshui", "0100"},
    {&head, "chf", "0100"},
    {&head, "lele", "0010"},
    {&head, "yueyue", "0010"},
    {&head, "lunyi", "0001"},
    {&head, "fjxc 3-2-501", "1100"},
    /* The name and the estate are separate texts, so no match may span both. */
    {&head, "lanfang", "0000"},
    {&head, "lei", "0000"},
    {&head, "mimi", "0000"},
    {&greeter, "loushui", "0000"},
    {&greeter, "ldd", "0100"},
    /* Phone numbers */
    {&head, "0021", "1111"},
    {&head, "0022", "1000"},
    {&head, "+86 138-0000-0021", "1111"},
    {&head, "王阿姨 138 0000 0021", "0100"},
    {&head, "13900000021", "0000"},
    {&head, "990021", "1111"},
    {&head, "1380", "0000"},
    {&head, "021", "0000"},
    /* Addresses */
    {&head, "纺机新村3号楼", "1100"},
    {&head, "纺机 3栋2单元501室", "1100"},
    {&head, "3-2-501", "1100"},
    {&head, "2-3-501", "1000"},
    {&head, "纺机新村 501", "2100"},
    {&head, "望河3栋", "0000"},
    {&head, "1201", "1000"},
    /* A whole name in Latin letters falls back to its surname, but other words do not. */
    {&head, "Emma Wet", "0100"},
    {&head, "Emma wet", "0000"},
    {&greeter, "Emma Wet", "0000"},
    /* What each staff role may find */
    {&greeter, "王", "0011"},
    {&greeter, "0021", "0111"},
    {&greeter, "0021 漏水", "0000"},
    {&greeter, "楼道灯", "0100"},
    {&officer, "王", "1011"},
    {&stranger, "0021", "0000"},
    {&stranger, "楼道灯", "0000"},
    /* Confidential requests, and the ordinary one that shares their title */
    {&head, "秘密", "0000"},
    {&head, "法律", "0000"},
    {&head, "7777", "0100"},
    {&greeter, "7777", "0000"},
    {&greeter, "约个时间", "0000"},
};

static void check_words(struct stage *stage)
{
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *typed = cases[i].typed;
        CHECK_STR(arena_printf(&stage->arena, "%s %s", typed, count(stage, cases[i].member, typed)),
                  arena_printf(&stage->arena, "%s %s", typed, cases[i].found));
    }
    CHECK_STR(run(stage, &head, "王秀兰").of[RECORD_RESIDENT].all[0].id, stage->wang);
    CHECK_STR(run(stage, &head, "wxl").of[RECORD_RESIDENT].all[0].id, stage->wang);
    CHECK_STR(
        count(stage, &head, "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"),
        "0000");
    CHECK(run(stage, &head, "漏水").of[RECORD_REQUEST].all[0].is_personal);
    CHECK(!run(stage, &head, "楼道灯").of[RECORD_REQUEST].all[0].is_personal);
    CHECK_STR(run(stage, &head, "小修").of[RECORD_REQUEST].all[0].id, stage->lamp);
}

/* Lets the manager take the request about a leak. While nobody has taken it, all staff of the
 * station can find it by its personal details; afterwards they cannot. */
static void take_leak(struct stage *stage)
{
    CHECK_STR(count(stage, &greeter, "0021 漏水"), "0100");
    CHECK_STR(count(stage, &officer, "漏水"), "0100");
    CHECK_STR(count(stage, &stranger, "漏水"), "0000");
    CHECK_STR(count(stage, &greeter, "秘密"), "0000");
    CHECK_STR(count(stage, &greeter, "7777"), "0000");
    submit(stage, stage->world.hub.store, OP_TAKE,
           arena_printf(&stage->arena, "{'ticket':'%s','by':'head'}", stage->leak), nullptr);
}

/* A search gives the same results before an index block is stored, after that, and after a
 * rebuild. */
static void test_words(void)
{
    static struct stage stage;
    begin(&stage);
    take_leak(&stage);
    check_words(&stage);
    fill_block(&stage);
    CHECK(index_has(&stage, "漏水") && !index_has(&stage, "秘密") && !index_has(&stage, stage.law));
    CHECK_INT(world_int(stage.world.hub.store,
                        "SELECT count(*) FROM search_block"
                        " WHERE instr(hex(box), hex(CAST('13800000021' AS BLOB))) > 0"),
              0);
    check_words(&stage);
    CHECK(world_holds(&stage.world));
    CHECK(!index_has(&stage, "漏水"));
    check_words(&stage);
    let_hub_index(&stage);
    CHECK(index_has(&stage, "漏水"));
    db_script(store_db(stage.world.hub.store), "UPDATE search_block SET box = substr(box, 2, 90)");
    check_words(&stage);
    end(&stage);
}

static void test_numbers(void)
{
    static struct stage stage;
    char shown[NUMBER_SHOWN_SIZE], short_number[NUMBER_SHORT_SIZE];
    begin(&stage);
    number_show(stage.booking, shown);
    slip_code_write(stage.world.hub.store, (struct slip_keys){.hub = &stage.world.hub.keys},
                    stage.booking, COPY_STAFF, short_number);
    CHECK_STR(count(&stage, &greeter, shown), "0010");
    CHECK_STR(count(&stage, &greeter, short_number), "0010");
    CHECK_STR(count(&stage, &greeter, stage.law), "0100");
    CHECK_STR(count(&stage, &stranger, stage.leak), "0000");
    CHECK_STR(count(&stage, &stranger, shown), "0000");
    CHECK_STR(count(&stage, &stranger, short_number), "0000");
    end(&stage);
}

static const char *print_label(struct stage *stage, const char *body)
{
    struct code code = {.kind = CODE_THING};
    char *shown = arena_alloc(&stage->arena, CODE_SHOWN_SIZE);
    str_copy(code.body, sizeof code.body, body);
    code_show(&code, shown);
    return shown;
}

static void test_item_codes(void)
{
    static struct stage stage;
    begin(&stage);
    const char *loan =
        make_ticket(&stage, OP_LEND, "'item':'chairs','group':'chair','thing':'CHAIR001'", nullptr);
    world_settle(&stage.world);
    const char *const typed[] = {print_label(&stage, "CHAIR001"), "CHAIR001", "chai-r 001"};
    for (size_t i = 0; i < sizeof typed / sizeof typed[0]; i++) {
        struct record_results results = run(&stage, &greeter, typed[i]);
        CHECK(results.of[RECORD_LOAN].n == 1 && results.unlent_code == nullptr &&
              str_equal(results.of[RECORD_LOAN].all[0].id, loan));
        CHECK_STR(count(&stage, &stranger, typed[i]), "0000");
    }
    CHECK_STR(count(&stage, &greeter, "CHAIR002"), "0000");
    CHECK_STR(run(&stage, &greeter, print_label(&stage, "CHAIR002")).unlent_code, "CHAIR002");
    CHECK(run(&stage, &stranger, print_label(&stage, "CHAIR002")).unlent_code == nullptr);
    end(&stage);
}

static void pass_erase_days(struct stage *stage)
{
    for (int i = 0; i < 2; i++) {
        stage->world.clock.wall += 20 * (instant)DAY_S;
        instant next = 0;
        CHECK_INT(store_run_due(stage->world.hub.store, stage->world.clock.wall, &next), OK);
    }
}

static void test_erasing(void)
{
    static struct stage stage;
    begin(&stage);
    fill_block(&stage);
    submit(&stage, stage.world.kiosks[0].store, OP_WITHDRAW,
           arena_printf(&stage.arena, "{'ticket':'%s'}", stage.leak), nullptr);
    world_settle(&stage.world);
    CHECK_STR(count(&stage, &head, "漏水"), "0100");
    enter(&stage,
          arena_printf(&stage.arena, "'estate':'e','building':4,'person':'%s','version':1",
                       stage.wang),
          "{'name':'汪秀兰'}");
    CHECK_STR(count(&stage, &head, "李建华"), "0000");
    CHECK_STR(count(&stage, &head, "汪秀兰 4栋"), "1000");
    pass_erase_days(&stage);
    /* The words must be gone from the index at once, before the hub has indexed again. */
    CHECK(!index_has(&stage, "漏水") && !index_has(&stage, "李建华"));
    let_hub_index(&stage);
    CHECK(index_has(&stage, "王河") && !index_has(&stage, "漏水") && !index_has(&stage, "乐乐"));
    CHECK_STR(count(&stage, &head, "漏水"), "0000");
    CHECK_STR(count(&stage, &head, "小修"), "0200");
    end(&stage);
}

static const char *take_step(struct stage *stage, enum op_kind kind, const char *ticket,
                             const char *members, const char *personal)
{
    return submit(stage, stage->world.hub.store, kind,
                  arena_printf(&stage->arena, "{'ticket':'%s',%s}", ticket, members), personal);
}

static void check_steps(struct stage *stage)
{
    CHECK_STR(count(stage, &head, "钥匙"), "0100");
    CHECK_STR(count(stage, &head, "阀门"), "0100");
    CHECK_STR(count(stage, &head, "旧话"), "0100");
    CHECK_STR(count(stage, &head, "王阿姨 yaoshi 阀门"), "0100");
    CHECK_STR(count(stage, &officer, "供电所 梯子"), "0100");
    CHECK_STR(count(stage, &greeter, "梯子"), "0000");
    CHECK_STR(count(stage, &head, "楼道灯 阀门"), "0000");
    CHECK_STR(count(stage, &head, "离婚"), "0000");
    CHECK(run(stage, &head, "阀门").of[RECORD_REQUEST].all[0].is_personal);
    /* The greeter may find the request only by the note that she typed herself. */
    CHECK_STR(count(stage, &greeter, "小修 钥匙"), "0100");
    CHECK_STR(count(stage, &greeter, "阀门"), "0000");
    CHECK_STR(count(stage, &greeter, "钥匙 漏水"), "0000");
    CHECK_STR(count(stage, &officer, "钥匙"), "0000");
    CHECK_STR(count(stage, &stranger, "钥匙"), "0000");
}

/* Tests searching the notes that staff typed on a request, which are in another index block than
 * the request. One note is unencrypted, as an earlier release wrote it. */
static void test_steps(void)
{
    static struct stage stage;
    begin(&stage);
    struct store *hub = stage.world.hub.store;
    take_leak(&stage);
    fill_block(&stage);
    const char *note =
        take_step(&stage, OP_REQUEST_NOTE, stage.leak, "'by':'li'", "{'note':'钥匙在邻居家'}");
    take_step(&stage, OP_REPLY, stage.leak, "'by':'head','note':'[sealed]','only_texts':1",
              "{'texts':{'note':'明天来换阀门'}}");
    const char *plain =
        take_step(&stage, OP_REPLY, stage.lamp, "'by':'head','note':'旧话'", nullptr);
    take_step(&stage, OP_JOB_PASS, stage.lamp,
              "'by':'head','desk':'[sealed]','words':'[sealed]','only_texts':1",
              "{'texts':{'desk':'供电所','words':'带梯子'}}");
    take_step(&stage, OP_REQUEST_NOTE, stage.law, "'by':'head'", "{'note':'离婚'}");
    check_steps(&stage);
    fill_block(&stage);
    CHECK(index_has(&stage, "钥匙") && index_has(&stage, "旧话") && !index_has(&stage, "离婚"));
    check_steps(&stage);
    /* Imitate the index of an earlier release, which did not cover the notes on requests. */
    db_script(
        store_db(hub),
        "DELETE FROM search_block WHERE id > 0; UPDATE meta SET value = '1' WHERE key = 'search_version'");
    check_steps(&stage);
    let_hub_index(&stage);
    CHECK(index_has(&stage, "钥匙"));
    for (int i = 0; i < 2; i++) {
        const char *words = i == 0 ? "钥匙" : "旧话";
        submit(&stage, hub, OP_STRIKE,
               arena_printf(&stage.arena,
                            "{'by':'head','station':'demo','what':'step','ref':'%s','part':'%s'}",
                            i == 0 ? stage.leak : stage.lamp, i == 0 ? note : plain),
               nullptr);
        CHECK(!index_has(&stage, words));
        let_hub_index(&stage);
        CHECK_STR(count(&stage, &head, words), "0000");
        CHECK(index_has(&stage, "阀门"));
    }
    take_step(&stage, OP_REFUSE, stage.leak, "'by':'head','note':'N'", nullptr);
    pass_erase_days(&stage);
    CHECK(!index_has(&stage, "阀门"));
    CHECK_STR(count(&stage, &head, "阀门"), "0000");
    end(&stage);
}

/* Tests erasing a request that was noted as a wish during a care visit. The hub assigns its ticket
 * number, so the op itself names none. */
static void test_erasing_a_wish(void)
{
    static struct stage stage;
    static const char content[] = CONTENT("", "纺机新村") FORM(
        "jot", "记一件事",
        "'for_staff':true,") ",['care','c',{'id':'c','station':'demo',"
                             "'name':'C','erase_days':10,'kinds':[{'id':'week','way':'visit','every_days':7}]}]";
    begin(&stage);
    struct store *hub = stage.world.hub.store;
    fixture_publish_changed(hub, 3, nullptr, nullptr, quote(&stage, content));
    /* Start a new index block, so that no other erasure can drop the wish's block. */
    fill_block(&stage);
    const char *person = arena_printf(&stage.arena, "'by':'head','person':'%s'", stage.wang);
    submit(&stage, hub, OP_CARE_OPEN, arena_printf(&stage.arena, "{%s}", person), nullptr);
    submit(
        &stage, hub, OP_CARE_WISH,
        arena_printf(&stage.arena, "{%s,'request':'jot','urgency':'u','kiosk':'demo-1'}", person),
        "{'name':'欧阳'}");
    fill_block(&stage);
    struct record_hits hits = run(&stage, &head, "欧阳").of[RECORD_REQUEST];
    CHECK(hits.n == 1 && index_has(&stage, "欧阳"));
    submit(&stage, hub, OP_REFUSE,
           arena_printf(&stage.arena, "{'ticket':'%s','by':'head','note':'N'}", hits.all[0].id),
           nullptr);
    pass_erase_days(&stage);
    CHECK(!index_has(&stage, "欧阳"));
    CHECK_STR(count(&stage, &head, "欧阳"), "0000");
    end(&stage);
}

static void test_content(void)
{
    static struct stage stage;
    begin(&stage);
    fill_block(&stage);
    struct store *hub = stage.world.hub.store;
    fixture_publish_changed(hub, 3, nullptr, nullptr, quote(&stage, CONTENT(SECRET, "纺机新村")));
    CHECK_STR(count(&stage, &head, "漏水"), "0000");
    let_hub_index(&stage);
    CHECK(!index_has(&stage, "漏水") && index_has(&stage, "王河"));
    fixture_publish_changed(hub, 4, nullptr, nullptr, quote(&stage, CONTENT("", "新纺家园")));
    let_hub_index(&stage);
    CHECK_STR(count(&stage, &head, "漏水"), "0100");
    CHECK_STR(count(&stage, &head, "新纺家园"), "2000");
    end(&stage);
}

/* Tests searching a request whose encrypted personal data is so large, as with a voice note, that
 * the kiosk sends it in parts after the op. */
static void test_envelope_in_parts(void)
{
    static struct stage stage;
    begin(&stage);
    make_ticket(&stage, OP_FILE, "'request':'fix','grid':'g1','urgency':'u'",
                arena_printf(&stage.arena, "{'name':'孙','note':'%0100000d'}", 0));
    for (int i = 0; i < 5 && strcmp(count(&stage, &head, "小修"), "0300") != 0; i++) {
        link_exchange(&stage.world.kiosks[0], &stage.world.hub, false);
    }
    fill_block(&stage);
    CHECK_STR(count(&stage, &head, "小修"), "0300");
    CHECK_STR(count(&stage, &head, "孙"), "0000");
    world_settle(&stage.world);
    CHECK_STR(count(&stage, &head, "孙"), "0100");
    end(&stage);
}

/* Tests searching a database that has no search index yet, as after an upgrade. */
static void test_catching_up(void)
{
    static struct stage stage;
    begin(&stage);
    CHECK_INT(store_begin(stage.world.hub.store), OK);
    for (int i = 0; i < 6 * SEARCH_BLOCK_OPS; i++) {
        enter(&stage, "'estate':'far','building':1", "{'name':'王秀兰香'}");
    }
    CHECK_INT(store_commit(stage.world.hub.store), OK);
    struct record_results results = run(&stage, &head, "漏水");
    CHECK(!results.is_whole && results.of[RECORD_REQUEST].n == 0);
    world_hub_time(&stage.world);
    CHECK(count_missing(&stage) > 1);
    let_hub_index(&stage);
    CHECK_STR(count(&stage, &head, "漏水"), "0100");
    struct record_hits residents = run(&stage, &head, "王秀兰").of[RECORD_RESIDENT];
    CHECK(residents.n == 3 && residents.has_more);
    CHECK_STR(residents.all[0].id, stage.wang);
    end(&stage);
}

static void test_buildings(void)
{
    static const char *const labels[] = {"A栋",  "A1栋",    "1-3栋", "1栋",  "3栋",    "甲3号楼",
                                         "三组", "8号之一", "B2",    "东楼", "Block C"};
    /* Each row has a query and the building labels that it must find. */
    static const char *const sought[][2] = {{"A座", "A栋"},
                                            {"翠湖ａ 幢201", "A栋"},
                                            {"A楼", "A栋"},
                                            {"翠湖苑A-2-201", "A栋"},
                                            {"A-1-201", ""},
                                            {"Block A", "A栋"},
                                            {"C座", "Block C"},
                                            {"翠湖苑A", "A栋A1栋"},
                                            {"A1座", "A1栋"},
                                            {"1－3号楼", "1-3栋"},
                                            {"1-3", "1-3栋"},
                                            {"1-3-2-201", "1-3栋"},
                                            {"1栋", "1栋"},
                                            {"三栋二单元", "3栋"},
                                            {"3-2-201", "3栋"},
                                            {"3#2梯201房", "3栋"},
                                            {"3栋2单元2楼1号", "3栋"},
                                            {"3座2单元2层01", "3栋"},
                                            {"3栋2楼201室", "3栋"},
                                            {"3栋2单元2楼2号", ""},
                                            {"3栋5楼201", ""},
                                            {"3＃楼2门洞201户", "3栋"},
                                            {"chy3栋", "3栋"},
                                            {"3栋 3", ""},
                                            {"201 2", ""},
                                            {"翠湖苑甲三栋", "甲3号楼"},
                                            {"甲3-2-201", "甲3号楼"},
                                            {"第3组", "三组"},
                                            {"sanzu", "三组"},
                                            {"8号之1", "8号之一"},
                                            {"8号", "8号之一"},
                                            {"B2座", "B2"},
                                            {"翠湖苑东座", "东楼"}};
    SCOPED_ARENA arena = {};
    for (size_t i = 0; i < sizeof sought / sizeof sought[0]; i++) {
        struct terms terms = terms_parse(sought[i][0], &arena);
        const char *found = sought[i][0];
        for (size_t k = 0; k < sizeof labels / sizeof labels[0]; k++) {
            SCOPED_BUF text = {};
            terms_fold_text("Green Lake", &text);
            terms_fold_label("翠湖苑", labels[k], &arena, &text);
            terms_fold_text("2单元201", &text);
            found = arena_printf(&arena, "%s%s", found,
                                 terms_match(&terms, text.data) ? labels[k] : "");
        }
        CHECK_STR(found, arena_printf(&arena, "%s%s", sought[i][0], sought[i][1]));
    }
}

static void test_words_that_look_like_addresses(void)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF name = {};
    struct terms terms = terms_parse("王一栋", &arena);
    terms_fold_text("王一栋", &name);
    CHECK(terms_match(&terms, name.data) && terms_begin(&terms, name.data));
    terms_fold_phone("13800000021", &name);
    terms_fold_text("张三问社保，501 的门锁坏了，12 日丢了单车", &name);
    static const char *const no_addresses[] = {"张三 社保", "张三 门",  "0021社保",
                                               "0021 门锁", "501 门锁", "12 单车"};
    for (size_t i = 0; i < sizeof no_addresses / sizeof no_addresses[0]; i++) {
        terms = terms_parse(no_addresses[i], &arena);
        CHECK(terms_match(&terms, name.data));
    }
}

static void test_floor_in_a_text(void)
{
    static const char *const sought[] = {"3栋5楼1号", "3栋5楼", "5楼1号", "3栋501",
                                         "3栋5楼1号门口"};
    SCOPED_ARENA arena = {};
    SCOPED_SECRET_BUF text = {};
    terms_fold_text("3栋5楼1号门口漏水，4楼2个灯不亮", &text);
    for (size_t i = 0; i < sizeof sought / sizeof sought[0]; i++) {
        struct terms terms = terms_parse(sought[i], &arena);
        CHECK(terms_match(&terms, text.data));
    }
    struct terms lamps = terms_parse("402", &arena);
    CHECK(!terms_match(&lamps, text.data));
}

int main(void)
{
    test_words();
    test_buildings();
    test_words_that_look_like_addresses();
    test_floor_in_a_text();
    test_numbers();
    test_item_codes();
    test_erasing();
    test_steps();
    test_erasing_a_wish();
    test_content();
    test_envelope_in_parts();
    test_catching_up();
    return check_done();
}
