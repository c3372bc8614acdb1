/* Tests content edits from an older kiosk, whose copy of an object lacks the newer keys that the
 * hub withheld from it. The missing keys must not make the edit clash. */
#include "core/content/diff/edit.h"
#include "support/check.h"

static void test_an_older_kiosk_can_remove_a_gift(void)
{
    json_auto_t *copy =
        json_pack("{s{ss ss ss}}", "gift/tea", "id", "tea", "name", "Tea", "closes", "17:00");
    json_auto_t *seen = json_pack("{ss ss}", "id", "tea", "name", "Tea");
    struct edit removal = {.thing = {"gift", "tea", "", ""}, .was = seen};
    CHECK_INT(edit_fit(copy, &removal), EDIT_FITS);
    CHECK(json_object_get(json_object_get(copy, "gift/tea"), "closes") != nullptr);
    json_object_set_new(seen, "name", json_string("Soup"));
    CHECK_INT(edit_fit(copy, &removal), EDIT_CLASHES);
}

int main(void)
{
    test_an_older_kiosk_can_remove_a_gift();
    return check_done();
}
