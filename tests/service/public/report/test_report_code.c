/* Tests which codes in the link of a rider card or a poster open the phone pages for reporting a
 * problem, and for how long. */
#include <stdio.h>
#include <string.h>

#include "features/riders/rules.h"
#include "service/public/report_code.h"
#include "support/check.h"
#include "support/world.h"

#define FIRST_CARD "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
#define SECOND_CARD "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"

static enum verdict_code submit(struct world *world, struct store *store, enum op_kind kind,
                                const char *body)
{
    struct verdict verdict = {.code = VERDICT_PARKED};
    struct apply_context context = {.arrived_at = world->clock.wall, .by_staff = kind != OP_CARD};
    struct envelope phone = {.key_id = "0011223344556677",
                             .box = (const unsigned char *)"sealed",
                             .box_len = 6,
                             .has_contact = true,
                             .contact = {7}};
    CHECK_INT(store_submit(store, kind, body, kind == OP_CARD ? &phone : nullptr, &context, nullptr,
                           &verdict),
              OK);
    return verdict.code;
}

static enum report_code_state check(struct world *world, const char *text, int64_t days_later)
{
    struct report_origin origin;
    enum report_code_state state = report_code_check(
        world->hub.store, &world->hub.keys, text, world->clock.wall + days_later * DAY_S, &origin);
    if (state != REPORT_CODE_UNKNOWN) {
        CHECK_STR(origin.station, "demo");
    }
    return state;
}

static void test_card(struct world *world)
{
    struct store *kiosk = world->kiosks[0].store;
    submit(world, kiosk, OP_CARD, "{\"card\":\"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\"}");
    CHECK_INT(check(world, FIRST_CARD, 0), REPORT_CODE_UNKNOWN);
    world_settle(world);
    CHECK_INT(check(world, FIRST_CARD, 0), REPORT_CODE_IN_FORCE);
    CHECK_INT(check(world, FIRST_CARD, CARD_DAYS + 1), REPORT_CODE_ENDED);
    submit(world, kiosk, OP_CARD, "{\"card\":\"" SECOND_CARD "\"}");
    world_settle(world);
    CHECK_INT(check(world, FIRST_CARD, 0), REPORT_CODE_ENDED);
    CHECK_INT(check(world, SECOND_CARD, 0), REPORT_CODE_IN_FORCE);
}

static void test_poster(struct world *world)
{
    static const char add[] = "{\"station\":\"demo\",\"by\":\"li\"}";
    struct store *hub = world->hub.store;
    struct poster poster = {};
    struct report_code code;
    char text[REPORT_CODE_SIZE], revoke[80];
    CHECK_INT(submit(world, hub, OP_POSTER_ADD, add), VERDICT_ACCEPTED);
    CHECK_INT(submit(world, hub, OP_POSTER_ADD, add), VERDICT_REFUSED);
    CHECK_INT(submit(world, hub, OP_POSTER_ADD,
                     "{\"station\":\"demo\",\"spot\":\"road/no/where\",\"by\":\"li\"}"),
              VERDICT_REFUSED);
    CHECK(poster_find_at(hub, "demo", "", &poster));
    report_code_sign(&world->hub.keys, poster.id, &code);
    report_code_write(&code, text);
    for (char *at = text; *at != '\0'; at++) {
        char right = *at;
        *at = right == '0' ? '1' : '0';
        CHECK_INT(check(world, text, 0), REPORT_CODE_UNKNOWN);
        *at = right;
    }
    CHECK_INT(check(world, poster.id, 0), REPORT_CODE_UNKNOWN);
    CHECK_INT(check(world, text, 0), REPORT_CODE_IN_FORCE);
    (void)snprintf(revoke, sizeof revoke, "{\"op\":\"%s\",\"by\":\"li\"}", poster.id);
    CHECK_INT(submit(world, hub, OP_POSTER_REVOKE, revoke), VERDICT_ACCEPTED);
    CHECK_INT(submit(world, hub, OP_POSTER_REVOKE, revoke), VERDICT_REFUSED);
    CHECK_INT(submit(world, hub, OP_POSTER_ADD, add), VERDICT_ACCEPTED);
    CHECK_INT(check(world, text, 0), REPORT_CODE_ENDED);
}

int main(void)
{
    struct world world;
    world_start(&world, 1);
    test_card(&world);
    test_poster(&world);
    world_stop(&world);
    return check_done();
}
