/* Rewords every translated message, and checks that no stored record changes its meaning: neither
 * those recorded by old releases, nor those that the test writes. */
#include <stdio.h>
#include <string.h>

#include "base/file.h"
#include "base/str.h"
#include "core/i18n/door.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/phrase.h"
#include "core/i18n/ready.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/emergency/alarm_names.h"
#include "features/wall/course.h"
#include "features/wall/street.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "system/upgrade/reworded.h"

static struct arena arena;

/* ---- the records of the releases ---- */

static void describe_note(struct store *store, const char *kind, const char *note, struct buf *out)
{
    buf_printf(out, "%s: typed %d, referral %d, removal %d, translated %d\n", note,
               typed_is_event_note(store, kind, note), ready_is_referral(OP_REFUSE, note),
               course_is_removal(kind, note), text_said(LANG_EN, note) != note);
}

static void describe_records(struct store *store, struct buf *out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    struct query *row =
        db_query(store->db, "SELECT DISTINCT kind, note FROM ticket_event ORDER BY 1, 2", "");
    while (query_next(row)) {
        describe_note(store, query_text(row, 0), query_text(row, 1), out);
    }
    for (row = db_query(store->db, "SELECT DISTINCT id FROM alarm ORDER BY 1", "");
         query_next(row);) {
        struct alarm alarm;
        CHECK(alarm_find(store, query_text(row, 0), &alarm));
        struct alarm_origin origin = alarm_names_find_origin(store, catalogue, &alarm, &arena);
        buf_printf(out, "%s: place %d, here %d\n", alarm.where[LANG_ZH],
                   alarm_has_place(&alarm, catalogue), alarm_names_is_at_origin(&alarm, &origin));
    }
}

/* Checks that rewording the messages does not change this release's recorded data. Returns whether
 * that data has a note made from one of the program's messages. */
static bool test_release(const char *release)
{
    char folder[FOLDER_SIZE], why[512] = "", *bytes = nullptr;
    size_t len = 0;
    struct test_clock clock = {.wall = TEST_NOW, .random = 3};
    struct env env = fixture_env(&clock);
    struct store *store = nullptr;
    struct buf before = {}, after = {};
    bool is_same = false;
    folder_make(folder);
    const char *path = arena_printf(&arena, "%s/hub.db", folder);
    CHECK_INT(
        file_read(&arena, arena_printf(&arena, KEPT "/%s/hub.db", release), 1 << 24, &bytes, &len),
        OK);
    CHECK_INT(file_replace(path, bytes, len, 0600), OK);
    struct store_options options = {
        .mechanisms = mechanisms, .path = path, .role = STORE_HUB, .env = &env};
    CHECK_INT(store_open(&options, &store, why, sizeof why), OK);
    set_reworded(false);
    describe_records(store, &before);
    set_reworded(true);
    describe_records(store, &after);
    CHECK_STR(after.data, before.data);
    CHECK_INT(store_rebuild(store, &is_same, why, sizeof why), OK);
    CHECK_STR(is_same ? release : why, release);
    bool has_phrase = after.data != nullptr && strstr(after.data, "translated 1") != nullptr;
    buf_fini(&before);
    buf_fini(&after);
    store_close(store);
    fixture_remove(folder);
    return has_phrase;
}

/* ---- words that decide something, as the releases stored them ---- */

static struct alarm make_alarm(const char *where, const char *ticket)
{
    struct alarm alarm = {};
    str_copy(alarm.where[LANG_ZH], sizeof alarm.where[LANG_ZH], where);
    str_copy(alarm.ticket, sizeof alarm.ticket, ticket);
    return alarm;
}

static bool has_place(const char *where, const char *ticket)
{
    static const struct catalogue empty;
    struct alarm alarm = make_alarm(where, ticket);
    return alarm_has_place(&alarm, &empty);
}

static void test_deciding_words(void)
{
    set_reworded(true);
    CHECK(has_place("东里 3 号楼", "") && has_place("东里 3 号楼", "1"));
    CHECK(!has_place("地点请问吹哨的人", "") && !has_place("地点见诉求", "1"));
    CHECK(!has_place("位置不明，设备还没绑定（甲）", ""));
    CHECK(!has_place("报警时位置不明，设备还没绑定（甲）", ""));
    struct alarm here = make_alarm("就在驿站", "");
    CHECK(alarm_names_is_at_origin(&here, &(struct alarm_origin){.name = {"甲", ""}}));
    CHECK(ready_is_referral(OP_REFUSE, "不在我们能办的范围里，已告诉您找谁。请找物业"));
    CHECK(course_is_removal(op_kind_word(OP_POSTING_STEP), "这一条已经从墙上撤下了"));
    CHECK(typed_is_ready("已经办好了。") && typed_is_ready("机器当时不能用"));
    CHECK(!typed_is_ready(text_get(LANG_ZH, MSG_WALL_SUPPORT)));
    CHECK_STR(text_said(LANG_ZH, "已经办好了。"), text_get(LANG_ZH, MSG_STAFF_WORDS_DONE_1));
    CHECK(strstr(door_word_in(&arena, LANG_EN, "苹果 月亮"), "苹果") == nullptr);
}

static void test_new_records(void)
{
    static struct street street;
    struct street *s = &street;
    set_reworded(true);
    street_start(s);
    const char *wish = street_file_taken(s, "wish", ""), *id = street_post(s, "wishes", wish);
    CHECK(street_file(s, "claim", TEXT(",'posting':'%s'", id)) != nullptr);
    CHECK(street_do(s, OP_POSTING_REMOVE, TEXT("'posting':'%s','zh':'贴错了'", id)));
    CHECK_STR(world_state(s->store, wish), "taken");

    const char *lead = street_file_taken(s, "old", ""), *other = street_file(s, "old", "");
    CHECK(street_do(s, OP_MERGE, TEXT("'ticket':'%s','into':'%s'", other, lead)));
    CHECK(street_do(s, OP_DONE, TEXT("'ticket':'%s','note':'已经办好了。'", lead)));
    CHECK(street_move(s, OP_REOPEN, lead));
    CHECK_INT(world_int(s->store, "SELECT count(*) FROM ticket_event WHERE note = '已经办好了。'"),
              2);
    set_reworded(false);
    /* Stopping rebuilds the tables from the ops, which must write the same notes. */
    street_stop(s);
}

int main(void)
{
    static const char *const releases[] = {"6ec1134",  "9652cf89", "78d5200c",
                                           "110ee341", "8f451ba1", "980583e1",
                                           "bcb53ca8", "e2723c1e", "eb97a5e2"};
    int with_phrases = 0;
    make_wordings(&arena);
    for (size_t i = 0; i < sizeof releases / sizeof releases[0]; i++) {
        with_phrases += test_release(releases[i]);
    }
    CHECK(with_phrases > 0);
    test_deciding_words();
    test_new_records();
    arena_fini(&arena);
    return check_done();
}
