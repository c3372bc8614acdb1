/* One number is the same however it is written. */
#include "core/domain/phone.h"

#include <string.h>

#include "support/check.h"

int main(void)
{
    static const struct {
        const char *typed, *dialled; /* "": no number */
    } cases[] = {
        {"13800138000", "13800138000"},
        {"138 0013 8000", "13800138000"},
        {"+86 138-0013-8000", "13800138000"},
        {"008613800138000", "13800138000"},
        {"8613800138000", "13800138000"},
        {"(010) 6552 9988", "01065529988"},
        {"+861065529988", "01065529988"},
        {"+8601065529988", "01065529988"},
        {"037166778899", "037166778899"},
        {"03722345678", "03722345678"},
        {"66778899", "66778899"},
        {"86123456", "86123456"},
        {"+442079460958", "00442079460958"},
        {"00442079460958", "00442079460958"},
        {"+123456789012345", "00123456789012345"},
        {"+1234567890123456", ""},
        {"", ""},
        {"+", ""},
        {"1380013800", ""},
        {"+861380013800", ""},
        {"+8666778899", ""},
        {"12345678901", ""},
        {"38001380001", ""},
        {"0106552998", ""},
        {"013800138000", ""},
        {"119", ""},
        {"+0123456789", ""},
        {"138+00138000", ""},
        {"1380013800a", ""},
        {"138001380001380013800013800138000", ""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char dialled[PHONE_SIZE], again[PHONE_SIZE];
        const char *typed = cases[i].typed;
        bool is_whole = phone_dial(typed, dialled);
        CHECK_INT(is_whole, cases[i].dialled[0] != '\0');
        CHECK_STR(dialled, cases[i].dialled);
        (void)phone_dial(dialled, again);
        CHECK_STR(again, dialled);
        /* A pad takes all of it. */
        CHECK(!is_whole || strchr(typed, ' ') || strlen(typed) <= phone_most(typed));
        CHECK(phone_most(typed) < PHONE_SIZE);
    }
    CHECK_INT((int)phone_most("138"), PHONE_DIGITS);
    CHECK_INT((int)phone_lacks("138"), 8);
    CHECK_INT((int)phone_lacks("010"), 0);
    return check_done();
}
