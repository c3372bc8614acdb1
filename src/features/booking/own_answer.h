/* Names the stored answer to the one extra question that an event may ask, such as about allergies.
 * The answer is optional and personal, and only the list of participants shows it.
 *
 * The booking's envelope has the question in Chinese as it was asked, and the answer if there is
 * one. A booking without the question was not asked: it came from an older kiosk, at the door, or
 * before the event had a question. */
#ifndef FEATURES_BOOKING_OWN_ANSWER_H
#define FEATURES_BOOKING_OWN_ANSWER_H

/* Members of the envelope. */
#define OWN_QUESTION_ASKED "question"
#define OWN_QUESTION_ANSWER "answer"

#endif
