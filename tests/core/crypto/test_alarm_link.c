/* Tests that an alarm can be opened only by the link that the hub has signed for it. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/alarm_link.h"
#include "core/crypto/ticket.h"
#include "support/check.h"

static const char alarm_id[] = "00112233445566778899aabbccddeeff";

static void test_a_link_opens_its_alarm_and_no_altered_one_does(void)
{
    static const char address[] = "https://hub.example:8443/YZ/A/";
    const struct hub_keys keys = {.sign_secret = {1}}, other = {.sign_secret = {2}};
    SCOPED_BUF link = {};
    char found[ALARM_LINK_ID_SIZE] = "";
    CHECK(alarm_link_put(&keys, "HTTPS://HUB.EXAMPLE:8443/YZ", alarm_id, &link));
    CHECK(str_starts(link.data, address));
    char *reference = link.data + strlen(address);
    CHECK(alarm_link_check(&keys, reference, found));
    CHECK_STR(found, alarm_id);
    CHECK(!alarm_link_check(&other, reference, found));
    for (char *at = reference; *at != '\0'; at++) {
        char kept = *at;
        *at = kept == '0' ? '1' : '0';
        CHECK(!alarm_link_check(&keys, reference, found));
        *at = '\0';
        CHECK(!alarm_link_check(&keys, reference, found));
        *at = kept >= 'a' ? (char)(kept - 'a' + 'A') : kept;
    }
    /* the link still works now that the loop has turned it into capitals */
    CHECK(alarm_link_check(&keys, reference, found));
    CHECK_STR(found, alarm_id);
}

static void test_no_link_without_an_address_or_an_alarm(void)
{
    const struct hub_keys keys = {.sign_secret = {1}};
    struct buf link = {};
    CHECK(!alarm_link_put(&keys, public_url_none, alarm_id, &link));
    CHECK(!alarm_link_put(&keys, "", alarm_id, &link));
    CHECK(!alarm_link_put(&keys, "HTTPS://HUB.EXAMPLE", "0011", &link));
    CHECK_INT(link.len, 0);
}

int main(void)
{
    test_a_link_opens_its_alarm_and_no_altered_one_does();
    test_no_link_without_an_address_or_an_alarm();
    return check_done();
}
