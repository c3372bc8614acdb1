/* Asks whether the person of a duty is at the station, or can only be reached by phone. */
#include "base/str.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/opening_words.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "features/publishing/page_edit.h"
#include "features/rota/pages.h"

const char *rota_ask_place(struct ledger_call *call, struct ledger_field field, bool may_stay_away)
{
    const struct ledger_option options[] = {
        {rota_name_attends(DUTY_AT_STATION), say(call, MSG_KEY_WORD_ATTENDS_AT_STATION),
         say(call, MSG_ROTA_AT_STATION_LINE), false},
        {rota_name_attends(DUTY_BY_PHONE), say(call, MSG_KEY_WORD_ATTENDS_BY_PHONE),
         say(call, MSG_ROTA_BY_PHONE_LINE), false},
        {"away", say(call, MSG_ROTA_AWAY), say(call, MSG_ROTA_AWAY_LINE), false}};
    field.kind = LEDGER_FIELD_ONE;
    field.is_default = true;
    field.width = 4;
    field.options = options;
    field.options_len = sizeof options / sizeof options[0] - !may_stay_away;
    return ledger_field(call, field);
}

/* ---- the duties of earlier releases ---- */

static bool is_open_question(const struct ledger_call *call, const struct duty *duty)
{
    return duty->attends == DUTY_UNCHOSEN && !duty->is_vacant &&
           str_equal(duty->station, call->station) && rota_exceeds_desk(call, duty);
}

void rota_remind_attends(struct ledger_call *call)
{
    bool may = call->keys != nullptr && call->member->role == MEMBER_HEAD;
    for (size_t i = 0; may && i < call->catalogue->duties_len; i++) {
        if (is_open_question(call, &call->catalogue->duties[i])) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = "rota.attends",
                                                   .icon = "phone",
                                                   .label = say(call, MSG_ROTA_ATTENDS),
                                                   .line = say(call, MSG_ROTA_ATTENDS_LINE),
                                                   .go = "rota/attends"});
            return;
        }
    }
}

const char *rota_say_duty(struct ledger_call *call, const struct duty *duty)
{
    const char *days[WEEK_DAYS];
    size_t n = 0;
    for (int i = 0; i < WEEK_DAYS; i++) {
        if ((duty->weekday_mask >> i & 1U) != 0) {
            days[n++] = opening_say_row(call->lang, i);
        }
    }
    for (size_t i = 0; i < duty->dates_len && n < WEEK_DAYS; i++) {
        if (instant_of_day(duty->dates[i], duty->ends_s) > call->now) {
            days[n++] = text_date(call->arena, call->lang, instant_of_day(duty->dates[i], 0));
        }
    }
    return LP(call, "%s · %s %s", text_in(duty->name, call->lang),
              text_join(call->arena, call->lang, days, n),
              rota_say_hours(call, duty->starts_s, duty->ends_s));
}

bool rota_show_attends(struct ledger_call *call)
{
    /* One form asks about at most this many duties. The reminder on the staff page stays until all
     * are answered, and leads to the rest. */
    constexpr int ASKED_MAX = LEDGER_TYPED_MAX - 4;
    struct page_edit edit = page_edit_begin(call);
    int asked = 0;
    ledger_form(call, MSG_ROTA_TITLE, "rota/attends");
    ledger_title(call, say(call, MSG_ROTA_ATTENDS), say(call, MSG_ROTA_ATTENDS_LINE));
    for (size_t i = 0; i < call->catalogue->duties_len && asked < ASKED_MAX; i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        if (!is_open_question(call, duty)) {
            continue;
        }
        json_auto_t *answer = json_string(rota_ask_place(
            call,
            (struct ledger_field){.name = LP(call, "d%s", rota_name_step(call, duty)),
                                  .label = rota_say_duty(call, duty)},
            false));
        (void)copy_set(edit.after, &(struct thing){"duty", duty->id, "", "attends"}, answer);
        asked++;
    }
    ledger_submit(
        call, "rota.save", say(call, MSG_FIELDS_SAVE),
        page_edit_publish(call, page_edit_end(&edit), "rota", say(call, MSG_ROTA_ATTENDS_SAID)));
    return asked > 0;
}
