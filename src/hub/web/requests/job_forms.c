/* The forms by which staff pass a request on, and enter the steps of its job. Their fields are:
 *
 *   job      the id of the job that the page has shown
 *   desk, place, words, release0 …, note, until      as the op needs them */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/phrase.h"
#include "features/jobs/route.h"
#include "features/matching/need.h"
#include "features/requests/photos.h"
#include "features/requests/withheld.h"
#include "hub/form/form.h"
#include "hub/web/requests/job_parts.h"
#include "hub/web/requests/job_slip.h"
#include "service/public/job_sheet.h"

constexpr int DESK_CHARACTERS = 40;

bool request_job_has_page(enum op_kind kind)
{
    return kind == OP_JOB_SHOW || kind == OP_JOB_ACCEPT || kind == OP_JOB_TIME ||
           kind == OP_JOB_DECLINE || kind == OP_JOB_FINISH;
}

static const char *name_release(struct arena *arena, size_t i)
{
    return arena_printf(arena, "release%zu", i);
}

/* ---- showing ---- */

/* Writes the choice of photos that the outside party may see. `job` is NULL for a new job, which
 * starts with none released. */
static void put_photos(const struct request_view *view, const struct job *job)
{
    struct html *html = view->html;
    struct request_photo *photos = nullptr;
    size_t n = member_may(view->turn->member.role, RIGHT_OPEN_REQUEST, &view->rights)
                   ? request_photos_list(html->store, view->summary.ticket, html->arena, &photos)
                   : 0;
    if (n == 0) {
        return;
    }
    html_write(html, "<fieldset><legend>%s</legend><div class=\"photos\">",
               html_say(html, MSG_PASSED_PHOTOS));
    for (size_t i = 0; i < n && i < JOB_PHOTOS_MAX; i++) {
        html_write(
            html,
            "<label class=\"check\"><input type=\"checkbox\" name=\"%s\" value=\"%s\"%a>"
            "<img loading=\"lazy\" src=\"" COUNTER_ROOT "/photo/%s.jpg\" alt=\"%s\"></label>",
            name_release(html->arena, i), photos[i].id,
            html_flag(job != nullptr && job_has_released_photo(job, photos[i].id), "checked"),
            photos[i].id, html_say(html, MSG_PHOTOS_NUMBER, i + 1));
    }
    html_write(html, "</div></fieldset>");
}

static void put_words(struct html *html, const char *name, const char *value,
                      struct web_field field, bool is_required)
{
    field.name = name;
    field.value = value;
    field.more = html_attributes(html, " data-limit=\"%d\" rows=\"2\"%a", REQUEST_WORDS_CHARACTERS,
                                 html_flag(is_required, "required"));
    html_textarea(html, field);
}

/* Writes the facts that the outside party gets. The party reads them from the request itself, so
 * staff need not type them, and corrections carry over. */
static void put_sheet(const struct request_view *view, const struct job_sheet *sheet)
{
    struct html *html = view->html;
    bool may_read = member_may(view->turn->member.role, RIGHT_OPEN_REQUEST, &view->rights);
    html_write(html, "<fieldset id=\"sheet\"><legend>%s</legend><dl class=\"facts\">",
               html_say(html, MSG_PASSED_SHEET));
    html_fact(html, html_say(html, MSG_REQUESTS_KIND), view->summary.kind);
    html_fact(html, html_say(html, MSG_JOB_PAGE_PLACE),
              may_read || view->summary.where[0] != '\0' ? sheet->place : nullptr);
    for (size_t i = 0; i < sheet->answers_len; i++) {
        html_fact(html, sheet->answers[i].question, sheet->answers[i].answer);
    }
    html_write(html, "</dl></fieldset>");
}

/* Writes a checkbox for giving the outside party the location that the resident typed. It may
 * include a door number, so the party gets it only if staff tick the box. */
static void put_typed_place(const struct request_view *view, const struct job_sheet *sheet,
                            const struct web_draft *draft, const char *words)
{
    struct html *html = view->html;
    const char *place = view->summary.where;
    if (view->summary.is_place_typed && strstr(sheet->place, place) == nullptr &&
        strstr(words, place) == nullptr && !withheld_is(html->store, view->summary.ticket)) {
        html_write(html,
                   "<label class=\"check\"><input type=\"checkbox\" name=\"place\" value=\"%s\"%a>"
                   "%s</label>",
                   place, html_flag(draft_field(draft, "place", html->arena)[0] != '\0', "checked"),
                   html_say(html, MSG_TYPED_PLACE_RELEASE, place));
    }
}

static void put_released(const struct request_view *view, const struct job *job,
                         const struct web_draft *draft)
{
    struct html *html = view->html;
    const char *words = draft_field(draft, "words", html->arena);
    const struct job_reader reader = {html->store, view->reader.keys, html->arena, html->lang,
                                      html->now};
    const struct job planned = {.ticket = view->summary.ticket, .kind = "", .name = {"", ""}};
    struct job_sheet sheet = job_sheet_read(&reader, &planned);
    put_sheet(view, &sheet);
    words = words[0] == '\0' && job != nullptr ? request_job_read(view, job->words) : words;
    if (!view->summary.is_place_typed || strstr(words, view->summary.where) == nullptr) {
        job_slip_put_place_offer(view->turn, html, view->summary.ticket, &sheet);
    }
    put_typed_place(view, &sheet, draft, words);
    put_words(html, "words", words, (struct web_field){.label = html_say(html, MSG_PASSED_WORDS)},
              false);
    put_photos(view, job);
    html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_PASSED_SHOWN_HINT));
}

static void put_party(struct html *html, const char *id, const char *name, const char *chosen)
{
    const char *value = arena_printf(html->arena, REQUEST_TO_PARTY "%s", id);
    html_choose(html, (struct web_choice){name, "to", value, .is_chosen = str_equal(value, chosen),
                                          .is_required = true});
}

/* Lists the partner organisations to which the request can be passed, with the suggested ones
 * first. Suggestions reveal the resident's estate, so they need the right to read the address. */
static void put_partners(const struct request_view *view, const char *present, const char *chosen)
{
    struct html *html = view->html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    bool may_read = member_may(view->turn->member.role, RIGHT_OPEN_REQUEST, &view->rights);
    struct route_match *matches = nullptr;
    size_t n = route_suggest(html->store, may_read ? view->reader.keys : nullptr,
                             view->summary.ticket, html->arena, &matches);
    const char *skipped = present;
    for (size_t i = 0; i < n + catalogue_len(catalogue, CONTENT_PARTNER); i++) {
        const struct partner *partner =
            i < n ? matches[i].partner : &catalogue_partners(catalogue)[i - n];
        const char *name = text_in(partner->name, html->lang);
        if (catalogue_is_for(partner->station, view->summary.station) &&
            !id_set_has(skipped, partner->id) &&
            need_allows_party(html->store, view->summary.ticket, partner->id)) {
            put_party(html, partner->id, i < n ? html_say(html, MSG_PARTY_SUGGESTED, name) : name,
                      chosen);
            skipped = i < n ? id_set_with(html->arena, skipped, partner->id) : skipped;
        }
    }
}

void request_put_parties(const struct request_view *view, const struct web_draft *draft)
{
    struct html *html = view->html;
    const struct job *job = view->job;
    const char *chosen = draft_field(draft, "to", html->arena);
    const char *present = job != nullptr && job_state_is_with_party(job->state) ? job->party : "";
    if (!request_job_allows(view, OP_JOB_PASS)) {
        return;
    }
    html_hidden(html, "job", job != nullptr ? job->id : "");
    html_write(html, "<fieldset class=\"parties\"><legend>%s</legend><div class=\"choices\">\n",
               html_say(html, MSG_PASSED_OUTSIDE));
    put_partners(view, present, chosen);
    if (need_allows_party(html->store, view->summary.ticket, "")) {
        put_party(html, "", text_get(html->lang, MSG_PASSED_OTHER_OFFICE), chosen);
    } else {
        const char *helper = need_helper(html->store, view->summary.ticket, html->arena);
        html_notice(html, "", html_say(html, MSG_PASSED_HAS_HELPER, text_said(html->lang, helper)));
    }
    html_write(html, "</div></fieldset>\n<div class=\"stack for-party\">");
    html_input(html, (struct web_field){
                         html_say(html, MSG_PASSED_OTHER_NAME), "desk",
                         draft_field(draft, "desk", html->arena), .classes = "for-desk",
                         .more = html_attributes(html, " data-limit=\"%d\"", DESK_CHARACTERS)});
    put_released(view, nullptr, draft);
    html_write(html, "</div>");
}

static void put_time(struct html *html, instant at, const char *label)
{
    html_choose(html, (struct web_choice){label, "until", text_number(html->arena, at),
                                          .is_required = true});
}

static void put_times(struct html *html, const char *ticket, bool may_be_unknown)
{
    struct job_reader reader = {html->store, nullptr, html->arena, html->lang, html->now};
    struct job_time times[JOB_TIMES_MAX];
    size_t n = job_sheet_list_times(&reader, ticket, JOB_TIMES_USUAL, times);
    html_write(html, "<fieldset><legend>%s</legend><div class=\"choices\">\n",
               html_say(html, MSG_PASSED_WHEN));
    for (size_t i = 0; i < n; i++) {
        put_time(html, times[i].until, times[i].label);
    }
    if (may_be_unknown) {
        put_time(html, 0, text_get(html->lang, MSG_PASSED_WHEN_UNKNOWN));
    }
    html_write(html, "</div></fieldset>\n");
}

void request_put_job_fields(const struct request_view *view, enum op_kind kind,
                            const struct web_draft *draft)
{
    struct html *html = view->html;
    bool is_finish = kind == OP_JOB_FINISH;
    html_hidden(html, "job", view->job->id);
    if (kind == OP_JOB_SHOW) {
        put_released(view, view->job, draft);
    } else if (kind == OP_JOB_ACCEPT && !job_may_name_time(view->job, html->now)) {
        request_put_job_visits(html, view->job);
    } else if (kind == OP_JOB_ACCEPT || kind == OP_JOB_TIME) {
        put_times(html, view->summary.ticket, kind == OP_JOB_ACCEPT);
    } else {
        struct web_field field = {
            .label = html_say(html, is_finish ? MSG_PASSED_HOW : MSG_PASSED_REASON),
            .beside = html_format(html, " %s", request_view_format_audience(html, is_finish))};
        put_words(html, "note", draft_field(draft, "note", html->arena), field, !is_finish);
        html_notice(html, "", is_finish ? html_say(html, MSG_PASSED_FINISH_HINT) : nullptr);
    }
}

/* ---- handling the posted forms ---- */

static const char *take_photos(const struct turn *turn)
{
    const char *all = "";
    for (size_t i = 0; i < JOB_PHOTOS_MAX; i++) {
        char id[JOB_ID_SIZE];
        if (form_take(turn->request->form, name_release(turn->arena, i), id, sizeof id) &&
            id[0] != '\0') {
            all = arena_printf(turn->arena, "%s%s%s", all, all[0] != '\0' ? " " : "", id);
        }
    }
    return all;
}

/* Returns the posted text for the outside party. If staff ticked the resident's typed location,
 * that is its first line. */
static const char *take_released_words(const struct turn *turn)
{
    const char *place = request_take_words(turn, "place"),
               *words = request_take_words(turn, "words");
    if (place == nullptr || words == nullptr) {
        return nullptr;
    }
    if (place[0] == '\0') {
        return words;
    }
    return arena_printf(turn->arena, "%s%s%s",
                        phrase_fill(turn->arena, LANG_ZH, MSG_TYPED_PLACE_LINE, place, ""),
                        words[0] != '\0' ? "\n" : "", words);
}

bool request_sign_job(struct turn *turn, enum op_kind kind, const char *party)
{
    bool releases = kind == OP_JOB_PASS || kind == OP_JOB_SHOW;
    bool has_note = kind == OP_JOB_DECLINE || kind == OP_JOB_FINISH;
    const char *until = request_take_words(turn, "until"), *told = request_take_words(turn, "told");
    struct job_body body = {
        .ticket = turn->job->ticket,
        .job = request_take_words(turn, "job"),
        .by = turn->member.id,
        .party = party,
        .has_told = kind == OP_JOB_REMIND && told != nullptr && told[0] != '\0',
        .desk = kind == OP_JOB_PASS && party[0] == '\0' ? request_take_words(turn, "desk") : "",
        .words = releases ? take_released_words(turn) : "",
        .photos = releases ? take_photos(turn) : "",
        .note = has_note ? request_take_words(turn, "note") : ""};
    if (until == nullptr || body.job == nullptr || body.desk == nullptr || body.words == nullptr ||
        body.note == nullptr ||
        (until[0] != '\0' && !str_to_int(until, 0, INT64_MAX, &body.until))) {
        return false;
    }
    SCOPED_SECRET_BUF text = {};
    job_put_body(turn->store, &body, &text);
    signed_whole(turn, kind, text.data);
    return true;
}
