#include "formats/migrations.h"

/* By which the measures (figures/measure.h) find a station's days among all stations' years. */
const char format_11_figures[] =
    "CREATE INDEX request_filed ON request(kiosk, filed_at);"
    "CREATE INDEX request_settled ON request(kiosk, closed_at) WHERE closed_at IS NOT NULL;"
    "CREATE INDEX request_pending ON request(kiosk, filed_at) WHERE closed_at IS NULL;"
    "CREATE INDEX booking_starts ON booking(programme, starts_at, state, seats);"
    "CREATE INDEX presence_kiosk ON presence(kiosk, at, grid);"
    "CREATE INDEX loan_lent ON loan(station, lent_at);"
    "CREATE INDEX hand_out_station ON hand_out(station, at);"
    "CREATE INDEX posting_posted ON posting(station, posted_at);"
    "CREATE INDEX posting_ended ON posting(station, ended_at);"
    "CREATE INDEX alarm_raised ON alarm(station, raised_at);"
    "CREATE INDEX volunteer_hours_day ON volunteer_hours(volunteer, day);"
    "CREATE INDEX need_order_at ON need_order(ordered_at);";
