/* A page of the studio (features/studio/studio.h) as HTML: what only leads somewhere is a link,
 * what does something a form. */
#ifndef HUB_WEB_PAGE_STUDIO_H
#define HUB_WEB_PAGE_STUDIO_H

#include "hub/web/ledger_address.h"
#include "hub/web/sessions/sitting.h"
#include "hub/web/shell/html.h"

struct ledger_page;

/* No page of the studio: it leads to where the last form has led, once that is known. */
#define STUDIO_AFTER "after"

/* Of a ledger's page the members about the studio are not set. */
struct studio_view {
    const char *root; /* COUNTER_LEDGER; NULL: the studio's */
    struct outline outline;
    const char *path;
    const struct studio *studio;
    const struct studio_page *page;
    const char *station;
    bool names_station;            /* the member has a choice */
    const char *turn;              /* what its forms bear */
    const struct web_draft *draft; /* of the page's form; NULL: it has none */
    const char *query;             /* what a ledger's links need after their path, or NULL */
    const char *tab;               /* what a ledger's forms need of that, or NULL; and `station` */
    /* Of a ledger's page that is drawn whole; else they are zero. */
    const struct ledger_page *ledger;
    const struct ledger_address *address;
    struct markup *opened; /* the page that is open within this one, until it is written */
    const char *ticked;    /* ids joined by "," */
    const char *form_id;   /* for the next form that is begun */
    bool is_inner;         /* this is that page */
    bool is_live;          /* the browser replaces all of it but its head */
    bool shows_errors;     /* its form was sent */
    bool is_outdated;
    struct previews *previews; /* draws the home screen for `member` */
    struct preview_order *preview_order;
    const char *member;
};

/* page_studio.c */
void page_studio(struct html *html, const struct studio_view *view);
/* 返回 and the title; a </div> is to follow. */
/* `up` is NULL for a page that the navigation leads to. */
void page_put_top(struct html *html, const char *up, const char *title, const char *line);

/* parts.c: the address of a path; those that lead out of the studio are the counter's own pages. */
const char *studio_link(struct arena *arena, const char *station, const char *path);
void part_begin_form(struct html *html, const struct studio_view *view, const char *classes);
/* Writes the form's main button, and closes the form. */
void part_end_form(struct html *html, const char *icon, enum msg label);
/* Its link or button, with icon and words. */
void part_put(struct html *html, const struct studio_view *view, const struct outline_part *part,
              const char *classes);
void part_put_note(struct html *html, const struct studio_view *view,
                   const struct outline_part *part);
/* Those whose kind has its bit in `kinds`, one after the other. */
void parts_put(struct html *html, const struct studio_view *view, unsigned kinds);

/* outline_layout.c: the buttons that belong in the page's head; and all other parts, on cards. The
 * page's <main> needs the class "carded". */
void outline_put_tools(struct html *html, const struct studio_view *view);
void outline_put(struct html *html, const struct studio_view *view);

/* ledger_link with a query, which may be NULL. It is left out if the path leaves the ledgers. */
const char *ledger_link_with(struct arena *arena, const char *path, const char *query);
/* What the form of a ledger's deed bears. The page is made anew when that comes, and the same id
 * may be somebody else's row by then. */
const char *ledger_deed_mark(struct arena *arena, const struct outline_part *part);
/* The pressing reminders of the staff API's “overview”, except those that the alerts show. */
void page_warnings(struct html *html, const struct json_t *list);

/* page_tiles.c: the looks STUDIO_ARRANGE and STUDIO_PREVIEW. */
void page_arrange(struct html *html, const struct studio_view *view);
void page_preview(struct html *html, const struct studio_view *view);

#endif
