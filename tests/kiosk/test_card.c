/* Tests the station card, which holds a visitor's details, on the kiosk's screens: when it is used
 * and forgotten, who can end it, and what the hub keeps of it. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/visits.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/repair/examine.h"
#include "features/data_rights/copy.h"
#include "features/data_rights/erase.h"
#include "features/riders/card.h"
#include "kiosk/app/card.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/world.h"
#include "lib/db/db.h"
#include "service/intent/compose.h"
#include "support/check.h"
#include "support/link.h"

#define RICE                                                                                       \
    "visitor.elder menu.errand item.go field.goods.rice detail.plain form.next field.when.morning"
#define DOOR "place.fangji place.3 place.2 place.301"
#define NAME "field.name name.list key.王 field.address.1 name.done"

constexpr int KEY_GAP_MS = 120;
constexpr int PAGES_MAX = 4;
constexpr int LONG_NOTE_LEN = 40000;

struct stage {
    struct world world;
    struct test_clock clock;
    struct test_hub hub;
    struct test_kiosk other; /* another kiosk, without screens */
    char folder[FOLDER_SIZE];
    struct arena arena;
};

static bool shows(struct stage *s, const char *words)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&s->world.app), &text);
    return strstr(text.data, words) != nullptr;
}

static const char *screen(const struct stage *s)
{
    return app_screen_name(&s->world.app);
}

/* Performs the space-separated steps in `way`: types each word that begins with a digit, and taps
 * the control with any other word as its id, on whichever page it is. */
static void go(struct stage *s, const char *way)
{
    for (size_t len = 0; *way != '\0'; way += len + (way[len] == ' ')) {
        len = strcspn(way, " ");
        const char *id = arena_printf(&s->arena, "#%.*s", (int)len, way);
        world_wait(&s->world, 1000);
        if (*way >= '0' && *way <= '9') {
            world_type(&s->world, id + 1, KEY_GAP_MS);
            continue;
        }
        for (int turned = 0; !world_tap(&s->world, id); turned++) {
            if (turned == PAGES_MAX || !world_tap(&s->world, "#nav.next")) {
                check_fail("%s has no %s", screen(s), id);
                return;
            }
            world_wait(&s->world, 1000);
        }
    }
    world_wait(&s->world, 1000);
}

static void scan(struct stage *s, const char *text)
{
    world_wait(&s->world, 1000);
    world_type(&s->world, text, 3);
    world_event(&s->world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
}

/* Starts a new visit, in which the visitor scans `code` unless it is NULL. */
static void come(struct stage *s, const char *code)
{
    app_wipe(&s->world.app, SCREEN_HOME, &(struct effects){});
    if (code != nullptr) {
        scan(s, code);
    }
}

static bool works(struct stage *s, const char *card)
{
    come(s, card);
    return shows(s, "#card.drop");
}

static const char *save(struct stage *s)
{
    go(s, str_equal(screen(s), "card_offer") ? "" : "card.offer");
    go(s, shows(s, "#card.door.mine") ? "card.door.mine card.save" : "card.save");
    CHECK_STR(screen(s), "card_made");
    CHECK(shows(s, "#card.done") && !shows(s, "YZC"));
    return arena_strdup(&s->arena, s->world.app.visit.submission.answer.qr);
}

/* Makes a station card with a surname and this phone number on the kiosk's screens. Returns the
 * text of its QR code. */
static const char *make_card(struct stage *s, const char *phone)
{
    come(s, nullptr);
    card_begin(&s->world.app);
    CHECK(shows(s, text_get(LANG_ZH, MSG_CARD_OFFER)));
    go(s, arena_printf(&s->arena, NAME " %s contact.agree", phone));
    return save(s);
}

/* Makes a card like make_card, adds a home address to it, and places one order. */
static const char *make_full_card(struct stage *s, const char *phone)
{
    const char *card = make_card(s, phone);
    come(s, card);
    go(s, RICE " " DOOR " submit card.offer card.door.mine card.save");
    go(s, arena_printf(&s->arena, "%s submit", phone));
    CHECK(shows(s, text_get(LANG_ZH, MSG_CARD_ADDED)));
    return card;
}

static int64_t count(struct stage *s, const char *sql)
{
    return db_int(store_db(s->world.store), 0, sql, "");
}

static bool last_ticket_has(struct stage *s, const char *words)
{
    char text[2 * LONG_NOTE_LEN] = "";
    json_auto_t *person = envelope_open(s->world.store, &s->world.hub_keys,
                                        count(s, "SELECT max(op) FROM ticket"), nullptr);
    CHECK(json_dumpb(person, text, sizeof text - 1, 0) > 0);
    return strstr(text, words) != nullptr;
}

static void set_link(struct stage *s, enum link_state state)
{
    struct link_news link = {.state = state, .is_enrolled = true, .has_content = true};
    world_event(&s->world, (struct event){.kind = EVENT_LINK, .link = link});
}

static void test_the_next_visitor_is_not_served_on_it(struct stage *s, const char *card)
{
    CHECK(works(s, card) && shows(s, "#again.errand-shop"));
    CHECK(app_deadline_ms(&s->world.app) <= s->world.mono_ms + CARD_IDLE_S * 1000);
    world_wait(&s->world, CARD_IDLE_S * 1000);
    CHECK(shows(s, "#menu.book") && !shows(s, "#card.drop") && !shows(s, "#again."));

    come(s, card);
    go(s, RICE);
    /* The time after which an idle kiosk forgets a scanned card does not close an open form. */
    world_wait(&s->world, CARD_IDLE_S * 1000);
    go(s, "submit nav.home");
    CHECK(last_ticket_has(s, "301") && shows(s, "#card.drop"));
    go(s, "visitor.rider menu.supplies item.heat-packs submit nav.home");
    CHECK(shows(s, "#rider.card") && !shows(s, "#card.drop"));

    come(s, card);
    go(s, "visitor.rider rider.present nav.home menu.supplies item.heat-packs card.drop submit");
    CHECK_STR(screen(s), "supply_phone");
}

static void test_another_phone_gets_nothing_of_it(struct stage *s, const char *card)
{
    come(s, card);
    go(s, RICE " review.no_card place.fangji place.3 place.2 place.302 " NAME
               " 13900000001 contact.agree submit");
    CHECK(last_ticket_has(s, "13900000001") && !last_ticket_has(s, "301") &&
          !last_ticket_has(s, "card"));

    come(s, card);
    go(s, RICE);
    app_go(&s->world.app, SCREEN_CONTACT, "");
    go(s, "13900000001 " NAME " contact.agree");
    CHECK(shows(s, "#place.fangji") && shows(s, "电话相同才"));
    go(s, "place.fangji place.3 place.2 place.302 submit");
    CHECK(last_ticket_has(s, "13900000001") && !last_ticket_has(s, "301"));
}

static void test_a_scan_replaces_a_begun_number(struct stage *s, const char *card)
{
    come(s, nullptr);
    go(s, "menu.haircut session.haircut-day.2026-12-10 session.book 139");
    scan(s, card);
    go(s, "contact.next");
    CHECK(shows(s, "#review.no_card"));
}

static void test_a_sharer_gives_his_own_name(struct stage *s, const char *card)
{
    for (int i = 0; i < 2; i++) {
        come(s, card);
        go(s, "menu.haircut session.haircut-day.2026-12-10 session.book submit");
    }
    CHECK(shows(s, text_get(LANG_ZH, MSG_LIMIT_CARD_BOOKED)) && !shows(s, "#limit.holder"));
    go(s, "limit.sharer name.list key.李 name.done submit");
    CHECK(last_ticket_has(s, "李") && last_ticket_has(s, "13800000001"));
}

static void test_a_sharer_with_her_own_card_types_nothing(struct stage *s)
{
    come(s, nullptr);
    go(s, "menu.haircut session.haircut-day.2026-12-10 session.book field.name name.list key.李"
          " name.done 13800000061 contact.agree submit");
    come(s, make_card(s, "13800000061"));
    go(s, "menu.haircut session.haircut-day.2026-12-10 session.book submit limit.holder submit");
    CHECK(shows(s, "#result.done") && last_ticket_has(s, "王") &&
          last_ticket_has(s, "13800000061"));
    CHECK_INT(count(s, "SELECT is_sharer FROM booking ORDER BY op DESC LIMIT 1"), 1);
}

static void test_a_repeat_states_the_price(struct stage *s, const char *card)
{
    world_publish_changed(&s->world, "kiosk-config", "request", "errand-shop",
                          "{\"cost\":\"3 yuan\"}");
    come(s, card);
    go(s, "again.errand-shop field.when.morning");
    CHECK(shows(s, "3 yuan") && shows(s, "#submit"));
    world_publish(&s->world, "kiosk-config");
}

static void test_an_errand_can_be_for_another_door(struct stage *s, const char *card)
{
    come(s, card);
    go(s, RICE " review.other place.fangji place.3 place.2 place.402 submit");
    CHECK(last_ticket_has(s, "13800000009") && last_ticket_has(s, "402 室"));

    const char *cards[] = {card, make_card(s, "13800000007")};
    for (size_t i = 0; i < 2; i++) {
        come(s, cards[i]);
        go(s, "menu.request item.home-service item.go field.what.hair field.for-whom.neighbour"
              " field.when.2 form.next " DOOR " submit");
        CHECK_STR(screen(s), "result");
        CHECK_INT(s->world.app.visit.offer.parts, 0);
    }
}

static void test_a_confidential_request_never_meets_it(struct stage *s, const char *card)
{
    world_publish_changed(&s->world, "kiosk-config", "request", "errand-shop",
                          "{\"confidential\":true,\"shown\":\"Meeting\"}");
    CHECK(works(s, card) && !shows(s, "#again.") && !shows(s, "#home.card"));
    for (int has_card = 0; has_card < 2; has_card++) {
        come(s, has_card ? card : nullptr);
        go(s, RICE " " DOOR " " NAME " 13800000001 contact.agree submit");
        CHECK_STR(screen(s), "result");
        CHECK(s->world.app.visit.offer.parts == 0 && !last_ticket_has(s, "card"));
    }
    world_publish(&s->world, "kiosk-config");
}

static void test_an_offline_request_is_typed(struct stage *s, const char *card)
{
    come(s, card);
    go(s, RICE);
    set_link(s, LINK_OFFLINE);
    go(s, "submit");
    CHECK(shows(s, "#place.fangji") && shows(s, text_get(LANG_ZH, MSG_CARD_TYPE_OFFLINE)));
    come(s, card);
    go(s, RICE " " DOOR " " NAME " 13900000001 contact.agree");
    CHECK(shows(s, "电话相同才") && !shows(s, "正在用驿站卡"));
    come(s, card);
    CHECK(!shows(s, "#home.card"));
    go(s, "menu.haircut session.haircut-day.2026-12-10 session.book");
    CHECK(shows(s, "#review.no_card"));
    set_link(s, LINK_NONE);
}

static void test_a_loan_asks_only_for_consent(struct stage *s, const char *card)
{
    char label[CODE_SHOWN_SIZE];
    code_show(&(struct code){.kind = CODE_THING, .body = "CHAIR0001"}, label);
    come(s, card);
    scan(s, label);
    CHECK(shows(s, "同意，借走") && shows(s, "天后自动删除"));
    go(s, "submit");
    CHECK_STR(screen(s), "lent");
    CHECK(last_ticket_has(s, "13800000001") && !last_ticket_has(s, "301"));
}

static void test_a_loan_without_a_form_may_take_its_number(struct stage *s, const char *card)
{
    char label[CODE_SHOWN_SIZE];
    code_show(&(struct code){.kind = CODE_THING, .body = "POWR0001"}, label);
    come(s, card);
    scan(s, label);
    CHECK(shows(s, "同意，借走") && shows(s, "天后自动删除"));
    go(s, "submit");
    CHECK(last_ticket_has(s, "13800000001") && !last_ticket_has(s, "301"));
    code_show(&(struct code){.kind = CODE_THING, .body = "POWR0002"}, label);
    come(s, card);
    scan(s, label);
    go(s, "thing.take");
    CHECK_STR(screen(s), "lent");
    CHECK_INT(count(s, "SELECT count(*) FROM envelope WHERE op = (SELECT max(op) FROM loan)"), 0);
}

static void open_raincoats(struct stage *s)
{
    come(s, nullptr);
    app_go(&s->world.app, SCREEN_THING, "raincoats");
    go(s, "");
}

static void test_an_unlabelled_loan_can_end_after_labels_came(struct stage *s)
{
    open_raincoats(s);
    go(s, "submit");
    world_publish_changed(&s->world, "kiosk-config", "lendable", "raincoats",
                          "{\"lent\":\"scanned\"}");
    open_raincoats(s);
    go(s, "thing.back");
    CHECK_INT(count(s, "SELECT count(returned_at) FROM loan WHERE grp = 'coat'"), 1);
    open_raincoats(s);
    CHECK(!shows(s, "#thing.back"));
}

static void test_loans(struct stage *s, const char *card)
{
    test_a_loan_asks_only_for_consent(s, card);
    test_a_loan_without_a_form_may_take_its_number(s, card);
    test_an_unlabelled_loan_can_end_after_labels_came(s);
}

static void test_staff_put_a_ticket_on_it(struct stage *s)
{
    struct slip_data list;
    const char *card = make_card(s, "13800000061");
    /* The card holder's son orders with his own phone number, without the card. */
    come(s, nullptr);
    go(s, RICE " " DOOR " " NAME " 13800000062 contact.agree submit");
    const char *slip = arena_strdup(&s->arena, s->world.app.visit.submission.answer.qr);
    come(s, card);
    CHECK(!shows(s, "还没人接"));
    come(s, world_badge);
    go(s, world_pin);
    scan(s, slip);
    go(s, "person.0 matter.card");
    scan(s, card);
    go(s, "card_link.save");
    CHECK(shows(s, text_get(LANG_ZH, MSG_CARD_LINK_SAID)));
    CHECK_INT(
        count(s, "SELECT count(*) FROM op WHERE kind = 'card_link' AND body ->> 'ticket' IS NULL"),
        1);
    come(s, card);
    CHECK(shows(s, "还没人接"));
    int64_t printed = s->world.slips;
    go(s, "home.card reports.print");
    CHECK_INT(s->world.slips, printed + 1);
    CHECK(app_screen(&s->world.app)->prints(&s->world.app, &s->arena, &list));
    CHECK(strstr(list.asked[0].label, "还没人接") != nullptr &&
          strstr(list.asked[0].text, "月") != nullptr);
    CHECK(list.qr == nullptr && list.number.text == nullptr && list.asked[1].text == nullptr);
}

static void test_she_puts_a_ticket_on_it_herself(struct stage *s)
{
    const char *card = make_card(s, "13800000063");
    come(s, nullptr);
    go(s, RICE " " DOOR " " NAME " 13800000064 contact.agree submit");
    const struct intent_answer filed = s->world.app.visit.submission.answer;
    come(s, filed.qr);
    CHECK(!shows(s, "#ticket.card"));
    come(s, card);
    CHECK(!shows(s, "还没人接"));
    scan(s, filed.qr);
    go(s, "ticket.card");
    CHECK_STR(screen(s), "reports");
    CHECK(shows(s, "还没人接"));
    CHECK_INT(count(s, "SELECT count(*) FROM op WHERE kind = 'card_add' AND ticket <> ''"), 0);
    go(s, "reports.missing");
    CHECK_STR(screen(s), "tickets");
    scan(s, filed.qr);
    CHECK(!shows(s, "#ticket.card"));

    /* Once staff have voided a ticket, a person who found its slip can no longer see it. */
    db_run(store_db(s->world.store), "UPDATE ticket SET voided_at = ?2 WHERE number = ?1", "si",
           filed.ticket, s->world.now + 1);
    come(s, card);
    CHECK(!shows(s, "还没人接"));
    db_run(store_db(s->world.store), "UPDATE ticket SET voided_at = 0 WHERE number = ?1", "s",
           /* The voiding is undone, because no op made it and the final rebuild from the op log
            * would not repeat it. */
           filed.ticket);
}

static void test_her_short_code_puts_a_ticket_on_it(struct stage *s)
{
    const char *card = make_card(s, "13800000163");
    come(s, nullptr);
    go(s, RICE " " DOOR " " NAME " 13800000164 contact.agree submit");
    const struct intent_answer filed = s->world.app.visit.submission.answer;
    come(s, card);
    CHECK(!shows(s, "还没人接"));
    app_go(&s->world.app, SCREEN_REPORTS, "");
    go(s, arena_printf(&s->arena, "reports.missing tickets.number %s tickets.go ticket.card",
                       filed.code));
    CHECK_STR(screen(s), "reports");
    CHECK(shows(s, "还没人接"));
}

static void open_staff_page(struct stage *s, const char *id)
{
    come(s, world_badge);
    go(s, arena_printf(&s->arena, "%s staff.ledgers %s", world_pin, id));
}

static void test_staff_correct_its_door(struct stage *s, const char *card)
{
    come(s, card);
    go(s, RICE " submit");
    const char *slip = arena_strdup(&s->arena, s->world.app.visit.submission.answer.qr);
    come(s, world_badge);
    go(s, world_pin);
    scan(s, slip);
    go(s, "person.0 matter.contact wrong.door estate.xuefu 5 key.done 1 write.done 602 key.done"
          " field.card");
    CHECK(shows(s, "0041"));
    go(s, "card.yes contact.save");
    CHECK(last_ticket_has(s, "5 号楼 1 单元 602 室"));
    CHECK_INT(count(s, "SELECT grid = 'g4' FROM request ORDER BY op DESC LIMIT 1"), 1);
    come(s, world_badge);
    go(s, world_pin);
    scan(s, slip);
    go(s, "person.0 matter.contact wrong.contact.phone 13800000042 write.done contact.save");
    CHECK(last_ticket_has(s, "13800000042"));
    come(s, card);
    go(s, RICE " submit");
    CHECK(last_ticket_has(s, "5 号楼 1 单元 602 室") && !last_ticket_has(s, "301"));
    CHECK(last_ticket_has(s, "13800000041"));
}

static void correct_with_card(struct stage *s, const char *slip, const char *way)
{
    come(s, world_badge);
    go(s, world_pin);
    scan(s, slip);
    go(s,
       arena_printf(&s->arena, "person.0 matter.contact %s field.card card.yes contact.save", way));
}

static void test_a_correction_reaches_its_open_errands(struct stage *s)
{
    static const char haircut[] = "menu.haircut session.haircut-day.2026-12-10 session.book submit";
    const char *card = make_full_card(s, "13800000043");
    const char *slips[2];
    come(s, card);
    go(s, haircut);
    for (int i = 0; i < 2; i++) {
        come(s, card);
        go(s, RICE " submit");
        slips[i] = arena_strdup(&s->arena, s->world.app.visit.submission.answer.qr);
    }
    correct_with_card(s, slips[0], "wrong.door estate.xuefu 5 key.done 1 write.done 602 key.done");
    CHECK(last_ticket_has(s, "5 号楼 1 单元 602 室") && !last_ticket_has(s, "301"));
    CHECK_INT(count(s, "SELECT grid = 'g4' FROM request ORDER BY op DESC LIMIT 1"), 1);
    correct_with_card(s, slips[0], "wrong.contact.phone 13800000044 write.done");
    CHECK(last_ticket_has(s, "13800000044"));
    come(s, card);
    go(s, haircut);
    CHECK(shows(s, text_get(LANG_ZH, MSG_LIMIT_CARD_BOOKED)));
}

static void choose_old_card(struct stage *s, const char *card, const char *button)
{
    struct code code;
    char id[CARD_ID_SIZE];
    CHECK(code_parse(card, &code));
    card_id(&code, id);
    go(s, arena_printf(&s->arena, "old.%s %s", id, button));
}

static void test_a_stranger_cannot_end_it_but_staff_can(struct stage *s)
{
    const char *hers = make_full_card(s, "13800000002"), *his = make_card(s, "13800000002");
    CHECK(works(s, hers) && shows(s, "#home.card"));
    CHECK(works(s, his) && !shows(s, "#home.card") && !shows(s, "#again."));
    go(s, RICE);
    CHECK(shows(s, "#place.fangji"));

    open_staff_page(s, "ledger.card_new " NAME " 13800000002 contact.agree");
    const char *next = save(s);
    open_staff_page(s, "ledger.cards");
    scan(s, next);
    go(s, "13800000002 write.done");
    choose_old_card(s, hers, "card.confirm");
    CHECK(!works(s, hers) && works(s, his) && !shows(s, "#home.card"));
    CHECK(works(s, next) && shows(s, "#home.card"));

    open_staff_page(s, "ledger.card_stop 13800000099 write.done");
    CHECK(shows(s, text_get(LANG_ZH, MSG_REASON_NO_CARD)));
    open_staff_page(s, "ledger.card_stop 13800000002 write.done");
    choose_old_card(s, next, "card.stop");
    CHECK(shows(s, text_get(LANG_ZH, MSG_CARDS_STOPPED)) && !works(s, next));
    CHECK(works(s, his));
    CHECK_INT(count(s, "SELECT e.erase_at - o.judged_at FROM envelope e JOIN op o ON o.n = e.op"
                       " WHERE o.kind = 'card_stop' AND instr(o.body, '138000') = 0"),
              90 * DAY_S);
}

static void begin_replacing(struct stage *s, const char *card)
{
    open_staff_page(s, "ledger.cards");
    scan(s, card);
    go(s, "13800000051 write.done");
}

static void test_staff_choose_only_if_it_may_be_anothers(struct stage *s)
{
    const char *lost = make_card(s, "13800000051");
    begin_replacing(s, lost);
    go(s, "card.confirm");
    CHECK(shows(s, "没有旧卡") && works(s, lost));
    const char *next = make_card(s, "13800000051");
    begin_replacing(s, next);
    go(s, "card.confirm");
    CHECK(!works(s, lost) && works(s, next));

    come(s, nullptr);
    go(s, "visitor.rider rider.card 13800000051 submit");
    begin_replacing(s, arena_strdup(&s->arena, s->world.app.visit.submission.answer.qr));
    CHECK(shows(s, "#old.") && !shows(s, "#card.confirm"));
    open_staff_page(s, "ledger.card_stop 13800000051 write.done");
    choose_old_card(s, next, "card.stop");
    open_staff_page(s, "ledger.card_stop 13800000051 write.done");
    CHECK(shows(s, "#old.") && !shows(s, "#card.stop"));

    const char *only = make_card(s, "13800000052");
    open_staff_page(s, "ledger.card_stop 13800000052 write.done card.stop");
    CHECK(shows(s, text_get(LANG_ZH, MSG_CARDS_STOPPED)) && !works(s, only));
}

static void test_a_stopped_card_of_another_name_must_be_chosen(struct stage *s)
{
    (void)make_full_card(s, "13800000054");
    open_staff_page(s, "ledger.card_stop 13800000054 write.done card.stop");
    for (int is_same = 0; is_same <= 1; is_same++) {
        come(s, nullptr);
        card_begin(&s->world.app);
        go(s, is_same ? NAME : "field.name name.list key.李 field.address.0 name.done");
        go(s, "13800000054 contact.agree");
        const char *card = save(s);
        open_staff_page(s, "ledger.cards");
        scan(s, card);
        go(s, "13800000054 write.done");
        CHECK_INT(shows(s, "#card.confirm"), is_same);
        CHECK(is_same || shows(s, "王女士的卡"));
        come(s, card);
        app_go(&s->world.app, SCREEN_CARD_END, "");
        go(s, "submit");
        CHECK(!shows(s, "位手机号"));
        go(s, "13800000054 submit");
    }
}

static void test_a_long_list_is_true(struct stage *s)
{
    const char *card = make_full_card(s, "13800000053");
    struct rider *rider = &s->world.app.visit.rider;
    come(s, card);
    go(s, "menu.request item.home-repair item.go field.what.light field.when.2 form.next");
    go(s, shows(s, "#sharing.no") ? "sharing.no submit" : "submit");
    for (int i = 0; i < RIDER_REPORTS_MAX; i++) {
        come(s, card);
        CHECK(shows(s, arena_printf(&s->arena, "您有 %d 件事", i + 2)));
        go(s, "again.errand-shop field.when.morning submit");
    }
    CHECK(works(s, card) && shows(s, "#home.card") && !shows(s, "您有 6 件事"));
    CHECK_STR(rider->reports[1].programme, "home-repair");
    db_run(store_db(s->world.store),
           "UPDATE request SET state = 'taken', agreed_at = ?1, agreed_until = ?1 + 60 WHERE op ="
           " (SELECT op FROM request ORDER BY op DESC LIMIT 1 OFFSET 5)",
           "i", s->world.now + MINUTE_S);
    come(s, card);
    go(s, "menu.haircut session.haircut-day.2026-12-10 session.book submit");
    come(s, card);
    go(s, "nav.large");
    CHECK(shows(s, text_get(LANG_ZH, MSG_TICKET_AGREED)) && shows(s, "#home.card"));
    db_run(
        store_db(s->world.store),
        "UPDATE request SET state = 'filed', agreed_at = 0, agreed_until = 0 WHERE agreed_at <> 0",
        "");
    come(s, card);
    go(s, "home.card list.next");
    CHECK(rider->reports_n == 2 && shows(s, "还没人接") && !shows(s, "#list.next"));
    go(s, "list.previous list.next nav.home");
    CHECK_INT(rider->reports_n, RIDER_REPORTS_MAX);
    SCOPED_BUF all = {};
    rider_put_reports(s->world.store, &s->world.hub_keys, rider->card, RIDER_ALL_OPEN, s->world.now,
                      &all);
    CHECK(strstr(all.data, "\"more\":0") != nullptr);

    const char *answer = arena_printf(
        &s->arena,
        "{\"reports\":[{\"programme\":\"errand-shop\",\"told\":{\"note\":{\"zh\":\"%0150d\"}}}]}",
        0);
    rider->ask_id = 1;
    CHECK(rider_answered(&s->world.app, &(struct event){.ask_id = 1, .text = answer}));
    CHECK(strlen(rider->reports[0].note.zh) == 150);
}

static enum reason take_share(struct stage *s, const char *card)
{
    come(s, card);
    go(s, "visitor.rider menu.supplies item.heat-packs submit");
    CHECK_STR(screen(s), "given");
    return s->world.app.visit.submission.answer.verdict.reason;
}

static void test_ending_erases_it_and_renews_no_quota(struct stage *s)
{
    static const char kept[] =
        "SELECT count(e.box) FROM envelope e JOIN op o ON o.n = e.op WHERE o.kind IN('card', 'card_add')";
    CHECK(link_settle(&s->other, &s->hub));
    int64_t before = count(s, kept);
    const char *card = make_full_card(s, "13800000003");
    CHECK_INT(count(s, kept), before + 2);
    CHECK_INT(take_share(s, card), REASON_NONE);
    CHECK(take_share(s, card) == REASON_QUOTA && !shows(s, "上次的领取号是"));
    come(s, card);
    go(s, "home.card card.end submit 13700000000 submit");
    CHECK(shows(s, text_get(LANG_ZH, MSG_CARDS_OTHER_NUMBER)) && works(s, card));
    go(s, "home.card card.end submit 13700000000 submit submit 13800000003 submit");
    CHECK(shows(s, text_get(LANG_ZH, MSG_SCAN_REPLACED_TITLE)) && shows(s, "#card.done"));
    CHECK_INT(count(s, "SELECT count(e.contact) FROM envelope e JOIN op o ON o.n = e.op"
                       " WHERE o.kind = 'card_end'"),
              0);
    CHECK(link_settle(&s->other, &s->hub) && !works(s, card));
    CHECK_INT(count(s, kept), before);
    CHECK_INT(take_share(s, make_card(s, "13800000003")), REASON_QUOTA);
    CHECK(shows(s, "也可能算在里面"));
}

static struct intent_answer submit_at(struct test_kiosk *kiosk, const struct intent *intent)
{
    struct op_maker maker = {kiosk->store, &kiosk->env, &kiosk->keys, &contact_cost_least, nullptr};
    struct intent_answer answer;
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    return answer;
}

static void test_a_landline_proves_its_holder(struct stage *s)
{
    const char *card = make_full_card(s, "057188880000");
    come(s, card);
    go(s, "home.card card.end submit 057188880000 submit");
    CHECK(!works(s, card));
}

static void test_an_offline_kiosk_leaves_erasing_to_the_hub(struct stage *s)
{
    static struct intent end = {.kind = OP_CARD_END, .person.json = "{}"};
    const char *card = make_card(s, "13800000062");
    CHECK(works(s, card) && link_settle(&s->other, &s->hub));
    memcpy(end.card.id, s->world.app.visit.rider.card, sizeof end.card.id);
    for (int is_holder = 0; is_holder <= 1; is_holder++) {
        CHECK(str_copy(end.person.phone, PHONE_SIZE, is_holder ? "13800000062" : "13700000000"));
        CHECK_INT(submit_at(&s->other, &end).verdict.code, VERDICT_PROVISIONAL);
        CHECK(link_settle(&s->other, &s->hub));
        CHECK_INT(card_find(s->other.store, end.card.id, s->world.now),
                  is_holder ? CARD_REPLACED : CARD_IN_FORCE);
    }
}

static void test_a_card_that_ends_elsewhere_is_dropped(struct stage *s)
{
    static struct intent end = {.kind = OP_CARD_END};
    CHECK(works(s, make_full_card(s, "13800000010")) && shows(s, "#home.card"));
    memcpy(end.card.id, s->world.app.visit.rider.card, sizeof end.card.id);
    (void)submit_at(&s->other, &end);
    CHECK(link_settle(&s->other, &s->hub));
    go(s, "visitor.elder");
    CHECK(shows(s, "#menu.errand") && !shows(s, "#card.drop") && !shows(s, "#home.card"));
}

static void test_an_offline_card_renews_no_quota(struct stage *s)
{
    static struct intent intent = {.kind = OP_CARD,
                                   .person = {.json = "{}", .phone = "13800000004"}};
    struct code code;
    char id[CARD_ID_SIZE];
    struct intent_answer first = submit_at(&s->other, &intent);
    CHECK(code_parse(first.qr, &code));
    card_id(&code, id);
    intent = (struct intent){.kind = OP_HAND_OUT,
                             .link = INTENT_LINK_OFFLINE,
                             .hand_out = {.item = "heat-packs", .n = 1}};
    CHECK(
        str_copy(intent.hand_out.group, sizeof intent.hand_out.group,
                 catalogue_find_supply(s->world.app.setup.catalogue, "heat-packs")->article.group));
    intent_add_card(&intent.person, id);
    CHECK_INT(submit_at(&s->other, &intent).verdict.code, VERDICT_ACCEPTED);
    come(s, nullptr);
    go(s, "visitor.rider rider.card 13800000004 submit");
    const char *second = arena_strdup(&s->arena, s->world.app.visit.submission.answer.qr);
    CHECK(link_settle(&s->other, &s->hub) && !works(s, first.qr));
    CHECK_INT(take_share(s, second), REASON_QUOTA);
}

/* Another kiosk sends an order with this card, whose voice note is so long that it follows the op
 * in parts. */
static void send_long_order(struct stage *s, const char *card)
{
    static const char note[LONG_NOTE_LEN];
    static struct intent intent;
    const struct app *app = &s->world.app;
    come(s, card);
    go(s, RICE);
    CHECK(intent_compose(&app->visit.draft, app->setup.catalogue, 0, nullptr, &intent));
    CHECK(intent_use_card(&intent, &app->visit.draft, app->setup.catalogue, app->visit.rider.card));
    intent.person.note = note;
    intent.person.note_len = sizeof note;
    (void)submit_at(&s->other, &intent);
}

static void test_a_late_envelope_is_filled_unless_the_card_has_ended(struct stage *s)
{
    const char *card = make_full_card(s, "13800000005");
    send_long_order(s, card);
    CHECK(link_settle(&s->other, &s->hub));
    CHECK(last_ticket_has(s, "AAAAAAAA") && last_ticket_has(s, "13800000005") &&
          last_ticket_has(s, "301"));
    CHECK_INT(count(s, "SELECT count(*) FROM request WHERE grid = ''"), 0);
    send_long_order(s, card);
    come(s, card);
    go(s, "home.card card.end submit 13800000005 submit");
    CHECK(link_settle(&s->other, &s->hub));
    CHECK(last_ticket_has(s, "AAAAAAAA") && !last_ticket_has(s, "13800000005"));
    CHECK_INT(count(s, "SELECT count(*) FROM stage"), 0);
}

/* Resends a card's home address that the hub had accepted before it was restored from a backup. */
static void resend_door(struct stage *s, const char *card)
{
    struct verdict recorded = {.code = VERDICT_ACCEPTED, .judged_at = s->world.now, .left = -1},
                   verdict;
    struct apply_context context = {.arrived_at = s->world.now, .recorded = &recorded};
    struct envelope envelope;
    SCOPED_BUF door = {};
    SCOPED_FREE unsigned char *box = nullptr;
    buf_puts(&door, "{\"fields\":{\"door\":{\"estate\":\"fangji\",\"words\":\"Flat 7\"}}}");
    CHECK_INT(envelope_seal(s->world.store, &s->world.env, nullptr, &door, "", &box, &envelope),
              OK);
    CHECK_INT(
        store_submit(s->world.store, OP_CARD_ADD,
                     arena_printf(&s->arena, "{\"card\":\"%s\",\"parts\":%d}", card, CARD_DOOR),
                     &envelope, &context, nullptr, &verdict),
        OK);
}

/* A restored hub gets three ops from three kiosks in every order: a card (C), its home address (D)
 * and a request made with it (E). `sample` is a card with a home address. */
static void test_a_restored_hub_takes_any_order(struct stage *s, const char *sample)
{
    static const char *const orders[] = {"CDE", "CED", "DCE", "DEC", "ECD", "EDC"};
    static const struct intent card = {
        .kind = OP_CARD,
        .card.parts = CARD_PHONE | CARD_SURNAME,
        .person = {.json = "{\"phone\":\"13800000008\",\"name\":\"Li\"}", .phone = "13800000008"}};
    static struct intent errand;
    const struct app *app = &s->world.app;
    struct test_kiosk third = {};
    char token[96], id[CARD_ID_SIZE];
    link_token(&s->hub, token);
    link_kiosk_start(&third, s->folder, "third.db", &s->clock, token);
    CHECK(link_settle(&third, &s->hub));
    come(s, sample);
    go(s, RICE);
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
        struct code code;
        struct intent_answer made = submit_at(&third, &card);
        CHECK(code_parse(made.qr, &code));
        card_id(&code, id);
        CHECK(intent_compose(&app->visit.draft, app->setup.catalogue, 0, nullptr, &errand));
        CHECK(intent_use_card(&errand, &app->visit.draft, app->setup.catalogue, id));
        (void)submit_at(&s->other, &errand);
        for (const char *step = orders[i]; *step != '\0'; step++) {
            if (*step == 'D') {
                resend_door(s, id);
            } else {
                CHECK(link_settle(*step == 'C' ? &third : &s->other, &s->hub));
            }
        }
        CHECK(link_settle(&s->other, &s->hub));
        CHECK(last_ticket_has(s, "13800000008") && last_ticket_has(s, "Flat 7"));
        CHECK_INT(card_find_parts(s->world.store, id), CARD_PHONE | CARD_SURNAME | CARD_DOOR);
        CHECK(count(s, "SELECT length(grid) FROM request ORDER BY op DESC LIMIT 1") > 0);
        CHECK_INT(count(s, "SELECT count(*) FROM stage"), 0);
    }
    link_kiosk_stop(&third);
}

static void test_a_copy_and_an_erasure_cover_it(struct stage *s)
{
    const char *card = make_full_card(s, "13800000006"), *copy = "";
    struct store *store = s->world.store;
    struct member manager;
    struct ledger_call call = {.store = store,
                               .keys = &s->world.hub_keys,
                               .member = &manager,
                               .now = s->world.now,
                               .arena = &s->arena,
                               .catalogue = store_catalogue(store),
                               .station = "demo"};
    struct rights_subject subject = rights_subject_parse("13800000006", &s->arena);
    struct rights_found found;
    struct rights_erased erased;
    SCOPED_BUF plan = {};
    CHECK(member_find(store, "li", &manager));
    CHECK_INT(rights_find(&call, &contact_cost_least, &subject, &found), OK);
    CHECK_INT(found.n, 2);
    for (struct rights_record *one = found.records; one < found.records + found.n; one++) {
        struct rights_line *lines = nullptr;
        size_t n = str_equal(one->kind, "card") ? rights_copy_record(&call, one, &lines) : 0;
        for (size_t i = 0; i < n; i++) {
            copy = arena_printf(&s->arena, "%s %s", copy, lines[i].text);
        }
        one->is_chosen = true;
    }
    CHECK(strstr(copy, "13800000006") && strstr(copy, "王") && strstr(copy, "301"));
    rights_put_plan(&found, &plan);
    CHECK_INT(store_begin(store), OK);
    CHECK_INT(rights_erase(store, "li", "demo", plan.data, &erased), OK);
    CHECK_INT(store_commit(store), OK);
    CHECK_INT(count(s, "SELECT count(box) FROM envelope WHERE op >= (SELECT max(op) FROM card)"),
              0);
    CHECK(!works(s, card));
}

static void test_an_old_cards_link_is_explained(struct stage *s)
{
    come(s, "https://hub.example/R/00112233445566778899AABBCCDDEEFF");
    CHECK(shows(s, text_get(LANG_ZH, MSG_SCAN_PHONE_TITLE)));
}

static void test_the_store_is_whole(struct stage *s)
{
    char why[DAMAGE_REASON_SIZE];
    bool is_same = false;
    CHECK_INT(examine_store(s->world.store, why), OK);
    CHECK_INT(store_rebuild(s->world.store, &is_same, why, sizeof why), OK);
    CHECK_STR(why, "");
    db_run(
        store_db(s->world.store),
        "UPDATE envelope SET box = ?1 WHERE op = (SELECT max(n) FROM op"
        " WHERE instr(body, 'by_card') > 0 AND n IN (SELECT op FROM envelope WHERE contact IS NOT NULL))",
        "b", "damage", sizeof "damage");
    CHECK_INT(examine_store(s->world.store, why), ERR_PARSE);
}

static void test_a_riders_new_card_stops_no_other(struct stage *s)
{
    come(s, nullptr);
    go(s, "visitor.rider rider.card 13800000021 submit");
    const char *first = arena_strdup(&s->arena, s->world.app.visit.submission.answer.qr);
    const char *second = make_card(s, "13800000021");
    CHECK(shows(s, "请服务台停用") && works(s, first));
    CHECK_INT(take_share(s, second), REASON_NONE);
    come(s, first);
    go(s, "menu.supplies item.heat-packs submit");
    CHECK_INT(s->world.app.visit.submission.answer.verdict.reason, REASON_QUOTA);
    open_staff_page(s, "ledger.cards key.done 13800000021 write.done");
    choose_old_card(s, first, "card.confirm");

    come(s, nullptr);
    go(s, RICE);
    scan(s, first);
    CHECK(shows(s, text_get(LANG_ZH, MSG_SCAN_REPLACED_TITLE)));
    go(s, "scan.close");
    CHECK_STR(screen(s), "form");
}

static void test_she_is_told_that_it_was_put_away(struct stage *s, const char *card)
{
    come(s, card);
    go(s, "visitor.elder menu.errand");
    world_wait(&s->world, CARD_IDLE_S * 1000);
    CHECK(shows(s, "卡已收起") && !s->world.app.visit.rider.has_card);
    scan(s, card);
    CHECK(shows(s, "#item.go") && shows(s, "#card.drop") && !shows(s, "卡已收起"));

    come(s, card);
    for (int i = 0; i < 5; i++) {
        world_wait(&s->world, CARD_IDLE_S * 1000);
    }
    CHECK_STR(screen(s), "attract");
    app_home(&s->world.app);
    CHECK(shows(s, "#menu.book") && !shows(s, "卡已收起"));
}

static void test_a_repeated_order_can_be_changed(struct stage *s, const char *card)
{
    come(s, card);
    go(s, "again.errand-shop field.when.morning edit.2 field.when.morning");
    CHECK(shows(s, "#submit") && shows(s, "米"));
    come(s, card);
    go(s, "again.errand-shop form.more");
    CHECK(shows(s, "#field.goods.rice"));
    go(s, "form.next field.when.morning");
    CHECK(shows(s, "#submit") && shows(s, "米"));
}

static void test_she_sees_what_is_saved(struct stage *s)
{
    come(s, nullptr);
    go(s, RICE " " DOOR " " NAME " 13800000031 contact.agree submit card.offer");
    CHECK(shows(s, "这是您自己家吗") && shows(s, "301") && !shows(s, "#card.save"));
    go(s, "card.door.mine");
    CHECK(shows(s, "301") && shows(s, "王女士") && shows(s, "0031"));
    go(s, "card.door.other");
    CHECK(!shows(s, "301") && shows(s, "王女士"));
    const char *card = save(s);

    come(s, card);
    go(s, RICE " place.fangji place.3 place.2 place.402 submit card.offer card.door.other");
    CHECK(shows(s, "#result.done") && !shows(s, "#card.offer"));
    come(s, card);
    go(s, RICE " place.fangji place.3 place.2 place.302 submit card.offer card.door.mine");
    CHECK(shows(s, "302") && !shows(s, "王") && !shows(s, "0031"));
    go(s, "card.save 13700000000 submit");
    CHECK(shows(s, text_get(LANG_ZH, MSG_CARDS_OTHER_NUMBER)));
    go(s, "card.again card.save 13800000031 submit card.done");
    CHECK_INT(count(s, "SELECT count(e.contact) FROM envelope e JOIN op o ON o.n = e.op"
                       " WHERE o.kind = 'card_add'"),
              0);
    come(s, card);
    go(s, RICE " submit");
    CHECK(last_ticket_has(s, "302 室"));
}

static void test_enter_ends_a_name(struct stage *s)
{
    come(s, nullptr);
    card_begin(&s->world.app);
    go(s, "field.name name.write");
    for (int has_name = 0; has_name < 2; has_name++) {
        world_type(&s->world, has_name ? "LI" : "", KEY_GAP_MS);
        scan(s, "");
        world_wait(&s->world, 1000);
        CHECK_STR(screen(s), has_name ? "contact" : "name");
    }
}

/* Makes a staff op of this kind on the ticket that was just filed. */
static void move_last(struct stage *s, enum op_kind kind, const char *note)
{
    struct apply_context context = {.arrived_at = s->world.now, .by_staff = true};
    struct verdict verdict;
    const char *body = arena_printf(&s->arena, "{\"ticket\":\"%s\",\"by\":\"li\",\"note\":\"%s\"}",
                                    s->world.app.visit.submission.answer.ticket, note);
    CHECK_INT(store_submit(s->world.store, kind, body, nullptr, &context, nullptr, &verdict), OK);
    CHECK_INT(verdict.reason, REASON_NONE);
}

static void test_open_errands_come_first(struct stage *s)
{
    const char *card = make_full_card(s, "13800000032");
    for (int i = 0; i < RIDER_REPORTS_MAX; i++) {
        come(s, card);
        go(s, "again.errand-shop field.when.morning submit");
        move_last(s, OP_TAKE, "");
        move_last(s, OP_DONE, "under the mat");
    }
    const char *number = arena_strdup(&s->arena, s->world.app.visit.submission.answer.ticket);
    come(s, card);
    CHECK(shows(s, "有事等您确认") && shows(s, "还没人接"));
    go(s, "home.card");
    CHECK(shows(s, "办好了，等您确认") && shows(s, "送到：") && shows(s, "扫小票"));
    SCOPED_BUF sent = {};
    rider_put_reports(s->world.store, &s->world.hub_keys, s->world.app.visit.rider.card, 0,
                      s->world.now, &sent);
    CHECK(strstr(sent.data, "\"more\":1") && !strstr(sent.data, number) &&
          !strstr(sent.data, "the mat"));
}

static void test_the_banner_means_that_it_is_listed(struct stage *s)
{
    static const struct intent plain = {.kind = OP_CARD,
                                        .person = {.json = "{}", .phone = "13800000033"}};
    struct intent_answer made = submit_at(&s->other, &plain);
    const char *card = made.qr;
    CHECK(link_settle(&s->other, &s->hub));
    for (int asks = 0; asks < 2; asks++) {
        world_publish_changed(&s->world, "kiosk-config", "request", "errand-shop",
                              arena_printf(&s->arena,
                                           "{\"contact\":{\"phone\":\"%s\",\"name\":\"none\"}}",
                                           asks ? "optional" : "none"));
        come(s, card);
        go(s, RICE " " DOOR);
        go(s, asks ? "contact.none contact.agree" : "field.agree");
        CHECK(shows(s, "#submit") && shows(s, "#card.drop") == asks);
        go(s, "submit");
        come(s, card);
        go(s, "rider.reports");
        CHECK(shows(s, asks ? "还没人接" : "还没有报过事"));
    }
    card = make_card(s, "13800000051");
    come(s, card);
    go(s, RICE " " DOOR);
    app_go(&s->world.app, SCREEN_CONTACT, "");
    go(s, "contact.none");
    CHECK(shows(s, "#field.agree") && !shows(s, "#submit"));
    go(s, "field.agree submit");
    CHECK(last_ticket_has(s, "301") && !last_ticket_has(s, "13800000051"));
    CHECK(works(s, card) && shows(s, "还没人接"));
    world_publish(&s->world, "kiosk-config");
}

static size_t count_listed(struct stage *s, const char *card)
{
    CHECK(works(s, card));
    return s->world.app.visit.rider.reports_n + s->world.app.visit.rider.bookings_n;
}

static void test_a_typed_number_is_listed_if_it_is_the_cards(struct stage *s)
{
    const char *card = make_full_card(s, "13800000071");
    for (int is_own = 0; is_own <= 1; is_own++) {
        come(s, card);
        go(s, RICE);
        app_go(&s->world.app, SCREEN_CONTACT, "");
        go(s, is_own ? "13800000071" : "13900000071");
        go(s, NAME " contact.agree place.fangji place.3 place.2 place.302 submit");
        CHECK(last_ticket_has(s, "302 室"));
        CHECK_INT(count_listed(s, card), 1 + is_own);
    }
    go(s, "menu.haircut session.haircut-day.2026-12-10 session.book");
    app_go(&s->world.app, SCREEN_CONTACT, "");
    go(s, "13800000071 " NAME " contact.agree submit");
    CHECK_INT(count_listed(s, card), 3);
}

static void test_a_new_card_lists_the_visit(struct stage *s)
{
    for (int agrees = 0; agrees <= 1; agrees++) {
        come(s, nullptr);
        for (int i = 0; i < 3; i++) {
            go(s, RICE " " DOOR " " NAME);
            go(s, i == 1 ? "13900000072" : "13800000072");
            go(s, i < 2 ? "contact.agree submit nav.home" : "contact.agree submit card.offer");
        }
        go(s, "card.door.mine");
        CHECK(shows(s, "1 件事也记到卡上"));
        go(s, agrees ? "" : "card.earlier.no");
        CHECK_INT(count_listed(s, save(s)), 1 + agrees);
    }
}

static void test_it_marks_a_reply_without_showing_it(struct stage *s)
{
    const char *card = make_card(s, "13800000073");
    come(s, card);
    go(s, RICE " " DOOR " submit");
    move_last(s, OP_TAKE, "");
    move_last(s, OP_REPLY, "bring your ID");
    CHECK(works(s, card) && shows(s, "有回话了"));
    go(s, "visitor.rider card.needed");
    CHECK(shows(s, "请扫小票看") && shows(s, "一律不显示") && !shows(s, "your ID"));
}

static void name_hazard(struct stage *s, const char *name)
{
    world_publish_changed(
        &s->world, "kiosk-config", "request", "fire-risk",
        arena_printf(
            &s->arena,
            "{\"fields\":[{\"id\":\"place\",\"kind\":\"place\",\"place\":\"spot\",\"class\":\"open\","
            "\"required\":true,\"label\":\"哪里\"},{\"id\":\"what\",\"kind\":\"choice\","
            "\"required\":true,\"label\":\"情况\",\"options\":[{\"id\":\"a\",\"name\":\"%s\"},"
            "{\"id\":\"b\",\"name\":\"别的\"}]}]}",
            name));
}

static void test_a_report_takes_no_later_name(struct stage *s)
{
    const char *card = make_card(s, "13800000074");
    name_hazard(s, "堆了纸箱");
    come(s, card);
    go(s, "menu.report item.fire-risk item.go place.street place.wutong-road place.station "
          "field.what.a submit");
    for (int is_renamed = 0; is_renamed <= 1; is_renamed++) {
        come(s, card);
        go(s, "home.card");
        CHECK(shows(s, "消防隐患") && !shows(s, "有人抽烟") &&
              (is_renamed || shows(s, "堆了纸箱")));
        name_hazard(s, "有人抽烟");
    }
    world_publish(&s->world, "kiosk-config");
}

static void test_two_check_ins_name_their_events(struct stage *s, const char *card)
{
    CHECK(works(s, card));
    s->world.app.visit.rider.ask_id = 1;
    CHECK(rider_answered(
        &s->world.app,
        &(struct event){
            .ask_id = 1,
            .text =
                "{\"booking_rows\":[{\"programme\":\"haircut-day\",\"told\":{\"check_in\":\"1\"}},"
                "{\"programme\":\"choir\",\"told\":{\"check_in\":\"2\"}}]}"}));
    go(s, "nav.large");
    for (int i = 0; i < 2; i++) {
        const struct series *series =
            catalogue_find_bookable(s->world.app.setup.catalogue, i ? "choir" : "haircut-day");
        CHECK(shows(s, arena_printf(&s->arena, "签到：%s", series->shown.zh)));
    }
}

/* Tests that a card's holder can check in to her booking with one touch. This test moves the clock
 * on to the day of the haircut. */
static void test_one_touch_checks_her_in(struct stage *s)
{
    static const char arrived[] = "SELECT count(*) FROM booking WHERE state = 'checked_in'";
    const char *card = make_card(s, "13800000034");
    come(s, card);
    go(s, "menu.haircut session.haircut-day.2026-12-10 session.book submit");
    instant start = s->world.app.visit.submission.starts_at;
    come(s, nullptr);
    go(s, "visitor.rider rider.card 13800000036 submit");
    const char *riders = arena_strdup(&s->arena, s->world.app.visit.submission.answer.qr);
    come(s, riders);
    go(s, "visitor.resident menu.haircut session.haircut-day.2026-12-10 session.book submit");
    for (int is_rider = 0; is_rider <= 1; is_rider++) {
        come(s, nullptr);
        set_link(s, LINK_OFFLINE);
        scan(s, is_rider ? riders : card);
        CHECK(shows(s, text_get(LANG_ZH, MSG_REPORTS_OFFLINE_LINE)));
        set_link(s, LINK_NONE);
    }
    world_wait(&s->world, (booking_check_in_opens(start) - MINUTE_S - s->world.now) * 1000);
    CHECK(works(s, card) && !shows(s, "#card.check_in"));
    go(s, "home.card");
    CHECK(shows(s, "起能签到"));
    world_wait(&s->world, (start - s->world.now) * 1000);
    come(s, card);
    CHECK_INT(count(s, arrived), 0);
    go(s, "card.check_in");
    CHECK(shows(s, "签到好了") && shows(s, "理发") && !shows(s, "#present.print"));
    CHECK(shows(s, text_get(LANG_ZH, MSG_FIELD_WHERE)));
    CHECK_INT(count(s, arrived), 1);
    CHECK(works(s, card) && shows(s, "已签到") && !shows(s, "#card.check_in"));

    CHECK(works(s, riders) && shows(s, "歇脚签到") && shows(s, "0 预约签到"));
    go(s, "rider.present");
    CHECK(shows(s, text_get(LANG_ZH, MSG_PRESENT_BOOKING_DUE)));
    world_wait(&s->world, IDLE_DONE_S * 1000);
    go(s, "card.check_in");
    CHECK_INT(count(s, arrived), 2);
}

static void test_an_older_kiosk_gets_no_missed_booking(struct stage *s)
{
    const char *card = make_card(s, "13800000035");
    come(s, card);
    go(s, "menu.haircut session.haircut-day.2026-12-10 session.book submit");
    CHECK(works(s, card));
    for (int is_off = 0; is_off <= 1; is_off++) {
        SCOPED_BUF sent = {};
        rider_put_reports(s->world.store, &s->world.hub_keys, s->world.app.visit.rider.card, 0,
                          s->world.now, &sent);
        CHECK(strstr(sent.data, "\"booking_rows\":[{") != nullptr);
        CHECK_INT(strstr(sent.data, "\"state\":\"missed\"") != nullptr, is_off);
        db_run(store_db(s->world.store),
               "UPDATE booking SET state = ?1 WHERE op = (SELECT max(op) FROM booking)", "s",
               is_off ? "booked" : "missed");
    }
}

static void test_endings(struct stage *s)
{
    test_an_offline_card_renews_no_quota(s);
    test_ending_erases_it_and_renews_no_quota(s);
    test_a_late_envelope_is_filled_unless_the_card_has_ended(s);
}

int main(void)
{
    static struct stage s;
    char token[96];
    text_init();
    world_open(&s.world, "kiosk-config", &world_measure, 1080, 1920);
    world_hire(&s.world, "li", "Li", MEMBER_HEAD);
    s.hub = (struct test_hub){
        .store = s.world.store, .keys = s.world.hub_keys, .hub = s.world.hub, .env = s.world.env};
    s.clock = (struct test_clock){.wall = s.world.now, .random = 77};
    folder_make(s.folder);
    link_token(&s.hub, token);
    link_kiosk_start(&s.other, s.folder, "other.db", &s.clock, token);
    CHECK(link_settle(&s.other, &s.hub));
    test_endings(&s);
    const char *card = make_full_card(&s, "13800000001");
    test_a_restored_hub_takes_any_order(&s, card);
    test_the_next_visitor_is_not_served_on_it(&s, card);
    test_another_phone_gets_nothing_of_it(&s, card);
    test_an_offline_request_is_typed(&s, card);
    test_loans(&s, card);
    test_staff_put_a_ticket_on_it(&s);
    test_she_puts_a_ticket_on_it_herself(&s);
    test_her_short_code_puts_a_ticket_on_it(&s);
    test_a_stranger_cannot_end_it_but_staff_can(&s);
    test_a_copy_and_an_erasure_cover_it(&s);
    test_an_old_cards_link_is_explained(&s);
    test_a_scan_replaces_a_begun_number(&s, card);
    test_a_sharer_gives_his_own_name(&s, card);
    test_a_sharer_with_her_own_card_types_nothing(&s);
    test_a_repeat_states_the_price(&s, card);
    test_staff_correct_its_door(&s, make_full_card(&s, "13800000041"));
    test_a_correction_reaches_its_open_errands(&s);
    test_a_stopped_card_of_another_name_must_be_chosen(&s);
    test_a_landline_proves_its_holder(&s);
    test_an_offline_kiosk_leaves_erasing_to_the_hub(&s);
    test_a_card_that_ends_elsewhere_is_dropped(&s);
    test_an_errand_can_be_for_another_door(&s, make_full_card(&s, "13800000009"));
    test_a_confidential_request_never_meets_it(&s, make_full_card(&s, "13800000011"));
    test_a_riders_new_card_stops_no_other(&s);
    test_she_is_told_that_it_was_put_away(&s, card);
    test_a_repeated_order_can_be_changed(&s, card);
    test_she_sees_what_is_saved(&s);
    test_enter_ends_a_name(&s);
    test_staff_choose_only_if_it_may_be_anothers(&s);
    test_a_long_list_is_true(&s);
    test_open_errands_come_first(&s);
    test_the_banner_means_that_it_is_listed(&s);
    test_a_typed_number_is_listed_if_it_is_the_cards(&s);
    test_a_new_card_lists_the_visit(&s);
    test_it_marks_a_reply_without_showing_it(&s);
    test_a_report_takes_no_later_name(&s);
    test_two_check_ins_name_their_events(&s, card);
    test_an_older_kiosk_gets_no_missed_booking(&s);
    test_one_touch_checks_her_in(&s);
    test_the_store_is_whole(&s);
    link_kiosk_stop(&s.other);
    fixture_remove(s.folder);
    world_close(&s.world);
    arena_fini(&s.arena);
    return check_done();
}
