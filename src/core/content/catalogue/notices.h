/* The notices that a station shows today. */
#ifndef CORE_CONTENT_CATALOGUE_NOTICES_H
#define CORE_CONTENT_CATALOGUE_NOTICES_H

#include "core/content/catalogue/catalogue.h"

/* Returns the notice at this position of today's list, or NULL after the last. Closures and this
 * week's cancellations come first, the nearest at the top, then important notices, those that end
 * by tomorrow, today's new ones, and the rest. Notices that are only posters are left out. */
const struct notice *notices_find_shown(const struct catalogue *catalogue, const char *station,
                                        day_number today, size_t position);

/* The notices that the home screen of a kiosk or a phone shows. */
struct home_notices {
    const struct notice *lead, *second; /* Each may be NULL. */
    /* True if `lead` must stay on the screen, even when other things have to give way. */
    bool is_lead_pinned;
    /* True if both notices must be shown. Otherwise a screen with little room shows only `lead`. */
    bool needs_both;
    size_t n; /* the number of all current notices */
};
struct home_notices notices_choose_for_home(const struct catalogue *catalogue, const char *station,
                                            day_number today);

/* Whether the notice is drawn as a warning. Other notices are not, even if they are important. */
bool notices_is_caution(const struct notice *notice);
/* Whether a reader of English would get this text in Chinese. */
bool notices_is_untranslated(struct text text, enum lang lang);
/* Returns the notice's body. If any of the notice is untranslated, a line that says so comes
 * first. */
const char *notices_say_body(const struct notice *notice, enum lang lang, struct arena *arena);

/* Returns a warning if the title or body mentions a day after `last`, the last day on which the
 * notice is shown. Otherwise returns NULL. */
const char *notices_warn_of_later_day(const char *title, const char *body, day_number today,
                                      day_number last, enum lang lang, struct arena *arena);
/* Returns the text with a calendar date in place of each relative day such as 明天 (tomorrow), or
 * NULL if it has no such word. */
const char *notices_write_dates(const char *text, day_number today, enum lang lang,
                                struct arena *arena);
/* Returns a text that names the day of posting, which is the notice's first day. Returns NULL for
 * closures and cancellations, which have dates of their own. */
const char *notices_say_posted(const struct notice *notice, enum lang lang, struct arena *arena);
/* Returns the notice's title as it is shown everywhere. A cancellation names its session, and a
 * coming closure its days. After the first day, any other title ends with the day of posting. */
const char *notices_say_title(const struct catalogue *catalogue, const struct notice *notice,
                              instant now, enum lang lang, struct arena *arena);

#endif
