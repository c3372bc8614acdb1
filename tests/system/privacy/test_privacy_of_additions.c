/* Text that a resident adds to a request and her corrected form answers are personal. Tests that
 * the hub sends a kiosk neither, in its feed or in its response to a scanned slip. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "service/intent/addition.h"
#include "support/check.h"
#include "support/hire.h"

#define MARKER "Marker"

static void send_from_other_kiosk(struct world *world, const struct intent *intent)
{
    struct op_maker maker = maker_of(&world->kiosks[1]);
    struct intent_answer answer;
    intent_submit(&maker, intent, &answer);
    world_settle(world);
    CHECK(intent_read_verdict(maker.store, &answer) && answer.verdict.code == VERDICT_ACCEPTED);
}

static void make_moves(struct world *world, const struct clerk *head, const char *ticket,
                       const char *token)
{
    struct intent intent = {};
    str_copy(intent.move.ticket, sizeof intent.move.ticket, ticket);
    str_copy(intent.move.token, sizeof intent.move.token, token);
    CHECK(intent_compose_addition(MARKER "Added", &intent));
    send_from_other_kiosk(world, &intent);
    intent = (struct intent){
        .kind = OP_CONTACT,
        .is_signed = true,
        .is_whole = true,
        .signer = head->keys,
        .whole.by = "wang",
        .person = {.json = "{\"note\":\"" MARKER "Old\",\"fields\":{\"door\":\"" MARKER "New\"}}",
                   .erase_days = 30}};
    (void)snprintf(intent.whole.body, sizeof intent.whole.body,
                   "{\"ticket\":\"%s\",\"by\":\"wang\",\"amends\":1}", ticket);
    send_from_other_kiosk(world, &intent);
    CHECK_INT(work(world, head, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(world, head, OP_DONE, ticket, "Mended").code, VERDICT_ACCEPTED);
    CHECK_INT(world_do(world->hub.store, &world->hub.env, OP_CONFIRM, ticket,
                       ",\"helper\":\"wang\",\"via\":\"call\",\"rating\":2", PROOF_GENUINE)
                  .code,
              VERDICT_ACCEPTED);
    world_settle(world);
}

static void look_up(struct world *world, const char *ticket, const char *token)
{
    SCOPED_BUF question = {};
    buf_printf(&question, "{\"ask\":\"ticket\",\"ticket\":\"%s\",\"token\":\"%s\",\"staff\":\"\"}",
               ticket, token);
    CHECK(sync_client_ask(world->kiosks[0].client, question.data));
    world_settle(world);
}

/* Opens the request as this staff member. The hub's response is encrypted for her, so its decrypted
 * text is added to the record of what the kiosk received. */
static void open_as(struct world *world, const struct clerk *clerk, const char *ticket)
{
    json_auto_t *answer = ask_sealed(world, clerk, "matter", ticket, "");
    SCOPED_FREE char *text = json_dumps(answer, JSON_COMPACT);
    buf_puts(world->kiosks[0].heard, text != nullptr ? text : "");
}

static void expect_no_marker(struct buf *heard, const char *sign_of_life)
{
    CHECK(strstr(heard->data, sign_of_life) != nullptr);
    CHECK(strstr(heard->data, MARKER) == nullptr);
    buf_clear(heard);
}

int main(void)
{
    struct world world;
    struct clerk greeter, head;
    SCOPED_BUF heard = {};
    struct ticket slip = {.kind = TICKET_REQUEST, .issued_at = TEST_NOW};
    char token[TOKEN_TEXT_SIZE];
    world_start(&world, 2);
    world.kiosks[0].heard = &heard;
    hire(&world, "li", MEMBER_GREETER, "demo", &greeter);
    hire(&world, "wang", MEMBER_HEAD, "demo", &head);
    file(&world, slip.number);
    ticket_sign(&slip, &world.kiosks[0].keys, token);

    make_moves(&world, &head, slip.number, token);
    expect_no_marker(&heard, "add_words");
    look_up(&world, slip.number, token);
    expect_no_marker(&heard, "add_words");
    look_up(&world, slip.number, "");
    expect_no_marker(&heard, "confirmed");
    open_as(&world, &greeter, slip.number);
    expect_no_marker(&heard, "add_words");
    open_as(&world, &head, slip.number);
    CHECK(strstr(heard.data, MARKER "Added") != nullptr);
    world_stop(&world);
    return check_done();
}
