/* The actions (moves) of visitors and staff from which told.c builds its random sequences of
 * bookings. */
#include "base/str.h"
#include "support/check.h"
#include "system/moves/told.h"
#include "system/moves/told_kiosk.h"

static void note(struct told *told, const char *words)
{
    told->walk.history = FORMAT("%s(%s)", told->walk.history, words);
}

/* Returns a random one of the values of the page's buttons or choices with this name, or NULL. */
static const char *pick_value(struct told *told, const char *html, const char *name)
{
    const char *mark = FORMAT("name=\"%s\" value=\"", name), *chosen = nullptr;
    int seen = 0;
    for (const char *at = strstr(html, mark); at != nullptr; at = strstr(at + 1, mark)) {
        chosen = told_pick(told, 0, seen++) == 0 ? at + strlen(mark) : chosen;
    }
    return chosen != nullptr ? FORMAT("%.*s", (int)strcspn(chosen, "\""), chosen) : nullptr;
}

/* ---- newcomers ---- */

static const char *make_phone(struct told *told)
{
    return FORMAT("139%07d%d", (int)(told->seed % 10000000), told->walk.slips);
}

static bool begin_newcomer(struct told *told, bool is_there)
{
    bool is_open = is_there ? NOW >= told->starts_at - HOUR_S : NOW < told->starts_at - MINUTE_S;
    told->wish.seats = told_pick(told, 1, told->series->bookable.party_max);
    told->wish.is_there = is_there;
    note(told, FORMAT("%d", (int)told->wish.seats));
    /* The test has room for WALK_TICKETS_MAX bookings, and keeps the last one for a booking made
     * after the session's start. */
    return is_open && told->walk.slips < WALK_TICKETS_MAX - (NOW < told->starts_at);
}

/* If the move has made a new booking in `store`, records it as the next slip of the test and
 * returns its holder. Otherwise returns NULL. */
static struct holder *admit(struct told *told, struct store *store)
{
    struct walk *walk = &told->walk;
    struct query *row =
        db_query(store_db(store),
                 "SELECT ticket FROM booking WHERE session = ?1 AND state <> 'refused'"
                 " ORDER BY op DESC LIMIT 1",
                 "s", told->session);
    const char *ticket = query_next(row) ? FORMAT("%s", query_text(row, 0)) : nullptr;
    query_end(row);
    for (int slip = 0; ticket != nullptr && slip < walk->slips; slip++) {
        ticket = str_equal(ticket, walk->tickets[slip]) ? nullptr : ticket;
    }
    if (ticket == nullptr) {
        told->wish.is_refused = store == walk->hub;
        return nullptr;
    }
    note(told, FORMAT("slip %d", walk->slips));
    str_copy(walk->tickets[walk->slips], TICKET_SIZE, ticket);
    told->wish.slip = walk->slips++;
    told->holders[told->wish.slip] = (struct holder){.page.status = BOOKING_STATUS_PROVISIONAL,
                                                     .is_by_phone = told->wish.is_by_phone,
                                                     .is_unsent = store != walk->hub};
    return &told->holders[told->wish.slip];
}

/* Returns the booking form's fields. A party of one either picks one of the offered times or leaves
 * the choice open. */
static const char *fill_form(struct told *told, const char *html)
{
    const char *turn = told->wish.seats == 1 ? pick_value(told, html, "f.turn") : nullptr;
    int64_t at = 0;
    bool is_chosen = turn != nullptr && str_to_int(turn, told->starts_at, told->ends_at, &at);
    return FORMAT("%s%s%sphone=%s&f.name=Wang&f.consent=1&f.session=%s&f.seats=%d",
                  is_chosen ? "f.turn=" : "", is_chosen ? turn : "", is_chosen ? "&" : "",
                  make_phone(told), told->session, (int)told->wish.seats);
}

static bool book_on_phone(struct told *told, [[maybe_unused]] int slip)
{
    struct phone *phone = &told->walk.phone;
    if (!begin_newcomer(told, false)) {
        return false;
    }
    told->wish.is_by_phone = true;
    phone->client++;
    phone_get(phone, FORMAT("/S/demo/activities/%s", told->session));
    if (phone_shows(phone, "name=\"phone\"")) {
        phone_send(phone, phone_find_form(phone, "name=\"phone\""), fill_form(told, phone->body));
    }
    /* The page asks before putting the party on the waiting list, and the visitor agrees. */
    if (phone->location[0] == '\0' && phone_shows(phone, "还没约上")) {
        phone_send(phone, phone_find_form(phone, "name=\"phone\""), fill_form(told, phone->body));
    }
    (void)admit(told, told->walk.hub);
    return true;
}

static bool book_at_desk(struct told *told, [[maybe_unused]] int slip)
{
    struct walk *walk = &told->walk;
    if (!begin_newcomer(told, false)) {
        return false;
    }
    const char *html = walk_look(walk, FORMAT("/new/book/%s", told->series->id));
    submit(&walk->browser, "name=\"phone\"", fill_form(told, html));
    (void)admit(told, walk->hub);
    return true;
}

static void open_screens(struct told *told)
{
    struct test_kiosk *kiosk = &told->walk.home.world.kiosks[0];
    told_kiosk_open(&(struct op_maker){.store = kiosk->store,
                                       .env = &kiosk->env,
                                       .keys = &kiosk->keys,
                                       .cost = &contact_cost_least},
                    NOW);
}

static void book_offline(struct told *told)
{
    struct store *store = told->walk.home.world.kiosks[0].store;
    open_screens(told);
    const char *words = told_kiosk_book(told->session, told->wish.seats, make_phone(told));
    struct holder *holder = words != nullptr ? admit(told, store) : nullptr;
    if (holder != nullptr) {
        struct terms terms = told_read_words(told, words);
        told_show(told, told->wish.slip, &terms);
        holder->was_promised =
            str_equal(world_state(store, told->walk.tickets[told->wish.slip]), "booked");
    }
    told_kiosk_close();
}

static bool book_at_kiosk(struct told *told, [[maybe_unused]] int slip)
{
    struct walk *walk = &told->walk;
    if (!begin_newcomer(told, false)) {
        return false;
    }
    if (told->is_offline) {
        book_offline(told);
        return true;
    }
    struct intent *intent = walk_make_intent(walk, OP_BOOK, walk->slips);
    str_copy(intent->book.session, sizeof intent->book.session, told->session);
    intent->book.seats = told->wish.seats;
    intent->book.starts_at = told->starts_at;
    intent->book.ends_at = told->ends_at;
    struct session_plan plan;
    CHECK(catalogue_find_session(store_catalogue(walk->hub), told->session, &plan));
    str_copy(intent->book.where, sizeof intent->book.where, text_in(plan.where, LANG_ZH));
    (void)walk_submit(walk, intent);
    world_settle(&walk->home.world);
    (void)admit(told, walk->hub);
    return true;
}

static bool walk_in(struct told *told, [[maybe_unused]] int slip)
{
    if (!begin_newcomer(told, true)) {
        return false;
    }
    (void)walk_look(&told->walk, "/guests");
    post(&told->walk.browser, "/there",
         FORMAT("session=%s&seats=%d&turn=%lld", told->session, (int)told->wish.seats,
                (long long)NOW));
    (void)admit(told, told->walk.hub);
    return true;
}

/* ---- holders ---- */

/* Returns the slip's page on this surface, or NULL unless the hub has its holder as booked or
 * waiting. */
static const char *read_open(struct told *told, enum walk_surface surface, int slip)
{
    const struct holder *holder = &told->holders[slip];
    told->wish.slip = slip;
    note(told, FORMAT("slip %d", slip));
    return slip < told->walk.slips && !holder->is_unsent && booking_is_open(holder->page.status)
               ? walk_read(&told->walk, surface, slip)
               : nullptr;
}

/* Presses a random button with this name on the holder's ticket page, and returns its value or
 * NULL. */
static const char *press_on_phone(struct told *told, int slip, const char *name)
{
    struct phone *phone = &told->walk.phone;
    const char *html = read_open(told, ON_PHONE, slip);
    const char *value = html != nullptr ? pick_value(told, html, name) : nullptr;
    if (value != nullptr) {
        note(told, value);
        phone->body = html;
        phone_send(phone, phone_find_form(phone, FORMAT("name=\"%s\" value=\"%s\"", name, value)),
                   FORMAT("%s=%s", name, value));
    }
    return value;
}

static bool resize_on_phone(struct told *told, int slip)
{
    const char *value = press_on_phone(told, slip, "seats");
    if (value != nullptr && told->walk.phone.location[0] != '\0') {
        told->wish.keeps_start = strchr(value, '@') == nullptr;
        struct holder *holder = &told->holders[slip];
        if (holder->resized_from == 0 || holder->page.seats < holder->resized_from) {
            holder->resized_from = holder->page.seats;
        }
    }
    return value != nullptr;
}

static bool choose_turn(struct told *told, int slip)
{
    return told->series->bookable.turn_s > 0 &&
           told->holders[slip].page.status == BOOKING_STATUS_BOOKED &&
           press_on_phone(told, slip, "turn") != nullptr;
}

/* Staff change the size of a party. Any size is tried, even one that is not offered, because a
 * clerk's page may be out of date. */
static bool resize_at_desk(struct told *told, int slip)
{
    int32_t seats = told_pick(told, 1, told->series->bookable.party_max);
    if (read_open(told, ON_WEB, slip) == nullptr || seats == told->holders[slip].page.seats) {
        return false;
    }
    note(told, FORMAT("%d", (int)seats));
    post(&told->walk.browser, "/rebook",
         FORMAT("ticket=%s&seats=%d&turn=%lld", told->walk.tickets[slip], (int)seats,
                (long long)NOW));
    told->wish.keeps_start = true;
    return true;
}

static bool cancel(struct told *told, int slip)
{
    struct phone *phone = &told->walk.phone;
    phone->body = read_open(told, ON_PHONE, slip);
    if (phone->body == nullptr || !told->holders[slip].page.offers_cancel) {
        return false;
    }
    phone_send(phone, phone_find_form(phone, "value=\"cancel\""), "move=cancel");
    return true;
}

/* Staff check a party in shortly before its time. Often not all of it has come. */
static bool arrive(struct told *told, int slip)
{
    struct holder *holder = &told->holders[slip];
    if (holder->page.status != BOOKING_STATUS_BOOKED || holder->page.comes_at > NOW + HOUR_S / 2 ||
        NOW < told->starts_at - HOUR_S || read_open(told, ON_WEB, slip) == nullptr) {
        return false;
    }
    holder->came = told_pick(told, 1, holder->page.seats);
    note(told, FORMAT("%d", (int)holder->came));
    post(&told->walk.browser, "/move",
         FORMAT("ticket=%s&move=check_in&party=%d&turn=%lld", told->walk.tickets[slip],
                (int)-holder->came, (long long)NOW));
    return true;
}

/* The holder scans her slip at the kiosk. The test's kiosk screens have no connection to a hub, so
 * the kiosk is offline at least for this visit. */
static bool scan(struct told *told, int slip)
{
    struct walk *walk = &told->walk;
    char code[QR_TEXT_MAX + 1];
    if (read_open(told, ON_PHONE, slip) == nullptr) {
        return false;
    }
    intent_qr_text(walk->hub, walk->tickets[slip], walk_make_token(walk, slip), code);
    open_screens(told);
    told->wish.is_scan = true;
    told->wish.scan_offers_cancel = told_kiosk_scan(code);
    told_kiosk_close();
    return true;
}

/* ---- the network and the clock ---- */

static bool switch_network(struct told *told, [[maybe_unused]] int slip)
{
    told->is_offline = !told->is_offline;
    note(told, told->is_offline ? "off" : "on");
    return true;
}

static bool wait_minutes(struct told *told, [[maybe_unused]] int slip)
{
    bool is_filled = told->walk.slips >= WALK_TICKETS_MAX - 3 || NOW >= told->starts_at;
    int32_t minutes = told_pick(told, 2, is_filled ? 45 : 12);
    note(told, FORMAT("%d", (int)minutes));
    told_pass(told, (instant)minutes * MINUTE_S);
    return true;
}

const struct told_move told_moves[] = {
    {"phone", 4, book_on_phone},
    {"desk", 3, book_at_desk},
    {"kiosk", 4, book_at_kiosk},
    {"walk_in", 3, walk_in},
    {"resize", 3, resize_on_phone},
    {"desk_resize", 2, resize_at_desk},
    {"turn", 3, choose_turn},
    {"cancel", 2, cancel},
    {"arrive", 6, arrive},
    {"scan", 2, scan},
    {"network", 1, switch_network},
    {"wait", 5, wait_minutes},
    {0},
};
