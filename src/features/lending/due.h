/* When a loan is due at a station whose door is not always open. */
#ifndef FEATURES_LENDING_DUE_H
#define FEATURES_LENDING_DUE_H

#include "core/content/catalogue/catalogue.h"
#include "features/lending/rules.h"

/* Like loan_due, but a loan that would end while the station is closed lasts until its next closing
 * time, or until the end of that day if the loan is counted in days. The catalogue may be NULL. */
instant loan_find_due(const struct catalogue *catalogue, const char *station,
                      const struct loan_term *term, instant lent_at);

#endif
