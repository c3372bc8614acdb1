/* A kiosk without a window, on a database in memory that holds nothing but the given content. It
 * shows the pages of one object one after another. src/kiosk/preview/input.c describes the input.
 */
#ifndef KIOSK_PREVIEW_SCENE_H
#define KIOSK_PREVIEW_SCENE_H

#include <jansson.h>

#include "kiosk/app/app.h"
#include "kiosk/preview/database.h"
#include "lib/render/render.h"

enum { SCENE_PAGES_MAX = 60 };

struct scene;

/* Creates a preview scene from its JSON input. `pictures` is the text that follows the JSON: one
 * hex-encoded picture a line. The input and the renderer must outlive the scene. ERR_PARSE means
 * that the input is wrong. On any failure, `why` has a sentence for the caller. */
enum status scene_open(const json_t *input, const char *pictures, struct preview_database empty,
                       struct render *render, struct scene **out, char *why,
                       size_t why_size) MUST_CHECK;
void scene_close(struct scene *scene);
/* Whether the input has pictures that staff have supplied, or is an event, which has a cover. */
bool scene_has_pictures(const struct scene *scene);
/* The moment that is shown, which may be later than the input's. */
instant scene_moment(const struct scene *scene);

struct scene_look {
    enum lang lang;
    enum type_scale type_scale;
    bool has_short_lines; /* Each tile of the previewed menu gets a subtitle of one character. */
    /* Each tile of the previewed menu also gets a name of the usual length. */
    bool has_short_names;
};

bool scene_is_menu(const struct scene *scene);

/* Receives a page, counted from 1. It returns false if it wants no further page. */
typedef bool scene_visitor(void *ctx, int page, const struct draw_list *list);
/* Shows at most SCENE_PAGES_MAX pages. Returns false if the object has more. */
bool scene_show(struct scene *scene, struct scene_look look, scene_visitor *visit, void *ctx);

#endif
