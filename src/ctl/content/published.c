/* Checks whether a load would undo a publication. */
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/edit_merge.h"
#include "core/i18n/msg/ctl.h"
#include "ctl/content/publishing.h"

/* Colleagues may have changed other entries of the same list. */
static bool has_edit(const json_t *copy, const struct edit *edit)
{
    return edit_is_order(edit) ? edit_is_in(copy, edit) : edit_is_merged(copy, edit);
}

/* The wording's copy is what is in force. */
static size_t print_lost(const struct wording *wording, const json_t *files,
                         const struct publication *publication, FILE *to)
{
    size_t lost = 0;
    bool stands = publication->state == PUBLICATION_IN_FORCE;
    enum msg msg = stands                                      ? MSG_LOAD_UNDOES
                   : publication->state == PUBLICATION_PLANNED ? MSG_LOAD_BRINGS_FORWARD
                                                               : MSG_LOAD_BRINGS_BACK;
    json_t *edits = json_loads(publication->edits, 0, NULL);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (has_edit(wording->copy, &edit) == stands && has_edit(files, &edit) != stands) {
            char day[DATE_TEXT_SIZE];
            struct edit_words words = words_of_edit(wording, &edit);
            date_write(day_of_instant(publication->at), day);
            fprintf(to, "%s\n",
                    text_fmt(wording->arena, wording->lang, msg, publication->station,
                             publication->name, day, words.what,
                             words.where != NULL && words.where[0] != '\0' ? words.where
                                                                           : edit.thing.id));
            lost++;
        }
    }
    json_decref(edits);
    return lost;
}

static bool is_before(const json_t *copy, const struct edit *edit)
{
    return edit_fit(copy, edit) == EDIT_FITS && !edit_is_in(copy, edit);
}

/* Whether the files hold a value that a publication has replaced. A new value is meant. */
static bool is_stale(const json_t *files, const json_t *copy, const struct publication *list,
                     size_t len)
{
    bool is_found = false;
    for (size_t i = 0; i < len && !is_found; i++) {
        json_t *edits =
            list[i].state == PUBLICATION_IN_FORCE ? json_loads(list[i].edits, 0, NULL) : NULL;
        for (size_t e = 0; e < json_array_size(edits) && !is_found; e++) {
            struct edit edit = edit_at(edits, e);
            is_found = is_before(files, &edit) && !is_before(copy, &edit);
        }
        json_decref(edits);
    }
    return is_found;
}

/* A later load does not show that these files have a publication: it may have come from another
 * folder. One that never began has the revision 0. */
static bool is_guarded(const struct publication *publication, enum published_use use,
                       int64_t last_load, bool has_stale_files)
{
    bool is_settled_by_load =
        use == PUBLISHED_FOR_BACK ||
        (!has_stale_files && publication->state == PUBLICATION_IN_FORCE) ||
        (use == PUBLISHED_FOR_SOME_DAYS && publication->state == PUBLICATION_OVER);
    return publication->state != PUBLICATION_UNFIT &&
           publication->revision > (is_settled_by_load ? last_load : 0);
}

enum published_loss published_check(struct publishing *publishing, const struct content_row *rows,
                                    size_t n, enum published_use use)
{
    struct store *store = publishing->ctl.store;
    json_t *files = copy_of_rows(rows, n), *copy = telling_read_copy(publishing);
    struct wording wording = telling_wording(publishing, copy);
    int64_t loaded = publication_last_load(store);
    size_t lost = 0, early = 0;
    for (size_t r = 0; r < n; r++) {
        const struct publication *list = NULL;
        size_t len = str_equal(rows[r].kind, content_kind_word(CONTENT_STATION))
                         ? publication_list(store, rows[r].id, INT64_MAX, &publishing->arena, &list)
                         : 0;
        bool has_stale_files = is_stale(files, copy, list, len);
        for (size_t i = 0; i < len; i++) {
            bool is_planned = list[i].state == PUBLICATION_PLANNED;
            if (is_planned || is_guarded(&list[i], use, loaded, has_stale_files)) {
                *(is_planned ? &early : &lost) +=
                    print_lost(&wording, files, &list[i], publishing->replaces ? stdout : stderr);
            }
        }
    }
    json_decref(files);
    json_decref(copy);
    if (lost + early == 0 || publishing->replaces) {
        return PUBLISHED_STAYS;
    }
    return lost > 0 ? PUBLISHED_UNDONE : PUBLISHED_EARLY;
}
