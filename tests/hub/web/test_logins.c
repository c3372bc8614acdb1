/* Tests staff logins across restarts and clock changes, the limit on how many there are, and linked
 * phones. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/staff/linked_phone.h"
#include "core/staff/member.h"
#include "hub/web/browser.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

constexpr int PATH_SIZE = 64;

static void save(struct counter_world *home)
{
    CHECK_INT(store_begin(home->world.hub.store), OK);
    counter_save_logins(home->counter, home->world.hub.store);
    CHECK_INT(store_commit(home->world.hub.store), OK);
}

/* Restarts the staff web page without saving the logins first, as after a crash. */
static void restart(struct counter_world *home)
{
    counter_destroy(home->counter);
    counter_init(&home->world.hub.env, &home->world.hub.keys, &counter_costs_least, &home->counter);
    (void)counter_load_logins(home->counter, home->world.hub.store);
}

static void reboot(struct counter_world *home, int64_t wall_s)
{
    home->world.clock.starts++;
    home->world.clock.mono_ms = 1000;
    home->world.clock.wall += wall_s;
    restart(home);
}

/* Returns whether the browser is signed in. The request is marked as automatic, so it does not
 * count as activity. */
static bool is_in(struct browser *browser)
{
    browser->is_by_itself = true;
    look(browser, "/here");
    browser->is_by_itself = false;
    return str_starts(browser->html, "in ");
}

static void sign_in_saved(struct browser *browser)
{
    sign_in(browser, browser->home->badge, pin);
    CHECK_INT(counter_unsaved(browser->home->counter), UNSAVED_LOGINS);
    save(browser->home);
}

static void test_restart(void)
{
    static struct counter_world home;
    struct browser browser = {.home = &home}, copy = {.home = &home};
    start(&home);
    struct db *db = store_db(home.world.hub.store);
    sign_in_saved(&browser);
    int64_t changes = db_own_changes(db);
    CHECK(is_in(&browser));
    CHECK_INT(counter_unsaved(home.counter), UNSAVED_NOTHING);
    look(&browser, "/more");
    CHECK_INT(counter_unsaved(home.counter), UNSAVED_CLICKS);
    save(&home);
    CHECK_INT(db_own_changes(db), changes);
    /* After a restart, the page that was open can still make signed ops. */
    restart(&home);
    move(&browser, "take", "");
    CHECK_STR(world_state(home.world.hub.store, home.ticket), "taken");
    /* A sign-out is stored before the hub responds, so a copy of the cookie stays invalid after a
     * crash. */
    str_copy(copy.cookies, sizeof copy.cookies, browser.cookies);
    post(&browser, "/out", "");
    restart(&home);
    CHECK(!is_in(&copy));
    /* Renewing a badge while the hub is stopped ends its login. */
    sign_in_saved(&browser);
    hire(&home, "li", MEMBER_GREETER, home.badge);
    restart(&home);
    CHECK(!is_in(&browser));
    close_browser(&browser);
    close_browser(&copy);
    stop(&home);
}

static void test_stored_keys_need_the_cookie(void)
{
    static struct counter_world home;
    struct browser browser = {.home = &home};
    struct login_row row;
    struct login_secrets secrets;
    struct hub_keys other;
    char cookie[COOKIE_SIZE];
    start(&home);
    sign_in_saved(&browser);
    const struct hub_keys *keys = &home.world.hub.keys;
    snprintf(cookie, sizeof cookie, "%.*s", COOKIE_SIZE - 1,
             strstr(browser.cookies, "yizhan_counter=") + strlen("yizhan_counter="));
    CHECK_INT((int64_t)login_list(home.world.hub.store, &row, 1), 1);
    CHECK(cookie_decrypt(keys, cookie, row.box, &secrets, sizeof secrets));
    CHECK_STR(secrets.badge, home.badge);
    CHECK(!cookie_decrypt(keys, row.id, row.box, &secrets, sizeof secrets));
    hub_keys_make(&home.world.hub.env, &other);
    CHECK(!cookie_decrypt(&other, cookie, row.box, &secrets, sizeof secrets));
    /* A stored login that was altered to name another member signs nobody in. */
    hire(&home, "wang", MEMBER_HEAD, secrets.badge);
    db_run(store_db(home.world.hub.store), "UPDATE login SET member = 'wang'", "");
    restart(&home);
    CHECK(!is_in(&browser));
    close_browser(&browser);
    stop(&home);
}

static void test_idle_limit(void)
{
    static struct counter_world home;
    struct browser browser = {.home = &home};
    start(&home);
    /* Without a reboot, the wall clock does not matter. */
    for (int sign = -1; sign <= 1; sign += 2) {
        sign_in_saved(&browser);
        pass(&home, 29 * MINUTE_MS);
        home.world.clock.wall += sign * DAY_S;
        restart(&home);
        CHECK(is_in(&browser));
        pass(&home, MINUTE_MS);
        CHECK(!is_in(&browser));
    }
    sign_in_saved(&browser);
    reboot(&home, 29 * 60);
    CHECK(is_in(&browser));
    pass(&home, MINUTE_MS);
    CHECK(!is_in(&browser));
    /* If the clock has gone back over a reboot, the hub cannot tell how long the machine was off,
     * so the login ends. */
    sign_in_saved(&browser);
    reboot(&home, -60);
    CHECK(!is_in(&browser));
    /* A machine without a clock battery boots with the time at which it stopped. When it learns the
     * real time later, the login must end. */
    sign_in_saved(&browser);
    reboot(&home, 5);
    save(&home);
    restart(&home);
    home.world.clock.wall += 3600;
    CHECK(!is_in(&browser));
    close_browser(&browser);
    stop(&home);
}

static void test_shift_limit(void)
{
    static struct counter_world home;
    struct browser browser = {.home = &home};
    start(&home);
    sign_in_saved(&browser);
    for (int minute = 0; minute < 600; minute += 20) {
        CHECK(is_in(&browser));
        look(&browser, "/here");
        save(&home);
        if (minute % 40 == 0) {
            pass(&home, 20 * MINUTE_MS);
            restart(&home);
        } else {
            reboot(&home, 20 * 60);
        }
    }
    CHECK(!is_in(&browser));
    close_browser(&browser);
    stop(&home);
}

/* A member who signs in again and again displaces only her own older logins, and not a
 * colleague's. */
static void test_many_logins(void)
{
    static struct counter_world home;
    struct browser colleague = {.home = &home}, first = {.home = &home}, next = {.home = &home};
    char badge[BADGE_CODE_SIZE], guest[sizeof next.cookies], fields[128];
    start(&home);
    hire(&home, "wang", MEMBER_HEAD, badge);
    sign_in(&colleague, badge, pin);
    sign_in(&first, home.badge, pin);
    look(&next, "");
    memcpy(guest, next.cookies, sizeof guest);
    snprintf(fields, sizeof fields, "badge=%s&pin=%s", home.badge, pin);
    for (int i = 2; i <= SESSIONS_MAX; i++) {
        pass(&home, 1);
        CHECK(i < SESSIONS_MAX || is_in(&first));
        memcpy(next.cookies, guest, sizeof guest);
        post(&next, "/in", fields);
    }
    save(&home);
    restart(&home);
    CHECK(is_in(&colleague) && is_in(&next) && !is_in(&first));
    close_browser(&colleague);
    close_browser(&first);
    close_browser(&next);
    stop(&home);
}

/* ---- phones ---- */

static void show_code(struct browser *pc, char path[PATH_SIZE])
{
    look(pc, "/link");
    post(pc, "/link", "");
    follow(pc);
    const char *found = strstr(pc->html, "/counter/link/");
    CHECK(found != nullptr);
    snprintf(path, PATH_SIZE, "%.38s", found != nullptr ? found + strlen("/counter") : "");
}

static void link_phone(struct browser *pc, struct browser *phone)
{
    char path[PATH_SIZE];
    show_code(pc, path);
    look(phone, path);
    post(phone, path, "pin=190283");
    CHECK_STR(phone->location, "/counter/link");
    CHECK(is_in(phone));
}

static void enter_pin(struct browser *phone, const char *fields)
{
    look(phone, "");
    submit(phone, "value=\"phone\"", fields);
}

static void sign_out(struct browser *browser)
{
    look(browser, "/more");
    post(browser, "/out", "");
}

static void test_code(void)
{
    static struct counter_world home;
    struct browser pc = {.home = &home}, phone = {.home = &home}, other = {.home = &home};
    char path[PATH_SIZE];
    start(&home);
    sign_in(&pc, home.badge, pin);
    show_code(&pc, path);
    /* Neither a link preview nor a wrong PIN uses up the code that links a phone. */
    look(&other, path);
    CHECK(says(&other, "绑定这部手机"));
    look(&phone, path);
    post(&phone, path, "pin=190284");
    CHECK(!is_in(&phone) && strstr(phone.cookies, "yizhan_phone") == nullptr);
    post(&phone, path, "pin=190283");
    CHECK(is_in(&phone));
    post(&other, path, "pin=190283");
    CHECK_STR(other.location, "/counter?why=link_over");
    /* A linked phone cannot make codes that link further phones. */
    look(&phone, "/link");
    CHECK(says(&phone, "就是这部"));
    post(&phone, "/link", "");
    follow(&phone);
    CHECK(strstr(phone.html, "/counter/link/") == nullptr);
    /* A code for linking a phone expires after five minutes, or when the login that shows it
     * ends. */
    show_code(&pc, path);
    pass(&home, 5 * MINUTE_MS);
    post(&other, path, "pin=190283");
    CHECK_STR(other.location, "/counter?why=link_over");
    show_code(&pc, path);
    sign_out(&pc);
    post(&other, path, "pin=190283");
    CHECK(!is_in(&other));
    close_browser(&pc);
    close_browser(&phone);
    close_browser(&other);
    stop(&home);
}

static void test_wrong_pins(void)
{
    static struct counter_world home;
    struct browser pc = {.home = &home}, phone = {.home = &home};
    start(&home);
    sign_in(&pc, home.badge, pin);
    link_phone(&pc, &phone);
    sign_out(&phone);
    /* While the hub's writer thread is busy and attempts cannot be counted, the right PIN and a
     * wrong one get the same response. */
    phone.is_writer_busy = true;
    enter_pin(&phone, "pin=190283");
    CHECK_STR(phone.location, "/counter?why=busy");
    enter_pin(&phone, "pin=190284");
    CHECK_STR(phone.location, "/counter?why=busy");
    phone.is_writer_busy = false;
    for (int wrong = LINKED_PHONE_TRIES - 1; wrong <= LINKED_PHONE_TRIES; wrong++) {
        for (int i = 0; i < wrong; i++) {
            enter_pin(&phone, "pin=190284");
            CHECK(!is_in(&phone));
            restart(&home);
        }
        look(&phone, "");
        CHECK(says(&phone, wrong < LINKED_PHONE_TRIES ? "再错 1 次" : "绑定已经解除"));
        post(&phone, "/in", "by=phone&pin=190283");
        CHECK(is_in(&phone) == (wrong < LINKED_PHONE_TRIES));
        sign_out(&phone);
    }
    close_browser(&pc);
    close_browser(&phone);
    stop(&home);
}

static void test_unlinking(void)
{
    static struct counter_world home;
    static const struct {
        const char *station, *id;
        enum member_role role;
    } others[] = {{"demo", "zhao", MEMBER_OFFICER},
                  {"far", "sun", MEMBER_HEAD},
                  {"demo", "wang", MEMBER_HEAD}};
    struct browser pc = {.home = &home}, phone = {.home = &home};
    struct linked_phone phones[LINKED_PHONES_MAX];
    char badge[BADGE_CODE_SIZE], fields[64];
    start(&home);
    struct store *store = home.world.hub.store;
    sign_in(&pc, home.badge, pin);
    link_phone(&pc, &phone);
    CHECK_INT((int64_t)linked_phone_list(store, "li", phones), 1);
    snprintf(fields, sizeof fields, "phone=%s", phones[0].id);
    for (size_t i = 0; i < 3; i++) {
        struct browser other = {.home = &home};
        hire_at(&home, others[i].station, others[i].id, others[i].role, badge);
        sign_in(&other, badge, pin);
        look(&other, "/link");
        CHECK((strstr(other.html, phones[0].id) != nullptr) == (i == 2));
        post(&other, "/unlink", fields);
        CHECK(is_in(&phone) == (i < 2));
        close_browser(&other);
    }
    link_phone(&pc, &phone);
    look(&pc, "/link");
    submit(&pc, "/counter/unlink", "");
    CHECK(!is_in(&phone));
    link_phone(&pc, &phone);
    hire(&home, "li", MEMBER_GREETER, badge);
    CHECK(!is_in(&phone));
    CHECK_INT(db_int(store_db(store), -1, "SELECT count(*) FROM linked_phone", ""), 0);
    close_browser(&pc);
    close_browser(&phone);
    stop(&home);
}

/* The sign-in page was reached from another site, so the browser requested it without its old login
 * cookie. Signing in must work although the form's POST has that cookie again. */
static void test_link_from_elsewhere(void)
{
    static struct counter_world home;
    struct browser before = {.home = &home}, now = {.home = &home};
    start(&home);
    sign_in(&before, home.badge, pin);
    look(&now, "");
    size_t len = strlen(now.cookies);
    snprintf(now.cookies + len, sizeof now.cookies - len, "; %s",
             strstr(before.cookies, "yizhan_counter="));
    sign_in(&now, home.badge, pin);
    CHECK_STR(now.location, "/counter");
    close_browser(&before);
    close_browser(&now);
    stop(&home);
}

int main(void)
{
    test_restart();
    test_stored_keys_need_the_cookie();
    test_idle_limit();
    test_shift_limit();
    test_many_logins();
    test_code();
    test_wrong_pins();
    test_unlinking();
    test_link_from_elsewhere();
    return check_done();
}
