#include "features/closures/pages.h"

#include <inttypes.h>

#include "base/str.h"
#include "core/content/catalogue/presence_words.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/parse/moment.h"
#include "core/parse/value.h"
#include "core/store/mechanism.h"
#include "features/closures/calendar.h"
#include "features/publishing/publication.h"

static const char *make_path(struct ledger_call *call, instant from, instant until, bool is_shut,
                             const struct notice *changed)
{
    const char *path =
        LP(call, "closures/%s/%" PRId64 "/%" PRId64, is_shut ? "shut" : "away", from, until);
    return changed != nullptr ? LP(call, "%s/%s", path, changed->id) : path;
}

static enum msg name_ending(const struct ledger_call *call, const struct notice *notice)
{
    return notice->closure->from <= call->now ? MSG_CLOSURE_END : MSG_CLOSURE_WITHDRAW;
}

static bool may_publish(const struct ledger_call *call)
{
    return publication_may(call->store, call->member, call->station);
}

/* ---- the first page ---- */

static const char *link_whole_day(struct ledger_call *call, day_number day)
{
    instant from = instant_of_day(day, 0);
    return make_path(call, from > call->now ? from : 0, instant_of_day(day + 1, 0), false, nullptr);
}

const char *closures_link_day(struct ledger_call *call, day_number day)
{
    instant from = instant_of_day(day, 0);
    const struct notice *notice =
        station_find_closure(catalogue_find_station(call->catalogue, call->station),
                             from > call->now ? from : call->now, instant_of_day(day + 1, 0));
    return notice != nullptr ? LP(call, "closures/other/%s", notice->id)
                             : link_whole_day(call, day);
}

void closures_put_coming(struct ledger_call *call)
{
    int n = 0;
    const struct notice **all = station_list_closures(
        catalogue_find_station(call->catalogue, call->station), call->now, INT64_MAX, call->arena);
    for (; *all != nullptr; all++) {
        const struct notice *notice = *all;
        if (n++ == 0) {
            ledger_heading(call, say(call, MSG_CLOSURE_COMING));
        }
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .icon = "calendar",
                             .label = closures_say(notice->closure, call->lang, call->arena),
                             .line = presence_say_closure(call->catalogue, notice, call->lang,
                                                          call->arena)});
        if (!may_publish(call)) {
            continue;
        }
        ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                               .id = LP(call, "change.%d", n),
                                               .label = say(call, MSG_CLOSURE_CHANGE),
                                               .go = LP(call, "closures/other/%s", notice->id)});
        ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                               .id = LP(call, "end.%d", n),
                                               .label = say(call, name_ending(call, notice)),
                                               .go = LP(call, "closures/end/%s", notice->id)});
    }
}

static void show_days(struct ledger_call *call)
{
    constexpr int DAYS_OFFERED = 8;
    day_number today = day_of_instant(call->now);
    closures_put_coming(call);
    ledger_heading(call, say(call, MSG_CLOSURE_WHEN));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "day.other",
                                           .label = say(call, MSG_CLOSURE_OTHER),
                                           .go = "closures/other"});
    for (int i = 0; i < DAYS_OFFERED; i++) {
        instant from = i > 0 ? instant_of_day(today + i, 0) : 0;
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .id = LP(call, "day.%d", i),
                                         .label = i > 0 ? text_day(call->arena, call->lang, from)
                                                        : say(call, MSG_CLOSURE_REST_OF_TODAY),
                                         .tag = i == 1 ? say(call, MSG_DAY_TOMORROW) : nullptr,
                                         .go = link_whole_day(call, today + i)});
    }
}

/* ---- the form for other days or hours ---- */

/* Adds a date or time field for the closure's start or end, and returns its value. `was` is the
 * present start or end, or 0 for a new closure. */
static const char *ask(struct ledger_call *call, struct ledger_field field, instant was)
{
    if (was != 0 && field.kind == LEDGER_FIELD_DATE) {
        field.stored = moment_write_day(day_of_instant(was), call->arena);
    } else if (was != 0 && second_of_instant(was) != 0) {
        field.stored = moment_write_time(second_of_instant(was), call->arena);
    }
    field.is_optional = field.hint != nullptr;
    field.width = 2;
    return ledger_field(call, field);
}

static instant read_moment(const char *day, const char *clock, int32_t otherwise_s)
{
    struct date date;
    int32_t second = 0;
    if (!date_parse(day, &date)) {
        return 0;
    }
    return instant_of_day(day_of_date(date),
                          typed_clock(clock, &second) == TYPED_READ ? second : otherwise_s);
}

static bool ask_is_shut(struct ledger_call *call)
{
    const struct ledger_option options[] = {
        {.id = "shut", .label = say(call, MSG_KEY_CLOSURE_SHUT)},
        {.id = "away", .label = say(call, MSG_CLOSURE_AWAY)}};
    const struct ledger_field field = {LEDGER_FIELD_ONE,
                                       "door",
                                       say(call, MSG_CLOSURE_DOOR),
                                       .stored = "away",
                                       .is_default = true,
                                       .options = options,
                                       .options_len = sizeof options / sizeof options[0],
                                       .width = 4};
    return str_equal(ledger_field(call, field), "shut");
}

static const char *choose_faulty_field(const char *last, const char *ends)
{
    if (last[0] != '\0') {
        return "last";
    }
    return ends[0] != '\0' ? "ends" : "first";
}

/* Shows the form for a closure's days and hours. `changed` is the closure that is being edited, or
 * NULL for a new one. */
static void show_other(struct ledger_call *call, const struct notice *changed)
{
    const struct closure was = changed != nullptr ? *changed->closure : (struct closure){};
    ledger_form(call, MSG_CLOSURE_TITLE,
                changed != nullptr ? LP(call, "closures/other/%s", changed->id) : nullptr);
    ledger_title(call,
                 changed != nullptr ? closures_say(&was, call->lang, call->arena)
                                    : say(call, MSG_CLOSURE_OTHER),
                 nullptr);
    const char *first = ask(call,
                            (struct ledger_field){LEDGER_FIELD_DATE, "first",
                                                  .label = say(call, MSG_KEY_CLOSURE_FIRST)},
                            was.from);
    const char *starts =
        ask(call,
            (struct ledger_field){LEDGER_FIELD_TIME, "starts", say(call, MSG_KEY_CLOSURE_STARTS),
                                  .hint = say(call, MSG_KEY_HINT_CLOSURE_STARTS)},
            was.from);
    const char *last =
        ask(call,
            (struct ledger_field){LEDGER_FIELD_DATE, "last", say(call, MSG_KEY_NOTICE_UNTIL),
                                  .hint = say(call, MSG_CLOSURE_LAST_HINT)},
            changed != nullptr ? was.until - 1 : 0);
    const char *ends =
        ask(call,
            (struct ledger_field){LEDGER_FIELD_TIME, "ends", say(call, MSG_KEY_CLOSURE_ENDS),
                                  .hint = say(call, MSG_KEY_HINT_CLOSURE_ENDS)},
            was.until);
    bool is_shut = changed != nullptr ? was.is_shut : ask_is_shut(call);
    instant from = read_moment(first, starts, 0),
            until = read_moment(last[0] != '\0' ? last : first, ends, DAY_S);
    const char *problem =
        ledger_form_is_good(call) ? closures_check_time(call, from, until) : nullptr;
    if (problem != nullptr) {
        ledger_field_error(call, choose_faulty_field(last, ends), problem);
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "closure.next",
                                           .label = say(call, MSG_CLOSURE_NEXT),
                                           .go = make_path(call, from > 0 ? from : 0,
                                                           until > 0 ? until : 0, is_shut, changed),
                                           .submits = true});
}

/* ---- ending a closure ---- */

static bool show_end(struct ledger_call *call)
{
    const struct notice *notice = closures_find(call, call->args[1]);
    if (notice != nullptr) {
        ledger_title(call, closures_say(notice->closure, call->lang, call->arena), nullptr);
        ledger_note(call, OUTLINE_INFO, say(call, MSG_CLOSURE_END_NOTE),
                    say(call, MSG_CLOSURE_END_LINE));
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_MAIN,
                             .id = "closure.end",
                             .label = closures_name_button(call, name_ending(call, notice)),
                             .deed = closures_end(call, notice)});
    }
    return notice != nullptr;
}

/* ---- the ledger ---- */

static bool show(struct ledger_call *call)
{
    const char *page = call->args[0];
    if (!may_publish(call)) {
        return false;
    }
    ledger_title(call, say(call, MSG_CLOSURE_TITLE), say(call, MSG_CLOSURE_LINE));
    if (page[0] != '\0') {
        call->page.up = "closures";
    } else {
        call->page.up = call->is_browser ? "rota" : "";
    }
    if (call->keys == nullptr) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CLOSURE_OFFLINE), nullptr);
    } else if (page[0] == '\0') {
        show_days(call);
    } else if (str_equal(page, "other")) {
        const struct notice *changed = closures_find(call, call->args[1]);
        show_other(call, changed);
        return changed != nullptr || call->args[1][0] == '\0';
    } else {
        return str_equal(page, "end") ? show_end(call) : closures_show_review(call);
    }
    return true;
}

static void offer(struct ledger_call *call)
{
    if (may_publish(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.closures",
                                               .icon = "clock",
                                               .label = say(call, MSG_CLOSURE_TITLE),
                                               .line = say(call, MSG_CLOSURE_LINE),
                                               .go = "closures"});
    }
}

static const struct ledger pages = {"closures", offer, nullptr, show};
const struct mechanism mechanism_closures = {.ledger = &pages};
