/* Searches the offers of the neighbouring stations. Their search index is kept as long as the
 * station's own, so `offers` is read only in the first call for a catalogue. */
#ifndef SERVICE_SEARCH_ELSEWHERE_H
#define SERVICE_SEARCH_ELSEWHERE_H

#include "core/content/catalogue/elsewhere.h"
#include "service/search/search.h"

/* Builds the search index of the neighbouring stations' offers unless it is up to date, as
 * search_prepare does for the station's own. */
bool search_prepare_elsewhere(struct search *search, const struct catalogue *catalogue,
                              const char *station, struct elsewhere offers);
/* Searches the neighbouring stations' offers like search_ask, or like search_ask_heard if
 * `is_heard`. It finds offers whatever their dates are, and also the kiosk's own functions
 * (functions.h). If there are no offers it finds nothing. */
struct search_hit *search_ask_elsewhere(struct search *search,
                                        const struct search_question *question,
                                        struct elsewhere offers, bool is_heard, struct arena *arena,
                                        size_t *n);

#endif
