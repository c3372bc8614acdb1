/* The day's sheet at the counter: who is on duty, who comes to what, which requests are due. It is
 * for the day on which there is no power. It is in the language of the order slips. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/domain/number.h"
#include "core/domain/request.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/layout/canvas.h"
#include "kiosk/screens/order_slips/order_lang.h"
#include "kiosk/screens/screens.h"

/* Names in one entry; those of a large session go on below it. */
enum { NAMES_MAX = 12 };

struct day_slip {
    const struct canvas *canvas;
    const json_t *guests, *matters;
    struct slip_data *out;
    size_t n, left_out;
    bool has_names;
    instant told_until; /* of sessions from then on not everybody is told; 0: of each */
};

static void put(struct day_slip *sheet, const char *label, const char *text)
{
    if (sheet->n + 1 < SLIP_ASKED_MAX) { /* the last is for how many are missing */
        sheet->out->asked[sheet->n++] = (struct slip_field){label, text};
    } else {
        sheet->left_out++;
    }
}

static const char *text_at(const json_t *row, size_t i)
{
    const char *text = json_string_value(json_array_get(row, i));
    return text ? text : "";
}

static int64_t int_at(const json_t *row, size_t i)
{
    return json_integer_value(json_array_get(row, i));
}

static void put_duties(struct day_slip *sheet)
{
    const struct canvas *canvas = sheet->canvas;
    size_t room = canvas->app->setup.catalogue->duties_len + 1;
    const struct duty **duties =
        (const struct duty **)arena_array(canvas->arena, room, sizeof *duties);
    day_number today = day_of_instant(canvas->app->setup.now);
    size_t n = catalogue_list_duties(canvas->app->setup.catalogue, canvas->app->setup.station,
                                     today, duties, room);
    for (size_t i = 0; i < n; i++) {
        const char *hours =
            presence_say_shift(canvas->app->setup.catalogue, duties[i], today, canvas->arena);
        if (hours == NULL) {
            continue;
        }
        put(sheet, TF(canvas, MSG_DAY_DUTY, hours),
            arena_printf(canvas->arena, "%s %s", canvas_text(canvas, duties[i]->name),
                         duties[i]->phone));
    }
}

/* ---- who comes ---- */

/* A name, or how the number on their slip ends; with how many they are. */
static const char *guest_words(struct day_slip *sheet, const json_t *guest, bool *is_named)
{
    const struct canvas *canvas = sheet->canvas;
    const char *number = text_at(guest, 0), *who = text_at(guest, 4);
    size_t len = strlen(number);
    *is_named = who[0] != '\0';
    sheet->has_names = sheet->has_names || *is_named;
    if (!*is_named) {
        who = arena_strdup(canvas->arena, number + (len > 3 ? len - 3 : 0));
    }
    int64_t seats = int_at(guest, 3);
    return seats > 1 ? TF(canvas, MSG_DAY_PARTY, who, TN(canvas, seats)) : who;
}

static bool is_told_in_part(const struct day_slip *sheet, const struct session_info *info)
{
    return sheet->told_until != 0 && info->starts_at >= sheet->told_until;
}

/* Returns how many come. */
static int64_t put_guests(struct day_slip *sheet, const struct session_info *info,
                          const char *label)
{
    const struct canvas *canvas = sheet->canvas;
    const char *lines[SLIP_ASKED_MAX] = {NULL};
    size_t i, n = 0, lines_n = 0;
    int64_t seats = 0;
    bool are_named = false, is_named;
    json_t *guest;
    json_array_foreach(sheet->guests, i, guest)
    {
        if (!str_equal(text_at(guest, 1), info->series->id) ||
            int_at(guest, 2) != info->starts_at) {
            continue;
        }
        seats += int_at(guest, 3);
        const char *who = guest_words(sheet, guest, &is_named);
        are_named = are_named || is_named;
        if (n++ % NAMES_MAX == 0 && lines_n < SLIP_ASKED_MAX) {
            lines[lines_n++] = who;
        } else {
            lines[lines_n - 1] = arena_printf(canvas->arena, "%s%s%s", lines[lines_n - 1],
                                              T(canvas, MSG_LIST_COMMA), who);
        }
    }
    const char *how_many = TN(canvas, seats);
    if (is_told_in_part(sheet, info)) {
        how_many = arena_printf(canvas->arena, "%s+", how_many);
    }
    for (i = 0; i < lines_n; i++) {
        put(sheet, i == 0 ? label : NULL,
            i > 0 ? lines[i]
                  : TF(canvas, are_named ? MSG_DAY_NAMED : MSG_DAY_NUMBERED, how_many, lines[0]));
    }
    return seats;
}

static void put_sessions(struct day_slip *sheet, enum agenda_of of)
{
    const struct canvas *canvas = sheet->canvas;
    struct agenda_source source = app_agenda_source(canvas->app);
    struct agenda_range range = {.of = of, .from = day_of_instant(source.now), .days = 1};
    struct agenda agenda = agenda_load(&source, &range, canvas->arena);
    for (size_t i = 0; i < agenda.n; i++) {
        const struct session_info *info = &agenda.items[i];
        const char *label =
            arena_printf(canvas->arena, "%s %s", text_clock(canvas->arena, info->starts_at),
                         canvas_text(canvas, info->series->shown));
        if (info->mark == SESSION_WITHDRAWN) {
            put(sheet, label, T(canvas, MSG_DAY_OFF));
        } else if (put_guests(sheet, info, label) == 0 && of == AGENDA_ACTIVITIES &&
                   !is_told_in_part(sheet, info)) {
            put(sheet, label,
                T(canvas, info->mark == SESSION_FREE_ENTRY ? MSG_DAY_FREE : MSG_DAY_NOBODY));
        }
    }
}

/* ---- what is due ---- */

static void put_matters(struct day_slip *sheet)
{
    const struct canvas *canvas = sheet->canvas;
    day_number today = day_of_instant(canvas->app->setup.now);
    size_t i;
    json_t *matter;
    json_array_foreach(sheet->matters, i, matter)
    {
        char *number = arena_alloc(canvas->arena, NUMBER_SHOWN_SIZE);
        instant due_at = int_at(matter, 3);
        bool is_today =
            day_of_instant(due_at) == today && !request_is_late(due_at, canvas->app->setup.now);
        if (strlen(text_at(matter, 0)) != TICKET_SIZE - 1) {
            continue;
        }
        number_show(text_at(matter, 0), number);
        const char *at =
            is_today ? text_clock(canvas->arena, due_at)
                     : text_moment(canvas->arena, canvas->lang, due_at, canvas->app->setup.now);
        const char *where = text_at(matter, 2);
        put(sheet, TF(canvas, is_today ? MSG_DAY_DUE : MSG_DAY_OVERDUE, at),
            arena_printf(canvas->arena, "%s%s%s %s", text_at(matter, 1),
                         where[0] != '\0' ? T(canvas, MSG_LIST_COMMA) : "", where, number));
    }
}

bool day_slip_fill(const struct app *app, const char *day, struct order *order)
{
    struct canvas canvas = {.app = app, .arena = &order->arena, .lang = order_slip_find_lang(app)};
    struct slip_data *out = &order->slip;
    char kiosk[META_VALUE_MAX] = "";
    json_t *json = json_loads(day, 0, NULL);
    struct day_slip sheet = {.canvas = &canvas,
                             .guests = json_object_get(json, "guests"),
                             .matters = json_object_get(json, "matters"),
                             .out = out};
    if (!json_is_array(sheet.guests) || !json_is_array(sheet.matters)) {
        json_decref(json);
        return false;
    }
    int64_t guests_more = json_integer_value(json_object_get(json, "guests_more"));
    int64_t matters_more = json_integer_value(json_object_get(json, "matters_more"));
    if (guests_more > 0) {
        size_t told = json_array_size(sheet.guests);
        sheet.told_until = int_at(json_array_get(sheet.guests, told - 1), 2);
    }
    sheet.left_out = (size_t)(guests_more + matters_more);
    instant now = app->setup.now;
    (void)store_meta_get(app->setup.store, "kiosk", kiosk, sizeof kiosk);
    out->station = T(&canvas, MSG_DAY_TITLE);
    out->title = text_day(canvas.arena, canvas.lang, now);
    put_duties(&sheet);
    size_t duties_n = sheet.n;
    put_sessions(&sheet, AGENDA_ACTIVITIES);
    put_sessions(&sheet, AGENDA_ROOMS);
    put_matters(&sheet);
    if (sheet.left_out > 0) {
        out->asked[sheet.n] = (struct slip_field){
            NULL, TF(&canvas, MSG_DAY_MORE, TN(&canvas, (int64_t)sheet.left_out))};
    }
    out->remark = sheet.n == duties_n ? T(&canvas, MSG_DAY_NOTHING) : NULL;
    out->offline = json_object_get(json, "is_own") ? T(&canvas, MSG_DAY_OWN_ONLY) : NULL;
    out->printed_at =
        TF(&canvas, MSG_ORDER_FROM,
           arena_printf(canvas.arena, "%s %s", out->title, text_clock(canvas.arena, now)),
           kiosk_name(app->setup.store, canvas.arena, canvas.lang, kiosk));
    out->destroy = sheet.has_names ? T(&canvas, MSG_DAY_DESTROY) : NULL;
    slip_data_keep(out, &order->arena);
    json_decref(json);
    order->intent = 0;
    return true;
}
