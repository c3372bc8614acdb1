/* Writes the form for uploading a spreadsheet of errands (guides to official procedures), and the
 * import's preview with its questions and remarks. */
#include "base/str.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "features/errands/decision.h"
#include "hub/web/errands/preview.h"
#include "hub/web/frame.h"

constexpr int NOTES_MOST = 300;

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
    const struct web_button blank = {
        html_say(html, MSG_ERRAND_PREVIEW_TEMPLATE),
        .href = html_address(html->arena, COUNTER_ROOT ERRANDS_ROOT ".xlsx?station=%s&blank=1",
                             turn->station)};
    html_write(html, "<div class=\"line\">%s%s</div></form></div>",
               markup_button(html, (struct web_button){html_say(html, MSG_IMPORT_PREVIEW),
                                                       .classes = "primary"}),
               markup_button(html, blank));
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
            note->text, arena_printf(html->arena, ERRANDS_ANSWER "%s", note->id), .value = nullptr};
        html_select_begin(html, &field);
        for (const struct errand_option *one = note->options;
             one < note->options + note->options_len; one++) {
            html_option(html, one->value, one->label, str_equal(one->value, note->answer));
        }
        html_select_end(html, &field);
    }
    if (n > 0) {
        const struct web_button all = {html_say(html, MSG_ERRAND_PAGE_ALL_SAME),
                                       .name = ERRANDS_ANSWER ERRAND_ALL_SAME, .value = "yes"};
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

static struct markup make_buttons(const struct list_preview *preview, struct html *html)
{
    const struct web_button confirm = {html_say(html, MSG_IMPORT_CONFIRM), "send", "primary",
                                       .name = "plan", .value = preview->digest};
    const struct web_button again = {html_say(html, MSG_ERRAND_PAGE_AGAIN),
                                     .classes = preview->digest == nullptr ? "primary" : nullptr};
    const struct web_button cancel = {html_say(html, MSG_ERRAND_PAGE_CANCEL),
                                      .href = html_address(html->arena,
                                                           COUNTER_ROOT ERRANDS_ROOT "?station=%s",
                                                           preview->turn->station)};
    return html_format(html, "<div class=\"line\">%s%s%s</div>",
                       preview->digest != nullptr ? markup_button(html, confirm) : MARKUP(""),
                       markup_button(html, again), markup_button(html, cancel));
}

static void put_count(struct html *html, enum msg msg, size_t n)
{
    if (n > 0) {
        html_write(html, "<p>%s</p>", html_say(html, msg, n));
    }
}

static void put_summary(const struct list_preview *preview, struct html *html)
{
    const struct errand_plan *plan = &preview->plan;
    const struct station *station =
        catalogue_find_station(store_catalogue(html->store), preview->turn->station);
    size_t doubtful = 0, bad = 0;
    for (const struct errand_note *note = preview->list.notes; note != nullptr; note = note->next) {
        bad += note->is_bad;
    }
    for (const struct errand_row *row = preview->list.rows;
         row < preview->list.rows + preview->list.n; row++) {
        doubtful += !row->is_taken && (errand_row_has_doubt(row) || errand_row_has_fault(row));
    }
    html_write(html, "<div class=\"card\"><div class=\"body stack close\"><h2>%s</h2>",
               html_say(html, MSG_ERRAND_PAGE_SUMMARY,
                        preview->is_for_all ? html_say(html, MSG_ERRAND_PAGE_FOR_ALL)
                                            : text_in(station->name, html->lang),
                        plan->counts[ERRAND_NEW], plan->counts[ERRAND_CHANGED],
                        plan->counts[ERRAND_SAME]));
    put_count(html, MSG_ERRAND_PAGE_REPLACED, plan->replaced);
    put_count(html, MSG_ERRAND_PAGE_REMOVED, plan->removed);
    put_count(html, MSG_ERRAND_PREVIEW_HAS_DOUBTS, doubtful);
    put_count(html, MSG_ERRAND_PREVIEW_HAS_PARTS, bad);
    html_write(html, "<p>%s</p>%s</div></div>\n", html_say(html, MSG_ERRAND_PAGE_CONFIRMS),
               make_buttons(preview, html));
}

enum counter_next errands_show_preview(const struct list_preview *preview, bool is_outdated)
{
    struct turn *turn = preview->turn;
    const struct errand_list *list = &preview->list;
    bool has_rows = list->failure == nullptr && list->open == 0;
    struct html html;
    frame_begin(turn, &html, say(turn, MSG_ERRAND_PAGE_LOAD),
                has_rows ? "editing list-preview" : "editing column list-preview");
    html_begin_head(&html, html_say(&html, MSG_ERRAND_PAGE_LOAD));
    html_write(&html, "</div>\n");
    html_outcome(&html, "bad", list->failure);
    if (list->open > 0) {
        html_outcome(&html, "warn", html_say(&html, MSG_ERRAND_PREVIEW_WAITS, list->open));
    } else if (is_outdated) {
        html_outcome(&html, "warn", html_say(&html, MSG_ERRAND_PAGE_LOOK_AGAIN));
    }
    html_write(&html, "<div class=\"stack\">");
    errands_begin_upload(&html, turn->station);
    html_hidden(&html, "for", preview->is_for_all ? "all" : "here");
    if (has_rows) {
        put_summary(preview, &html);
    }
    put_questions(preview, &html);
    if (list->columns != nullptr || list->open > 0) {
        put_remarks(preview, &html);
    }
    if (has_rows) {
        errands_put_rows(preview, &html);
        html_write(&html, "%s", make_buttons(preview, &html));
    }
    html_write(&html, "</form>\n");
    if (!has_rows) {
        errands_put_file_form(turn, &html);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}
