/* The helpers shared by the staff pages about residents. */
#ifndef HUB_WEB_RESIDENTS_PARTS_H
#define HUB_WEB_RESIDENTS_PARTS_H

#include "hub/web/counter_private.h"
#include "service/staff_api/resident.h"

/* ---- parts.c ---- */

/* Returns a staff API context in the request's arena. Whatever is described in its `access` is
 * logged before the page is sent. */
struct desk *residents_make_desk(struct turn *turn);
/* These return a link and write a button. `link` is the path after COUNTER_ROOT, and may have a
 * query. */
struct markup residents_markup_link(struct html *html, const char *classes, const char *link,
                                    const char *label);
void residents_put_button(struct html *html, const char *classes, const char *link,
                          const char *label);
/* Returns a phone number as markup, which is empty if the number is. */
struct markup residents_markup_phone(struct html *html, const char *classes, const char *phone);
/* Returns a tag for each category of need that the resident is in. */
struct markup residents_markup_classes(struct html *html, const struct person_details *details);

/* ---- the cards of a resident's page ---- */

struct resident_page {
    struct turn *turn;
    struct html html;
    struct resident resident;
    const char *path;  /* the page's path after COUNTER_ROOT */
    const char *query; /* the query that links to the features' staff pages need */
    bool has_looked;   /* Opening the care file has been logged, so its notes may be shown. */
};

/* Returns the link to this resident's page at COUNTER_LEDGER/`path`/RESIDENT_ID, one of the staff
 * pages that features supply. */
static inline const char *resident_link_ledger(const struct resident_page *page, const char *path)
{
    return arena_printf(page->turn->arena, COUNTER_LEDGER "/%s/%s%s", path,
                        page->resident.care.file.person.id, page->query);
}

/* look.c: logs that the care file is opened. The browser then asks for the page again, with
 * `failed=1` if that was not stored. */
enum counter_next resident_record_look(struct resident_page *page);

/* history.c: writes the card of the resident's care file, and the card of the resident's
 * history. */
void resident_put_records(struct resident_page *page);
/* history.c: returns the link to this page, with the part of the history that its address asks
 * for. */
const char *resident_link_here(const struct resident_page *page);

#endif
