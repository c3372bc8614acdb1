/* A terminal that staff took out of use: how that is kept, who ends it, what goes on meanwhile. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/str.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/maintenance/pause_file.h"
#include "kiosk/screens/world.h"
#include "support/folder.h"

static const char content_dir[] = "tests/support/station";

/* The folder's file, and what is read of it. */
struct kept {
    char dir[FOLDER_SIZE], path[FOLDER_SIZE + 16];
};

static void check_read(const struct kept *kept, const char *text, size_t len,
                       enum pause_words words, const char *own)
{
    struct pause pause;
    CHECK_INT(file_replace(kept->path, text, len, 0600), OK);
    pause_file_read(kept->dir, &pause);
    CHECK(pause.is_on);
    CHECK_INT(pause.words, words);
    CHECK_STR(pause.own, own);
}

/* Whatever stands there, it is out of use. */
static void test_form(const struct kept *kept)
{
    check_read(kept, "", 0, PAUSE_PLAIN, "");
    check_read(kept, "repair", 6, PAUSE_REPAIR, "");
    check_read(kept, "repairs\n", 8, PAUSE_PLAIN, "");
    check_read(kept, "own", 3, PAUSE_PLAIN, "");
    check_read(kept, "own \n", 5, PAUSE_PLAIN, "");
    check_read(kept, "own \033[1mx", 9, PAUSE_OWN, "[1mx");
    check_read(kept, "own a\0b", 7, PAUSE_PLAIN, "");
    check_read(kept, "own \xff\xfe", 6, PAUSE_PLAIN, "");
    char much[PAUSE_OWN_SIZE + 4];
    memset(much, 'x', sizeof much);
    memcpy(much, "own ", 4);
    check_read(kept, much, sizeof much, PAUSE_PLAIN, "");
    CHECK_INT(unlink(kept->path), 0);
}

/* What begins is there after a restart, until it is ended. */
static void test_kept(const struct kept *kept)
{
    struct pause pause = {.is_on = true}, read;
    pause_file_read(kept->dir, &read);
    CHECK(!read.is_on);
    for (int i = 0; i < PAUSE_WORDS; i++) {
        pause.words = (enum pause_words)i;
        str_copy(pause.own, sizeof pause.own, i == PAUSE_OWN ? "明天 9 点再来" : "");
        CHECK_INT(pause_file_keep(kept->dir, &pause), OK);
        pause_file_read(kept->dir, &read);
        CHECK(read.is_on);
        CHECK_INT(read.words, pause.words);
        CHECK_STR(read.own, pause.own);
    }
    pause.is_on = false;
    CHECK_INT(pause_file_keep(kept->dir, &pause), OK);
    CHECK_INT(pause_file_keep(kept->dir, &pause), OK);
    pause_file_read(kept->dir, &read);
    CHECK(!read.is_on);
}

/* What cannot be read is a pause all the same; what cannot be written does not begin. */
static void test_no_file(const struct kept *kept)
{
    struct pause pause = {.is_on = true}, read;
    CHECK_INT(mkdir(kept->path, 0700), 0);
    pause_file_read(kept->dir, &read);
    CHECK(read.is_on);
    CHECK(pause_file_keep(kept->dir, &pause) != OK);
    CHECK_INT(rmdir(kept->path), 0);
}

static void test_file(void)
{
    struct kept kept;
    folder_make(kept.dir);
    (void)snprintf(kept.path, sizeof kept.path, "%s/paused", kept.dir);
    test_form(&kept);
    test_kept(&kept);
    test_no_file(&kept);
    CHECK_INT(rmdir(kept.dir), 0);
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

static void begin_pause(struct world *world)
{
    struct pause pause = {.is_on = true, .words = PAUSE_REPAIR};
    world_event(world, (struct event){.kind = EVENT_PAUSE, .pause = &pause});
}

static enum screen_id screen(const struct world *world)
{
    return app_location(&world->app)->screen;
}

/* From the screen of a terminal that has no hub anybody comes to the page; there is no way to a
 * pause from there, also once the hub is there. */
static void test_no_door_without_signing_in(void)
{
    struct world *world = begin();
    struct link_news none = {.state = LINK_OFFLINE}, on = {.state = LINK_ONLINE};
    on.is_enrolled = on.has_content = true;
    world_event(world, (struct event){.kind = EVENT_LINK, .link = none});
    app_let_in(&world->app);
    CHECK_INT(screen(world), SCREEN_ENROLL);
    CHECK(world_tap(world, "#enroll.machine"));
    CHECK_INT(screen(world), SCREEN_MACHINE);
    CHECK(!world_tap(world, "#machine.pause"));
    world_event(world, (struct event){.kind = EVENT_LINK, .link = on});
    CHECK_INT(screen(world), SCREEN_MACHINE);
    CHECK(!world_tap(world, "#machine.pause"));
    CHECK(world_tap(world, "#nav.back"));
    CHECK_INT(screen(world), SCREEN_HOME);
    app_let_in(&world->app);
    CHECK_INT(screen(world), SCREEN_HOME);
    begin_pause(world);
    CHECK_INT(screen(world), SCREEN_ENROLL);
    CHECK(draw_find_id(app_frame(&world->app), "enroll.machine") == NULL);
    finish(world);
}

/* Neither a line that comes and goes nor other content puts it into use again. */
static void test_outlasts_news(void)
{
    struct world *world = begin();
    struct link_news on = {.state = LINK_ONLINE, .is_enrolled = true, .has_content = true};
    begin_pause(world);
    world_event(world, (struct event){.kind = EVENT_LINK, .link = on});
    world_publish(world, content_dir);
    world_wait(world, 10 * 60 * 1000);
    CHECK_INT(screen(world), SCREEN_ENROLL);
    /* Staff who were let in leave it as it is. */
    app_let_in(&world->app);
    CHECK_INT(screen(world), SCREEN_MACHINE);
    world_wait(world, 10 * 60 * 1000);
    CHECK_INT(screen(world), SCREEN_ENROLL);
    app_let_in(&world->app);
    CHECK(world_tap(world, "#machine.resume"));
    CHECK_INT(screen(world), SCREEN_HOME);
    finish(world);
}

/* The slip of whoever stood there waits for paper and comes all the same. */
static void test_slip_still_comes(void)
{
    struct world *world = begin();
    struct app *app = &world->app;
    app->visit.submission.job = 7;
    struct pause wanted = {.is_on = true};
    struct event event = {
        .kind = EVENT_PAUSE, .pause = &wanted, .at_ms = world->mono_ms, .now = world->now};
    app_update(app, &event, &world->effects);
    for (int i = 0; i < world->effects.n; i++) {
        CHECK(world->effects.items[i].kind != EFFECT_PRINT_CANCEL);
    }
    finish(world);
}

int main(void)
{
    text_init();
    test_file();
    test_no_door_without_signing_in();
    test_outlasts_news();
    test_slip_still_comes();
    return check_done();
}
