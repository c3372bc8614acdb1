/* Which order slip is next, and when one that may be lost comes again. */
#include "lib/printer/orders.h"

#include "support/check.h"

static struct order *add(struct orders *orders, int64_t intent, const char *ref)
{
    struct order *order = orders_add(orders, intent);
    (void)snprintf(order->ref, sizeof order->ref, "%s", ref);
    order->slip.title = arena_strdup(&order->arena, ref);
    return order;
}

static struct order *hear(struct orders *orders, enum printer_job_state job,
                          enum printer_state state, bool is_doubtful, int64_t now_ms)
{
    struct printer_notice notice = {.kind = PRINTER_NOTICE_JOB,
                                    .state = state,
                                    .job_id = orders->jobs,
                                    .job = job,
                                    .is_doubtful = is_doubtful};
    return orders_heard(orders, &notice, now_ms);
}

static const char *next(struct orders *orders, int64_t now_ms)
{
    struct order *order = orders_next(orders, now_ms);
    return order ? order->ref : "";
}

static void test_in_turn(void)
{
    struct orders orders = {0};
    CHECK_INT(orders_deadline_ms(&orders), INT64_MAX);
    struct order *first = add(&orders, 5, "first");
    add(&orders, 0, "second");
    add(&orders, 0, "third");
    CHECK(orders_find(&orders, 5) == first && orders_find(&orders, 6) == NULL);
    /* What has no answer yet holds nobody up; one at a time is in the printer. */
    CHECK_STR(next(&orders, 10), "second");
    CHECK_STR(next(&orders, 10), "");
    CHECK_INT(orders_deadline_ms(&orders), INT64_MAX);
    CHECK(hear(&orders, PRINTER_JOB_SENDING, PRINTER_OK, false, 11) == NULL);
    struct order *out = hear(&orders, PRINTER_JOB_CONFIRMED, PRINTER_OK, false, 12);
    CHECK_STR(out->ref, "second");
    orders_drop(&orders, out);
    first->intent = 0;
    CHECK_INT(orders_deadline_ms(&orders), 0);
    CHECK_STR(next(&orders, 13), "first");
    /* Another job's news is none. */
    struct printer_notice other = {
        .kind = PRINTER_NOTICE_JOB, .job_id = orders.jobs - 1, .job = PRINTER_JOB_CONFIRMED};
    CHECK(orders_heard(&orders, &other, 14) == NULL);
    /* Another printer takes all of them. */
    orders_take_back(&orders, 0);
    CHECK_STR(next(&orders, 15), "first");
    orders_clear(&orders);
    CHECK(orders.first == NULL && orders.n == 0);
}

static void test_held(void)
{
    struct orders orders = {0};
    add(&orders, 0, "first");
    CHECK_STR(next(&orders, 0), "first");
    CHECK(!orders.is_held);
    CHECK(hear(&orders, PRINTER_JOB_WAITING, PRINTER_OUT, false, 1) == NULL);
    CHECK(orders.is_held);
    CHECK(hear(&orders, PRINTER_JOB_SENDING, PRINTER_OK, false, 2) == NULL);
    orders_drop(&orders, hear(&orders, PRINTER_JOB_CONFIRMED, PRINTER_NEAR_END, false, 3));
    CHECK(!orders.is_held && orders.n == 0);
}

static void test_again(void)
{
    enum { MINUTE_MS = 60 * 1000 };
    struct orders orders = {0};
    add(&orders, 0, "torn");
    /* The cable breaks each time: soon, then more and more seldom. */
    int64_t now_ms = 0;
    for (int i = 0; i < 12; i++) {
        CHECK_STR(next(&orders, now_ms), "torn");
        CHECK(hear(&orders, PRINTER_JOB_UNCONFIRMED, PRINTER_GONE, true, now_ms) == NULL);
        CHECK(orders.is_held);
        int64_t wait_ms = orders_deadline_ms(&orders) - now_ms;
        int64_t expected_ms = i == 0 ? 5000 : i > 6 ? 60 * MINUTE_MS : MINUTE_MS << (i - 1);
        CHECK_INT(wait_ms, expected_ms);
        now_ms += wait_ms;
    }
    /* Others do not wait for it. */
    (void)next(&orders, now_ms);
    (void)hear(&orders, PRINTER_JOB_UNCONFIRMED, PRINTER_GONE, true, now_ms);
    add(&orders, 0, "other");
    CHECK_STR(next(&orders, now_ms), "other");
    orders_clear(&orders);

    /* One that never says how it is has printed, as far as anybody can tell. */
    add(&orders, 0, "silent");
    (void)next(&orders, 0);
    CHECK(hear(&orders, PRINTER_JOB_UNCONFIRMED, PRINTER_UNKNOWN, false, 0) == orders.first);
    orders_clear(&orders);
    /* One that fell silent gets it once more. */
    add(&orders, 0, "slow");
    (void)next(&orders, 0);
    CHECK(hear(&orders, PRINTER_JOB_UNCONFIRMED, PRINTER_UNKNOWN, true, 0) == NULL);
    CHECK_STR(next(&orders, 0), "");
    CHECK_STR(next(&orders, 5000), "slow");
    CHECK(hear(&orders, PRINTER_JOB_UNCONFIRMED, PRINTER_UNKNOWN, true, 0) == orders.first);
    orders_clear(&orders);
}

static void test_full(void)
{
    struct orders orders = {0};
    for (int i = 0; i < ORDERS_MAX; i++) {
        add(&orders, 0, "one of many");
    }
    CHECK(orders_add(&orders, 0) == NULL);
    orders_clear(&orders);
}

int main(void)
{
    test_in_turn();
    test_held();
    test_again();
    test_full();
    return check_done();
}
