#include "core/migrations/migrations.h"

/* By which the measures (features/stats/indicators/measure.h) find a station's days among all
 * stations' years. The wide ones have all that is read: a station's rows lie scattered among the
 * others'. */
const char format_11_figures[] =
    "CREATE INDEX request_filed ON request(kiosk, filed_at, state, grid, kind, ticket);"
    "CREATE INDEX request_settled ON request(kiosk, closed_at, state, grid, kind, ticket,"
    " due_at, rating) WHERE closed_at IS NOT NULL;"
    "CREATE INDEX care_entry_counted ON care_entry(person, result, day, grid, undone);"
    "CREATE INDEX request_pending ON request(kiosk, filed_at) WHERE closed_at IS NULL;"
    "DROP INDEX care_entry_person;"
    "CREATE INDEX care_entry_person ON care_entry(person, day, at, turn, way, result, undone);"
    "CREATE INDEX resident_counted ON resident(station, estate, building, household, state, id, op);"
    "CREATE INDEX booking_starts ON booking(programme, starts_at, state, seats);"
    "CREATE INDEX presence_kiosk ON presence(kiosk, at, grid);"
    "CREATE INDEX loan_lent ON loan(station, lent_at, item);"
    "CREATE INDEX hand_out_station ON hand_out(station, at, item, n);"
    "CREATE INDEX posting_posted ON posting(station, posted_at);"
    "CREATE INDEX posting_ended ON posting(station, ended_at);"
    "CREATE INDEX alarm_raised ON alarm(station, raised_at);"
    "CREATE INDEX volunteer_hours_day ON volunteer_hours(volunteer, day);"
    "CREATE INDEX need_order_at ON need_order(ordered_at);";
