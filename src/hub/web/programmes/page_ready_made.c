/* Opens a ready-made event, service or request form as the editor's filled form. Saving the form
 * adds the whole programme. Any other programme goes to the page with its questions. */
#include <string.h>

#include "core/content/diff/shared.h"
#include "core/content/load/key_forms.h"
#include "hub/web/programmes/page.h"

/* Whether the front of the editor's form insists on an answer, or can do without one. */
static bool has_field(const struct question *question)
{
    enum content_kind kind = question->example->section->kind;
    const char *asked = kind == CONTENT_SERIES    ? "repeat repeat.dates starts where"
                        : kind == CONTENT_SERVICE ? "where"
                                                  : "";
    return !question->is_required || key_list_has(asked, node_word(question->entry, "key"));
}

/* Returns the one example that the programme asks about, or NULL if no single form will do. */
static const struct example *find_subject(const struct programme_page *page)
{
    struct questions questions = questions_list(&page->examples, page->programme, page->turn->lang);
    const struct example *subject = NULL;
    for (const struct question *one = questions.all; one < questions.all + questions.n; one++) {
        if (!has_field(one) ||
            (one->type != QUESTION_NAME && subject != NULL && one->example != subject)) {
            return NULL;
        }
        subject = one->type != QUESTION_NAME ? one->example : subject;
    }
    if (subject == NULL) {
        subject = examples_find(&page->examples, page->programme->takes->first->text, NULL);
    }
    const uint64_t kinds = KIND(SERIES) | KIND(SERVICE) | KIND(REQUEST);
    return (kinds >> subject->section->kind & 1U) != 0 && subject->own != NULL ? subject : NULL;
}

/* The page with the questions warns of a tile without room, a new home screen, and of other
 * programmes that restart. */
static bool has_side_effects(const struct programme_page *page, const struct addition *addition)
{
    bool has = json_array_size(addition->left_out) > 0 ||
               (copy_menu(page->installer.content, "resident") == NULL &&
                copy_menu(addition->content, "resident") != NULL);
    for (const struct installed *row = page->list.all; row < page->list.all + page->list.len;
         row++) {
        const json_t *record = origin_find(addition->content, page->installer.station, row->key);
        has = has || (row->is_stopped && record != row->origin);
    }
    return has;
}

static enum counter_next go_to_questions(const struct programme_page *page)
{
    return turn_go(page->turn, programme_address(page, page->key, "") + strlen(COUNTER_ROOT));
}

static enum counter_next handle_form(const struct programme_page *page, const json_t *after,
                                     const struct example *subject,
                                     enum counter_next (*handle)(const struct editor_place *))
{
    struct turn *turn = page->turn;
    struct studio *trial = objects_open_trial(page->place.sitting->studio, turn->store, after);
    const struct editor_ready_made ready_made = {
        trial, arena_printf(turn->arena, PROGRAMMES_FORM "%s", page->key),
        arena_printf(turn->arena, PROGRAMMES_FOLLOW "%s", page->key),
        text_fmt(turn->arena, turn->lang, MSG_PROGRAMMES_ADD_TITLE, page->programme->name)};
    struct editor_place place = page->place;
    place.kind = subject->section->kind;
    place.page = EDITOR_EDIT;
    place.ready_made = &ready_made;
    const char *own = place.kind == CONTENT_REQUEST
                          ? shared_find_own(after, page->installer.station, subject->own)
                          : NULL;
    place.id = own != NULL ? own : subject->own;
    place.is_found =
        objects_find(trial, place.kind, place.id, turn->lang, turn->arena, &place.entry);
    place.entry.may_retire = false;
    enum counter_next next =
        place.is_found && place.entry.may_edit ? handle(&place) : go_to_questions(page);
    studio_close(trial);
    return next;
}

enum counter_next
programme_handle_ready_made(struct turn *turn,
                            enum counter_next (*handle)(const struct editor_place *))
{
    struct programme_page page;
    struct programme_addition added;
    turn->job->uses_kept = false; /* The form's draft is discarded only once the form is saved. */
    if (!programme_enter(turn, &page)) {
        return COUNTER_ANSWERS;
    }
    page.key = turn->rest;
    page.programme = examples_find_programme(&page.examples, page.key);
    if (page.programme == NULL || page.programme->is_dropped) {
        return turn_go(turn, place_start(&page.place));
    }
    if (installed_find(page.list, page.key) != NULL) {
        return go_to_questions(&page);
    }
    if (!programme_add(&page, &added)) {
        return COUNTER_ANSWERS;
    }
    programme_fit_to_hours(&page, &added);
    const json_t *after = added.addition.content;
    const struct example *subject = find_subject(&page);
    bool is_plain =
        subject != NULL && !has_side_effects(&page, &added.addition) &&
        objects_try_batch(page.place.sitting->studio, after, turn->lang, turn->arena).n == 0;
    enum counter_next next =
        is_plain ? handle_form(&page, after, subject, handle) : go_to_questions(&page);
    programme_addition_fini(&added);
    return next;
}
