/* The texts for a request's status. No other file reads the groups of translated messages that name
 * request states. */
#ifndef CORE_I18N_PASSED_WORDS_H
#define CORE_I18N_PASSED_WORDS_H

#include "core/domain/passed.h"
#include "core/i18n/text.h"

struct passed_words {
    const char *title, *line;
};

/* Returns the texts on how far an outside party is with a request that was passed to it. `passed`
 * must not be PASSED_NO. `party` is the party's name, or "" for an office whose name is not
 * disclosed. */
struct passed_words passed_say(struct arena *arena, enum lang lang, enum passed passed,
                               const char *party, instant comes_at, instant now);

/* Who reads a request's status. TOLD_LIST is a public list of reports or concerns, which has no
 * button, so its words ask for no confirmation. */
enum request_audience { TOLD_RESIDENT, TOLD_STAFF, TOLD_LIST };
/* Returns the text of a request's status for this audience, and never NULL. On a slip, the request
 * form's own wording (core/content/catalogue/wording.h) takes precedence. */
const char *request_say(enum lang lang, const struct request_status *status,
                        enum request_audience to);
/* Returns the label of the button with which staff make this kind of op on the request. */
const char *request_say_move(enum lang lang, const struct request_status *status,
                             enum op_kind kind);
/* Returns the sentence that staff read after the action named `move`, or NULL if it has none. */
const char *request_say_moved(enum lang lang, const struct request_status *status,
                              const char *move);

#endif
