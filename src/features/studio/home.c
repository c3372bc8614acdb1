/* Changes of tiles affect nobody's records, so they are published without the review page, and
 * apart from the rest of the draft. The editor's page is in home_page.c. */
#include "features/studio/home.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "features/studio/draft_content.h"
#include "features/studio/home_draft.h"
#include "features/studio/objects_private.h"
#include "features/studio/pages.h"

/* ---- publishing ---- */

static const char *describe_change(const struct studio *studio, enum lang lang, struct arena *arena)
{
    const json_t *edits = studio->home.edits;
    struct edit edit = edit_at(edits, 0);
    for (size_t i = 1; i < json_array_size(edits) && !edits_tell_of(edits, &edit); i++) {
        edit = edit_at(edits, i);
    }
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit other = edit_at(edits, i);
        if (other.thing.key[0] == '\0' && other.was == NULL) {
            edit = other; /* A new tile matters more than the one that made way for it. */
        }
    }
    struct wording wording = {studio->features, studio->base, lang, studio_today(studio), arena};
    const char *what = words_of_edit(&wording, &edit).what;
    return studio->home.is_of_draft && edits_count(edits) > 1
               ? text_fmt(arena, lang, MSG_STUDIO_AND_MORE, what,
                          text_number(arena, (int64_t)edits_count(edits)))
               : what;
}

static bool has_problem(struct content_problems problems, const struct content_problem *problem)
{
    for (size_t i = 0; i < problems.n; i++) {
        if (str_equal(problems.all[i].text, problem->text)) {
            return true;
        }
    }
    return false;
}

bool home_put_warnings(struct maker *maker, json_t *edits)
{
    const struct studio *own = maker->studio;
    struct studio trial = *own;
    trial.edits = edits;
    trial.copy = json_copy(own->base);
    trial.first = trial.last = 0;
    json_decref(edits_apply(trial.copy, trial.edits));
    struct content_problems after = json_equal(edits, own->edits)
                                        ? own->problems[maker->lang]
                                        : edits_check(own->features, trial.copy, trial.edits,
                                                      studio_today(own), maker->lang, maker->arena);
    struct content_problems before = after.n > 0
                                         ? edits_check(own->features, own->base, trial.edits,
                                                       studio_today(own), maker->lang, maker->arena)
                                         : after;
    bool has_error = false;
    for (size_t i = 0; i < after.n; i++) {
        if (!has_problem(before, &after.all[i])) {
            has_error = has_error || i < after.errors;
            maker_put_note(maker, i < after.errors ? OUTLINE_WRONG : OUTLINE_CAUTION,
                           after.all[i].text, NULL);
        }
    }
    trial.problems[maker->lang] = after;
    maker->studio = &trial;
    plans_put_conflicts(maker);
    maker->studio = own;
    json_decref(trial.copy);
    return has_error;
}

static void await_answer(const struct doing *doing)
{
    struct home_change *change = &doing->studio->home;
    change->is_sent = true;
    (void)str_copy(change->path, sizeof change->path, doing->next);
}

static void publish(struct doing *doing, const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    json_t *body = json_pack("{ss ss sO sb}", "station", studio->station, "by", studio->member.id,
                             "edits", studio->home.edits, "keeps_draft", 1);
    char *text = json_dumps(body, JSON_COMPACT);
    (void)deed;
    studio->sending = OP_EDIT;
    buf_puts(&studio->body, text);
    await_answer(doing);
    free(text);
    json_decref(body);
}

/* Takes over the changed copy. An error refuses the change, and a warning makes the page ask. */
static void propose_copy(struct doing *doing, const struct thing *tile, json_t *after)
{
    struct studio *studio = doing->studio;
    struct maker unseen = {.studio = studio,
                           .lang = doing->lang,
                           .arena = doing->arena,
                           .wording = {studio->features, studio->base, doing->lang,
                                       studio_today(studio), doing->arena}};
    json_decref(studio->home.edits);
    studio->home.edits = edits_between(studio->features, studio->base, after);
    json_decref(after);
    studio->home.is_of_draft = false;
    if (home_put_warnings(&unseen, studio->home.edits)) {
        studio_say(studio, OUTLINE_WRONG, unseen.parts[0].label);
        return;
    }
    doing->next = path_make(doing->arena, "home", tile, "");
    if (unseen.page.n > 0) {
        studio->home.offer = HOME_OFFERS_PUBLISH;
    } else if (json_array_size(studio->home.edits) > 0) {
        publish(doing, NULL);
    }
}

void home_propose(struct doing *doing, const struct thing *tile, json_t *after)
{
    struct home_change *change = &doing->studio->home;
    propose_copy(doing, tile, after);
    json_decref(change->first_edits);
    change->first_edits = json_incref(change->edits);
}

void home_publish_draft(struct doing *doing, const struct studio_deed *deed)
{
    struct home_change *change = &doing->studio->home;
    json_decref(change->edits);
    json_decref(change->first_edits);
    change->edits = home_list_edits(doing->studio);
    change->first_edits = json_incref(change->edits);
    change->is_of_draft = true;
    struct thing menu = thing_of_object(&doing->place.thing);
    doing->next = path_make(doing->arena, "home", &menu, "");
    publish(doing, deed);
}

/* Returns a studio whose draft is the change just published. It borrows everything from `own`. */
static struct studio view_as_draft(const struct studio *own)
{
    struct studio view = *own;
    view.edits = own->home.first_edits;
    view.copy = own->base;
    view.first = view.last = 0;
    return view;
}

static void repeat_in_season(struct doing *doing, const struct studio_deed *deed)
{
    struct studio view = view_as_draft(doing->studio);
    propose_copy(doing, &doing->place.thing, copies_carry(&view, &deed->thing));
}

/* The question follows the publication, so that it costs no click to leave a season as it is. */
static void put_season_offers(struct maker *maker)
{
    const struct studio *own = maker->studio;
    struct studio view = view_as_draft(own);
    maker->studio = &view;
    copies_put_seasons(maker, (struct studio_deed){.run = repeat_in_season});
    maker->studio = own;
}

static void take_back(struct doing *doing, const struct studio_deed *deed)
{
    records_send(doing->studio, OP_EDIT_BACK, deed->word);
    await_answer(doing);
}

/* The published edits leave the draft, and no undo brings them back into it. */
static void forget_published(struct studio *studio)
{
    json_t *rest = studio_draft(studio);
    for (size_t i = json_array_size(rest); i-- > 0;) {
        struct edit edit = edit_at(rest, i);
        if (home_has_menu(studio, &edit.thing)) {
            json_array_remove(rest, i);
        }
    }
    studio_begin_anew(studio);
    studio_step_to(studio, rest);
}

bool home_report(struct studio *studio, enum lang lang)
{
    if (studio->home.is_of_draft && studio->sending == OP_EDIT) {
        forget_published(studio);
    }
    for (size_t i = 0; i < studio->records_n; i++) {
        const struct publication *one = &studio->records[i].publication;
        if (str_equal(one->id, studio->sent) && one->left_out > 0) {
            return false;
        }
    }
    struct arena arena = {0};
    bool is_edit = studio->sending == OP_EDIT;
    studio_say(studio, OUTLINE_GOOD,
               text_fmt(&arena, lang, is_edit ? MSG_LIVE_HOME_PUBLISHED : MSG_STUDIO_UNDONE,
                        describe_change(studio, lang, &arena)));
    studio->home.offer = is_edit ? HOME_OFFERS_TAKE_BACK : HOME_OFFERS_NOTHING;
    arena_fini(&arena);
    return true;
}

/* ---- the outcome ---- */

void home_put_outcome(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    const struct thing menu = thing_of_object(&maker->place.thing);
    maker_put_news(maker);
    if (studio->home.offer == HOME_OFFERS_TAKE_BACK) {
        maker_put(maker, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .id = "back",
                             .label = T(maker, MSG_STUDIO_TAKE_BACK),
                             .is_final = true,
                             .deed = DEED(maker, .run = take_back, .word = studio->sent)});
        put_season_offers(maker);
    } else if (studio->home.offer == HOME_OFFERS_PUBLISH) {
        maker_put_note(
            maker, OUTLINE_INFO,
            TF(maker, MSG_LIVE_HOME_ASKED, describe_change(studio, maker->lang, maker->arena)),
            NULL);
        (void)home_put_warnings(maker, studio->home.edits);
        maker_put(maker, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "publish",
                                               .label = T(maker, MSG_LIVE_HOME_ANYWAY),
                                               .is_final = true,
                                               .deed = DEED(maker, .run = publish)});
        maker_put(maker, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "leave",
                                               .label = T(maker, MSG_LIVE_HOME_LEAVE),
                                               .go = path_make(maker->arena, "home", &menu, "")});
    }
}
