/* The kinds of sheet that the features can import. They are apart from import.c so that the kiosk,
 * which reads no spreadsheet, does not load the libraries for one. */
#include "core/store/internal.h"
#include "features/residents/import/import.h"
#include "features/residents/import/sheet.h"

const struct sheet_kind *sheet_kind_at(const struct store *store, size_t n)
{
    for (const struct mechanism *const *one = store->mechanisms; *one != nullptr; one++) {
        for (size_t i = 0; (*one)->sheets != nullptr && (*one)->sheets[i] != nullptr; i++) {
            if (n-- == 0) {
                return (*one)->sheets[i];
            }
        }
    }
    return nullptr;
}

size_t sheet_count_kinds(const struct store *store)
{
    size_t n = 0;
    while (sheet_kind_at(store, n) != nullptr) {
        n++;
    }
    return n;
}

struct outline import_help(const struct store *store, enum lang lang, struct arena *arena)
{
    size_t kinds = sheet_count_kinds(store), n = 0;
    struct outline_part *parts = arena_array(arena, kinds, sizeof *parts);
    for (size_t i = 0; i < kinds; i++) {
        enum msg help = sheet_kind_at(store, i)->help;
        if (i == 0 || help != sheet_kind_at(store, i - 1)->help) {
            parts[n++].label = text_get(lang, help);
        }
    }
    return (struct outline){.parts = parts, .n = n};
}
