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

/* ---- the released changes, each of which is published at once ---- */

void home_move(struct doing *doing, const struct thing *tile, const char *onto)
{
    json_t *after = json_copy(doing->studio->base);
    if (!tiles_place(after, tile, onto)) {
        studio_say(doing->studio, OUTLINE_CAUTION, T(doing, MSG_LIVE_HOME_BAR_STAYS));
    }
    home_propose(doing, tile, after);
}

static void move(struct doing *doing, const struct studio_deed *deed)
{
    home_move(doing, &deed->thing, deed->word);
}

static void hide(struct doing *doing, const struct studio_deed *deed)
{
    json_t *after = json_copy(doing->studio->base);
    tiles_hide(after, &deed->thing, deed->number, studio_today(doing->studio));
    home_propose(doing, &deed->thing, after);
}

static void write_name(struct doing *doing, const json_t *typed)
{
    json_t *after = json_copy(doing->studio->base), *was = copy_get(after, &doing->place.thing);
    json_t *name = objects_drop_old_english(was, was, typed);
    struct thing tile = thing_of_holder(&doing->place.thing);
    (void)copy_set(after, &doing->place.thing, name);
    json_decref(name);
    json_decref(was);
    home_propose(doing, &tile, after);
}

bool studio_make_rename(struct maker *maker)
{
    const struct thing *name = &maker->place.thing;
    struct thing tile = thing_of_holder(name);
    const json_t *json = copy_holder(maker->studio->base, &tile);
    maker->page.up = path_make(maker->arena, "home", &tile, "");
    if (maker->studio->is_at_kiosk || json == NULL || !thing_has_tiles(name) ||
        name->item[0] == '\0' || !str_equal(name->key, "name") ||
        !thing_find_key(maker->studio->features, name, &maker->key)) {
        return false;
    }
    maker->wording.copy = maker->studio->base;
    maker->page.title = TF(maker, MSG_STUDIO_KEY_OF, words_of_holder(&maker->wording, &tile),
                           content_key_label(&maker->key, maker->lang));
    maker_put_news(maker);
    values_put_input(maker, json_object_get(json, "name"));
    maker->write = write_name;
    return true;
}

static void put_former(struct maker *maker, enum msg label, struct outline_part part)
{
    part.kind = OUTLINE_TOOL;
    part.column = HOME_FORMER;
    part.label = T(maker, label);
    part.is_final = part.go == NULL;
    maker_put(maker, part);
}

void home_put_former(struct maker *maker)
{
    const struct thing tile = thing_of_holder(&maker->place.thing), menu = thing_of_object(&tile);
    const json_t *base = maker->studio->base;
    put_former(
        maker, MSG_STUDIO_MORE,
        (struct outline_part){.id = "more", .go = path_make(maker->arena, "tiles", &menu, "")});
    put_former(maker, MSG_STUDIO_NOTICES,
               (struct outline_part){.id = "notices", .go = "list/notice"});
    if (tile.item[0] == '\0' || copy_holder(base, &tile) == NULL) {
        return;
    }
    if (tiles_is_hidden(copy_holder(base, &tile), studio_today(maker->studio))) {
        put_former(maker, MSG_STUDIO_SHOW,
                   (struct outline_part){.id = "show", .deed = DEED(maker, hide, tile, NULL, 0)});
    } else {
        put_former(maker, MSG_STUDIO_HIDE,
                   (struct outline_part){.id = "hide", .deed = DEED(maker, hide, tile, NULL, -1)});
    }
    const struct thing name = {tile.kind, tile.id, tile.item, "name"};
    put_former(
        maker, MSG_STUDIO_RENAME,
        (struct outline_part){.id = "rename", .go = path_make(maker->arena, "rename", &name, "")});
    json_t *ids = tiles_list_offered(maker, base);
    int at = json_place(ids, tile.item);
    for (int to = at - 1; at >= 0 && to <= at + 1; to += 2) {
        const char *onto = to >= 0 ? json_string_value(json_array_get(ids, (size_t)to)) : NULL;
        if (onto != NULL) {
            put_former(maker, to < at ? MSG_STUDIO_EARLIER : MSG_STUDIO_LATER,
                       (struct outline_part){.id = to < at ? "earlier" : "later",
                                             .deed = DEED(maker, move, tile, onto, 0)});
        }
    }
    json_decref(ids);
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
