#include "features/studio/old_details.h"

#include "features/studio/objects.h"

/* If a text becomes too long, the review says so and leads to it. */
static void replace(struct doing *doing, const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    json_t *after = json_copy(studio->copy);
    stale_replace_details(studio->base, after, studio->station, &deed->thing, doing->arena);
    (void)studio_step(studio, after, STEP_LENIENT, doing->lang);
}

/* Menus are no objects of the editor, but every editor may change their tiles. */
static bool may_change(const struct maker *maker, const struct thing *object)
{
    return thing_has_tiles(object) || thing_kind(object) == CONTENT_CHANGE
               ? maker_may(maker, object)
               : objects_may_edit_one(maker->studio, thing_kind(object), object->id);
}

void old_details_put_offers(struct maker *maker)
{
    enum { QUOTED_MAX = 120 };
    const struct studio *studio = maker->studio;
    const char *mended = NULL;
    for (const struct stale_detail *one = stale_find_details(
             studio->base, studio->copy, studio->station, studio_today(studio), maker->arena);
         one != NULL; one = one->next) {
        const struct thing *object = &one->object;
        maker_put_note(
            maker, OUTLINE_CAUTION,
            TF(maker, MSG_FACTS_OLD_DETAIL, words_brief(&maker->wording, one->text, QUOTED_MAX)),
            words_with_kind(&maker->wording, object->kind, copy_holder(studio->copy, object)));
        if (one->mended != NULL) {
            const char *quoted = words_brief(&maker->wording, one->mended, QUOTED_MAX);
            mended = mended != NULL ? FORMAT(maker, "%s · %s", mended, quoted) : quoted;
        }
        if (one->next != NULL && thing_equal(&one->next->object, object)) {
            continue;
        }
        if (mended != NULL && may_change(maker, object)) {
            maker_put(maker, (struct outline_part){
                                 .kind = OUTLINE_CHOICE,
                                 .id = FORMAT(maker, "details.%s.%s", object->kind, object->id),
                                 .label = T(maker, MSG_FACTS_REPLACE),
                                 .line = mended,
                                 .deed = DEED(maker, .run = replace, .thing = *object)});
        }
        mended = NULL;
    }
}
