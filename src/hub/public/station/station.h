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
    const struct catalogue *catalogue; /* of the current step's reader */
    const char *args[2];               /* the path after the page's word; "" past its end */
    /* The change is over and made no ticket, so the form is shown again. */
    bool is_shown_again;
    instant starts_at, ends_at; /* of the session that the form books, or 0 */
    bool asks_to_wait;          /* The form is shown again, because the party would have to wait. */
    bool takes_forms; /* Requests can be sent from these pages, without a poster's code. */
    struct confirm confirm;
    struct outside_op op;
};

/* The path of one of this station's pages. */
#define STATION_PATH(page, format, ...)                                                            \
    arena_printf((page)->visit.html.arena, STATION_PAGES_PATH "%s/" format,                        \
                 (page)->visit.station->id, __VA_ARGS__)

/* Each of these answers, or returns ROUTE_CHANGES for a form that was posted. */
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

/* Whether an object of the content with this `station` belongs on these pages. */
bool station_has(const struct station_visit *page, const char *station);
bool station_offers(const struct station_visit *page, enum station_page which);
/* Adds the styles and scripts of the station's pages to the head, and begins the page. */
void station_begin_with(struct station_visit *page, struct public_head head);
void station_begin(struct station_visit *page, const char *title, const char *subtitle);
/* The same for a page that has a form although its address names no object. */
void station_begin_form(struct station_visit *page, const char *title, const char *subtitle);
/* Adds the link to the first page and the station's phone number, and answers. */
enum route_next station_end(struct station_visit *page);
/* For an address that was shared, after its subject has left the content. */
enum route_next station_show_gone(struct station_visit *page);

/* A card with a list. The heading may be NULL. */
void station_begin_rows(struct station_visit *page, const char *heading);
void station_end_rows(struct station_visit *page);
struct station_row {
    const char *path, *icon, *title, *line; /* The icon and the line may be NULL. */
};
void station_put_row(struct station_visit *page, struct station_row row);

/* ---- forms.c ---- */

/* Finds the value of `takes_forms`. */
bool station_can_take_forms(const struct station_visit *page);
/* The path of the form. NULL: `kind` is NULL, or these pages do not offer it. */
const char *station_path_of_form(const struct station_visit *page, const struct request_kind *kind);
/* The path of the forms for reports, or NULL if these pages offer none. */
const char *station_path_of_reports(const struct station_visit *page);
/* The rows of the home page that lead to the other forms. */
void station_put_form_rows(struct station_visit *page);

/* ---- notices.c ---- */

/* The card of the home page. */
void station_put_latest_notices(struct station_visit *page);

/* ---- public_board.c ---- */

#define STATION_BOARD_WORD "board"
/* It belongs to the notices, and also has the page of a current notice with pictures. */
enum route_next station_show_public_board(struct station_visit *page);
/* Returns the address of the board, or NULL if phones get none today. */
const char *station_path_of_public_board(const struct station_visit *page);
/* Writes the way to a notice's pictures, or says where they can be seen. */
void station_put_notice_pictures(struct station_visit *page, const struct notice *notice);

/* ---- week.c ---- */

void station_put_week(struct station_visit *page);

/* ---- destination.c ---- */

/* The page about an object of the content. NULL: the content hides that page. */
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

/* The station's sessions, with the places that a phone may book. */
struct agenda_source station_make_source(const struct station_visit *page);
enum route_next station_show_coming(struct station_visit *page);
/* The next few events, for the home page. */
void station_put_next_events(struct station_visit *page);

/* ---- poster.c ---- */

#define STATION_POSTER_WORD "poster"
enum route_next station_show_poster(struct station_visit *page, const struct series *event);

/* ---- mine.c ---- */

/* Whether a phone number can lead to its bookings at this station. */
bool station_has_mine(const struct station_visit *page);
void station_put_mine_row(struct station_visit *page);

/* ---- entry.c: the form of a booking or a claim ---- */

/* The caller has set what the form is for. */
void entry_begin(struct station_visit *page, struct phone_form *form);
/* Takes a posted form. True: return `next`. False: show the page, with entry_put. */
bool entry_take(struct station_visit *page, struct phone_form *form, enum route_next *next);
/* Says why the rules refused the form, if they did. */
void entry_put_refusal(struct station_visit *page);
void entry_put(struct station_visit *page, struct phone_form *form, const char *button);

/* ---- waiting.c ---- */

/* Puts the question on the form if a date would wait and she has not agreed to that. True: it
 * has done so, and the form must be shown again. */
bool waiting_ask(struct station_visit *page, struct phone_form *form, const struct intent *intent);
/* Writes the hidden field that says whether sending the form agrees to wait. Returns the button's
 * label if the question needs its own, or else NULL. */
const char *waiting_put_answer(struct station_visit *page, const struct phone_form *form);

#endif
