/* The short page for an action on a request that needs a text or a time, such as completing or
 * postponing it. */
#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/words_in_english.h"
#include "core/i18n/ready.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "features/api_keys/api_key.h"
#include "features/matching/need.h"
#include "features/requests/times.h"
#include "features/wall/posting.h"
#include "hub/html/moment_field.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/photos/photos.h"
#include "hub/web/requests/job_parts.h"
#include "hub/web/requests/regroup.h"
#include "hub/web/requests/visit_form.h"

bool request_has_move_page(enum op_kind kind)
{
    return kind == OP_AGREE || ready_is_for(kind) || request_job_has_page(kind) ||
           regroup_is_move((int)kind);
}

static void put_choice(struct html *html, const char *name, const char *value, bool is_chosen,
                       const char *label)
{
    html_choose(
        html, (struct web_choice){label, name, value, .is_chosen = is_chosen, .is_required = true});
}

/* Writes one radio button with a numeric value. It is selected if the draft has that value, or if
 * the draft has none and the value is `usual`. */
static void put_number(struct html *html, const struct web_draft *draft, const char *name,
                       int64_t value, int64_t usual, const char *label)
{
    const char *text = text_number(html->arena, value);
    const char *kept = draft_field(draft, name, html->arena);
    put_choice(html, name, text, kept[0] != '\0' ? str_equal(kept, text) : value == usual, label);
}

static void begin_choices(struct html *html, enum msg legend)
{
    html_write(html, "<fieldset><legend>%s</legend><div class=\"choices\">\n",
               html_say(html, legend));
}

static void end_choices(struct html *html)
{
    html_write(html, "</div></fieldset>\n");
}

/* Lists the external systems that could handle this request through the API. A discreet request
 * gets none, because the API tells them nothing confidential. */
static size_t list_systems(const struct request_view *view, const char ***out)
{
    struct html *html = view->html;
    size_t all =
        view->summary.is_discreet || !need_allows_party(html->store, view->summary.ticket, "")
            ? 0
            : api_key_list_handlers(html->store, view->summary.station, html->arena, out);
    size_t n = 0;
    for (size_t i = 0; i < all; i++) {
        if (!str_equal((*out)[i], row_text(view->details, "owner"))) {
            (*out)[n++] = (*out)[i];
        }
    }
    return n;
}

static void put_systems(const struct request_view *view, const char *chosen)
{
    const char **systems = nullptr;
    for (size_t i = 0, n = list_systems(view, &systems); i < n; i++) {
        put_choice(view->html, "to", systems[i], str_equal(systems[i], chosen), systems[i]);
    }
}

/* Writes the notice about external systems. It is shown whichever recipient is chosen, because the
 * member may type first and choose afterwards. */
static void put_system_notice(const struct request_view *view)
{
    struct html *html = view->html;
    const char **systems = nullptr;
    size_t n = list_systems(view, &systems);
    if (n == 0) {
        return;
    }
    for (size_t i = 0; i < n; i++) {
        systems[i] = arena_strndup(html->arena, systems[i], passed_measure_system(systems[i]));
    }
    html_hidden(html, "system_notice", "1");
    html_notice(html, "warn",
                text_fmt(html->arena, html->lang, MSG_REQUESTS_SYSTEM_READS,
                         text_join(html->arena, html->lang, systems, n)));
}

/* Lists the colleagues to whom the request can be transferred, with the officers of its grid
 * marked. */
static void put_colleagues(const struct request_view *view, const struct web_draft *draft)
{
    struct html *html = view->html;
    const char *ticket = view->summary.ticket, *owner = row_text(view->details, "owner");
    const char *grid = view->summary.is_discreet ? "" : row_text(view->details, "grid");
    const char *chosen = draft_field(draft, "to", html->arena);
    size_t room = member_list(html->store, view->summary.station, nullptr, 0);
    struct member *all = arena_array(html->arena, room + 1, sizeof *all);
    size_t n = member_list(html->store, view->summary.station, all, room);
    begin_choices(html, MSG_COUNTER_TO);
    for (size_t i = 0; i < n && i < room; i++) {
        const struct member *one = &all[i];
        if (one->is_active && !str_equal(one->id, owner) &&
            !str_equal(one->id, view->turn->member.id) &&
            right_to_have(html->store, ticket, one) == REASON_NONE) {
            put_choice(html, "to", one->id, str_equal(one->id, chosen),
                       member_has_grid(one, grid)
                           ? text_fmt(html->arena, html->lang, MSG_REQUESTS_OF_GRID, one->name)
                           : one->name);
        }
    }
    put_systems(view, chosen);
    put_choice(html, "to", "", false, text_get(html->lang, MSG_COUNTER_TO_ANYBODY));
    end_choices(html);
}

static void put_delays(const struct request_view *view, const struct web_draft *draft)
{
    struct html *html = view->html;
    for (const struct job_visit *visit = job_list_visits(
             html->store, &(struct job){.ticket = view->summary.ticket}, html->arena);
         visit != nullptr; visit = visit->next) {
        enum msg words =
            visit->is_neighbours ? MSG_PASSED_DELAY_KEEPS_VISIT : MSG_PASSED_DELAY_ENDS_VISIT;
        bool may_read = !view->summary.is_discreet || row_int(view->details, "agreed_at") != 0;
        if (may_read && visit->until > html->now) {
            html_notice(html, "warn",
                        html_say(html, words, job_say_visit(visit, html->lang, html->arena)));
        }
    }
    begin_choices(html, MSG_COUNTER_UNTIL);
    for (int i = 0; i < DELAYS; i++) {
        instant until = times_delayed(store_catalogue(html->store), view->summary.station,
                                      view->summary.due_at, times_delays[i], html->now);
        put_number(html, draft, "number", until, -1,
                   text_moment(html->arena, html->lang, until, html->now));
    }
    end_choices(html);
    const char *typed = draft_field(draft, "until", html->arena);
    instant due_at = 0;
    html_input(html, (struct web_field){
                         html_say(html, MSG_FINDING_OTHER_DAY), "until", typed, "until",
                         .error = typed[0] != '\0' ? times_read_due(typed, html->now, html->lang,
                                                                    html->arena, &due_at)
                                                   : nullptr,
                         .classes = "own-day", .more = html_moment(html, MOMENT_DAY)});
}

static int find_usual_sentence(const struct request_view *view, enum op_kind kind)
{
    if (kind == OP_DONE) {
        return 1;
    }
    if (kind == OP_TRANSFER) {
        return REQUEST_WHY_ASSIGNED;
    }
    if (view->is_referral) {
        return 0;
    }
    return -1;
}

/* Writes the ready-made sentences for the resident. One is preselected only if it claims nothing
 * beyond the action itself. */
static void put_sentences(const struct request_view *view, enum op_kind kind,
                          const struct web_draft *draft)
{
    struct html *html = view->html;
    bool is_public =
        row_int(view->details, "is_public") != 0 && (kind == OP_DONE || kind == OP_REFUSE);
    int usual = find_usual_sentence(view, kind);
    if (kind != OP_REDO && request_find_wishes(view).reads_english) {
        html_notice(html, "warn", html_say(html, MSG_ENGLISH_CHOOSE_READY));
    }
    /* A transfer's ready-made sentences get the class for-colleague, because none of them fits an
     * outside party. The member's own words do. */
    html_write(html, "<fieldset><legend>%s %s</legend><div class=\"choices%s\">\n",
               html_say(html, kind == OP_REDO ? MSG_COUNTER_NOTE_REDO : MSG_REQUESTS_TELL),
               request_view_format_audience(html, true),
               kind == OP_TRANSFER ? " for-colleague" : "");
    if (kind == OP_TRANSFER) {
        put_number(html, draft, "why", usual, usual, text_get(html->lang, MSG_REQUESTS_ARRANGING));
    }
    for (int i = 0; i < (view->is_referral ? 1 : READY_WORDS); i++) {
        put_number(html, draft, "why", i + 1, usual, text_get(html->lang, ready_words(kind, i)));
    }
    put_number(html, draft, "why", 0, usual, text_get(html->lang, MSG_COUNTER_OWN_WORDS));
    end_choices(html);
    request_view_put_words(view, draft, "note", MSG_REQUESTS_OWN_WORDS, ATTRIBUTES(" rows=\"2\""));
    if (is_public) {
        html_notice(html, "warn", html_say(html, MSG_REQUESTS_IS_PUBLIC));
    }
    struct posting posting;
    struct need_reader reader = {html->store, store_catalogue(html->store), view->summary.station,
                                 html->arena};
    struct need need;
    if (kind == OP_REFUSE &&
        posting_of_source(html->store, view->summary.ticket, html->arena, &posting)) {
        html_notice(html, "warn", html_say(html, MSG_WALL_DESK_IF_REFUSED));
    } else if (kind == OP_DONE && view->description->if_done[0] == '\0' &&
               need_find(&reader, view->summary.ticket, &need) &&
               need_offering(&reader, need.request->id) != nullptr) {
        html_notice(html, "", html_say(html, MSG_MATCHING_IF_DONE, text_in(need.what, html->lang)));
    }
}

static void put_fields(const struct request_view *view, enum op_kind kind,
                       const struct web_draft *draft)
{
    struct html *html = view->html;
    if (request_job_has_page(kind)) {
        request_put_job_fields(view, kind, draft);
    } else if (kind == OP_AGREE) {
        visit_form_put(view, draft);
    } else if (kind == OP_TRANSFER) {
        put_colleagues(view, draft);
        request_put_parties(view, draft);
        put_sentences(view, kind, draft);
        html_write(html, "<div class=\"stack for-colleague\">");
        put_system_notice(view);
        html_write(html, "</div>");
    } else {
        if (kind == OP_DELAY) {
            put_delays(view, draft);
        } else if (view->is_referral) {
            html_hidden(html, "referred", "1");
            html_notice(html, "", html_say(html, MSG_PASSED_REFER_HINT));
        } else if (kind == OP_DONE) {
            request_put_job_credit(view);
        }
        put_sentences(view, kind, draft);
        if (kind == OP_DONE || kind == OP_REFUSE) {
            regroup_put_sharing(view, draft);
        }
    }
}

void request_put_step_button(const struct request_view *view)
{
    const struct staff_description *all = view->description;
    struct arena *arena = view->html->arena;
    if (all->step_path[0] != '\0') {
        const char *href = arena_printf(arena, "%s?station=%s", ledger_link(arena, all->step_path),
                                        view->summary.station);
        html_button(view->html, (struct web_button){all->step, nullptr, "primary", .href = href});
    }
}

static void put_form(const struct request_view *view, enum op_kind kind,
                     const struct web_draft *draft)
{
    struct html *html = view->html;
    if (regroup_is_move((int)kind)) {
        regroup_put_form(view, kind);
        return;
    }
    request_view_begin_form(view, kind, "stack");
    draft_put_permit(html, draft);
    bool is_early = kind == OP_DONE && view->description->if_done[0] != '\0';
    if (is_early) {
        html_notice(html, "warn", view->description->if_done);
        request_put_step_button(view);
    }
    if (kind == OP_TRANSFER && row_int(view->details, "is_visit_unconfirmed") != 0) {
        html_notice(html, "warn", html_say(html, MSG_PHONE_VISIT_CONFIRM));
    }
    if (kind == OP_DONE || kind == OP_JOB_FINISH) {
        photos_put_field(view->turn, html, view->summary.ticket);
    }
    html_write(html, "<div class=\"card\"><div class=\"body stack\">");
    put_fields(view, kind, draft);
    if (!request_job_has_page(kind)) {
        html_write(html, "</div></div>\n<div class=\"card\">");
        request_view_put_note(view, draft, MSG_REQUESTS_NOTE_OPTIONAL, "body", 1);
    } else {
        html_write(html, "</div>");
    }
    struct web_button button = {view->is_referral
                                    ? html_say(html, MSG_PASSED_REFER_DO)
                                    : html_say_word(html, "requests_do", op_kind_word(kind)),
                                .classes = is_early ? "large" : "primary large"};
    if (kind == OP_DONE) {
        button.more =
            photos_make_attributes(view->turn, html, view->summary.ticket, view->summary.kind);
    } else if (kind == OP_JOB_FINISH) {
        /* Only a form with photos goes through the browser's offline queue (phone/outbox.js), which
         * holds the shrunken files. */
        button.more = html_attributes(
            html,
            " formenctype=\"multipart/form-data\" formaction=\"" COUNTER_ROOT COUNTER_PHOTOS
            "/matter/%s\""
            " data-entry=\"%s · %s\" data-onward=\"" COUNTER_ROOT "/matter/%s\" data-photos-only",
            view->summary.ticket, view->summary.kind,
            html_say_word(html, "event", JOB_EVENT_FINISHED), view->summary.ticket);
    }
    html_write(html, "</div>\n<div class=\"dock\">%s</div></form>\n", markup_button(html, button));
}

void request_put_move_page(const struct request_view *view, enum op_kind kind)
{
    struct html *html = view->html;
    const char *move = view->is_referral ? REQUEST_REFER : op_kind_word(kind);
    const char *back = html_address(html->arena, COUNTER_ROOT "/matter/%s", view->summary.ticket);
    struct web_draft draft = request_view_draft(view, move, arena_printf(html->arena, "/%s", move));
    request_view_put_head(view, view->is_referral ? html_say(html, MSG_PASSED_REFER_ASK)
                                                  : html_say_word(html, "requests_ask", move));
    /* The form was posted, and is shown again because it has an error. */
    if (view->turn->request->form != nullptr) {
        draft.fields = view->turn->request->form;
        html_outcome(html, "bad", html_say(html, MSG_INTAKE_NOT_YET));
    } else {
        page_outcome(html, view->turn->session, view->details);
    }
    if (request_job_has_page(kind) ? request_job_allows(view, kind)
                                   : request_view_allows(view, kind)) {
        put_form(view, kind, &draft);
        return;
    }
    html_write(html, "<div class=\"stack\">");
    html_notice(html, "", html_say(html, MSG_REQUESTS_NOT_NOW));
    request_view_put_unused(view, &draft);
    draft_put_notice(html, &draft);
    struct web_button button = {html_say(html, MSG_REQUESTS_BACK), .href = back};
    html_write(html, "<p>%s</p></div>\n", markup_button(html, button));
}
