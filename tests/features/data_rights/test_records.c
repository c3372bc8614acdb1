/* Tests the erasure of a person's records on request. The op sequence in tests/system/rights has
 * every kind of op, and gives all envelopes of personal data one phone number, so a new feature's
 * envelope is tested here automatically. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/privacy.h"
#include "core/store/body.h"
#include "features/api_keys/api_key.h"
#include "features/data_rights/copy.h"
#include "features/data_rights/erase.h"
#include "features/matching/content.h"
#include "features/notifications/notification.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "system/rights/story.h"

#define KEPT                                                                                       \
    " FROM envelope e JOIN op o ON o.n = e.op WHERE e.box IS NOT NULL"                             \
    " AND o.kind NOT IN('search_miss', 'search_dismiss', 'use_day',"                               \
    " 'channel_add', 'staff_phone')"

static struct ledger_call begin_call(struct story *story, char actor)
{
    return (struct ledger_call){.store = story->data.store,
                                .keys = &story->data.keys,
                                .member = &story_actor(story, actor)->member,
                                .now = story->clock.wall,
                                .arena = &story->arena,
                                .catalogue = store_catalogue(story->data.store),
                                .station = "demo"};
}

static struct rights_found find(struct story *story, char actor, bool is_resident)
{
    struct ledger_call call = begin_call(story, actor);
    struct rights_subject subject = {is_resident ? row_text(story->names, "her") : "",
                                     is_resident ? "" : "13800000000", "", ""};
    struct rights_found found;
    CHECK_INT(rights_find(&call, &contact_cost_least, &subject, &found), OK);
    return found;
}

static int64_t count(struct story *story, const char *sql)
{
    return db_int(store_db(story->data.store), -1, sql, "");
}

static void check_copy(struct ledger_call *call, const struct rights_record *record)
{
    struct rights_line *lines = nullptr;
    SCOPED_BUF copy = {};
    for (size_t i = 0, n = rights_copy_record(call, record, &lines); i < n; i++) {
        buf_printf(&copy, "%s: %s\n", lines[i].label, lines[i].text);
    }
    for (size_t i = 0; i < record->envelopes_len; i++) {
        json_auto_t *opened = ledger_open(call, record->envelopes[i]);
        SCOPED_FREE char *text = json_dumps(opened, JSON_COMPACT);
        for (const char *at = text; (at = strstr(at, "<z:")) != nullptr; at++) {
            if (copy.data == nullptr ||
                strstr(copy.data, arena_strndup(call->arena, at, strlen("<z:N>"))) == nullptr) {
                check_fail("the copy of a %s lacks a part of %s", record->kind, text);
            }
        }
    }
}

static void test_all_is_found_and_copied(struct story *story)
{
    struct ledger_call call = begin_call(story, 'a');
    json_auto_t *seen = json_object();
    for (int is_resident = 0; is_resident <= 1; is_resident++) {
        struct rights_found found = find(story, 'a', is_resident);
        for (const struct rights_record *one = found.records; one < found.records + found.n;
             one++) {
            check_copy(&call, one);
            CHECK(!one->is_confidential || !one->is_chosen);
            for (size_t i = 0; i < one->envelopes_len; i++) {
                json_object_set_new(seen, text_number(&story->arena, one->envelopes[i]),
                                    json_true());
            }
        }
    }
    CHECK(json_object_size(seen) > 20);
    CHECK_INT((int64_t)json_object_size(seen), count(story, "SELECT count(*)" KEPT));
}

static void test_a_name_lists_its_residents(struct story *story)
{
    struct ledger_call call = begin_call(story, 'a');
    const char *const names[] = {"Nobody", find(story, 'a', true).name};
    for (size_t i = 0; i < 2; i++) {
        struct rights_subject subject = {"", "", "", names[i]};
        struct rights_found found = {};
        CHECK_INT(rights_find(&call, &contact_cost_least, &subject, &found), OK);
        CHECK_INT(found.residents_len > 0, i > 0);
    }
}

static void test_other_stations(struct story *story)
{
    struct rights_found found = find(story, 'F', false);
    CHECK(found.elsewhere[0] != '\0');
    CHECK_INT((int64_t)found.residents_len, 0);
    for (size_t i = 0; i < found.n; i++) {
        CHECK_STR(found.records[i].ticket, "");
    }
}

/* Requests the erasure of the records found: all of them if `is_all`, and otherwise only those that
 * may be erased. */
static enum status erase(struct story *story, struct rights_found found, bool is_all)
{
    SCOPED_BUF plan = {};
    struct rights_erased erased;
    for (size_t i = 0; i < found.n; i++) {
        found.records[i].is_chosen = is_all || !rights_fate_holds(found.records[i].fate);
    }
    rights_put_plan(&found, &plan);
    enum status status = rights_erase(story->data.store, "h", "demo", plan.data, &erased);
    CHECK_INT((int64_t)erased.unended, 0);
    return status;
}

static enum reason submit(struct story *story, enum op_kind kind, const char *fields,
                          const char *sealed)
{
    struct story_row row = {.kind = kind, .fields = fields, .sealed = sealed};
    return story_submit(story, &row, 'h', STORY_AT_KIOSK).reason;
}

static void test_an_alert_holds(struct story *story)
{
    struct rights_found before = find(story, 'h', true);
    CHECK_INT(before.records[0].fate, FATE_UNWATCHED);
    story_mark(story);
    CHECK_INT(submit(story, OP_CARE_BEGIN, "'person':'$her','care':'daily-call','consent':'self'",
                     nullptr),
              REASON_NONE);
    story->clock.wall++;
    CHECK_INT(submit(story, OP_CARE_ENTER,
                     "'person':'$her','way':'call','result':'unanswered','day':20830", nullptr),
              REASON_NONE);
    CHECK_INT(find(story, 'h', true).records[0].fate, FATE_ALERT);
    CHECK_INT(erase(story, before, true), ERR_CONFLICT);
    story_undo(story);
}

static void test_the_resident_stays_erased(struct story *story)
{
    CHECK_INT(erase(story, find(story, 'h', true), true), OK);
    CHECK_INT(count(story, "SELECT count(*) FROM care_file WHERE closed_at = 0"), 0);
    CHECK_INT(count(story, "SELECT count(*) FROM sensor_device WHERE detached_at = 0"), 0);
    CHECK_INT(submit(story, OP_RESIDENT,
                     "'station':'demo','estate':'fangji','building':3,'person':'$her','version':1",
                     "'name':'~N'"),
              REASON_UNKNOWN_RESIDENT);
    CHECK_INT(submit(story, OP_RESIDENT_STATE, "'person':'$her','state':'here'", nullptr),
              REASON_UNKNOWN_RESIDENT);
    (void)submit(story, OP_CARE_ENTER, "'person':'$her','way':'visit','result':'seen','day':20830",
                 "'words':'~W'");
    CHECK_INT(
        count(story, "SELECT count(*)" KEPT " AND (o.kind = 'resident' OR o.kind LIKE 'care%')"),
        0);
    CHECK_INT((int64_t)find(story, 'h', true).n, 0);
}

static void test_a_text_is_in_the_copy(struct story *story)
{
    struct ledger_call call = begin_call(story, 'h');
    struct rights_found found = find(story, 'h', false);
    const struct rights_record *request = found.records;
    while (!str_equal(request->kind, "request")) {
        request++;
    }
    struct notification text = {.key = "copied",
                                .station = "demo",
                                .topic = "ticket",
                                .ref = request->ticket,
                                .priority = NOTIFICATION_RESIDENT,
                                .way = MESSAGING_TEXT,
                                .envelope_op = request->op,
                                .template_name = "request_done"};
    struct rights_line *lines = nullptr;
    size_t before = rights_copy_record(&call, request, &lines);
    CHECK_INT(notification_add(story->data.store, &text, story->clock.wall), 1);
    CHECK_INT((int64_t)rights_copy_record(&call, request, &lines), (int64_t)before + 1);
}

static int64_t count_copied(struct story *story, enum msg answer)
{
    struct ledger_call call = begin_call(story, 'h');
    struct rights_found found = find(story, 'a', false);
    struct api_key key;
    CHECK(api_key_find(call.store, "4567abcd", &key));
    const char *words = text_fmt(call.arena, LANG_ZH, answer, key.name);
    int64_t copied = 0;
    for (const struct rights_record *one = found.records; one < found.records + found.n; one++) {
        struct rights_line *lines = nullptr;
        for (size_t i = 0, n = rights_copy_record(&call, one, &lines); i < n; i++) {
            copied += strstr(lines[i].text, words) != nullptr;
        }
    }
    return copied;
}

static void test_consents_are_in_the_copy(struct story *story)
{
    struct story_row filing = {
        .kind = OP_FILE,
        .fields = "'ticket':'@k','request':'home-repair','grid':'g1','urgency':'usual',"
                  "'fields':{},'readers':{'api.4567abcd':0}",
        .sealed = "'name':'~R'"};
    int64_t noes = count(story, "SELECT count(*) FROM consent WHERE is_agreed = 0");
    CHECK_INT(count_copied(story, MSG_SHARING_REVIEW_YES), 1);
    story_mark(story);
    CHECK_INT(story_submit(story, &filing, 'v', STORY_AT_KIOSK).reason, REASON_NONE);
    CHECK_INT(count_copied(story, MSG_SHARING_REVIEW_NO), noes + 1);
    story_undo(story);
}

static void act(struct story *story, enum op_kind kind, const char *fields)
{
    struct story_row row = {.kind = kind, .fields = fields};
    CHECK_INT(story_submit(story, &row, 'h', STORY_ON_WEB).reason, REASON_NONE);
}

/* Files a repair request under the ticket placeholder "@k", and returns the row number of its
 * op. */
static int64_t file_repair(struct story *story)
{
    struct story_row filing = {
        .kind = OP_FILE,
        .fields = "'ticket':'@k','request':'home-repair','grid':'g1','urgency':'usual',"
                  "'fields':{},'readers':{'partner.anhe-care':1}",
        .sealed = "'name':'~R'"};
    CHECK_INT(story_submit(story, &filing, 'v', STORY_AT_KIOSK).reason, REASON_NONE);
    return count(story, "SELECT max(op) FROM request");
}

static struct rights_record find_record(struct story *story, int64_t op)
{
    struct rights_found found = find(story, 'h', false);
    for (size_t i = 0; i < found.n; i++) {
        if (found.records[i].op == op) {
            return found.records[i];
        }
    }
    abort();
}

static bool is_copied(struct story *story, struct rights_record record, const char *words)
{
    struct ledger_call call = begin_call(story, 'h');
    struct rights_line *lines = nullptr;
    bool is_there = false;
    for (size_t i = 0, n = rights_copy_record(&call, &record, &lines); i < n; i++) {
        is_there = is_there || strstr(lines[i].text, words) != nullptr;
    }
    return is_there;
}

static void test_a_merged_request_is_still_open(struct story *story)
{
    story_mark(story);
    int64_t op = file_repair(story);
    act(story, OP_MERGE, "'ticket':'@k','into':'@j'");
    CHECK_INT(find_record(story, op).fate, FATE_WITHDRAWN);
    story_undo(story);
}

static void test_a_request_that_became_confidential(struct story *story)
{
    story_mark(story);
    int64_t op = file_repair(story);
    CHECK(!find_record(story, op).is_confidential);
    act(story, OP_RECLASSIFY, "'ticket':'@k','request':'legal','urgency':'usual'");
    CHECK(find_record(story, op).is_confidential && !find_record(story, op).is_chosen);
    story_undo(story);
}

static void test_the_copy_names_partners_and_referrals(struct story *story)
{
    story_mark(story);
    int64_t op = file_repair(story);
    const struct partner *partner =
        catalogue_find_partner(store_catalogue(story->data.store), "anhe-care");
    act(story, OP_REFUSE, "'ticket':'@k','note':'~n','referred':1");
    CHECK(is_copied(story, find_record(story, op), partner->name.zh));
    CHECK(is_copied(story, find_record(story, op), "不归驿站办"));
    CHECK(!is_copied(story, find_record(story, op), "没能办"));
    story_undo(story);
}

static void test_the_copy_names_her_warden(struct story *story)
{
    struct ledger_call call = begin_call(story, 'h');
    struct rights_line *lines = nullptr;
    struct rights_found found = find(story, 'h', true);
    int64_t named = 0;
    for (size_t i = 0, n = rights_copy_record(&call, found.records, &lines); i < n; i++) {
        named += str_equal(lines[i].label, text_word(LANG_ZH, "counter_role", "warden")) &&
                 str_equal(lines[i].text, story_actor(story, 'w')->member.name);
    }
    CHECK_INT(named, 1);
}

static void test_all_is_erased(struct story *story)
{
    int64_t kept = count(story, "SELECT count(*)" KEPT), held = 0;
    CHECK_INT(erase(story, find(story, 'a', false), true), ERR_CONFLICT);
    CHECK_INT(count(story, "SELECT count(*)" KEPT), kept);
    CHECK_INT(erase(story, find(story, 'a', false), false), OK);
    struct rights_found left = find(story, 'a', false);
    CHECK_INT((int64_t)left.n, 2);
    for (size_t i = 0; i < left.n; i++) {
        bool is_loan = str_equal(left.records[i].kind, "loan");
        CHECK_INT(left.records[i].fate, is_loan ? FATE_LENT : FATE_PRESENT);
        held += (int64_t)left.records[i].envelopes_len;
    }
    CHECK_INT(count(story, "SELECT count(*)" KEPT), held);
    CHECK_INT(count(story, "SELECT count(*) FROM notification"
                           " WHERE key = 'copied' AND state = 'withdrawn'"),
              1);
    CHECK_INT(count(story, "SELECT count(*) FROM offer WHERE is_ended = 0"), 0);
    CHECK_INT(count(story, "SELECT count(*) FROM volunteer WHERE op <> 0"), 0);
    CHECK_INT(count(story, "SELECT count(*) FROM roster_card WHERE sealed <> 0 AND ended_at = 0"),
              0);
    CHECK_INT(count(story, "SELECT count(*) FROM audit a JOIN op o ON o.n = a.op"
                           " WHERE o.kind = 'person_erase'"),
              2);
}

int main(void)
{
    static struct story story;
    char folder[FOLDER_SIZE], path[FOLDER_SIZE + 8], difference[200] = "";
    bool is_same = false;
    folder_make(folder);
    (void)snprintf(path, sizeof path, "%s/hub.db", folder);
    story_begin(&story, path, &contact_cost_least);
    story_play(&story, nullptr);
    test_all_is_found_and_copied(&story);
    test_a_name_lists_its_residents(&story);
    test_other_stations(&story);
    test_a_merged_request_is_still_open(&story);
    test_a_request_that_became_confidential(&story);
    test_the_copy_names_partners_and_referrals(&story);
    test_the_copy_names_her_warden(&story);
    test_an_alert_holds(&story);
    test_the_resident_stays_erased(&story);
    test_a_text_is_in_the_copy(&story);
    test_consents_are_in_the_copy(&story);
    test_all_is_erased(&story);
    CHECK_INT(store_commit(story.data.store), OK);
    CHECK_INT(store_rebuild(story.data.store, &is_same, difference, sizeof difference), OK);
    CHECK_STR(difference, "");
    CHECK_INT(store_begin(story.data.store), OK);
    story_end(&story);
    fixture_remove(folder);
    return check_done();
}
