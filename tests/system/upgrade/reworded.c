#include "system/upgrade/reworded.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/str.h"
#include "core/i18n/table.h"
#include "support/check.h"

#define MARK "~"

static const char *usual[LANG_COUNT][MSG_COUNT], *reworded[LANG_COUNT][MSG_COUNT];

void make_wordings(struct arena *arena)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        for (enum msg msg = 0; msg < MSG_COUNT; msg++) {
            usual[lang][msg] = text_get(lang, msg);
            reworded[lang][msg] = arena_printf(arena, MARK "%s" MARK, usual[lang][msg]);
        }
    }
}

/* Overwrites the program's own table, wherever the linker has put it. */
static void write_table(size_t at, const void *texts, size_t size)
{
    volatile union {
        const void *fixed;
        char *bytes;
    } table = {lang_table};
    size_t into_page = (uintptr_t)table.bytes % (uintptr_t)sysconf(_SC_PAGESIZE);
    CHECK_INT(mprotect(table.bytes - into_page, into_page + sizeof usual, PROT_READ | PROT_WRITE),
              0);
    memcpy(table.bytes + at, texts, size);
}

void set_reworded(bool is_reworded)
{
    write_table(0, is_reworded ? reworded : usual, sizeof usual);
    CHECK_INT(str_starts(text_get(LANG_ZH, MSG_ALARM_HERE), MARK), is_reworded);
}

void set_alike(enum msg msg, enum msg like)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *text = text_get(lang, like);
        write_table(((size_t)lang * MSG_COUNT + msg) * sizeof text, (const void *)&text,
                    sizeof text);
        CHECK_STR(text_get(lang, msg), text);
    }
}
