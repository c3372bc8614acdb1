#include "core/domain/phone.h"

#include <string.h>

#include "base/str.h"

/* Digits behind + or 00, by E.164; of a landline in the town. */
enum { FOREIGN_LEAST = 7, FOREIGN_MOST = 15, LOCAL_LEAST = 7, LOCAL_MOST = 8 };
static const char digits[] = "0123456789", mainland[] = "86";

bool phone_is_mobile(const char *phone)
{
    if (strlen(phone) != PHONE_DIGITS || phone[0] != '1') {
        return false;
    }
    return phone[1] >= '3' && phone[1] <= '9' && strspn(phone, digits) == PHONE_DIGITS;
}

static bool is_local(const char *number)
{
    size_t len = strlen(number);
    return len >= LOCAL_LEAST && len <= LOCAL_MOST && number[0] >= '2' && number[0] <= '8';
}

/* Without the 0 before it. Areas 10 and 2x have numbers of eight digits, the others have three
 * themselves. */
static bool has_area(const char *number)
{
    size_t len = strlen(number);
    if (str_starts(number, "10") || number[0] == '2') {
        return len == 2 + LOCAL_MOST && is_local(number + 2);
    }
    return len > 3 && number[0] >= '3' && is_local(number + 3);
}

/* What follows + or 00; NULL: it begins otherwise. */
static const char *abroad(const char *typed)
{
    return typed[0] == '+' ? typed + 1 : str_starts(typed, "00") ? typed + 2 : NULL;
}

static bool put_dialled(const char *prefix, const char *number, char out[PHONE_SIZE])
{
    size_t len = strlen(prefix);
    return str_copy(out, PHONE_SIZE, prefix) && str_copy(out + len, PHONE_SIZE - len, number);
}

bool phone_dial(const char *typed, char out[PHONE_SIZE])
{
    char bare[PHONE_SIZE] = "";
    size_t len = 0;
    out[0] = '\0';
    for (; *typed != '\0'; typed++) {
        bool is_kept = strchr(digits, *typed) != NULL || (*typed == '+' && len == 0);
        if (is_kept ? len + 1 == sizeof bare : strchr(" -()", *typed) == NULL) {
            return false;
        }
        bare[len] = is_kept ? *typed : '\0';
        len += is_kept;
    }
    const char *far = abroad(bare);
    if (far != NULL && !str_starts(far, mainland)) {
        len = strlen(far);
        return len >= FOREIGN_LEAST && len <= FOREIGN_MOST && far[0] != '0' &&
               put_dialled("00", far, out);
    }
    bool has_country = far != NULL || (str_starts(bare, mainland) && phone_is_mobile(bare + 2));
    const char *number = !has_country ? bare : (far != NULL ? far : bare) + 2;
    if (phone_is_mobile(number) || (!has_country && is_local(number))) {
        return put_dialled("", number, out);
    }
    bool has_trunk = number[0] == '0';
    return (has_trunk || has_country) && has_area(number + has_trunk) &&
           put_dialled("0", number + has_trunk, out);
}

bool phone_is_national(const char *typed)
{
    char dialled[PHONE_SIZE];
    return phone_dial(typed, dialled) &&
           (phone_is_mobile(dialled) || (dialled[0] == '0' && dialled[1] != '0'));
}

bool phone_is_whole(const char *typed)
{
    char dialled[PHONE_SIZE];
    return phone_dial(typed, dialled);
}

size_t phone_most(const char *typed)
{
    const char *far = abroad(typed);
    const char *country = far != NULL ? far : typed;
    size_t before = (size_t)(country - typed);
    if (str_starts(country, mainland)) {
        return before + 2 + PHONE_DIGITS + (country[2] == '0');
    }
    return far != NULL ? before + FOREIGN_MOST : PHONE_DIGITS + (typed[0] == '0');
}

size_t phone_lacks(const char *typed)
{
    size_t len = strlen(typed);
    return (len == 0 || typed[0] == '1') && len < PHONE_DIGITS ? PHONE_DIGITS - len : 0;
}
