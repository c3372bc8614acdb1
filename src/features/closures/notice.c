/* Writes a closure into the content as a notice, which kiosks of earlier releases show too. */
#include <inttypes.h>

#include "base/str.h"
#include "features/closures/pages.h"
#include "features/publishing/page_edit.h"

/* Chinese has no space before the time, so that two dates with times fit into a notice's title. */
static const char *say_edge(instant at, instant of_day, enum lang lang, struct arena *arena)
{
    return second_of_instant(at) == 0 ? text_day(arena, lang, of_day)
                                      : text_fmt(arena, lang, MSG_CLOSURE_MOMENT,
                                                 text_date(arena, lang, at), text_clock(arena, at));
}

const char *closures_say(const struct closure *closure, enum lang lang, struct arena *arena)
{
    instant from = closure->from, until = closure->until;
    const char *time = text_day(arena, lang, from);
    if (day_of_instant(from) != day_of_instant(until - 1)) {
        time = text_fmt(arena, lang, MSG_CLOSURE_SPAN, say_edge(from, from, lang, arena),
                        say_edge(until, until - 1, lang, arena));
    } else if (second_of_instant(from) != 0 && second_of_instant(until) != 0) {
        time = arena_printf(arena, "%s %s", time, text_span(arena, from, until));
    } else if (second_of_instant(from) != 0) {
        time = text_fmt(arena, lang, MSG_CLOSURE_FROM, time, text_clock(arena, from));
    } else if (second_of_instant(until) != 0) {
        time = text_fmt(arena, lang, MSG_CLOSURE_UNTIL, time, text_clock(arena, until));
    }
    return text_fmt(arena, lang, closure->is_shut ? MSG_CLOSURE_SAY_SHUT : MSG_CLOSURE_SAY_AWAY,
                    time);
}

/* Returns NULL for midnight. */
static json_t *make_clock(instant at)
{
    int32_t second = second_of_instant(at);
    return second != 0 ? json_sprintf("%02d:%02d", second / HOUR_S, second % HOUR_S / MINUTE_S)
                       : NULL;
}

static json_t *make_closure(const struct closure *closure)
{
    json_t *except = closure->except_len > 0 ? json_array() : NULL;
    for (size_t i = 0; i < closure->except_len; i++) {
        json_array_append_new(except, json_string(closure->except[i]));
    }
    return json_pack("{so so* so* so* so*}", "first", json_make_day(day_of_instant(closure->from)),
                     "starts", make_clock(closure->from), "ends", make_clock(closure->until),
                     "shut", closure->is_shut ? json_true() : NULL,
                     closure->is_shut ? "keeps" : "calls_off", except);
}

static void set_notice(struct page_edit *edit, const char *id, json_t *notice)
{
    (void)copy_set(edit->after, &(struct thing){"notice", id, "", ""}, notice);
    json_decref(notice);
}

/* A closure of the same time is replaced, so that staff can correct one by entering it again. The
 * notices of past closures go as well, because their timelines keep the past. */
static void remove_outdated(struct page_edit *edit, const struct closure *closure)
{
    enum { PAST_MAX = 4 };
    const struct ledger_call *call = edit->call;
    int past = 0;
    for (size_t i = 0; i < call->catalogue->notices_len; i++) {
        const struct notice *one = &call->catalogue->notices[i];
        if (one->closure != NULL && str_equal(one->station, call->station) &&
            (one->closure->until <= call->now
                 ? past++ < PAST_MAX
                 : closures_is_same_time(one->closure, closure, call->now))) {
            set_notice(edit, one->id, NULL);
        }
    }
}

bool closures_is_same_time(const struct closure *a, const struct closure *b, instant now)
{
    return a->until == b->until && (a->from == b->from || (a->from <= now && b->from <= now));
}

struct ledger_deed *closures_publish(struct ledger_call *call, const struct closure *closure,
                                     const char *sentence)
{
    struct page_edit edit = page_edit_begin(call);
    char id[CONTENT_NAME_MAX + 1];
    edit_make_id(
        "notice", call->station,
        LP(call, "closure %" PRId64 " %" PRId64, call->catalogue->revision, closure->until), id);
    remove_outdated(&edit, closure);
    set_notice(&edit, id,
               json_pack("{ss ss ss so so* so so so}", "id", id, "station", call->station, "kind",
                         "closed", "title",
                         json_make_text(closures_say(closure, LANG_ZH, call->arena),
                                        closures_say(closure, LANG_EN, call->arena)),
                         "body", sentence[0] != '\0' ? json_make_text(sentence, "") : NULL, "from",
                         json_make_day(day_of_instant(closure->from) - CLOSURE_NOTICE_DAYS),
                         "until", json_make_day(day_of_instant(closure->until - 1)), "closure",
                         make_closure(closure)));
    return page_edit_publish(call, page_edit_end(&edit), "closures",
                             LT(call, MSG_CLOSURE_PUBLISHED));
}

struct ledger_deed *closures_end(struct ledger_call *call, const struct notice *notice)
{
    struct page_edit edit = page_edit_begin(call);
    set_notice(&edit, notice->id, NULL);
    return page_edit_publish(call, page_edit_end(&edit), "closures", LT(call, MSG_CLOSURE_ENDED));
}
