/* Previews and then publishes an uploaded spreadsheet of errands (guides to official procedures).
 * Between the two steps, the file is kept in the login session's memory. The multipart forms have
 * these fields: `table` is a new file, `for` is "all" to import for all stations, "a.ID" answers
 * the importer's question ID, and `plan` confirms the preview by sending back the hash of its
 * edits. */
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/content/diff/edit.h"
#include "core/content/diff/release.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/register.h"
#include "features/errands/plan.h"
#include "features/publishing/publication.h"
#include "hub/form/upload.h"
#include "hub/web/errands/errands.h"
#include "hub/web/frame.h"

#define ANSWER "a."

constexpr int OPEN_ROWS_MOST = 20;
constexpr int NOTES_MOST = 300;

struct list_preview {
    struct turn *turn;
    bool is_for_all, adds_tile;
    struct errand_list list;
    struct errand_plan plan;
    json_t *edits;
    const char *digest;
};

static const char *take_word(const struct turn *turn, const char *name)
{
    struct upload field = upload_field(turn->request->form, turn->request->form_len, name);
    return arena_strndup(turn->arena, field.data, field.len < CONTENT_ID_SIZE ? field.len : 0);
}

static json_t *take_answers(const struct turn *turn)
{
    json_t *answers = json_object();
    struct upload_part part = {};
    while (upload_next(turn->request->form, turn->request->form_len, &part)) {
        if (str_starts(part.name, ANSWER) && part.value.len < CONTENT_ID_SIZE) {
            json_object_set_new(answers, part.name + strlen(ANSWER),
                                json_stringn(part.value.data, part.value.len));
        }
    }
    return answers;
}

/* ---- working out and validating the changes that the import would make ---- */

static void check_plan(struct list_preview *preview, const json_t *content, day_number today)
{
    struct turn *turn = preview->turn;
    const struct mechanism *const *features = store_mechanisms(turn->store);
    preview->adds_tile = errand_tile_add(preview->plan.after, turn->station);
    preview->edits = edits_between(features, content, preview->plan.after);
    char *text = json_dumps(preview->edits, JSON_COMPACT | JSON_SORT_KEYS);
    preview->digest = text_number(turn->arena, (int64_t)(hash_text(HASH_BEGIN, text) >> 1));
    if (strlen(text) > EDITS_OF_LIST_BYTES_MAX) {
        preview->list.failure = text_get(turn->lang, MSG_ERRAND_PAGE_TOO_MUCH);
    } else {
        json_t *after = json_copy(preview->plan.after);
        json_t *whole = release_complete(features, content, after, today);
        struct content_problems problems =
            edits_check(features, after, whole, today, turn->lang, turn->arena);
        preview->list.failure = problems.errors > 0 ? problems.all[0].text : nullptr;
        json_decref(whole);
        json_decref(after);
    }
    free(text);
}

static void make_plan(struct list_preview *preview)
{
    static const enum msg failures[] = {[SPREADSHEET_OTHER_FORMAT] = MSG_IMPORT_OTHER_FORMAT,
                                        [SPREADSHEET_DAMAGED] = MSG_IMPORT_DAMAGED,
                                        [SPREADSHEET_TOO_LARGE] = MSG_ERRAND_PAGE_TOO_LARGE,
                                        [SPREADSHEET_NO_HELPER] = MSG_IMPORT_NO_HELPER};
    struct turn *turn = preview->turn;
    const struct env *env = turn->counter->env;
    const struct buf *table = &turn->session->table;
    struct workbook book;
    enum spreadsheet_result result =
        spreadsheet_read_lines(env, table->data, table->len, turn->arena, &book);
    if (result != SPREADSHEET_READ) {
        preview->list.failure = text_get(turn->lang, failures[result]);
        return;
    }
    errand_list_read(&preview->list, &book);
    if (preview->list.failure == nullptr) {
        const char *station = preview->is_for_all ? "" : turn->station;
        day_number today = day_of_instant(env->wall(env->ctx));
        json_t *content = publication_read_content(turn->store, station);
        preview->plan = errand_plan_make(&preview->list, content, station, today);
        check_plan(preview, content, today);
        json_decref(content);
    }
}

/* ---- the page ---- */

void errands_begin_upload(struct html *html, const char *station)
{
    html_write(html,
               "<form method=\"post\" action=\"" COUNTER_ROOT ERRANDS_IMPORT "\" class=\"stack\""
               " enctype=\"multipart/form-data\" data-page=\"" COUNTER_ROOT ERRANDS_ROOT
               "?station=%s\">",
               station);
    html_hidden(html, "token", html->token);
    html_hidden(html, "station", station);
}

void errands_put_file_form(const struct turn *turn, struct html *html)
{
    const char *title = html_say(html, MSG_ERRAND_PAGE_LOAD);
    html_card_begin(html, (struct web_card){.title = title});
    html_write(html, "<div class=\"body\">");
    errands_begin_upload(html, turn->station);
    html_write(
        html,
        "<p>%s</p><input type=\"file\" name=\"table\" required data-most=\"%d\" data-large=\"%s\" aria-label=\"%s\">",
        html_say(html, MSG_ERRAND_PAGE_LOAD_LINE, ERRAND_LIST_MAX), SPREADSHEET_FILE_MAX,
        html_say(html, MSG_ERRAND_PAGE_TOO_LARGE), title);
    if (errands_may_share(turn)) {
        const struct station *station =
            catalogue_find_station(store_catalogue(turn->store), turn->station);
        html_write(html, "<div class=\"choices\">");
        html_choose(html, (struct web_choice){text_in(station->name, html->lang), "for", "here",
                                              .is_chosen = true});
        html_choose(html, (struct web_choice){html_say(html, MSG_ERRAND_PAGE_FOR_ALL), "for", "all",
                                              .is_chosen = false});
        html_write(html, "</div>");
    }
    html_write(html, "<div>%s</div></form></div>",
               markup_button(html, (struct web_button){html_say(html, MSG_IMPORT_PREVIEW),
                                                       .classes = "primary"}));
    html_card_end(html);
}

static void put_questions(const struct list_preview *preview, struct html *html)
{
    size_t n = 0;
    for (const struct errand_note *note = preview->list.notes; note != nullptr; note = note->next) {
        if (note->id == nullptr) {
            continue;
        }
        if (n++ == 0) {
            html_card_begin(html,
                            (struct web_card){.title = html_say(html, MSG_ERRAND_PAGE_QUESTIONS),
                                              .id = "questions"});
            html_write(html, "<div class=\"body stack\">");
        }
        const struct web_field field = {
            note->text, arena_printf(html->arena, ANSWER "%s", note->id), .value = nullptr};
        html_select_begin(html, &field);
        for (const struct errand_option *one = note->options;
             one < note->options + note->options_len; one++) {
            html_option(html, one->value, one->label, str_equal(one->value, note->answer));
        }
        html_select_end(html, &field);
    }
    if (n > 0) {
        const struct web_button all = {html_say(html, MSG_ERRAND_PAGE_ALL_SAME),
                                       .name = ANSWER ERRAND_ALL_SAME, .value = "yes"};
        html_write(html, "<div class=\"line\">%s%s</div></div>",
                   markup_button(
                       html, (struct web_button){.label = html_say(html, MSG_ERRAND_PAGE_AGAIN)}),
                   preview->plan.similar > 1 ? markup_button(html, all) : MARKUP(""));
        html_card_end(html);
    }
}

/* Writes the import's remarks, beginning with those about rows that cannot be loaded. */
static void put_remarks(const struct list_preview *preview, struct html *html)
{
    int64_t n = 0;
    for (int is_bad = 1; is_bad >= 0; is_bad--) {
        for (const struct errand_note *note = preview->list.notes; note != nullptr;
             note = note->next) {
            if (note->id == nullptr && note->is_bad == is_bad && n++ < NOTES_MOST) {
                html_notice(html, is_bad ? "warn" : "", note->text);
            }
        }
    }
    html_notice(html, "warn",
                n > NOTES_MOST ? html_say(html, MSG_ERRAND_PAGE_MORE_REMARKS, n - NOTES_MOST)
                               : nullptr);
    html_notice(html, "", preview->adds_tile ? html_say(html, MSG_ERRAND_PAGE_ADDS_TILE) : nullptr);
    html_write(html, "%s",
               html_some(html, "<p class=\"small typed\">%s</p>", preview->list.columns));
}

static void put_change(struct html *html, const struct errand_change *change)
{
    html_write(html, "<li><div class=\"grow text\"><b>%s</b>%s%s",
               errand_plan_get_field(change->page, ERRAND_NAME),
               html_some(html, " <span class=\"tag\">%s</span>",
                         errand_plan_get_field(change->page, ERRAND_TOPIC)),
               html_some(html, "<p class=\"typed\">%s</p>", change->lines));
    html_write(html, "%s",
               change->outcome == ERRAND_NEW ? MARKUP("<dl class=\"facts typed\">") : MARKUP(""));
    for (int fact = 0; change->outcome == ERRAND_NEW && fact < ERRAND_FACTS; fact++) {
        const char *text = errand_plan_get_field(change->page, fact);
        html_fact(html, errand_list_label_field(fact, html->lang),
                  text[0] == '\0' && fact == ERRAND_BRING ? html_say(html, MSG_ERRAND_PLAN_BLANK)
                                                          : text);
    }
    html_write(html, "%s</div></li>\n",
               change->outcome == ERRAND_NEW ? MARKUP("</dl>") : MARKUP(""));
}

static void put_changes(const struct list_preview *preview, struct html *html,
                        enum errand_outcome outcome, enum msg title)
{
    size_t n = preview->plan.counts[outcome];
    bool is_open = outcome != ERRAND_SAME && n <= OPEN_ROWS_MOST;
    size_t mark = html_mark(html);
    for (size_t i = 0; i < preview->list.n; i++) {
        if (preview->plan.changes[i].outcome == outcome) {
            put_change(html, &preview->plan.changes[i]);
            is_open =
                is_open || (outcome != ERRAND_NEW && preview->plan.changes[i].lines != nullptr);
        }
    }
    struct markup rows = html_cut(html, mark);
    if (n > 0) {
        html_write(
            html,
            "<details class=\"fold\"%a><summary>%s%s</summary><ul class=\"card rows\">%s</ul></details>\n",
            html_flag(is_open, "open"), html_say(html, title, n),
            markup_icon_as(html, "down", "i caret"), rows);
    }
}

static void put_summary(const struct list_preview *preview, struct html *html)
{
    const struct errand_plan *plan = &preview->plan;
    const struct station *station =
        catalogue_find_station(store_catalogue(html->store), preview->turn->station);
    size_t questions = 0, bad = 0;
    for (const struct errand_note *note = preview->list.notes; note != nullptr; note = note->next) {
        questions += note->id != nullptr;
        bad += note->is_bad;
    }
    html_write(
        html,
        "<div class=\"card\"><div class=\"body stack close\"><h2>%s</h2>%s%s%s<p>%s</p><div class=\"line\">",
        html_say(html, MSG_ERRAND_PAGE_SUMMARY,
                 preview->is_for_all ? html_say(html, MSG_ERRAND_PAGE_FOR_ALL)
                                     : text_in(station->name, html->lang),
                 plan->counts[ERRAND_NEW], plan->counts[ERRAND_CHANGED], plan->counts[ERRAND_SAME]),
        html_some(html, "<p>%s</p>",
                  plan->removed > 0 ? html_say(html, MSG_ERRAND_PAGE_REMOVED, plan->removed)
                                    : nullptr),
        html_some(html, "<p>%s</p>",
                  bad > 0 ? html_say(html, MSG_ERRAND_PAGE_LEFT_OUT, bad) : nullptr),
        html_some(html, "<p>%s</p>",
                  questions > 0 ? html_say(html, MSG_ERRAND_PAGE_HAS_QUESTIONS, questions)
                                : nullptr),
        html_say(html, MSG_ERRAND_PAGE_CONFIRMS));
    html_button(html, (struct web_button){html_say(html, MSG_IMPORT_CONFIRM), "send", "primary",
                                          .name = "plan", .value = preview->digest});
    html_button(html, (struct web_button){
                          html_say(html, MSG_ERRAND_PAGE_CANCEL),
                          .href = html_address(html->arena, COUNTER_ROOT ERRANDS_ROOT "?station=%s",
                                               station->id)});
    html_write(html, "</div></div></div>\n");
}

static enum counter_next show_preview(const struct list_preview *preview, bool is_outdated)
{
    struct turn *turn = preview->turn;
    struct html html;
    frame_begin(turn, &html, text_get(turn->lang, MSG_ERRAND_PAGE_LOAD), "editing column");
    html_begin_head(&html, html_say(&html, MSG_ERRAND_PAGE_LOAD));
    html_write(&html, "</div>\n");
    html_outcome(&html, "bad", preview->list.failure);
    html_outcome(&html, "warn",
                 is_outdated ? html_say(&html, MSG_ERRAND_PAGE_LOOK_AGAIN) : nullptr);
    html_write(&html, "<div class=\"stack\">");
    errands_begin_upload(&html, turn->station);
    html_hidden(&html, "for", preview->is_for_all ? "all" : "here");
    if (preview->list.failure == nullptr) {
        put_summary(preview, &html);
    }
    put_questions(preview, &html);
    html_write(&html, "</form>\n");
    put_remarks(preview, &html);
    if (preview->list.failure == nullptr) {
        put_changes(preview, &html, ERRAND_CHANGED, MSG_ERRAND_PAGE_CHANGED);
        put_changes(preview, &html, ERRAND_NEW, MSG_ERRAND_PAGE_NEW);
        put_changes(preview, &html, ERRAND_SAME, MSG_ERRAND_PAGE_SAME);
    } else {
        errands_put_file_form(turn, &html);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}

enum counter_next errands_take_import(struct turn *turn)
{
    struct upload file = upload_field(turn->request->form, turn->request->form_len, "table");
    struct buf *table = &turn->session->table;
    (void)str_copy(turn->station, sizeof turn->station, take_word(turn, "station"));
    if (errands_enter(turn) == nullptr) {
        return COUNTER_ANSWERS;
    }
    if (file.data != nullptr) {
        buf_wipe(table);
        buf_append(table, file.data, file.len);
    } else if (table->len == 0) {
        return errands_return(turn, "no_file");
    }
    json_t *answers = take_answers(turn);
    struct list_preview preview = {
        .turn = turn,
        .is_for_all = errands_may_share(turn) && str_equal(take_word(turn, "for"), "all"),
        .list = {.arena = turn->arena, .lang = turn->lang, .answers = answers}};
    make_plan(&preview);
    const char *seen = take_word(turn, "plan");
    bool is_sent = preview.list.failure == nullptr && seen[0] != '\0';
    /* The import is confirmed if the submitted hash matches the edits computed now. After a double
     * click, the first request has already published them, so a request with no edits left counts
     * as confirmed too. */
    bool is_confirmed =
        is_sent && (str_equal(seen, preview.digest) || json_array_size(preview.edits) == 0);
    enum counter_next next = is_confirmed ? errands_publish(turn, preview.edits, "loaded")
                                          : show_preview(&preview, is_sent);
    /* No known column headings were found, so staff probably uploaded the wrong file. It may hold
     * personal data, so it is wiped from the login session's memory. */
    if (preview.list.columns == nullptr) {
        buf_wipe(table);
    }
    json_decref(preview.edits);
    json_decref(preview.plan.after);
    json_decref(answers);
    return next;
}
