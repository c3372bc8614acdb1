/* The helpers shared by the staff pages about residents. */
#ifndef HUB_WEB_RESIDENTS_PARTS_H
#define HUB_WEB_RESIDENTS_PARTS_H

#include "hub/web/counter_private.h"
#include "service/staff_api/resident.h"

/* ---- parts.c ---- */

/* In the turn's arena. What is described in its `access` is recorded before the page is sent. */
struct desk *residents_make_desk(struct turn *turn);
/* `link` follows COUNTER_ROOT, and may have a query. */
struct markup residents_markup_link(struct html *html, const char *classes, const char *link,
                                    const char *label);
void residents_put_button(struct html *html, const char *classes, const char *link,
                          const char *label);
/* Empty if the number is. */
struct markup residents_markup_phone(struct html *html, const char *classes, const char *phone);
/* One tag for each class of need. */
struct markup residents_markup_classes(struct html *html, const struct person_details *details);

/* ---- the cards of a resident's page ---- */

struct resident_page {
    struct turn *turn;
    struct html html;
    struct resident resident;
    const char *path;  /* of the page, after COUNTER_ROOT */
    const char *query; /* that the links to the ledgers need */
    bool has_looked;   /* The look into the care file is on record, so its notes may be shown. */
};

/* The link to the ledgers' page at `path`/ID. */
static inline const char *resident_link_ledger(const struct resident_page *page, const char *path)
{
    return arena_printf(page->turn->arena, COUNTER_LEDGER "/%s/%s%s", path,
                        page->resident.care.file.person.id, page->query);
}

/* look.c: records the look into the care file. The browser then asks for the page again, with
 * `failed=1` if that was not stored. */
enum counter_next resident_record_look(struct resident_page *page);

/* history.c: the care file's card, and the history's. */
void resident_put_records(struct resident_page *page);
/* … the link to the page with the part of the history that its address asks for. */
const char *resident_link_here(const struct resident_page *page);

#endif
