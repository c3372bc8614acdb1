/* The words for a request's status. No other file uses the states' message groups. */
#ifndef CORE_I18N_PASSED_WORDS_H
#define CORE_I18N_PASSED_WORDS_H

#include "core/domain/passed.h"
#include "core/i18n/text.h"

struct passed_words {
    const char *title, *line;
};

/* `passed` is not PASSED_NO. `party` is "" for an office whose name is not told. */
struct passed_words passed_say(struct arena *arena, enum lang lang, enum passed passed,
                               const char *party, instant comes_at, instant now);

/* A list of reports or concerns has no button, so it asks for no confirmation. */
enum request_audience { TOLD_RESIDENT, TOLD_STAFF, TOLD_LIST };
/* Never NULL. On a slip, the kind's own words (core/content/catalogue/wording.h) come first. */
const char *request_say(enum lang lang, const struct request_status *status,
                        enum request_audience to);
/* The label of the button for a move of staff. */
const char *request_say_move(enum lang lang, const struct request_status *status,
                             enum op_kind kind);
/* The sentence that staff read after the move with this word, or NULL if it has none. */
const char *request_say_moved(enum lang lang, const struct request_status *status,
                              const char *move);

#endif
