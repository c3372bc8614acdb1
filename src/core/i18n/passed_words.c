#include "core/i18n/passed_words.h"

struct passed_words passed_say(struct arena *arena, enum lang lang, enum passed passed,
                               const char *party, instant comes_at, instant now)
{
    enum msg title = passed == PASSED_FINISHED   ? MSG_PASSED_TOLD_FINISHED
                     : passed == PASSED_ACCEPTED ? MSG_PASSED_TOLD_ACCEPTED
                                                 : MSG_PASSED_TOLD_PASSED;
    struct passed_words words = {
        text_fmt(arena, lang, title,
                 party[0] != '\0' ? party : text_get(lang, MSG_PASSED_SOMEBODY)),
        text_get(lang, passed == PASSED_FINISHED ? MSG_PASSED_TOLD_TO_CONFIRM
                                                 : MSG_PASSED_TOLD_FOLLOWED)};
    if (passed == PASSED_ACCEPTED && comes_at != 0) {
        words.line =
            text_fmt(arena, lang, comes_at < now ? MSG_PASSED_TOLD_MISSED : MSG_PASSED_TOLD_COMES,
                     text_moment(arena, lang, comes_at, now));
    }
    return words;
}

const char *passed_say_state(enum lang lang, const char *group, const char *state, bool is_referred)
{
    return text_word(lang, group, passed_told_state(state, PASSED_NO, is_referred));
}

const char *passed_say_report_state(enum lang lang, const char *state, bool is_referred)
{
    const char *words = passed_say_state(lang, "concern_state", state, is_referred);
    return words != NULL ? words : passed_say_state(lang, "request_state", state, is_referred);
}
