/* Tests a visitor who claims a wish at an offline kiosk and gets a slip, while a neighbour's claim
 * reaches the hub first. */
#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/results.h"
#include "core/store/records/heard.h"
#include "features/wall/street.h"
#include "hub/public/ticket/phone.h"
#include "service/public/switch.h"
#include "support/check.h"

/* The visitor stays on the staff's list of people to notify until she has opened the page that
 * shows the refusal. */
static void check_her_look(struct street *s, struct phone *phone, const char *number)
{
    const struct ticket_terms noted = {.state = TERMS_NOTED}, refused = {.state = TERMS_NO_PLACE};
    const char *address = phone->address;
    CHECK_INT(public_switch_set(s->store, true), OK);
    heard_begin(s->store, number, &noted, &refused, s->world.clock.wall);
    phone_get(phone, address);
    CHECK_INT(heard_find_news(s->store, number), TERM_STATE);
    phone_send(phone, phone_find_form(phone, "value=\"seen\""), "");
    CHECK_INT(heard_find_news(s->store, number), 0);
    phone_follow(phone);
    CHECK(phone_shows(phone, text_get(LANG_ZH, MSG_RESULT_REFUSED)));
    CHECK(!phone_shows(phone, "value=\"seen\""));
}

int main(void)
{
    static struct street street;
    struct street *s = &street;
    struct test_kiosk *kiosk = &s->world.kiosks[0];
    struct ticket said = {
        .kind = TICKET_REQUEST, .issued_at = TEST_NOW, .verdict = VERDICT_PROVISIONAL};
    struct phone phone;
    char token[TOKEN_TEXT_SIZE];
    street_start(s);
    const char *id = street_post(s, "wishes", street_file_taken(s, "wish", ""));
    world_settle(&s->world);
    number_make(1, 1, said.number);
    ticket_sign(&said, &kiosk->keys, token);
    const char *claim = TEXT(",\"request\":\"claim\",\"urgency\":\"u\",\"posting\":\"%s\"", id);
    CHECK_INT(world_do(kiosk->store, &kiosk->env, OP_FILE, said.number, claim, PROOF_NONE).code,
              VERDICT_PROVISIONAL);
    phone_open(&phone, s->store, &s->world.hub.env, &s->world.hub.keys);
    phone_get(&phone, TEXT("/T/%s.%s", said.number, token));
    CHECK(phone_shows(&phone, text_get(LANG_ZH, MSG_PAGE_ON_ITS_WAY)));

    CHECK(street_file(s, "claim", TEXT(",'posting':'%s'", id)) != nullptr);
    world_settle(&s->world);
    phone_get(&phone, TEXT("/T/%s.%s", said.number, token));
    CHECK(phone_shows(&phone, text_get(LANG_ZH, MSG_REASON_POSTING_CLAIMED)));
    CHECK(!phone_shows(&phone, text_get(LANG_ZH, MSG_PAGE_ON_ITS_WAY)));
    check_her_look(s, &phone, said.number);
    /* The ticket number without its slip's signature reveals nothing. */
    phone_get(&phone, TEXT("/T/%s", said.number));
    CHECK_INT(phone.status, 404);
    phone_close(&phone);
    street_stop(s);
    return check_done();
}
