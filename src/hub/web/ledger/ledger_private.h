/* Declarations shared by the files that serve ledger pages, the staff pages that features describe
 * as data. */
#ifndef HUB_WEB_LEDGER_LEDGER_PRIVATE_H
#define HUB_WEB_LEDGER_LEDGER_PRIVATE_H

#include "hub/web/counter_private.h"
#include "hub/web/ledger_address.h"

/* URL query parameters. CHECK_QUERY: the form was submitted, so its errors are shown.
 * REFRESHED_QUERY: the form was only redrawn, so no reminder of an unfinished draft is shown.
 * EXPORT_QUERY: the page is wanted as a spreadsheet. */
#define CHECK_QUERY "check=1"
#define REFRESHED_QUERY "refreshed=1"
#define EXPORT_QUERY "export=xlsx"
/* In the access log, the prefix of the path of a list that was exported. */
#define LEDGER_EXPORTED "export/"

/* ---- ledger_place.c ---- */
enum ledger_purpose { LEDGER_FOR_LIST, LEDGER_FOR_INNER, LEDGER_FOR_EXPORT };
struct ledger_page ledger_page_for(struct turn *turn, const struct ledger_address *address,
                                   enum ledger_purpose purpose);
/* Returns the URL-encoded answers of the page's form: the posted ones, or else those in its
 * draft. */
const char *ledger_answers(struct turn *turn, const struct ledger_page *page);
/* Returns the ids of the ticked rows, joined by ",". Returns "" if there are none, or they were
 * saved over a day ago. */
const char *ledger_find_ticks(struct turn *turn, const struct ledger_address *address);
/* Saves the ids of the ticked rows, and returns the name by which a URL refers to that
 * selection. */
const char *ledger_keep_ticks(struct turn *turn, const char *ids);

/* ---- ledger.c ---- */
/* A page whose form was posted, and its address. */
struct ledger_sent {
    struct ledger_address address;
    struct ledger_page page;
    bool is_inner;
};
/* Returns the link to another page, which opens within the list if the posted page was open within
 * it. */
const char *ledger_lead_on(struct turn *turn, const struct ledger_sent *sent, const char *path,
                           const char *more);
/* Responds with the posted page again, with `note` above it. */
void ledger_show_again(struct turn *turn, const struct ledger_sent *sent, enum outline_tone tone,
                       const char *note, bool shows_errors);

/* ---- ledger_take.c ---- */
/* Handles a posted form of fields, filters or ticked rows. Returns false if the request is none of
 * these. */
bool ledger_take_several(struct turn *turn, struct ledger_sent *sent, const char *id,
                         enum counter_next *next);

/* ---- ledger_deeds.c ---- */
void ledger_begin_deed(struct turn *turn, const struct ledger_sent *sent,
                       const struct ledger_deed *deed);

/* ---- ledger_export.c ---- */
enum counter_next ledger_export(struct turn *turn);
/* Starts a job that logs the export, after which the browser requests `link` again. Returns false
 * if the export is already logged. Two requests are needed because one job either changes the
 * database or writes a file. */
bool export_begin_recording(struct turn *turn, const struct access *access, const char *link);

/* If `path` is care/PAGE/ID for a resident who was merged into another as a duplicate, redirects to
 * the remaining resident's care file and returns true. It does not go to the same PAGE, because a
 * form meant for the duplicate must not open for somebody else. Returns false for any other
 * path. */
bool ledger_go_to_kept(struct turn *turn, const char *path);

struct studio_view;
/* alarm_layout.c: if the staff page is that of one alarm, writes its <main> and returns true.
 * `news` is a note about the last action, or NULL. */
bool ledger_put_alarm(struct turn *turn, struct html *html, const struct studio_view *ledger,
                      const struct outline_part *news);

#endif
