/* Asks, on the review page, how to resolve edits that clash with a colleague's change. */
#include "base/str.h"
#include "core/content/diff/edit_merge.h"
#include "core/i18n/msg/studio.h"
#include "features/studio/pages.h"
#include "features/studio/review_parts.h"

/* Resolves one conflict between the draft and a colleague's change, using the enum merge_rule in
 * deed->number. Whichever side wins, the parts of the edit that do not conflict are kept. */
static void decide(struct doing *doing, const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    struct edit edit = edit_at(studio->clashes, edits_find(studio->clashes, &deed->thing));
    json_t *after = json_copy(studio->copy), *others = json_copy(studio->clashes);
    (void)edit_merge(&(struct merge){.rule = (enum merge_rule)deed->number, .is_for_editor = true},
                     after, &edit);
    review_remove_edits(others, &deed->thing);
    json_t *draft = edits_between(studio->features, studio->base, after);
    json_array_extend(draft, others);
    studio_step_to(studio, draft);
    json_decref(others);
    json_decref(after);
}

static void put_clash(struct maker *maker, size_t i)
{
    struct edit mine = edit_at(maker->studio->clashes, i);
    json_t *now = copy_get(maker->studio->copy, &mine.thing);
    bool is_gone = edit_fit(maker->studio->copy, &mine) == EDIT_IS_GONE;
    const char *who = records_find_editor(maker, &mine.thing);
    struct edit theirs = {mine.thing, mine.was, now};
    /* For a list, merge both ways to find the entries that clash, so that only those are named. */
    json_t *lost = edit_merge_value(&(struct merge){.rule = MERGE_STRICT}, &mine, now);
    json_t *won =
        edit_merge_value(&(struct merge){.rule = MERGE_PREVAIL, .is_for_editor = true}, &mine, now);
    bool is_list = json_is_array(now) && !edit_is_order(&mine) && !merge_is_same(lost, won);
    struct edit_words words =
        words_of_edit(&maker->wording, is_list ? &(struct edit){mine.thing, lost, won} : &mine);
    theirs = is_list ? (struct edit){mine.thing, won, lost} : theirs;
    bool is_whole = mine.thing.key[0] == '\0' && now != nullptr && mine.was != nullptr;
    bool is_own = !is_gone && str_equal(who, maker->studio->member.name);
    enum msg heading = is_gone ? MSG_STUDIO_CLASH_GONE : MSG_STUDIO_CLASH;
    maker_put_heading(maker, TF(maker, is_own ? MSG_STUDIO_CLASH_OWN : heading, who));
    maker_put(maker, (struct outline_part){
                         .kind = OUTLINE_CHOICE,
                         .state = is_gone ? OUTLINE_DISABLED : OUTLINE_PLAIN,
                         .id = review_name_part(maker, "mine", &mine.thing),
                         .label = T(maker, is_own ? MSG_STUDIO_THIS_DRAFT : MSG_STUDIO_MINE),
                         .line = words.what,
                         .deed = DEED(maker, .run = decide, .thing = mine.thing,
                                      .number = MERGE_PREVAIL)});
    struct outline_part other = {
        .kind = OUTLINE_CHOICE,
        .id = review_name_part(maker, "theirs", &mine.thing),
        .label = T(maker, MSG_STUDIO_LET_GO),
        .deed = DEED(maker, .run = decide, .thing = mine.thing, .number = MERGE_STRICT)};
    if (!is_gone) {
        other.label =
            is_own ? T(maker, MSG_STUDIO_OTHER_CHANGE) : TF(maker, MSG_STUDIO_THEIRS, who);
        other.line =
            is_whole ? T(maker, MSG_STUDIO_STAYS) : words_of_edit(&maker->wording, &theirs).what;
    }
    maker_put(maker, other);
    json_decref(lost);
    json_decref(won);
    json_decref(now);
}

void review_put_clashes(struct maker *maker)
{
    for (size_t i = 0; i < json_array_size(maker->studio->clashes); i++) {
        put_clash(maker, i);
    }
}
