/* What is said to be free. */
#include "features/riders/rules_amenity.h"
#include "support/check.h"

enum { NOW = 1795501920 };

int main(void)
{
    const instant came[] = {NOW, NOW - 1, NOW - 60, NOW - 1799, NOW - 1800, NOW + DAY_S};
    struct amenity_facts facts = {.check_ins = came, .check_ins_len = 6};
    struct amenity_use use = {.places = 10, .minutes = 30, .percent = 100};
    CHECK_INT(amenity_estimate(&use, &facts, NOW).free, 6);
    use.percent = 50;
    CHECK_INT(amenity_estimate(&use, &facts, NOW).free, 8);
    facts.is_broken = true;
    CHECK_INT(amenity_estimate(&use, &facts, NOW).free, 7);
    use.places = 2;
    CHECK_INT(amenity_estimate(&use, &facts, NOW).free, 1);
    CHECK(!amenity_estimate(&use, &facts, NOW).is_full);
    facts.full_at = NOW;
    CHECK(amenity_estimate(&use, &facts, NOW + 1799).is_full);
    CHECK_INT(amenity_estimate(&use, &facts, NOW + 1799).free, 0);
    CHECK(!amenity_estimate(&use, &facts, NOW + 1800).is_full);
    return check_done();
}
