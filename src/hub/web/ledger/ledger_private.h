/* What the files that answer the requests for a ledger's pages share. */
#ifndef HUB_WEB_LEDGER_LEDGER_PRIVATE_H
#define HUB_WEB_LEDGER_LEDGER_PRIVATE_H

#include "hub/web/counter_private.h"
#include "hub/web/ledger_address.h"

/* In an address: the form was sent, so its errors are shown; it was only made again, so it is not
 * called unfinished; and the page is wanted as a file. */
#define CHECK_QUERY "check=1"
#define REFRESHED_QUERY "refreshed=1"
#define EXPORT_QUERY "export=xlsx"
/* In the record of accesses, before the path of a list that was exported. */
#define LEDGER_EXPORTED "export/"

/* ---- ledger_place.c ---- */
enum ledger_purpose { LEDGER_FOR_LIST, LEDGER_FOR_INNER, LEDGER_FOR_EXPORT };
struct ledger_page ledger_page_for(struct turn *turn, const struct ledger_address *address,
                                   enum ledger_purpose purpose);
/* The answers to the page's form, as a browser sends them. */
const char *ledger_answers(struct turn *turn, const struct ledger_page *page);
/* The ids of the ticked rows, joined by ","; "": there are none, or they are over a day old. */
const char *ledger_find_ticks(struct turn *turn, const struct ledger_address *address);
/* Keeps them, and returns their name for an address. */
const char *ledger_keep_ticks(struct turn *turn, const char *ids);

/* ---- ledger.c ---- */
/* A page whose form has come, and where it is. */
struct ledger_sent {
    struct ledger_address address;
    struct ledger_page page;
    bool is_inner;
};
/* The link to another page in the same place: within the list, if the sent page is. */
const char *ledger_lead_on(struct turn *turn, const struct ledger_sent *sent, const char *path,
                           const char *more);
/* Answers with the page itself, and this note above it. */
void ledger_show_again(struct turn *turn, const struct ledger_sent *sent, enum outline_tone tone,
                       const char *note, bool shows_errors);

/* ---- ledger_take.c ---- */
/* Takes a form of fields, filters or ticks. False: the request is none of these. */
bool ledger_take_several(struct turn *turn, struct ledger_sent *sent, const char *id,
                         enum counter_next *next);

/* ---- ledger_deeds.c ---- */
void ledger_begin_deed(struct turn *turn, const struct ledger_sent *sent,
                       const struct ledger_deed *deed);

/* ---- ledger_export.c ---- */
enum counter_next ledger_export(struct turn *turn);
/* A job either changes the store or writes a file. So an export that is not on record yet is
 * recorded first, and the browser then asks for `link` again. False: it is on record. */
bool export_begin_recording(struct turn *turn, const struct access *access, const char *link);

/* Every care/PAGE/ID of a merged duplicate leads to the kept resident's file, because a form that
 * was meant for the duplicate must not open for somebody else. False: it is another path. */
bool ledger_go_to_kept(struct turn *turn, const char *path);

struct studio_view;
/* alarm_layout.c: writes the <main> of a ledger's page if that is the page of one alarm, and
 * returns whether it is. `news` may be NULL. */
bool ledger_put_alarm(struct turn *turn, struct html *html, const struct studio_view *ledger,
                      const struct outline_part *news);

#endif
