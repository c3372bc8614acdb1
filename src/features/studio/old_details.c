#include "features/studio/old_details.h"

#include "base/str.h"
#include "core/content/diff/edit_merge.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/studio.h"
#include "features/studio/objects.h"

enum { QUOTED_MAX = 120 };

/* Replaces the station's old phone number, address or hours in one object's texts. STEP_LENIENT
 * accepts the change even if a text becomes too long; the review page then reports that error. */
static void replace(struct doing *doing, const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    json_t *after = json_copy(studio->copy);
    stale_replace_details(studio->base, after, studio->station, &deed->thing, doing->arena);
    (void)studio_step(studio, after, STEP_LENIENT, doing->lang);
}

/* Returns whether the staff member may edit this content object. objects_may_edit_one does not
 * cover menus of tiles or CONTENT_CHANGE objects, so maker_may decides for those. */
static bool may_change(const struct maker *maker, const struct thing *object)
{
    return thing_has_tiles(object) || thing_kind(object) == CONTENT_CHANGE
               ? maker_may(maker, object)
               : objects_may_edit_one(maker->studio, thing_kind(object), object->id);
}

static const struct stale_detail *find_details(struct maker *maker, const json_t *copy)
{
    const struct studio *studio = maker->studio;
    return stale_find_details(studio->base, copy, studio->station, studio_today(studio),
                              maker->arena);
}

static void put_warning(struct maker *maker, const struct stale_detail *one, const char *where)
{
    maker_put_note(
        maker, OUTLINE_CAUTION,
        TF(maker, MSG_FACTS_OLD_DETAIL, words_brief(&maker->wording, one->text, QUOTED_MAX)),
        where);
}

static bool is_listed(const struct stale_detail *list, const struct stale_detail *one)
{
    while (list != NULL &&
           !(thing_equal(&list->object, &one->object) && str_equal(list->text, one->text))) {
        list = list->next;
    }
    return list != NULL;
}

/* Warns of texts in the unpublished edits `waiting` (JSON) that still have the station's old phone
 * number, address or hours, except those already in `listed`. No fix is offered, because the edits
 * belong to another draft or to a scheduled publication. */
static void put_waiting(struct maker *maker, const char *waiting, enum msg state,
                        const struct stale_detail *listed)
{
    json_t *edits = json_loads(waiting, 0, NULL), *later = json_copy(maker->studio->copy);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (thing_kind(&edit.thing) != CONTENT_STATION) {
            (void)edit_merge(&(struct merge){.rule = MERGE_STRICT}, later, &edit);
        }
    }
    for (const struct stale_detail *one = find_details(maker, later); one != NULL;
         one = one->next) {
        if (!is_listed(listed, one)) {
            put_warning(maker, one,
                        FORMAT(maker, "%s · %s",
                               words_with_kind(&maker->wording, one->object.kind,
                                               copy_holder(later, &one->object)),
                               T(maker, state)));
        }
    }
    json_decref(later);
    json_decref(edits);
}

static void put_all_waiting(struct maker *maker, const struct stale_detail *listed)
{
    const struct studio *studio = maker->studio;
    if (json_equal(copy_object(studio->base, "station", studio->station),
                   copy_object(studio->copy, "station", studio->station))) {
        return;
    }
    for (size_t i = 0; i < studio->records_n; i++) {
        const struct publication *one = &studio->records[i].publication;
        if (one->state == PUBLICATION_PLANNED && !one->is_going_back) {
            put_waiting(maker, one->edits, MSG_STUDIO_STATE_PLANNED, listed);
        }
    }
    for (const struct unpublished *one = studio->drafts; one < studio->drafts + studio->drafts_n;
         one++) {
        bool is_open = str_equal(one->member, studio->member.id) && one->key != NULL &&
                       str_equal(one->key, studio->key);
        if (one->kiosk[0] == '\0' && !is_open) {
            put_waiting(maker, one->edits, MSG_PROGRAMMES_UNPUBLISHED, listed);
        }
    }
}

void old_details_put_offers(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    const char *mended = NULL;
    const struct stale_detail *all = find_details(maker, studio->copy);
    for (const struct stale_detail *one = all; one != NULL; one = one->next) {
        const struct thing *object = &one->object;
        put_warning(
            maker, one,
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
    put_all_waiting(maker, all);
}
