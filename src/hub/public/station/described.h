/* Lays out a description (service/describe) as a page for phones. */
#ifndef HUB_PUBLIC_STATION_DESCRIBED_H
#define HUB_PUBLIC_STATION_DESCRIBED_H

#include "hub/public/station/station.h"
#include "service/describe/description.h"

struct describer station_make_describer(const struct station_visit *page);

/* Writes a whole page: the header, all lines and the actions. */
enum route_next station_show_description(struct station_visit *page,
                                         const struct description *description);

/* ---- the parts, for a page that adds its own ---- */

void station_begin_description(struct station_visit *page, const struct description *description);
/* Writes the lines that have one of these roles, in their order. Phone numbers become links. */
void station_put_lines(struct station_visit *page, const struct description *description,
                       unsigned roles);
/* Writes a description whose lines are all facts. Lines whose role is in the bit mask `bare` show
 * no label. */
void station_put_facts(struct station_visit *page, const struct description *facts, unsigned bare);
/* Writes a button for each of the description's actions that has a URL on the phone pages. */
void station_put_actions(struct station_visit *page, const struct description *description);
/* Writes one item of a list (station_begin_rows). It is a link if its destination has a page. */
void station_put_entry(struct station_visit *page, const struct description_line *entry);
/* Returns the text with a link on each phone number. The text may be NULL. */
struct markup station_link_phones(struct html *html, const char *text);
struct markup station_make_picture(struct station_visit *page, const struct description_line *line);
/* Returns the address of the event's own photo, or else of its drawing. */
const char *station_link_cover(const struct station_visit *page, const struct event_cover *cover);
struct markup station_make_cover(struct station_visit *page, const struct event_cover *cover);
struct markup station_make_tag(struct html *html, struct description_tag tag);

/* ---- destination.c ---- */

/* Returns the URL of the phone page for the destination `to`, or NULL if there is no such page. */
const char *station_link_to(const struct station_visit *page, const struct destination *to);

#endif
