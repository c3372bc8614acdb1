#include "features/errands/roles.h"

#include <string.h>

#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"

static const struct {
    enum msg headings;
    int field;
} roles[COLUMN_UNKNOWN] = {
    [ERRAND_BRING] = {MSG_ERRAND_WORDS_BRING, ERRAND_BRING},
    [ERRAND_WHERE] = {MSG_ERRAND_WORDS_WHERE, ERRAND_WHERE},
    [ERRAND_WHEN] = {MSG_ERRAND_WORDS_WHEN, ERRAND_WHEN},
    [ERRAND_PHONE] = {MSG_ERRAND_WORDS_PHONE, ERRAND_PHONE},
    [ERRAND_WHOM] = {MSG_ERRAND_WORDS_WHOM, ERRAND_WHOM},
    [ERRAND_TAKES] = {MSG_ERRAND_WORDS_TAKES, ERRAND_TAKES},
    [ERRAND_COST] = {MSG_ERRAND_WORDS_COST, ERRAND_COST},
    [ERRAND_NOTE] = {MSG_ERRAND_WORDS_NOTE, ERRAND_NOTE},
    [ERRAND_TOPIC] = {MSG_ERRAND_WORDS_TOPIC, ERRAND_TOPIC},
    [ERRAND_NAME] = {MSG_ERRAND_WORDS_NAME, ERRAND_NAME},
    [ERRAND_FOUND_BY] = {MSG_ERRAND_WORDS_FOUND_BY, ERRAND_FOUND_BY},
    [COLUMN_SUBNAME] = {MSG_ERRAND_WORDS_SUBNAME, ERRAND_NAME},
    [COLUMN_PAPER] = {MSG_ERRAND_WORDS_PAPER, ERRAND_BRING},
    [COLUMN_PAPER_FORM] = {MSG_ERRAND_WORDS_PAPER_FORM, ERRAND_BRING},
    [COLUMN_PAPER_COPIES] = {MSG_ERRAND_WORDS_PAPER_COPIES, ERRAND_BRING},
    [COLUMN_PAPER_NEED] = {MSG_ERRAND_WORDS_PAPER_NEED, ERRAND_BRING},
    [COLUMN_LEGAL_TAKES] = {MSG_ERRAND_SIGNS_LEGAL_TAKES, ERRAND_TAKES},
    [COLUMN_OFFICE] = {MSG_ERRAND_WORDS_OFFICE, ERRAND_WHERE},
    [COLUMN_LEVEL] = {MSG_ERRAND_WORDS_LEVEL, ERRAND_WHERE},
    [COLUMN_STEPS] = {MSG_ERRAND_WORDS_STEPS, ERRAND_NOTE},
    [COLUMN_SERIAL] = {MSG_ERRAND_WORDS_SERIAL, ERRAND_FIELDS},
    [COLUMN_UNIT] = {MSG_ERRAND_SIGNS_UNIT, ERRAND_FIELDS},
    [COLUMN_STATUS] = {MSG_ERRAND_SIGNS_STATUS, ERRAND_FIELDS},
    [COLUMN_ID] = {MSG_ERRAND_WORDS_ID, ERRAND_FIELDS},
    [COLUMN_KIND] = {MSG_ERRAND_WORDS_KIND, ERRAND_FIELDS},
    [COLUMN_UNUSED] = {MSG_ERRAND_WORDS_UNUSED, ERRAND_FIELDS},
};

int errand_role_read(const char *heading, struct arena *arena)
{
    constexpr int HEADING_BYTES_MOST = 150;
    if (heading[0] == '\0' || strlen(heading) > HEADING_BYTES_MOST) {
        return COLUMN_UNKNOWN;
    }
    const char *word = errand_cell_fold(heading, arena);
    word += word[0] == '*';
    size_t len = strcspn(word, "(*:");
    if (word[len] == ':' && word[len + 1] != '\0') {
        /* Text after the colon makes this a label with its value, not a heading. */
        return COLUMN_UNKNOWN;
    }
    word = arena_strndup(arena, word, len);
    int role = 0;
    while (role < COLUMN_UNKNOWN && !word_list_has(roles[role].headings, word)) {
        role++;
    }
    return role;
}

int errand_role_find_field(int role)
{
    return role < COLUMN_UNKNOWN ? roles[role].field : ERRAND_FIELDS;
}

bool errand_role_describes_paper(int role)
{
    return role > COLUMN_PAPER && role <= COLUMN_PAPER_NEED;
}

bool errand_role_ends_text(const char *word, int field)
{
    for (int role = 0; role < COLUMN_UNKNOWN; role++) {
        if (roles[role].field < ERRAND_FACTS && roles[role].field != field &&
            word_list_measure_end(roles[role].headings, word) > 0) {
            return true;
        }
    }
    return false;
}
