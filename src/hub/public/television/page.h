/* The page of a hall's television, below the path /CODE of the television's own port:
 *
 *   /CODE[?lang=en]              the page
 *   /CODE/news?after=VERSION     its parts as JSON, which television.js puts in their places
 *   /CODE/picture/HASH           a picture that the page shows now, and no other
 *   /CODE/covers/NAME.svg        a shipped drawing, as is /CODE/scenes/NAME.svg
 *
 * hub/serve/television_port.h checks the code, and holds a request for news until there is some. */
#ifndef HUB_PUBLIC_TELEVISION_PAGE_H
#define HUB_PUBLIC_TELEVISION_PAGE_H

#include "features/television/address.h"
#include "hub/html/markup.h"
#include "hub/http/http.h"
#include "service/describe/hall.h"

#define TELEVISION_NEWS "/news"
#define TELEVISION_PICTURE "/picture/"

enum television_part {
    TELEVISION_HEAD,
    TELEVISION_EVENTS,
    TELEVISION_SHEETS, /* the posters, and the notices that have a text */
    TELEVISION_CALL,
    TELEVISION_NOTICES,
    TELEVISION_LEAVE,
    TELEVISION_PARTS,
};

/* What the television shows at one moment. It is allocated in the arena of its `html`. */
struct television_page {
    struct html html;
    const char *code;
    struct describer by;
    struct described_hall hall;
    struct markup parts[TELEVISION_PARTS];
    const char *css;
    /* a version string of the page's CSS and script; when it changes, the television reloads
     * them */
    const char *frame;
    const char *version; /* a version string that changes whenever anything on the screen does */
};

/* Builds the television's page. `html` must have its arena, store, language and time set. Returns
 * false if the content lacks the station. */
bool television_page_make(struct html html, const struct env *env,
                          const struct television_address *address, struct television_page *out);
/* Returns the HTTP response for `rest`, the part of the path after the secret code in the
 * television's URL. The response's body is allocated in the page's arena. */
struct http_answer television_page_answer(struct television_page *page, const char *rest);
/* Returns an error page with one message in both languages. */
struct http_answer television_refuse(struct arena *arena, int status, enum msg why);

/* parts.c: writes the HTML of `page->parts` from the description in `page->hall`. */
void television_lay_out(struct television_page *page);

#endif
