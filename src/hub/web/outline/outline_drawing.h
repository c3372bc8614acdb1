/* How the files that draw an outline share the work: hub/web/outline/parts.c draws single parts and
 * plain runs of them, and outline_layout.c arranges them. */
#ifndef HUB_WEB_OUTLINE_OUTLINE_DRAWING_H
#define HUB_WEB_OUTLINE_OUTLINE_DRAWING_H

#include "core/pages/table.h"
#include "hub/web/page_studio.h"

/* The values of a form's `part` that are no part of the page. No id begins with "-". */
#define PART_REFRESH "-refresh"
#define PART_CANCEL "-cancel"
#define PART_FILTER "-filter"

/* ---- parts.c ---- */
/* How many parts from the first on are drawn together. */
size_t parts_run(const struct studio_view *view, const struct outline_part *parts, size_t n);
void parts_put_run(struct html *html, const struct studio_view *view,
                   const struct outline_part *parts, size_t n);
const char *part_link(struct arena *arena, const struct studio_view *view,
                      const struct outline_part *part);
/* Whether the page that this part leads to is open within this one. */
bool part_is_open(const struct studio_view *view, const struct outline_part *part);
/* That page, if one of these parts has opened it. It is returned only once. */
struct markup parts_take_opened(const struct studio_view *view, const struct outline_part *parts,
                                size_t n);
struct markup part_make_tag(struct html *html, const struct outline_part *part);
/* Writes the buttons among these parts, up to the first remark. */
void parts_put_buttons(struct html *html, const struct studio_view *view,
                       const struct outline_part *parts, size_t n);
/* How many parts the row that is the first has, with its values, buttons and remarks. */
size_t parts_of_row(const struct outline_part *parts, size_t n);

/* ---- outline_table.c ---- */
/* COLUMNs and the rows that follow them. */
void table_put_list(struct html *html, const struct studio_view *view,
                    const struct outline_part *parts, size_t n);
/* The remark that is the first of these, with its buttons. */
struct markup table_make_remark(struct html *html, const struct studio_view *view,
                                const struct outline_part *parts, size_t n);
void table_put_filters(struct html *html, const struct studio_view *view,
                       const struct outline_part *parts, size_t n);
/* The tools that take ticks, and the links to other pages of the list. */
void table_put_footer(struct html *html, const struct studio_view *view,
                      const struct outline *tools);

/* ---- outline_form.c ---- */
/* `parts` are fields with their headings and what is said among them. */
void form_put(struct html *html, const struct studio_view *view, const struct outline *parts,
              const struct outline *submits);

#endif
