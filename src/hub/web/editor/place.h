/* The station, kind and object that an address of the editor names (hub/web/editor/editor.h). */
#ifndef HUB_WEB_EDITOR_PLACE_H
#define HUB_WEB_EDITOR_PLACE_H

#include "features/studio/objects.h"
#include "hub/web/studio/editing.h"

enum editor_page { EDITOR_LIST, EDITOR_NEW, EDITOR_COPY, EDITOR_EDIT, EDITOR_RETIRE };

/* The placeholder id in the editor's URL for creating an errand page (a guide to an official
 * procedure). No object can have this id. */
#define EDITOR_NEW_ERRAND "_errand"

/* The prefix of the placeholder id in the editor's URL for creating the request form that a
 * service's button opens. The service's id follows it. */
#define EDITOR_NEW_FOR_SERVICE "_for-"

/* Describes the form of an object in a ready-made programme. The draft gets the object only when
 * the form is saved, together with the programme's other objects. */
struct editor_ready_made {
    const struct studio *trial; /* a temporary studio whose draft has the programme's objects */
    const char *path, *follow;  /* the form's address and that of its preview, after COUNTER_ROOT */
    const char *title;
    const char *asked;     /* the keys that the station must fill in, with spaces between them */
    struct markup notices; /* notes on what else the programme changes */
};

struct editor_place {
    struct turn *turn;
    struct sitting *sitting;
    enum content_kind kind;
    enum editor_page page;
    const char *id; /* the id of the edited object; "" for a list or a new object */
    bool is_found;  /* whether the draft has an object with this id */
    struct object_entry entry;
    /* NULL unless the object is part of a ready-made programme */
    const struct editor_ready_made *ready_made;
};

/* ---- place.c ---- */
/* Returns the station whose content the request is about, or "". */
const char *place_find_station(const struct turn *turn);
/* Opens the station's content for editing. If the staff member may not edit it, sets an error
 * response and returns false. */
bool place_enter(struct turn *turn, struct editor_place *out);
/* Like place_enter, but without opening the draft that belongs to the request's address
 * (features/studio/drafts.h). */
bool place_enter_station(struct turn *turn, struct editor_place *out);
/* These return paths relative to COUNTER_ROOT: place_start that of the editor's start page, and
 * place_link that of `page` for the object `id`. */
const char *place_start(const struct editor_place *place);
const char *place_page_word(enum editor_page page);
const char *place_link(const struct editor_place *place, enum editor_page page, const char *id);
/* Like place_link, with COUNTER_ROOT in front. */
const char *place_address(const struct editor_place *place, enum editor_page page, const char *id);
/* Returns the full address of an object's form, for a page outside the editor. */
const char *place_edit_address(struct arena *arena, const char *station, enum content_kind kind,
                               const char *id);
const char *place_review_link(const struct editor_place *place);
/* Returns the name of the kind as a heading. */
const char *place_kind_title(const struct editor_place *place);
const char *place_say_new(const struct editor_place *place, enum lang lang);
/* Opens the page's head, with a way back to `up` unless that is NULL. The caller closes the div. */
void place_begin_head(const struct editor_place *place, struct html *html, const char *up,
                      const char *up_label, const char *title);
/* Records that the posted form has changed the content draft, and redirects to the review page if
 * `is_to_review`, or else to the list of objects. */
enum counter_next place_go_on(const struct editor_place *place, bool is_to_review);
/* Like place_go_on, but redirects to the page at `link`, where further edits join the same
 * draft. */
enum counter_next place_continue_at(const struct editor_place *place, const char *link);
/* Like place_go_on, for a page that has already shown the change. The change is published at once,
 * unless the review has a warning other than the `known` ones. */
enum counter_next place_publish(const struct editor_place *place, struct object_sentences known);

/* ---- address.c ---- */
/* Opens the content draft that belongs to the object that `place` names, and sets `place->is_found`
 * and `place->entry`. */
void editor_open_object(struct editor_place *place);

/* ---- page_lists.c, page_form.c, page_form_save.c and page_retire.c ---- */
/* Writes the reminder of a draft that is not published yet. */
void editor_put_unpublished(const struct editor_place *place, struct html *html);
/* Writes the station's name, address and phone, for a member who may change them. */
void editor_put_station(const struct editor_place *place, struct html *html);
/* Returns the object's own icon, or else that of its kind. */
const char *editor_find_icon(enum content_kind kind, const json_t *object);
/* Returns the id of the station's own form that replaces this shared one, or NULL. */
const char *editor_find_replacement(const struct editor_place *place, const char *id);
const char *editor_summarise(const struct html *html, const json_t *object);
enum counter_next editor_show_list(const struct editor_place *place);
enum counter_next editor_show_form(const struct editor_place *place);
enum counter_next editor_take_form(const struct editor_place *place);
enum counter_next editor_follow_form(const struct editor_place *place);
enum counter_next editor_show_retire(const struct editor_place *place);
enum counter_next editor_take_retire(const struct editor_place *place);

/* ---- event_list.c ---- */
struct markup editor_format_cover(const struct editor_place *place, struct html *html,
                                  const json_t *event);
/* Lists the station's events that were taken down, each with a button that brings it back. */
void editor_put_taken_down(const struct editor_place *place, struct html *html);

/* ---- notices.c ---- */
/* The value of the field "do" that publishes a notice at once. */
#define EDITOR_POST "post"
void editor_put_notices(const struct editor_place *place, struct html *html);

/* Returns the page, without COUNTER_ROOT, to which the posted form wants to go after saving, or
 * NULL. */
const char *place_find_onward(const struct editor_place *place);

#endif
