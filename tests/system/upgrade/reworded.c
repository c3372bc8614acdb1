#include "system/upgrade/reworded.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/table.h"
#include "support/check.h"

#define MARK "~"

static struct lang_row *usual, *reworded;

void make_wordings(struct arena *arena)
{
    usual = arena_array(arena, lang_rows_len, sizeof *usual);
    reworded = arena_array(arena, lang_rows_len, sizeof *reworded);
    for (size_t i = 0; i < lang_rows_len; i++) {
        usual[i] = reworded[i] = lang_rows[i];
        for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
            reworded[i].texts[lang] = arena_printf(arena, MARK "%s" MARK, usual[i].texts[lang]);
        }
    }
}

/* Overwrites a part of the program's constant table of messages, after making its memory pages
 * writable. */
static void write_table(const void *part, const void *texts, size_t size)
{
    volatile union {
        const void *fixed;
        char *bytes;
    } table = {part};
    size_t into_page = (uintptr_t)table.bytes % (uintptr_t)sysconf(_SC_PAGESIZE);
    CHECK_INT(mprotect(table.bytes - into_page, into_page + size, PROT_READ | PROT_WRITE), 0);
    memcpy(table.bytes, texts, size);
}

void set_reworded(bool is_reworded)
{
    write_table(lang_rows, is_reworded ? reworded : usual, lang_rows_len * sizeof *usual);
    CHECK_INT(str_starts(text_get(LANG_ZH, MSG_ALARM_HERE), MARK), is_reworded);
}

void set_alike(enum msg msg, enum msg like)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *text = text_get(lang, like);
        write_table((const void *)&lang_get_row(msg)->texts[lang], (const void *)&text,
                    sizeof text);
        CHECK_STR(text_get(lang, msg), text);
    }
}
