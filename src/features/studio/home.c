/* Publishes changes to the tiles of the kiosk's home screen. These changes affect no bookings or
 * requests, so the home screen editor (home_page.c) publishes them directly, without the review
 * page that other content changes go through. */
#include "features/studio/home.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "features/studio/objects_private.h"
#include "features/studio/old_details.h"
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
        if (other.thing.key[0] == '\0' && other.was == nullptr) {
            /* This edit adds a tile. The description prefers it to the other edits, such as the
             * removal of a tile that made room for the new one. */
            edit = other;
        }
    }
    struct wording wording = {studio->features, studio->base, lang, studio_today(studio), arena};
    const char *what = words_of_edit(&wording, &edit).what;
    return edits_count(edits) > 1 ? text_fmt(arena, lang, MSG_STUDIO_AND_MORE, what,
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

bool home_put_warnings(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    struct content_problems after = studio->problems[maker->lang];
    struct content_problems before =
        after.n > 0 ? edits_check(studio->features, studio->base, studio->edits,
                                  studio_today(studio), maker->lang, maker->arena)
                    : after;
    bool has_error = false;
    for (size_t i = 0; i < after.n; i++) {
        if (!has_problem(before, &after.all[i])) {
            has_error = has_error || i < after.errors;
            maker_put_note(maker, i < after.errors ? OUTLINE_WRONG : OUTLINE_CAUTION,
                           after.all[i].text, nullptr);
        }
    }
    plans_put_conflicts(maker);
    old_details_put_offers(maker);
    return has_error;
}

static void await_answer(const struct doing *doing)
{
    struct home_change *change = &doing->studio->home;
    change->is_sent = true;
    (void)str_copy(change->path, sizeof change->path, doing->next);
}

static void publish(struct doing *doing)
{
    struct studio *studio = doing->studio;
    json_decref(studio->home.edits);
    studio->home.edits = json_incref(studio->edits);
    if (objects_publish(studio, doing->lang).body != nullptr) {
        await_answer(doing);
    } else {
        doing->next = STUDIO_REVIEW;
    }
}

static void publish_step(struct doing *doing)
{
    struct studio *studio = doing->studio;
    const struct studio_world world = studio->back->world;
    struct maker unseen = {.studio = studio,
                           .lang = doing->lang,
                           .arena = doing->arena,
                           .wording = {studio->features, studio->copy, doing->lang,
                                       studio_today(studio), doing->arena}};
    (void)home_put_warnings(&unseen);
    if (unseen.page.n == 0 && studio_has_one_step(studio) && json_array_size(studio->edits) > 0) {
        studio_follow(studio, &world);
        publish(doing);
    }
}

static void note_first_edits(struct studio *studio)
{
    json_decref(studio->home.first_edits);
    studio->home.first_edits = json_incref(studio->edits);
}

void home_publish_unless_warned(struct doing *doing)
{
    note_first_edits(doing->studio);
    publish_step(doing);
}

void home_publish_draft(struct doing *doing, [[maybe_unused]] const struct studio_deed *deed)
{
    struct thing menu = thing_of_object(&doing->place.thing);
    note_first_edits(doing->studio);
    doing->next = path_make(doing->arena, "home", &menu, "");
    publish(doing);
}

/* Returns a shallow copy of the editor's state in which the change just published appears as the
 * unpublished draft, so that code which reads drafts can read that change. The copy owns
 * nothing. */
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
    if (studio_step(doing->studio, copies_carry(&view, &deed->thing), STEP_STRICT, doing->lang)) {
        publish_step(doing);
    }
}

/* Writes buttons that repeat the change just published on the seasonal versions of the home screen.
 * They are shown after publishing, so that staff who do not want this can simply ignore them. */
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

bool home_report(struct studio *studio, enum lang lang)
{
    for (size_t i = 0; i < studio->records_n; i++) {
        const struct publication *one = &studio->records[i].publication;
        if (str_equal(one->id, studio->sent) && one->left_out > 0) {
            return false;
        }
    }
    SCOPED_ARENA arena = {};
    bool is_edit = studio->sending == OP_EDIT;
    studio_say(studio, OUTLINE_GOOD,
               text_fmt(&arena, lang, is_edit ? MSG_LIVE_HOME_PUBLISHED : MSG_STUDIO_UNDONE,
                        describe_change(studio, lang, &arena)));
    studio->home.offers_take_back = is_edit;
    return true;
}

/* ---- showing the result of the last action, with a button to undo it ---- */

void home_put_outcome(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    maker_put_news(maker);
    if (studio->home.offers_take_back) {
        maker_put(maker, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .id = "back",
                             .label = say(maker, MSG_STUDIO_TAKE_BACK),
                             .is_final = true,
                             .deed = DEED(maker, .run = take_back, .word = studio->sent)});
        put_season_offers(maker);
    }
}
