#include "ctl/published.h"

#include "base/str.h"
#include "catalogue/catalogue.h"
#include "edit/edit.h"
#include "edit/words.h"
#include "mechanisms/publication.h"

/* The wording's copy is what is in force. */
static size_t print_lost(const struct wording *wording, const json_t *files, const char *station,
                         const struct publication *publication, FILE *to)
{
    size_t lost = 0;
    bool stands = publication->state == PUBLICATION_IN_FORCE;
    json_t *edits = json_loads(publication->edits, 0, NULL);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (edit_is_in(wording->copy, &edit) == stands && edit_is_in(files, &edit) != stands) {
            char day[DATE_TEXT_SIZE];
            struct edit_words words = words_of_edit(wording, &edit);
            date_write(day_of_instant(publication->at), day);
            fprintf(to, "%s at %s, by %s on %s: %s (%s)\n", stands ? "undoes" : "brings back",
                    station, publication->name, day, words.what,
                    words.where != NULL ? words.where : edit.thing.id);
            lost++;
        }
    }
    json_decref(edits);
    return lost;
}

size_t published_print_lost(struct store *store, const struct content_row *rows, size_t n,
                            day_number today, FILE *to)
{
    struct arena arena = {0};
    struct content_row *in_force = NULL;
    size_t lost = 0, in_force_n = store_content(store, "", &arena, &in_force);
    json_t *files = copy_of_rows(rows, n), *copy = copy_of_rows(in_force, in_force_n);
    struct wording wording = {copy, LANG_EN, today, &arena};
    int64_t loaded = publication_last_load(store);
    for (size_t r = 0; r < n; r++) {
        const struct publication *list = NULL;
        size_t len = str_equal(rows[r].kind, content_kind_word(CONTENT_STATION))
                         ? publication_list(store, rows[r].id, &arena, &list)
                         : 0;
        for (size_t i = 0; i < len; i++) {
            if (list[i].state != PUBLICATION_UNFIT && list[i].revision > loaded) {
                lost += print_lost(&wording, files, rows[r].id, &list[i], to);
            }
        }
    }
    json_decref(files);
    json_decref(copy);
    arena_fini(&arena);
    return lost;
}
