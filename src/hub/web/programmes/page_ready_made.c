/* Adds a programme (a ready-made bundle of content) by showing its main event, service or request
 * form prefilled in the content editor. Saving that form adds the whole programme. A programme that
 * one form cannot cover is redirected to the page that asks its setup questions. */
#include <string.h>

#include "core/content/diff/shared.h"
#include "core/i18n/msg/setup.h"
#include "hub/web/programmes/page.h"

struct subject {
    const struct example *example; /* the object to edit, or NULL if one form is not enough */
    const char *asked;             /* the keys that staff must fill in, separated by spaces */
};

/* Finds the object whose editor form stands for a whole programme (a ready-made bundle of content):
 * the object of its first setup question, or else its first object. `example` is NULL if that
 * object has no suitable form, or if a required question concerns another object. */
static struct subject find_subject(const struct programme_page *page)
{
    struct questions questions = questions_list(&page->examples, page->programme, page->turn->lang);
    const struct example *example =
        questions.n > 0 && questions.all[0].type != QUESTION_NAME
            ? questions.all[0].example
            : examples_find(&page->examples, page->programme->takes->first->text, nullptr);
    const uint64_t kinds = KIND(SERIES) | KIND(SERVICE) | KIND(REQUEST);
    bool has_form = (kinds >> example->section->kind & 1U) != 0 && example->own != nullptr;
    const char *asked = "";
    for (const struct question *one = questions.all; one < questions.all + questions.n; one++) {
        if (one->is_required) {
            has_form = has_form && one->example == example;
            asked = arena_printf(page->turn->arena, "%s %s", asked, node_word(one->entry, "key"));
        }
    }
    return (struct subject){has_form ? example : nullptr, asked};
}

static struct markup make_notices(const struct programme_page *page,
                                  const struct addition *addition)
{
    struct html html = {page->turn->arena, page->turn->store, .lang = page->turn->lang};
    programme_put_effects(page, &html, addition);
    struct markup notices = html_cut(&html, 0);
    (void)html_end(&html);
    return notices;
}

static enum counter_next go_to_questions(const struct programme_page *page)
{
    return turn_go(page->turn, programme_address(page, page->key, "") + strlen(COUNTER_ROOT));
}

static enum counter_next handle_form(const struct programme_page *page,
                                     const struct addition *addition, struct subject found,
                                     enum counter_next (*handle)(const struct editor_place *))
{
    struct turn *turn = page->turn;
    const json_t *after = addition->content;
    const struct example *subject = found.example;
    struct studio *trial = objects_open_trial(page->place.sitting->studio, turn->store, after);
    const struct editor_ready_made ready_made = {
        trial,
        arena_printf(turn->arena, PROGRAMMES_FORM "%s", page->key),
        arena_printf(turn->arena, PROGRAMMES_FOLLOW "%s", page->key),
        text_fmt(turn->arena, turn->lang, MSG_PROGRAMMES_ADD_TITLE, page->programme->name),
        found.asked,
        make_notices(page, addition)};
    struct editor_place place = page->place;
    place.kind = subject->section->kind;
    place.page = EDITOR_EDIT;
    place.ready_made = &ready_made;
    const char *own = place.kind == CONTENT_REQUEST
                          ? shared_find_own(after, page->installer.station, subject->own)
                          : nullptr;
    place.id = own != nullptr ? own : subject->own;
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
    /* Keep the form's saved draft for now. editor_take_form erases it once the form is saved. */
    turn->job->uses_kept = false;
    if (!programme_enter(turn, &page)) {
        return COUNTER_ANSWERS;
    }
    page.key = turn->rest;
    page.programme = examples_find_programme(&page.examples, page.key);
    if (page.programme == nullptr || page.programme->is_dropped) {
        return turn_go(turn, place_start(&page.place));
    }
    if (installed_find(page.list, page.key) != nullptr) {
        return go_to_questions(&page);
    }
    if (!programme_add(&page, &added)) {
        return COUNTER_ANSWERS;
    }
    programme_fit_to_hours(&page, &added);
    const json_t *after = added.addition.content;
    struct subject subject = find_subject(&page);
    bool is_plain =
        subject.example != nullptr &&
        objects_try_batch(page.place.sitting->studio, after, turn->lang, turn->arena).n == 0;
    enum counter_next next =
        is_plain ? handle_form(&page, &added.addition, subject, handle) : go_to_questions(&page);
    programme_addition_fini(&added);
    return next;
}
