/* The pages of the front desk, and the parts of them that other pages show too. */
#ifndef HUB_WEB_FRONT_DESK_FRONT_DESK_H
#define HUB_WEB_FRONT_DESK_FRONT_DESK_H

#include "hub/web/shell/html.h"

struct json_t;
struct session;

/* Writes a label and its value in one <div>, which keeps them together. Writes nothing if the value
 * is empty. */
void page_put_fact(struct html *html, const char *label, struct markup value);
/* Writes a JSON array [[question, answer]…] with page_put_fact. */
void page_put_answers(struct html *html, const struct json_t *answers);
/* Writes an audio player for the voice note in a request's decrypted personal data, if it has
 * one. */
void page_put_recording(struct html *html, const struct json_t *person);
/* Writes the result of the staff member's last action. `matter` is the request that it was about,
 * or NULL. */
void page_outcome(struct html *html, const struct session *session, const struct json_t *matter);
/* Writes the details of the person whom the staff member opened last: name, phone number, and the
 * answers that were encrypted. */
void page_person(struct html *html, const struct session *session);
/* Writes the list of people whom staff must tell of a change, from the result of the staff API's
 * query “concerned”. */
void page_tell(struct html *html, const struct session *session, const struct json_t *answer);
/* Writes a card with the attempts to notify a booking's holder of a change, if there are any. */
void page_put_tries(struct html *html, const char *ticket);
/* After a booking is cancelled, says if somebody has moved up from that session's waiting list and
 * must now be told. */
void page_put_moved_up(struct html *html, const struct session *session, const char *station,
                       const char *booked_session);
/* Writes a button that records `result` as the outcome of a phone call to a ticket's holder. A NULL
 * `label` gives the usual one. The browser then goes to `session` in the list of sessions, or to
 * the list of people to tell if `session` is "". `to` is the value for OP_TELL's field "to", or
 * "". */
void page_put_told(struct html *html, const char *ticket, const char *result, const char *label,
                   const char *session, const char *to);
/* Writes today's attendees, or those found by `find`, each with a check-in button. `there` is the
 * data for admitting people who have not booked, or NULL. */
void page_guests(struct html *html, const struct session *session, const struct json_t *answer,
                 const char *find, const struct json_t *there, const char *station,
                 const char *added);
/* Writes the part of the attendees' page that admits people who have not booked, from the result of
 * the staff API's query “there”. */
void page_there(struct html *html, const struct json_t *answer);
/* 叫号 (calling numbers): writes the station's queues, each with a button that calls the next queue
 * number. */
void page_queues(struct html *html, const char *station, bool is_on_today);
/* Writes the visitors who are calling the desk from a kiosk. After an action the page goes to the
 * ticket `chosen`, or to 今天 (Today) for "". */
void page_calls(struct html *html, const struct json_t *calls, const char *chosen);
/* Returns the name to show for a booking in the list of attendees. */
const char *guest_say_name(struct html *html, const struct json_t *guest);
/* Returns the children's names joined by a separator, or "". */
const char *guest_name_children(struct html *html, const struct json_t *guest);
/* Returns a sentence that says which children's names the booking's holder has replaced, or NULL if
 * none. */
const char *guest_say_former(struct html *html, const struct json_t *guest);
/* Writes a card with the changes that the holder has made from a phone, if there are any. */
void page_put_phone_changes(struct html *html, const char *ticket);
/* Writes the last part of an attendee's row in the check-in list. `may_correct` adds the buttons
 * that undo a child's check-in. */
void guest_put_end(struct html *html, const struct json_t *guest, bool may_correct);
/* Writes the hint that staff can check a visitor in by scanning the receipt with their own
 * phone. */
void guest_put_scan_hint(struct html *html);
/* The staff API's results from which a receipt is shown and reprinted with its QR code. */
struct slip_answers {
    const struct json_t *guest, *slip, *held;
    /* the holder's answers to the event's questions; see page_answers.h */
    struct markup event_answers;
};
void page_slip(struct html *html, const struct session *session, const struct member *member,
               const struct slip_answers *answers, const char *ticket);
/* Writes the receipt page's forms for changing a booking's date or number of people. `held` is the
 * result of the staff API's query “held”, or NULL if there is no booking. */
void page_rebook(struct html *html, const struct json_t *held, const struct json_t *guest);
/* Writes the 签领表 (sign-off sheet for supplies) from the staff API's answer to “receipts”.
 * Returns false if there is no such sheet. */
bool page_receipts(struct html *html, const struct json_t *answer);

#endif
