#include "system/ways_in/holder.h"

#include <jansson.h>

#include "base/str.h"
#include "base/url.h"
#include "core/store/body.h"
#include "core/store/internal.h"
#include "features/contacts/contact.h"
#include "service/public/switch.h"
#include "service/staff_api/token.h"
#include "support/check.h"

struct phone phone;

void holder_open(void)
{
    text_init();
    world_open(&world, WAYS_CONTENT, &world_measure, 1080, 1920);
    world.maker.hub_keys = &world.hub_keys;
    world_hire(&world, "head", "Li", MEMBER_HEAD);
    CHECK_INT(public_switch_set(world.store, true), OK);
    web_open(world.store, &world.env, &world.hub_keys, world_badge, world_pin);
    phone_open(&phone, world.store, &world.env, &world.hub_keys);
}

int holder_close(void)
{
    bool is_same = false;
    char difference[256] = "";
    CHECK_INT(store_rebuild(world.store, &is_same, difference, sizeof difference), OK);
    CHECK_STR(is_same ? "" : difference, "");
    phone_close(&phone);
    web_close();
    world_close(&world);
    arena_fini(&arena);
    return check_done();
}

instant holder_find_time(int day, int hour, int minute)
{
    return instant_of_day(day_of_instant(WORLD_NOW) + day, hour * HOUR_S + minute * MINUTE_S);
}

void holder_set_time(int day, int hour, int minute)
{
    bool has_changed = false;
    instant due = 0;
    world.now = holder_find_time(day, hour, minute);
    hub_step(world.hub, &arena, nullptr, 0, nullptr, &has_changed, &due);
    world_event(&world, (struct event){.kind = EVENT_TIME});
    world_follow_content(&world);
    world_wait(&world, 1000);
    web_close();
    web_open(world.store, &world.env, &world.hub_keys, world_badge, world_pin);
}

const char *holder_make_phone(void)
{
    return TEXT("139%08d", (int)db_int(world.store->db, 0, "SELECT max(n) FROM op", ""));
}

struct slip holder_find_slip(const char *number)
{
    struct ticket said = {
        .kind = TICKET_BOOKING, .issued_at = world.now, .verdict = VERDICT_ACCEPTED};
    char token[TOKEN_TEXT_SIZE] = "", qr[QR_TEXT_MAX + 1];
    struct query *query =
        db_query(world.store->db,
                 "SELECT b.ticket, b.session FROM booking b JOIN op o ON o.n = b.op"
                 " WHERE o.body ->> 'lead' IS NULL ORDER BY b.op DESC",
                 "");
    CHECK(query_next(query));
    struct slip slip = {.number = TEXT("%s", query_text(query, 0)),
                        .session = TEXT("%s", query_text(query, 1)),
                        .phone = number};
    query_end(query);
    str_copy(said.number, sizeof said.number, slip.number);
    CHECK(token_make(&(struct desk){.store = world.store, .keys = &world.hub_keys}, &said, token));
    token_qr_text(world.store, said.number, token, qr);
    slip.qr = TEXT("%s", qr);
    slip.link = TEXT("/T/%s.%s", slip.number, token);
    return slip;
}

struct slip holder_book_at_desk(const char *session, int seats, const char *more)
{
    const char *number = holder_make_phone();
    world_wait(&world, 1000);
    (void)web_get(TEXT("/new/book/%.*s", (int)strcspn(session, "."), session));
    const char *page = web_send(
        "name=\"phone\"",
        TEXT(
            "%sphone=%s&f.name=Wang&f.children=Lele&f.session=%s&f.seats=%d&f.minutes=60&f.consent=1",
            more, number, session, seats));
    if (!HAS(page, "/slip/")) {
        check_fail("the desk does not book %s", session);
    }
    return holder_find_slip(number);
}

void holder_open_page(const char *address)
{
    world_wait(&world, 10000);
    phone.client++;
    phone_get(&phone, address);
}

bool holder_send(const char *mark, const char *fields)
{
    if (!phone_shows(&phone, mark)) {
        return false;
    }
    phone_send(&phone, phone_find_form(&phone, mark), fields);
    /* Writes new corrections into the tickets' encrypted personal data. hub_step normally does
     * that, but a phone's changes do not pass through it in this test. */
    if (store_begin(world.store) == OK) {
        contact_catch_up(world.store, &world.hub_keys, &contact_cost_least);
        CHECK_INT(store_commit(world.store), OK);
    }
    if (phone.location[0] != '\0') {
        phone_follow(&phone);
    }
    return true;
}

const char *holder_find_sender(const char *mark)
{
    const char *nonce = strstr(phone_find_form(&phone, mark).fields, "nonce=") + strlen("nonce=");
    return TEXT("sender=%.*s", (int)strcspn(nonce, "&"), nonce);
}

int64_t holder_read_int(const struct slip *slip, const char *expression)
{
    return db_int(world.store->db, -1,
                  TEXT("SELECT %s FROM booking b WHERE ticket = ?1", expression), "s",
                  slip->number);
}

const char *holder_read_detail(const struct slip *slip, const char *key)
{
    struct ledger_call call = {.store = world.store, .keys = &world.hub_keys, .arena = &arena};
    json_auto_t *person = ledger_open(&call, holder_read_int(slip, "op"));
    return TEXT("%s", row_text(person, key));
}
