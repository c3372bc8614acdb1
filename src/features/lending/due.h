/* When a loan is due at a station whose door is not always open. */
#ifndef FEATURES_LENDING_DUE_H
#define FEATURES_LENDING_DUE_H

#include "core/content/catalogue/catalogue.h"
#include "features/lending/rules.h"

/* As loan_due, but a loan that would end while the door is shut lasts until the door next closes,
 * or until the end of that day if it counts in days. The catalogue may be NULL. */
instant loan_find_due(const struct catalogue *catalogue, const char *station,
                      const struct loan_term *term, instant lent_at);

#endif
