/* Tests the kiosk's sound check, and its hardware acceptance test from the first step to the
 * printed slip. */
#include "support/check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/scope.h"
#include "kiosk/app/scan.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/maintenance/acceptance_file.h"
#include "kiosk/screens/maintenance/trial.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/world.h"

static struct world *begin(void)
{
    struct world *world = xalloc(sizeof *world);
    world_open(world, "tests/support/station", &world_measure, 1080, 1920);
    app_go(&world->app, SCREEN_MACHINE, "");
    return world;
}

static void finish(struct world *world)
{
    world_close(world);
    free(world);
}

static void play(struct world *world)
{
    CHECK(world_tap(world, "#try.sound"));
    world_end_speech(world);
}

static void test_sound(void)
{
    struct world *world = begin();
    struct app *app = &world->app;
    CHECK(!world_tap(world, "#sound.yes"));
    play(world);
    CHECK_INT(finding_health(machine_find(app, PART_SOUND)), HEALTH_OPEN);
    CHECK(world_tap(world, "#sound.no"));
    CHECK_INT(machine_find(app, PART_SOUND), FINDING_SOUND_UNHEARD);
    CHECK(world_tap(world, "#try.sound"));
    world_event(world, (struct event){.kind = EVENT_SPEECH, .speech = SPEECH_NO_SOUND});
    CHECK_INT(machine_find(app, PART_SOUND), FINDING_SOUND_CLOSED);
    CHECK(!world_tap(world, "#sound.yes"));
    play(world);
    CHECK(world_tap(world, "#sound.yes"));
    CHECK_INT(machine_find(app, PART_SOUND), FINDING_SOUND_HEARD);
    app->setup.can_speak = false;
    CHECK_INT(machine_find(app, PART_SOUND), FINDING_SOUND_NONE);
    CHECK(!machine_can_try(app, PART_SOUND));
    finish(world);
}

static void check_pass(struct world *world, enum accept_step step, bool is_possible)
{
    CHECK_INT(world->app.acceptance.results[step], ACCEPT_OPEN);
    const struct draw_cmd *pass = draw_find_id(app_frame(&world->app), "accept.pass");
    CHECK(pass && (pass->node.enabled != NODE_DISABLED) == is_possible);
    CHECK(world_tap(world, "#accept.pass"));
    CHECK_INT(world->app.acceptance.results[step], is_possible ? ACCEPT_PASSED : ACCEPT_OPEN);
}

static void set_printer(struct world *world, enum printer_state state)
{
    world_event(world, (struct event){.kind = EVENT_PRINTER, .printer = (int)state});
}

static void go_through_screen_and_printer(struct world *world)
{
    check_pass(world, ACCEPT_TOUCH, false);
    CHECK(world_tap(world, "#try.touch"));
    for (int row = 0; row < FINGER_CELLS; row++) {
        char line[32];
        int y = (2 * row + 1) * 500 / FINGER_CELLS;
        (void)snprintf(line, sizeof line, "0,%d 1000,%d", y, y);
        CHECK(world_draw(world, line));
    }
    CHECK(world_tap(world, "#nav.back"));
    check_pass(world, ACCEPT_TOUCH, true);
    CHECK(world_tap(world, "#accept.fail"));
    check_pass(world, ACCEPT_WIDTH, false);
    CHECK(world_tap(world, "#try.printer"));
    check_pass(world, ACCEPT_WIDTH, true);
    check_pass(world, ACCEPT_CUTTER, true);
    set_printer(world, PRINTER_COVER);
    set_printer(world, PRINTER_OK);
    check_pass(world, ACCEPT_PAPER, false);
    set_printer(world, PRINTER_OUT);
    check_pass(world, ACCEPT_PAPER, false);
    set_printer(world, PRINTER_OK);
    check_pass(world, ACCEPT_PAPER, true);
}

static void go_through_scanner_and_sound(struct world *world)
{
    check_pass(world, ACCEPT_SCANNER, false);
    CHECK(scan_take(&world->app, "6901234567892", &world->effects));
    check_pass(world, ACCEPT_SCANNER, true);
    check_pass(world, ACCEPT_SPEAKER, false);
    play(world);
    check_pass(world, ACCEPT_SPEAKER, true);
    play(world);
    /* The kiosk did not detect any headphones being plugged in. */
    check_pass(world, ACCEPT_HEADPHONES, false);
    world_event(world, (struct event){.kind = EVENT_HEADPHONES, .is_plugged = true});
    check_pass(world, ACCEPT_HEADPHONES, false);
    play(world);
    check_pass(world, ACCEPT_HEADPHONES, true);
    world_event(world, (struct event){.kind = EVENT_HEADPHONES, .is_plugged = false});
    check_pass(world, ACCEPT_MICROPHONE, false);
    SCOPED_BUF page = {};
    dump_page(nullptr, app_frame(&world->app), &page);
    CHECK(strstr(page.data, "驿站机有话筒") != nullptr);
    CHECK(world_tap(world, "#accept.skip"));
}

static int64_t boot_number(void *ctx)
{
    return *(const int64_t *)ctx;
}

/* Restarts the program, optionally as if the machine had rebooted too. */
static void restart(struct world *world, bool is_machine_too)
{
    int64_t boot = 7;
    const struct env env = {.ctx = &boot, .boot = boot_number};
    acceptance_file_keep(world->dir, &env, &world->app.acceptance);
    CHECK(!world->app.acceptance.is_unsaved);
    boot += is_machine_too;
    memset(&world->app.acceptance, 0, sizeof world->app.acceptance);
    acceptance_file_read(world->dir, &env, &world->app.acceptance);
    world->app.is_stale = true;
}

static void check_slip(struct world *world)
{
    SCOPED_ARENA arena = {};
    struct slip_data slip;
    CHECK(world_tap(world, "#accept.print") && world->slips == 1);
    CHECK(submission_slip(&world->app, &arena, &slip));
    CHECK_STR(slip.remark, "通过 10 项，不通过 1 项，没有验 2 项");
    CHECK_STR(slip.asked[ACCEPT_PICTURE].text, "不通过");
    CHECK_STR(slip.asked[ACCEPT_HUB].text, "没有验");
    CHECK_STR(slip.asked[ACCEPT_POWER].label, "13 断电再来电");
    CHECK(slip.printed_at && strstr(slip.printed_at, "2026"));
}

static void test_all_steps(void)
{
    struct world *world = begin();
    CHECK(world_tap(world, "#machine.acceptance"));
    go_through_screen_and_printer(world);
    go_through_scanner_and_sound(world);
    check_pass(world, ACCEPT_HUB, false); /* This kiosk has no hub. */
    CHECK(world_tap(world, "#accept.skip"));
    check_pass(world, ACCEPT_CLOCK, true);
    restart(world, true);
    check_pass(world, ACCEPT_KEYS, true);
    /* The earlier restart does not count for the power cut check, because it came before that check
     * began. */
    check_pass(world, ACCEPT_POWER, false);
    restart(world, false);
    check_pass(world, ACCEPT_POWER, false);
    restart(world, true);
    check_pass(world, ACCEPT_POWER, true);
    check_slip(world);
    CHECK(world_tap(world, "#redo.width"));
    /* the test page that was printed earlier does not count when the check is repeated */
    check_pass(world, ACCEPT_WIDTH, false);
    CHECK(world_tap(world, "#accept.fail") && world_tap(world, "#accept.print"));
    acceptance_file_keep("/nonexistent", &world->env, &world->app.acceptance);
    CHECK(world->app.acceptance.is_unsaved);
    finish(world);
}

static void test_results_do_not_move_to_another_machine(void)
{
    struct world *world = begin();
    struct acceptance kept = {.results[ACCEPT_TOUCH] = ACCEPT_PASSED}, found;
    char path[FOLDER_SIZE + sizeof "/acceptance"];
    acceptance_file_keep(world->dir, &world->env, &kept);
    acceptance_file_read(world->dir, &world->env, &found);
    CHECK_INT(found.results[ACCEPT_TOUCH], ACCEPT_PASSED);
    static const char other[] = "machine 9999999999\ntouch 1\n";
    (void)snprintf(path, sizeof path, "%s/acceptance", world->dir);
    CHECK_INT(file_replace(path, other, strlen(other), 0600), OK);
    acceptance_file_read(world->dir, &world->env, &found);
    CHECK_INT(found.results[ACCEPT_TOUCH], ACCEPT_OPEN);
    finish(world);
}

int main(void)
{
    text_init();
    test_sound();
    test_all_steps();
    test_results_do_not_move_to_another_machine();
    return check_done();
}
