#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/text.h"
#include "features/emergency/alarm.h"
#include "features/emergency/press.h"
#include "features/help_calls/call.h"
#include "features/help_calls/rules.h"
#include "features/order_slips/desk_order.h"
#include "features/order_slips/desk_slip.h"
#include "kiosk/paper.h"
#include "kiosk/screens/order_slips/order_lang.h"
#include "kiosk/screens/screens.h"
#include "kiosk/state.h"

#define LOG_MODULE "desk"
#include "base/log.h"

static int64_t now_ms(const struct shell *shell)
{
    return shell->env.mono_ms(shell->env.ctx);
}

static const struct station *station_of(const struct shell *shell)
{
    const struct catalogue *catalogue = shell->app.setup.catalogue;
    return catalogue ? catalogue_find_station(catalogue, shell->station) : NULL;
}

static struct desk_slip slip_of(const struct order *order)
{
    struct desk_slip slip = {.event = (enum op_kind)order->event};
    (void)str_copy(slip.ticket, sizeof slip.ticket, order->ref);
    return slip;
}

/* Out, or at 0 not needed. */
static void settle(struct shell *shell, struct order *order, instant at)
{
    struct desk_slip slip = slip_of(order);
    if (slip.ticket[0] != '\0') {
        worker_settle_slip(shell->worker, &slip, at);
    }
    orders_drop(&shell->desk.orders, order);
}

bool desk_has_news(const struct shell *shell, struct event *out)
{
    const struct desk *desk = &shell->desk;
    const struct orders *orders = &desk->orders;
    const struct desk_news *known = &shell->app.desk;
    struct desk_news news = {.heard = desk->heard,
                             .is_in_reach = desk->printer && desk->state != PRINTER_GONE};
    for (const struct order *order = orders->is_held ? orders->first : NULL; order != NULL;
         order = order->next) {
        news.waiting += order->intent == 0;
    }
    if (orders->is_held && desk->has_more) {
        news.waiting = (int64_t)desk_slips_count(shell->data.reader);
    }
    *out = (struct event){.kind = EVENT_DESK, .desk = news};
    return news.waiting != known->waiting || news.is_in_reach != known->is_in_reach ||
           !op_id_equal(&news.heard, &known->heard);
}

/* ---- the words ---- */

void desk_sent(struct shell *shell, const struct intent *intent)
{
    bool is_let_in = intent->kind == OP_BOOK && intent->book.is_there;
    if (!shell->desk.printer || is_let_in) {
        return;
    }
    struct order *order = orders_add(&shell->desk.orders, intent->id);
    if (!order) {
        shell->desk.has_more = true; /* its row brings it, without words */
        return;
    }
    order->event = (int)intent->kind;
    order_slip_begin(&shell->app, intent, order);
}

void desk_answered(struct shell *shell, const struct intent_answer *answer)
{
    struct order *order = orders_find(&shell->desk.orders, answer->id);
    if (!order) {
        return;
    }
    struct desk_slip slip = desk_slip_of(answer->kind, answer->ticket, &answer->op);
    (void)str_copy(order->ref, sizeof order->ref, slip.ticket);
    if (answer->status != OK || !desk_slip_waits(shell->data.reader, &slip)) {
        orders_drop(&shell->desk.orders, order); /* nothing for the counter */
    } else if (!order_slip_finish(&shell->app, answer, order)) {
        settle(shell, order, 0);
    } else if (shell->desk.orders.is_held) {
        /* Whoever has mended the printer need not wait for its next turn. */
        printer_watch(shell->desk.printer, true);
        printer_watch(shell->desk.printer, false);
    }
}

/* ---- what was not out when the terminal ended, or had no room ---- */

static void add_left(struct shell *shell, const struct desk_slip *slip)
{
    struct order *order = orders_add(&shell->desk.orders, 0);
    order->event = (int)slip->event;
    (void)str_copy(order->ref, sizeof order->ref, slip->ticket);
    order->tries = slip->is_sent;
    if (!order_slip_finish(&shell->app, NULL, order)) {
        settle(shell, order, 0);
    }
}

static void add_all_left(struct shell *shell)
{
    struct desk_slip left[ORDERS_MAX];
    if (!shell->desk.has_more || shell->desk.orders.n > 0 || worker_has_slips(shell->worker)) {
        return;
    }
    size_t n = desk_slips_waiting(shell->data.reader, left, ORDERS_MAX);
    shell->desk.has_more = n == ORDERS_MAX;
    for (size_t i = 0; i < n; i++) {
        add_left(shell, &left[i]);
    }
}

/* ---- orders from elsewhere ---- */

static bool is_there(const struct orders *orders, const char *ref)
{
    const struct order *order = orders->first;
    while (order && !str_equal(order->ref, ref)) {
        order = order->next;
    }
    return order != NULL;
}

static void add_from_elsewhere(struct shell *shell, const struct desk_order *from)
{
    struct order *order = orders_add(&shell->desk.orders, 0);
    struct lookup_ticket ticket = {.kind = from->is_request ? TICKET_REQUEST : TICKET_BOOKING,
                                   .view.created_at = from->made_at,
                                   .view.starts_at = from->starts_at,
                                   .view.due_at = from->due_at,
                                   .view.seats = from->seats};
    if (!order) {
        return; /* it is looked for again */
    }
    (void)str_copy(ticket.number, sizeof ticket.number, from->ticket);
    (void)str_copy(ticket.view.programme, sizeof ticket.view.programme, from->programme);
    order->event = (int)from->event;
    order_slip_elsewhere(&shell->app, &ticket, from->grid, from->from, order);
    order->event = OP_PRINTED;
    (void)str_copy(order->ref, sizeof order->ref, from->ref);
}

static void add_elsewhere(struct shell *shell)
{
    enum { AT_ONCE = 10, SOON_MS = 1000, AGAIN_MS = 30 * 1000 };
    struct desk_order due[AT_ONCE];
    struct desk *desk = &shell->desk;
    bool has_more;
    if (now_ms(shell) < desk->look_ms) {
        return;
    }
    if (worker_has_slips(shell->worker)) { /* it has yet to note what is out */
        desk->look_ms = now_ms(shell) + SOON_MS;
        return;
    }
    size_t n = desk_orders_due(shell->data.reader, due, AT_ONCE, &has_more);
    for (size_t i = 0; i < n; i++) {
        if (!is_there(&desk->orders, due[i].ref)) {
            add_from_elsewhere(shell, &due[i]);
        }
    }
    desk->look_ms = n > 0 || has_more ? now_ms(shell) + AGAIN_MS : INT64_MAX;
}

void desk_follow_data(struct shell *shell)
{
    shell->desk.look_ms = 0;
}

/* ---- the day's sheet ---- */

void desk_print_day(struct shell *shell, const char *day, bool is_of_opening)
{
    struct order *order = shell->desk.printer ? orders_add(&shell->desk.orders, 0) : NULL;
    if (!order) {
        return;
    }
    order->event = OP_PRINTED;
    if (is_of_opening) { /* else it comes as often as somebody wants it */
        desk_order_of_day(shell->station, day_of_instant(shell->app.setup.now), order->ref);
    }
    if (!day_slip_fill(&shell->app, day, order)) {
        orders_drop(&shell->desk.orders, order);
    }
}

/* ---- the printer ---- */

void desk_follow_content(struct shell *shell)
{
    struct desk *desk = &shell->desk;
    const struct station *station = station_of(shell);
    const char *uri = station ? station->desk_printer_uri : "";
    char why[PRINTER_WHY_SIZE];
    struct printer_uri target;
    if (str_equal(uri, desk->uri)) {
        return;
    }
    /* It ends by itself, and its last words are for nobody. */
    printer_join(desk->former);
    printer_stop(desk->printer);
    desk->former = desk->printer;
    desk->printer = NULL;
    desk->state = PRINTER_UNKNOWN;
    orders_take_back(&desk->orders, 0);
    (void)str_copy(desk->uri, sizeof desk->uri, uri);
    if (uri[0] == '\0') {
        orders_clear(&desk->orders);
        return;
    }
    if (printer_uri_parse(uri, why, &target) != OK || target.target != PRINTER_AT_TCP ||
        printer_start(uri, post_desk_printer, &shell->post, why, &desk->printer) != OK) {
        LOG_ERR("the desk printer %s cannot be used", uri);
        return;
    }
    desk->has_more = true;
}

/* Whoever finds two slips for one order is to know that it is one. */
static void note_sent(struct shell *shell, const struct printer_notice *notice)
{
    const struct order *order = orders_in_printer(&shell->desk.orders);
    if (notice->kind != PRINTER_NOTICE_JOB || notice->job != PRINTER_JOB_SENDING || !order ||
        order->job != notice->job_id || order->tries > 0) {
        return;
    }
    struct desk_slip slip = slip_of(order);
    if (slip.ticket[0] != '\0') {
        worker_settle_slip(shell->worker, &slip, DESK_SLIP_SENT);
    }
}

void desk_heard(struct shell *shell, const struct printer_notice *notice)
{
    note_sent(shell, notice);
    struct order *order = orders_heard(&shell->desk.orders, notice, now_ms(shell));
    shell->desk.state = notice->state;
    if (!order) {
        return;
    }
    if (order->event == OP_CALL && notice->job == PRINTER_JOB_CONFIRMED) {
        (void)hex_decode(order->ref, shell->desk.heard.bytes, sizeof shell->desk.heard.bytes);
    }
    settle(shell, order, shell->app.setup.now);
}

/* A call is for now: its visitor may have taken it back, or left long ago. */
static bool is_wanted(struct shell *shell, const struct order *order)
{
    char kiosk[META_VALUE_MAX];
    struct call_row call;
    struct desk_slip slip = slip_of(order);
    if (slip.ticket[0] == '\0') {
        return true; /* whoever wants it stands there */
    }
    if (!desk_slip_waits(shell->data.reader, &slip)) {
        return false;
    }
    if (order->event == OP_SOS) {
        struct alarm alarm;
        return press_find_alarm(shell->data.reader, order->ref, &alarm) && alarm.closed_at == 0 &&
               alarm.arrived_at == 0;
    }
    if (order->event != OP_CALL) {
        return true;
    }
    return store_meta_get(shell->data.reader, "kiosk", kiosk, sizeof kiosk) &&
           call_last(shell->data.reader, kiosk, &call) && call.closed_at == 0 &&
           shell->app.setup.now - call.called_at < CALL_LATE_S;
}

/* It would come out when nobody waits any more, or another terminal has printed it. */
static void drop_late(struct shell *shell)
{
    struct orders *orders = &shell->desk.orders;
    struct order *order = orders->is_held ? orders_in_printer(orders) : NULL;
    bool may_be_late =
        order && (order->event == OP_CALL || order->event == OP_SOS || order->event == OP_PRINTED);
    if (may_be_late && !is_wanted(shell, order)) {
        printer_cancel(shell->desk.printer, order->job);
        settle(shell, order, 0);
    }
}

void desk_turn(struct shell *shell)
{
    struct desk *desk = &shell->desk;
    const struct station *station = station_of(shell);
    struct order *order;
    if (!desk->printer || !station) {
        return;
    }
    add_all_left(shell);
    add_elsewhere(shell);
    drop_late(shell);
    while ((order = orders_next(&desk->orders, now_ms(shell))) != NULL) {
        if (!is_wanted(shell, order)) {
            settle(shell, order, 0);
            continue;
        }
        order->slip.reprint =
            order->tries > 0 ? text_get(order_slip_find_lang(&shell->app), MSG_SLIP_REPRINT) : NULL;
        enum status status = paper_put(&order->slip, &station->desk_printer, shell->render,
                                       desk->printer, order->job);
        if (status != OK) {
            LOG_ERR("cannot send an order slip to the desk printer: %s", status_text(status));
            orders_take_back(&desk->orders, now_ms(shell) + 1000);
        }
        return;
    }
}

int64_t desk_deadline_ms(const struct shell *shell)
{
    enum { LOOK_MS = 1000 };
    const struct desk *desk = &shell->desk;
    if (!desk->printer) {
        return INT64_MAX;
    }
    /* The worker has yet to note what is out. */
    int64_t at = desk->has_more && desk->orders.n == 0 ? now_ms(shell) + LOOK_MS
                                                       : orders_deadline_ms(&desk->orders);
    return desk->look_ms < at ? desk->look_ms : at;
}

void desk_stop(struct shell *shell)
{
    printer_stop(shell->desk.printer);
}

void desk_join(struct shell *shell)
{
    printer_join(shell->desk.former);
    printer_join(shell->desk.printer);
    orders_clear(&shell->desk.orders);
}
