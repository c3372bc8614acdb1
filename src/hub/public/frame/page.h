/* Writes a page for a resident's phone. Between public_page_begin and public_page_end, write into
 * `visit->html` with hub/html/markup.h, hub/html/components.h and the
 * classes of frame.css. A page is one response: its styles, icons and script are inside it.
 *
 * The build turns each file NAME.css or NAME.js below src/hub/public into `public_NAME_css` or
 * `public_NAME_js`, which "hub/public/files.h" declares. */
#ifndef HUB_PUBLIC_FRAME_PAGE_H
#define HUB_PUBLIC_FRAME_PAGE_H

#include "core/crypto/ticket.h"
#include "hub/html/components.h"
#include "hub/public/frame/visit.h"

struct public_head {
    const char *title;
    const char *subtitle;        /* text below the title, or NULL */
    struct markup subtitle_html; /* the subtitle as markup */
    const char *icon;            /* beside the title, or NULL */
    struct markup picture;       /* shown above the title, as wide as the page */
    struct markup tag;           /* follows the title */
    const char *home;            /* the path that the station's name leads to, or NULL */
    const char *css;             /* further styles, or NULL */
    const char *script; /* runs at the page's end, or NULL; the page must work without it */
    bool is_docked;     /* The page has a .dock at the bottom. */
    /* This is the station's home page: the station's name is the heading, the subtitle is below it,
     * and the picture is a drawn scene. */
    bool is_front;
    /* If set, Back and Forward do not show the page again once the visitor has cleared the phone's
     * saved data (history.js). Every page that sets `home` behaves like this too. */
    bool is_personal;
};

/* The top bar of a page's header, with the station's name, its logo and the language link. */
struct public_banner {
    const char *name, *icon;
    /* URLs of the home page and of this page in the other language; either may be NULL */
    const char *home, *other_language;
    const char *classes; /* CSS classes of the header, or NULL */
    /* If set, the page sends no referrer, and its Content-Security-Policy allows no images. */
    bool is_sealed;
    const char *logo;           /* the logo's address, or NULL to show the icon */
    const char *colours;        /* CSS that sets the colour theme, or NULL */
    struct markup first_script; /* a whole <script> element, which runs before the body is parsed */
};

#define PUBLIC_PICTURE_WORD "picture"
/* Returns the address of the logo, a poster or an event's photo of `visit->station`, or NULL for a
 * NULL photo. */
const char *public_picture_link(const struct public_visit *visit, const struct photo *photo);

/* Returns the address of a shipped drawing (hub/html/drawings.h). */
const char *public_drawing_link(const struct public_visit *visit, const char *folder,
                                const char *name);

/* Writes the start of a page up to its content, for a page without a `struct public_visit`. The
 * caller closes <main>. */
void public_frame_begin(struct html *html, const struct public_head *head,
                        const struct public_banner *banner);
/* Writes the page's header, with `visit->station` and a link to the other language, and opens a
 * .stack element. */
void public_page_begin(struct public_visit *visit, const struct public_head *head);
/* Finishes the page, sets it as the HTTP response, and returns ROUTE_ANSWERS. */
enum route_next public_page_end(struct public_visit *visit, int status);

/* Returns the relative URL that leads from this page to `path`, such as "/T/123" or "/S/a?day=2#b",
 * in the page's language. It is not escaped for HTML. */
const char *public_link(const struct public_visit *visit, const char *path);
/* Returns this page's path and query, without the parameters for the language and for a sent
 * form. */
const char *public_own_path(const struct public_visit *visit);
/* Opens a form that is posted to the path, with a new nonce. The caller closes it. */
void public_put_form(struct public_visit *visit, const char *path, const char *classes,
                     bool has_photos);
/* Opens the form of a page that makes a ticket. The form keeps its nonce when it comes back with a
 * mistake, and when the visitor returns to it with Back, so that the same answers make one ticket
 * (service/public/attempt.h). */
void public_put_entry_form(struct public_visit *visit, const char *classes, bool has_photos);
/* Appends JavaScript to the page's script. Call it after public_page_begin. */
void public_add_script(struct public_visit *visit, const char *script);
/* Returns the path of the home page of `visit->station`, or NULL if there is none. */
const char *public_find_home(const struct public_visit *visit);
/* Writes a row that links to the station's home page. */
void public_put_home(struct public_visit *visit);
/* The card that says whether somebody is at `visit->station` now, with its phone and address. */
void public_put_contact(struct public_visit *visit);
/* Returns a button that dials the number shown by public_put_contact, or empty markup if the
 * station has none. */
struct markup public_make_call_button(struct public_visit *visit);
/* For a week after the hub was restored from a backup, writes a notice with the period in which
 * requests and bookings may have been lost. */
void public_put_loss(struct public_visit *visit);

/* Redirects to the path with status 303. */
enum route_next public_redirect(struct public_visit *visit, const char *path);
/* Returns the path of a ticket's page, including a token that the hub signs and every kiosk
 * accepts. With "?new=1" appended, the page confirms that the ticket was just created. */
const char *public_ticket_path(const struct public_visit *visit, const char *number,
                               enum ticket_kind kind, enum verdict_code verdict);

/* ---- short message pages (notice.c); all set the answer and return ROUTE_ANSWERS ---- */

enum public_notice {
    NOTICE_NOT_FOUND,
    NOTICE_OFF,
    NOTICE_CROSS_SITE,
    NOTICE_BAD_FORM,
    NOTICE_USED_UP,
    /* After a POST, these three offer to send the same form again. */
    NOTICE_BUSY,
    NOTICE_NOT_STORED,
    NOTICE_UNRECORDED,
};
enum route_next public_notice(struct public_visit *visit, enum public_notice notice);
/* Writes a form with one button, which posts the URL-encoded `fields` to this page's URL again. */
void public_put_resend(struct html *html, const char *fields, const char *label);
enum route_next public_notice_too_large(struct public_visit *visit);
enum route_next public_notice_too_often(struct public_visit *visit, int wait_s);
enum route_next public_notice_with(struct public_visit *visit, int status, enum msg title,
                                   enum msg hint);

#endif
