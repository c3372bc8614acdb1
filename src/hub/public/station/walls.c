/* The phone pages of a wall (a public board of requests), and of one posting with the form that
 * offers to fulfil it. */
#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/phone.h"
#include "features/wall/answered.h"
#include "features/wall/posting.h"
#include "hub/public/station/described.h"
#include "hub/public/station/offers.h"
#include "service/describe/service.h"

static bool is_free(const struct wall *wall, const struct posting *posting)
{
    return wall->manner == WALL_CLAIM && posting->ended_at == 0 && posting->claim[0] == '\0';
}

static const char *describe(const struct station_visit *page, const struct wall *wall,
                            const struct posting *posting)
{
    const struct html *html = &page->visit.html;
    size_t reached = posting_reached(posting, wall);
    if (posting->is_removed) {
        return text_in(posting_outcome(posting), page->visit.html.lang);
    }
    if (is_free(wall, posting)) {
        return html_say(html, MSG_WALL_FREE);
    }
    return html_say(html, MSG_WALL_STEP_ON,
                    text_date(html->arena, html->lang, posting_step(posting, wall, reached).at),
                    text_in(wall->steps[reached].name, html->lang));
}

static const char *find_heading(const struct station_visit *page, const struct posting *posting)
{
    return posting->ended_at == 0
               ? nullptr
               : html_say(&page->visit.html,
                          posting->is_removed ? MSG_WALL_DROPPED : MSG_WALL_ENDED);
}

static enum route_next show_wall(struct station_visit *page, const struct wall *wall,
                                 const struct page *about)
{
    struct html *html = &page->visit.html;
    size_t n = 0;
    const struct posting *all =
        posting_list(html->store, wall->id, POSTING_FOR_VISITORS, html->now, html->arena, &n);
    station_begin(page, text_in(about->name, html->lang), text_in(about->line, html->lang));
    if (n == 0) {
        html_notice(&page->visit.html, "", html_say(html, MSG_WALL_NONE));
    }
    for (size_t i = 0; i < n; i++) {
        const char *heading = find_heading(page, &all[i]);
        if (i == 0 || heading != find_heading(page, &all[i - 1])) {
            station_begin_rows(page, heading);
        }
        station_put_row(page,
                        (struct station_row){STATION_PATH(page, "walls/%s/%s", wall->id, all[i].id),
                                             nullptr, text_in(all[i].words, html->lang),
                                             describe(page, wall, &all[i])});
        if (i + 1 == n || heading != find_heading(page, &all[i + 1])) {
            station_end_rows(page);
        }
    }
    const struct request_kind *kind =
        catalogue_find_offered(page->catalogue, wall->request, page->visit.station->id);
    struct description below = {};
    if (kind != nullptr) {
        description_add_action(
            &below, (struct description_action){.label = html_say(html, MSG_STATION_PAGE_FILE),
                                                .icon = "pencil",
                                                .to = {LEADS_TO_FORM, .id = kind->id},
                                                .is_main = true});
    }
    return offers_end(page, &below, &(struct description){});
}

static void put_form_facts(struct station_visit *page, const struct request_kind *kind)
{
    const struct describer by = station_make_describer(page);
    struct description facts = {};
    describe_form_facts(&by, kind, &facts);
    station_put_lines(page, &facts, ROLES_FACTS);
}

static void put_steps(struct station_visit *page, const struct wall *wall,
                      const struct posting *posting)
{
    struct html *html = &page->visit.html;
    station_begin_rows(page, html_say(html, MSG_WALL_STEPS));
    for (size_t i = 0; i < wall->steps_len; i++) {
        struct posting_step step = posting_step(posting, wall, i);
        if (step.at != 0 || (i > posting_reached(posting, wall) && !posting->is_removed)) {
            const char *when = step.at != 0 ? text_date(html->arena, html->lang, step.at)
                                            : html_say(html, MSG_WALL_NOT_YET);
            html_write(html, "<li><span class=\"grow\">%s%s</span><small>%s</small></li>",
                       wall->steps[i].name, html_some(html, "<small>%s</small>", step.words), when);
        }
    }
    station_end_rows(page);
}

static void put_support(struct station_visit *page, const struct wall *wall,
                        const struct posting *posting)
{
    struct html *html = &page->visit.html;
    if (wall->manner == WALL_SUPPORT) {
        html_notice(
            &page->visit.html, "",
            html_say(html, MSG_WALL_SUPPORTERS, text_number(html->arena, posting->supporters)));
    }
    if (!text_is_empty(posting->fund)) {
        html_write(html, "<div class=\"card\"><dl class=\"body facts\">");
        html_fact(html, html_say(html, MSG_WALL_FUND), text_in(posting->fund, html->lang));
        html_write(html, "</dl></div>\n");
    }
}

static enum route_next show_posting(struct station_visit *page, const struct wall *wall,
                                    const struct page *about, const struct posting *posting)
{
    char kiosk[KIOSK_ID_SIZE];
    bool has_kiosk = jot_find_kiosk(page->visit.html.store, page->visit.station->id, kiosk);
    const struct request_kind *kind = has_kiosk && wall->manner == WALL_CLAIM && wall->is_by_phone
                                          ? catalogue_find_request(page->catalogue, wall->answers)
                                          : nullptr;
    struct answered_posting answered =
        answered_make(page->catalogue, wall, posting, page->visit.html.lang);
    struct phone_form form = {.kind = kind};
    enum route_next next = ROUTE_ANSWERS;
    if (kind != nullptr) {
        entry_begin(page, &form);
        form.intake.call.posting = &answered;
        if (entry_take(page, &form, &next)) {
            return next;
        }
    }
    station_begin(page, text_in(posting->words, page->visit.html.lang),
                  text_in(about->name, page->visit.html.lang));
    entry_put_refusal(page);
    if (kind == nullptr && page->visit.is_post && !page->is_shown_again) {
        html_notice(&page->visit.html, "bad",
                    html_say(&page->visit.html, MSG_STATION_PAGE_NOT_CLAIMED));
    }
    if (kind != nullptr && is_free(wall, posting)) {
        html_notice(&page->visit.html, "", html_say(&page->visit.html, MSG_STATION_PAGE_CLAIM_HOW));
        put_form_facts(page, kind);
        entry_put(page, &form, html_say(&page->visit.html, MSG_WALL_CLAIM));
    } else if (posting->is_removed) {
        html_notice(&page->visit.html, "",
                    html_say(&page->visit.html, MSG_MATCHING_PAIR,
                             html_say(&page->visit.html, MSG_WALL_DROPPED),
                             describe(page, wall, posting)));
    } else if (posting->ended_at == 0 && page->op.verdict.reason != REASON_POSTING_CLAIMED) {
        enum msg how = has_kiosk ? MSG_STATION_PAGE_ANSWER_THERE : MSG_STATION_PAGE_ANSWER_BY_CALL;
        html_notice(
            &page->visit.html, "",
            html_say(&page->visit.html, posting->claim[0] != '\0' ? MSG_WALL_CLAIM_UNTIL : how));
    }
    put_support(page, wall, posting);
    put_steps(page, wall, posting);
    station_begin_rows(page, nullptr);
    station_put_row(page,
                    (struct station_row){STATION_PATH(page, "walls/%s", wall->id), about->icon,
                                         text_in(about->name, page->visit.html.lang), nullptr});
    station_end_rows(page);
    return station_end(page);
}

enum route_next station_show_walls(struct station_visit *page)
{
    const struct html *html = &page->visit.html;
    const struct wall *wall = catalogue_find_wall(page->catalogue, page->args[0]);
    const struct page *about = wall != nullptr && station_has(page, wall->station)
                                   ? catalogue_find_page(page->catalogue, wall->page)
                                   : nullptr;
    struct posting posting;
    if (about != nullptr && page->args[1][0] == '\0') {
        return show_wall(page, wall, about);
    }
    bool is_shown = about != nullptr &&
                    posting_find(html->store, page->args[1], html->arena, &posting) &&
                    posting_is_public(&posting) && str_equal(posting.wall, wall->id) &&
                    (posting.ended_at == 0 ||
                     posting.ended_at > html->now - POSTING_SHOWN_DAYS * (instant)DAY_S);
    return is_shown ? show_posting(page, wall, about, &posting) : station_show_gone(page);
}
