/* Writes the line with the result of the last lending action. It is read from the op, so it stays
 * true when the page is opened again. */
#include "base/str.h"
#include "core/i18n/msg/lending.h"
#include "features/lending/desk_loan.h"
#include "features/lending/shelf_text.h"
#include "hub/web/lending/parts.h"

static enum msg choose_return_sentence(const struct desk_act *act)
{
    if (act->said.act == THING_LOST) {
        return MSG_LOAN_DESK_DID_LOSE;
    }
    if (act->said.act == THING_BROKEN) {
        return MSG_LOAN_DESK_DID_BREAK;
    }
    if (act->verdict.limit > 0) {
        return MSG_LOAN_DESK_DID_ARRIVE;
    }
    if (act->ticket[0] == '\0') {
        return MSG_LOAN_DESK_DID_MEND;
    }
    return MSG_LOAN_DESK_DID_RETURN;
}

static enum msg choose_sentence(const struct desk_act *act)
{
    switch (act->kind) {
    case OP_LEND:
        return MSG_LOAN_DESK_DID_LEND;
    case OP_LOAN_EXTEND:
        return MSG_LOAN_DESK_DID_EXTEND;
    case OP_FORGIVE:
        return MSG_LOAN_DESK_DID_FORGIVE;
    case OP_COUNT:
        return MSG_LOAN_DESK_DID_COUNT;
    case OP_MOVE:
        return MSG_LOAN_DESK_DID_ARRIVE;
    default:
        return choose_return_sentence(act);
    }
}

static struct markup describe_details(struct lending_place *place, const struct desk_act *act)
{
    struct html *html = &place->html;
    if (act->kind == OP_COUNT) {
        return html_format(
            html, "%s",
            act->verdict.limit > 0
                ? html_say(html, MSG_LOAN_DESK_COUNT_MISSING, act->said.n, act->verdict.limit)
                : html_say(html, MSG_LOAN_DESK_HERE_N, act->said.n));
    }
    if (act->kind != OP_LEND && act->kind != OP_LOAN_EXTEND) {
        return markup_time(html, act->verdict.judged_at);
    }
    return html_format(html, "%s",
                       text_shelf_due(html->arena, html->lang, act->verdict.due_at, place->now));
}

/* Reminds staff to tell the borrower that borrowing is paused or a loan is overdue. A kiosk says so
 * itself. */
static void put_reminder(struct lending_place *place, const struct verdict *verdict)
{
    struct html *html = &place->html;
    if (verdict->reason == REASON_PAUSED || verdict->reason == REASON_OVERDUE) {
        html_notice(
            html, "warn",
            html_say(html,
                     verdict->reason == REASON_PAUSED ? MSG_LOAN_DESK_PAUSED : MSG_LOAN_DESK_OWES,
                     text_day(html->arena, html->lang, verdict->until)));
    }
}

static void put_act(struct lending_place *place, const char *id)
{
    struct html *html = &place->html;
    struct op_id op;
    struct desk_act act;
    if (!hex_decode(id, op.bytes, sizeof op.bytes) ||
        !desk_loan_read_act(html->store, &op, place->now, &act)) {
        return;
    }
    if (act.kind == OP_LOAN_UNDO || act.is_undone) {
        html_write(html, "<footer id=\"outcome\"><p role=\"status\">%s %s</p></footer>\n",
                   markup_icon(html, "undo"), html_say(html, MSG_LOAN_DESK_DID_UNDO));
        return;
    }
    if (!str_equal(act.said.station, place->station->id)) {
        return;
    }
    html_write(
        html,
        "<footer id=\"outcome\"><p class=\"grow\" role=\"status\">"
        "<span class=\"green\">%s %s</span> <span class=\"small\">%s</span></p>",
        markup_icon(html, "check"),
        html_say(html, choose_sentence(&act), lending_name(place, act.said.group, act.said.thing)),
        describe_details(place, &act));
    if (act.may_undo) {
        lending_begin_form(place, "");
        html_hidden(html, "op", id);
        html_button(html, (struct web_button){html_say(html, MSG_LOAN_DESK_UNDO),
                                              .classes = "plain little", .name = "move",
                                              .value = "undo"});
        html_write(html, "</form>");
    }
    put_reminder(place, &act.verdict);
    html_write(html, "</footer>\n");
}

void lending_put_outcome(struct lending_place *place)
{
    static const struct {
        const char *word;
        enum msg sentence;
    } refusals[] = {{"code", MSG_LOAN_DESK_BAD_CODE},     {"unknown", MSG_LOAN_DESK_UNKNOWN},
                    {"changed", MSG_LOAN_DESK_CHANGED},   {"undo", MSG_LOAN_DESK_NO_UNDO},
                    {"number", MSG_LOAN_DESK_BAD_NUMBER}, {"failed", MSG_LOAN_DESK_FAILED}};
    struct html *html = &place->html;
    const char *done = turn_query(place->turn, "done");
    const char *refused = turn_query(place->turn, "refused");
    for (size_t i = 0; refused != nullptr && i < sizeof refusals / sizeof refusals[0]; i++) {
        if (str_equal(refused, refusals[i].word)) {
            html_write(html, "<div class=\"body\" id=\"outcome\">");
            html_outcome(html, "bad", html_say(html, refusals[i].sentence));
            html_write(html, "</div>\n");
        }
    }
    if (done != nullptr && refused == nullptr) {
        put_act(place, done);
    }
    if (turn_query(place->turn, "given") != nullptr) {
        lending_put_hand_out(place, turn_query(place->turn, "given"));
    }
    const char *group = turn_query(place->turn, "group");
    const struct lendable *named =
        done != nullptr && group != nullptr
            ? catalogue_find_group(place->catalogue, place->station->id, group)
            : nullptr;
    if (named != nullptr && named->lent == LENT_SCANNED) {
        html_write(html, "<div class=\"body\" id=\"outcome\">");
        html_outcome(html, "good", html_say(html, MSG_DESK_SUPPLY_NAMED));
        html_write(html, "</div>\n");
    }
}
