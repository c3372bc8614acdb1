/* Of who moved up from a waiting list: what staff say to them on the phone, and the two answers
 * that settle it at once. */
#include "kiosk/screens/staff/work.h"

#include "core/domain/booking.h"
#include "core/i18n/msg/staff.h"

static const char *moment(const struct canvas *canvas, instant at)
{
    return text_moment(canvas->arena, canvas->lang, at, canvas->app->setup.now);
}

const char *work_offer_told(const struct canvas *canvas, const struct clerk_concerned *who)
{
    return who->answer_by == 0 ? NULL
                               : TF(canvas, MSG_STAFF_OFFER_TOLD, moment(canvas, who->answer_by));
}

/* Until when they have to answer if they are told now. */
static void put_words(const struct canvas *canvas, struct column *column,
                      const struct clerk_concerned *who)
{
    instant now = canvas->app->setup.now;
    const char *told = work_offer_told(canvas, who);
    if (told) {
        column_banner(column, &(struct banner){TONE_BLUE, "clock", told, NULL});
    } else if (booking_is_asked(who->answer_hours, who->starts_at, now)) {
        instant by = booking_answer_by(who->answer_hours, now, who->starts_at);
        column_banner(column, &(struct banner){TONE_BLUE, "phone",
                                               TF(canvas, MSG_STAFF_OFFER_SAY,
                                                  TN(canvas, who->seats), moment(canvas, by)),
                                               NULL});
    }
}

void work_put_offer(const struct canvas *canvas, struct column *column,
                    const struct clerk_concerned *who)
{
    static const struct {
        const char *id, *word, *icon;
        enum msg line;
    } answers[] = {{"tell.coming", "coming", "check", MSG_STAFF_OFFER_COMING},
                   {"tell.declined", "declined", "close", MSG_STAFF_OFFER_DECLINED}};
    enum { ANSWERS = sizeof answers / sizeof answers[0] };
    if (who->answer_hours == 0) {
        return;
    }
    bool is_busy = canvas->app->visit.staff.is_moving;
    struct row *rows = arena_array(canvas->arena, ANSWERS, sizeof *rows);
    put_words(canvas, column, who);
    column_section(column, T(canvas, MSG_STAFF_OFFER_ANSWER), NULL);
    for (size_t i = 0; i < ANSWERS; i++) {
        rows[i] = (struct row){.tap = {.id = answers[i].id,
                                       .action = {ACT_TOLD, 0, answers[i].word},
                                       .state = is_busy ? TAP_BUSY : TAP_NORMAL},
                               .icon = answers[i].icon,
                               .title = text_word(canvas->lang, "staff_told", answers[i].word),
                               .line = T(canvas, answers[i].line)};
    }
    column_rows(column, rows, ANSWERS);
}
