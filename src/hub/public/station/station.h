/* The station on a resident's phone. routes.c finds the page for an address:
 *
 *   /S/STATION                          home.c
 *   /S/STATION/notices                  notices.c
 *   /S/STATION/board[/NOTICE[/N]]       public_board.c; N counts the notice's pictures from 1
 *   /S/STATION/services[?q=WORDS]       services.c, and below it KIND/ID
 *   /S/STATION/services/errands[/ID]    guide.c; ID is the lead of the chosen topic
 *   /S/STATION/activities[?day=DATE]    coming.c
 *   /S/STATION/activities/ID            activities.c; ID is an event or a session
 *   /S/STATION/activities/EVENT/poster  poster.c
 *   /S/STATION/walls/WALL[/POSTING]     walls.c
 *   /S/STATION/mine                     mine.c
 *   /S/STATION/picture/HASH             pictures.c, as are covers/NAME.svg and scenes/NAME.svg
 *   /S/STATION/code/MARK                hub/public/confirm/confirm.h
 *
 * This header is private to the folder. */
#ifndef HUB_PUBLIC_STATION_STATION_H
#define HUB_PUBLIC_STATION_STATION_H

#include "hub/html/drawings.h"
#include "hub/public/confirm/confirm.h"
#include "hub/public/form/crisis.h"
#include "hub/public/form/form.h"
#include "hub/public/frame/page.h"
#include "service/public/station_pages.h"
#include "service/staff_api/agenda.h"

struct station_visit {
    struct public_visit visit;
    /* the catalogue of the reader thread that runs the current step */
    const struct catalogue *catalogue;
    /* the path segments after the page's name; "" past the path's end */
    const char *args[2];
    /* The submitted form made no ticket, so it is shown again. */
    bool is_shown_again;
    instant starts_at, ends_at; /* the times of the session that the form books, or 0 */
    /* The form is shown again to ask whether the visitor accepts being put on the waiting list. */
    bool asks_to_wait;
    /* Requests can be sent from these pages, without scanning a poster's QR code. */
    bool takes_forms;
    struct confirm confirm;
    struct outside_op op;
};

/* The path of one of this station's pages. */
#define STATION_PATH(page, format, ...)                                                            \
    arena_printf((page)->visit.html.arena, STATION_PAGES_PATH "%s/" format,                        \
                 (page)->visit.station->id, __VA_ARGS__)

/* Each of these handles one of the station's phone pages. It sets the response, or returns
 * ROUTE_CHANGES if a posted form needs a write. */
enum route_next station_show_home(struct station_visit *page);
enum route_next station_show_picture(struct station_visit *page);
enum route_next station_show_drawing(struct station_visit *page,
                                     const struct counter_file *drawing);
enum route_next station_show_notices(struct station_visit *page);
enum route_next station_show_services(struct station_visit *page);
enum route_next station_show_activities(struct station_visit *page);
enum route_next station_show_walls(struct station_visit *page);
enum route_next station_show_mine(struct station_visit *page);

/* ---- parts.c ---- */

/* Returns whether a content object whose `station` field has this value belongs on the current
 * station's pages. */
bool station_has(const struct station_visit *page, const char *station);
bool station_offers(const struct station_visit *page, enum station_page which);
/* Adds the styles and scripts of the station's pages to the head, and begins the page. */
void station_begin_with(struct station_visit *page, struct public_head head);
void station_begin(struct station_visit *page, const char *title, const char *subtitle);
/* Like station_begin, for a page that contains a form although its URL names no content object. */
void station_begin_form(struct station_visit *page, const char *title, const char *subtitle);
/* Writes the link to the home page and the station's phone number, and sets the page as the
 * response. */
enum route_next station_end(struct station_visit *page);
/* Shows the page for a shared link whose subject has since been removed from the content. */
enum route_next station_show_gone(struct station_visit *page);

/* Begin and end a card that holds a list of rows. `heading` may be NULL. */
void station_begin_rows(struct station_visit *page, const char *heading);
void station_end_rows(struct station_visit *page);
struct station_row {
    const char *path, *icon, *title, *line; /* `line` is a subtitle. It and the icon may be NULL. */
};
void station_put_row(struct station_visit *page, struct station_row row);

/* ---- forms.c ---- */

/* Returns whether requests can be sent from these pages, which is the value for `takes_forms`. */
bool station_can_take_forms(const struct station_visit *page);
/* Returns the path of this request form, or NULL if `kind` is NULL or these pages do not offer
 * it. */
const char *station_path_of_form(const struct station_visit *page, const struct request_kind *kind);
/* The path of the forms for reports, or NULL if these pages offer none. */
const char *station_path_of_reports(const struct station_visit *page);
/* Writes the home page's rows that link to the forms that are not reports. */
void station_put_form_rows(struct station_visit *page);

/* ---- notices.c ---- */

/* Writes the home page's card with the latest notices. */
void station_put_latest_notices(struct station_visit *page);

/* ---- public_board.c ---- */

#define STATION_BOARD_WORD "board"
/* Shows the public notice board, which counts as part of the notices pages. It also serves the page
 * of a current notice with pictures. */
enum route_next station_show_public_board(struct station_visit *page);
/* Returns the path of the public notice board's page, or NULL if phones are not shown one today. */
const char *station_path_of_public_board(const struct station_visit *page);
/* Writes a link to the notice's pictures, or says where they can be seen. */
void station_put_notice_pictures(struct station_visit *page, const struct notice *notice);

/* ---- week.c ---- */

void station_put_week(struct station_visit *page);

/* ---- destination.c ---- */

/* Returns the path of the page about an object of the content, or NULL if the content hides that
 * page. */
const char *station_path_of(const struct station_visit *page, enum content_kind kind,
                            const char *id);

/* ---- services.c ---- */

void station_put_search_form(struct station_visit *page, const char *typed);

/* ---- guide.c ---- */

void station_put_emergency_calls(struct station_visit *page);
/* The row that leads to the errand guide, if the station has errands. */
void station_put_errands_row(struct station_visit *page);
enum route_next station_show_errands(struct station_visit *page);

/* ---- coming.c ---- */

/* Returns the source from which agenda_load reads the station's sessions, counting the places that
 * a phone may book. */
struct agenda_source station_make_source(const struct station_visit *page);
enum route_next station_show_coming(struct station_visit *page);
/* Writes the next few events on the station's home page. */
void station_put_next_events(struct station_visit *page);

/* ---- poster.c ---- */

#define STATION_POSTER_WORD "poster"
enum route_next station_show_poster(struct station_visit *page, const struct series *event);

/* ---- mine.c ---- */

/* Returns whether this station lets a visitor look up bookings by phone number. */
bool station_has_mine(const struct station_visit *page);
void station_put_mine_row(struct station_visit *page);

/* ---- entry.c: the form of a booking or a claim ---- */

/* Prepares the form. The caller must already have set which booking or claim it is for. */
void entry_begin(struct station_visit *page, struct phone_form *form);
/* Handles a posted form. If the result is true, the caller returns `next`. Otherwise it shows the
 * page, using entry_put. */
bool entry_take(struct station_visit *page, struct phone_form *form, enum route_next *next);
/* Writes why the booking or claim was refused, if it was. */
void entry_put_refusal(struct station_visit *page);
void entry_put(struct station_visit *page, struct phone_form *form, const char *button);

/* ---- waiting.c ---- */

/* If a chosen date has too few places and the visitor has not yet agreed to wait, adds the question
 * whether to join the waiting list to the form. Returns true if it did, and the form must then be
 * shown again. */
bool waiting_ask(struct station_visit *page, struct phone_form *form, const struct intent *intent);
/* Writes the hidden field that says whether sending the form accepts the waiting list. Returns a
 * label for the send button if that question needs one, or else NULL. */
const char *waiting_put_answer(struct station_visit *page, const struct phone_form *form);

#endif
