/* Tests with generated content edits that look-ups in the shortened lists of edits_list_leading and
 * edits_index_by_id give the same results as look-ups in all edits. */
#include "base/hash.h"
#include "core/content/diff/edit.h"
#include "core/content/diff/repointed.h"
#include "support/check.h"

static const char *const kinds[] = {"origin", "menu", "photo", "request", "series"};
static const char *const ids[] = {"a", "b"};
static const char *const keys[] = {"", "", "size", KEY_ORDER, "photo", "ref", "stopped"};
static const char *const values[] = {"",
                                     "",
                                     "\"a\"",
                                     "\"b\"",
                                     "[\"a\",\"b\"]",
                                     "[\"b\",\"a\"]",
                                     "{\"id\":\"b\",\"replaces\":\"a\"}",
                                     "{\"id\":\"a\",\"photo\":\"b\"}"};

static size_t choose(uint64_t *state, size_t n)
{
    *state = hash_word(*state, 1);
    return (size_t)(*state >> 33) % n;
}

#define PICK(state, list) (list)[choose(state, sizeof(list) / sizeof((list)[0]))]

static json_t *make_edits(uint64_t *state)
{
    json_t *edits = json_array();
    for (size_t n = 1 + choose(state, 12); n > 0; n--) {
        json_auto_t *was = json_loads(PICK(state, values), JSON_DECODE_ANY, nullptr);
        json_auto_t *now = json_loads(PICK(state, values), JSON_DECODE_ANY, nullptr);
        struct edit edit = {.thing = {.item = ""}, .was = was, .now = now};
        edit.thing.kind = PICK(state, kinds);
        edit.thing.id = PICK(state, ids);
        edit.thing.key = PICK(state, keys);
        edit_append(edits, &edit);
    }
    return edits;
}

static void test_short_lists_answer_like_all_edits(void)
{
    uint64_t state = HASH_BEGIN;
    size_t photos = 0, repointed = 0, left_out = 0;
    for (int round = 0; round < 5000; round++) {
        json_auto_t *edits = make_edits(&state);
        json_auto_t *leading = edits_list_leading(edits);
        json_auto_t *index = edits_index_by_id(edits);
        left_out += json_array_size(edits) - json_array_size(leading);
        for (size_t i = 0; i < json_array_size(edits); i++) {
            struct edit edit = edit_at(edits, i);
            const json_t *same_id = json_object_get(index, edit.thing.id);
            CHECK(edits_tell_of(leading, &edit) == edits_tell_of(edits, &edit));
            CHECK(repointed_is_photo(leading, &edit) == repointed_is_photo(edits, &edit));
            CHECK(repointed_find(leading, edit.was, edit.now) ==
                  repointed_find(edits, edit.was, edit.now));
            CHECK(json_array_get(same_id, edits_find(same_id, &edit.thing)) ==
                  json_array_get(edits, edits_find(edits, &edit.thing)));
            photos += repointed_is_photo(edits, &edit);
            repointed += repointed_find(edits, edit.was, edit.now) != nullptr;
        }
    }
    CHECK(photos > 50 && repointed > 50 && left_out > 1000);
}

static void test_changed_errands_lead_nothing(void)
{
    json_auto_t *edits = json_array();
    json_auto_t *card = json_pack("{s:s}", "where", "here");
    const struct thing thing = {.kind = "page", .id = "a", .item = "", .key = "card"};
    for (int i = 0; i < 1000; i++) {
        edit_append(edits, &(struct edit){.thing = thing, .was = card, .now = card});
    }
    json_auto_t *leading = edits_list_leading(edits);
    CHECK_INT(json_array_size(leading), 1);
}

int main(void)
{
    test_short_lists_answer_like_all_edits();
    test_changed_errands_lead_nothing();
    return check_done();
}
