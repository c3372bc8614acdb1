/* Finds the station of a request to the lending pages, and builds its links and the wording for
 * items and loans. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/lending.h"
#include "core/pages/ledger.h"
#include "core/store/body.h"
#include "features/lending/label.h"
#include "features/lending/overdue.h"
#include "features/residents/listing.h"
#include "hub/web/frame.h"
#include "hub/web/lending/parts.h"
#include "hub/web/station.h"

bool lending_find_place(struct turn *turn, struct lending_place *out)
{
    const struct env *env = turn->counter->env;
    const struct catalogue *catalogue = store_catalogue(turn->store);
    *out = (struct lending_place){
        .turn = turn,
        .catalogue = catalogue,
        .station =
            catalogue != nullptr ? catalogue_find_station(catalogue, turn_station(turn)) : nullptr,
        .query = "",
        .now = env->wall(env->ctx)};
    if (catalogue == nullptr || out->station == nullptr) {
        counter_refuse(turn, 404, MSG_COUNTER_BAD_ADDRESS);
        return false;
    }
    turn->query = out->query = turn_query_station(turn, out->station->id);
    return true;
}

const char *lending_link(const struct lending_place *place, const char *page, const char *query)
{
    struct arena *arena = place->turn->arena;
    const char *link = arena_printf(arena, LENDING_ROOT "%s%s", page, place->query);
    return query[0] != '\0' ? counter_add_query(arena, link, query) : link;
}

const char *lending_href(const struct lending_place *place, const char *page, const char *query)
{
    return arena_printf(place->turn->arena, COUNTER_ROOT "%s", lending_link(place, page, query));
}

void lending_begin_page(struct lending_place *place, enum msg title, const char *classes)
{
    struct html *html = &place->html;
    frame_begin(place->turn, html, text_get(place->turn->lang, title), classes);
    html_write(html,
               "<div class=\"head\"><div><p class=\"crumb\"><a href=\"%s\">%s</a>%s</p>"
               "<h1>%s</h1></div></div>\n",
               lending_href(place, "", ""), html_say(html, MSG_SHELF_TITLE),
               html_some(html, " · %s",
                         place->query[0] != '\0' ? text_in(place->station->name, html->lang) : ""),
               html_say(html, title));
}

/* Opens a form of the lending pages. Each copy of the page gets its own nonce, so that a form sent
 * twice makes one op, and another page's form makes another. */
void lending_begin_form(struct lending_place *place, const char *classes)
{
    html_form(&place->html, LENDING_ROOT, classes);
    html_hidden(&place->html, "station", place->station->id);
    html_hidden(&place->html, "turn", place->turn->tab);
}

/* ---- words ---- */

const char *lending_name(const struct lending_place *place, const char *group, const char *code)
{
    struct turn *turn = place->turn;
    const char *name = text_in(
        loan_list_name_group(turn->store, place->station->id, group, turn->arena), turn->lang);
    int32_t number = label_read_number(group, code);
    if (number > 0) {
        return text_fmt(turn->arena, turn->lang, MSG_LOAN_DESK_NUMBERED, name,
                        text_number(turn->arena, number));
    }
    if (code[0] != '\0') {
        return arena_printf(turn->arena, "%s %s", name, code);
    }
    return name;
}

struct markup lending_link_item(struct lending_place *place, const char *group, const char *code,
                                int64_t n)
{
    struct html *html = &place->html;
    bool has_code = code[0] != '\0';
    const char *query = has_code ? arena_printf(html->arena, "code=%s", code)
                                 : arena_printf(html->arena, "group=%s", group);
    return html_format(html, "<a class=\"open\" href=\"%s\">%s%s</a>",
                       lending_href(place, "", query), lending_name(place, group, code),
                       html_some(html, " × %s", has_code ? "" : text_number(html->arena, n)));
}

/* Returns the borrower's name and the last four digits of the phone number. The whole phone number
 * is shown only for an overdue loan (features/lending/overdue.h). */
struct markup lending_describe_borrower(struct lending_place *place, const struct loan_row *loan)
{
    constexpr int TAIL = 4;
    struct html *html = &place->html;
    struct ledger_call call = {
        .store = html->store, .keys = place->turn->counter->keys, .arena = html->arena};
    json_auto_t *person = loan->code[0] != '\0' ? ledger_open(&call, loan->op) : nullptr;
    const char *phone = row_text(person, "phone"), *name = row_text(person, "name");
    size_t len = strlen(phone);
    if (len > 0 || name[0] != '\0') {
        access_add_shown(&place->shown, loan->ticket);
    }
    return html_format(html, "%s <small>%s %s</small>", name,
                       len > TAIL ? html_say(html, MSG_LOAN_DESK_TAIL, phone + len - TAIL)
                                  : html_say(html, MSG_LOAN_DESK_NO_PHONE),
                       len > TAIL && loan->returned_at == 0
                           ? markup_correct_phone(html, loan->ticket)
                           : MARKUP(""));
}

static struct ledger_call begin_call(const struct lending_place *place)
{
    struct turn *turn = place->turn;
    return (struct ledger_call){.store = turn->store,
                                .keys = turn->counter->keys,
                                .member = &turn->member,
                                .catalogue = place->catalogue,
                                .station = place->station->id,
                                .now = place->now,
                                .lang = turn->lang,
                                .arena = turn->arena};
}

bool lending_may_look_up(const struct lending_place *place)
{
    struct ledger_call call = begin_call(place);
    return call.keys != nullptr && people_may_any(&call);
}

const char *lending_look_up(struct lending_place *place, const char *phone, size_t *n)
{
    constexpr int NAMES_MOST = 6;
    const char *names[NAMES_MOST];
    struct ledger_call call = begin_call(place);
    struct listing all = lending_may_look_up(place) ? listing_read(&call) : (struct listing){};
    *n = 0;
    for (size_t i = 0; i < all.n && *n < NAMES_MOST; i++) {
        const struct listing_row *row = &all.rows[i];
        struct person person;
        if (str_equal(row->phone, phone) && (row->flags & LISTING_HAS_ENDED) == 0 &&
            people_find_number(call.store, call.station, row->number, &person)) {
            access_add_shown(&place->shown, person.id);
            names[(*n)++] = row->name;
        }
    }
    return *n > 0 ? text_join(call.arena, call.lang, names, *n) : "";
}

static const char *say_lateness(const struct html *html, int64_t late_s)
{
    if (late_s >= DAY_S) {
        return html_say(html, MSG_LOAN_DESK_LATE_DAYS, late_s / DAY_S);
    }
    if (late_s >= HOUR_S) {
        return html_say(html, MSG_LOAN_DESK_LATE_HOURS, late_s / HOUR_S);
    }
    return html_say(html, MSG_SHELF_TAG_LATE);
}

struct markup lending_describe_due(struct lending_place *place, const struct loan_row *loan)
{
    struct html *html = &place->html;
    int64_t late_s = place->now - loan->due_at;
    if (late_s <= 0) {
        bool is_day = second_of_instant(loan->due_at) == DAY_S - MINUTE_S;
        return html_format(html, "%s",
                           (is_day ? text_day_near : text_moment)(html->arena, html->lang,
                                                                  loan->due_at, place->now));
    }
    return html_format(html, "<b class=\"red whole\">%s</b>", say_lateness(html, late_s));
}

/* ---- actions ---- */

static void put_move(struct html *html, const char *move, enum msg label, const char *classes,
                     const char *about)
{
    html_button(html, (struct web_button){
                          html_say(html, label), .classes = classes, .name = "move", .value = move,
                          .after = html_format(html, "<span class=\"unseen\"> %s</span>", about)});
}

void lending_put_moves(struct lending_place *place, const struct loan_row *loan, bool has_all)
{
    struct html *html = &place->html;
    const char *about = lending_name(place, loan->group, loan->code);
    const char *quiet = has_all ? "" : "plain little";
    const struct lendable *lendable =
        catalogue_find_group(place->catalogue, loan->station, loan->group);
    bool is_own = str_equal(loan->station, place->station->id) && !loan->is_lost;
    bool has_borrower = is_own && loan->code[0] != '\0', is_late = loan->due_at < place->now;
    bool may_call = has_borrower && is_late && loan->has_phone;
    bool may_extend = has_borrower && lendable != nullptr;
    lending_begin_form(place, "line moves");
    html_hidden(html, "ticket", loan->ticket);
    html_hidden(html, "from", text_number(html->arena, loan->due_at));
    if (has_all) {
        put_move(html, "back", loan->n > 1 ? MSG_LOAN_DESK_BACK_ONE : MSG_LOAN_DESK_BACK,
                 loan->code[0] != '\0' ? "primary" : "", about);
        put_move(html, "broken", MSG_LOAN_DESK_BACK_BROKEN, "", about);
    }
    if (may_call) {
        const char *href =
            html_address(html->arena, COUNTER_ROOT "/ledger/" OVERDUE_PATH "%s", loan->ticket);
        html_button(html, (struct web_button){html_say(html, MSG_LOANS_LOOK), .classes = quiet,
                                              .href = href});
    }
    if (may_extend && (has_all || !is_late)) {
        put_move(html, "extend", MSG_LOAN_DESK_EXTEND, quiet, about);
    }
    if (has_all && may_extend && is_late && lendable->term.pause_days > 0 && !loan->is_forgiven) {
        put_move(html, "forgive", MSG_STOCK_FORGIVE, quiet, about);
    }
    if (is_own && (has_all || (is_late && !may_call))) {
        put_move(html, "lost", MSG_SHELF_WRITE_OFF, quiet, about);
    }
    if (!has_all) {
        put_move(html, "back", loan->n > 1 ? MSG_LOAN_DESK_BACK_ONE : MSG_LOAN_DESK_BACK, "little",
                 about);
    }
    html_write(html, "</form>");
}
