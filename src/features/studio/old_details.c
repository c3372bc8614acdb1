#include "features/studio/old_details.h"

#include "base/str.h"
#include "core/content/diff/edit_merge.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "features/studio/objects.h"

constexpr int QUOTED_MAX = 120;

/* Returns content in which the station still has its old phone numbers, address or hours; the
 * caller owns it. If `former` is 0, that is the published content. Otherwise it is the draft with
 * the old values from entry `former` - 1 of `studio->former` put back, except values that are still
 * published. */
static json_t *make_before(const struct studio *studio, int former)
{
    if (former == 0) {
        return json_incref(studio->base);
    }
    const char *key = nullptr;
    json_t *before = json_copy(studio->copy), *value = nullptr;
    json_object_foreach(json_array_get(studio->former, (size_t)former - 1), key, value)
    {
        const struct thing detail = {"station", studio->station, "", key};
        json_auto_t *in_force = copy_get(studio->base, &detail);
        if (!json_equal(in_force, value)) {
            (void)copy_set(before, &detail, value);
        }
    }
    return before;
}

/* Replaces the station's old phone number, address or hours in one object's texts. STEP_LENIENT
 * accepts the change even if a text becomes too long; the review page then reports that error. */
static void replace(struct doing *doing, const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    json_t *after = json_copy(studio->copy);
    json_auto_t *before = make_before(studio, deed->number);
    stale_replace_details(before, after, studio->station, &deed->thing, doing->arena);
    (void)studio_step(studio, after, STEP_LENIENT, doing->lang);
}

/* Returns whether the staff member may edit this content object. objects_may_edit_one does not
 * cover menus of tiles or CONTENT_CHANGE objects. It also allows a shared form, of which the editor
 * would make the station's own version, but `replace` changes the shared one. */
static bool may_change(const struct maker *maker, const struct thing *object)
{
    return maker_may(maker, object) &&
           (thing_has_tiles(object) || thing_kind(object) == CONTENT_CHANGE ||
            objects_may_edit_one(maker->studio, thing_kind(object), object->id));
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
        say(maker, MSG_FACTS_OLD_DETAIL, words_brief(&maker->wording, one->text, QUOTED_MAX)),
        where);
}

static bool is_listed(const struct stale_detail *list, const struct stale_detail *one)
{
    while (list != nullptr &&
           !(thing_equal(&list->object, &one->object) && str_equal(list->text, one->text))) {
        list = list->next;
    }
    return list != nullptr;
}

/* Warns of texts in the unpublished edits `waiting` (JSON) that still have the station's old phone
 * number, address or hours, except those already in `listed`. No fix is offered, because the edits
 * belong to another draft or to a scheduled publication. */
static void put_waiting(struct maker *maker, const char *waiting, enum msg state,
                        const struct stale_detail *listed)
{
    json_t *edits = json_loads(waiting, 0, nullptr), *later = json_copy(maker->studio->copy);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (thing_kind(&edit.thing) != CONTENT_STATION) {
            (void)edit_merge(&(struct merge){.rule = MERGE_STRICT}, later, &edit);
        }
    }
    for (const struct stale_detail *one = find_details(maker, later); one != nullptr;
         one = one->next) {
        if (!is_listed(listed, one)) {
            put_warning(maker, one,
                        FORMAT(maker, "%s · %s",
                               words_with_kind(&maker->wording, one->object.kind,
                                               copy_holder(later, &one->object)),
                               say(maker, state)));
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
        bool is_open = str_equal(one->member, studio->member.id) && one->key != nullptr &&
                       str_equal(one->key, studio->key);
        if (one->kiosk[0] == '\0' && !is_open) {
            put_waiting(maker, one->edits, MSG_PROGRAMMES_UNPUBLISHED, listed);
        }
    }
}

/* Warns of each outdated text in `all` that is not in `known`, and offers to put the new details
 * into its object. `former` is passed on to `replace`, and selects the old details as in
 * make_before. */
static void put_offers(struct maker *maker, const struct stale_detail *all,
                       const struct stale_detail *known, int former)
{
    const struct studio *studio = maker->studio;
    const char *mended = nullptr;
    for (const struct stale_detail *one = all; one != nullptr; one = one->next) {
        const struct thing *object = &one->object;
        bool is_new = !is_listed(known, one);
        if (is_new) {
            put_warning(
                maker, one,
                words_with_kind(&maker->wording, object->kind, copy_holder(studio->copy, object)));
        }
        if (is_new && one->mended != nullptr) {
            const char *quoted = words_brief(&maker->wording, one->mended, QUOTED_MAX);
            mended = mended != nullptr ? FORMAT(maker, "%s · %s", mended, quoted) : quoted;
        }
        if (one->next != nullptr && thing_equal(&one->next->object, object)) {
            continue;
        }
        if (mended != nullptr && may_change(maker, object)) {
            const char *id = FORMAT(maker, "details.%s.%s", object->kind, object->id);
            maker_put(maker,
                      (struct outline_part){
                          .kind = OUTLINE_CHOICE,
                          .id = former > 0 ? FORMAT(maker, "%s.%d", id, former) : id,
                          .label = say(maker, MSG_FACTS_REPLACE),
                          .line = mended,
                          .deed = DEED(maker, .run = replace, .thing = *object, .number = former)});
        }
        mended = nullptr;
    }
}

/* Returns a subset of `content`: the objects that the draft edits, plus the draft's station object.
 * The caller owns the result. */
static json_t *pick_edited(const struct studio *studio, const json_t *content)
{
    char name[THING_NAME_SIZE];
    json_t *picked = json_object();
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct thing thing = edit_at(studio->edits, i).thing;
        thing_name(&thing, name);
        json_object_set(picked, name, json_object_get(content, name));
    }
    thing_name(&(struct thing){"station", studio->station, "", ""}, name);
    json_object_set(picked, name, json_object_get(studio->copy, name));
    return picked;
}

/* Warns of texts in the draft that contain one of the station's former phone numbers or addresses,
 * because a draft may be older than the publication that changed them. Published texts are left
 * out, because that publication's review page has already listed them. */
static void put_former(struct maker *maker, int former)
{
    const struct studio *studio = maker->studio;
    json_auto_t *before = make_before(studio, former);
    json_auto_t *drafted = pick_edited(studio, studio->copy);
    json_auto_t *in_force = pick_edited(studio, studio->base);
    day_number today = studio_today(studio);
    put_offers(maker, stale_find_details(before, drafted, studio->station, today, maker->arena),
               stale_find_details(before, in_force, studio->station, today, maker->arena), former);
}

void old_details_put_offers(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    const struct stale_detail *all = find_details(maker, studio->copy);
    put_offers(maker, all, nullptr, 0);
    put_all_waiting(maker, all);
    for (size_t i = 0; i < json_array_size(studio->former); i++) {
        put_former(maker, (int)i + 1);
    }
}
