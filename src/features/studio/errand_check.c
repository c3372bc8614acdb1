#include "features/studio/errand_check.h"

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/say.h"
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

void errand_check_put_offers(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    const char *last = "";
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct thing thing = edit_at(studio->edits, i).thing;
        const json_t *page = copy_object(studio->copy, thing.kind, thing.id);
        const json_t *card = json_object_get(page, "card");
        if (!str_starts(thing.key, "card") || card == nullptr || str_equal(thing.id, last) ||
            errands_count_date(json_day(json_object_get(card, "checked"))) != 0) {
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
