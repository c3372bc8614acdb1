/* The page that imports a table of residents (features/residents/import/import.h). A file is sent
 * and previewed, and waits in the login's memory, never on a disk, until it is confirmed or the
 * login ends. Both forms are multipart/form-data. */
#include <inttypes.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "core/spreadsheet/spreadsheet.h"
#include "features/residents/import/import.h"
#include "features/residents/pages.h"
#include "hub/form/upload.h"
#include "hub/web/counter_private.h"
#include "hub/web/import/import_job.h"
#include "hub/web/page_studio.h"

constexpr int IMPORT_ROWS_SHOWN = 100;

static const char *take_word(const struct turn *turn, const char *name)
{
    struct upload field = upload_field(turn->request->form, turn->request->form_len, name);
    return arena_strndup(turn->arena, field.data, field.len < CONTENT_ID_SIZE ? field.len : 0);
}

/* The ledger says who has this page, at which station, and what is above it. */
static bool find_page(struct turn *turn, const char *path, struct ledger_page *page)
{
    *page =
        ledger_page_at(turn, str_starts(path, PEOPLE_IMPORT_PATH) ? arena_strdup(turn->arena, path)
                                                                  : PEOPLE_IMPORT_PATH);
    return str_starts(page->path, PEOPLE_IMPORT_PATH);
}

static void begin_upload(struct html *html, const struct ledger_page *page)
{
    html_write(html,
               "<form method=\"post\" action=\"" COUNTER_ROOT COUNTER_IMPORT "\" class=\"write\""
               " enctype=\"multipart/form-data\" data-page=\"%s\">",
               ledger_link(html->arena, page->path));
    html_hidden(html, "token", html->token);
    html_hidden(html, "at", page->path);
    html_hidden(html, "station", page->station);
}

/* plan: NULL before a file is chosen. */
static void show_import(struct turn *turn, const struct ledger_page *page,
                        const struct import_plan *plan, size_t most)
{
    struct html html;
    struct studio_view view = {.root = COUNTER_LEDGER, .path = PEOPLE_IMPORT_PATH};
    const char *name = text_in(
        catalogue_find_station(store_catalogue(turn->store), page->station)->name, turn->lang);
    bool is_due = plan != nullptr && import_is_due(plan);
    counter_begin_page(turn, &html);
    html_write(&html, "<main id=\"main\" class=\"studio ledger\">\n");
    page_put_top(&html, ledger_link(turn->arena, page->up), text_get(turn->lang, MSG_IMPORT_TITLE),
                 name);
    html_write(&html, "</div>\n");
    if (plan != nullptr) {
        view.outline = import_outline(plan, turn->lang, most, turn->arena);
    } else {
        view.outline = import_help(turn->store, turn->lang, turn->arena);
    }
    parts_put(&html, &view, 1U << OUTLINE_NOTE);
    if (plan == nullptr) {
        html_write(&html, "<p class=\"hint\">%s</p>", html_say(&html, MSG_IMPORT_RULES));
    }
    if (is_due) { /* The clerk comes to the doubtful rows before the button that imports them. */
        parts_put(&html, &view, ~(1U << OUTLINE_NOTE));
    }
    begin_upload(&html, page);
    if (is_due) {
        html_hidden(&html, "plan", arena_printf(turn->arena, "%" PRIx64, plan->digest));
    } else {
        html_write(&html,
                   "<input type=\"file\" name=\"table\" required data-most=\"%d\" data-large=\"%s\""
                   " aria-label=\"%s\"><p class=\"hint\">%s</p>",
                   SPREADSHEET_FILE_MAX, html_say(&html, MSG_IMPORT_TOO_LARGE),
                   html_say(&html, MSG_IMPORT_FILE), html_say(&html, MSG_IMPORT_FILE));
    }
    part_end_form(&html, nullptr, is_due ? MSG_IMPORT_CONFIRM : MSG_IMPORT_PREVIEW);
    if (!is_due) {
        parts_put(&html, &view, ~(1U << OUTLINE_NOTE));
    }
    if (plan != nullptr && import_hides_rows(plan, most)) {
        begin_upload(&html, page);
        html_hidden(&html, "rows", "all");
        html_write(&html, "<button class=\"chip\">%s</button></form>\n",
                   html_say(&html, MSG_IMPORT_SHOW_ALL));
    }
    html_write(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
}

void counter_import_show(struct turn *turn)
{
    struct ledger_page page;
    if (find_page(turn, turn->request->path + strlen(COUNTER_LEDGER "/"), &page)) {
        show_import(turn, &page, nullptr, 0);
    } else {
        ledger_show(turn);
    }
}

/* Of the file that the session holds. A large plan needs an arena of its own. */
static void preview(struct turn *turn, const struct ledger_page *page, size_t most)
{
    struct buf *table = &turn->session->table;
    struct arena arena = {};
    struct import_plan plan =
        import_plan(&(struct import_request){turn->store, turn->counter->keys, &turn->member,
                                             page->station, turn->lang, table->data, table->len},
                    &arena);
    if (!import_is_due(&plan) && !import_hides_rows(&plan, most)) {
        buf_wipe(table);
    }
    /* The plan's hash tells previews apart. A preview also shows what the register had before. */
    struct access_shown shown = {.n = 0};
    access_add_shown(&shown, arena_printf(&arena, "%" PRIx64, plan.digest));
    access_describe_reading(turn->member.id, page->station, page->path, &shown, &turn->job->access);
    show_import(turn, page, &plan, most);
    arena_wipe(&arena);
    arena_fini(&arena);
}

enum counter_next counter_import_take(struct turn *turn)
{
    struct counter_job *job = turn->job;
    struct ledger_page page = {};
    (void)str_copy(turn->station, sizeof turn->station, take_word(turn, "station"));
    bool may = find_page(turn, take_word(turn, "at"), &page);
    struct upload file = upload_field(turn->request->form, turn->request->form_len, "table");
    if (may && file.data != nullptr) {
        buf_wipe(&turn->session->table);
        buf_append(&turn->session->table, file.data, file.len);
        preview(turn, &page, IMPORT_ROWS_SHOWN);
        return COUNTER_ANSWERS;
    }
    /* Confirmed twice, or too late: the page above shows how it stands. */
    if (!may || turn->session->table.len == 0) {
        counter_redirect(turn->answer, may ? ledger_link(turn->arena, page.up) : COUNTER_ROOT);
        return COUNTER_ANSWERS;
    }
    if (str_equal(take_word(turn, "rows"), "all")) {
        preview(turn, &page, SIZE_MAX);
        return COUNTER_ANSWERS;
    }
    job->is_import = true;
    job->member = turn->member;
    job->personal = turn->session->table;
    turn->session->table = (struct buf){};
    buf_puts(&job->said, take_word(turn, "plan"));
    (void)str_copy(job->origin, sizeof job->origin, page.station);
    job->read = import_job_read;
    return COUNTER_READS;
}
