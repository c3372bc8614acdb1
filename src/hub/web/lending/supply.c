/* Lets staff hand out a supply from the lending page: writes the supply's card below the scan
 * field, builds the op, and shows the result. */
#include "base/str.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/lending.h"
#include "core/staff/envelope.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "features/corrections/correction.h"
#include "features/lending/hand_out.h"
#include "hub/web/lending/parts.h"
#include "lib/db/db.h"

const struct supply *lending_find_supply(const struct lending_place *place, const char *group)
{
    const struct article *article =
        catalogue_find_article(place->catalogue, place->station->id, group);
    return article != nullptr ? catalogue_supply_of(place->catalogue, article) : nullptr;
}

void lending_put_supply(struct lending_place *place, const struct supply *supply,
                        const struct lending_typed *typed)
{
    struct html *html = &place->html;
    const struct article *article = &supply->article;
    html_write(
        html,
        "<div class=\"body stack close\" id=\"item\"><div class=\"line\">%s<div class=\"grow\">"
        "<h2>%s <span class=\"tag\">%s</span></h2><p class=\"small\">%s</p></div></div>\n",
        markup_icon_as(html, article->icon, "i picture"), article->name,
        html_say(html, MSG_DESK_SUPPLY_LEFT,
                 stock_left(html->store, article->station, article->group, article->count)),
        supply->whom);
    lending_begin_form(place, "line lend");
    html_hidden(html, "group", article->group);
    if (supply->terms.times > 0) {
        html_input(html,
                   (struct web_field){
                       html_say(html, MSG_DESK_SUPPLY_PHONE), "phone", typed->phone, "supply-phone",
                       typed->phone_error, .classes = "grow",
                       .beside = html_format(html, "<small>%s</small>",
                                             html_say(html, MSG_DESK_SUPPLY_PHONE_WHY)),
                       .more = ATTRIBUTES(" type=\"tel\" data-limit=\"30\" required autofocus")});
    }
    html_write(
        html, "<div class=\"line\">%s%s</div></form></div>\n",
        markup_button(html, (struct web_button){html_say(html, MSG_DESK_SUPPLY_GIVE), "check",
                                                "primary", .name = "move", .value = "give"}),
        markup_button(html,
                      (struct web_button){html_say(html, MSG_DESK_SUPPLY_LEAVE), .classes = "plain",
                                          .href = lending_href(place, "", "")}));
}

/* Completes the op for handing out a supply. As at a kiosk, only a hash of the recipient's phone
 * number (the contact key) is kept, and only until the quota's period ends. */
void lending_make_hand_out(const struct lending_place *place, const struct supply *supply,
                           const char *phone)
{
    struct turn *turn = place->turn;
    struct counter_job *job = turn->job;
    day_number today = day_of_instant(place->now);
    put_text(&job->said, "item", supply->article.id);
    put_int(&job->said, "n", supply->terms.each);
    buf_putc(&job->said, '}');
    if (supply->terms.times > 0) {
        buf_puts(&job->personal, "{}");
        job->status = envelope_seal(turn->store, turn->counter->env, turn->counter->costs->phone,
                                    &job->personal, phone, &job->jot.box, &job->jot.envelope);
        job->jot.envelope.erase_days =
            supply_period(&supply->terms, supply->terms.per, today).last - today + 1;
    }
}

static const char *say_refusal(const struct html *html, const struct verdict *verdict,
                               const struct supply *supply)
{
    const char *name = supply != nullptr ? text_in(supply->article.name, html->lang) : "";
    switch (verdict->reason) {
    case REASON_QUOTA:
        if (supply == nullptr ||
            !supply_is_in_season(&supply->terms, day_of_instant(verdict->until))) {
            return html_say(html, MSG_DESK_SUPPLY_HAS_HAD_ALL, name);
        }
        return html_say(html, MSG_DESK_SUPPLY_HAS_HAD, name,
                        text_day(html->arena, html->lang, verdict->until));
    case REASON_OUT_OF_STOCK:
        return html_say(html, MSG_DESK_SUPPLY_NONE_LEFT, name);
    case REASON_CLOSED:
        return html_say(html, MSG_DESK_SUPPLY_OFF_SEASON, name);
    default:
        return html_say(html, MSG_LOAN_DESK_CHANGED);
    }
}

static void end_with_undo(struct lending_place *place, const char *id)
{
    struct html *html = &place->html;
    lending_begin_form(place, "");
    html_hidden(html, "op", id);
    html_button(html,
                (struct web_button){html_say(html, MSG_LOAN_DESK_UNDO), .classes = "plain little",
                                    .name = "move", .value = "take_back"});
    html_write(html, "</form></footer>\n");
}

/* Names the place of the hand-out in this row: another station, or else the desk or a kiosk. */
static const char *say_where(const struct lending_place *place, int64_t op, const char *station)
{
    const struct html *html = &place->html;
    if (!str_equal(station, place->station->id)) {
        const struct station *other = catalogue_find_station(place->catalogue, station);
        return other != nullptr ? text_in(other->name, html->lang) : station;
    }
    struct query *row =
        db_query(store_db(html->store),
                 "SELECT kiosk FROM op WHERE n = ?1 AND body ->> 'station' IS NULL", "i", op);
    const char *kiosk = query_next(row) ? arena_strdup(html->arena, query_text(row, 0)) : nullptr;
    query_end(row);
    return kiosk != nullptr ? kiosk_name(html->store, html->arena, html->lang, kiosk)
                            : html_say(html, MSG_COUNTER_TITLE);
}

/* Says when and where the hand-out in this row was recorded, and how it can be undone. */
static void put_earlier(struct lending_place *place, int64_t op)
{
    struct html *html = &place->html;
    struct query *row = db_query(store_db(html->store), HAND_OUT_SQL " AND h.op = ?1", "i", op);
    if (!query_next(row)) {
        return;
    }
    const char *id = arena_strdup(html->arena, query_text(row, ENTRY_TARGET));
    const char *station = arena_strdup(html->arena, query_text(row, ENTRY_STATION));
    instant at = query_int(row, ENTRY_AT);
    query_end(row);
    html_write(html, "<footer><p class=\"grow\">%s",
               html_say(html, MSG_DESK_SUPPLY_EARLIER,
                        text_moment(html->arena, html->lang, at, place->now),
                        say_where(place, op, station)));
    if (day_of_instant(place->now) - day_of_instant(at) > CORRECTION_DAYS) {
        html_write(html, "</p></footer>\n");
    } else if (!str_equal(station, place->station->id)) {
        html_write(html, "<br>%s</p></footer>\n", html_say(html, MSG_DESK_SUPPLY_UNDO_THERE));
    } else {
        html_write(html, "<br>%s</p>", html_say(html, MSG_DESK_SUPPLY_UNDO_HERE));
        end_with_undo(place, id);
    }
}

static void put_refusal(struct lending_place *place, const struct op_id *op,
                        const struct verdict *verdict, const struct supply *supply)
{
    struct html *html = &place->html;
    const char *why = say_refusal(html, verdict, supply);
    html_write(html, "<div class=\"body\" id=\"outcome\">");
    html_outcome(html, "bad", why);
    html_write(html, "</div>\n");
    if (verdict->reason == REASON_QUOTA && supply != nullptr) {
        put_earlier(place, hand_out_find_last(html->store, supply, op));
    }
}

static void put_given(struct lending_place *place, const struct supply *supply,
                      const struct op_id *op, const char *id)
{
    struct html *html = &place->html;
    const struct article *article = &supply->article;
    html_write(
        html,
        "<footer id=\"outcome\"><p class=\"grow\" role=\"status\"><span class=\"green\">%s %s</span> <span class=\"small\">%s%s</span></p>",
        markup_icon(html, "check"),
        html_say(html, MSG_DESK_SUPPLY_GIVEN, text_in(article->name, html->lang)),
        html_some(html, "%s · ",
                  supply->is_signed ? html_say(html, MSG_SUPPLY_NUMBER_IS, supply_number(op))
                                    : nullptr),
        html_say(html, MSG_DESK_SUPPLY_LEFT,
                 stock_left(html->store, article->station, article->group, article->count)));
    end_with_undo(place, id);
}

void lending_put_hand_out(struct lending_place *place, const char *id)
{
    struct html *html = &place->html;
    struct op_id op;
    struct verdict verdict;
    bool is_final = false;
    if (!hex_decode(id, op.bytes, sizeof op.bytes) ||
        !query_op_verdict(html->store, &op, &verdict, &is_final)) {
        return;
    }
    struct query *row = db_query(
        store_db(html->store),
        "SELECT o.kind, o.body ->> 'group', (SELECT count(*) FROM hand_out h WHERE h.op = o.n) FROM op o"
        " WHERE o.id = ?1 AND (o.kind = 'hand_out_undo' OR o.kind = 'hand_out' AND (o.body ->> 'station') = ?2)",
        "bs", op.bytes, sizeof op.bytes, place->station->id);
    if (!query_next(row)) {
        return;
    }
    const struct supply *supply = lending_find_supply(place, query_text(row, 1));
    bool stands = query_int(row, 2) != 0;
    query_end(row);
    if (verdict.code != VERDICT_ACCEPTED) {
        put_refusal(place, &op, &verdict, supply);
    } else if (!stands) {
        html_write(html, "<footer id=\"outcome\"><p role=\"status\">%s %s</p></footer>\n",
                   markup_icon(html, "undo"), html_say(html, MSG_LOAN_DESK_DID_UNDO));
    } else if (supply != nullptr) {
        put_given(place, supply, &op, id);
    }
}
