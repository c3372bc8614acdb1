/* Staff cannot promise a call to a resident who has given them no phone number. */
#ifndef FEATURES_REQUESTS_NO_NUMBER_H
#define FEATURES_REQUESTS_NO_NUMBER_H

/* SQL about `request r` at the hub: staff filed it for somebody, and it has no phone number. A
 * request whose personal data has been erased does not count, because it may have had one. */
#define REQUEST_LACKS_NUMBER                                                                       \
    "(EXISTS (SELECT 1 FROM op noted WHERE noted.n = r.op"                                         \
    " AND (noted.body ->> 'helper') IS NOT NULL) AND NOT EXISTS (SELECT 1 FROM envelope e"         \
    " WHERE e.op = r.op AND (e.contact IS NOT NULL OR e.box IS NULL)))"

#endif
