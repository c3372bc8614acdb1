/* Lays out a description on the kiosk. A description is the list of lines and actions that
 * service/describe builds for an event, a page or other content. */
#ifndef KIOSK_LAYOUT_DESCRIBED_H
#define KIOSK_LAYOUT_DESCRIBED_H

#include "kiosk/layout/chrome.h"
#include "service/describe/description.h"

/* Returns the context for building descriptions on this canvas. Its `station` is NULL if the
 * content has no such station, and nothing can be described then. */
struct describer described_by(const struct canvas *canvas);
/* Like described_by, for a screen's `load`, using the model's arena. */
struct describer described_by_model(struct app *app);
/* Call this in a screen's `load`. It notes which of the description's pictures have reached the
 * kiosk, because only those are drawn. */
void described_load_pictures(struct app *app, const struct description *description);

/* Returns the line that represents an information page or a facility in a list. Its text does not
 * depend on whether the kiosk is online. */
struct description_line described_find_entry(const struct canvas *canvas, enum content_kind kind,
                                             const char *id);

/* Draws a whole page below chrome_begin: the actions, the hero and all lines. */
void described_show(struct canvas *canvas, struct box rest, const char *list_id,
                    const struct description *description);

/* ---- the parts, for a screen that adds controls of its own ---- */

struct page_hero described_make_hero(const struct description *description);
/* Makes a button for each of the description's actions that a kiosk can perform, and returns their
 * number. An action that leads on to the next step gets ACT_NEXT. */
size_t described_make_buttons(const struct description *description,
                              struct button out[DESCRIPTION_ACTIONS_MAX]);
/* Puts the lines that have one of these roles, in their order. */
void described_put(struct column *column, const struct description *description, unsigned roles);
/* Returns the description's fact lines, such as time and place, as an array of *n widgets in the
 * canvas's arena. */
struct fact *described_make_facts(const struct canvas *canvas,
                                  const struct description *description, size_t *n);
struct row described_make_row(const struct canvas *canvas, const struct description_line *entry);
struct banner described_make_banner(const struct description_line *state);
struct tag described_make_tag(struct description_tag tag);

#endif
