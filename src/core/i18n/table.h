/* The generated table of all messages. Code that shows a message uses text.h instead. */
#ifndef CORE_I18N_TABLE_H
#define CORE_I18N_TABLE_H

#include <stddef.h>

#include "base/lang.h"
#include "core/i18n/msg.h"

struct lang_row {
    const char *key;
    const char *texts[LANG_COUNT];
    unsigned char holes; /* The number of different placeholders. */
};

extern const struct lang_row lang_rows[];
extern const size_t lang_rows_len;
/* The first row of each subject, followed by the end of the last subject. */
extern const unsigned lang_subject_starts[LANG_SUBJECTS_MAX + 1];
/* All lang_rows_len messages, sorted by their keys. */
extern const enum msg lang_by_key[];

/* A message's number is its subject's times LANG_SUBJECT_SIZE, plus its place in that subject. */
const struct lang_row *lang_get_row(enum msg msg);

#endif
