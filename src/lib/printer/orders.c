#include "lib/printer/orders.h"

#include <stdlib.h>
#include <string.h>

enum {
    /* Of a printer that is slow to answer nobody knows more the next time. */
    TRIES_UNKNOWN_MAX = 2,
    /* One that breaks off each slip must not empty its roll over night. */
    SOON_MS = 5 * 1000,
    AGAIN_MS = 60 * 1000,
    AGAIN_MAX_MS = 60 * 60 * 1000,
};

struct order *orders_add(struct orders *orders, int64_t intent)
{
    struct order **end = &orders->first;
    if (orders->n == ORDERS_MAX) {
        return NULL;
    }
    while (*end != NULL) {
        end = &(*end)->next;
    }
    struct order *order = xalloc(sizeof *order);
    *order = (struct order){.intent = intent};
    *end = order;
    orders->n++;
    return order;
}

struct order *orders_find(struct orders *orders, int64_t intent)
{
    struct order *order = orders->first;
    while (order != NULL && (order->intent == 0 || order->intent != intent)) {
        order = order->next;
    }
    return order;
}

void orders_drop(struct orders *orders, struct order *order)
{
    struct order **at = &orders->first;
    while (*at != order) {
        at = &(*at)->next;
    }
    *at = order->next;
    orders->n--;
    orders->is_held = orders->is_held && orders->n > 0;
    arena_wipe(&order->arena);
    arena_fini(&order->arena);
    free(order);
}

void orders_clear(struct orders *orders)
{
    while (orders->first != NULL) {
        orders_drop(orders, orders->first);
    }
}

struct order *orders_in_printer(const struct orders *orders)
{
    struct order *order = orders->first;
    while (order != NULL && order->job == 0) {
        order = order->next;
    }
    return order;
}

struct order *orders_next(struct orders *orders, int64_t now_ms)
{
    if (orders_in_printer(orders) != NULL) {
        return NULL;
    }
    for (struct order *order = orders->first; order != NULL; order = order->next) {
        if (order->intent == 0 && order->again_ms <= now_ms) {
            order->job = ++orders->jobs;
            return order;
        }
    }
    return NULL;
}

void orders_take_back(struct orders *orders, int64_t again_ms)
{
    struct order *order = orders_in_printer(orders);
    if (order != NULL) {
        order->job = 0;
        order->again_ms = again_ms;
    }
}

/* It may have come out, or not, or not whole. */
static bool is_out(const struct order *order, const struct printer_notice *notice)
{
    if (notice->job == PRINTER_JOB_CONFIRMED || !notice->is_doubtful) {
        return true;
    }
    return printer_state_takes_jobs(notice->state) && order->tries >= TRIES_UNKNOWN_MAX;
}

static void try_again(struct order *order, int64_t now_ms)
{
    int64_t wait_ms = order->tries > 1 ? AGAIN_MS : SOON_MS;
    for (int i = 2; i < order->tries && wait_ms < AGAIN_MAX_MS; i++) {
        wait_ms *= 2;
    }
    order->job = 0;
    order->again_ms = now_ms + (wait_ms < AGAIN_MAX_MS ? wait_ms : AGAIN_MAX_MS);
}

struct order *orders_heard(struct orders *orders, const struct printer_notice *notice,
                           int64_t now_ms)
{
    struct order *order = orders_in_printer(orders);
    if (notice->kind != PRINTER_NOTICE_JOB || order == NULL || order->job != notice->job_id) {
        return NULL;
    }
    if (!printer_job_is_over(notice->job)) {
        orders->is_held = notice->job == PRINTER_JOB_WAITING;
        return NULL;
    }
    if (notice->job == PRINTER_JOB_FAILED) {
        try_again(order, now_ms + AGAIN_MS);
        return NULL;
    }
    order->tries++;
    if (is_out(order, notice)) {
        orders->is_held = false;
        return order;
    }
    orders->is_held = true;
    try_again(order, now_ms);
    return NULL;
}

int64_t orders_deadline_ms(const struct orders *orders)
{
    int64_t at = INT64_MAX;
    if (orders_in_printer(orders) != NULL) {
        return at;
    }
    for (const struct order *order = orders->first; order != NULL; order = order->next) {
        at = order->intent == 0 && order->again_ms < at ? order->again_ms : at;
    }
    return at;
}
