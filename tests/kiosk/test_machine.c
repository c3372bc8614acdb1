/* How the machine's parts are judged, and what the page about them wants of the shell. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>

#include "kiosk/app/screen.h"
#include "kiosk/screens/maintenance/trial.h"
#include "kiosk/screens/world.h"
#include "service/sync/client.h"

static const char content_dir[] = "tests/support/station";

enum { HOUR_MS = 3600 * 1000 };

/* A terminal of a hub with which nothing is wrong. */
static struct app *healthy(void)
{
    struct app *app = xalloc(sizeof *app);
    memset(app, 0, sizeof *app);
    app->setup.can_speak = app->setup.can_record = true;
    app->setup.at_ms = 100 * (int64_t)HOUR_MS;
    app->link = (struct link_news){
        .state = LINK_ONLINE, .problem = SYNC_OK, .is_enrolled = true, .has_content = true};
    app->machine.has_offset = true;
    app->machine.disk = (struct disk_news){DISK_READ, INT64_C(50) << 30, 1 << 20};
    return app;
}

static void check_part(const struct app *app, enum machine_part part, enum finding finding,
                       enum fitness health)
{
    CHECK_INT(machine_find(app, part), finding);
    CHECK_INT(finding_health(machine_find(app, part)), health);
}

static void test_hub(void)
{
    struct app *app = healthy();
    check_part(app, PART_HUB, FINDING_HUB_ON, HEALTH_GOOD);
    app->link.state = LINK_OFFLINE;
    app->link.problem = SYNC_UNREACHABLE;
    app->offline_since_ms = app->setup.at_ms - 23 * (int64_t)HOUR_MS;
    check_part(app, PART_HUB, FINDING_HUB_OFF, HEALTH_LOOK);
    app->offline_since_ms = app->setup.at_ms - 24 * (int64_t)HOUR_MS;
    check_part(app, PART_HUB, FINDING_HUB_AWAY, HEALTH_BROKEN);
    app->link.problem = SYNC_UNPROVED;
    check_part(app, PART_HUB, FINDING_HUB_UNPROVED, HEALTH_BROKEN);
    app->link.problem = SYNC_VERSION;
    check_part(app, PART_HUB, FINDING_HUB_VERSION, HEALTH_BROKEN);
    app->link.is_refused = true;
    check_part(app, PART_HUB, FINDING_HUB_REFUSED, HEALTH_BROKEN);
    CHECK(!machine_can_try(app, PART_HUB));
    app->link = (struct link_news){.state = LINK_OFFLINE};
    check_part(app, PART_HUB, FINDING_HUB_NEW, HEALTH_LOOK);
    CHECK(!machine_can_try(app, PART_HUB)); /* it has no token to try with */
    app->setup.is_alone = true;
    check_part(app, PART_HUB, FINDING_HUB_ALONE, HEALTH_GOOD);
    CHECK(!machine_has(app, PART_QUEUE) && !machine_has(app, PART_DISPUTES));
    free(app);
}

static void test_queue(void)
{
    struct app *app = healthy();
    check_part(app, PART_QUEUE, FINDING_QUEUE_EMPTY, HEALTH_GOOD);
    app->link.pending = 2;
    app->machine.waits_s = 599;
    check_part(app, PART_QUEUE, FINDING_QUEUE_MOVES, HEALTH_GOOD);
    app->machine.waits_s = 600;
    check_part(app, PART_QUEUE, FINDING_QUEUE_WAITS, HEALTH_LOOK);
    /* Without a line nothing is on its way. */
    app->machine.waits_s = 1;
    app->link.state = LINK_OFFLINE;
    check_part(app, PART_QUEUE, FINDING_QUEUE_WAITS, HEALTH_LOOK);
    app->machine.waits_s = 3 * DAY_S;
    check_part(app, PART_QUEUE, FINDING_QUEUE_OLD, HEALTH_BROKEN);
    app->link.is_refused = true;
    check_part(app, PART_QUEUE, FINDING_QUEUE_HELD, HEALTH_LOOK);
    free(app);
}

static void test_printer(void)
{
    static const struct {
        enum printer_state state;
        enum finding finding;
        enum fitness health;
    } all[] = {
        {PRINTER_OK, FINDING_PRINTER_OK, HEALTH_GOOD},
        {PRINTER_NEAR_END, FINDING_PRINTER_NEAR_END, HEALTH_LOOK},
        {PRINTER_OUT, FINDING_PRINTER_OUT, HEALTH_BROKEN},
        {PRINTER_COVER, FINDING_PRINTER_COVER, HEALTH_BROKEN},
        {PRINTER_ERROR, FINDING_PRINTER_ERROR, HEALTH_BROKEN},
        {PRINTER_GONE, FINDING_PRINTER_GONE, HEALTH_BROKEN},
        {PRINTER_UNKNOWN, FINDING_PRINTER_UNKNOWN, HEALTH_OPEN},
        {PRINTER_NONE, FINDING_PRINTER_NONE, HEALTH_NOTHING},
    };
    struct app *app = healthy();
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        app->printer = (int)all[i].state;
        check_part(app, PART_PRINTER, all[i].finding, all[i].health);
        CHECK_INT(machine_can_try(app, PART_PRINTER), all[i].state != PRINTER_NONE);
    }
    free(app);
}

static void test_disk_and_clock(void)
{
    struct app *app = healthy();
    struct machine *machine = &app->machine;
    check_part(app, PART_DISK, FINDING_DISK_GOOD, HEALTH_GOOD);
    machine->disk.free = (INT64_C(1) << 30) - 1;
    check_part(app, PART_DISK, FINDING_DISK_LOW, HEALTH_LOOK);
    machine->disk.free = (INT64_C(100) << 20) - 1;
    check_part(app, PART_DISK, FINDING_DISK_FULL, HEALTH_BROKEN);
    machine->disk.state = DISK_SILENT;
    check_part(app, PART_DISK, FINDING_DISK_ERROR, HEALTH_BROKEN);
    machine->disk.state = DISK_NOT_ASKED;
    check_part(app, PART_DISK, FINDING_DISK_UNKNOWN, HEALTH_NOTHING);
    check_part(app, PART_CLOCK, FINDING_CLOCK_GOOD, HEALTH_GOOD);
    machine->offset_s = -60;
    check_part(app, PART_CLOCK, FINDING_CLOCK_OFF, HEALTH_LOOK);
    machine->has_offset = false;
    check_part(app, PART_CLOCK, FINDING_CLOCK_UNKNOWN, HEALTH_LOOK);
    app->setup.has_lost_time = true;
    check_part(app, PART_CLOCK, FINDING_CLOCK_LOST, HEALTH_BROKEN);
    free(app);
}

static struct world *begin(void)
{
    struct world *world = xalloc(sizeof *world);
    world_open(world, content_dir, &world_measure, 1080, 1920);
    return world;
}

static void finish(struct world *world)
{
    world_close(world);
    free(world);
}

static bool wants(const struct effects *effects, enum effect_kind kind, int64_t arg)
{
    for (int i = 0; i < effects->n; i++) {
        if (effects->items[i].kind == kind && effects->items[i].arg == arg) {
            return true;
        }
    }
    return false;
}

/* One update, of which the effects are looked at and not carried out. */
static const struct effects *update(struct world *world, struct event event)
{
    event.at_ms = world->mono_ms;
    event.now = world->now;
    app_update(&world->app, &event, &world->effects);
    return &world->effects;
}

/* Disk and printer are looked at while the page is open, and only then. */
static void test_polls_while_open(void)
{
    struct world *world = begin();
    struct app *app = &world->app;
    int64_t idle_ms = app_deadline_ms(app);
    app_go(app, SCREEN_MACHINE, "");
    const struct effects *effects = update(world, (struct event){.kind = EVENT_TIME});
    CHECK(wants(effects, EFFECT_PRINTER_WATCH, 1) && wants(effects, EFFECT_DISK, 0));
    CHECK_INT(app_deadline_ms(app), world->mono_ms + 10000);
    effects = update(world, (struct event){.kind = EVENT_TIME});
    CHECK(!wants(effects, EFFECT_DISK, 0));
    world->mono_ms += 10000;
    effects = update(world, (struct event){.kind = EVENT_TIME});
    CHECK(wants(effects, EFFECT_DISK, 0) && !wants(effects, EFFECT_PRINTER_WATCH, 1));
    app_back(app);
    effects = update(world, (struct event){.kind = EVENT_TIME});
    CHECK(wants(effects, EFFECT_PRINTER_WATCH, 0));
    CHECK(app_deadline_ms(app) >= idle_ms);
    finish(world);
}

/* A test slip that waits for paper does not come out once nobody looks any more. */
static void test_slip_is_taken_back(void)
{
    struct world *world = begin();
    struct app *app = &world->app;
    app_go(app, SCREEN_MACHINE, "");
    world->prints = PRINTER_JOB_WAITING;
    CHECK(world_tap(world, "#try.printer"));
    int64_t job = app->machine.slip;
    CHECK(job != 0 && app_is_settled(app));
    app_back(app);
    CHECK(wants(update(world, (struct event){.kind = EVENT_TIME}), EFFECT_PRINT_CANCEL, job));
    finish(world);
}

/* The row says why the microphone cannot be tried, and that is no fault of the machine. */
static void test_unused_microphone(void)
{
    struct app *unenrolled = healthy();
    unenrolled->setup.can_record = false;
    CHECK(machine_has(unenrolled, PART_MICROPHONE));
    check_part(unenrolled, PART_MICROPHONE, FINDING_MICROPHONE_EARLY, HEALTH_NOTHING);
    free(unenrolled);

    struct world *world = begin();
    CHECK(machine_has(&world->app, PART_MICROPHONE));
    check_part(&world->app, PART_MICROPHONE, FINDING_MICROPHONE_OFF, HEALTH_NOTHING);
    CHECK(!machine_can_try(&world->app, PART_MICROPHONE));
    finish(world);
}

/* What is said is heard again and then gone. */
static void test_microphone(void)
{
    struct world *world = begin();
    struct app *app = &world->app;
    struct effects effects = {.n = 0};
    app->setup.can_record = true;
    app_go(app, SCREEN_MACHINE, "");
    machine_try(app, PART_MICROPHONE, &effects);
    CHECK_INT(effects.items[0].note, NOTE_TRY);
    static const struct {
        enum note_news_kind news;
        int seconds;
        int then; /* enum note_command; below 0: nothing */
    } steps[] = {{NOTE_RECORDING, 1, -1},
                 {NOTE_RECORDING, 3, NOTE_STOP},
                 {NOTE_READY, 3, NOTE_PLAY},
                 {NOTE_PLAYED, 3, NOTE_DROP}};
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        struct note_news news = {
            .id = app->machine.recording, .kind = steps[i].news, .seconds = steps[i].seconds};
        const struct effects *got =
            update(world, (struct event){.kind = EVENT_NOTE, .note = &news});
        int command = -1;
        for (int k = 0; k < got->n; k++) {
            command = got->items[k].kind == EFFECT_NOTE ? (int)got->items[k].note : command;
        }
        CHECK_INT(command, steps[i].then);
    }
    CHECK_INT(machine_find(app, PART_MICROPHONE), FINDING_MICROPHONE_PLAYED);
    CHECK_INT(app->visit.note.state, NOTE_NONE);
    finish(world);
}

int main(void)
{
    text_init();
    test_hub();
    test_queue();
    test_printer();
    test_disk_and_clock();
    test_polls_while_open();
    test_slip_is_taken_back();
    test_unused_microphone();
    test_microphone();
    return check_done();
}
