/* The pages on which staff file a request for a caller. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/staff.h"
#include "features/requests/jot.h"
#include "features/wall/answered.h"
#include "features/wall/posting.h"
#include "hub/form/form.h"
#include "hub/web/frame.h"
#include "hub/web/intake/call.h"
#include "hub/web/intake/intake.h"

static bool is_listed(const struct intake *intake, const struct request_kind *kind)
{
    return phone_in_may_file(intake->call.member, intake->call.station, kind) &&
           kind != catalogue_find_jot(intake->catalogue, intake->call.station) &&
           catalogue_wall_answered_by(intake->catalogue, intake->call.station, kind->id) == nullptr;
}

/* Sets the public posting `id` that the caller's request responds to, and returns whether that is
 * valid. A request to follow a posting needs one, but a claim (an offer to fulfil one) may leave
 * the choice for later. */
static bool choose_posting(struct intake *intake, const struct request_kind *kind, const char *id)
{
    struct phone_in *call = &intake->call;
    struct posting posting;
    const struct wall *wall =
        catalogue_wall_answered_by(intake->catalogue, call->station, kind->id);
    if (id == nullptr) {
        return wall == nullptr || !str_equal(wall->follows, kind->id);
    }
    wall = posting_find(call->store, id, call->arena, &posting)
               ? catalogue_find_wall(intake->catalogue, posting.wall)
               : nullptr;
    if (wall == nullptr || !str_equal(wall->answers, kind->id) ||
        !str_equal(posting.station, call->station)) {
        return false;
    }
    struct answered_posting *answered = arena_alloc(call->arena, sizeof *answered);
    *answered = answered_make(intake->catalogue, wall, &posting, call->lang);
    call->posting = answered;
    return true;
}

/* Writes the link to one kind of request. Its form starts with what staff have typed into the note
 * beside the list. */
static void put_kind(struct intake *intake, const struct request_kind *kind)
{
    struct html *html = &intake->html;
    const char *href = intake_link(intake, arena_printf(html->arena, "/new/request/%s", kind->id));
    if (intake->call.kind != nullptr) {
        href = counter_add_query(
            html->arena, href,
            arena_printf(html->arena, "tab=%s&noted=1", intake->staff->turn->tab));
    }
    html_write(html,
               "<li>%s<span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a></span></li>\n",
               markup_icon(html, kind->icon), href, kind->name);
}

static void put_kinds(struct intake *intake)
{
    struct html *html = &intake->html;
    const struct catalogue *catalogue = intake->catalogue;
    struct markup line =
        html_format(html, "<span class=\"small\">%s</span>", html_say(html, MSG_INTAKE_KINDS_LINE));
    html_card_begin(html, (struct web_card){html_say(html, MSG_INTAKE_KINDS), .beside = line});
    html_write(html, "<ul class=\"rows kinds\">\n");
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        const struct wall *wall =
            catalogue_wall_answered_by(catalogue, intake->call.station, kind->id);
        if (wall != nullptr && wall_is_claimed_by(catalogue, kind->id)) {
            intake_put_row(intake, kind->icon,
                           arena_printf(html->arena, COUNTER_LEDGER "/walls/%s", wall->id),
                           text_in(kind->name, html->lang), nullptr);
        } else if (is_listed(intake, kind)) {
            put_kind(intake, kind);
        }
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

/* Warns if the station has no kiosk. It is skipped after a POST, whose errors include the same
 * sentence. */
static void put_kiosk_warning(struct intake *intake)
{
    char kiosk[KIOSK_ID_SIZE];
    if (intake->call.errors == nullptr &&
        !jot_find_kiosk(intake->call.store, intake->call.station, kiosk)) {
        html_notice(&intake->html, "warn", html_say(&intake->html, MSG_INTAKE_NO_KIOSK));
    }
}

static const struct station *find_station(const struct intake *intake)
{
    return catalogue_find_station(intake->catalogue, intake->call.station);
}

static void put_promises(struct intake *intake)
{
    struct html *html = &intake->html;
    const struct request_kind *kind = intake->call.kind;
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_INTAKE_PROMISE),
                                            .id = "usual-promise"});
    html_write(html, "<div class=\"body\"><dl class=\"facts\">");
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        html_fact(html, text_in(kind->urgencies[i].name, html->lang),
                  promise_words_say(find_station(intake), &kind->urgencies[i], html->now,
                                    html->lang, html->arena));
    }
    html_write(html, "</dl></div>");
    html_card_end(html);
}

/* Writes the fields for an outside work order. Errors are shown only after the form is sent, except
 * that an order number that is already on file is pointed out at once. */
static void put_order(struct intake *intake)
{
    struct order_fields order = intake_read_order(intake);
    for (size_t i = 0; intake->call.errors == nullptr && i < ORDER_FIELDS; i++) {
        order.errors[i] = i == ORDER_NUMBER ? order.errors[i] : nullptr;
    }
    if (intake->call.posting == nullptr) {
        order_fields_put(&intake->html, &order, true);
    }
}

static enum counter_next show(struct intake *intake)
{
    struct html *html = &intake->html;
    const struct request_kind *kind = intake->call.kind;
    intake_begin_page(intake, false);
    if (kind == nullptr) {
        put_kinds(intake);
        return frame_end(intake->staff->turn, html);
    }
    bool is_note = !is_listed(intake, kind) && intake->call.posting == nullptr;
    html_write(html, "<div class=\"split %s\">", is_note ? "kinds-first" : "wide");
    if (is_note) {
        put_kinds(intake);
    }
    const char *line = promise_words_fit(find_station(intake), text_in(kind->line, html->lang),
                                         html->now, html->arena);
    intake_begin_form(intake, is_note ? draft_title_of(MSG_INTAKE_OTHER_MATTER) : kind->name,
                      (struct text){line, line});
    if (kind->answer_hours > 0) {
        html_notice(html, "", html_say(html, MSG_STAFF_IS_PUBLIC));
    }
    if (intake->call.posting != nullptr) {
        html_notice(html, "",
                    html_say(html, MSG_MATCHING_PAIR, html_say(html, MSG_WALL_ABOUT),
                             intake->call.posting->shown));
    }
    put_kiosk_warning(intake);
    intake_put_danger_advice(intake);
    put_order(intake);
    intake_put_questions(intake);
    intake_end_form(intake, &kind->contact, text_get(html->lang, MSG_COUNTER_JOT_DO));
    if (!is_note) {
        html_write(html, "<div class=\"stack\">");
        put_promises(intake);
        struct facts facts = kind->facts;
        facts = services_word_facts(find_station(intake), facts, html->now, html->arena);
        intake_put_facts(intake, &facts);
        html_write(html, "</div>");
    }
    html_write(html, "</div>");
    return frame_end(intake->staff->turn, html);
}

static enum counter_next answer(struct intake *intake)
{
    if (intake->staff->turn->request->form != nullptr && intake_send(intake)) {
        return COUNTER_CHANGES;
    }
    return show(intake);
}

/* Returns the station's general note form, or NULL if it has none or the member may not file it. */
static const struct request_kind *find_note(const struct intake *intake)
{
    const struct phone_in *call = &intake->call;
    const struct request_kind *kind = catalogue_find_jot(intake->catalogue, call->station);
    return kind != nullptr && phone_in_may_file(call->member, call->station, kind) ? kind : nullptr;
}

enum counter_next intake_answer_withdrawn(struct intake *intake, const char *path)
{
    if (!intake_find_stranded(intake, path)) {
        counter_refuse(intake->staff->turn, 404, MSG_INTAKE_NOT_OFFERED);
        return COUNTER_ANSWERS;
    }
    intake->call.kind = find_note(intake);
    if (intake->call.kind != nullptr) {
        intake_find_values(intake, INTAKE_NOTE_PATH);
        intake->call.typed = intake->staff->draft.fields[0] != '\0'
                                 ? intake->staff->draft.fields
                                 : intake->staff->stranded.fields;
    }
    return show(intake);
}

enum counter_next intake_answer_note(struct turn *turn)
{
    struct intake intake;
    if (!intake_begin(turn, &intake)) {
        return COUNTER_ANSWERS;
    }
    intake.call.kind = find_note(&intake);
    if (intake.call.kind == nullptr) {
        (void)intake_find_stranded(&intake, INTAKE_NOTE_PATH);
        return show(&intake);
    }
    intake_find_values(&intake, INTAKE_NOTE_PATH);
    return answer(&intake);
}

enum counter_next intake_answer_request(struct turn *turn)
{
    struct intake intake;
    if (!intake_begin(turn, &intake)) {
        return COUNTER_ANSWERS;
    }
    const char *path = arena_printf(turn->arena, "/new/request/%s", turn->rest);
    size_t len = strcspn(turn->rest, "/");
    const struct request_kind *kind = catalogue_find_offered(
        intake.catalogue, arena_strndup(turn->arena, turn->rest, len), intake.call.station);
    if (kind == nullptr || !phone_in_may_file(&turn->member, intake.call.station, kind) ||
        !choose_posting(&intake, kind, turn->rest[len] != '\0' ? turn->rest + len + 1 : nullptr)) {
        return intake_answer_withdrawn(&intake, path);
    }
    intake.call.kind = kind;
    intake_find_values(&intake, path);
    return answer(&intake);
}
