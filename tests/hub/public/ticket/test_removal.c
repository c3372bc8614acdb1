/* Tests that a resident can remove her photo, that a manager can strike one, and that a public text
 * containing a phone number is stopped before it becomes an op. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/neighbours.h"
#include "features/requests/photos.h"
#include "hub/public/ticket/phone.h"
#include "hub/web/browser.h"
#include "lib/image/internal.h"
#include "service/public/switch.h"
#include "support/check.h"

struct stage {
    struct counter_world home;
    struct store *hub;
    struct phone phone;
    struct browser head;
    const char *page;
    struct request_photo *photos; /* The two photos that the resident sent. */
};

#define P(...) arena_printf(&stage->phone.arena, __VA_ARGS__)

static const char *sign(struct stage *stage, const char *number)
{
    struct ticket said = {
        .kind = TICKET_REQUEST, .issued_at = TEST_NOW, .verdict = VERDICT_ACCEPTED};
    char token[TOKEN_TEXT_SIZE];
    str_copy(said.number, sizeof said.number, number);
    ticket_sign(&said, &stage->home.world.kiosks[0].keys, token);
    return P("/T/%s.%s", number, token);
}

static void begin(struct stage *stage)
{
    static uint32_t dots[64 * 48];
    char badge[BADGE_CODE_SIZE];
    SCOPED_BUF jpeg = {};
    struct test_hub *hub = &stage->home.world.hub;
    memset(stage, 0, sizeof *stage);
    start(&stage->home);
    stage->hub = hub->store;
    CHECK_INT(public_switch_set(stage->hub, true), OK);
    phone_open(&stage->phone, stage->hub, &hub->env, &hub->keys);
    stage->page = sign(stage, stage->home.ticket);
    picture_encode_jpeg(&(struct picture){64, 48, dots}, 90, &jpeg);
    for (int i = 0; i < 2; i++) {
        phone_get(&stage->phone, stage->page);
        phone_upload(&stage->phone, phone_find_form(&stage->phone, "value=\"visitor_photo\""), "",
                     &(struct upload){jpeg.data, jpeg.len}, 1);
    }
    CHECK_INT(
        request_photos_list(stage->hub, stage->home.ticket, &stage->phone.arena, &stage->photos),
        2);
    stage->head.home = &stage->home;
    hire(&stage->home, "wang", MEMBER_HEAD, badge);
    sign_in(&stage->head, badge, pin);
}

/* Returns whether the resident's phone can download the photo, and checks that staff get the same
 * HTTP status. */
static bool is_there(struct stage *stage, int photo)
{
    phone_get(&stage->phone, P("%s?photo=%s", stage->page, stage->photos[photo].id));
    look(&stage->head, P("/photo/%s.jpg", stage->photos[photo].id));
    CHECK_INT(stage->head.status, stage->phone.status);
    return stage->phone.status == 200;
}

/* Checks that exactly one `erase` op was accepted. That op is what removes the data from the
 * journal. */
static void check_erased_once(struct stage *stage)
{
    world_hub_time(&stage->home.world);
    CHECK_INT(
        world_int(stage->hub, "SELECT count(*) FROM op WHERE kind = 'erase' AND code = 'accepted'"),
        1);
}

static void test_the_resident_removes_a_photo(struct stage *stage)
{
    struct phone *phone = &stage->phone;
    char other[TICKET_SIZE];
    phone_get(phone, P("%s?did=photo_remove", stage->page));
    CHECK(!phone_shows(phone, text_get(LANG_ZH, MSG_PHOTO_REMOVE_DONE)));
    struct phone_form form = phone_find_form(phone, stage->photos[0].id);

    /* Neither the ticket number alone nor the slip of another request is enough to remove the
     * photo. */
    CHECK_INT(world_file(&stage->home.world.kiosks[0], other).code, VERDICT_ACCEPTED);
    world_settle(&stage->home.world);
    phone_send(phone, (struct phone_form){P("/T/%s", stage->home.ticket), form.fields}, "");
    CHECK_INT(phone->status, 403);
    phone_send(phone, (struct phone_form){sign(stage, other), form.fields}, "");
    CHECK_INT(phone->status, 409);
    CHECK(is_there(stage, 0));

    for (int i = 0; i < 2; i++) {
        phone_send(phone, form, "");
        phone_follow(phone);
        CHECK(phone_shows(phone, text_get(LANG_ZH, MSG_PHOTO_REMOVE_DONE)));
    }
    CHECK(!is_there(stage, 0) && is_there(stage, 1));
    CHECK_INT(request_photos_count_room(stage->hub, stage->home.ticket),
              REQUEST_VISITOR_PHOTOS_MAX - 1);
    check_erased_once(stage);

    phone_get(phone, stage->page);
    phone_send(phone, phone_find_form(phone, "value=\"withdraw\""), "");
    phone_follow(phone);
    CHECK_STR(world_state(stage->hub, stage->home.ticket), "withdrawn");
    phone_send(phone, phone_find_form(phone, stage->photos[1].id), "");
    CHECK(!is_there(stage, 1));
}

static void test_a_manager_strikes_a_photo(struct stage *stage)
{
    struct browser greeter = {.home = &stage->home};
    const char *matter = P("/matter/%s", stage->home.ticket);
    const char *list = P("/ledger/strike/step/%s", stage->home.ticket);
    sign_in(&greeter, stage->home.badge, pin);
    look(&greeter, matter);
    CHECK(greeter.status == 200 && strstr(greeter.html, list) == nullptr);
    close_browser(&greeter);
    look(&stage->head, matter);
    CHECK(says(&stage->head, list));
    look(&stage->head, list);
    CHECK(says(&stage->head, P("%s/%s", list, stage->photos[1].id)));
    look(&stage->head, P("%s/%s", list, stage->photos[1].id));
    submit(&stage->head, "text.strike", "");
    follow(&stage->head);
    CHECK(says(&stage->head, text_get(LANG_ZH, MSG_STRIKE_DONE)));
    CHECK(is_there(stage, 0) && !is_there(stage, 1));
    check_erased_once(stage);
}

static void test_a_number_in_the_reason_for_calling_off(struct stage *stage)
{
    static const char count[] = "SELECT count(*) FROM op WHERE kind = 'session_off'";
    const char *form = P("move=session_off&session=%s&why=0&note=", large);
    look(&stage->head, "/sessions");
    post(&stage->head, "/session", P("%sring+138-0000-1111", form));
    follow(&stage->head);
    CHECK(says(&stage->head, text_get(LANG_ZH, MSG_REASON_OFFER_PHONE)));
    CHECK_INT(world_int(stage->hub, count), 0);
    post(&stage->head, "/session", P("%sno+heating", form));
    CHECK_INT(world_int(stage->hub, count), 1);
}

int main(void)
{
    static void (*const tests[])(struct stage *) = {test_the_resident_removes_a_photo,
                                                    test_a_manager_strikes_a_photo,
                                                    test_a_number_in_the_reason_for_calling_off};
    static struct stage stage;
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        begin(&stage);
        tests[i](&stage);
        close_browser(&stage.head);
        phone_close(&stage.phone);
        stop(&stage.home);
    }
    return check_done();
}
