/* The page that imports a table of residents (features/residents/import/import.h). An uploaded file
 * is previewed, and waits in the login session's memory, never on a disk, until it is confirmed or
 * the login ends. Both forms are multipart/form-data. The preview's form has a `choice` for each
 * ticked checkbox, a field for each cell that can be corrected, and in `seen` a digest of the
 * choices with which the preview was made. A login holds only its latest file, so the field `file`
 * says which one the form is about. */
#include <inttypes.h>
#include <string.h>

#include <jansson.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/import_choices.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/spreadsheet/spreadsheet.h"
#include "features/residents/import/import.h"
#include "features/residents/pages.h"
#include "hub/form/upload.h"
#include "hub/web/counter_private.h"
#include "hub/web/import/import_job.h"
#include "hub/web/page_studio.h"

constexpr int IMPORT_ROWS_SHOWN = 100;
#define CELL_FIELD "cell"

static const char *take_word(const struct turn *turn, const char *name)
{
    struct upload field = upload_field(turn->request->form, turn->request->form_len, name);
    return arena_strndup(turn->arena, field.data, field.len < CONTENT_ID_SIZE ? field.len : 0);
}

/* Appends a cell that staff have corrected in the import's preview to the list `choices`. Commas
 * separate the choices, so a comma in the text becomes a full-width one, which cells accept too. */
static void add_correction(struct buf *choices, const struct upload_part *part, struct arena *arena)
{
    char *text = arena_strndup(arena, part->value.data, part->value.len);
    if (!utf8_is_valid(text, strlen(text))) {
        return;
    }
    utf8_strip_controls(text, false);
    utf8_tidy_typed(text);
    if (text[0] == '\0') {
        return;
    }
    buf_printf(choices, "%s=", part->name + strlen(CELL_FIELD));
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == ',') {
            buf_puts(choices, "\uFF0C");
        } else {
            buf_putc(choices, *at);
        }
    }
    buf_putc(choices, ',');
}

static const char *take_choices(const struct turn *turn)
{
    constexpr int CHOICE_MOST = 16;
    SCOPED_BUF choices = {};
    struct upload_part part = {};
    while (upload_next(turn->request->form, turn->request->form_len, &part)) {
        if (str_equal(part.name, "choice") && part.value.len < CHOICE_MOST) {
            buf_printf(&choices, "%.*s,", (int)part.value.len, part.value.data);
        } else if (str_starts(part.name, CELL_FIELD "=")) {
            add_correction(&choices, &part, turn->arena);
        }
    }
    return choices.len > 0 ? arena_strdup(turn->arena, choices.data) : "";
}

/* Returns a digest of the choices that ignores their order, because the order of the checkboxes
 * changes between previews. */
static const char *digest_choices(const char *choices, struct arena *arena)
{
    json_auto_t *keys = import_read_choices(choices);
    uint64_t sum = 0;
    for (void *at = json_object_iter(keys); at != nullptr; at = json_object_iter_next(keys, at)) {
        sum += hash_word(hash_text(HASH_BEGIN, json_object_iter_key(at)), 0);
    }
    return sum != 0 ? arena_printf(arena, "%" PRIx64, sum) : "";
}

static const char *name_file(const struct buf *table, struct arena *arena)
{
    char *name = arena_alloc(arena, HASH_NAME_SIZE);
    hash_name(table->data, table->len, name);
    return name;
}

/* Looks up the import's staff page, which says who may open it, for which station, and which page
 * is above it. */
static bool find_page(struct turn *turn, const char *path, struct ledger_page *page)
{
    *page =
        ledger_page_at(turn, str_starts(path, PEOPLE_IMPORT_PATH) ? arena_strdup(turn->arena, path)
                                                                  : PEOPLE_IMPORT_PATH);
    return str_starts(page->path, PEOPLE_IMPORT_PATH);
}

static void begin_upload(struct html *html, const struct ledger_page *page, const char *classes)
{
    html_write(html,
               "<form method=\"post\" action=\"" COUNTER_ROOT COUNTER_IMPORT "\" class=\"%s\""
               " enctype=\"multipart/form-data\" data-page=\"%s\">",
               classes, ledger_link(html->arena, page->path));
    html_hidden(html, "token", html->token);
    html_hidden(html, "at", page->path);
    html_hidden(html, "station", page->station);
}

struct import_view {
    const struct import_plan *plan; /* NULL before a file is chosen */
    const char *choices, *file;
    /* maps each choice that staff have made to true, and to null once its checkbox is written */
    json_t *unshown;
    size_t most; /* the most rows shown under one heading */
    /* The user has confirmed the import, but changed the choices since the preview was made. */
    bool is_outdated;
    /* The user has posted the preview of a file that a later upload has replaced. */
    bool is_other_file;
};

/* Returns the checkbox for one choice in the import's preview, or nothing if it was written
 * already. A spreadsheet row that is listed several times thus has its checkbox only at its first
 * mention. */
static struct markup make_tick(struct html *html, const struct import_view *view,
                               const char *choice, enum msg label)
{
    const json_t *state = json_object_get(view->unshown, choice);
    if (json_is_null(state)) {
        return MARKUP("");
    }
    bool is_chosen = state != nullptr;
    json_object_set_new(view->unshown, choice, json_null());
    return html_format(
        html,
        "<label class=\"check\"><input type=\"checkbox\" name=\"choice\" value=\"%s\"%a>%s</label>",
        choice, html_flag(is_chosen, "checked"), html_say(html, label));
}

/* Returns the text box for correcting a cell. A cell that several lines mention gets its box only
 * at the first. */
static struct markup make_box(struct html *html, const struct import_view *view,
                              const struct import_line *line)
{
    if (line == nullptr || line->cell == nullptr ||
        json_object_get(view->unshown, line->cell) != nullptr) {
        return MARKUP("");
    }
    json_object_set_new(view->unshown, line->cell, json_null());
    const char *typed = "";
    for (const struct import_line *one = view->plan->lines[IMPORT_REMARK].first;
         one != nullptr && one->typed != nullptr; one = one->next) {
        typed = str_equal(one->cell, line->cell) ? one->typed : typed;
    }
    size_t mark = html_mark(html);
    html_input(html, (struct web_field){html_say(html, MSG_IMPORT_CHOICE_CORRECT),
                                        arena_printf(html->arena, CELL_FIELD "%s", line->cell),
                                        .value = typed});
    return html_cut(html, mark);
}

/* Writes the headings and rows of the import's preview. If `has_ticks`, a row that offers a choice
 * gets a checkbox. */
static void put_rows(struct html *html, const struct import_view *view, struct outline outline,
                     bool has_ticks)
{
    size_t doubtful = 0;
    for (size_t i = 0; i < outline.n; i++) {
        const struct outline_part *part = &outline.parts[i];
        if (part->kind == OUTLINE_HEADING) {
            html_write(html, "<h2>%s</h2><ul class=\"card rows imported\">\n", part->label);
        }
        if (part->kind != OUTLINE_ROW) {
            continue;
        }
        enum msg label = part->tag != nullptr ? MSG_IMPORT_CHOICE_TAKE : MSG_IMPORT_CHOICE_SKIP;
        struct markup box = make_box(html, view, has_ticks ? part->deed : nullptr);
        html_write(
            html, "<li><div class=\"grow\"><b>%s</b> %s%s</div>%s%s</li>\n", part->label,
            part->line, html_some(html, " <span class=\"tag yellow\">%s</span>", part->tag), box,
            has_ticks && part->id != nullptr ? make_tick(html, view, part->id, label) : MARKUP(""));
        doubtful += part->tag != nullptr;
        if (i + 1 == outline.n || part[1].kind != OUTLINE_ROW) {
            html_write(html, "%s</ul>\n",
                       doubtful > 1 ? html_format(html, "<li>%s</li>",
                                                  make_tick(html, view, IMPORT_TAKE_ALL,
                                                            MSG_IMPORT_CHOICE_TAKE_ALL))
                                    : MARKUP(""));
            doubtful = 0;
        }
    }
    /* Keep staff's earlier choices as hidden fields while the table has mistakes, because the
     * doubtful rows and their checkboxes are not listed then. */
    const char *choice = nullptr;
    const json_t *state = nullptr;
    json_object_foreach(view->unshown, choice, state)
    {
        if (json_is_true(state) && choice[0] != '=' && view->plan->lines[IMPORT_MISTAKE].n > 0) {
            html_hidden(html, "choice", choice);
        }
    }
}

/* Writes the import's plan. The doubtful rows come before the import button, so that staff see them
 * first. */
static void put_plan(struct html *html, const struct ledger_page *page,
                     const struct import_view *view, struct outline outline)
{
    const struct import_plan *plan = view->plan;
    bool is_due = import_is_due(plan), has_ticks = is_due || import_awaits_choice(plan);
    begin_upload(html, page, "stack import-plan");
    html_hidden(html, "seen", digest_choices(view->choices, html->arena));
    html_hidden(html, "file", view->file);
    html_hidden(html, "shown", view->most == SIZE_MAX ? "all" : "");
    if (is_due) {
        html_hidden(html, "plan", arena_printf(html->arena, "%" PRIx64, plan->digest));
    }
    put_rows(html, view, outline, has_ticks);
    html_write(html, "<div class=\"line\">");
    if (has_ticks) {
        html_button(html, (struct web_button){
                              html_say(html, is_due ? MSG_IMPORT_CONFIRM : MSG_IMPORT_CHOICE_AGAIN),
                              .classes = "primary"});
    }
    if (import_hides_rows(plan, view->most)) {
        html_button(html, (struct web_button){html_say(html, MSG_IMPORT_SHOW_ALL), .name = "rows",
                                              .value = "all"});
    }
    html_write(html, "</div></form>\n");
}

static void show_import(struct turn *turn, const struct ledger_page *page,
                        const struct import_view *shown)
{
    struct html html;
    const struct import_plan *plan = shown->plan;
    struct studio_view view = {.root = COUNTER_LEDGER, .path = PEOPLE_IMPORT_PATH};
    const char *name = text_in(
        catalogue_find_station(store_catalogue(turn->store), page->station)->name, turn->lang);
    counter_begin_page(turn, &html);
    html_write(&html, "<main id=\"main\" class=\"studio ledger\">\n");
    page_put_top(&html, ledger_link(turn->arena, page->up), say(turn, MSG_IMPORT_TITLE), name);
    html_write(&html, "</div>\n");
    if (plan != nullptr) {
        view.outline = import_outline(plan, turn->lang, shown->most, turn->arena);
    } else {
        view.outline = import_help(turn->store, turn->lang, turn->arena);
    }
    if (plan != nullptr && shown->is_outdated && import_is_due(plan)) {
        html_outcome(&html, "warn", html_say(&html, MSG_IMPORT_CHOICE_LOOK_AGAIN));
    }
    if (shown->is_other_file) {
        html_outcome(&html, "warn", html_say(&html, MSG_IMPORT_CHOICE_OTHER_FILE));
    }
    parts_put(&html, &view, 1U << OUTLINE_NOTE);
    if (plan == nullptr) {
        html_write(&html, "<p class=\"hint\">%s</p>", html_say(&html, MSG_IMPORT_RULES));
    }
    /* If the table can be fixed by choices on this page, show the plan before the form for
     * uploading another file. */
    bool is_plan_first = plan != nullptr && import_awaits_choice(plan);
    if (is_plan_first) {
        put_plan(&html, page, shown, view.outline);
    }
    if (plan == nullptr || !import_is_due(plan)) {
        begin_upload(&html, page, "write");
        html_write(&html,
                   "<input type=\"file\" name=\"table\" required data-most=\"%d\" data-large=\"%s\""
                   " aria-label=\"%s\"><p class=\"hint\">%s</p>",
                   SPREADSHEET_FILE_MAX, html_say(&html, MSG_IMPORT_TOO_LARGE),
                   html_say(&html, MSG_IMPORT_FILE), html_say(&html, MSG_IMPORT_FILE));
        part_end_form(&html, nullptr, MSG_IMPORT_PREVIEW);
    }
    if (plan != nullptr && !is_plan_first) {
        put_plan(&html, page, shown, view.outline);
    }
    html_write(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
}

void counter_import_show(struct turn *turn)
{
    struct ledger_page page;
    if (find_page(turn, turn->request->path + strlen(COUNTER_LEDGER "/"), &page)) {
        show_import(turn, &page, &(struct import_view){});
    } else {
        ledger_show(turn);
    }
}

/* Shows the preview of the file that the login holds. The plan gets its own arena, because it can
 * be large. */
static void preview(struct turn *turn, const struct ledger_page *page, struct import_view view)
{
    struct buf *table = &turn->session->table;
    view.file = name_file(table, turn->arena);
    SCOPED_SECRET_ARENA arena = {};
    struct import_plan plan = import_plan(
        &(struct import_request){turn->store, turn->counter->keys, &turn->member, page->station,
                                 turn->lang, table->data, table->len, view.choices},
        &arena);
    if (!import_is_due(&plan) && !import_awaits_choice(&plan) &&
        !import_hides_rows(&plan, view.most)) {
        buf_wipe(table);
    }
    /* Log the access, because a preview shows existing data from the register. The plan's hash
     * tells different previews apart in the log. */
    struct access_shown shown = {.n = 0};
    access_add_shown(&shown, arena_printf(&arena, "%" PRIx64, plan.digest));
    access_describe_reading(turn->member.id, page->station, page->path, &shown, &turn->job->access);
    json_auto_t *unshown = import_read_choices(view.choices);
    view.plan = &plan;
    view.unshown = unshown;
    show_import(turn, page, &view);
}

/* Tells the next page that the preview is gone, unless an import's outcome is still waiting to be
 * shown, which says more. */
static void tell_preview_gone(struct turn *turn)
{
    struct ledger_outcome *deed = &turn->session->deed;
    if (!deed->is_there) {
        *deed = (struct ledger_outcome){
            .is_there = true, .status = OK, .verdict.code = VERDICT_ACCEPTED, .is_partial = true};
        (void)str_copy(deed->said, sizeof deed->said, say(turn, MSG_IMPORT_CHOICE_PREVIEW_GONE));
    }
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
        preview(turn, &page, (struct import_view){.choices = "", .most = IMPORT_ROWS_SHOWN});
        return COUNTER_ANSWERS;
    }
    /* The import was confirmed twice or too late. Go to the parent page, which shows its state. */
    if (!may || turn->session->table.len == 0) {
        if (may) {
            tell_preview_gone(turn);
        }
        counter_redirect(turn->answer, may ? ledger_link(turn->arena, page.up) : COUNTER_ROOT);
        return COUNTER_ANSWERS;
    }
    const char *meant = take_word(turn, "file");
    if (meant[0] != '\0' && !str_equal(meant, name_file(&turn->session->table, turn->arena))) {
        preview(
            turn, &page,
            (struct import_view){.choices = "", .most = IMPORT_ROWS_SHOWN, .is_other_file = true});
        return COUNTER_ANSWERS;
    }
    const char *choices = take_choices(turn);
    bool wants_all = str_equal(take_word(turn, "rows"), "all");
    bool is_sent = !wants_all && take_word(turn, "plan")[0] != '\0';
    if (!is_sent || !str_equal(take_word(turn, "seen"), digest_choices(choices, turn->arena))) {
        wants_all = wants_all || str_equal(take_word(turn, "shown"), "all");
        preview(turn, &page,
                (struct import_view){.choices = choices,
                                     .most = wants_all ? SIZE_MAX : IMPORT_ROWS_SHOWN,
                                     .is_outdated = is_sent});
        return COUNTER_ANSWERS;
    }
    job->is_import = true;
    job->member = turn->member;
    job->personal = turn->session->table;
    turn->session->table = (struct buf){};
    buf_puts(&job->said, take_word(turn, "plan"));
    buf_puts(&job->heard, choices);
    (void)str_copy(job->origin, sizeof job->origin, page.station);
    job->read = import_job_read;
    return COUNTER_READS;
}
