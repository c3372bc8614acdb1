/* The parts of a ticket's page, at /T/NUMBER[.TOKEN]. Its query may have:
 *
 *   date      the ticket of one date on a slip with several
 *   photo     the id of a photo, which is then sent instead of the page
 *   did       the move that was just made
 *   new       the ticket was just made on this phone
 *   wanted, missed   what that new booking did not get (hub/form/losses.h)
 *   own       a phone that staff have used is to be shown this page
 *   row       the ticket's row in the phone's own list is sent instead of the page (kept.h)
 *   left_out  how many photos of a report found no room
 *
 * Its forms have the field `move`: the kind of op, TICKET_CANCEL_ALL or TICKET_CANCEL_SOME. */
#ifndef HUB_PUBLIC_TICKET_PARTS_H
#define HUB_PUBLIC_TICKET_PARTS_H

#include "hub/public/confirm/confirm.h"
#include "hub/public/frame/page.h"
#include "hub/public/frame/photos.h"
#include "service/public/ticket.h"

#define TICKET_CANCEL_ALL "cancel_all"
/* The action that cancels the dates whose checkboxes, named "drop.TICKET", are ticked. */
#define TICKET_CANCEL_SOME "cancel_some"

struct ticket_work {
    struct public_visit visit;
    /* the ticket, read from the database again in each step of the request */
    struct public_ticket ticket;
    struct ticket_reading reading;
    bool has_photos; /* The ticket is a request whose photos this visitor may see and add. */
    /* The ticket was just created, so its warnings and its QR code come first on the page. */
    bool is_confirmation;
    const char *error; /* why the form was not carried out, or NULL */

    /* The posted form takes no action, and only reports that the visitor has seen the page's
     * news. */
    bool is_receipt;
    instant seen_at;    /* when the page with the posted form was generated */
    enum op_kind kind;  /* the op kind of the posted form's action */
    int rating;         /* the posted rating, or 0 */
    const char *words;  /* the message that the visitor posted to add to the request, or NULL */
    bool is_for_some;   /* The posted form's action is TICKET_CANCEL_SOME. */
    bool has_lost_turn; /* The page has said that the chosen time slot was no longer free. */
    struct {
        char session[CONTENT_ID_SIZE];
        int32_t seats;
        instant turn_at;
        /* the session, number of people and time slot that a posted change of the booking asks for
         */
    } wanted;
    struct confirm confirm; /* the texted-code confirmation of a corrected phone number */
    char about[TICKET_SIZE];
    struct outside_op ops[BOOKING_DATES_MAX];
    size_t ops_n;
    struct public_photos photos;
    size_t photos_stored;
};

/* forms.c: returns the path of the ticket's page, including its signed token, followed by
 * `query`. */
const char *ticket_path(const struct ticket_work *work, const char *query);
/* Returns the start of a query: "?date=TICKET&" on a slip with several dates, and otherwise "?". */
const char *ticket_date_query(const struct ticket_work *work, const char *date);
/* Opens a form with a hidden field for the booked date that it is about, so that a page that was
 * left open cannot act on the receipt's next date. `move` is the form's action, or NULL if each
 * button names its own. */
void ticket_begin_form(struct ticket_work *work, const char *move, const char *classes,
                       bool has_photos);
/* Opens a <details> element whose summary looks like a button. The caller closes it. */
void ticket_begin_ask(struct html *html, const char *id, const char *icon, enum msg label,
                      bool is_open);

/* page.c: formats a time such as "Wed 25 Nov 9:00". It never says "today", because people keep
 * screenshots of the page. */
const char *ticket_moment(const struct html *html, instant at);
/* Returns the sentence that says that `count` photos were not added. */
const char *ticket_explain_left_out(const struct html *html, int64_t count);
/* Opens a card that is folded away. The caller closes the <details>. */
void ticket_begin_fold(struct html *html, const char *icon, enum msg title, struct attributes more);
/* Returns a bit mask of those facts that the ticket's holder must know (core/domain/terms.h) which
 * this page shows. */
unsigned ticket_find_terms_shown(const struct ticket_work *work);
/* If the bit mask `news` has changes that the visitor has not been told of, adds the button and the
 * script that record that the visitor has seen them. A chat app's link preview fetches the page
 * too, so only a touch or this button counts. */
void ticket_put_seen(struct ticket_work *work, unsigned news);
enum route_next ticket_write_page(struct ticket_work *work, int status);
enum route_next ticket_send_row(struct ticket_work *work);

/* absent.c: these write the page for a validly signed link whose ticket the hub lacks, and the page
 * for an unknown ticket number. */
enum route_next ticket_write_absent(struct ticket_work *work);
enum route_next ticket_write_unknown(struct public_visit *visit);

/* progress.c: these write the cards with the ticket's description, warnings, history and dates. */
void ticket_put_description(struct ticket_work *work, const struct ticket_description *told);
void ticket_put_warnings(struct ticket_work *work);
void ticket_put_history(struct ticket_work *work, const struct ticket_description *told);
void ticket_put_dates(struct ticket_work *work);

/* actions.c: writes the forms for the actions that the ticket's holder can take. */
void ticket_put_actions(struct ticket_work *work);
bool ticket_may_cancel_date(const struct ticket_work *work, const struct slip_date *date);

/* changes.c: reads a posted change of the booking's time or number of people into the intent.
 * Returns false if the form holds no valid change. */
bool ticket_take_change(struct ticket_work *work, struct intent *intent);
void ticket_put_changes(struct ticket_work *work);
/* Returns whether the booking already has the time and number of people that the posted form asked
 * for. */
bool ticket_is_as_changed(const struct ticket_work *work);

/* names.c: reads a corrected name, or the name of a newly added child, into the intent. On a
 * mistake it sets `work->error` and returns false. */
bool ticket_take_names(struct ticket_work *work, struct intent *intent);
void ticket_put_names(struct ticket_work *work);

/* words.c: reads the message that the visitor adds to a request into the intent. On a mistake it
 * sets `work->error` and returns false. */
bool ticket_take_words(struct ticket_work *work, struct intent *intent);
void ticket_put_words(struct ticket_work *work);
/* Writes the optional text box of the form that reopens a request. */
void ticket_put_reopening_words(struct ticket_work *work);

/* renumber.c: whether the posted form corrects the phone number. */
bool ticket_is_renumbering(const struct ticket_work *work);
/* Reads the corrected phone number into the intent. Returns false if no op is to be made; the
 * caller then returns `*next`. */
bool ticket_take_number(struct ticket_work *work, struct intent *intent, enum route_next *next);
void ticket_put_number(struct ticket_work *work);

#endif
