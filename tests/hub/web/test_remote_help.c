/* Remote help from the staff page to the kiosk's agent and back, with the real sync protocol. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/fleet/manage.h"
#include "core/store/internal.h"
#include "features/remote_help/agent.h"
#include "features/remote_help/command.h"
#include "features/updates/offers.h"
#include "hub/web/browser.h"
#include "lib/image/screenshot.h"
#include "support/check.h"

#define KIOSK "demo-1"
#define PAGE "/admin/kiosk/" KIOSK

struct stage {
    struct counter_world home;
    struct world *world;
    struct test_kiosk *kiosk;
    struct browser head;
    struct remote_agent *agent;
    enum remote_use use;
    int runs[REMOTE_KIND_COUNT];
    struct buf result; /* The content of the next log or screenshot that the kiosk uploads. */
};

static void wake([[maybe_unused]] void *ctx)
{
}

static enum remote_state run(void *ctx, enum remote_kind kind, struct buf *result)
{
    struct stage *stage = ctx;
    stage->runs[kind]++;
    if (remote_kind_has_result(kind)) {
        buf_append(result, stage->result.data, stage->result.len);
    }
    return kind == REMOTE_PRINT ? REMOTE_ASKED : REMOTE_DONE;
}

static void restart_kiosk(struct stage *stage)
{
    remote_agent_close(stage->agent);
    world_restart_kiosk(stage->world, 0);
    stage->agent = remote_agent_open(
        &(struct remote_agent_setup){stage->world->folder, &stage->kiosk->env, stage, wake, run});
    sync_client_set_remote(stage->kiosk->client, stage->agent);
    sync_client_set_vitals(stage->kiosk->client, &(struct vitals){.version = "1",
                                                                  .printer = "ok",
                                                                  .disk_free = DISK_LOW_BYTES,
                                                                  .takes_commands = true,
                                                                  .address = "192.0.2.7"});
}

static void talk(struct stage *stage)
{
    CHECK(link_settle(stage->kiosk, &stage->world->hub));
}

static void work(struct stage *stage)
{
    talk(stage);
    (void)remote_agent_run(stage->agent, stage->use);
    talk(stage);
}

static void sign_in_new(struct stage *stage, struct browser *browser, const char *station,
                        const char *id, enum member_role role)
{
    char badge[BADGE_CODE_SIZE];
    *browser = (struct browser){.home = &stage->home, .is_english = true};
    hire_at(&stage->home, station, id, role, badge);
    sign_in(browser, badge, pin);
    look(browser, "/more");
}

static struct stage *begin(void)
{
    struct stage *stage = xalloc(sizeof *stage);
    memset(stage, 0, sizeof *stage);
    start(&stage->home);
    stage->world = &stage->home.world;
    stage->kiosk = &stage->world->kiosks[0];
    sign_in_new(stage, &stage->head, "demo", "wang", MEMBER_HEAD);
    restart_kiosk(stage);
    talk(stage);
    return stage;
}

static void end(struct stage *stage)
{
    close_browser(&stage->head);
    /* Stopping also checks that rebuilding the tables from the op log gives the same rows. */
    stop(&stage->home);
    remote_agent_close(stage->agent);
    buf_fini(&stage->result);
    free(stage);
}

static void press(struct stage *stage, enum remote_kind kind)
{
    char mark[64];
    (void)snprintf(mark, sizeof mark, "value=\"%s\"", remote_kind_name(kind));
    look(&stage->head, PAGE);
    submit(&stage->head, mark, "");
    CHECK(strstr(stage->head.location, "done=asked") != nullptr);
}

static void give(struct stage *stage, enum remote_kind kind)
{
    struct store *hub = stage->world->hub.store;
    struct remote_reply reply;
    CHECK_INT(store_begin(hub), OK);
    CHECK_INT(
        remote_ask(hub, nullptr, &(struct remote_request){KIOSK, kind, REMOTE_SEEN_ALL}, &reply),
        OK);
    CHECK_INT(store_commit(hub), OK);
    CHECK_INT(reply.refusal, ADMIN_ALLOWED);
}

static const char *state_of(const struct stage *stage, enum remote_kind kind)
{
    struct remote_command command;
    return remote_find_latest(stage->world->hub.store, KIOSK, kind, &command)
               ? remote_state_name(command.state)
               : "";
}

static int count_runs(const struct stage *stage)
{
    int n = 0;
    for (int kind = 0; kind < REMOTE_KIND_COUNT; kind++) {
        n += stage->runs[kind];
    }
    return n;
}

static int64_t count_commands(const struct stage *stage)
{
    return world_int(stage->world->hub.store, "SELECT count(*) FROM remote_command");
}

static int64_t count_results(const struct stage *stage)
{
    return world_int(stage->world->hub.store, "SELECT count(result) FROM remote_command");
}

static void let_pass(struct stage *stage, int64_t seconds)
{
    pass(&stage->home, 1000 * seconds);
    world_hub_time(stage->world);
}

static void make_picture(struct buf *out, int side_px)
{
    struct picture picture = {side_px, side_px, xalloc((size_t)side_px * (size_t)side_px * 4)};
    memset(picture.dots, 0xFF, (size_t)side_px * (size_t)side_px * 4);
    buf_clear(out);
    picture_encode_png(&picture, out);
    picture_fini(&picture);
}

static void test_a_kiosk_in_use_is_not_disturbed(void)
{
    static const char *const states[][2] = {[REMOTE_USE_VISIT] = {"declined_visit", "waits_visit"},
                                            [REMOTE_USE_STAFF] = {"declined_staff", "waits_staff"},
                                            [REMOTE_USE_ALARM] = {"declined_alarm", "waits_alarm"}};
    struct stage *stage = begin();
    press(stage, REMOTE_RESTART);
    press(stage, REMOTE_PRINT);
    press(stage, REMOTE_PAUSE);
    for (stage->use = REMOTE_USE_VISIT; stage->use <= REMOTE_USE_ALARM; stage->use++) {
        press(stage, REMOTE_SCREENSHOT);
        work(stage);
        CHECK_STR(state_of(stage, REMOTE_SCREENSHOT), states[stage->use][0]);
        CHECK_STR(state_of(stage, REMOTE_RESTART), states[stage->use][1]);
        CHECK_STR(state_of(stage, REMOTE_PRINT), states[stage->use][1]);
    }
    look(&stage->head, "/admin");
    CHECK(says(&stage->head, "Waiting until the alarm is over") && says(&stage->head, "192.0.2.7"));
    CHECK_INT(count_runs(stage), 0);
    press(stage, REMOTE_RESUME);
    CHECK_STR(state_of(stage, REMOTE_PAUSE), "withdrawn");

    stage->use = REMOTE_USE_NONE;
    work(stage);
    CHECK(stage->runs[REMOTE_RESTART] == 1 && stage->runs[REMOTE_PRINT] == 0);
    /* The command's state on the staff page changes only when the kiosk is back from the
     * restart. */
    CHECK_STR(state_of(stage, REMOTE_RESTART), "waits_alarm");
    restart_kiosk(stage);
    work(stage);
    CHECK_STR(state_of(stage, REMOTE_RESTART), "done");
    remote_agent_finish(stage->agent, REMOTE_PRINTER_NOT_READY);
    work(stage);
    CHECK(count_runs(stage) == 3 && stage->runs[REMOTE_PRINT] == 1 &&
          stage->runs[REMOTE_RESUME] == 1);
    look(&stage->head, "/admin/log?who=wang");
    CHECK(says(&stage->head, "Remote help: Test page") && says(&stage->head, "Not printed") &&
          says(&stage->head, "Declined, because staff are signed in"));
    /* The hub keeps the kiosk's long poll open, and does not answer yet. */
    CHECK(!link_exchange(stage->kiosk, &stage->world->hub, false));
    CHECK(!remote_agent_has_work(stage->agent));
    end(stage);
}

static void test_a_command_is_carried_out_once(void)
{
    struct stage *stage = begin();
    look(&stage->head, PAGE);
    post(&stage->head, PAGE, "command=restart&seen=0");
    post(&stage->head, PAGE, "command=restart&seen=0");
    CHECK(strstr(stage->head.location, "done=asked_before") != nullptr);
    give(stage, REMOTE_RESTART);
    world_copy(stage->world, "hub");
    /* The hub's response, which carries the command, is lost. */
    CHECK(link_exchange(stage->kiosk, &stage->world->hub, true));
    CHECK(!remote_agent_has_work(stage->agent));
    work(stage);
    restart_kiosk(stage);
    for (int i = 0; i < 6; i++) { /* Every second sync response is lost. */
        (void)link_exchange(stage->kiosk, &stage->world->hub, i % 2 == 1);
        (void)remote_agent_run(stage->agent, REMOTE_USE_NONE);
    }
    work(stage);
    CHECK_STR(state_of(stage, REMOTE_RESTART), "done");
    post(&stage->head, PAGE, "command=restart&seen=0"); /* from a tab that was opened before */
    CHECK_INT(count_commands(stage), 1);

    link_hub_stop(&stage->world->hub);
    world_put_back(stage->world, "hub");
    link_hub_start(&stage->world->hub, stage->world->folder, &stage->world->clock);
    CHECK_STR(state_of(stage, REMOTE_RESTART), "asked");
    work(stage);
    CHECK_STR(state_of(stage, REMOTE_RESTART), "done");
    CHECK_INT(stage->runs[REMOTE_RESTART], 1);

    give(stage, REMOTE_PRINT);
    work(stage);
    restart_kiosk(stage); /* The kiosk loses power while it prints. */
    work(stage);
    CHECK_STR(state_of(stage, REMOTE_PRINT), "interrupted");
    CHECK_INT(stage->runs[REMOTE_PRINT], 1);
    end(stage);
}

static void test_commands_expire(void)
{
    struct stage *stage = begin();
    give(stage, REMOTE_RESTART);
    let_pass(stage, REMOTE_LIFE_S);
    CHECK_STR(state_of(stage, REMOTE_RESTART), "expired");
    stage->use = REMOTE_USE_STAFF;
    give(stage, REMOTE_PRINT);
    work(stage);
    /* The command expires while staff are using the kiosk, before it could run. */
    let_pass(stage, REMOTE_LIFE_S);
    (void)remote_agent_run(stage->agent, REMOTE_USE_NONE);
    CHECK_STR(state_of(stage, REMOTE_PRINT), "expired_in_use");
    CHECK_INT(count_runs(stage), 0);

    give(stage, REMOTE_PAUSE);
    work(stage);
    /* The kiosk has lost its network by now. */
    (void)remote_agent_run(stage->agent, REMOTE_USE_NONE);
    let_pass(stage, REMOTE_LIFE_S);
    restart_kiosk(stage);
    work(stage);
    CHECK_STR(state_of(stage, REMOTE_PAUSE), "done");

    /* The command is issued while the hub's clock is a day ahead, and the clock is then
     * corrected. */
    give(stage, REMOTE_RESTART);
    stage->world->clock.wall -= DAY_S;
    talk(stage);
    CHECK(!remote_agent_has_work(stage->agent));
    give(stage, REMOTE_RESTART);
    talk(stage);
    CHECK(remote_agent_has_work(stage->agent));
    end(stage);
}

static void test_a_full_disk_still_gives_its_log(void)
{
    char path[FOLDER_SIZE + 16];
    struct stage *stage = begin();
    (void)snprintf(path, sizeof path, "%s/commands", stage->world->folder);
    CHECK_INT(mkdir(path, 0700), 0);
    buf_puts(&stage->result, "first\n<b>\033[2Jsecond\n");
    give(stage, REMOTE_RESTART);
    give(stage, REMOTE_LOG);
    work(stage);
    CHECK_STR(state_of(stage, REMOTE_RESTART), "disk_failed");
    CHECK_INT(stage->runs[REMOTE_RESTART], 0);
    look(&stage->head, PAGE);
    CHECK(says(&stage->head, "&lt;b&gt;[2Jsecond\nfirst"));
    CHECK_INT(remove(path), 0);
    end(stage);
}

static void expect_result(struct stage *stage, enum remote_kind kind, const char *state)
{
    give(stage, kind);
    work(stage);
    CHECK_STR(state_of(stage, kind), state);
}

static void test_results_are_checked_and_deleted(void)
{
    struct stage *stage = begin();
    expect_result(stage, REMOTE_LOG, "bad_result");
    buf_puts(&stage->result, "<script>\xFF");
    expect_result(stage, REMOTE_LOG, "bad_result");
    expect_result(stage, REMOTE_SCREENSHOT, "bad_result");
    buf_clear(&stage->result);
    buf_printf(&stage->result, "%*s", REMOTE_LOG_MAX, "x");
    expect_result(stage, REMOTE_LOG, "done");
    buf_putc(&stage->result, 'x');
    expect_result(stage, REMOTE_LOG, "bad_result");
    make_picture(&stage->result, SCREENSHOT_SIDE_PX + 1);
    expect_result(stage, REMOTE_SCREENSHOT, "bad_result");
    make_picture(&stage->result, 64);
    expect_result(stage, REMOTE_SCREENSHOT, "done");
    expect_result(stage, REMOTE_SCREENSHOT, "done");
    CHECK_INT(count_results(stage), 2);
    look(&stage->head, "/admin/screen/" KIOSK);
    CHECK(stage->head.status == 200 && str_starts(stage->head.html, "\xFF\xD8"));

    give(stage, REMOTE_SCREENSHOT);
    talk(stage);
    CHECK(remote_agent_run(stage->agent, REMOTE_USE_NONE));
    for (int i = 0; i < 5; i++) { /* A proxy refuses the upload. */
        SCOPED_BUF report = {};
        CHECK(remote_agent_put_report(stage->agent, &report));
    }
    talk(stage);
    CHECK_STR(state_of(stage, REMOTE_SCREENSHOT), "not_sent");
    let_pass(stage, REMOTE_KEPT_S - 1);
    CHECK_INT(count_results(stage), 2);
    let_pass(stage, 1);
    CHECK_INT(count_results(stage), 0);
    CHECK_INT(world_int(stage->world->hub.store, "SELECT count(*) FROM due WHERE kind = 'remote'"),
              0);
    end(stage);
}

static void report(struct stage *stage, const char *kiosk, const char *state)
{
    struct store *hub = stage->world->hub.store;
    struct remote_command command = {};
    CHECK(remote_find_latest(hub, KIOSK, REMOTE_RESTART, &command));
    json_auto_t *body = json_pack("{ss ss}", "id", command.id, "state", state);
    CHECK_INT(store_begin(hub), OK);
    CHECK_INT(remote_take_report(hub, kiosk, body), OK);
    CHECK_INT(store_commit(hub), OK);
}

static void test_rights(void)
{
    struct stage *stage = begin();
    struct browser others[2];
    make_picture(&stage->result, 64);
    expect_result(stage, REMOTE_SCREENSHOT, "done");
    sign_in_new(stage, &others[0], "demo", "liu", MEMBER_OFFICER);
    sign_in_new(stage, &others[1], "elsewhere", "zhao", MEMBER_HEAD);
    for (size_t i = 0; i < 2; i++) {
        post(&others[i], PAGE, "command=restart&seen=0");
        CHECK_INT(others[i].status, 403);
        look(&others[i], PAGE);
        CHECK_INT(others[i].status, 403);
        look(&others[i], "/admin/screen/" KIOSK);
        CHECK_INT(others[i].status, 403);
        close_browser(&others[i]);
    }
    post(&stage->head, PAGE, "command=shell&seen=0");
    CHECK_INT(stage->head.status, 400);
    CHECK_INT(count_commands(stage), 1);
    give(stage, REMOTE_RESTART);
    report(stage, "demo-2", "done");
    report(stage, KIOSK, "expired");
    report(stage, KIOSK, "nonsense");
    CHECK_STR(state_of(stage, REMOTE_RESTART), "asked");
    end(stage);
}

static void test_other_versions(void)
{
    struct stage *stage = begin();
    SCOPED_BUF sent = {};
    json_t *newer = json_pack("[{ss ss si} {ss} i]", "id", "0123456789abcdef0123456789abcdef",
                              "command", "dance", "left", 60, "id", "\"", 7);
    remote_agent_take_commands(stage->agent, newer);
    json_decref(newer);
    CHECK(!remote_agent_has_work(stage->agent) && remote_agent_put_report(stage->agent, &sent));
    CHECK(sent.len > 0 && strstr(sent.data, "\"state\":\"unsupported\"") != nullptr);
    talk(stage);
    CHECK(!remote_agent_put_report(stage->agent, &sent));

    CHECK_INT(vitals_keep(stage->world->hub.store, KIOSK, &(struct vitals){.version = "0"}), OK);
    look(&stage->head, "/admin");
    CHECK(says(&stage->head, "does not support remote help"));
    CHECK(strstr(stage->head.html, "name=\"command\"") == nullptr);
    post(&stage->head, PAGE, "command=restart&seen=0");
    CHECK(strstr(stage->head.location, "why=kiosk_too_old") != nullptr);
    CHECK_INT(count_commands(stage), 0);
    end(stage);
}

static void test_managers_see_updates(void)
{
    struct stage *stage = begin();
    struct store *store = stage->world->hub.store;
    struct update update = {.id = "0123456789abcdef", .platform = "p", .version = "2", .size = 1};
    struct vitals vitals = {.version = "1",
                            .platform = "p",
                            .update_id = "0123456789abcdef",
                            .update_state = UPDATE_ROLLED_BACK};
    CHECK_INT(store_begin(store), OK);
    update_add(store, &update, "x");
    update_release(store, &update);
    CHECK_INT(store_commit(store), OK);
    look(&stage->head, "/admin");
    CHECK(says(&stage->head, "must update this kiosk by hand"));
    CHECK_INT(vitals_keep(store, KIOSK, &vitals), OK);
    look(&stage->head, "/admin");
    CHECK(says(&stage->head, "2: It did not work") && says(&stage->head, "could not be updated"));
    end(stage);
}

int main(void)
{
    test_a_kiosk_in_use_is_not_disturbed();
    test_a_command_is_carried_out_once();
    test_commands_expire();
    test_a_full_disk_still_gives_its_log();
    test_results_are_checked_and_deleted();
    test_rights();
    test_other_versions();
    test_managers_see_updates();
    return check_done();
}
