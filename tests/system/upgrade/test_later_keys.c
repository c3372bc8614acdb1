/* Every key of an object that a kiosk's studio can change is either one that release 9652cf89 had,
 * or one that the hub withholds from it. studio_keys_9652cf89.txt never changes. */
#include "base/file.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/edit.h"
#include "core/content/diff/later_keys.h"
#include "core/content/load/check.h"
#include "service/registry/features.h"
#include "support/check.h"

struct survey {
    struct arena arena;
    char *recorded;
    const char *kind;
    size_t later_keys_met;
};

static const struct shape *shape_below(const struct rule *rule)
{
    return rule->item != NULL ? rule->item->shape : rule->shape;
}

static bool has_daily_keys(const struct shape *shape)
{
    bool has_any = shape != NULL && shape->daily[0] != '\0';
    for (size_t i = 0; shape != NULL && i < shape->len; i++) {
        has_any = has_any || has_daily_keys(shape_below(&shape->rules[i]));
    }
    return has_any;
}

static bool is_later(const char *kind, const char *path)
{
    for (size_t i = 0; i < later_keys_count(); i++) {
        if (str_equal(later_key_at(i)->kind, kind) && str_equal(later_key_at(i)->path, path)) {
            return true;
        }
    }
    return false;
}

static void survey_shape(struct survey *survey, const struct shape *shape, const char *prefix)
{
    for (size_t i = 0; shape != NULL && i < shape->len; i++) {
        const char *path = arena_printf(&survey->arena, "%s%s", prefix, shape->rules[i].key);
        if (strstr(survey->recorded,
                   arena_printf(&survey->arena, "\n%s %s\n", survey->kind, path)) != NULL) {
            survey_shape(survey, shape_below(&shape->rules[i]),
                         arena_printf(&survey->arena, "%s.", path));
        } else if (is_later(survey->kind, path)) {
            survey->later_keys_met++;
        } else {
            check_fail("add {\"%s\", \"%s\"} at the end of later_keys.c", survey->kind, path);
        }
    }
}

static void test_every_key_is_covered(void)
{
    struct survey survey = {0};
    size_t len = 0;
    if (file_read(&survey.arena, "tests/system/upgrade/studio_keys_9652cf89.txt", 1 << 20,
                  &survey.recorded, &len) == OK) {
        const struct sections sections = sections_gather(mechanisms);
        for (size_t i = 0; i < sections.len; i++) {
            survey.kind = content_kind_word(sections.all[i]->kind);
            if (has_daily_keys(sections.all[i]->shape)) {
                survey_shape(&survey, sections.all[i]->shape, "");
            }
        }
    }
    CHECK(is_later("estate", "labels")); /* No studio edits these two. */
    CHECK(is_later("duty", "attends"));
    CHECK_STR(later_key_at(LATER_KEYS_OF_8F451BA1 - 1)->path, "labels");
    CHECK(is_later("duty", "during"));
    CHECK(is_later("estate", "buildings.typed_doors"));
    CHECK_INT(survey.later_keys_met + 4, later_keys_count());
    CHECK_STR(later_key_at(LATER_KEYS_OF_78D5200C - 1)->path, "confirm_phones");
    arena_fini(&survey.arena);
}

static void test_an_older_kiosk_can_remove_a_gift(void)
{
    json_t *copy =
        json_pack("{s{ss ss ss}}", "gift/tea", "id", "tea", "name", "Tea", "closes", "17:00");
    json_t *seen = json_pack("{ss ss}", "id", "tea", "name", "Tea");
    struct edit removal = {.thing = {"gift", "tea", "", ""}, .was = seen};
    CHECK_INT(edit_fit(copy, &removal), EDIT_FITS);
    CHECK(json_object_get(json_object_get(copy, "gift/tea"), "closes") != NULL);
    json_object_set_new(seen, "name", json_string("Soup"));
    CHECK_INT(edit_fit(copy, &removal), EDIT_CLASHES);
    json_decref(seen);
    json_decref(copy);
}

static void test_an_older_kiosk_gets_doors_to_choose_from(void)
{
    json_t *estate = json_pack("{s[{sb} {}]}", "buildings", "typed_doors", 1);
    json_t *sent = json_pack("[{si si si} {}]", "units", 9, "floors", 18, "rooms", 4);
    CHECK(!later_keys_remove("estate", estate, later_keys_count()));
    CHECK(later_keys_remove("estate", estate, LATER_KEYS_OF_8F451BA1));
    CHECK(json_equal(json_object_get(estate, "buildings"), sent));
    json_decref(sent);
    json_decref(estate);
}

int main(void)
{
    test_an_older_kiosk_gets_doors_to_choose_from();
    test_every_key_is_covered();
    test_an_older_kiosk_can_remove_a_gift();
    return check_done();
}
