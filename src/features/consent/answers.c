#include "features/consent/answers.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/body_writer.h"

enum consent_answer consent_answer_parse(const char *value)
{
    if (str_equal(value, CONSENT_YES)) {
        return CONSENT_AGREED;
    }
    return str_equal(value, CONSENT_NO) ? CONSENT_DECLINED : CONSENT_NOT_ASKED;
}

/* Returns the index of this reader's answer, or answers->n if there is none. */
static size_t find_index(const struct consent_answers *answers, const char *reader)
{
    size_t i = 0;
    while (i < answers->n && !str_equal(answers->all[i].reader, reader)) {
        i++;
    }
    return i;
}

enum consent_answer consent_answers_find(const struct consent_answers *answers, const char *reader)
{
    size_t i = find_index(answers, reader);
    if (i == answers->n) {
        return CONSENT_NOT_ASKED;
    }
    return answers->all[i].is_agreed ? CONSENT_AGREED : CONSENT_DECLINED;
}

void consent_answers_set(struct consent_answers *answers, const char *reader, bool is_agreed)
{
    size_t i = find_index(answers, reader);
    if (i == OUTSIDE_READERS_MAX) {
        memmove(answers->all, answers->all + 1, --i * sizeof answers->all[0]);
    } else if (i == answers->n) {
        answers->n++;
    }
    (void)str_copy(answers->all[i].reader, sizeof answers->all[i].reader, reader);
    answers->all[i].is_agreed = is_agreed;
}

void consent_answers_put(const struct consent_answers *answers, struct buf *body)
{
    if (answers->n == 0) {
        return;
    }
    body_put_name(body, "readers");
    for (size_t i = 0; i < answers->n; i++) {
        buf_putc(body, i == 0 ? '{' : ',');
        buf_put_json(body, answers->all[i].reader);
        buf_puts(body, answers->all[i].is_agreed ? ":1" : ":0");
    }
    buf_putc(body, '}');
}
