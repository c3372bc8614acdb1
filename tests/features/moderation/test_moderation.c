/* Tests the moderation of public texts, and of texts typed by staff that belong to no ticket. Staff
 * work on the hub's pages at the first kiosk, and visitors read the second. world_stop checks that
 * rebuilding the tables from the op log gives the same rows. */
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/neighbours.h"
#include "core/pages/ledger.h"
#include "core/store/body.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/records/query.h"
#include "features/data_rights/erase.h"
#include "features/riders/concern.h"
#include "features/stats/manual_entry/supplement.h"
#include "features/wall/posting.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/hire.h"
#include "support/steps.h"

#define SECRET "王小虎的工资"
#define EVENT "large.2026-11-23"

static const char content[] =
    "['request','voice',{'id':'voice','station':'demo','name':'V','in_public':{'answer_hours':12},"
    "'urgencies':[{'id':'urgent','name':'U','within':{'unit':'hours','n':168}}]}],"
    "['occasion','help',{'id':'help','station':'demo','name':'H','page':'p'}],"
    "['page','p',{'id':'p','station':'demo','name':'P','icon':'board'}],"
    "['wall','wishes',{'id':'wishes','station':'demo','page':'p','request':'hazard',"
    "'neighbours':'support','never':['号楼'],'steps':[{'id':'a','name':'A'},{'id':'b','name':'B'},"
    "{'id':'c','name':'C'}]}],"
    "['matching','demo',{'id':'demo','station':'demo','page':'p','days':100,'jobs':{'page':'p','days':14}}],"
    "['figure','leaflets',{'id':'leaflets','station':'demo','name':'L','counts':'events'}]";

struct stage {
    struct world world;
    struct clerk officer, head, greeter;
    struct arena arena;
    char last[2 * OP_ID_SIZE + 1]; /* the id of the op that was made last */
    char ticket[TICKET_SIZE];
};

#define P(...) arena_printf(&stage->arena, __VA_ARGS__)

static const char *with_quotes(char *text)
{
    for (char *at = text; (at = strchr(at, '\'')) != nullptr;) {
        *at = '"';
    }
    return text;
}

static enum reason submit(struct stage *stage, const struct clerk *clerk, enum op_kind kind,
                          const char *body, const char *personal)
{
    struct intent *intent = arena_alloc(&stage->arena, sizeof *intent);
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    struct intent_answer answer;
    intent->kind = kind;
    intent->is_whole = intent->is_signed = true;
    intent->signer = clerk->keys;
    intent->person.erase_days = 90;
    str_copy(intent->whole.by, sizeof intent->whole.by, clerk->member.id);
    str_copy(intent->whole.body, sizeof intent->whole.body, body);
    str_copy(intent->person.json, sizeof intent->person.json, personal);
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    hex_encode(answer.op.bytes, OP_ID_SIZE, stage->last);
    world_settle(&stage->world);
    return answer.verdict.code == VERDICT_REFUSED ? answer.verdict.reason
                                                  : work_verdict(&stage->world, &answer.op).reason;
}

/* Submits an op as this staff member, and returns the reason in its verdict. `members` are the
 * body's JSON members, with ' for ". */
static enum reason send(struct stage *stage, const struct clerk *clerk, enum op_kind kind,
                        const char *members)
{
    return submit(stage, clerk, kind, with_quotes(P("{%s,'by':'%s'}", members, clerk->member.id)),
                  "");
}

/* Opens a staff page. `typed` is NULL, or a NULL-terminated list of field names and their texts. */
static struct ledger_page look(struct stage *stage, const struct clerk *clerk, const char *path,
                               const char *const *typed)
{
    struct ledger_asker asker = {stage->world.hub.store, &stage->world.hub.keys, &clerk->member,
                                 stage->world.clock.wall, LANG_ZH};
    struct ledger_place *place = arena_alloc(&stage->arena, sizeof *place);
    str_copy(place->path, sizeof place->path, path);
    for (size_t i = 0; typed != nullptr && typed[2 * i] != nullptr; i++) {
        str_copy(place->typed[i].name, sizeof place->typed[i].name, typed[2 * i]);
        str_copy(place->typed[i].text, sizeof place->typed[i].text, typed[2 * i + 1]);
    }
    return ledger_make(&asker, place, &stage->arena);
}

static struct ledger_page walk(struct stage *stage, const char *path, const char *const *steps)
{
    struct ledger_asker asker = {stage->world.hub.store, &stage->world.hub.keys,
                                 &stage->officer.member, stage->world.clock.wall, LANG_ZH};
    return steps_walk(&asker, path, steps, &stage->arena);
}

#define TYPED(...) ((const char *const[]){__VA_ARGS__, nullptr})

static const struct outline_part *find_part(struct ledger_page page, const char *words)
{
    for (size_t i = 0; i < page.outline.n; i++) {
        const struct outline_part *part = &page.outline.parts[i];
        if ((part->label != nullptr && strstr(part->label, words) != nullptr) ||
            (part->line != nullptr && strstr(part->line, words) != nullptr)) {
            return part;
        }
    }
    return nullptr;
}

static bool offers(struct ledger_page page, const char *id)
{
    return ledger_page_part(&page, id) != nullptr;
}

static void press(struct stage *stage, const struct clerk *clerk, struct ledger_page page,
                  const char *id)
{
    const struct outline_part *part = ledger_page_part(&page, id);
    CHECK(part != nullptr);
    if (part != nullptr) {
        const struct ledger_deed *deed = part->deed;
        CHECK_INT(submit(stage, clerk, deed->kind, deed->body, ""), REASON_NONE);
    }
}

/* Checks that four years later `words` are no longer on the moderation page `list`, but are found
 * behind its link to earlier texts. */
static void check_found_later(struct stage *stage, const char *list, const char *words)
{
    instant now = stage->world.clock.wall;
    stage->world.clock.wall += (instant)DAY_S * 4 * 365;
    struct ledger_page page = look(stage, &stage->head, list, nullptr);
    const struct outline_part *earlier = ledger_page_part(&page, "texts.earlier");
    CHECK(earlier != nullptr && find_part(page, words) == nullptr);
    if (earlier != nullptr) {
        page = look(stage, &stage->head, earlier->go, nullptr);
        const struct outline_part *row = find_part(page, words);
        CHECK(!offers(page, "texts.earlier"));
        CHECK(row != nullptr &&
              str_equal(look(stage, &stage->head, row->go, nullptr).up, earlier->go));
    }
    stage->world.clock.wall = now;
}

/* Finds `words` on the moderation page `list` and removes (strikes) them as the manager. A
 * community worker must not see them there. */
static void strike_now(struct stage *stage, const char *list, const char *words)
{
    CHECK(find_part(look(stage, &stage->officer, list, nullptr), words) == nullptr);
    const struct outline_part *row = find_part(look(stage, &stage->head, list, nullptr), words);
    CHECK(row != nullptr);
    if (row != nullptr) {
        struct ledger_page page = look(stage, &stage->head, row->go, nullptr);
        CHECK(find_part(page, words) != nullptr);
        press(stage, &stage->head, page, "text.strike");
        CHECK(find_part(look(stage, &stage->head, list, nullptr), words) == nullptr);
    }
}

static void strike(struct stage *stage, const char *list, const char *words)
{
    if (!str_starts(list, "strike/step/")) {
        check_found_later(stage, list, words);
    }
    strike_now(stage, list, words);
}

/* Returns whether SECRET occurs unencrypted: in the op log if `is_log`, and otherwise in what the
 * features store and send. */
static bool has_plain(struct store *store, bool is_log)
{
    return world_int(store,
                     is_log
                         ? "SELECT count(*) FROM op WHERE instr(body, '" SECRET "') > 0"
                         : "SELECT count(*) FROM (SELECT body AS t FROM feed"
                           " UNION ALL SELECT body FROM board UNION ALL SELECT said FROM posting"
                           " UNION ALL SELECT note FROM ticket_event"
                           " UNION ALL SELECT what || employer || told FROM offer"
                           " UNION ALL SELECT words FROM recap UNION ALL SELECT words FROM concern"
                           " UNION ALL SELECT words FROM supplement"
                           " UNION ALL SELECT zh FROM session_off) AS texts"
                           " WHERE instr(t, '" SECRET "') > 0") > 0;
}

static bool is_shown(struct stage *stage)
{
    return has_plain(stage->world.kiosks[1].store, false);
}

static bool is_anywhere(struct stage *stage)
{
    return is_shown(stage) || has_plain(stage->world.kiosks[0].store, false) ||
           has_plain(stage->world.hub.store, false);
}

static void pass_days(struct stage *stage, int days)
{
    for (int day = 0; day < days; day += 20) {
        stage->world.clock.wall += 20 * (instant)DAY_S;
        world_hub_time(&stage->world);
        world_settle(&stage->world);
    }
}

/* ---- the concerns board ---- */

static const char *on_board(struct stage *stage)
{
    struct concerns all;
    concern_read(stage->world.kiosks[1].store, "demo", "voice", stage->world.clock.wall,
                 &stage->arena, &all);
    CHECK_INT(all.n, 1);
    return all.last_n > 0 ? all.last[0].words : "none";
}

static struct ledger_page write_for_board(struct stage *stage, const char *words)
{
    return look(stage, &stage->officer, P("concerns/%s/look", stage->ticket),
                TYPED("words", words));
}

static void close_concern(struct stage *stage)
{
    struct intent *intent = arena_alloc(&stage->arena, sizeof *intent);
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    struct intent_answer answer;
    *intent = (struct intent){.kind = OP_FILE, .file = {.request = "voice", .urgency = "urgent"}};
    str_copy(intent->person.json, sizeof intent->person.json, "{\"name\":\"刘大勇\"}");
    intent->person.erase_days = 30;
    intent_submit(&maker, intent, &answer);
    str_copy(stage->ticket, sizeof stage->ticket, answer.ticket);
    world_settle(&stage->world);
    work(&stage->world, &stage->officer, OP_TAKE, stage->ticket, "");
    CHECK(!offers(write_for_board(stage, "办好了一半"), "concern.publish"));
    CHECK_INT(work(&stage->world, &stage->officer, OP_DONE, stage->ticket, SECRET).code,
              VERDICT_ACCEPTED);
}

static void test_only_public_words_reach_the_board(struct stage *stage)
{
    close_concern(stage);
    CHECK_STR(on_board(stage), "");
    CHECK(!is_shown(stage));
    CHECK(
        offers(look(stage, &stage->officer, "concerns", nullptr), P("concern.%s", stage->ticket)));
    const char *number = P("%.3s-%.4s-%s", stage->ticket, stage->ticket + 3, stage->ticket + 7);
    CHECK(find_part(look(stage, &stage->officer, "concerns", nullptr), number) != nullptr);
    CHECK_STR(look(stage, &stage->greeter, "concerns", nullptr).path, "");
    CHECK(offers(write_for_board(stage, "请打１３８－００００－１１１１"), "concern.rewrite"));
    CHECK(offers(write_for_board(stage, "3号楼的骑手"), "concern.rewrite"));
    CHECK(offers(write_for_board(stage, "已帮刘大勇问到"), "concern.rewrite"));
    const char *about = P("'ticket':'%s','zh':", stage->ticket);
    CHECK_INT(send(stage, &stage->officer, OP_CONCERN_WORDS, P("%s'138 0000 1111'", about)),
              REASON_OFFER_PHONE);
    CHECK_INT(send(stage, &stage->officer, OP_CONCERN_WORDS, P("%s'3号楼'", about)),
              REASON_POSTING_TELLS);
    press(stage, &stage->officer, write_for_board(stage, "东门划了车位"), "concern.publish");
    CHECK_STR(on_board(stage), "东门划了车位");

    /* The outcome that was published on the board is removed, because it is no longer true of a
     * request that is open again. */
    CHECK_INT(work(&stage->world, &stage->officer, OP_REDO, stage->ticket, "没划").code,
              VERDICT_ACCEPTED);
    CHECK_STR(on_board(stage), "");
}

static void test_board_words_are_struck_and_erased(struct stage *stage)
{
    close_concern(stage);
    press(stage, &stage->officer, write_for_board(stage, SECRET), "concern.publish");
    CHECK(is_shown(stage));
    strike(stage, "strike/concern", SECRET);
    CHECK_STR(on_board(stage), "");
    press(stage, &stage->officer, write_for_board(stage, SECRET), "concern.publish");
    CHECK(is_shown(stage));
    pass_days(stage, 120);
    CHECK(!is_anywhere(stage));
    CHECK(!offers(write_for_board(stage, "后来的话"), "concern.publish"));

    /* Erasing one public request (concern) must not keep the next one's outcome from being
     * published. */
    close_concern(stage);
    CHECK(offers(write_for_board(stage, "后来的话"), "concern.publish"));
}

/* A hub of an earlier release has sent kiosks a request's closing reply as part of the public
 * board, and the upgrade must remove it. */
static void test_an_upgrade_remakes_the_board(struct stage *stage)
{
    struct db *db = store_db(stage->world.hub.store);
    close_concern(stage);
    db_run(db, "UPDATE feed SET body = '[\"" SECRET "\"]' WHERE key = 'demo/concerns'", "");
    db_run(store_db(stage->world.kiosks[1].store),
           "UPDATE board SET body = '[\"" SECRET "\"]' WHERE key = 'demo/concerns'", "");
    db_run(db, "INSERT INTO due(kind, key, at) VALUES('concern_board', 'demo', 1)", "");
    CHECK(is_shown(stage));
    pass_days(stage, 1);
    CHECK(!is_shown(stage));
    CHECK_STR(on_board(stage), "");
}

/* ---- the other boards ---- */

static void test_a_recap(struct stage *stage)
{
    static const char form[] = "events/note/" EVENT;
    struct ledger_page page =
        walk(stage, form, STEPS("5", "field.saying", "saying.own", "问6552-9988"));
    CHECK(find_part(page, text_get(LANG_ZH, MSG_PUBLIC_WORDS_HAS_PHONE)) != nullptr &&
          !offers(page, "event.save"));
    CHECK_INT(send(stage, &stage->officer, OP_RECAP,
                   "'event':'" EVENT "','station':'demo','date':'2026-11-23','version':1,"
                   "'came':5,'minutes':60,'teams':[],'words':'65529988'"),
              REASON_OFFER_PHONE);
    press(stage, &stage->officer,
          walk(stage, form, STEPS("5", "field.saying", "saying.own", SECRET)), "event.save");
    CHECK(is_shown(stage));
    strike(stage, "strike/recap", SECRET);
    CHECK(!is_anywhere(stage));
    CHECK_INT(world_int(stage->world.kiosks[1].store, "SELECT came FROM recap"), 5);
}

static struct ledger_page enter_job(struct stage *stage, const char *employer, const char *pay)
{
    return walk(stage, "matching/enter/job/-/-/-/-/-",
                STEPS("保洁", employer, "东门", pay, "赵", "13800001111"));
}

static void test_an_offer(struct stage *stage)
{
    const char *refusal = text_get(LANG_ZH, MSG_REASON_OFFER_PHONE);
    CHECK(find_part(walk(stage, "matching/enter/job/-/-/-/-/-", STEPS("保洁", "找138-0000-1111")),
                    refusal) != nullptr);
    CHECK(find_part(walk(stage, "matching/enter/job/-/-/-/-/-",
                         STEPS("保洁", "物业", "东门", "138-0000-1111")),
                    refusal) != nullptr);
    press(stage, &stage->officer, enter_job(stage, SECRET, "10000-15000"), "entry.save");
    CHECK(is_shown(stage));
    strike(stage, "strike/offer", SECRET);
    CHECK(!is_anywhere(stage));
    CHECK_INT(
        world_int(stage->world.kiosks[1].store, "SELECT count(*) FROM offer WHERE what = '保洁'"),
        1);
}

static void test_a_reason_for_calling_off(struct stage *stage)
{
    CHECK_INT(send(stage, &stage->officer, OP_SESSION_OFF,
                   P("'session':'%s','note':'问 138 0000 1111'", large)),
              REASON_OFFER_PHONE);
    CHECK_INT(send(stage, &stage->officer, OP_SESSION_OFF,
                   P("'session':'%s','note':'" SECRET "'", large)),
              REASON_NONE);
    CHECK(is_shown(stage));
    strike(stage, "strike/session", SECRET);
    CHECK(!is_anywhere(stage));
    CHECK(catalogue_find_session_notice(store_catalogue(stage->world.kiosks[1].store), large) !=
          nullptr);
}

/* Posts `words` on the public board of wishes, and returns the JSON member that identifies the
 * posting. */
static const char *post(struct stage *stage, const char *words)
{
    file(&stage->world, stage->ticket);
    work(&stage->world, &stage->officer, OP_TAKE, stage->ticket, "");
    CHECK_INT(send(stage, &stage->officer, OP_POST,
                   P("'wall':'wishes','zh':'%s','source':'%s'", words, stage->ticket)),
              REASON_NONE);
    return P("'posting':'%s'", stage->last);
}

static void test_a_wall(struct stage *stage)
{
    const char *posting = post(stage, SECRET);
    CHECK(is_shown(stage));
    strike(stage, "strike/posting", SECRET);
    CHECK(!is_anywhere(stage));
    CHECK_INT(send(stage, &stage->officer, OP_POSTING_STEP,
                   P("%s,'step':'c','zh':'" SECRET "'", posting)),
              REASON_NONE);
    CHECK(is_shown(stage));
    strike(stage, "strike/posting", SECRET);
    CHECK(!is_anywhere(stage));
}

static void test_words_that_only_the_history_still_has(struct stage *stage)
{
    const char *posting = post(stage, SECRET);
    CHECK_INT(send(stage, &stage->officer, OP_POSTING_CHANGE,
                   P("%s,'what':'words','zh':'一盏台灯'", posting)),
              REASON_NONE);
    CHECK(is_anywhere(stage));
    strike(stage, P("strike/step/%s", stage->ticket), SECRET);
    CHECK(!is_anywhere(stage));
}

static bool is_in_log(struct stage *stage)
{
    bool is_there = false;
    struct store *const stores[] = {stage->world.hub.store, stage->world.kiosks[0].store};
    const struct hub_keys common = personal_make_common_keys();
    for (size_t i = 0; i < sizeof stores / sizeof stores[0]; i++) {
        is_there = is_there || has_plain(stores[i], true);
        for (int64_t op = world_int(stores[i], "SELECT max(n) FROM op"); op > 0; op--) {
            json_auto_t *opened = envelope_open(stores[i], &common, op, nullptr);
            const json_t *texts = json_object_get(opened, "texts");
            is_there = is_there || strstr(row_text(texts, "zh"), SECRET) ||
                       strstr(row_text(texts, "note"), SECRET);
        }
    }
    return is_there;
}

/* Combines each way to put words on a public board with each way to take them off. The words must
 * then be gone from the op log too. */
static void test_removed_words_leave_the_log(struct stage *stage)
{
    static const struct {
        enum op_kind kind;
        const char *members;
    } ways[] = {{OP_POST, "'what':'words'"},
                {OP_POSTING_CHANGE, "'what':'words'"},
                {OP_POSTING_CHANGE, "'what':'fund'"},
                {OP_POSTING_STEP, "'step':'b'"},
                {OP_CONCERN_WORDS, nullptr}};
    for (size_t i = 0; i < 2 * sizeof ways / sizeof ways[0]; i++) {
        enum op_kind kind = ways[i / 2].kind;
        const char *about;
        if (kind == OP_CONCERN_WORDS) {
            close_concern(stage);
            about = P("'ticket':'%s'", stage->ticket);
        } else {
            about = P("%s,%s", post(stage, kind == OP_POST ? SECRET : "台灯"), ways[i / 2].members);
        }
        if (kind != OP_POST) {
            CHECK_INT(send(stage, &stage->officer, kind, P("%s,'zh':'" SECRET "'", about)),
                      REASON_NONE);
        }
        world_hub_time(&stage->world);
        CHECK(is_shown(stage) && is_in_log(stage));
        if (i % 2 == 0) {
            strike_now(stage, kind == OP_CONCERN_WORDS ? "strike/concern" : "strike/posting",
                       SECRET);
            world_hub_time(&stage->world);
            world_settle(&stage->world);
        } else {
            CHECK_INT(send(stage, &stage->officer, kind == OP_POST ? OP_POSTING_CHANGE : kind,
                           P("%s,'zh':'一位邻居'", about)),
                      REASON_NONE);
            pass_days(stage, 1);
        }
        CHECK_STR(is_anywhere(stage) || is_in_log(stage) ? P("case %zu", i) : "", "");
    }
    CHECK(world_int(stage->world.hub.store,
                    "SELECT count(*) FROM posting WHERE instr(said, '台灯') > 0") == 4);
}

/* The reason for cancelling a session must leave the op log when a manager strikes it, when it is
 * replaced, or when the session takes place after all. */
static void test_a_removed_reason_leaves_the_log(struct stage *stage)
{
    for (int way = 0; way < 3; way++) {
        stage->world.clock.wall++;
        CHECK_INT(send(stage, &stage->officer, OP_SESSION_OFF,
                       P("'session':'%s','note':'" SECRET "'", large)),
                  REASON_NONE);
        world_hub_time(&stage->world);
        CHECK(is_shown(stage) && is_in_log(stage));
        if (way == 0) {
            strike_now(stage, "strike/session", SECRET);
        } else {
            CHECK_INT(send(stage, &stage->officer, way == 1 ? OP_SESSION_OFF : OP_SESSION_ON,
                           P("'session':'%s','note':'%s'", large, way == 1 ? "停电" : "")),
                      REASON_NONE);
            stage->world.clock.wall += DAY_S;
        }
        world_hub_time(&stage->world);
        world_settle(&stage->world);
        CHECK_STR(is_anywhere(stage) || is_in_log(stage) ? P("way %d", way) : "", "");
    }
}

static void test_a_removed_wish_goes_with_its_resident(struct stage *stage)
{
    struct store *hub = stage->world.hub.store;
    struct rights_found found;
    struct rights_erased erased;
    SCOPED_BUF plan = {};
    const char *posting = post(stage, SECRET);
    CHECK_INT(send(stage, &stage->officer, OP_POSTING_REMOVE, P("%s,'zh':'写了名字'", posting)),
              REASON_NONE);
    CHECK(is_anywhere(stage) && is_in_log(stage));
    struct ledger_call call = {.store = hub,
                               .keys = &stage->world.hub.keys,
                               .member = &stage->head.member,
                               .station = "demo",
                               .catalogue = store_catalogue(hub),
                               .now = stage->world.clock.wall,
                               .arena = &stage->arena};
    struct rights_subject subject = rights_subject_parse(stage->ticket, &stage->arena);
    CHECK_INT(rights_find(&call, &contact_cost_least, &subject, &found), OK);
    rights_put_plan(&found, &plan);
    CHECK_INT(rights_erase(hub, "wang", "demo", plan.data, &erased), OK);
    world_hub_time(&stage->world);
    world_settle(&stage->world);
    CHECK(!is_anywhere(stage) && !is_in_log(stage));
}

/* ---- encrypted texts ---- */

static bool resident_reads(struct stage *stage, const char *words)
{
    SCOPED_BUF json = {};
    CHECK(query_ticket_opened_json(stage->world.hub.store, &stage->world.hub.keys, stage->ticket,
                                   &json, nullptr));
    return strstr(json.data, words) != nullptr;
}

static int64_t count_envelopes(struct store *store)
{
    return world_int(store, "SELECT count(*) FROM envelope WHERE box IS NOT NULL");
}

static void test_a_reply_and_a_note(struct stage *stage)
{
    struct store *hub = stage->world.hub.store;
    file(&stage->world, stage->ticket);
    work(&stage->world, &stage->officer, OP_TAKE, stage->ticket, "");
    const char *list = P("strike/step/%s", stage->ticket),
               *about = P("'ticket':'%s'", stage->ticket);
    CHECK_INT(send(stage, &stage->officer, OP_REPLY, P("%s,'note':'明天来修'", about)),
              REASON_NONE);
    CHECK_INT(send(stage, &stage->officer, OP_REPLY, P("%s,'note':'" SECRET "'", about)),
              REASON_NONE);
    const char *reply =
        P("'station':'demo','what':'step','ref':'%s','part':'%s'", stage->ticket, stage->last);
    CHECK_INT(submit(stage, &stage->officer, OP_REQUEST_NOTE,
                     with_quotes(P("{%s,'by':'li'}", about)), "{\"note\":\"女儿在外地\"}"),
              REASON_NONE);
    /* This note is sent unencrypted, as an earlier release did. */
    CHECK_INT(world_do(hub, &stage->world.hub.env, OP_DONE, stage->ticket,
                       ",\"by\":\"li\",\"note\":\"找老李\"", PROOF_NONE)
                  .code,
              VERDICT_ACCEPTED);
    int64_t before = count_envelopes(hub);
    CHECK(resident_reads(stage, SECRET) && resident_reads(stage, "找老李"));
    CHECK_INT(send(stage, &stage->officer, OP_STRIKE, reply), REASON_NO_RIGHT);
    strike(stage, list, SECRET);
    strike(stage, list, "女儿在外地");
    strike(stage, list, "找老李");
    CHECK_INT(send(stage, &stage->head, OP_STRIKE, reply), REASON_EDITED_MEANWHILE);
    CHECK(!resident_reads(stage, SECRET) && !resident_reads(stage, "找老李"));
    CHECK(resident_reads(stage, "明天来修"));
    world_hub_time(&stage->world);
    world_settle(&stage->world);
    CHECK_INT(count_envelopes(hub), before - 2);
    CHECK_INT(count_envelopes(stage->world.kiosks[0].store), before - 2);
    CHECK_INT(world_int(stage->world.kiosks[0].store,
                        "SELECT count(*) FROM ticket_event WHERE note = '找老李'"),
              0);
}

static void test_the_reason_for_a_removal_is_private(struct stage *stage)
{
    const char *posting = post(stage, "一盏台灯");
    CHECK_INT(send(stage, &stage->officer, OP_POSTING_REMOVE, P("%s,'zh':'" SECRET "'", posting)),
              REASON_NONE);
    CHECK(resident_reads(stage, SECRET));
    CHECK(!is_anywhere(stage) && !has_plain(stage->world.hub.store, true) &&
          !has_plain(stage->world.kiosks[0].store, true));
    pass_days(stage, 120);
    CHECK(!resident_reads(stage, SECRET));
    /* The one remaining encrypted text is the posting's own wording. */
    CHECK_INT(count_envelopes(stage->world.hub.store), 1);
}

/* Enters a figure by hand on the staff pages, or corrects the entry `was`, and returns the path of
 * the entry's page. Only a new entry asks for its session, amount and source. */
static const char *enter_amount(struct stage *stage, const char *was)
{
    struct ledger_page form =
        look(stage, &stage->head, P("supplement/new/leaflets/_/2026-11-23/_/0/%s", was), nullptr);
    const struct outline_part *other_event = ledger_page_part(&form, "session.2026-11-23");
    if (other_event != nullptr) {
        form = look(stage, &stage->head, other_event->go, nullptr);
        const char *amount = form.input.name;
        form = look(stage, &stage->head, form.input.then, TYPED(amount, "5"));
        form = look(stage, &stage->head, ledger_page_part(&form, "source.own")->go,
                    TYPED(amount, "5"));
        form =
            look(stage, &stage->head, form.input.then, TYPED(amount, "5", form.input.name, SECRET));
    }
    press(stage, &stage->head, form, "supplement.save");
    const char *page = P("supplement/one/%s", stage->last);
    CHECK(find_part(look(stage, &stage->head, page, nullptr), SECRET) != nullptr);
    return page;
}

static void test_the_source_of_a_manual_entry(struct stage *stage)
{
    struct store *hub = stage->world.hub.store;
    const char *page = enter_amount(stage, "_");
    CHECK(!is_anywhere(stage) && !has_plain(hub, true) &&
          !has_plain(stage->world.kiosks[0].store, true));
    struct ledger_page of_other_grid = look(stage, &stage->officer, page, nullptr);
    CHECK(str_equal(of_other_grid.path, page) && find_part(of_other_grid, SECRET) == nullptr);

    /* A correction keeps the text that names the figure's source in an encrypted envelope of its
     * own. */
    page = enter_amount(stage, P("%s", stage->last));
    CHECK_INT(count_envelopes(hub), 1);
    pass_days(stage, SUPPLEMENT_SOURCE_DAYS - 40);
    CHECK(find_part(look(stage, &stage->head, page, nullptr), SECRET) != nullptr);
    pass_days(stage, 60);
    CHECK(find_part(look(stage, &stage->head, page, nullptr),
                    text_get(LANG_ZH, MSG_TYPED_ERASED)) != nullptr);
    CHECK_INT(count_envelopes(hub), 0);
    CHECK_INT(world_int(hub, "SELECT n FROM supplement"), 5);
}

int main(void)
{
    static void (*const tests[])(struct stage *) = {
        test_only_public_words_reach_the_board,
        test_board_words_are_struck_and_erased,
        test_an_upgrade_remakes_the_board,
        test_a_recap,
        test_an_offer,
        test_a_reason_for_calling_off,
        test_a_wall,
        test_words_that_only_the_history_still_has,
        test_removed_words_leave_the_log,
        test_a_removed_reason_leaves_the_log,
        test_a_removed_wish_goes_with_its_resident,
        test_a_reply_and_a_note,
        test_the_reason_for_a_removal_is_private,
        test_the_source_of_a_manual_entry,
    };
    static struct stage one;
    struct stage *stage = &one;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        memset(stage, 0, sizeof *stage);
        world_start_with(&stage->world, 2, with_quotes(P("%s", content)));
        hire_alone(&stage->world, "li", MEMBER_OFFICER, "demo", &stage->officer);
        hire_alone(&stage->world, "wang", MEMBER_HEAD, "demo", &stage->head);
        hire(&stage->world, "zhao", MEMBER_GREETER, "demo", &stage->greeter);
        tests[i](stage);
        world_stop(&stage->world);
        arena_fini(&stage->arena);
    }
    return check_done();
}
