/* A sensor's notice is a task for staff, but not a resident's request. This tests that whatever
 * becomes of it, no figure about requests changes, and no resident has to confirm it. */
#include "base/str.h"
#include "core/migrations/migrations.h"
#include "features/sensors/stage.h"
#include "features/stats/indicators/count.h"
#include "lib/db/db.h"
#include "service/staff_api/requests/request_list.h"
#include "support/check.h"

static const enum measure measures[] = {
    MEASURE_OPEN,    MEASURE_OVERDUE, MEASURE_UNANSWERED,      MEASURE_FILED, MEASURE_SETTLED,
    MEASURE_REFUSED, MEASURE_DUE,     MEASURE_SETTLED_IN_TIME, MEASURE_LATE,  MEASURE_DELAYED};

static void check_uncounted(struct stage *stage, const char *ticket)
{
    instant now = stage->world.clock.wall;
    struct count *count = count_begin(stage->hub, nullptr, "demo", now, &stage->arena);
    for (size_t i = 0; i < sizeof measures / sizeof measures[0]; i++) {
        const struct figure figure = {
            .id = "f", .station = "demo", .measure = measures[i], .sex = "", .share_of = ""};
        struct months month = months_around(day_of_instant(now), A_MONTH);
        CHECK_INT(count_amount(count, &figure, month, WHOLE_STATION).n, 0);
    }
    const struct request_reader reader = {
        .store = stage->hub, .member = &stage->manager.member, .arena = &stage->arena, .now = now};
    struct request_summary summary;
    CHECK(request_summary_read(&reader, ticket, &summary));
    CHECK(!summary.time.is_late && !summary.time.is_on_time);
    struct request_list list =
        request_list_find(&reader, &(struct request_filter){}, REQUEST_TAB_ALL, 0, 9);
    CHECK_INT(list.n, 1);
    CHECK_INT(list.counts[REQUEST_TAB_UNCONFIRMED].n, 0);
}

/* Drops the column request.role and runs the migration to format 56 again. That must give a stored
 * sensor notice the role that filing it gives today. */
static void migrate_again(struct stage *stage)
{
    struct db *db = store_db(stage->hub);
    db_script(db, "DROP VIEW report_request; DROP INDEX request_filed;"
                  "DROP INDEX request_settled; ALTER TABLE request DROP COLUMN role");
    db_script(db, format_56_roles);
    for (const char *const *sql = report_views; *sql != nullptr; sql++) {
        db_script(db, *sql);
    }
    CHECK_STR(select_text(stage, "SELECT role FROM report_request"), "sensor");
}

static void test_a_notice(const char *report, instant delay, enum op_kind end)
{
    struct stage stage;
    start(&stage);
    CHECK(push(&stage, report, 0));
    const char *ticket = select_text(&stage, "SELECT ticket FROM request");
    check_uncounted(&stage, ticket);
    pass(&stage, delay);
    check_uncounted(&stage, ticket);
    CHECK_INT(work(&stage.world, &stage.manager, OP_TAKE, ticket, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(&stage.world, &stage.manager, end, ticket, "seen").code, VERDICT_ACCEPTED);
    migrate_again(&stage);
    check_uncounted(&stage, ticket);
    stop(&stage);
}

int main(void)
{
    for (int i = 0; i < 8; i++) {
        test_a_notice((i & 1) != 0 ? "\"volt\":3" : "\"off\":true", (i & 2) != 0 ? 3 * HOUR : 60,
                      (i & 4) != 0 ? OP_DONE : OP_REFUSE);
    }
    return check_done();
}
