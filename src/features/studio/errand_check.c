#include "features/studio/errand_check.h"

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/say.h"
#include "features/errands/namesake.h"
#include "features/studio/pages.h"

static void confirm(struct doing *doing, const struct studio_deed *deed)
{
    const struct thing thing = {"page", deed->thing.id, "", "card"};
    json_t *after = json_copy(doing->studio->copy);
    json_auto_t *card = json_deep_copy(json_object_get(copy_holder(after, &thing), "card"));
    if (card != nullptr) {
        json_object_set_new(card, "checked", json_make_day(studio_today(doing->studio)));
        (void)copy_set(after, &thing, card);
    }
    (void)studio_step(doing->studio, after, STEP_LENIENT, doing->lang);
}

/* Marks the entry of the errand guide in deed->thing as replacing the older entry whose id is
 * deed->word. */
static void replace(struct doing *doing, const struct studio_deed *deed)
{
    json_t *after = json_copy(doing->studio->copy);
    json_auto_t *page = json_deep_copy(copy_holder(after, &deed->thing));
    json_t *card = json_object_get(page, "card");
    const json_t *old = copy_object(after, "page", deed->word);
    if (card != nullptr && old != nullptr) {
        json_t *ids = json_array();
        json_array_extend(ids, json_object_get(card, "replaces"));
        json_array_append_new(ids, json_string(deed->word));
        json_object_set_new(card, "replaces", ids);
        namesake_take_over(page, old, doing->arena);
        (void)copy_set(after, &deed->thing, page);
    }
    (void)studio_step(doing->studio, after, STEP_LENIENT, doing->lang);
}

static bool is_confirmed(const json_t *page)
{
    const json_t *card = json_object_get(page, "card");
    return errands_count_date(json_day(json_object_get(card, "checked"))) != 0;
}

static bool replaces(const json_t *page, const json_t *old)
{
    return json_place(json_object_get(json_object_get(page, "card"), "replaces"),
                      json_word(old, "id")) >= 0;
}

/* Returns the published entries of the errand guide that no other entry replaces. The caller owns
 * the list. */
static json_t *list_unreplaced(const json_t *base)
{
    json_auto_t *pages = copy_list(base, "page");
    json_auto_t *replaced = json_object();
    json_t *errands = json_array();
    for (size_t i = 0; i < json_array_size(pages); i++) {
        const json_t *card = json_object_get(json_array_get(pages, i), "card");
        const json_t *ids = json_object_get(card, "replaces");
        for (size_t k = 0; k < json_array_size(ids); k++) {
            json_object_set_new(replaced, json_string_value(json_array_get(ids, k)), json_true());
        }
    }
    for (size_t i = 0; i < json_array_size(pages); i++) {
        json_t *page = json_array_get(pages, i);
        if (json_object_get(page, "card") != nullptr &&
            json_object_get(replaced, json_word(page, "id")) == nullptr) {
            json_array_append(errands, page);
        }
    }
    return errands;
}

static bool resembles(const json_t *page, const json_t *old, struct arena *arena)
{
    return namesake_is_likely(
        namesake_simplify(json_text(json_object_get(page, "name"), LANG_ZH), arena),
        namesake_simplify(json_text(json_object_get(old, "name"), LANG_ZH), arena),
        json_text(json_object_get(old, "found_by"), LANG_ZH));
}

static bool is_same_errand(const json_t *page, const json_t *old, struct arena *arena)
{
    return str_equal(errands_identify(json_text(json_object_get(page, "name"), LANG_ZH), arena),
                     errands_identify(json_text(json_object_get(old, "name"), LANG_ZH), arena));
}

static void put_namesakes(struct maker *maker, const json_t *page, const json_t *errands)
{
    constexpr size_t ASKED_MAX = 3;
    const char *name = json_text(json_object_get(page, "name"), maker->lang);
    for (size_t i = 0, asked = 0; i < json_array_size(errands); i++) {
        const json_t *old = json_array_get(errands, i);
        const char *old_name = json_text(json_object_get(old, "name"), maker->lang);
        /* Report the replacement if it is explicit, or if the catalogue will hide the old errand
         * anyway because it is unconfirmed and has the same name (errands_link). */
        if (replaces(page, old) ||
            (is_confirmed(page) && !is_confirmed(old) && is_same_errand(page, old, maker->arena))) {
            maker_put_note(maker, OUTLINE_INFO, say(maker, MSG_NAMESAKE_REPLACED, name, old_name),
                           nullptr);
        } else if (asked < ASKED_MAX && resembles(page, old, maker->arena)) {
            asked++;
            maker_put_note(maker, OUTLINE_CAUTION, say(maker, MSG_NAMESAKE_ASK, old_name, name),
                           nullptr);
            maker_put(maker, (struct outline_part){
                                 .kind = OUTLINE_CHOICE,
                                 .id = FORMAT(maker, "replace.%s.%s", json_word(page, "id"),
                                              json_word(old, "id")),
                                 .label = say(maker, MSG_NAMESAKE_REPLACE, old_name),
                                 .line = say(maker, MSG_NAMESAKE_REPLACE_LINE),
                                 .deed = DEED(maker, .run = replace,
                                              .thing = {"page", json_word(page, "id"), "", ""},
                                              .word = json_word(old, "id"))});
        }
    }
}

void errand_check_put_offers(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    const char *last = "";
    json_auto_t *errands = nullptr;
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct thing thing = edit_at(studio->edits, i).thing;
        const json_t *page = copy_object(studio->copy, thing.kind, thing.id);
        const json_t *card = json_object_get(page, "card");
        if (card != nullptr && thing.key[0] == '\0' &&
            copy_holder(studio->base, &thing) == nullptr) {
            errands = errands != nullptr ? errands : list_unreplaced(studio->base);
            put_namesakes(maker, page, errands);
        }
        if (!str_starts(thing.key, "card") || card == nullptr || str_equal(thing.id, last) ||
            is_confirmed(page)) {
            continue;
        }
        last = thing.id;
        maker_put(maker,
                  (struct outline_part){
                      .kind = OUTLINE_CHOICE,
                      .id = FORMAT(maker, "confirm.%s", thing.id),
                      .label = say(maker, MSG_ERRAND_PAGE_CONFIRM),
                      .line = say(maker, MSG_ERRAND_PAGE_CONFIRM_LINE,
                                  json_text(json_object_get(page, "name"), maker->lang)),
                      .deed = DEED(maker, .run = confirm, .thing = {"page", thing.id, "", ""})});
    }
}
