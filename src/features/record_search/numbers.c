#include "features/record_search/numbers.h"

#include <string.h>

#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/staff/slip_code.h"

struct taker {
    void (*consider)(void *ctx, const char *ticket);
    void *ctx;
};

static void take_match(void *ctx, const struct slip_match *match)
{
    const struct taker *taker = ctx;
    taker->consider(taker->ctx, match->issue.number);
}

void record_search_each_number(struct store *store, const struct hub_keys *keys, const char *typed,
                               struct arena *arena, void (*consider)(void *ctx, const char *ticket),
                               void *ctx)
{
    char ticket[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    char *digits = arena_alloc(arena, strlen(typed) + 1), *end = digits;
    uint32_t short_number = 0;
    for (const char *at = typed; *at != '\0'; at++) {
        *end = *at;
        end += *at != ' ';
    }
    *end = '\0';
    if (ticket_parse_scan(typed, ticket, token)) {
        consider(ctx, ticket);
    } else if (number_parse_short(digits, &short_number)) {
        slip_code_each(store, (struct slip_keys){.hub = keys}, "", short_number, take_match,
                       &(struct taker){consider, ctx});
    }
}
