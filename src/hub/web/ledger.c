/* The ledgers' pages (core/pages/ledger.h) in a browser. The path stands in each address and form,
 * so tabs do not lead each other on; what was typed is in a draft (hub/web/ledger_place.c). */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/url.h"
#include "base/utf8.h"
#include "core/pages/ledger.h"
#include "core/pages/privacy.h"
#include "core/staff/envelope.h"
#include "features/stats/writers/paper.h"
#include "hub/form/form.h"
#include "hub/web/counter_private.h"
#include "hub/web/frame.h"
#include "hub/web/page_studio.h"
#include "service/staff_api/desk.h"

/* ---- pages ---- */

static bool takes_digits(const struct ledger_input *input)
{
    return input->kind == LEDGER_NUMBER || input->kind == LEDGER_PHONE;
}

/* Stands for the answers of the earlier steps, leaving out the one that this page asks for. */
static const char *mark_answers(struct arena *arena, const struct web_draft *draft,
                                const char *input)
{
    json_t *typed = json_loads(draft->typed, 0, NULL), *value = NULL;
    const char *name = NULL;
    uint64_t sum = 0;
    json_object_foreach(typed, name, value)
    {
        if (!str_equal(name, input) && json_is_string(value)) {
            sum += hash_part(hash_part(HASH_BEGIN, name), json_string_value(value));
        }
    }
    json_decref(typed);
    return arena_printf(arena, "%" PRIx64, sum & 0xffffff); /* too little to tell of anybody */
}

static void put_input(struct html *html, const struct studio_view *view,
                      const struct ledger_input *input)
{
    part_begin_form(html, view, takes_digits(input) ? "write short" : "write");
    html_hidden(html, "input", input->name);
    if (view->tab != NULL) {
        html_hidden(html, "answers", mark_answers(html->arena, view->draft, input->name));
    }
    const char *unsent = draft_field(view->draft, "text", html->arena);
    html_write(html, "<input name=\"text\" autofocus%a%a%a%a><p class=\"hint\">%s</p>",
               html_flag(!input->is_optional, "required"),
               html_attribute(html, "inputmode", takes_digits(input) ? "numeric" : NULL),
               html_attribute(html, "aria-label", view->outline.title),
               input->kind == LEDGER_SECRET
                   ? ATTRIBUTES(" type=\"password\" autocomplete=\"off\"")
                   : html_attribute(html, "value", unsent[0] != '\0' ? unsent : input->text),
               input->kind == LEDGER_TEXT ? html_say(html, MSG_COUNTER_STUDIO_MOST, input->most)
                                          : "");
    part_end_form(html, "check", MSG_PAD_DONE);
}

static void put_paper(struct html *html, const struct ledger_page *page)
{
    const struct ledger_paper *paper = &page->paper;
    const struct station *station =
        catalogue_find_station(store_catalogue(html->store), page->station);
    html_write(html, "<article class=\"paper\">%s<h2>%s</h2>%s",
               html_some(html, "<p>%s</p>", station ? text_in(station->name, html->lang) : NULL),
               paper->title, html_some(html, "<p>%s</p>", paper->remark));
    for (size_t i = 0; i < paper->n; i++) {
        html_write(html, "<div>%s%s</div>\n", html_some(html, "<b>%s</b>", paper->lines[i].label),
                   html_some(html, "<p>%s</p>", paper->lines[i].text));
    }
    html_write(html, "%s<p>%s</p></article>\n",
               html_some(html, "<p class=\"foot\">%s</p>", paper->foot),
               text_date_year(html->arena, html->lang, html->now));
}

/* Staff who can choose a station are told whose records these are, also on a phone and on paper. */
static const char *describe_page(const struct turn *turn, const struct ledger_page *page)
{
    const char *line = page->outline.line;
    const struct station *station =
        ledger_query(turn, page, false)[0] != '\0'
            ? catalogue_find_station(store_catalogue(turn->store), page->station)
            : NULL;
    if (station == NULL) {
        return line;
    }
    const char *name = text_in(station->name, turn->lang);
    return line != NULL && line[0] != '\0' ? arena_printf(turn->arena, "%s · %s", name, line)
                                           : name;
}

static void show(struct turn *turn, const struct ledger_page *page, const struct outline_part *note)
{
    struct html html;
    unsigned char nonce[8];
    char turn_id[2 * sizeof nonce + 1];
    turn->counter->env->random(turn->counter->env->ctx, nonce, sizeof nonce);
    hex_encode(nonce, sizeof nonce, turn_id);
    struct web_draft draft = ledger_draft(turn, page);
    turn->query = ledger_query(turn, page, true);
    struct studio_view view = {.root = COUNTER_LEDGER,
                               .outline = page->outline,
                               .path = page->path,
                               .turn = turn_id,
                               .draft = page->keeps_typed ? &draft : NULL,
                               .query = turn->query,
                               .station = page->station,
                               .tab = ledger_needs_tab(page) ? turn->tab : NULL};
    turn->path = arena_printf(turn->arena, COUNTER_LEDGER "/%s", page->path);
    privacy_describe_reading(page, &turn->member, &turn->job->access);
    counter_begin_page(turn, &html);
    html_write(&html, "<main id=\"main\" class=\"studio ledger\">\n");
    page_put_top(&html,
                 page->up[0] != '\0' ? ledger_link_with(turn->arena, page->up, turn->query) : NULL,
                 page->outline.title, describe_page(turn, page));
    if (page->paper.title != NULL) {
        html_write(&html, "<button class=\"chip print\" hidden>%s</button>",
                   html_say(&html, MSG_LEDGER_PRINT));
    }
    html_write(&html, "</div>\n");
    if (note != NULL) {
        part_put_note(&html, &view, note);
    }
    if (page->keeps_typed) {
        draft_put_notice(&html, &draft);
    }
    /* Other ledgers can take long to make, and do not change from second to second. */
    bool is_live = page->input.kind == LEDGER_NO_INPUT && navigation_is_live(page->path);
    html_write(&html, "%s", is_live ? MARKUP("<div id=\"live\" data-live>") : MARKUP(""));
    parts_put(&html, &view, ~0U);
    html_write(&html, "%s", is_live ? MARKUP("</div>") : MARKUP(""));
    if (page->input.kind != LEDGER_NO_INPUT) {
        put_input(&html, &view, &page->input);
    }
    if (page->paper.title != NULL) {
        put_paper(&html, page);
    }
    html_write(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
}

/* Of reports/MONTHS/KIND[/ID[/…]]. False: it is no paper's path. */
static bool take_order(const char *path, struct arena *arena, struct paper_order *order)
{
    char *months = arena_strdup(arena, path + strlen(REPORTS_WORD "/"));
    char *paper = strchr(months, '/');
    if (paper == NULL) {
        return false;
    }
    *paper++ = '\0';
    char *id = strchr(paper, '/'), *rest = id != NULL ? strchr(id + 1, '/') : NULL;
    if (rest != NULL) {
        *rest = '\0';
    }
    return months_parse(months, &order->months) && paper_order_parse(paper, order);
}

/* A paper's page gets the links to its files, in the place of the note that they are made here. */
static void offer_files(struct turn *turn, struct ledger_page *page)
{
    static const enum msg labels[PAPER_FORMATS] = {MSG_PAPER_GET_PDF, MSG_PAPER_GET_XLSX,
                                                   MSG_PAPER_GET_CSV};
    struct paper_order order = {0};
    if (!str_starts(page->path, REPORTS_WORD "/") || !take_order(page->path, turn->arena, &order)) {
        return;
    }
    struct outline_part *parts =
        arena_array(turn->arena, page->outline.n + PAPER_FORMATS, sizeof *parts);
    size_t n = 0;
    for (size_t i = 0; i < page->outline.n; i++) {
        const struct outline_part *part = &page->outline.parts[i];
        if (part->id == NULL || !str_equal(part->id, REPORTS_AT_PC)) {
            parts[n++] = *part;
            continue;
        }
        for (enum paper_format format = 0; format < PAPER_FORMATS; format++) {
            const char *word = paper_format_word(format);
            if (paper_kind_has(order.kind, format)) {
                parts[n++] = (struct outline_part){
                    .kind = OUTLINE_ROW,
                    .id = arena_printf(turn->arena, "paper.%s", word),
                    .icon = format == FORMAT_PDF ? "print" : "list",
                    .label = text_get(turn->lang, labels[format]),
                    .go = arena_printf(turn->arena, "%s.%s", page->path, word)};
            }
        }
    }
    page->outline.parts = parts;
    page->outline.n = n;
}

static void note_refusal(struct turn *turn, const struct ledger_page *page)
{
    if (!turn->request->is_by_itself) {
        privacy_describe_refusal(turn->store, page, &turn->member, turn->request->path,
                                 &turn->job->access);
    }
}

void ledger_show(struct turn *turn)
{
    struct ledger_outcome *deed = &turn->session->deed;
    struct ledger_page page =
        ledger_page_at(turn, turn->request->path + strlen(COUNTER_LEDGER "/"));
    struct outline_part news = ledger_news(turn->lang, deed->status, &deed->verdict, deed->said);
    /* The address gets its tab first, so that the back button finds the same draft. */
    if (ledger_needs_tab(&page) &&
        (turn_query(turn, "tab") == NULL || !str_equal(turn_query(turn, "tab"), turn->tab))) {
        counter_redirect(turn->answer,
                         ledger_link_with(turn->arena, page.path, ledger_query(turn, &page, true)));
        return;
    }
    if (page.path[0] == '\0' && !deed->is_there) {
        (void)frame_show_more(turn);
        note_refusal(turn, &page);
        return;
    }
    if (navigation_find_instead(page.path) != NULL && !deed->is_there) {
        (void)turn_go(turn, navigation_find_instead(page.path));
        return;
    }
    offer_files(turn, &page);
    show(turn, &page, deed->is_there ? &news : NULL);
    note_refusal(turn, &page);
    deed->is_there = deed->is_there && turn->request->is_by_itself;
}

/* ---- files: a paper's path (features/stats/reports/order.h) with a format's ending ---- */

static void show_refusal(struct turn *turn, const char *path, int status, const char *why)
{
    struct ledger_page page = ledger_page_at(turn, path);
    offer_files(turn, &page);
    show(turn, &page, &(struct outline_part){.tone = OUTLINE_WRONG, .label = why});
    turn->answer->status = status;
}

bool ledger_is_file(const char *path)
{
    enum paper_format format = FORMAT_PDF;
    return str_starts(path, COUNTER_LEDGER "/" REPORTS_WORD "/") && paper_format_of(path, &format);
}

enum counter_next ledger_make_file(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    const char *asked = turn->request->path + strlen(COUNTER_LEDGER "/");
    const char *path = arena_strndup(turn->arena, asked, (size_t)(strrchr(asked, '.') - asked));
    struct counter_job *job = turn->job;
    /* The ledger says who has papers, and of which station. */
    struct ledger_page all = ledger_page_at(turn, REPORTS_WORD);
    struct paper_order order = {.store = turn->store,
                                .keys = turn->counter->keys,
                                .station = all.station,
                                .now = env->wall(env->ctx),
                                .lang = turn->lang};
    enum status status = ERR_NOT_FOUND;
    if (str_equal(all.path, REPORTS_WORD) && ledger_path_is_good(path) &&
        paper_format_of(asked, &order.format) && take_order(path, turn->arena, &order) &&
        order.months.first <= day_of_instant(order.now)) {
        job->format = order.format;
        status = paper_make(&order, &job->paper_arena, &job->paper);
    }
    if (status == OK) {
        return COUNTER_WRITES;
    }
    arena_fini(&job->paper_arena);
    show_refusal(turn, path,
                 status == ERR_NOT_FOUND ? 404
                 : status == ERR_LIMIT   ? 422
                                         : 503,
                 status == ERR_NOT_FOUND ? text_get(turn->lang, MSG_PAPER_NONE)
                                         : paper_why_not(&order, status, turn->arena));
    return COUNTER_ANSWERS;
}

/* RFC 6266 and 5987: the name in UTF-8, after one for who cannot read that. */
static const char *disposition_of(const struct counter_job *job, struct arena *arena)
{
    return arena_printf(arena, "attachment; filename=\"yizhan.%s\"; filename*=UTF-8''%s",
                        paper_format_word(job->format),
                        url_encode(arena, paper_file_name(&job->paper, job->format, arena), ""));
}

void counter_write(struct counter_job *job, bool has_time, struct arena *arena,
                   struct counter_answer *answer)
{
    struct buf bytes = {0};
    if (has_time && paper_write(&job->counter->press, &job->paper, job->format, &bytes) == OK) {
        *answer = (struct counter_answer){
            .status = 200,
            .type = paper_type(job->format),
            .body = memcpy(arena_alloc(arena, bytes.len), bytes.data, bytes.len),
            .body_len = bytes.len,
            .disposition = disposition_of(job, arena)};
    } else {
        *answer = (struct counter_answer){.status = 0};
        counter_answer_failure(arena, answer, has_time ? 500 : 503, job->lang,
                               has_time ? MSG_PAPER_UNWRITTEN : MSG_PAPER_BUSY);
    }
    buf_fini(&bytes);
    arena_fini(&job->paper_arena);
    keys_wipe(job, sizeof *job);
}

/* ---- forms ---- */

/* Whether another window has changed the draft of a new record since this form was shown. The draft
 * may then be about somebody else. Tabs of one browser never share one (drafts.js), but two
 * browsers can. */
static bool has_other_answers(struct turn *turn, const struct ledger_page *page)
{
    char shown[20];
    struct web_draft draft = ledger_draft(turn, page);
    form_take(turn->request->form, "answers", shown, sizeof shown);
    return shown[0] != '\0' &&
           !str_equal(shown, mark_answers(turn->arena, &draft, page->input.name));
}

/* What will not do stays in its field. */
static void take_written(struct turn *turn, struct ledger_page *page)
{
    char *text = form_take_pasted(turn->request->form, "text", false, turn->arena);
    bool is_number = takes_digits(&page->input);
    size_t len = 0;
    if (is_number) {
        utf8_tidy_typed(text);
    }
    for (const char *at = text; *at != '\0'; at++) {
        if (!is_number || (*at != ' ' && *at != '-')) {
            text[len++] = *at;
        }
    }
    text[len] = '\0';
    text += strspn(text, " ");
    const char *wrong = NULL;
    if (has_other_answers(turn, page)) {
        wrong = text_get(turn->lang, MSG_COUNTER_DRAFT_CHANGED);
    } else if (is_number && text[strspn(text, "0123456789")] != '\0') {
        wrong = text_get(turn->lang, MSG_LEDGER_DIGITS);
    } else if (utf8_count(text) > (size_t)page->input.most) {
        wrong = text_fmt(turn->arena, turn->lang, MSG_COUNTER_STUDIO_MOST,
                         text_number(turn->arena, page->input.most));
    } else if (text[0] == '\0' && !page->input.is_optional) {
        wrong = text_get(turn->lang, MSG_LEDGER_MISSING);
    }
    if (wrong == NULL) {
        ledger_remember(turn, page, text);
        counter_redirect(turn->answer, ledger_link_with(turn->arena, page->input.then,
                                                        ledger_query(turn, page, true)));
        return;
    }
    page->input.text = text;
    show(turn, page, &(struct outline_part){.tone = OUTLINE_WRONG, .label = wrong});
}

static void begin_deed(struct turn *turn, const struct ledger_page *page,
                       const struct ledger_deed *deed)
{
    struct counter_job *job = turn->job;
    const char *then = deed->then != NULL ? deed->then : page->path;
    bool is_amid = str_starts(then, LEDGER_AMID);
    if (page->keeps_typed) {
        struct web_draft draft = ledger_draft(turn, page);
        counter_keep_draft(turn, &draft);
    }
    /* A form with a subject of its own is finished even in the middle of another. */
    job->uses_kept = !is_amid || page->form_subject != NULL;
    job->is_deed = true;
    job->erase_days = deed->erase_days;
    buf_puts(&job->personal, deed->personal != NULL ? deed->personal : "");
    (void)str_copy(job->then, sizeof job->then, then);
    (void)str_copy(job->then_query, sizeof job->then_query, ledger_query(turn, page, is_amid));
    (void)str_copy(job->onward, sizeof job->onward,
                   ledger_link_with(turn->arena, page->path, ledger_query(turn, page, true)));
    (void)str_copy(turn->session->deed.said, sizeof turn->session->deed.said, deed->said);
    signed_whole(turn, deed->kind, deed->body);
}

enum counter_next ledger_take(struct turn *turn)
{
    char at[LEDGER_PATH_SIZE], id[CONTENT_ID_SIZE], mark[20];
    form_take(turn->request->form, "at", at, sizeof at);
    form_take(turn->request->form, "part", id, sizeof id);
    form_take(turn->request->form, "deed", mark, sizeof mark);
    struct session *session = turn->session;
    turn->job->form = hash_text(HASH_BEGIN, turn->request->form);
    if (turn->job->form == session->deed.form) {
        session->deed.is_there = true;
        counter_redirect(turn->answer, arena_strdup(turn->arena, session->deed.link));
        return COUNTER_ANSWERS;
    }
    struct ledger_page page = ledger_page_at(turn, at);
    const struct outline_part *part = ledger_page_part(&page, id);
    bool is_same = str_equal(page.path, at);
    if (is_same && id[0] == '\0' && page.input.kind != LEDGER_NO_INPUT) {
        take_written(turn, &page);
        return COUNTER_ANSWERS;
    }
    if (!is_same || part == NULL || part->deed == NULL ||
        !str_equal(mark, ledger_deed_mark(turn->arena, part))) {
        show(turn, &page,
             &(struct outline_part){.tone = OUTLINE_CAUTION,
                                    .label = text_get(turn->lang, MSG_LEDGER_OUTDATED)});
        return COUNTER_ANSWERS;
    }
    begin_deed(turn, &page, part->deed);
    return COUNTER_CHANGES;
}

void ledger_change(struct counter_job *job, struct store *store)
{
    const struct counter *counter = job->counter;
    struct envelope envelope;
    unsigned char *box = NULL;
    bool has_envelope = job->personal.len > 0;
    if (has_envelope) {
        job->status = envelope_seal(store, counter->env, counter->costs->phone, &job->personal, "",
                                    &box, &envelope);
        envelope.erase_days = job->erase_days;
    }
    if (job->status == OK) {
        job->status = desk_submit(store, counter->env, job->kind, &job->op, job->said.data,
                                  has_envelope ? &envelope : NULL, &job->verdict);
    }
    free(box);
}

void ledger_finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    struct session *session = NULL;
    if (session_find(&job->counter->sessions, job->cookie, &session) != SESSION_IN) {
        counter_go_to(arena, answer, "", "");
        return;
    }
    session->deed.is_there = true;
    session->deed.status = is_stored ? job->status : ERR_BUSY;
    session->deed.verdict = job->verdict;
    const char *link = arena_strdup(arena, job->onward);
    if (session->deed.status == OK && job->verdict.code == VERDICT_ACCEPTED) {
        char path[LEDGER_PATH_SIZE];
        ledger_path_after(job->then, &job->op, path);
        link = ledger_link_with(arena, path, job->then_query);
        session->deed.form = job->form;
        (void)str_copy(session->deed.link, sizeof session->deed.link, link);
    }
    counter_redirect(answer, link);
}
