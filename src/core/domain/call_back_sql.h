/* Says which staff member must call a resident back after a bad rating, as SQL about the row
 * `request r`. */
#ifndef CORE_DOMAIN_CALL_BACK_SQL_H
#define CORE_DOMAIN_CALL_BACK_SQL_H

#define CALL_BACK_IS_OWED "r.rating <= 2 AND r.called_back = 0"
/* The staff member who must call the resident back: the one to whom the call was last passed, or
 * else the request's owner. A closed request keeps the owner who did the work, so only the call is
 * handed over. */
#define CALL_BACK_HOLDER                                                                               \
    "coalesce((SELECT given.body ->> 'to' FROM request_note noted JOIN op given ON given.n = noted.op" \
    " WHERE noted.ticket = r.ticket AND noted.at >= r.closed_at AND given.kind = 'call_back'"          \
    " AND (given.body ->> 'result') = 'passed' ORDER BY noted.op DESC LIMIT 1), r.owner)"

#endif
