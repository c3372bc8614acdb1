/* Words that several screens say about the same things. */
#include "core/content/catalogue/bilingual.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/tickets.h"
#include "features/emergency/police_text.h"
#include "kiosk/layout/canvas.h"

#include <assert.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/content/catalogue/notices.h"
#include "features/requests/answers.h"
#include "kiosk/app/promise.h"
#include "kiosk/app/slip_state.h"
#include "kiosk/layout/described.h"
#include "service/describe/event.h"
#include "service/describe/hours.h"
#include "service/describe/notice.h"
#include "service/describe/session.h"
#include "service/intent/answer_text.h"

const char *canvas_text(const struct canvas *canvas, struct text text)
{
    return police_text_insert(canvas->arena, canvas->app->setup.catalogue,
                              canvas->app->setup.station, text_in(text, canvas->lang));
}

const char *programme_words(const struct canvas *canvas, struct text title)
{
    return text_is_empty(title) ? T(canvas, MSG_TICKET_UNLISTED) : canvas_text(canvas, title);
}

const char *series_small_words(const struct canvas *canvas, const struct series *series,
                               const char *words)
{
    if (!series->is_confidential) {
        return words;
    }
    const struct describer by = described_by(canvas);
    const char *name = describe_event_entry(&by, series).label;
    return words != NULL && words[0] != '\0' ? arena_printf(canvas->arena, "%s · %s", name, words)
                                             : name;
}

const char *session_words(const struct canvas *canvas, const struct session_info *info)
{
    const struct describer by = described_by(canvas);
    return describe_places(&by, info);
}

struct tag session_tag(const struct canvas *canvas, const struct session_info *info)
{
    const struct describer by = described_by(canvas);
    return described_make_tag(describe_places_briefly(&by, info));
}

const char *queue_number_words(const struct canvas *canvas, const struct queue_number *number)
{
    const struct queue *queue = catalogue_find_queue(canvas->app->setup.catalogue, number->queue);
    return queue_name_number(number, queue ? queue->letter : "", canvas->arena);
}

const char *queue_say_calls(const struct canvas *canvas, const struct queue_number *called,
                            size_t n)
{
    const struct queue *queue =
        n > 0 && called->number > 0
            ? catalogue_find_queue(canvas->app->setup.catalogue, called->queue)
            : NULL;
    if (queue == NULL) {
        return NULL;
    }
    const char *numbers = queue_number_words(canvas, called);
    for (size_t i = 1; i < n && called[i].number > 0; i++) {
        numbers =
            arena_printf(canvas->arena, "%s %s", numbers, queue_number_words(canvas, &called[i]));
        queue = str_equal(called[i].queue, called->queue) ? queue : NULL;
    }
    return queue != NULL ? TF(canvas, MSG_QUEUE_COME, numbers, canvas_text(canvas, queue->name))
                         : TF(canvas, MSG_QUEUE_COME_ALL, numbers);
}

const char *queue_call_words(const struct canvas *canvas)
{
    return queue_say_calls(canvas, canvas->app->model.called, QUEUE_CALLS_MAX);
}

const struct notice *notice_shown(const struct app *app, size_t i)
{
    return app->setup.catalogue == NULL
               ? NULL
               : notices_find_shown(app->setup.catalogue, app->setup.station,
                                    day_of_instant(app->setup.now), i);
}

const char *notice_title(const struct canvas *canvas, const struct notice *notice)
{
    return notice_banner(canvas, notice).title;
}

struct banner notice_banner(const struct canvas *canvas, const struct notice *notice)
{
    const struct describer by = described_by(canvas);
    const struct description_line state = describe_notice_state(&by, notice);
    return described_make_banner(&state);
}

const char *button_words(const struct canvas *canvas, const char *full, const char *brief)
{
    const struct style *style = &canvas->app->style;
    struct text_block text = {.utf8 = full, .type = TYPE_BUTTON, .face = FACE_BOLD};
    /* What back and home leave, less icon and padding; it may take two lines but in large type. */
    int room = style_px(style, style->orientation == LANDSCAPE ? 900 : 400);
    if (style->type_scale == SCALE_NORMAL) {
        room = room * 2 - style_px(style, 80);
    }
    return widget_text_width(&canvas->ui, &text) <= room ? full : brief;
}

struct desk_phone desk_phone(const struct app *app)
{
    const struct describer by = described_by(&(struct canvas){.app = app});
    return by.station != nullptr ? describe_find_phone(&by) : (struct desk_phone){.number = ""};
}

const char *desk_phone_words(const struct canvas *canvas, const struct desk_phone *phone,
                             enum msg otherwise)
{
    if (phone->is_unanswered) {
        return T(canvas, MSG_HOURS_PHONE_LATER);
    }
    return phone->duty ? TF(canvas, phone->is_on_call ? MSG_CALL_ON_CALL : MSG_CALL_ON_DUTY,
                            canvas_text(canvas, phone->duty->name))
                       : T(canvas, phone->is_night ? MSG_SOS_DUTY_PHONE : otherwise);
}

const char *desk_phone_say(const struct canvas *canvas, struct desk_phone phone, const char *before)
{
    if (phone.number[0] == '\0') {
        return before;
    }
    return arena_printf(canvas->arena, "%s%s%s %s", before != NULL ? before : "",
                        before != NULL ? "\n" : "",
                        desk_phone_words(canvas, &phone, MSG_CALL_PHONE), phone.number);
}

const char *slip_phone_words(const struct canvas *canvas)
{
    const struct station *station =
        catalogue_find_station(canvas->app->setup.catalogue, canvas->app->setup.station);
    const char *number = desk_phone(canvas->app).number;
    return station == NULL || str_equal(number, station->phone)
               ? number
               : TF(canvas, MSG_SLIP_PHONE_NOW, number, station->phone);
}

struct banner warning_banner(const struct canvas *canvas, const struct draft_warning *warning)
{
    return (struct banner){TONE_RED, "alert", canvas_text(canvas, warning->option->warning), NULL};
}

struct button print_page_button(const struct canvas *canvas, const char *id, enum msg label)
{
    const struct visit *visit = &canvas->app->visit;
    if (visit->page_job != 0) {
        enum printer_job_state job = slip_expect(canvas->app, visit->page_job_state);
        label = job == PRINTER_JOB_CONFIRMED || job == PRINTER_JOB_UNCONFIRMED ? MSG_PLAN_PRINTED
                : job == PRINTER_JOB_FAILED || job == PRINTER_JOB_WAITING ? MSG_PLAN_NOT_PRINTED
                                                                          : MSG_PLAN_PRINTING;
    }
    return (struct button){
        .tap = {.id = id,
                .action = {.kind = ACT_REPRINT},
                .state = label == MSG_PLAN_PRINTING ? TAP_BUSY : TAP_NORMAL},
        .label = T(canvas, label),
        .icon = "print",
        .kind = BUTTON_FILLED,
    };
}

const char *plan_name(const struct canvas *canvas, const struct plan_point *point)
{
    const struct answer_reader reader = {canvas->app->setup.catalogue, canvas->lang, canvas->arena};
    return answers_name_point(&reader, canvas->app->setup.station, point);
}

int32_t plan_number(const struct app *app, const struct plan_point *point)
{
    return building_find_plan_label(app->setup.catalogue, app->setup.station, point, LANG_ZH) ==
                   NULL
               ? point->number
               : 0;
}

const char *plan_tag(const struct canvas *canvas, const struct plan_point *point)
{
    return plan_number(canvas->app, point) > 0 ? TN(canvas, point->number)
                                               : plan_name(canvas, point);
}

const char *slip_place_words(struct arena *arena, enum lang lang, struct text place)
{
    const char *own = text_in(place, lang), *local = bilingual_find_chinese(place, lang);
    return local == nullptr ? own : arena_printf(arena, "%s\n%s", own, local);
}

const char *slip_printed_at(const struct canvas *canvas)
{
    instant now = canvas->app->setup.now;
    if (canvas->app->setup.has_lost_time) {
        return NULL;
    }
    return TF(canvas, MSG_SLIP_PRINTED_AT,
              arena_printf(canvas->arena, "%s %s", text_day(canvas->arena, canvas->lang, now),
                           text_clock(canvas->arena, now)));
}
