/* Tests the rate limits on guessing a television's secret address. */
#include <stdlib.h>

#include "hub/serve/television_gate.h"
#include "support/check.h"

static const struct television_address addresses[] = {{.station = "east", .code = "111111111111"},
                                                      {.station = "west", .code = "222222222222"}};
static const char wrong[] = "333333333333";

/* Tries the secret code in a television's URL. Returns the name of its station, "unknown", or
 * "wait" if the rate limit refuses the try. */
static const char *try_code(struct television_gate *gate, uint64_t client, const char *code,
                            int64_t now_ms)
{
    int64_t wait_ms = 0;
    const struct television_address *found = television_gate_admit(
        gate, addresses, 2,
        (struct television_try){.code = code, .client = client, .now_ms = now_ms}, &wait_ms);
    if (found != nullptr) {
        return found->station;
    }
    return wait_ms > 0 ? "wait" : "unknown";
}

static void test_one_client(struct television_gate *gate)
{
    CHECK_STR(try_code(gate, 1, addresses[0].code, 0), "east");
    for (int i = 0; i < 10; i++) {
        CHECK_STR(try_code(gate, 1, wrong, 0), "unknown");
    }
    CHECK_STR(try_code(gate, 1, wrong, 0), "wait");
    /* A client that knows one station's television code gets no extra guesses at another
     * station's. */
    CHECK_STR(try_code(gate, 1, addresses[1].code, 0), "wait");
    CHECK_STR(try_code(gate, 1, addresses[0].code, 0), "east");
    CHECK_STR(try_code(gate, 2, addresses[1].code, 0), "west");
    CHECK_STR(try_code(gate, 1, addresses[1].code, 10000), "west");
}

/* Ten new clients a second guess a television's code for an hour. That must not lock out the real
 * television. */
static void test_many_clients(struct television_gate *gate)
{
    int answered = 0;
    CHECK_STR(try_code(gate, 1, addresses[0].code, 0), "east");
    for (int i = 0; i < 36000; i++) {
        answered += try_code(gate, 2 + (uint64_t)i, wrong, 100 * (int64_t)i)[0] == 'u';
        CHECK_STR(try_code(gate, 1, addresses[0].code, 100 * (int64_t)i), "east");
    }
    CHECK_INT(answered, 60 + 3599);
}

int main(void)
{
    void (*const tests[])(struct television_gate *gate) = {test_one_client, test_many_clients};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct television_gate *gate = xalloc(sizeof *gate);
        tests[i](gate);
        free(gate);
    }
    return check_done();
}
