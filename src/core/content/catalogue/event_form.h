/* The questions that an event asks of visitors who book it. They are stored as a request form with
 * the event's id, so that kiosk, phone and desk ask them with the same controls. Every question is
 * optional and counts as personal data, because even a choice may be about health or a child. */
#ifndef CORE_CONTENT_CATALOGUE_EVENT_FORM_H
#define CORE_CONTENT_CATALOGUE_EVENT_FORM_H

#include "core/content/catalogue/catalogue.h"

/* The field id of the free-text question that an event defines with its content key `question`. No
 * other form field can have this id. */
#define EVENT_FORM_FIRST "_answer"
enum { EVENT_FORM_QUESTIONS_MAX = 3, EVENT_FORM_TEXT_MOST = 60 };

/* Returns the form of the session's event, or NULL if it asks nothing. */
const struct request_kind *event_form_find(const struct catalogue *catalogue, const char *session);
/* Returns the labels of the form's questions as one line. */
const char *event_form_say_labels(const struct request_kind *form, enum lang lang,
                                  struct arena *arena);

#endif
