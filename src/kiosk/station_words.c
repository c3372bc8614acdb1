#include "kiosk/station_words.h"

#include "base/scope.h"
#include "core/content/catalogue/catalogue.h"

static bool serves(int kind, enum entry_purpose purpose)
{
    /* These kinds of content are left out, because they name people or are written only for
     * staff. */
    const uint64_t left_out = KIND(NAMES) | KIND(STAFF) | KIND(DUTY) | KIND(ROSTER) | KIND(FIGURE) |
                              KIND(OVERVIEW) | KIND(REPORT) | KIND(ESCALATION);
    if (purpose == ENTRY_NAME) {
        return kind == CONTENT_NAMES;
    }
    return kind >= 0 && (left_out >> kind & 1) == 0;
}

void station_words_append(struct store *store, const char *station, enum entry_purpose purpose,
                          struct buf *out)
{
    SCOPED_ARENA arena = {};
    struct content_row *rows = nullptr;
    size_t n = store_content(store, station, &arena, &rows);
    for (size_t i = 0; i < n; i++) {
        if (serves(content_kind_parse(rows[i].kind), purpose)) {
            buf_puts(out, rows[i].json);
        }
    }
}
