/* Decides who may read and handle a complaint about staff. A complaint about staff is for managers
 * alone, and one about the station's manager is for another manager of all stations, if there is
 * one.
 *
 * A request is such a complaint by the ids of its answers: one is `complaint`, and none is
 * `terminal`, the kiosk. With `head` it is about the manager. Every release has stored these ids,
 * so the rule needs no key in the content, and outlasts changes to the form and to the request's
 * kind.
 *
 * A station's manager is each manager who works only there. A station without one is run by the
 * hub's first manager. */
#ifndef CORE_STAFF_COMPLAINT_H
#define CORE_STAFF_COMPLAINT_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/member.h"
#include "core/i18n/text.h"
#include "core/store/store.h"

bool complaint_is_offered(const struct request_kind *form);
bool complaint_is_about_staff(struct store *store, const char *ticket);
/* Whether the request is a complaint that this member must neither read nor handle. */
bool complaint_bars(struct store *store, const struct member *member, const char *ticket);
/* Returns a sentence on who reads a complaint at this station, or NULL if the form takes no
 * complaints. */
const char *complaint_say_readers(struct store *store, const struct request_kind *form,
                                  const char *station, enum lang lang, struct arena *arena);

#endif
