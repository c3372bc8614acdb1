/* The page of riders' check-ins: a month by day, or a quarter or a year by month. */
#include "core/fleet/name.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/table.h"
#include "core/store/internal.h"
#include "features/stats/check_ins/tally.h"
#include "features/stats/indicators/pages.h"

/* Returns the kiosks that get a column. A single kiosk gets none, because its column would only
 * repeat the total. */
static const struct check_in_kiosk *list_columns(const struct check_in_tally *tally)
{
    return tally->kiosks->next != nullptr ? tally->kiosks : nullptr;
}

static void put_number_column(struct ledger_call *call, const char *label)
{
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_COLUMN, .label = label, .is_number = true});
}

static void put_row(struct ledger_call *call, const struct check_in_tally *tally,
                    struct outline_part row, day_number first, day_number last)
{
    row.kind = OUTLINE_ROW;
    ledger_add(call, row);
    ledger_value(call, LN(call, check_ins_sum(tally, nullptr, first, last)));
    for (const struct check_in_kiosk *one = list_columns(tally); one != nullptr; one = one->next) {
        ledger_value(call, LN(call, check_ins_sum(tally, one, first, last)));
    }
}

static void put_table(struct ledger_call *call, const struct check_in_tally *tally)
{
    bool is_by_day = months_count(tally->period) == A_MONTH;
    day_number end = day_of_instant(tally->last_at > call->now ? tally->last_at : call->now);
    ledger_column(call, say(call, is_by_day ? MSG_CHECK_INS_DAY : MSG_CHECK_INS_MONTH));
    put_number_column(call, say(call, MSG_CHECK_INS_COUNT));
    for (const struct check_in_kiosk *one = list_columns(tally); one != nullptr; one = one->next) {
        put_number_column(call, kiosk_name(call->store, call->arena, call->lang, one->id));
    }
    put_row(call, tally, (struct outline_part){.label = say(call, MSG_CHECK_INS_TOTAL)},
            tally->period.first, tally->period.last);
    end = end < tally->period.last ? end : tally->period.last;
    /* The page begins with the latest day, and an export with the earliest. */
    for (day_number day = call->is_export ? tally->period.first : end;
         tally->period.first <= day && day <= end;) {
        struct months month = months_around(day, A_MONTH);
        day_number first = is_by_day ? day : month.first, last = is_by_day ? day : month.last;
        struct outline_part row = {.label =
                                       text_day(call->arena, call->lang, instant_of_day(day, 0))};
        if (!is_by_day) {
            row.id = months_word(month, call->arena);
            row.label = months_words(month, call->lang, call->arena);
            row.go = LP(call, CHECK_INS_PATH "/%s", row.id);
        }
        put_row(call, tally, row, first, last);
        day = call->is_export ? last + 1 : first - 1;
    }
}

static bool is_available(const struct ledger_call *call)
{
    return call->is_browser && ledger_may(call, RIGHT_CHECK_IN, "");
}

static bool show(struct ledger_call *call)
{
    if (!is_available(call) || call->args[1][0] != '\0') {
        return false;
    }
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    int64_t failures = store_failures(call->store);
    struct months months = figures_months(call, call->args[0]);
    struct check_in_tally tally = check_ins_read(call->store, call->station, months, call->arena);
    ledger_title(call, say(call, MSG_CHECK_INS_TITLE), say(call, MSG_CHECK_INS_NO_NAMES));
    call->page.up = "";
    figures_offer_months(call, months, CHECK_INS_PATH, "");
    ledger_heading(call, LP(call, "%s · %s", text_in(station->name, call->lang),
                            months_words(months, call->lang, call->arena)));
    if (tally.kiosks == nullptr) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_CHECK_INS_NONE), nullptr);
    } else {
        ledger_offer_export(call, say(call, MSG_TABLE_EXPORT));
        put_table(call, &tally);
    }
    figures_check_read(call, failures);
    return true;
}

/* Adds the menu entry. A station that has stopped its check-ins keeps it, to read the old ones. */
static void offer(struct ledger_call *call)
{
    if (is_available(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.check_ins",
                                               .icon = "scan",
                                               .label = say(call, MSG_CHECK_INS_TITLE),
                                               .line = say(call, MSG_CHECK_INS_LINE),
                                               .go = CHECK_INS_PATH});
    }
}

static const struct ledger ledger = {.word = CHECK_INS_PATH, .offer = offer, .show = show};
const struct mechanism mechanism_check_ins = {.ledger = &ledger};
