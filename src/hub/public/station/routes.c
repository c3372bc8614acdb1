/* Routes a URL under a station's phone pages to its page, and takes a posted form through the
 * route's steps. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "hub/public/station/station.h"

constexpr int PARTS = 4;

static enum route_next (*const pages[STATION_PAGE_COUNT])(struct station_visit *page) = {
    [STATION_PAGE_NOTICES] = station_show_notices,
    [STATION_PAGE_SERVICES] = station_show_services,
    [STATION_PAGE_ACTIVITIES] = station_show_activities,
    [STATION_PAGE_WALLS] = station_show_walls,
};

/* Splits the path at its slashes. Returns false if it has too many parts. */
static bool split(const char *path, struct arena *arena, const char *parts[PARTS])
{
    for (size_t i = 0; i < PARTS; i++) {
        size_t len = strcspn(path, "/");
        parts[i] = arena_strndup(arena, path, len);
        path += len + (path[len] == '/');
    }
    return *path == '\0';
}

static const struct station *find_station(struct public_visit *visit)
{
    const char *rest = visit->call->rest;
    return catalogue_find_station(store_catalogue(visit->html.store),
                                  arena_strndup(visit->html.arena, rest, strcspn(rest, "/")));
}

static enum route_next show(struct public_visit *visit)
{
    struct station_visit *page = visit->call->work;
    const char *parts[PARTS];
    bool is_whole = split(visit->call->rest, visit->html.arena, parts);
    page->catalogue = store_catalogue(visit->html.store);
    visit->station = find_station(visit);
    page->args[0] = parts[2];
    page->args[1] = parts[3];
    /* Serve pictures before checking whether these pages are switched off, because a ticket's page
     * still needs the logo. */
    if (visit->station != nullptr && is_whole && str_equal(parts[1], PUBLIC_PICTURE_WORD)) {
        return station_show_picture(page);
    }
    const struct counter_file *drawing =
        drawing_find(arena_printf(visit->html.arena, "%s/%s", parts[1], parts[2]));
    if (visit->station != nullptr && is_whole && parts[3][0] == '\0' && drawing != nullptr) {
        return station_show_drawing(page, drawing);
    }
    if (!visit->is_on) {
        return public_notice(visit, NOTICE_OFF);
    }
    if (visit->station == nullptr || !is_whole) {
        return public_notice(visit, NOTICE_NOT_FOUND);
    }
    page->takes_forms = station_can_take_forms(page);
    if (parts[1][0] == '\0') {
        return station_show_home(page);
    }
    if (str_equal(parts[1], STATION_MINE_WORD)) {
        return station_show_mine(page);
    }
    if (visit->is_post && str_equal(parts[1], PUBLIC_CHECK_WORD)) {
        return public_crisis_answer_check(visit);
    }
    if (str_equal(parts[1], CONFIRM_FATE_WORD)) {
        return confirm_show_fate(visit, parts[2]);
    }
    if (str_equal(parts[1], STATION_BOARD_WORD) && station_offers(page, STATION_PAGE_NOTICES)) {
        return station_show_public_board(page);
    }
    for (enum station_page which = 0; which < STATION_PAGE_COUNT; which++) {
        if (str_equal(parts[1], station_page_word(which)) && station_offers(page, which)) {
            return pages[which](page);
        }
    }
    return station_show_gone(page);
}

static void change(struct public_visit *visit, struct store *store)
{
    struct station_visit *page = visit->call->work;
    if (page->confirm.is_sending) {
        confirm_send(&page->confirm, visit, store);
    } else {
        outside_submit(store, visit->call->host->env, &page->op);
    }
}

static void finish(struct public_visit *visit)
{
    struct station_visit *page = visit->call->work;
    const struct outside_op *op = &page->op;
    bool has_ticket = !page->confirm.is_sending && op->status == OK &&
                      (op->verdict.code == VERDICT_ACCEPTED || op->verdict.code == VERDICT_WAITING);
    if (has_ticket) {
        const char *path = public_ticket_path(visit, op->jot.ticket,
                                              op->kind == OP_BOOK ? TICKET_BOOKING : TICKET_REQUEST,
                                              op->verdict.code);
        SCOPED_BUF losses = {};
        outside_put_losses(op, &losses);
        (void)public_redirect(visit,
                              arena_printf(visit->html.arena, "%s?new=1%s", path, losses.data));
    } else {
        page->is_shown_again = true;
        (void)show(visit);
    }
}

static void end(struct public_visit *visit)
{
    struct station_visit *page = visit->call->work;
    outside_fini(&page->op);
    keys_wipe(&page->confirm, sizeof page->confirm);
}

static const struct public_steps steps = {.read = show,
                                          .change = change,
                                          .finish = finish,
                                          .end = end,
                                          .find_station = find_station,
                                          .is_shown_when_off = true};

const struct route station_routes[] = {
    {.path = STATION_PAGES_PATH,
     .is_prefix = true,
     PUBLIC_ROUTE(steps, struct station_visit, PUBLIC_FORM_MAX)},
    {0},
};
