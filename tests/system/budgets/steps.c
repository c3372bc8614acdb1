#include "system/budgets/steps.h"

#include <sqlite3.h>

#include "lib/sqlite/db.h"
#include "support/check.h"

struct steps steps_collect(struct store *store)
{
    struct steps steps = {};
    sqlite3 *handle = db_handle(store_db(store));
    for (sqlite3_stmt *one = sqlite3_next_stmt(handle, nullptr); one != nullptr;
         one = sqlite3_next_stmt(handle, one)) {
        int64_t n = sqlite3_stmt_status(one, SQLITE_STMTSTATUS_VM_STEP, 1);
        steps.all += n;
        if (n > steps.most) {
            steps.most = n;
            (void)snprintf(steps.costliest, sizeof steps.costliest, "%s", sqlite3_sql(one));
        }
    }
    return steps;
}

int64_t steps_run(struct store *store, const char *sql)
{
    sqlite3_stmt *statement = nullptr;
    int code = sqlite3_prepare_v2(db_handle(store_db(store)), sql, -1, &statement, nullptr);
    while (code == SQLITE_OK || code == SQLITE_ROW) {
        code = sqlite3_step(statement);
    }
    if (code != SQLITE_DONE) {
        check_fail("%s: %s", sqlite3_errstr(code), sql);
    }
    int64_t n =
        statement != nullptr ? sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_VM_STEP, 0) : 0;
    sqlite3_finalize(statement);
    return n;
}

bool steps_have_grown(int64_t usual, int64_t tenfold)
{
    constexpr int TIMES = 2;
    constexpr int MORE = 300;
    return tenfold > TIMES * usual + MORE;
}
