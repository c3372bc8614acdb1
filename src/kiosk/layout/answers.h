/* What was answered, in words, and sent with them. */
#ifndef KIOSK_LAYOUT_ANSWERS_H
#define KIOSK_LAYOUT_ANSWERS_H

#include "kiosk/layout/canvas.h"

/* In the canvas's language; "" when nothing was answered. */
const char *answer_words(const struct canvas *canvas, const struct request_kind *kind,
                         size_t field);
/* Whether the question asks when, and one of its options only opens the next question, which asks
 * for the day. Once that is answered, the option adds nothing. */
bool answer_leads_to_day(const struct request_kind *kind, size_t index);
const char *place_words(const struct canvas *canvas, const struct draft_place *place);
/* The two roads alone, for a key among crossings. */
const char *crossing_words(const struct canvas *canvas, const struct road *road,
                           const struct landmark *landmark);
/* "138 **** 6021". */
const char *phone_masked(struct arena *arena, const char *phone);
const char *notify_words(const struct canvas *canvas, enum notify_way way);
/* Surname and form of address, or the full name. */
const char *name_words(const struct canvas *canvas);
/* Names these parts of a card, such as "name, phone". */
const char *card_part_words(const struct canvas *canvas, int parts);
const char *children_words(const struct canvas *canvas);
const char *name_words_of(const struct canvas *canvas, const struct draft_contact *contact);

/* What the draft's series or request kind asks of the visitor; never NULL for a draft begun. */
const struct contact_policy *draft_policy(const struct app *app);

/* The due time of what is sent now, with its date; NULL: none can be promised
 * (kiosk/app/promise.h). */
const char *urgency_due_words(const struct canvas *canvas, const struct urgency *urgency);
/* The same by the answers of the draft. */
const char *answers_due_words(const struct canvas *canvas, const struct request_kind *kind);
/* Returns the label of that time, for a visitor with or without a phone number. The urgency may be
 * NULL. */
const char *urgency_due_label(const struct canvas *canvas, const struct urgency *urgency,
                              bool has_number);
/* What happens by when, by the answers so far; or that nobody would learn of it. */
struct banner answers_promise(const struct canvas *canvas, const struct request_kind *kind);
void answers_send(struct app *app, struct effects *effects);

#endif
