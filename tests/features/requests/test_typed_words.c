/* Tests who can read the notes that staff type while handling a ticket, and that they are erased
 * with the ticket's personal data. */
#include <dirent.h>
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/ready.h"
#include "core/store/envelopes/typed.h"
#include "core/store/records/query.h"
#include "features/requests/matter.h"
#include "features/requests/notes.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/hire.h"

#define WORDS "Mrs Zhang's daughter has 13900001111"
#define OLD_MOVE(words) ",\"by\":\"li\",\"note\":\"" words "\""

struct stage {
    struct world world;
    struct clerk head, greeter;
    struct arena arena;
    char ticket[TICKET_SIZE]; /* the ticket under test, whose personal data is kept for 30 days */
};

static struct store *hub_of(struct stage *s)
{
    return s->world.hub.store;
}

static void let_days_pass(struct stage *s, int days)
{
    for (int i = 0; i < days; i++) {
        s->world.clock.wall += DAY_S;
        world_hub_time(&s->world);
    }
    world_settle(&s->world);
}

static bool files_have(struct stage *s, const char *text)
{
    bool has = false;
    DIR *folder = opendir(s->world.folder);
    for (struct dirent *entry; (entry = readdir(folder)) != nullptr;) {
        SCOPED_BUF bytes = {};
        char part[4096];
        FILE *file = fopen(arena_printf(&s->arena, "%s/%s", s->world.folder, entry->d_name), "rb");
        for (size_t len; file != nullptr && (len = fread(part, 1, sizeof part, file)) > 0;) {
            buf_append(&bytes, part, len);
        }
        for (size_t at = 0; at + strlen(text) <= bytes.len; at++) {
            has =
                has || (bytes.data[at] == text[0] && !memcmp(bytes.data + at, text, strlen(text)));
        }
        if (file != nullptr) {
            (void)fclose(file);
        }
    }
    closedir(folder);
    return has;
}

/* The ticket's last event, as the holder of its slip is told it. */
static struct ticket_event told(struct stage *s, struct store *store, const struct hub_keys *keys)
{
    SCOPED_BUF json = {};
    struct ticket_view view = {};
    CHECK(query_ticket_opened_json(store, keys, s->ticket, &json, nullptr));
    CHECK_INT(ticket_view_parse(json.data, &s->arena, &view), OK);
    return view.events[view.events_len - 1];
}

static const char *at_hub(struct stage *s)
{
    return told(s, hub_of(s), &s->world.hub.keys).note;
}

static const char *at_kiosk(struct stage *s)
{
    return told(s, s->world.kiosks[0].store, nullptr).note;
}

static const char *last_note(struct stage *s, const json_t *matter)
{
    const json_t *events = json_object_get(matter, "events");
    return arena_strdup(&s->arena,
                        row_text(json_array_get(events, json_array_size(events) - 1), "note"));
}

/* Returns the ticket's last note as this clerk reads it on the staff screen of an online kiosk. */
static const char *read_by(struct stage *s, const struct clerk *clerk)
{
    json_auto_t *answer = ask_sealed(&s->world, clerk, "matter", s->ticket, "");
    return last_note(s, json_object_get(answer, "matter"));
}

static const char *read_offline_by(struct stage *s, const struct clerk *clerk)
{
    SCOPED_BUF text = {};
    CHECK(matter_put(s->world.kiosks[0].store, &clerk->member, s->ticket, &text));
    json_auto_t *matter = json_loads(text.data, 0, nullptr);
    return last_note(s, matter);
}

static void move(struct stage *s, enum op_kind kind, const char *words)
{
    CHECK_INT(work(&s->world, &s->head, kind, s->ticket, words).code, VERDICT_ACCEPTED);
}

/* Makes an op on the ticket with its note unencrypted, as an earlier release does. */
static void move_plainly(struct stage *s, enum op_kind kind, const char *more)
{
    CHECK_INT(world_do(hub_of(s), &s->world.hub.env, kind, s->ticket, more, PROOF_GENUINE).code,
              VERDICT_ACCEPTED);
    world_settle(&s->world);
}

static void erase_now(struct stage *s)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    struct query *query = db_query(store_db(hub_of(s)),
                                   "SELECT lower(hex(o.id)) FROM ticket t JOIN op o ON o.n = t.op"
                                   " WHERE t.number = ?1",
                                   "s", s->ticket);
    CHECK(query_next(query));
    const char *body = arena_printf(&s->arena, "{\"op\":\"%s\"}", query_text(query, 0));
    query_end(query);
    CHECK_INT(store_submit(hub_of(s), OP_ERASE, body, nullptr, &context, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void check_is_gone(struct stage *s)
{
    CHECK_STR(at_hub(s), "");
    CHECK_STR(at_kiosk(s), "");
    CHECK_STR(read_by(s, &s->head), text_get(LANG_ZH, MSG_TYPED_ERASED));
    CHECK_INT(world_int(hub_of(s), "SELECT count(box) FROM envelope"), 0);
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM feed WHERE instr(body, 'Zhang') > 0"), 0);
}

static void test_words_are_encrypted_until_they_go_with_their_request(struct stage *s)
{
    move(s, OP_TAKE, "");
    move(s, OP_WORK, WORDS);
    move(s, OP_DONE, WORDS);
    CHECK(files_have(s, s->ticket) && !files_have(s, "Zhang"));
    CHECK_STR(at_hub(s), WORDS);
    CHECK_STR(at_kiosk(s), text_get(LANG_ZH, MSG_TYPED_WAITING));
    CHECK(told(s, s->world.kiosks[0].store, nullptr).is_sealed);
    CHECK_STR(read_offline_by(s, &s->head), text_get(LANG_ZH, MSG_TYPED_SEALED));
    CHECK_STR(read_by(s, &s->greeter), text_get(LANG_ZH, MSG_TYPED_HIDDEN));
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM op WHERE kind = 'read'"), 0);
    CHECK_STR(read_by(s, &s->head), WORDS);
    CHECK_INT(world_int(hub_of(s), "SELECT count(*) FROM op WHERE kind = 'read'"), 1);
    /* The row that is sent to kiosks has a placeholder instead of the typed note, because an older
     * kiosk displays that row's note as it is. */
    CHECK_INT(db_int(store_db(hub_of(s)), 0, "SELECT count(*) FROM feed WHERE instr(body, ?1) > 0",
                     "s", text_get(LANG_ZH, MSG_TYPED_WAITING)),
              1);
    let_days_pass(s, 29);
    CHECK_STR(at_hub(s), WORDS);
    let_days_pass(s, 2);
    check_is_gone(s);
    CHECK_INT(world_int(s->world.kiosks[0].store, "SELECT count(*) FROM envelope"), 0);
}

static void test_an_open_request_keeps_its_words(struct stage *s)
{
    move(s, OP_TAKE, WORDS);
    let_days_pass(s, TYPED_KEPT_DAYS + 5);
    CHECK_STR(at_hub(s), WORDS);
}

static void test_a_ready_sentence_stays_plain(struct stage *s)
{
    const char *ready = text_get(LANG_ZH, ready_words(OP_DONE, 0));
    move(s, OP_TAKE, "");
    move(s, OP_DONE, ready);
    CHECK_STR(read_by(s, &s->greeter), ready);
    erase_now(s);
    world_settle(&s->world);
    CHECK_STR(at_kiosk(s), ready);
}

static void test_reasons_and_refused_words_are_encrypted_too(struct stage *s)
{
    json_decref(ask(&s->world, &s->head, "open", s->ticket, "Zhang rang"));
    int64_t op = world_int(hub_of(s), "SELECT n FROM op WHERE kind = 'open' AND code = 'accepted'");
    CHECK_STR(typed_read_op(hub_of(s), &s->world.hub.keys, op, "note", &s->arena).text,
              "Zhang rang");
    CHECK_INT(typed_read_op(hub_of(s), nullptr, op, "note", &s->arena).state, TYPED_SEALED);
    move(s, OP_OPEN, WORDS);
    CHECK_INT(work(&s->world, &s->greeter, OP_DONE, s->ticket, WORDS).code, VERDICT_REFUSED);
    CHECK_INT(work(&s->world, &s->head, OP_TELL, s->ticket, WORDS).code, VERDICT_REFUSED);
    CHECK(!files_have(s, "Zhang"));
    erase_now(s);
    CHECK_INT(typed_read_op(hub_of(s), &s->world.hub.keys, op, "note", &s->arena).state,
              TYPED_ERASED);
    CHECK_INT(world_int(hub_of(s), "SELECT count(box) FROM envelope"), 0);
}

static void test_words_that_arrive_after_the_erasure(struct stage *s)
{
    struct verdict there;
    move(s, OP_TAKE, "");
    work_there(&s->world, &s->head, OP_WORK, s->ticket, WORDS, &there);
    s->world.clock.wall += HOUR_S;
    erase_now(s);
    s->world.clock.wall += HOUR_S;
    world_settle(&s->world);
    check_is_gone(s);
    /* A note that is typed after the erasure gets a full retention period of its own. */
    move(s, OP_DONE, WORDS);
    let_days_pass(s, 29);
    CHECK_STR(at_hub(s), WORDS);
    let_days_pass(s, 2);
    check_is_gone(s);
}

static void test_old_plain_words_leave_the_tables(struct stage *s)
{
    move_plainly(s, OP_TAKE, OLD_MOVE(""));
    instant from = instant_of_day(day_of_instant(s->world.clock.wall) + 1, 9 * HOUR_S);
    move_plainly(s, OP_AGREE,
                 arena_printf(&s->arena,
                              OLD_MOVE("") ",\"number\":%lld,\"until\":%lld,\"word\":\"A B\"",
                              (long long)from, (long long)from + HOUR_S));
    move_plainly(s, OP_REPLY, OLD_MOVE(WORDS));
    CHECK_STR(at_kiosk(s), WORDS);
    CHECK_STR(read_by(s, &s->head), WORDS);
    CHECK_STR(read_offline_by(s, &s->greeter), text_get(LANG_ZH, MSG_TYPED_HIDDEN));
    const char *words = "SELECT count(*) FROM request WHERE door_word = 'A B'";
    CHECK_INT(world_int(s->world.kiosks[0].store, words), 1);
    erase_now(s);
    world_settle(&s->world);
    check_is_gone(s);
    CHECK_INT(world_int(hub_of(s), words) + world_int(s->world.kiosks[0].store, words), 0);
}

static void test_a_request_without_an_envelope(struct stage *s)
{
    erase_now(s);
    world_file(&s->world.kiosks[0], s->ticket);
    world_settle(&s->world);
    move(s, OP_TAKE, WORDS);
    let_days_pass(s, TYPED_KEPT_DAYS + 5);
    CHECK_STR(at_hub(s), WORDS);
    move_plainly(s, OP_DONE, OLD_MOVE(WORDS));
    int32_t days = request_notes_erase_days(hub_of(s), s->ticket);
    let_days_pass(s, days - 1);
    CHECK_STR(at_hub(s), WORDS);
    let_days_pass(s, 2);
    CHECK_STR(at_hub(s), "");
    CHECK_INT(world_int(hub_of(s), "SELECT count(box) FROM envelope"), 0);
}

/* Puts the database into the state in which an earlier release left it, and checks that the upgrade
 * removes the notes of tickets that were already erased. */
static void test_an_upgrade_removes_the_words_of_erased_records(struct stage *s)
{
    move_plainly(s, OP_REFUSE, OLD_MOVE(WORDS));
    db_script(store_db(hub_of(s)), "DELETE FROM typed_text");
    erase_now(s);
    file(&s->world, s->ticket);
    move_plainly(s, OP_REFUSE, OLD_MOVE("kept"));
    db_script(store_db(hub_of(s)),
              "DELETE FROM typed_text; DELETE FROM meta WHERE key = 'typed_kinds'");
    const char *left = "SELECT count(*) FROM ticket_event WHERE instr(note, 'Zhang') > 0";
    CHECK_INT(world_int(hub_of(s), left) + world_int(s->world.kiosks[0].store, left), 2);
    world_restart_hub(&s->world);
    world_settle(&s->world);
    CHECK_INT(world_int(hub_of(s), left) + world_int(s->world.kiosks[0].store, left), 0);
    CHECK_STR(at_kiosk(s), "kept");
    let_days_pass(s, 31);
    check_is_gone(s);
}

static void test_a_typed_reference_opens_nothing(struct stage *s)
{
    move(s, OP_TAKE, WORDS);
    const char *typed =
        arena_printf(&s->arena, "[#%d.00000000.note]",
                     (int)world_int(hub_of(s), "SELECT n FROM op WHERE kind = 'take'"));
    move_plainly(s, OP_REPLY, arena_printf(&s->arena, OLD_MOVE("%s"), typed));
    CHECK_STR(at_hub(s), typed);
    move(s, OP_WORK, TYPED_MARK);
    CHECK_STR(at_hub(s), TYPED_MARK);
}

int main(void)
{
    static void (*const tests[])(struct stage *s) = {
        test_words_are_encrypted_until_they_go_with_their_request,
        test_an_open_request_keeps_its_words,
        test_a_ready_sentence_stays_plain,
        test_reasons_and_refused_words_are_encrypted_too,
        test_words_that_arrive_after_the_erasure,
        test_old_plain_words_leave_the_tables,
        test_a_request_without_an_envelope,
        test_an_upgrade_removes_the_words_of_erased_records,
        test_a_typed_reference_opens_nothing,
    };
    static struct stage stage;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        world_start(&stage.world, 1);
        hire(&stage.world, "li", MEMBER_HEAD, "demo", &stage.head);
        hire(&stage.world, "wang", MEMBER_GREETER, "demo", &stage.greeter);
        file(&stage.world, stage.ticket);
        tests[i](&stage);
        /* world_stop checks that rebuilding the tables from the op log gives the same rows. */
        world_stop(&stage.world);
        arena_reset(&stage.arena);
    }
    arena_fini(&stage.arena);
    return check_done();
}
