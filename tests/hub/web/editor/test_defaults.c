/* Tests that the editor shows the true default of each optional checkbox, choice and number in the
 * schema. The key is removed from the example's objects, and what its field then shows is compared
 * with what the catalogue loads. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/parsed.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/editable.h"
#include "hub/web/editor/bench.h"
#include "hub/web/editor/meaning.h"
#include "hub/web/editor/sheet.h"
#include "service/registry/features.h"
#include "support/check.h"

struct survey {
    struct sheet sheet;
    struct arena scratch;
    /* Two sets: the cases already tried, and the SHAPE.KEY names already compared. */
    json_t *tried, *compared;
};

/* One key of an object. */
struct spot {
    struct level level;
    json_t *holder;
    bool is_level_missing;
    const struct rule *rule;
};

/* Loads the object, which now lacks the key, and returns the value in force, or -1 if there is
 * none. */
static int32_t find_meaning(struct survey *survey, struct spot spot)
{
    struct meaning_key key = {survey->sheet.kind, spot.level.path, spot.level.shape->word,
                              spot.rule->key};
    const char *name = values_path(&survey->scratch, key.shape, key.key);
    json_auto_t *rows = json_pack("[[s, s, O]]", content_kind_word(key.kind),
                                  json_word(survey->sheet.seen, "id"), survey->sheet.seen);
    struct catalogue *catalogue = arena_alloc(&survey->scratch, sizeof *catalogue);
    int32_t meaning = -1;
    if (catalogue_load_objects(mechanisms, rows, 1, &survey->scratch, catalogue) == OK) {
        bool is_listed = meaning_read(catalogue, key, &meaning);
        if (!is_listed) {
            fprintf(stderr, "add %s to meaning.c\n", name);
        }
        CHECK(is_listed);
        json_object_set_new(survey->compared, name, json_true());
    }
    return meaning;
}

static bool is_box_right(struct survey *survey, struct spot spot, const char *shown)
{
    /* The key `reply` is skipped, because only SQL reads it (PROMISED_EVENT). test_counter_callers
     * tests a form without it. */
    return str_equal(spot.rule->key, "reply") ||
           find_meaning(survey, spot) == (strstr(shown, " checked") != nullptr);
}

/* Returns whether the selected option of a choice is the default that the catalogue applies, or is
 * the prompt to choose one. */
static bool is_choice_right(struct survey *survey, struct spot spot, const char *shown)
{
    struct content_key key = content_key_of(spot.level.shape, spot.rule->key);
    const char *option = strstr(shown, " selected");
    option = strchr(option != nullptr ? option : strstr(shown, "<option"), '>') + 1;
    option = arena_strndup(&survey->scratch, option, strcspn(option, "<"));
    int32_t meaning = str_equal(option, "请选择") ? -1 : find_meaning(survey, spot);
    if (meaning < 0 || (size_t)meaning >= spot.rule->words.len) {
        return !str_starts(option, "照常");
    }
    const char *label = content_key_word(&key, LANG_ZH, spot.rule->words.list[meaning]);
    return strstr(option, label) != nullptr;
}

/* Returns whether the field's hint states the default that is in force. It need not if the default
 * is zero or follows from other keys. */
static bool is_number_right(struct survey *survey, struct spot spot, const char *shown)
{
    const char *claim = strstr(shown, "不填就是");
    int32_t meaning = find_meaning(survey, spot);
    if (claim != nullptr) {
        return meaning < 0 || strtol(claim + strcspn(claim, "0123456789<"), nullptr, 10) == meaning;
    }
    /* The numbers of a repeat rule and of a threshold need no hint, because the content checker
     * demands them. */
    return meaning <= 0 || strstr(shown, "不填就按") != nullptr ||
           (meaning == INT32_MAX && strstr(shown, "不填就不限") != nullptr) ||
           key_list_has("repeat threshold", spot.level.shape->word);
}

/* Returns whether this case has not been tried yet. Objects with the same keys, words and numbers
 * count as one case. */
static bool is_new_case(struct survey *survey, struct spot spot)
{
    const char *name = arena_printf(&survey->scratch, "%s %s.%s", survey->sheet.shape->word,
                                    spot.level.shape->word, spot.rule->key);
    for (size_t i = 0; i < spot.level.shape->len; i++) {
        const struct rule *rule = &spot.level.shape->rules[i];
        const json_t *value = json_object_get(spot.holder, rule->key);
        if (rule->type == VALUE_WORD || rule->type == VALUE_FLAG ||
            (rule->type == VALUE_INT && rule->presence == OPTIONAL)) {
            name = arena_printf(&survey->scratch, "%s,%s", name,
                                sheet_spell(&survey->sheet, rule, value));
        }
    }
    bool is_new = json_object_get(survey->tried, name) == nullptr;
    json_object_set_new(survey->tried, name, json_true());
    return is_new;
}

static bool is_control_right(struct survey *survey, struct spot spot, const char *shown)
{
    switch (spot.rule->type) {
    case VALUE_FLAG:
        return is_box_right(survey, spot, shown);
    case VALUE_WORD:
        return is_choice_right(survey, spot, shown);
    default:
        return is_number_right(survey, spot, shown);
    }
}

static void check_spot(struct survey *survey, struct spot spot)
{
    struct sheet *sheet = &survey->sheet;
    struct html html = {.arena = &survey->scratch, .lang = LANG_ZH};
    json_object_clear(sheet->values);
    sheet_fill(sheet);
    if (!sheet_applies(sheet, spot.level, spot.rule) ||
        sheet_find_lock(sheet, spot.level, spot.rule) != nullptr) {
        return;
    }
    /* Skip an event's cover and a poster's position, which have no ordinary control. counter_looks
     * tests them. */
    if (key_list_has("series.cover notice.position",
                     values_path(&survey->scratch, spot.level.shape->word, spot.rule->key))) {
        return;
    }
    sheet_put_control(sheet, &html, spot.level, spot.rule, false);
    const char *shown = html.out.data;
    bool is_right = is_control_right(survey, spot, shown);
    if (!is_right) {
        fprintf(stderr, "%s.%s is missing in %s, and means something else than: %s\n",
                spot.level.shape->word, spot.rule->key, json_word(sheet->seen, "id"), shown);
    }
    CHECK(is_right);
    buf_fini(&html.out);
}

static void walk(struct survey *survey, struct spot spot);

static void walk_inner(struct survey *survey, struct spot spot, json_t *value)
{
    const struct rule *rule = spot.rule;
    const char *path = values_path(&arena, spot.level.path, rule->key);
    if (rule->type == VALUE_OBJECT && value != nullptr) {
        walk(survey, (struct spot){{rule->shape, path, value, false}, .holder = value});
    } else if (rule->type == VALUE_OBJECT && !spot.is_level_missing) {
        json_auto_t *empty = json_object();
        walk(survey, (struct spot){{rule->shape, path, nullptr, true}, empty, true, nullptr});
    }
    for (size_t i = 0; sheet_control(rule) == CONTROL_ENTRIES && i < json_array_size(value); i++) {
        json_t *entry = json_array_get(value, i);
        walk(survey, (struct spot){{rule->item->shape, values_entry(&arena, path, i), entry, false},
                                   .holder = entry});
    }
}

static void walk(struct survey *survey, struct spot spot)
{
    for (size_t i = 0; i < spot.level.shape->len; i++) {
        const struct rule *rule = spot.rule = &spot.level.shape->rules[i];
        if (spot.level.path[0] == '\0' &&
            editable_is_fixed(editable_find(survey->sheet.kind), rule->key)) {
            continue;
        }
        json_t *value = json_incref(json_object_get(spot.holder, rule->key));
        walk_inner(survey, spot, value);
        if (rule->presence == OPTIONAL &&
            (rule->type == VALUE_FLAG || rule->type == VALUE_WORD || rule->type == VALUE_INT)) {
            json_object_del(spot.holder, rule->key);
            if (is_new_case(survey, spot)) {
                check_spot(survey, spot);
            }
            arena_reset(&survey->scratch);
        }
        if (value != nullptr) {
            json_object_set_new(spot.holder, rule->key, value);
        }
    }
}

static void survey_row(struct survey *survey, const struct content_row *row)
{
    struct sections sections = sections_gather(mechanisms);
    const struct section *section = section_of_name(&sections, row->kind);
    if (section == nullptr || editable_find(section->kind) == nullptr) {
        return;
    }
    json_auto_t *object = json_loads(row->json, 0, nullptr);
    survey->sheet = (struct sheet){.arena = &survey->scratch,
                                   .store = home.world.hub.store,
                                   .station = "demo",
                                   .lang = LANG_ZH,
                                   .kind = section->kind,
                                   .shape = section->shape,
                                   .values = json_object(),
                                   .seen = object};
    walk(survey, (struct spot){sheet_top(&survey->sheet), .holder = object});
    json_decref(survey->sheet.values);
}

static void test_missing_keys(void)
{
    static const struct content_row beyond_example[] = {
        {"escalation", "a", "{\"id\":\"a\"}"},
        {"sounds", "a", "{\"id\":\"a\",\"recordings\":[{}]}"},
    };
    struct survey survey = {.tried = json_object(), .compared = json_object()};
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    CHECK_INT(content_read(mechanisms, "kiosk-config", day_of_instant(home.world.clock.wall),
                           &arena, &report, &rows, &n),
              OK);
    for (size_t i = 0; i < n + sizeof beyond_example / sizeof beyond_example[0]; i++) {
        survey_row(&survey, i < n ? &rows[i] : &beyond_example[i - n]);
    }
    printf("%zu cases; %zu keys compared\n", json_object_size(survey.tried),
           json_object_size(survey.compared));
    CHECK(json_object_size(survey.compared) > 110);
    json_decref(survey.tried);
    json_decref(survey.compared);
    arena_fini(&survey.scratch);
}

static void save(struct browser *head, const char *path, const char *typed)
{
    go(head, path);
    send_form(head, arena_printf(&arena, "do=save|%s", typed));
    /* If the editor has advice about the form, it stays open, and the form must be saved again. */
    if (strstr(head->html, "id=\"editor\"") != nullptr) {
        send_form(head, "do=save");
    }
    CHECK(is_at(head, "saved=1"));
    go(head, "/studio/demo/review");
    publish(head);
}

static void test_saving(void)
{
    char badge[BADGE_CODE_SIZE];
    struct browser head;
    begin(&head, "demo", "wang", MEMBER_HEAD, badge);
    save(&head, "/content/lendable/new", "f.name=助行器|f.line=门口|f.lent=scanned");
    check_key("lendable", "助行器", "contact", "{\"phone\": \"optional\"}");
    save(&head, "/content/lendable/new",
         "f.name=梯子|f.line=门口|f.lent=scanned|f.contact.phone=none|f.contact.name=none");
    go(&head, link_to("lendable", "edit", "梯子"));
    CHECK_STR(field(&head, "f.contact.phone"), "none");
    close_browser(&head);
}

int main(void)
{
    start_with_example();
    test_missing_keys();
    test_saving();
    stop(&home);
    arena_fini(&arena);
    return check_done();
}
