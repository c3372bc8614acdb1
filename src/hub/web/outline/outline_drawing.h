/* Declarations shared by the files that draw an outline (a page model): hub/web/outline/parts.c
 * draws single parts and plain runs of them, and outline_layout.c arranges them. */
#ifndef HUB_WEB_OUTLINE_OUTLINE_DRAWING_H
#define HUB_WEB_OUTLINE_OUTLINE_DRAWING_H

#include "core/pages/table.h"
#include "hub/web/page_studio.h"

/* Special values of the form field `part`, which normally has the id of the pressed button. No real
 * id begins with "-". */
#define PART_REFRESH "-refresh"
#define PART_CANCEL "-cancel"
#define PART_FILTER "-filter"

/* ---- parts.c ---- */
/* parts_run returns how many of the page parts, from the first on, are drawn together as one group,
 * such as a list. parts_put_run writes such a group. */
size_t parts_run(const struct studio_view *view, const struct outline_part *parts, size_t n);
void parts_put_run(struct html *html, const struct studio_view *view,
                   const struct outline_part *parts, size_t n);
const char *part_link(struct arena *arena, const struct studio_view *view,
                      const struct outline_part *part);
/* Returns whether the page to which this part links is currently open inside this page. */
bool part_is_open(const struct studio_view *view, const struct outline_part *part);
/* Returns the markup of the inner page that one of these parts has opened, or empty markup. Later
 * calls for the same inner page return empty markup. */
struct markup parts_take_opened(const struct studio_view *view, const struct outline_part *parts,
                                size_t n);
struct markup part_make_tag(struct html *html, const struct outline_part *part);
/* Writes the buttons among these parts, up to the first remark. */
void parts_put_buttons(struct html *html, const struct studio_view *view,
                       const struct outline_part *parts, size_t n);
/* Returns how many parts belong to the row at parts[0], including its values, buttons and
 * remarks. */
size_t parts_of_row(const struct outline_part *parts, size_t n);

/* ---- outline_table.c ---- */
/* Writes a table from OUTLINE_COLUMN parts and the rows that follow them. */
void table_put_list(struct html *html, const struct studio_view *view,
                    const struct outline_part *parts, size_t n);
/* Returns the markup of the remark at parts[0], with its buttons. */
struct markup table_make_remark(struct html *html, const struct studio_view *view,
                                const struct outline_part *parts, size_t n);
void table_put_filters(struct html *html, const struct studio_view *view,
                       const struct outline_part *parts, size_t n);
/* Writes the buttons that act on the ticked rows, and the links to the list's other pages. */
void table_put_footer(struct html *html, const struct studio_view *view,
                      const struct outline *tools);

/* ---- outline_form.c ---- */
/* Writes a form. `parts` are its fields, with their headings and the texts between them. */
void form_put(struct html *html, const struct studio_view *view, const struct outline *parts,
              const struct outline *submits);

#endif
