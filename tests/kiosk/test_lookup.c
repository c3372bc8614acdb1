/* What a terminal tells a visitor who asks for a ticket, and whether a slip is genuine that another
 * terminal printed. */
#include "support/check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/store/ops/fleet.h"
#include "core/store/records/query.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/inspect.h"
#include "kiosk/screens/world.h"

static const char content_dir[] = "tests/support/station";

static void set_link(struct world *world, enum link_state state)
{
    struct link_news link = {.state = state, .is_enrolled = true, .has_content = true};
    world_event(world, (struct event){.kind = EVENT_LINK, .link = link});
}

static const char *screen(const struct world *world)
{
    return app_screen_name(&world->app);
}

static void answer(struct world *world, int64_t ask_id, const char *text)
{
    world_event(world, (struct event){.kind = EVENT_ANSWERED, .ask_id = ask_id, .text = text});
}

/* ---- by a slip ---- */

static bool shows(struct world *world, const char *words)
{
    struct buf tree = {0};
    inspect_put_tree(&world->app, app_frame(&world->app), world->app.frame_no, &tree);
    bool is_there = strstr(tree.data, words) != NULL;
    buf_fini(&tree);
    return is_there;
}

/* The second before the hub has answered the first. */
static void test_two_scans(struct world *world)
{
    enum { SCANS = 2 };
    const struct lookup *lookup = &world->app.visit.lookup;
    char numbers[SCANS][TICKET_SIZE], answers[SCANS][200];
    int64_t ids[SCANS];
    for (uint32_t i = 0; i < SCANS; i++) {
        number_make(1, 31 + i, numbers[i]);
        (void)snprintf(answers[i], sizeof answers[i],
                       "{\"ticket\":{\"ticket\":\"%s\",\"kind\":\"booking\",\"programme\":\"fair\","
                       "\"state\":\"booked\"}}",
                       numbers[i]);
        lookup_scan(&world->app, numbers[i], "", &(struct effects){0});
        ids[i] = lookup->ask_id;
    }
    answer(world, ids[0], answers[0]);
    CHECK(lookup->is_asking);
    CHECK_INT(lookup->state, LOOKUP_UNKNOWN);
    answer(world, ids[1], answers[1]);
    CHECK(!lookup->is_asking);
    CHECK_INT(lookup->state, LOOKUP_FOUND);
    CHECK_STR(lookup->ticket.number, numbers[1]);
    CHECK(lookup->ticket.is_latest);
}

static void test_only_news_that_is_shown_is_confirmed(struct world *world)
{
    enum { SHOWN, LOST, TOO_LATE, CASES };
    char number[TICKET_SIZE], news[200];
    number_make(1, 33, number);
    (void)snprintf(news, sizeof news,
                   "{\"ticket\":{\"ticket\":\"%s\",\"kind\":\"booking\",\"programme\":\"fair\","
                   "\"state\":\"booked\"},\"news_at\":77}",
                   number);
    for (int how = SHOWN; how < CASES; how++) {
        struct effects effects = {0};
        lookup_scan(&world->app, number, "", &(struct effects){0});
        struct event event = {.kind = EVENT_ANSWERED,
                              .ask_id = world->app.visit.lookup.ask_id,
                              .text = how == LOST ? "" : news};
        if (how == TOO_LATE) {
            app_home(&world->app);
        }
        lookup_answered(&world->app, &event, &effects);
        CHECK_INT(effects.n, how == SHOWN);
        CHECK(how != SHOWN || strstr(effects.items[0].text, "\"seen_at\":77") != NULL);
    }
}

/* A slip that another terminal printed, whose ticket is not known here; by is whose key signs. */
static void scan_slip_of(struct world *world, enum ticket_kind kind, int64_t number,
                         uint32_t random, const struct kiosk_keys *by)
{
    char token[TOKEN_TEXT_SIZE], qr[QR_TEXT_MAX + 1];
    struct ticket ticket = {
        .kind = kind, .issued_at = world->now - DAY_S, .verdict = VERDICT_ACCEPTED};
    number_make((uint32_t)number, random, ticket.number);
    ticket_sign(&ticket, by, token);
    ticket_qr_text("HTTPS://YIZHAN.INVALID", ticket.number, token, qr, sizeof qr);
    (void)world_end(world);
    world_type(world, qr, 3);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    CHECK_STR(screen(world), "ticket");
    CHECK_STR(world->app.visit.lookup.ticket.number, ticket.number);
}

static void scan_slip(struct world *world, int64_t number, uint32_t random,
                      const struct kiosk_keys *by)
{
    scan_slip_of(world, TICKET_BOOKING, number, random, by);
}

/* Without a network, too: a slip outlives the terminal it came from (core/crypto/ticket.h). */
static void test_a_slip_of_a_retired_terminal(struct world *world)
{
    struct kiosk_keys other, nobodys;
    struct kiosk_row row;
    struct verdict verdict;
    char kiosk[KIOSK_ID_SIZE], body[64];
    struct apply_context context = {.arrived_at = world->now, .by_staff = true};
    kiosk_keys_make(&world->env, &other);
    kiosk_keys_make(&world->env, &nobodys);
    CHECK_INT(fleet_enroll_key(world->store, "demo", other.sign_public, world->now, kiosk), OK);
    CHECK(query_kiosk(world->store, kiosk, &row) && row.is_active);
    set_link(world, LINK_OFFLINE);
    scan_slip(world, row.number, 11, &other);
    CHECK_INT(world->app.visit.lookup.state, LOOKUP_PROVEN_ONLY);
    (void)snprintf(body, sizeof body, "{\"kiosk\":\"%s\"}", kiosk);
    CHECK_INT(store_submit(world->store, OP_RETIRE, body, NULL, &context, NULL, &verdict), OK);
    CHECK(query_kiosk(world->store, kiosk, &row) && !row.is_active);
    scan_slip(world, row.number, 12, &other);
    CHECK_INT(world->app.visit.lookup.state, LOOKUP_PROVEN_ONLY);
    CHECK(shows(world, "000-0101"));
    /* A desk's slip may be from any station. */
    memcpy(other.sign_secret, world->hub_keys.sign_secret, sizeof other.sign_secret);
    scan_slip(world, NUMBER_OF_HUB, 14, &other);
    CHECK(shows(world, "小票是真的") && !shows(world, "000-0101"));
    scan_slip(world, row.number, 13, &nobodys);
    CHECK_INT(world->app.visit.lookup.state, LOOKUP_FORGED);
}

/* Somebody stands before a ticket's page while others do something with it. */
static void test_a_page_follows_its_ticket(struct world *world)
{
    const struct lookup *lookup = &world->app.visit.lookup;
    char number[TICKET_SIZE], booked[240], cancelled[240];
    static const char form[] = "{\"ticket\":{\"ticket\":\"%s\",\"kind\":\"booking\","
                               "\"programme\":\"fair\",\"state\":\"%s\","
                               "\"starts_at\":1795600000,\"ends_at\":1795603600}}";
    number_make(1, 41, number);
    (void)snprintf(booked, sizeof booked, form, number, "booked");
    (void)snprintf(cancelled, sizeof cancelled, form, number, "cancelled");
    set_link(world, LINK_ONLINE);
    lookup_scan(&world->app, number, "", &(struct effects){0});
    answer(world, lookup->ask_id, booked);
    CHECK(shows(world, "约好了"));
    /* The reason for a refused cancellation is shown for as long as the booking stands. */
    struct submission *submission = &world->app.visit.submission;
    const char *reason = text_word(LANG_ZH, "reason", reason_word(REASON_TOO_LATE));
    submission->state = SUBMISSION_ANSWERED;
    submission->intent.kind = OP_CANCEL;
    CHECK(str_copy(submission->intent.move.ticket, sizeof submission->intent.move.ticket, number));
    submission->answer = (struct intent_answer){
        .status = OK, .verdict = {.code = VERDICT_REFUSED, .reason = REASON_TOO_LATE}};
    /* Cancelled elsewhere: what stands there stays until the hub has said so. */
    world_event(world, (struct event){.kind = EVENT_DATA});
    CHECK(lookup->is_asking && shows(world, "约好了") && shows(world, reason));
    int64_t first = lookup->ask_id;
    world_event(world, (struct event){.kind = EVENT_DATA});
    CHECK_INT(lookup->ask_id, first);
    answer(world, first, booked); /* of before the second change */
    CHECK(lookup->is_asking && lookup->ask_id != first);
    answer(world, lookup->ask_id, cancelled);
    CHECK(!lookup->is_asking && shows(world, "已取消") && !shows(world, reason));
    set_link(world, LINK_OFFLINE);
    CHECK(!lookup->is_asking && shows(world, "联网后才有新消息"));
    set_link(world, LINK_ONLINE);
    CHECK(lookup->is_asking);
    answer(world, lookup->ask_id, cancelled);
    CHECK(!shows(world, "联网后才有新消息"));
    CHECK(world_end(world));
}

/* Filed at a terminal without a network: neither settled, nor is there no network here. */
static void test_a_request_on_its_way(struct world *world)
{
    struct kiosk_keys other;
    struct kiosk_row row;
    char kiosk[KIOSK_ID_SIZE];
    kiosk_keys_make(&world->env, &other);
    CHECK_INT(fleet_enroll_key(world->store, "demo", other.sign_public, world->now, kiosk), OK);
    CHECK(query_kiosk(world->store, kiosk, &row));
    set_link(world, LINK_ONLINE);
    world->asked = "{\"ticket\":null,\"forged\":false}";
    scan_slip_of(world, TICKET_REQUEST, row.number, 15, &other);
    CHECK_INT(world->app.visit.lookup.state, LOOKUP_PROVEN_ONLY);
    CHECK(shows(world, "还在路上") && !shows(world, "状态") && !shows(world, "联网后才有新消息"));
    CHECK(world_tap(world, "#ticket.withdraw") && world_tap(world, "#ticket.keep"));
    scan_slip(world, row.number, 16, &other);
    CHECK(shows(world, "还在路上") && shows(world, "约好了"));
    /* It can be cancelled here, too: that waits at the hub for it. */
    CHECK(world_tap(world, "#ticket.cancel") && world_tap(world, "#submit"));
    CHECK_INT(world->app.visit.submission.answer.verdict.reason, REASON_UNKNOWN_TICKET);
    CHECK(shows(world, "送到服务器后，马上生效") && !shows(world, "已取消"));
    CHECK(!world_tap(world, "#ticket.cancel"));
    world->asked = "{\"ticket\":null,\"refused\":\"posting_claimed\"}";
    scan_slip_of(world, TICKET_REQUEST, row.number, 19, &other);
    CHECK(shows(world, "刚有邻居先认领了") && !shows(world, "还在路上"));
    world->asked = NULL;
    set_link(world, LINK_OFFLINE);
    scan_slip_of(world, TICKET_REQUEST, row.number, 17, &other);
    CHECK(shows(world, "最新进度要联网后看") && !shows(world, "还在路上"));
    CHECK(!shows(world, "约好了") && !shows(world, "办好了"));
    /* It can be taken back here: that waits for the line. */
    CHECK(world_tap(world, "#ticket.withdraw") && world_tap(world, "#ticket.keep"));
    scan_slip(world, row.number, 18, &other);
    CHECK(shows(world, "时间可能改过"));
}

/* What it is for is not in the content here, so the hub says it. */
static void test_a_ticket_of_another_station(struct world *world)
{
    struct kiosk_keys other;
    struct kiosk_row row;
    char kiosk[KIOSK_ID_SIZE], number[TICKET_SIZE], answer[300];
    kiosk_keys_make(&world->env, &other);
    CHECK_INT(fleet_enroll_key(world->store, "demo", other.sign_public, world->now, kiosk), OK);
    CHECK(query_kiosk(world->store, kiosk, &row));
    number_make((uint32_t)row.number, 14, number);
    (void)snprintf(answer, sizeof answer,
                   "{\"ticket\":{\"ticket\":\"%s\",\"kind\":\"booking\",\"programme\":\"weaving\","
                   "\"state\":\"booked\"},\"title\":{\"zh\":\"对岸的编织课\",\"en\":\"\"},"
                   "\"details\":true,\"may_move\":true}",
                   number);
    set_link(world, LINK_ONLINE);
    world->asked = answer;
    scan_slip(world, row.number, 14, &other);
    CHECK(shows(world, "对岸的编织课"));
    world->asked = NULL;
}

/* To its end, not cut off by the page's. */
static bool is_whole(struct world *world, const char *words)
{
    const struct draw_list *list = app_frame(&world->app);
    for (const struct draw_cmd *cmd = NULL; (cmd = draw_next_node(list, cmd)) != NULL;) {
        if (cmd->node.value && strstr(cmd->node.value, words)) {
            return cmd->seen.h == cmd->box.h;
        }
    }
    return false;
}

/* What staff wrote is there to the last word, in large type on as many pages as it takes. */
static void test_long_words(struct world *world)
{
    enum { WORDS = 200 };
    struct lookup *lookup = &world->app.visit.lookup;
    char number[TICKET_SIZE];
    struct buf form = {0};
    number_make(1, 42, number);
    buf_printf(&form,
               "{\"ticket\":{\"ticket\":\"%s\",\"kind\":\"request\",\"programme\":\"repair\","
               "\"state\":\"done\",\"events\":[{\"at\":1795500000,\"kind\":\"done\",\"note\":\"",
               number);
    for (int i = 0; i < WORDS; i++) {
        buf_puts(&form, "修好了");
    }
    buf_puts(&form, "。完\"}]},\"details\":true,\"may_move\":true}");
    set_link(world, LINK_ONLINE);
    for (int large = 0; large < 2; large++) {
        lookup_scan(&world->app, number, "", &(struct effects){0});
        answer(world, lookup->ask_id, form.data);
        world->app.visit.type_scale = large ? SCALE_LARGE : SCALE_NORMAL;
        app_restyle(&world->app);
        for (int page = 0; page < 9 && !is_whole(world, "完"); page++) {
            (void)world_tap(world, "#nav.next");
        }
        CHECK(is_whole(world, "完"));
        CHECK(world_end(world));
    }
    buf_fini(&form);
}

int main(void)
{
    struct world *world = xalloc(sizeof *world);
    text_init();
    world_open(world, content_dir, &world_measure, 1080, 1920);
    set_link(world, LINK_ONLINE);
    test_two_scans(world);
    test_a_page_follows_its_ticket(world);
    test_a_slip_of_a_retired_terminal(world);
    test_a_request_on_its_way(world);
    test_a_ticket_of_another_station(world);
    test_long_words(world);
    test_only_news_that_is_shown_is_confirmed(world);
    world_close(world);
    free(world);
    return check_done();
}
