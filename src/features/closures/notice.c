/* Writes a closure into the content as a notice, which kiosks with older software show too. */
#include <inttypes.h>

#include "base/str.h"
#include "core/content/catalogue/during.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "features/closures/pages.h"
#include "features/publishing/page_edit.h"

const char *closures_say(const struct closure *closure, enum lang lang, struct arena *arena)
{
    return text_fmt(arena, lang, closure->is_shut ? MSG_CLOSURE_SAY_SHUT : MSG_CLOSURE_SAY_AWAY,
                    closure_say_time(closure, lang, arena));
}

/* Returns the time of day as a JSON string "HH:MM", or NULL for midnight. */
static json_t *make_clock(instant at)
{
    int32_t second = second_of_instant(at);
    return second != 0 ? json_sprintf("%02d:%02d", second / HOUR_S, second % HOUR_S / MINUTE_S)
                       : nullptr;
}

static json_t *make_text(const char *typed)
{
    return typed[0] != '\0' ? json_make_text(typed, "") : nullptr;
}

static json_t *make_closure(const struct closure *closure)
{
    json_t *except = closure->except_len > 0 ? json_array() : nullptr;
    for (size_t i = 0; i < closure->except_len; i++) {
        json_array_append_new(except, json_string(closure->except[i]));
    }
    return json_pack("{so so* so* so* so*}", "first", json_make_day(day_of_instant(closure->from)),
                     "starts", make_clock(closure->from), "ends", make_clock(closure->until),
                     "shut", closure->is_shut ? json_true() : nullptr,
                     closure->is_shut ? "keeps" : "calls_off", except);
}

static void set_notice(struct page_edit *edit, const char *id, json_t *notice)
{
    (void)copy_set(edit->after, &(struct thing){"notice", id, "", ""}, notice);
    json_decref(notice);
}

/* Removes the notice of a closure that covers the same period as `closure`, so that staff can
 * correct a closure by entering it again. The notices of past closures are removed too, because the
 * content's timelines keep their history. */
static void remove_outdated(struct page_edit *edit, const struct closure *closure)
{
    constexpr int PAST_MAX = 4;
    const struct ledger_call *call = edit->call;
    int past = 0;
    for (size_t i = 0; i < call->catalogue->notices_len; i++) {
        const struct notice *one = &call->catalogue->notices[i];
        if (one->closure != nullptr && str_equal(one->station, call->station) &&
            (one->closure->until <= call->now
                 ? past++ < PAST_MAX
                 : closures_is_same_time(one->closure, closure, call->now))) {
            set_notice(edit, one->id, nullptr);
        }
    }
}

bool closures_is_same_time(const struct closure *a, const struct closure *b, instant now)
{
    return a->until == b->until && (a->from == b->from || (a->from <= now && b->from <= now));
}

const struct notice *closures_find(const struct ledger_call *call, const char *id)
{
    for (size_t i = 0; i < call->catalogue->notices_len; i++) {
        const struct notice *notice = &call->catalogue->notices[i];
        if (str_equal(notice->id, id) && notice->closure != nullptr &&
            notice->closure->until > call->now && str_equal(notice->station, call->station)) {
            return notice;
        }
    }
    return nullptr;
}

bool closures_keeps_session(const struct closure_draft *draft, const struct session_change *change)
{
    return draft->replaced != nullptr && closure_ids_have(change->during, draft->replaced->id) &&
           change->starts_at < draft->closure.until && draft->closure.from < change->ends_at;
}

/* Adds the closure to the `during` list of a duty or moved session, so that it takes place in spite
 * of the closure. No editor may change that key, so the object is replaced by one with a new id. */
static void add_during(struct page_edit *edit, struct thing thing, struct closure_ids was,
                       const char *closure)
{
    char id[CONTENT_NAME_MAX + 1];
    json_auto_t *object = json_deep_copy(copy_object(edit->after, thing.kind, thing.id));
    json_t *during = was.n > 0 ? during_make_json(was) : json_array();
    json_array_append_new(during, json_string(closure));
    edit_make_id(thing.kind, thing.id, closure, id);
    json_object_set_new(object, "during", during);
    json_object_set_new(object, "id", json_string(id));
    json_object_del(object, "order");
    (void)copy_set(edit->after, &thing, nullptr);
    (void)copy_set(edit->after, &(struct thing){thing.kind, id, "", ""}, object);
}

static void add_exceptions(struct page_edit *edit, const struct closure_draft *draft,
                           const char *id)
{
    const struct catalogue *catalogue = edit->call->catalogue;
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        const struct duty *duty = &catalogue->duties[i];
        if (ledger_value_has(draft->duties, duty->id)) {
            add_during(edit, (struct thing){"duty", duty->id, "", ""}, duty->during, id);
        }
    }
    for (size_t i = 0; i < catalogue->changes_len; i++) {
        const struct session_change *change = &catalogue->changes[i];
        if (closures_keeps_session(draft, change)) {
            add_during(edit, (struct thing){"change", change->id, "", ""}, change->during, id);
        }
    }
}

struct ledger_deed *closures_publish(struct ledger_call *call, const struct closure_draft *draft)
{
    const struct closure *closure = &draft->closure;
    struct page_edit edit = page_edit_begin(call);
    char id[CONTENT_NAME_MAX + 1];
    edit_make_id(
        "notice", call->station,
        LP(call, "closure %" PRId64 " %" PRId64, call->catalogue->revision, closure->until), id);
    remove_outdated(&edit, closure);
    if (draft->replaced != nullptr) {
        set_notice(&edit, draft->replaced->id, nullptr);
    }
    add_exceptions(&edit, draft, id);
    set_notice(&edit, id,
               json_pack("{ss ss ss so so* ss* so* so so so}", "id", id, "station", call->station,
                         "kind", "closed", "title",
                         json_make_text(closures_say(closure, LANG_ZH, call->arena),
                                        closures_say(closure, LANG_EN, call->arena)),
                         "body", make_text(draft->sentence), "phone",
                         draft->phone[0] != '\0' ? draft->phone : nullptr, "open",
                         make_text(draft->open), "from",
                         json_make_day(day_of_instant(closure->from) - CLOSURE_NOTICE_DAYS),
                         "until", json_make_day(day_of_instant(closure->until - 1)), "closure",
                         make_closure(closure)));
    return page_edit_publish(call, page_edit_end(&edit), "closures",
                             say(call, MSG_CLOSURE_PUBLISHED));
}

struct ledger_deed *closures_end(struct ledger_call *call, const struct notice *notice)
{
    struct page_edit edit = page_edit_begin(call);
    set_notice(&edit, notice->id, nullptr);
    return page_edit_publish(call, page_edit_end(&edit), "closures", say(call, MSG_CLOSURE_ENDED));
}
