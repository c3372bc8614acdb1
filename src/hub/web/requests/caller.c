/* The card on which staff note what the resident says on the phone (features/requests/caller.h). */
#include "features/requests/caller.h"
#include "core/i18n/msg/desk_work.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tickets.h"
#include "core/staff/envelope.h"
#include "core/staff/stead.h"
#include "hub/html/rating.h"
#include "hub/web/requests/parts.h"

static bool offers(const struct request_view *view, enum op_kind kind)
{
    return request_role_has_holder(view->summary.status.role) &&
           caller_may_note(&view->turn->member, &view->rights) &&
           caller_offers(&view->summary.status, kind);
}

static void put_ratings(struct html *html, bool is_optional)
{
    html_write(html, "<fieldset><legend>%s</legend>", html_say(html, MSG_CALLER_HOW));
    html_ratings(html, 0, true);
    if (is_optional) {
        html_choose(html, (struct web_choice){html_say(html, MSG_CALLER_UNSAID), "rating", "0",
                                              .is_required = true});
    }
    html_write(html, "</fieldset>");
}

static void put_form(const struct request_view *view, enum op_kind kind, enum msg label)
{
    struct html *html = view->html;
    request_view_begin_form(view, kind, "stack close");
    if (kind == OP_WITHDRAW) {
        html_write(html, "<p>%s</p>", html_say(html, MSG_CALLER_WITHDRAW_SURE));
    } else if (kind == OP_REOPEN) {
        struct web_draft draft = request_view_draft(view, op_kind_word(kind), "");
        draft_put_permit(html, &draft);
        html_textarea(html, (struct web_field){html_say(html, MSG_REOPEN_ASK), "note",
                                               draft_field(&draft, "note", html->arena),
                                               .more = html_attributes(
                                                   html, " data-limit=\"%d\" rows=\"2\" required",
                                                   REQUEST_WORDS_CHARACTERS)});
    } else if (!view->summary.status.is_rated) {
        put_ratings(html, kind == OP_CONFIRM);
    }
    bool is_main = kind == OP_CONFIRM && view->summary.status.state == REQUEST_DONE;
    struct web_button button = {html_say(html, label), .classes = is_main ? "primary" : nullptr};
    html_write(html, "<div class=\"line\">%s</div></form>", markup_button(html, button));
}

static void put_folded_form(const struct request_view *view, enum op_kind kind, enum msg summary,
                            enum msg label)
{
    html_write(view->html, "<details><summary class=\"btn plain wraps\">%s</summary>",
               html_say(view->html, summary));
    put_form(view, kind, label);
    html_write(view->html, "</details>");
}

void request_put_follow_up(const struct request_view *view)
{
    struct html *html = view->html;
    bool is_to_ring = row_int(view->details, "is_to_ring") != 0;
    if (!offers(view, OP_CONFIRM) && !offers(view, OP_RATE) && !offers(view, OP_WITHDRAW) &&
        !offers(view, OP_REOPEN)) {
        return;
    }
    const char *title = html_say(html, is_to_ring ? MSG_STAFF_WHY_TO_RING : MSG_CALLER_TITLE);
    html_card_begin(html, (struct web_card){title, .classes = "caller"});
    html_write(html, "<div class=\"body stack close\">");
    if (request_is_open(view->summary.status.state) && request_view_allows(view, OP_REQUEST_NOTE)) {
        request_view_begin_form(view, OP_KIND_COUNT, "line");
        html_hidden(html, "move", REQUEST_CHASED);
        html_submit(html, html_say(html, MSG_CHASED_BUTTON), "little wraps");
    }
    if (offers(view, OP_CONFIRM)) {
        put_form(view, OP_CONFIRM, MSG_CALLER_CONFIRM);
    } else if (offers(view, OP_WITHDRAW)) {
        put_folded_form(view, OP_WITHDRAW, MSG_CALLER_WITHDRAW, MSG_TICKET_DO_WITHDRAW);
    } else if (view->summary.rating != 0 && offers(view, OP_RATE)) {
        put_folded_form(view, OP_RATE, MSG_CALLER_CORRECT, MSG_CALLER_RATE);
    } else if (offers(view, OP_RATE)) {
        put_form(view, OP_RATE, MSG_CALLER_RATE);
    }
    if (offers(view, OP_REOPEN)) {
        put_folded_form(view, OP_REOPEN, MSG_CALLER_REOPEN, MSG_CALLER_REOPEN_DO);
    }
    if (is_to_ring) {
        request_view_put_button(view, OP_FOLLOW_UP, "unreached", "",
                                html_say(html, MSG_STAFF_MOVE_UNREACHED));
    }
    html_write(html, "</div>");
    html_card_end(html);
}

bool request_take_callers_move(struct turn *turn, enum op_kind kind)
{
    struct counter_job *job = turn->job;
    const char *chosen = request_take_words(turn, "rating");
    const char *step = request_take_words(turn, "turn");
    const char *note = request_take_words(turn, "note");
    int64_t rating = 0;
    if (!number_parse(turn->rest, job->ticket) || chosen == nullptr || step == nullptr ||
        note == nullptr ||
        (chosen[0] != '\0' &&
         !str_to_int(chosen, 0, kind == OP_WITHDRAW ? 0 : TICKET_RATINGS, &rating)) ||
        (kind == OP_RATE && rating == 0)) {
        return false;
    }
    job->kind = kind;
    buf_printf(&job->said, "{\"ticket\":\"%s\"", job->ticket);
    put_text(&job->said, "helper", turn->member.id);
    put_text(&job->said, "via", CALLER_VIA);
    if (rating > 0) {
        put_int(&job->said, "rating", rating);
    }
    if (kind == OP_REOPEN && note[0] != '\0') {
        put_text(&job->said, "note", note);
    }
    buf_putc(&job->said, '}');
    stead_make_ids(turn->store, turn->counter->env, kind,
                   arena_printf(turn->arena, "yizhan counter caller 1 %s %s %s %s", turn->cookie,
                                step, op_kind_word(kind), job->said.data),
                   &job->op, nullptr);
    return true;
}

void request_submit_callers_move(struct counter_job *job, struct store *store)
{
    struct envelope envelope;
    SCOPED_FREE unsigned char *box = nullptr;
    job->status =
        envelope_seal_texts(store, job->counter->env, job->kind, &job->said, &box, &envelope);
    if (job->status == OK) {
        job->status =
            stead_submit(store, job->counter->env, job->kind, &job->op, "", job->said.data,
                         box != nullptr ? &envelope : nullptr, &job->verdict);
    }
}
