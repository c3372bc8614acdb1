#include "service/setup/answers.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/load/check.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/setup.h"
#include "features/escalation/on_duty.h"
#include "service/setup/tree.h"

const char *const setup_keys[SETUP_FIELDS] = {"name", "area", "address", "phone", "text_phone"};

const char *setup_find_station(struct store *store, const char *name)
{
    const struct catalogue *catalogue = store_catalogue(store);
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        if (str_equal(text_in(catalogue->stations[i].name, LANG_ZH), name)) {
            return catalogue->stations[i].id;
        }
    }
    return nullptr;
}

struct node *setup_make_keys(const struct setup_answers *answers, struct arena *arena)
{
    struct node *map = tree_make(arena, NODE_MAP);
    for (int i = 0; i < SETUP_FIELDS; i++) {
        if (answers->texts[i][0] != '\0' || i != SETUP_TEXT_PHONE) {
            /* The checker reports a problem by its node's line number, so each field gets its own
             * line number. */
            tree_set(arena, map, setup_keys[i], tree_text(arena, answers->texts[i]))->at =
                (struct place){i + 1, 1};
        }
    }
    return map;
}

/* Checks that one of the station's phone numbers can be dialled, and that `text_phone` is a mobile
 * number. The hub calls these phone numbers in an alarm, and would skip an invalid one. */
static void check_phone(struct checker *checker, const struct node *key)
{
    if (str_equal(key->key, "text_phone") && !on_duty_is_mobile(key->text)) {
        check_say(checker, key->at, MSG_SETUP_NOT_MOBILE);
    } else if (!phone_is_national(key->text)) {
        check_say(checker, key->at, MSG_SETUP_NOT_DIALLED);
    }
}

bool setup_check(struct store *store, struct setup_answers *answers, enum lang lang,
                 struct arena *arena)
{
    struct checker checker = {.features = store_mechanisms(store),
                              .sections = sections_gather(store_mechanisms(store)),
                              .arena = arena,
                              .folder = "",
                              .file = "",
                              .station = "",
                              .lang = lang,
                              .is_edit = true};
    const struct section *section = section_of_kind(&checker.sections, CONTENT_STATION);
    struct node *keys = setup_make_keys(answers, arena);
    meant_section(&checker, keys, section);
    for (const struct node *key = keys->first; key != nullptr; key = key->next) {
        const struct rule *rule = rule_find(section->shape, key->key);
        json_decref(check_value(&checker, key, rule));
        if (rule->type == VALUE_PHONE && phone_is_valid(key->text)) {
            check_phone(&checker, key);
        }
    }
    if (setup_find_station(store, answers->texts[SETUP_NAME]) != nullptr) {
        check_say(&checker, (struct place){SETUP_NAME + 1, 1}, MSG_SETUP_NAME_TAKEN);
    }
    /* Keep each field's first problem. The checker's list has the latest problem first, so earlier
     * ones overwrite later ones. */
    for (const struct note *one = checker.notes; one != nullptr; one = one->next) {
        answers->problems[one->note.line > 0 ? one->note.line - 1 : 0] = one->note.text;
    }
    return checker.notes == nullptr;
}
