/* Badge and PIN open a member's keys, and only both; ops that staff sign. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/crypto/fixed_env.h"
#include "core/crypto/member.h"
#include "support/check.h"

static void test_pins(void)
{
    static const struct {
        const char *pin;
        bool is_usable;
    } table[] = {
        {"190283", true},  {"112233", true}, {"000000", false},  {"123456", false},
        {"987654", false}, {"12345", false}, {"1234567", false}, {"12a456", false},
        {"", false},       {"654320", true},
    };
    for (size_t i = 0; i < sizeof table / sizeof table[0]; i++) {
        if (pin_is_usable(table[i].pin) != table[i].is_usable) {
            fprintf(stderr, "“%s”\n", table[i].pin);
        }
        CHECK_INT(pin_is_usable(table[i].pin), table[i].is_usable);
    }
    struct fixed_random fixed;
    struct env env = fixed_env(&fixed, 5);
    char first[PIN_SIZE], second[PIN_SIZE];
    pin_make(&env, first);
    pin_make(&env, second);
    CHECK(pin_is_usable(first) && pin_is_usable(second) && strcmp(first, second) != 0);
}

static void test_lock(void)
{
    struct fixed_random fixed;
    struct env env = fixed_env(&fixed, 1);
    char code[BADGE_CODE_SIZE], other[BADGE_CODE_SIZE], hash[BADGE_HASH_SIZE];
    struct member member = {0};
    struct member_keys keys;
    struct hub_keys box;
    badge_make(&env, code);
    badge_make(&env, other);
    CHECK_INT(member_lock(&env, code, "190283", &contact_cost_least, &member), OK);
    badge_hash(code, hash);
    CHECK_STR(member.badge, hash);
    CHECK_INT(member_unlock(&member, code, "190284", &contact_cost_least, &keys), ERR_AUTH);
    CHECK_INT(member_unlock(&member, other, "190283", &contact_cost_least, &keys), ERR_AUTH);
    CHECK_INT(member_unlock(&member, code, "", &contact_cost_least, &keys), ERR_AUTH);
    CHECK_INT(member_unlock(&member, code, "190283", &contact_cost_least, &keys), OK);
    /* What is sealed to the member is opened with these keys. */
    static const char secret[] = "13800005678";
    unsigned char letter[sizeof secret + SEAL_OVERHEAD];
    struct arena arena = {0};
    char *data = NULL;
    size_t len = 0;
    CHECK_MEM(keys.box_public, member.box_public, KEY_SIZE);
    personal_seal(&env, member.box_public, secret, sizeof secret, letter);
    memcpy(box.box_public, keys.box_public, KEY_SIZE);
    memcpy(box.box_secret, keys.box_secret, KEY_SIZE);
    CHECK_INT(personal_open(&box, &arena, letter, sizeof letter, &data, &len), OK);
    CHECK_STR(data, secret);
    arena_fini(&arena);
}

static void test_signatures(void)
{
    struct fixed_random fixed;
    struct env env = fixed_env(&fixed, 2);
    char code[BADGE_CODE_SIZE];
    struct member member = {0}, other = {0};
    struct member_keys keys;
    struct buf body = {0};
    badge_make(&env, code);
    CHECK_INT(member_lock(&env, code, "190283", &contact_cost_least, &member), OK);
    CHECK_INT(member_lock(&env, code, "190283", &contact_cost_least, &other), OK);
    CHECK_INT(member_unlock(&member, code, "190283", &contact_cost_least, &keys), OK);
    struct op op = {.id = {{7}}, .kind = "done", .kiosk = "demo-1"};
    buf_puts(&body, "{\"ticket\":\"0011222333\",\"by\":\"li\",\"note\":\"好了\"}");
    op.body = body.data;
    CHECK(!member_has_signed(member.sign_public, &op));
    member_sign(&keys, &op.id, op.kiosk, op.kind, &body);
    op.body = body.data;
    CHECK(member_has_signed(member.sign_public, &op));
    CHECK(!member_has_signed(other.sign_public, &op));
    /* It stands for this op alone. */
    struct op changed = op;
    changed.id.bytes[0]++;
    CHECK(!member_has_signed(member.sign_public, &changed));
    changed = op;
    CHECK(str_copy(changed.kiosk, sizeof changed.kiosk, "demo-2"));
    CHECK(!member_has_signed(member.sign_public, &changed));
    changed = op;
    CHECK(str_copy(changed.kind, sizeof changed.kind, "refuse"));
    CHECK(!member_has_signed(member.sign_public, &changed));
    for (size_t i = 0; i < body.len; i++) {
        body.data[i] ^= 1;
        if (member_has_signed(member.sign_public, &op)) {
            fprintf(stderr, "with byte %zu changed\n", i);
            CHECK(false);
        }
        body.data[i] ^= 1;
    }
    CHECK(member_has_signed(member.sign_public, &op));
    CHECK(!member_has_received(member.sign_public, &op));
    buf_fini(&body);
}

int main(void)
{
    test_pins();
    test_lock();
    test_signatures();
    return check_done();
}
