/* Report views: staff's own tools and audits read them, so a column once there stays. No personal
 * data; columns hold content ids; times are station time. */
#include <stddef.h>

#include "core/domain/request_sql.h"
#include "core/migrations/migrations.h"

#define ISO(column) "replace(datetime(" column " + 28800, 'unixepoch'), ' ', 'T') || '+08:00'"
#define STATION(kiosk) "(SELECT k.station FROM kiosk k WHERE k.id = " kiosk ")"
#define OP_ID(n) "(SELECT lower(hex(i.id)) FROM op i WHERE i.n = " n ")"

/* Left to itself, the formatter moves each line that follows an ISO() under its bracket. */
/* clang-format off */
/* A field of an op's body that holds an id or a path. A view may not call the JSON functions. */
#define REST_OF_BODY(name) \
    "substr(body, instr(body, '\"" name "\":\"') + length('" name "') + 4)"
#define TEXT_FIELD(name) \
    "CASE WHEN instr(body, '\"" name "\":\"') > 0 THEN" \
    " substr(" REST_OF_BODY(name) ", 1, instr(" REST_OF_BODY(name) ", '\"') - 1) END"
#define NAMED_STATION "nullif(" TEXT_FIELD("station") ", '')"
#define AUDITED_STATION(n) "(SELECT nullif(a.station, '') FROM audit a WHERE a.op = " n ")"
/* A booking that was made at the hub has no kiosk. Its op names the station, or else its activity
 * or room does. */
#define BOOKING_STATION \
    "coalesce(" STATION("booking.kiosk") "," \
    " (SELECT " NAMED_STATION " FROM op o WHERE o.n = booking.op)," \
    " " AUDITED_STATION("booking.op") "," \
    " (SELECT min(" NAMED_STATION ") FROM content c" \
    " WHERE c.kind IN('series', 'room') AND c.id = booking.programme))"
/* An op that was made at the hub belongs to the station of its ticket, or to the one that it names.
 * It is NULL for an op that concerns no single station. */
#define OP_STATION \
    "coalesce(" STATION("op.kiosk") ", (SELECT min(" STATION("t.kiosk") ") FROM ticket t" \
    " WHERE t.number = op.ticket), " AUDITED_STATION("op.n") "," \
    " CASE WHEN kind <> 'publish' THEN " NAMED_STATION " END," \
    " (SELECT " BOOKING_STATION " FROM booking WHERE booking.ticket = op.ticket)) AS station"

static const char visitor_views[] =
    "DROP VIEW IF EXISTS report_booking;"
    "CREATE VIEW report_booking AS SELECT ticket, kiosk, programme, session,"
    " " ISO("starts_at") " AS starts_at, seats, state,"
    " " ISO("created_at") " AS created_at, " BOOKING_STATION " AS station,"
    " CASE WHEN state <> 'checked_in' THEN 0 WHEN came > 0 THEN came ELSE seats END AS came"
    " FROM booking WHERE state <> 'refused';"

    "DROP VIEW IF EXISTS report_request;"
    "CREATE VIEW report_request AS SELECT ticket, kiosk, kind AS programme, kind, grid, urgency,"
    " state, " ISO("filed_at") " AS filed_at, " ISO("due_at") " AS due_at,"
    " " ISO("closed_at") " AS closed_at, rating, " STATION("kiosk") " AS station,"
    " CASE WHEN closed_at IS NULL AND owner LIKE '% (API)' THEN"
    "  CASE state WHEN 'filed' THEN 'passed' ELSE 'accepted' END"
    " ELSE nullif(passed, '') END AS passed_on, is_referred AS referred"
    ", nullif(merged_into, '') AS merged_into, coalesce(nullif(first_kind, ''), kind) AS first_kind"
    ", CASE WHEN rating IS NULL THEN 0 WHEN is_rating_noted > 1 THEN 1 ELSE is_rating_noted END"
    " AS rating_by_staff, role"
    " FROM request r WHERE state <> 'provisional' AND " REQUEST_IS_WORK ";"

    "DROP VIEW IF EXISTS report_loan;"
    "CREATE VIEW report_loan AS SELECT ticket, kiosk, item,"
    " CASE WHEN returned_at IS NOT NULL THEN 'returned' WHEN is_lost <> 0 THEN 'lost'"
    " ELSE 'lent' END AS state, " ISO("lent_at") " AS lent_at, " ISO("due_at") " AS due_at,"
    " " ISO("returned_at") " AS returned_at, station FROM loan;"

    "DROP VIEW IF EXISTS report_hand_out;"
    "CREATE VIEW report_hand_out AS SELECT station, item, n, number, is_for_other,"
    " " ISO("at") " AS at, " OP_ID("op") " AS id FROM hand_out;"

    /* The subject is empty a day later, and where somebody had no card. */
    "DROP VIEW IF EXISTS report_presence;"
    "CREATE VIEW report_presence AS SELECT p.kind, lower(hex(e.contact)) AS subject, p.grid,"
    " p.kiosk, " ISO("p.at") " AS at, " STATION("p.kiosk") " AS station,"
    " " OP_ID("p.op") " AS id FROM presence p LEFT JOIN envelope e ON e.op = p.op"
    /* Entries of care files: who was visited is not told, and a late one has its day's beginning.
     */
    " UNION ALL SELECT c.way, '', c.grid, o.kiosk,"
    " " ISO("CASE WHEN (c.at + 28800) / 86400 = c.day THEN c.at ELSE c.day * 86400 - 28800 END")
    ", coalesce((SELECT f.station FROM care_file f WHERE f.person = c.person),"
    " " STATION("o.kiosk") "), c.id"
    " FROM care_entry c JOIN op o ON o.n = c.op WHERE c.undone = ''"
    " AND (c.result IN('seen', 'no_answer', 'phoned', 'unanswered', 'open', 'shut')"
    " OR (c.result = 'elsewhere' AND o.kind = 'care_enter'));";

static const char work_views[] =
    "DROP VIEW IF EXISTS report_op;"
    "CREATE VIEW report_op AS SELECT lower(hex(id)) AS id, kiosk, seq, kind,"
    " " ISO("judged_at") " AS at, code AS verdict, " OP_STATION " FROM op;"

    /* Calls to the desk: how long until somebody was on the way. */
    "DROP VIEW IF EXISTS report_call;"
    "CREATE VIEW report_call AS SELECT kiosk, screen, " ISO("called_at") " AS called_at,"
    " " ISO("answered_at") " AS answered_at, " ISO("closed_at") " AS closed_at,"
    " " STATION("kiosk") " AS station, lower(hex(id)) AS id FROM call;"

    /* Kind is empty of a visitor's; times are NULL until that has happened. */
    "DROP VIEW IF EXISTS report_alarm;"
    "CREATE VIEW report_alarm AS SELECT station, kind, " ISO("raised_at") " AS raised_at,"
    " " ISO("due_at") " AS due_at, " ISO("nullif(taken_at, 0)") " AS taken_at,"
    " " ISO("nullif(arrived_at, 0)") " AS arrived_at, " ISO("nullif(closed_at, 0)") " AS closed_at,"
    " result, id FROM alarm WHERE raised_at <> 0 AND ticket = '';"

    /* What was done with the help of staff (帮办); helper is a staff id. */
    "DROP VIEW IF EXISTS report_helped;"
    "CREATE VIEW report_helped AS SELECT lower(hex(id)) AS id, kiosk, kind, ticket, helper,"
    " " ISO("judged_at") " AS at, " OP_STATION
    " FROM op WHERE helper <> '' AND code <> 'refused';";

/* party is a partner's content id, or NULL for an office that staff have typed. */
static const char job_view[] =
    "DROP VIEW IF EXISTS report_job;"
    "CREATE VIEW report_job AS SELECT " OP_ID("job.op") " AS id, ticket,"
    " nullif(party, '') AS party, state, " ISO("passed_at") " AS passed_at,"
    " " ISO("nullif(accepted_at, 0)") " AS accepted_at,"
    " " ISO("nullif(finished_at, 0)") " AS finished_at,"
    " " ISO("nullif(ended_at, 0)") " AS ended_at, reminders, disputes,"
    " (SELECT k.station FROM request r JOIN kiosk k ON k.id = r.kiosk"
    " WHERE r.ticket = job.ticket) AS station FROM job;";

/* What staff were shown. subject is a ticket, a person, an offer, or the path of a page. */
static const char access_view[] =
    "DROP VIEW IF EXISTS report_access;"
    "CREATE VIEW report_access AS SELECT lower(hex(id)) AS id, kind,"
    " coalesce(" TEXT_FIELD("by") ", helper) AS staff,"
    " coalesce(ticket, " TEXT_FIELD("person") ", " TEXT_FIELD("op") ", " TEXT_FIELD("path") ")"
    " AS subject, " TEXT_FIELD("shown") " AS shown, " ISO("judged_at") " AS at,"
    " " OP_STATION " FROM op"
    " WHERE kind IN('open', 'read', 'reprint', 'care_look', 'offer_look', 'loan_look', 'job_look')"
    " AND code = 'accepted';";

/* The kiosks' daily totals. An errand can tell something about its reader, so errands are summed by
 * station and month, and listed only from USE_ERRAND_LEAST (features/kiosk_use/use.h) on. */
static const char use_view[] =
    "DROP VIEW IF EXISTS report_use;"
    "CREATE VIEW report_use AS SELECT substr(datetime(u.day * 86400, 'unixepoch'), 1, 10)"
    " AS period, u.kiosk, u.what, u.item, CAST(sum(u.n) AS INTEGER) AS n, k.station"
    " FROM use_count u JOIN kiosk k ON k.id = u.kiosk WHERE u.what <> 'errand'"
    " GROUP BY u.day, u.kiosk, u.what, u.item, k.station"
    " UNION ALL SELECT e.period, '', 'errand', e.item, CAST(sum(e.n) AS INTEGER), e.station FROM"
    " (SELECT substr(datetime(u.day * 86400, 'unixepoch'), 1, 7) AS period, u.item, u.n, k.station"
    " FROM use_count u JOIN kiosk k ON k.id = u.kiosk WHERE u.what = 'errand') AS e"
    " GROUP BY e.period, e.item, e.station HAVING sum(e.n) >= 5;";
/* clang-format on */

const char *const report_views[] = {visitor_views, work_views, job_view,
                                    access_view,   use_view,   NULL};
