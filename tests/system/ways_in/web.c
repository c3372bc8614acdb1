#include "system/ways_in/web.h"

#include "base/str.h"
#include "features/contacts/contact.h"
#include "hub/web/browser.h"
#include "support/check.h"

static struct counter_world home;
static struct browser browser = {.home = &home};

void web_open(struct store *store, const struct env *env, const struct hub_keys *keys,
              const char *badge, const char *typed_pin)
{
    home.world.hub.store = store;
    home.world.hub.keys = *keys;
    counter_init(env, keys, &counter_costs_least, &home.counter);
    sign_in(&browser, badge, typed_pin);
}

void web_close(void)
{
    close_browser(&browser);
    counter_destroy(home.counter);
}

const char *web_get(const char *path)
{
    look(&browser, path);
    return browser.html;
}

const char *web_visit(const char *path)
{
    look(&browser, path);
    if (str_starts(browser.location, "/counter")) {
        follow(&browser);
    }
    return browser.location[0] != '\0' ? browser.location : browser.html;
}

const char *web_send(const char *mark, const char *fields)
{
    submit(&browser, mark, fields);
    /* Writes new corrections into the tickets' encrypted personal data. hub_step normally does
     * that, but this browser's changes do not pass through it. */
    if (store_begin(home.world.hub.store) == OK) {
        contact_catch_up(home.world.hub.store, &home.world.hub.keys, &contact_cost_least);
        CHECK_INT(store_commit(home.world.hub.store), OK);
    }
    if (browser.location[0] != '\0') {
        follow(&browser);
    }
    return browser.html;
}
