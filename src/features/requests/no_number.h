/* Finds the requests whose resident cannot be rung, for promise_words_fit_number. */
#ifndef FEATURES_REQUESTS_NO_NUMBER_H
#define FEATURES_REQUESTS_NO_NUMBER_H

/* SQL about `request r` at the hub: it has no phone number. A request whose personal data has been
 * erased does not count, because it may have had one. */
#define REQUEST_LACKS_NUMBER                                                                       \
    "(NOT EXISTS (SELECT 1 FROM envelope e"                                                        \
    " WHERE e.op = r.op AND (e.contact IS NOT NULL OR e.box IS NULL)))"

#endif
