/* Visits that are agreed, and how it went: at a terminal and at the hub. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/text.h"
#include "core/store/records/query.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/hire.h"

/* One that wants to hear how it went, and one in confidence. */
#define REQUEST_KIND(id, more)                                                                     \
    ",[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"" id "\","        \
    "\"urgencies\":[{\"id\":\"urgent\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":2}}],"  \
    "\"fields\":[]," more "}]"

static char made_word[DOOR_WORD_SIZE]; /* by the last call of agree */

/* A moment at which somebody comes, agreed at the terminal; what the hub says. */
static struct verdict agree(struct world *world, const struct clerk *clerk, const char *ticket,
                            instant from, instant until, bool is_online)
{
    struct op_maker maker = maker_of(&world->kiosks[0]);
    static struct intent intent;
    struct intent_answer answer;
    struct verdict verdict = {0};
    bool is_final = false;
    memset(&intent, 0, sizeof intent);
    intent.kind = OP_AGREE;
    intent.is_signed = true;
    intent.signer = clerk->keys;
    str_copy(intent.work.ticket, sizeof intent.work.ticket, ticket);
    str_copy(intent.work.by, sizeof intent.work.by, clerk->member.id);
    intent.work.until = from;
    intent.work.ends = until;
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    str_copy(made_word, sizeof made_word, answer.door_word);
    if (is_online) {
        world_settle(world);
        CHECK(query_op_verdict(maker.store, &answer.op, &verdict, &is_final) && is_final);
    } else {
        verdict = answer.verdict;
    }
    return verdict;
}

/* As the visitor's side is told it. */
static void read_agreed(struct store *store, const char *ticket, struct ticket_view *out,
                        struct arena *arena)
{
    struct buf json = {0};
    CHECK(query_ticket_json(store, ticket, &json, NULL));
    CHECK_INT(ticket_view_parse(json.data, arena, out), OK);
    buf_fini(&json);
}

/* What a member reads of a matter. */
static void check_seen(struct world *world, const struct clerk *clerk, const char *ticket,
                       instant agreed_at, const char *word)
{
    json_t *answer = ask_sealed(world, clerk, "matter", ticket, "");
    const json_t *matter = json_object_get(answer, "matter");
    CHECK_INT(row_int(matter, "agreed_at"), agreed_at);
    CHECK_STR(row_text(matter, "door_word"), word);
    json_decref(answer);
}

static void check_word_is_encrypted(struct world *world, const char *ticket, const char *word)
{
    CHECK_INT(db_int(store_db(world->hub.store), -1,
                     "SELECT count(*) FROM op WHERE instr(body, ?1) > 0", "s", word),
              0);
    struct buf opened = {0};
    CHECK(query_ticket_opened_json(world->hub.store, &world->hub.keys, ticket, &opened, NULL));
    CHECK(strstr(opened.data, word) != NULL);
    buf_fini(&opened);
}

/* Agreed without a network it is so at the terminal at once, and at the hub later; the word stays
 * when the time changes, and both go when the matter is settled. */
static void test_agreed(void)
{
    struct world world;
    struct clerk li, wang;
    struct arena arena = {0};
    struct ticket_view here, there;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    hire(&world, "li", MEMBER_HEAD, "demo", &li);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    file(&world, ticket);
    instant from = instant_of_day(day_of_instant(world.clock.wall) + 2, 9 * HOUR_S);
    instant until = from + 3 * HOUR_S;
    CHECK_INT(agree(&world, &li, ticket, from, until, true).reason, REASON_NOT_ALLOWED_NOW);
    CHECK_INT(work(&world, &li, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(agree(&world, &wang, ticket, from, until, true).reason, REASON_NO_RIGHT);
    CHECK_INT(agree(&world, &li, ticket, until, from, true).reason, REASON_BAD_BODY);
    /* A page that was left open offers what is over. */
    CHECK_INT(agree(&world, &li, ticket, from - 3 * DAY_S, until - 3 * DAY_S, true).reason,
              REASON_TOO_LATE);

    CHECK_INT(agree(&world, &li, ticket, from, until, false).code, VERDICT_PROVISIONAL);
    read_agreed(world.kiosks[0].store, ticket, &here, &arena);
    CHECK_INT(here.agreed_at, from);
    CHECK_INT(here.agreed_until, until);
    CHECK_INT(here.due_at, until);
    CHECK_STR(here.door_word, text_get(LANG_ZH, MSG_TYPED_WORD_TOLD));
    char word[DOOR_WORD_SIZE];
    str_copy(word, sizeof word, made_word);
    CHECK(here.is_word_sealed && strchr(word, ' ') != NULL);
    /* Its holder may do what they could do before. */
    char pending[OP_KIND_SIZE];
    query_pending_move(world.kiosks[0].store, ticket, pending);
    CHECK_STR(pending, "");
    world_settle(&world);
    read_agreed(world.hub.store, ticket, &there, &arena);
    CHECK_INT(there.agreed_at, from);
    CHECK_STR(there.door_word, here.door_word);
    check_word_is_encrypted(&world, ticket, word);
    CHECK_INT(there.due_at, until); /* nobody is late for what they agreed to */

    CHECK_INT(agree(&world, &li, ticket, from + HOUR_S, until, true).code, VERDICT_ACCEPTED);
    read_agreed(world.kiosks[0].store, ticket, &there, &arena);
    CHECK_INT(there.agreed_at, from + HOUR_S);
    CHECK_STR(there.door_word, here.door_word);

    /* Who may not go there is not told the word. */
    check_seen(&world, &li, ticket, from + HOUR_S, word);
    check_seen(&world, &wang, ticket, from + HOUR_S, "");

    CHECK_INT(work(&world, &li, OP_FOLLOW_UP, ticket, "unreached").code, VERDICT_ACCEPTED);
    CHECK_STR(world_state(world.hub.store, ticket), "taken");
    CHECK_INT(work(&world, &li, OP_DONE, ticket, "N").code, VERDICT_ACCEPTED);
    for (int i = 0; i < 2; i++) {
        read_agreed(i == 0 ? world.hub.store : world.kiosks[0].store, ticket, &there, &arena);
        CHECK_INT(there.agreed_at, 0);
        CHECK_STR(there.door_word, "");
    }
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM request WHERE door_word <> ''"), 0);
    arena_fini(&arena);
    world_stop(&world);
}

/* Who puts it off does not come: neither staff nor the visitor reads otherwise. */
static void test_put_off(void)
{
    struct world world;
    struct clerk li;
    struct arena arena = {0};
    struct ticket_view told;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    hire(&world, "li", MEMBER_GREETER, "demo", &li);
    file(&world, ticket);
    instant from = instant_of_day(day_of_instant(world.clock.wall) + 1, 9 * HOUR_S);
    instant until = from + 3 * DAY_S;
    CHECK_INT(work(&world, &li, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(agree(&world, &li, ticket, from, from + HOUR_S, true).code, VERDICT_ACCEPTED);
    CHECK_INT(work_to(&world, &li, OP_DELAY, ticket, "N", "", until).due_at, until);
    for (int i = 0; i < 2; i++) {
        read_agreed(i == 0 ? world.hub.store : world.kiosks[0].store, ticket, &told, &arena);
        CHECK_INT(told.agreed_at, 0);
        CHECK_STR(told.door_word, "");
    }
    /* Without a network the new day stands at the terminal at once. */
    static struct intent later = {.kind = OP_DELAY, .work = {.note = "N", .by = "li"}};
    struct op_maker maker = maker_of(&world.kiosks[0]);
    struct intent_answer answer;
    later.is_signed = true;
    later.signer = li.keys;
    later.work.until = until + DAY_S;
    str_copy(later.work.ticket, sizeof later.work.ticket, ticket);
    intent_submit(&maker, &later, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_PROVISIONAL);
    read_agreed(maker.store, ticket, &told, &arena);
    CHECK_INT(told.due_at, until + DAY_S);
    arena_fini(&arena);
    world_stop(&world);
}

/* Whoever finds the slip of what is confidential learns of no visit; who goes there knows. */
static void test_agreed_in_confidence(void)
{
    struct world world;
    struct clerk li;
    struct arena arena = {0};
    struct ticket_view told;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    fixture_publish_changed(world.hub.store, 2, NULL, NULL,
                            REQUEST_KIND("talk", "\"confidential\":true,\"shown\":\"T\""));
    hire(&world, "li", MEMBER_HEAD, "demo", &li);
    file_as(&world, "talk", "", "", ticket);
    instant from = instant_of_day(day_of_instant(world.clock.wall) + 1, 9 * HOUR_S);
    CHECK_INT(work(&world, &li, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(agree(&world, &li, ticket, from, from + HOUR_S, true).code, VERDICT_ACCEPTED);
    read_agreed(world.hub.store, ticket, &told, &arena);
    CHECK_INT(told.agreed_at, 0);
    CHECK_STR(told.door_word, "");
    json_t *answer = ask_sealed(&world, &li, "matter", ticket, "");
    CHECK_INT(row_int(json_object_get(answer, "matter"), "agreed_at"), from);
    CHECK(row_text(json_object_get(answer, "matter"), "door_word")[0] != '\0');
    json_decref(answer);
    arena_fini(&arena);
    world_stop(&world);
}

static bool is_told(struct world *world, const struct clerk *clerk, const char *ticket,
                    const char *words)
{
    json_t *answer = ticket[0] != '\0' ? ask_sealed(world, clerk, "matter", ticket, "")
                                       : ask(world, clerk, "list", "", "");
    char *text = json_dumps(answer, JSON_COMPACT);
    bool is_found = text != NULL && strstr(text, words) != NULL;
    xfree_wiped(text, 0);
    json_decref(answer);
    return is_found;
}

static void test_the_kiosk_says_what_the_web_says(void)
{
    struct world world;
    struct clerk li, wang;
    struct verdict there;
    char ticket[TICKET_SIZE];
    world_start(&world, 1);
    fixture_publish_changed(world.hub.store, 2, NULL, NULL,
                            REQUEST_KIND("talk", "\"confidential\":true,\"shown\":\"T\""));
    hire(&world, "li", MEMBER_HEAD, "demo", &li);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    file_as(&world, "talk", "", "", ticket);
    CHECK(is_told(&world, &li, ticket, "talk") && !is_told(&world, &li, "", "talk"));

    file(&world, ticket);
    work_there(&world, &wang, OP_TAKE, ticket, "", &there);
    world.clock.wall += HOUR_S;
    world_do(world.hub.store, &world.hub.env, OP_TAKE, ticket, ",\"by\":\"li\"", PROOF_GENUINE);
    world_settle(&world);
    CHECK(is_told(&world, &li, ticket, "did not take effect"));

    agree(&world, &li, ticket, world.clock.wall + HOUR_S, world.clock.wall + 2 * HOUR_S, true);
    CHECK(is_told(&world, &li, "", "agreed_at"));
    work(&world, &li, OP_TRANSFER, ticket, "N");
    CHECK(!is_told(&world, &li, "", "agreed_at"));
    CHECK(is_told(&world, &li, ticket, text_get(LANG_ZH, MSG_PASSED_VISIT_ON_HOLD)));

    world.clock.wall += MINUTE_S;
    work(&world, &li, OP_TAKE, ticket, "");
    work(&world, &li, OP_DONE, ticket, "N");
    CHECK(!is_told(&world, &li, ticket, "did not take effect"));
    world_do(world.hub.store, &world.hub.env, OP_CONFIRM, ticket, ",\"rating\":1", PROOF_GENUINE);
    CHECK(is_told(&world, &li, "", "\"bad_ratings\":1"));
    CHECK(is_told(&world, &wang, "", "\"bad_ratings\":0"));
    world_stop(&world);
}

/* How many this member is to ring up. */
static int to_ring(struct world *world, const struct clerk *clerk)
{
    size_t i;
    json_t *row;
    int n = 0;
    json_t *list = ask(world, clerk, "list", "", "");
    json_array_foreach(json_object_get(list, "matters"), i, row)
    {
        n += row_int(row, "is_to_ring") != 0;
    }
    json_decref(list);
    return n;
}

static void test_follow_up(void)
{
    struct world world;
    struct clerk li, wang;
    char ticket[TICKET_SIZE], other[TICKET_SIZE];
    world_start(&world, 1);
    fixture_publish_changed(world.hub.store, 2, NULL, NULL,
                            REQUEST_KIND("mend", "\"follow_up_days\":3"));
    hire(&world, "li", MEMBER_GREETER, "demo", &li);
    hire(&world, "wang", MEMBER_GREETER, "demo", &wang);
    file_as(&world, "mend", "", "", ticket);
    file(&world, other); /* nobody is rung up for that */
    CHECK_INT(work(&world, &li, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(&world, &li, OP_TAKE, other, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(&world, &li, OP_FOLLOW_UP, ticket, "satisfied").reason, REASON_NOT_ALLOWED_NOW);
    CHECK_INT(work(&world, &li, OP_DONE, ticket, "N").code, VERDICT_ACCEPTED);
    CHECK_INT(work(&world, &li, OP_DONE, other, "N").code, VERDICT_ACCEPTED);
    CHECK_INT(to_ring(&world, &li), 0);
    world.clock.wall += 3 * DAY_S;
    CHECK_INT(to_ring(&world, &li), 1);
    CHECK_INT(to_ring(&world, &wang), 0); /* she may not read the number */
    CHECK_INT(work(&world, &wang, OP_FOLLOW_UP, ticket, "satisfied").reason, REASON_NO_RIGHT);
    CHECK_INT(work(&world, &li, OP_FOLLOW_UP, ticket, "so so").reason, REASON_BAD_BODY);

    /* Who was not reached is rung up again the next day. */
    CHECK_INT(work(&world, &li, OP_FOLLOW_UP, ticket, "unreached").code, VERDICT_ACCEPTED);
    CHECK_INT(to_ring(&world, &li), 0);
    world.clock.wall += DAY_S;
    CHECK_INT(to_ring(&world, &li), 1);

    /* Not content: it is open again, with what was said and a time of its own. */
    CHECK_INT(work(&world, &li, OP_REDO, ticket, "").reason, REASON_NEEDS_NOTE);
    struct verdict verdict = work(&world, &li, OP_REDO, ticket, "还在漏");
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    CHECK(verdict.due_at > world.clock.wall);
    CHECK_STR(world_state(world.kiosks[0].store, ticket), "filed");
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM ticket_event"
                                               " WHERE kind = 'reopen' AND note = ''"),
              1);
    json_t *answer = ask_sealed(&world, &li, "matter", ticket, "");
    const json_t *events = json_object_get(json_object_get(answer, "matter"), "events");
    CHECK_STR(row_text(json_array_get(events, json_array_size(events) - 1), "note"), "还在漏");
    json_decref(answer);
    CHECK_INT(to_ring(&world, &li), 0);

    /* Done once more, and content: that is the end of it. */
    CHECK_INT(work(&world, &li, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(&world, &li, OP_DONE, ticket, "N").code, VERDICT_ACCEPTED);
    world.clock.wall += 3 * DAY_S;
    CHECK_INT(to_ring(&world, &li), 1);
    CHECK_INT(work(&world, &li, OP_FOLLOW_UP, ticket, "satisfied").code, VERDICT_ACCEPTED);
    world.clock.wall += 3 * DAY_S;
    CHECK_INT(to_ring(&world, &li), 0);
    CHECK_STR(world_state(world.hub.store, ticket), "confirmed");
    world_stop(&world);
}

int main(void)
{
    test_agreed();
    test_put_off();
    test_agreed_in_confidence();
    test_the_kiosk_says_what_the_web_says();
    test_follow_up();
    return check_done();
}
