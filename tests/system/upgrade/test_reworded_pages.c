/* Tests that the pages' logic depends on data, and never on the wording of messages, on labels or
 * on icons. */
#include <string.h>

#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/tickets.h"
#include "core/pages/steps.h"
#include "hub/public/ticket/phone.h"
#include "hub/web/editor/bench.h"
#include "lib/db/db.h"
#include "service/public/switch.h"
#include "support/check.h"
#include "system/upgrade/reworded.h"

static void test_a_reply_is_not_headed_as_just_received(void)
{
    struct test_hub *hub = &home.world.hub;
    struct ticket said = {
        .kind = TICKET_REQUEST, .issued_at = TEST_NOW, .verdict = VERDICT_ACCEPTED};
    struct phone phone;
    char token[TOKEN_TEXT_SIZE];
    str_copy(said.number, sizeof said.number, home.ticket);
    ticket_sign(&said, &home.world.kiosks[0].keys, token);
    const char *page = arena_printf(&arena, "/T/%s.%s", home.ticket, token);
    set_reworded(true);
    set_alike(MSG_TICKET_REPLIED, MSG_REQUEST_STATE_FILED);
    const char *received =
        arena_printf(&arena, "%s</h", text_get(LANG_ZH, MSG_PHONES_STEP_RECEIVED));
    CHECK_INT(public_switch_set(hub->store, true), OK);
    phone_open(&phone, hub->store, &hub->env, &hub->keys);
    phone_get(&phone, page);
    CHECK(strstr(phone.body, received) != nullptr);
    CHECK_INT(world_do(hub->store, &hub->env, OP_REPLY, home.ticket,
                       ",\"by\":\"li\",\"note\":\"明天来\"", PROOF_NONE)
                  .code,
              VERDICT_ACCEPTED);
    phone_get(&phone, page);
    CHECK(strstr(phone.body, "明天来") != nullptr && strstr(phone.body, received) == nullptr);
    phone_close(&phone);
}

static void test_a_notes_urgency_is_said_once(struct browser *head)
{
    set_reworded(true);
    go(head, "/jot");
    submit(head, "/counter/jot", "what=lamp&f.a.topic=other&f.a.how-urgent=soon");
    const char *page = arena_strndup(&arena, head->location + strlen("/counter"),
                                     strlen("/matter/") + TICKET_SIZE - 1);
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        head->is_english = lang == LANG_EN;
        go(head, page);
        CHECK(says(head, "急不急"));
        CHECK(strstr(head->html, text_get(lang, MSG_REQUESTS_HOW_URGENT)) == nullptr);
    }
}

static void test_a_button_undoes_whatever_its_icon(void)
{
    for (int undoes = 0; undoes < 2; undoes++) {
        struct ledger_call call = {.arena = &arena};
        (void)steps_restart(&call);
        ledger_add(&call, (struct outline_part){.kind = OUTLINE_ROW, .label = "A"});
        ledger_add(&call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                                .label = "B",
                                                .icon = undoes ? "trash" : "undo",
                                                .undoes = undoes});
        rows_flatten(&call);
        CHECK_INT(call.page.outline.parts[1].kind, undoes ? OUTLINE_ROW : OUTLINE_BUTTON);
    }
}

static void test_an_outage_is_corrected_in_its_own_form(struct browser *head)
{
    set_reworded(false);
    go(head, "/content/notice");
    send_form(head, "do=post|f.outage=water|f.outage_day=11月26日|f.outage_starts=8:00"
                    "|f.outage_ends=16:00|f.outage_place=3号楼");
    struct query *row = db_query(store_db(home.world.hub.store),
                                 "SELECT id FROM content WHERE body LIKE '%16:00 3号楼停水%'", "");
    const char *page = arena_printf(&arena, "/content/notice/edit/%s",
                                    query_next(row) ? query_text(row, 0) : "none");
    query_end(row);
    set_reworded(true);
    go(head, page);
    CHECK_STR(field(head, "f.outage"), "water");
    CHECK_STR(field(head, "f.outage_ends"), "16:00");
    CHECK_STR(field(head, "f.outage_place"), "3号楼");

    set_reworded(false);
    go(head, page);
    send_form(head, "do=post|f.outage_ends=12:00");
    go(head, page);
    CHECK_STR(field(head, "f.title"), "11月26日 8:00–12:00 3号楼停水");
    CHECK_STR(field(head, "f.outage_ends"), "12:00");

    /* A title that the manager types herself must not be overwritten when she next corrects the
     * notice. */
    send_form(head, "do=post|f.outage=|f.title=停水改期，另行通知|f.title.en=");
    go(head, page);
    CHECK_STR(field(head, "f.outage"), "");
    CHECK_STR(field(head, "f.title"), "停水改期，另行通知");
}

int main(void)
{
    struct browser head;
    char badge[BADGE_CODE_SIZE];
    make_wordings(&arena);
    start_with_example();
    begin(&head, "demo", "boss", MEMBER_HEAD, badge);
    test_forms();
    test_a_reply_is_not_headed_as_just_received();
    test_a_button_undoes_whatever_its_icon();
    test_an_outage_is_corrected_in_its_own_form(&head);
    test_a_notes_urgency_is_said_once(&head);
    close_browser(&head);
    stop(&home);
    arena_fini(&arena);
    return check_done();
}
