/* Checks that loading a content directory does not break the stations that it leaves out. A load
 * keeps those stations, but replaces the shared content that they use. The combined content is
 * checked as if it had been exported to files. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/export/export.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/say.h"
#include "ctl/content/publishing.h"
#include "service/registry/features.h"

struct rows {
    const struct content_row *all;
    size_t n;
};

static bool is_station(const struct content_row *row)
{
    return str_equal(row->kind, content_kind_word(CONTENT_STATION));
}

static bool is_kept(const struct content_row *row, struct rows loaded, const char *removed)
{
    if (str_equal(row->kind, content_kind_word(CONTENT_PICTURE))) {
        return false;
    }
    json_auto_t *object = json_loads(row->json, 0, nullptr);
    const char *station =
        is_station(row) ? row->id : json_string_value(json_object_get(object, "station"));
    bool stays = station != nullptr && station[0] != '\0' &&
                 (removed == nullptr || !str_equal(station, removed));
    for (size_t i = 0; i < loaded.n && stays; i++) {
        stays = !is_station(&loaded.all[i]) || !str_equal(loaded.all[i].id, station);
    }
    return stays;
}

static struct rows add_kept(struct arena *arena, struct rows loaded, struct rows in_force,
                            const char *removed)
{
    struct content_row *all = arena_array(arena, loaded.n + in_force.n, sizeof *all);
    size_t n = loaded.n;
    memcpy(all, loaded.all, n * sizeof *all);
    for (size_t i = 0; i < in_force.n; i++) {
        if (is_kept(&in_force.all[i], loaded, removed)) {
            all[n++] = in_force.all[i];
        }
    }
    return (struct rows){all, n};
}

static struct content_report check_rows(struct publishing *publishing, struct rows rows)
{
    return export_check_rows(mechanisms, rows.all, rows.n, day_of_instant(publishing->now),
                             publishing->lang, &publishing->arena);
}

static bool has_error_at(const struct content_report *report, const struct content_note *place)
{
    for (size_t i = 0; i < report->notes_len; i++) {
        const struct content_note *note = &report->notes[i];
        if (note->severity == CONTENT_ERROR && str_equal(note->file, place->file) &&
            note->line == place->line && note->column == place->column) {
            return true;
        }
    }
    return false;
}

/* Prints the errors that the load would add, and returns their number. Errors that a station
 * already has do not count, so that stations can be repaired one by one. */
static size_t print_new_errors(struct publishing *publishing, struct rows before, struct rows after)
{
    struct content_report found = check_rows(publishing, after);
    if (found.errors == 0) {
        return 0;
    }
    struct content_report known = check_rows(publishing, before);
    size_t printed = 0;
    for (size_t i = 0; i < found.notes_len; i++) {
        if (found.notes[i].severity == CONTENT_ERROR && !has_error_at(&known, &found.notes[i])) {
            (void)fprintf(stderr, "%s\n", content_note_line(&publishing->arena, &found.notes[i]));
            printed++;
        }
    }
    return printed;
}

int kept_check(struct publishing *publishing, const char *dir, const struct content_row *rows,
               size_t n, const char *removed)
{
    struct store *store = publishing->ctl.store;
    struct rows before = {};
    struct revision_clash clash;
    enum status status = revision_read(store, &publishing->arena, &before.all, &before.n);
    if (status != OK) {
        return ctl_fail(publishing->program, "the content cannot be read: %s", status_text(status));
    }
    struct rows after = add_kept(&publishing->arena, (struct rows){rows, n}, before, removed);
    /* A clash of ids is not reported here, because the store refuses it with a clearer message. */
    if (after.n == n || revision_find_clash(store, rows, n, removed, &clash) ||
        print_new_errors(publishing, before, after) == 0) {
        return 0;
    }
    return publishing_fail(publishing, say(publishing, MSG_LOAD_BREAKS_KEPT, dir));
}
