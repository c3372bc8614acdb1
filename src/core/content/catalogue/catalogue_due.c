/* The due time of a request, for the rule and for the screens that foretell it. */
#include "core/content/catalogue/catalogue.h"

instant catalogue_due(const struct catalogue *catalogue, const struct station *station,
                      const struct term *term, instant filed_at)
{
    instant due_at = term_due(term, &catalogue->calendar, &station->desk, filed_at);
    const struct series *meeting =
        term->before[0] != '\0' ? catalogue_find_series(catalogue, term->before) : NULL;
    if (meeting == NULL) {
        return due_at;
    }
    /* A change may have moved a date of the series to an earlier or a later day. */
    enum { MOVED_DAYS_MAX = 62 };
    day_number today = day_of_instant(filed_at), last = day_of_instant(due_at) + MOVED_DAYS_MAX;
    for (day_number day = today - MOVED_DAYS_MAX; day <= last; day++) {
        char id[CONTENT_ID_SIZE];
        struct session_plan plan;
        session_id_make(meeting->id, day, -1, id);
        if (catalogue_find_session(catalogue, id, &plan) && !plan.is_withdrawn &&
            day_of_instant(plan.starts_at) > today && plan.starts_at < due_at) {
            due_at = plan.starts_at;
        }
    }
    return due_at;
}
