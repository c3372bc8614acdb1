/* Previews and then publishes an uploaded spreadsheet of errands (guides to official procedures).
 * Between the two steps, the file is kept in the login session's memory. The multipart forms have
 * these fields: `table` is a new file, `for` is "all" to import for all stations, "a.ID" answers
 * a question or decides on a row, `edit` opens a row for corrections, and `plan` confirms the
 * preview by sending back the hash of its edits. */
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/edit.h"
#include "core/content/diff/release.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "features/errands/memory.h"
#include "features/publishing/publication.h"
#include "hub/form/upload.h"
#include "hub/web/errands/preview.h"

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
        if (str_starts(part.name, ERRANDS_ANSWER) &&
            memchr(part.value.data, '\0', part.value.len) == nullptr) {
            json_object_set_new(answers, part.name + strlen(ERRANDS_ANSWER),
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
    SCOPED_FREE char *text = json_dumps(preview->edits, JSON_COMPACT | JSON_SORT_KEYS);
    preview->digest = text_number(turn->arena, (int64_t)(hash_text(HASH_BEGIN, text) >> 1));
    if (strlen(text) > EDITS_OF_LIST_BYTES_MAX) {
        preview->list.failure = say(turn, MSG_ERRAND_PAGE_TOO_MUCH);
    } else {
        json_auto_t *after = json_copy(preview->plan.after);
        json_auto_t *whole = release_complete(features, content, after, today);
        struct content_problems problems =
            edits_check(features, after, whole, today, turn->lang, turn->arena);
        preview->list.failure = problems.errors > 0 ? problems.all[0].text : nullptr;
    }
}

static void make_plan(struct list_preview *preview)
{
    static const enum msg failures[] = {[SPREADSHEET_OTHER_FORMAT] = MSG_IMPORT_OTHER_FORMAT,
                                        [SPREADSHEET_DAMAGED] = MSG_IMPORT_DAMAGED,
                                        [SPREADSHEET_TOO_LARGE] = MSG_ERRAND_PAGE_TOO_LARGE,
                                        [SPREADSHEET_TOO_MANY_ROWS] =
                                            MSG_ERRAND_REFUSAL_TOO_MANY_ROWS,
                                        [SPREADSHEET_NO_HELPER] = MSG_IMPORT_NO_HELPER};
    struct turn *turn = preview->turn;
    const struct env *env = turn->counter->env;
    const struct buf *table = &turn->session->table;
    struct workbook book;
    enum spreadsheet_result result =
        spreadsheet_read_lines(env, table->data, table->len, turn->arena, &book);
    if (result != SPREADSHEET_READ) {
        preview->list.failure = result == SPREADSHEET_TOO_MANY_ROWS
                                    ? say(turn, failures[result], ERRAND_LIST_MAX)
                                    : say(turn, failures[result]);
        return;
    }
    errand_list_read(&preview->list, &book);
    if (preview->list.failure == nullptr && preview->list.open == 0) {
        const char *station = preview->is_for_all ? "" : turn->station;
        day_number today = day_of_instant(env->wall(env->ctx));
        json_auto_t *content = publication_read_content(turn->store, station);
        preview->plan = errand_plan_make(&preview->list, content, station, today);
        if (preview->plan.counts[ERRAND_LEFT_OUT] < preview->list.n || preview->plan.removed > 0) {
            check_plan(preview, content, today);
        }
    }
}

/* ---- publishing ---- */

struct remembering {
    struct job_addition addition;
    char station[KIOSK_ID_SIZE];
    json_t *answers;
};

static void store_answers(struct counter_job *job, struct store *store)
{
    const struct remembering *remembering = (const struct remembering *)job->addition;
    errand_memory_add(store, remembering->station, remembering->answers);
}

static void destroy_answers(struct job_addition *addition)
{
    json_decref(((struct remembering *)addition)->answers);
    free(addition);
}

static enum counter_next publish(const struct list_preview *preview)
{
    struct turn *turn = preview->turn;
    enum counter_next next = errands_publish(turn, preview->edits, "loaded");
    if (next == COUNTER_CHANGES) {
        struct remembering *remembering = xalloc(sizeof *remembering);
        remembering->addition = (struct job_addition){store_answers, destroy_answers};
        remembering->answers = errand_memory_gather(&preview->list);
        (void)str_copy(remembering->station, sizeof remembering->station, turn->station);
        turn->job->addition = &remembering->addition;
    }
    return next;
}

static void end_preview(struct list_preview *preview)
{
    json_decref(preview->edits);
    json_decref(preview->plan.after);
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
    json_auto_t *answers = take_answers(turn);
    json_auto_t *remembered = errand_memory_read(turn->store, turn->station);
    [[gnu::cleanup(end_preview)]] struct list_preview preview = {
        .turn = turn,
        .is_for_all = errands_may_share(turn) && str_equal(take_word(turn, "for"), "all"),
        .opened = take_word(turn, "edit"),
        .list = {.arena = turn->arena,
                 .lang = turn->lang,
                 .answers = answers,
                 .remembered = remembered}};
    make_plan(&preview);
    const char *seen = take_word(turn, "plan");
    bool is_sent = preview.list.failure == nullptr && seen[0] != '\0';
    /* The import is confirmed if the submitted hash matches the edits computed now. After a double
     * click, the first request has already published them, so a request with no edits left counts
     * as confirmed too. */
    bool is_confirmed = is_sent && preview.digest != nullptr &&
                        (str_equal(seen, preview.digest) || json_array_size(preview.edits) == 0);
    enum counter_next next =
        is_confirmed ? publish(&preview) : errands_show_preview(&preview, is_sent);
    /* No known column headings were found, so staff probably uploaded the wrong file. It may hold
     * personal data, so it is wiped from the login session's memory. */
    if (preview.list.columns == nullptr && preview.list.open == 0) {
        buf_wipe(table);
    }
    return next;
}
