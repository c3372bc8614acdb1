/* The staff page that lists a station's errands, which are guides to official procedures. Staff use
 * it to confirm that a guide is still correct, to undo an import and to export the list. */
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/diff/edit.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "core/store/revision.h"
#include "features/errands/cells.h"
#include "features/errands/plan.h"
#include "features/publishing/publication.h"
#include "hub/form/form.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/place.h"
#include "hub/web/errands/errands.h"
#include "hub/web/frame.h"
#include "hub/web/page_studio.h"
#include "hub/web/requests/sheet.h"
#include "service/staff_api/desk.h"

constexpr int FORBIDDEN = 403;
constexpr int ROWS_SHOWN = 100;
constexpr int YEAR_DAYS = 365;

static day_number find_today(const struct turn *turn)
{
    return day_of_instant(turn->counter->env->wall(turn->counter->env->ctx));
}

const struct station *errands_enter(struct turn *turn)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const char *id = place_find_station(turn);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, id) : nullptr;
    if (station == nullptr || !publication_may(turn->store, &turn->member, id)) {
        bool may = publication_may(turn->store, &turn->member, turn->member.station);
        counter_refuse(turn, FORBIDDEN, may ? MSG_COUNTER_STUDIO_NOT_YOURS : MSG_STUDIO_WHO_MAY);
        return nullptr;
    }
    (void)str_copy(turn->station, sizeof turn->station, station->id);
    turn->query = arena_printf(turn->arena, "?station=%s", station->id);
    turn->path = ERRANDS_ROOT;
    return station;
}

bool errands_may_share(const struct turn *turn)
{
    return turn->member.station[0] == '\0' && store_catalogue(turn->store)->stations_len > 1;
}

/* ---- changes ---- */

static const char *link_list(const struct turn *turn, const char *word)
{
    return arena_printf(turn->arena, ERRANDS_ROOT "?station=%s&said=%s", turn->station, word);
}

enum counter_next errands_return(struct turn *turn, const char *word)
{
    return turn_go(turn, link_list(turn, word));
}

static void submit(struct counter_job *job, struct store *store)
{
    job->status = desk_submit(store, job->counter->env, job->kind, &job->op, job->said.data,
                              nullptr, &job->verdict);
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    char id[PUBLICATION_ID_SIZE];
    hex_encode(job->op.bytes, sizeof job->op.bytes, id);
    bool is_done = is_stored && job->status == OK && job->verdict.code == VERDICT_ACCEPTED;
    counter_redirect(answer, is_done ? arena_printf(arena, COUNTER_ROOT "%s&done=%s", job->link, id)
                                     : arena_printf(arena, COUNTER_ROOT "%s", job->onward));
}

/* Submits an operation that changes the published content, and takes ownership of `body`. The
 * content's current revision number is added to the body, so that making the same change again
 * after an undo is not ignored as a duplicate operation. */
static enum counter_next send_op(struct turn *turn, enum op_kind kind, json_t *body,
                                 const char *word)
{
    static const struct job_steps steps = {.change = submit, .finish = finish};
    struct counter_job *job = turn->job;
    json_object_update_new(body, json_pack("{s:s, s:s, s:I}", "station", turn->station, "by",
                                           turn->member.id, "seen_revision",
                                           (json_int_t)revision_in_force(turn->store)));
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    signed_whole(turn, kind, text);
    json_decref(body);
    job->steps = &steps;
    (void)str_copy(job->link, sizeof job->link, link_list(turn, word));
    (void)str_copy(job->onward, sizeof job->onward, link_list(turn, "refused"));
    return COUNTER_CHANGES;
}

enum counter_next errands_publish(struct turn *turn, const json_t *edits, const char *word)
{
    return json_array_size(edits) == 0
               ? errands_return(turn, "unchanged")
               : send_op(turn, OP_EDIT, json_pack("{s:O, s:b}", "edits", edits, "keeps_draft", 1),
                         word);
}

/* Returns a hash of the name and texts of an errand (a guide to an official procedure). The form
 * that confirms the guide as correct sends the hash back, so that staff cannot confirm texts that a
 * colleague has changed since the page was loaded. */
static const char *make_stamp(const struct page *errand, struct arena *arena)
{
    uint64_t hash = hash_text(HASH_BEGIN, text_in(errand->name, LANG_ZH));
    for (enum errand_fact fact = 0; fact < ERRAND_FACTS; fact++) {
        hash = hash_part(hash, text_in(errand->card.facts[fact], LANG_ZH));
    }
    return text_number(arena, (int64_t)(hash >> 1));
}

enum counter_next errands_take_form(struct turn *turn)
{
    const char *form = turn->request->form;
    const char *undone = form_take_pasted(form, "undo", false, turn->arena);
    const char *id = form_take_pasted(form, "confirm", false, turn->arena);
    if (errands_enter(turn) == nullptr) {
        return COUNTER_ANSWERS;
    }
    if (strlen(undone) == PUBLICATION_ID_SIZE - 1) {
        return send_op(turn, OP_EDIT_BACK, json_pack("{s:s}", "op", undone), "undone");
    }
    const struct page *errand = catalogue_find_page(store_catalogue(turn->store), id);
    if (id[0] != '\0' && (errand == nullptr || !errands_is_shown(errand, turn->station) ||
                          !str_equal(form_take_pasted(form, "seen", false, turn->arena),
                                     make_stamp(errand, turn->arena)))) {
        return errands_return(turn, "refused");
    }
    json_auto_t *before = publication_read_content(turn->store, turn->station);
    json_auto_t *after = json_copy(before);
    if (errand != nullptr) {
        const struct thing thing = {"page", id, "", "card"};
        json_auto_t *card = json_deep_copy(json_object_get(copy_holder(before, &thing), "card"));
        json_object_set_new(card, "checked", json_make_day(find_today(turn)));
        (void)copy_set(after, &thing, card);
    } else if (form_take_pasted(form, "tile", false, turn->arena)[0] != '\0') {
        (void)errand_tile_add(after, turn->station);
    }
    json_auto_t *edits = edits_between(store_mechanisms(turn->store), before, after);
    if (errand == nullptr && json_array_size(edits) == 0) {
        return errands_return(turn, "home_full");
    }
    return errands_publish(turn, edits, errand != nullptr ? "confirmed" : "tile");
}

/* ---- the page ---- */

static struct markup make_action(const struct turn *turn, struct html *html,
                                 struct web_button button, const char *stamp)
{
    size_t mark = html_mark(html);
    html_form(html, ERRANDS_ROOT, nullptr);
    html_hidden(html, "station", turn->station);
    html_hidden(html, "seen", stamp);
    button.classes = "little";
    html_write(html, "%s</form>", markup_button(html, button));
    return html_cut(html, mark);
}

static void put_outcome(const struct turn *turn, struct html *html)
{
    const char *word = turn_query(turn, "said"), *done = turn_query(turn, "done");
    const char *text = word != nullptr ? text_word(html->lang, "errand_said", word) : nullptr;
    const struct publication *unfinished = nullptr;
    if (text == nullptr) {
        return;
    }
    bool is_undo = str_equal(word, "undone");
    if (is_undo &&
        publication_list_unfinished(turn->store, turn->station, html->arena, &unfinished) > 0) {
        text = html_say(html, MSG_ERRAND_PAGE_UNDONE_IN_PART);
    }
    struct markup undo = done != nullptr && !is_undo
                             ? make_action(turn, html,
                                           (struct web_button){html_say(html, MSG_ERRAND_PAGE_UNDO),
                                                               .name = "undo", .value = done},
                                           "")
                             : MARKUP("");
    html_notice_box(
        html,
        (struct web_notice){done != nullptr ? "good to-publish" : "warn",
                            html_format(html, "<span class=\"grow text\">%s</span>%s", text, undo),
                            .is_outcome = true, .has_blocks = true});
}

static void put_missing_tile(const struct turn *turn, struct html *html)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    for (const struct menu *menu = catalogue->menus; menu < catalogue->menus + catalogue->menus_len;
         menu++) {
        for (size_t i = 0; str_equal(menu->station, turn->station) && i < menu->items_len; i++) {
            if (menu->items[i].target == MENU_ERRANDS) {
                return;
            }
        }
    }
    struct markup add = make_action(
        turn, html,
        (struct web_button){html_say(html, MSG_ERRAND_PAGE_ADD_TILE), .name = "tile", .value = "1"},
        "");
    html_notice_box(html,
                    (struct web_notice){"warn to-publish",
                                        html_format(html, "<span class=\"grow text\">%s</span>%s",
                                                    html_say(html, MSG_ERRAND_PAGE_NO_TILE), add),
                                        .has_blocks = true});
}

/* Writes the list item for one errand (a guide to an official procedure). If staff have not
 * confirmed the guide as correct within a year, its full text is shown, so that they can check it
 * first. */
static void put_errand(const struct turn *turn, struct html *html, const struct page *errand,
                       bool may_change)
{
    day_number checked = errand->card.checked;
    bool is_due = checked + YEAR_DAYS < find_today(turn);
    const char *name = text_in(errand->name, html->lang);
    html_write(html,
               "<li><div class=\"grow text\"><a href=\"" COUNTER_ROOT
               "/search?read=page.%s&amp;station=%s\">%s</a> <span class=\"tag %s\">%s</span>",
               errand->id, turn->station, name, is_due ? "yellow" : "green",
               checked == 0
                   ? html_say(html, MSG_ERRAND_PAGE_UNCONFIRMED)
                   : html_say(html, MSG_ERRAND_PAGE_CONFIRMED_ON,
                              text_date_year(html->arena, html->lang, instant_of_day(checked, 0))));
    for (enum errand_fact fact = 0; is_due && fact < ERRAND_FACTS; fact++) {
        const char *text = text_in(errand->card.facts[fact], html->lang);
        html_write(html, "%s",
                   html_some(html, "<small class=\"typed\">%s</small>",
                             text[0] != '\0' ? html_say(html, MSG_ERRAND_LIST_LABELLED,
                                                        errands_label_fact(fact, html->lang), text)
                                             : nullptr));
    }
    html_write(html, "</div>");
    if (may_change) {
        const struct markup of = html_format(html, "<span class=\"unseen\"> %s</span>", name);
        html_button(html,
                    (struct web_button){html_say(html, MSG_PROGRAMMES_CHANGE), .classes = "little",
                                        .after = of,
                                        .href = place_edit_address(html->arena, turn->station,
                                                                   CONTENT_PAGE, errand->id)});
        const struct web_button confirm = {html_say(html, MSG_ERRAND_PAGE_CONFIRM),
                                           .name = "confirm", .value = errand->id, .after = of};
        html_write(html, "%s",
                   checked != find_today(turn)
                       ? make_action(turn, html, confirm, make_stamp(errand, html->arena))
                       : MARKUP(""));
    }
    html_write(html, "</li>\n");
}

static void put_errands(const struct turn *turn, struct html *html, const struct page **all,
                        size_t n)
{
    const char *words = turn_query(turn, "words"), *from = turn_query(turn, "from");
    const char *label = html_say(html, MSG_EDITOR_FILTER);
    bool may_change_shared = publication_may(turn->store, &turn->member, "");
    int64_t first = 0, found = 0;
    words = words != nullptr ? words : "";
    (void)str_to_int(from != nullptr ? from : "", 0, INT32_MAX, &first);
    html_write(
        html,
        "<div class=\"card content-list\"><form class=\"filters\" action=\"" COUNTER_ROOT ERRANDS_ROOT
        "\">");
    html_hidden(html, "station", turn->station);
    html_write(
        html,
        "<input class=\"grow\" type=\"search\" name=\"words\" aria-label=\"%s\" placeholder=\"%s\"%a>",
        label, label, html_attribute(html, "value", words));
    html_submit(html, html_say(html, MSG_WEB_SEARCH), nullptr);
    size_t mark = html_mark(html);
    for (size_t i = 0; i < n; i++) {
        bool is_found = strstr(text_in(all[i]->name, html->lang), words) != nullptr ||
                        strstr(text_in(all[i]->found_by, html->lang), words) != nullptr ||
                        strstr(text_in(all[i]->card.topic, html->lang), words) != nullptr;
        if (is_found && found >= first && found < first + ROWS_SHOWN) {
            put_errand(turn, html, all[i], all[i]->station[0] != '\0' || may_change_shared);
        }
        found += is_found;
    }
    struct markup rows = html_cut(html, mark);
    html_write(html, "%s",
               markup_is_empty(rows) ? html_format(html, "<p class=\"empty\">%s</p>",
                                                   html_say(html, MSG_EDITOR_NO_MATCH))
                                     : html_format(html, "<ul class=\"rows\">\n%s</ul>", rows));
    if (found > first + ROWS_SHOWN) {
        html_write(html,
                   "<footer><a href=\"" COUNTER_ROOT ERRANDS_ROOT
                   "?station=%s&amp;words=%s&amp;from=%d\">%s</a></footer>",
                   turn->station, words, first + ROWS_SHOWN,
                   html_say(html, MSG_ERRANDS_MORE, found - first - ROWS_SHOWN));
    }
    html_write(html, "</div>\n");
}

enum counter_next errands_show_list(struct turn *turn)
{
    struct html html;
    size_t n = 0;
    if (errands_enter(turn) == nullptr) {
        return COUNTER_ANSWERS;
    }
    const struct page **all =
        errands_list(store_catalogue(turn->store), turn->station, turn->arena, &n);
    frame_begin(turn, &html, say(turn, MSG_ERRANDS_TITLE), "editing column");
    html_begin_head(&html, html_say(&html, MSG_ERRANDS_TITLE));
    html_write(&html, "<div class=\"line\">");
    html_button(&html, (struct web_button){
                           html_say(&html, MSG_STUDIO_RECORDS),
                           .href = studio_link(turn->arena, turn->station, STUDIO_RECORDS)});
    if (n > 0 && all[0]->card.checked != 0) {
        html_button(&html, (struct web_button){html_say(&html, MSG_ERRAND_PAGE_EXPORT),
                                               .href = html_address(turn->arena,
                                                                    COUNTER_ROOT ERRANDS_ROOT
                                                                    ".xlsx?station=%s",
                                                                    turn->station)});
    }
    html_button(&html, (struct web_button){html_say(&html, MSG_ERRAND_PAGE_ADD), "plus",
                                           .href = html_address(turn->arena,
                                                                COUNTER_ROOT COUNTER_CONTENT
                                                                "/page/new/" EDITOR_NEW_ERRAND
                                                                "?station=%s",
                                                                turn->station)});
    html_write(&html, "</div></div>\n");
    put_outcome(turn, &html);
    if (n > 0) {
        put_missing_tile(turn, &html);
    }
    html_write(&html, "<div class=\"stack\">");
    errands_put_file_form(turn, &html);
    if (n > 0) {
        put_errands(turn, &html, all, n);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}

/* ---- the export ---- */

/* Exports, as a spreadsheet, the station's errands (guides to official procedures) that staff have
 * confirmed as correct. The others are left out, because an import marks every row as confirmed, so
 * importing this file again would confirm them unchecked. */
enum counter_next errands_export(struct turn *turn)
{
    static const struct request_column columns[] = {{MSG_ERRAND_LIST_TOPIC, 6},
                                                    {MSG_ERRAND_LIST_NAME, 14},
#define X(name, key, icon, label) {label, 14},
                                                    ERRAND_FACT_LIST(X)
#undef X
                                                        {MSG_ERRAND_LIST_FOUND_BY, 10},
                                                    {MSG_ERRAND_LIST_ID, 10}};
    enum { COLUMNS = sizeof columns / sizeof columns[0], FIRST_FACT = 2 };
    const struct station *station = errands_enter(turn);
    size_t n = 0;
    if (station == nullptr) {
        return COUNTER_ANSWERS;
    }
    const struct env *env = turn->counter->env;
    const struct page **all =
        errands_list(store_catalogue(turn->store), station->id, turn->arena, &n);
    const struct request_reader reader = {
        .member = &turn->member, .lang = turn->lang, .now = env->wall(env->ctx)};
    /* A blank template has no id column and no export date, so that once filled in it is imported
     * with the same checks as an office's own list. */
    bool is_template = turn_query(turn, "blank") != nullptr;
    struct paper_table *table = request_sheet_begin(
        turn->job, &reader, say(turn, MSG_ERRANDS_TITLE),
        is_template ? "" : text_in(station->name, turn->lang), columns, COLUMNS - is_template);
    if (is_template) {
        turn->job->paper.made = "";
        n = 0;
    }
    for (size_t i = 0; i < n && all[i]->card.checked != 0; i++) {
        const char *texts[COLUMNS] = {all[i]->card.topic.zh, all[i]->name.zh,
                                      [COLUMNS - 2] = all[i]->found_by.zh, all[i]->id};
        for (enum errand_fact fact = 0; fact < ERRAND_FACTS; fact++) {
            const char *text = text_in(all[i]->card.facts[fact], LANG_ZH);
            texts[FIRST_FACT + fact] =
                fact == ERRAND_BRING ? errand_cell_number_papers(text, turn->arena) : text;
        }
        request_sheet_add_row(turn->job, table, texts);
    }
    turn->job->format = FORMAT_XLSX;
    return COUNTER_WRITES;
}
