#include "kiosk/screens/home/repeats.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/riders.h"
#include "kiosk/app/screen.h"

constexpr int SESSIONS_TRIED = 12;

static bool is_booked(const struct rider *rider, const struct session_info *info)
{
    for (const struct card_errand *one = rider->bookings; one < rider->bookings + rider->bookings_n;
         one++) {
        if (str_equal(one->programme, info->series->id) && day_of_instant(one->at) == info->day) {
            return true;
        }
    }
    return false;
}

void repeats_load(struct app *app)
{
    const struct rider *rider = &app->visit.rider;
    struct agenda_source source = app_agenda_source(app);
    for (size_t i = 0; i < rider->repeats_n; i++) {
        const struct card_repeat *repeat = &rider->repeats[i];
        struct agenda next = {.n = 0};
        if (repeat->seats > 0) {
            next = agenda_next(&source, repeat->programme, SESSIONS_TRIED, &app->model.arena);
        }
        while (next.n-- > 0) {
            const struct session_info *info = &next.items[next.n];
            if (session_mark_for(info, repeat->seats, source.now) == SESSION_OPEN &&
                !is_booked(rider, info)) {
                app->model.repeated[i] = info;
            }
        }
    }
}

/* Selects the option `id` in the answer; `id` is OPTION or OPTION.DETAIL. Returns false if the form
 * no longer has that option, or shows a warning for it. */
static bool choose(const struct field *field, const char *id, struct draft_answer *answer)
{
    char name[2 * CONTENT_ID_SIZE];
    if (id == nullptr || !str_copy(name, sizeof name, id)) {
        return false;
    }
    size_t len = strcspn(name, ".");
    name[len] = '\0';
    const struct option *option = field_find_option(field, name);
    if (option == nullptr || option - field->options >= DRAFT_OPTIONS_MAX ||
        !text_is_empty(option->warning)) {
        return false;
    }
    size_t at = (size_t)(option - field->options);
    answer->chosen |= UINT64_C(1) << at;
    for (size_t i = 0; id[len] == '.' && i < option->details_len; i++) {
        if (str_equal(option->details[i].id, id + len + 1)) {
            answer->details[at] = (uint8_t)(i + 1);
        }
    }
    return option->details_len == 0 || answer->details[at] != 0;
}

/* Begins a draft with the choices of the earlier request, and returns its kind. Returns NULL if
 * this station's form does not accept them. */
static const struct request_kind *repeat_order(const struct app *app,
                                               const struct card_repeat *repeat, struct draft *out)
{
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, repeat->programme);
    if (repeat->seats > 0 || kind == nullptr || kind->visitors == 0 ||
        !catalogue_is_for(kind->station, app->setup.station)) {
        return nullptr;
    }
    json_auto_t *choices = json_loads(repeat->choices, 0, nullptr);
    bool fits = true;
    draft_begin_request(out, kind);
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const struct field *field = &kind->fields[i];
        const json_t *ids = json_object_get(choices, field->id);
        for (size_t k = 0; k < json_array_size(ids); k++) {
            fits = fits && field->kind == FIELD_CHOICES &&
                   (field->max == 0 || k < (size_t)field->max) &&
                   choose(field, json_string_value(json_array_get(ids, k)), &out->answers[i]);
            out->answers[i].is_settled = true;
        }
    }
    return fits ? kind : nullptr;
}

/* Returns the name of the first option chosen in the draft, with the number of chosen options if
 * there are several. */
static const char *word_choices(const struct canvas *canvas, const struct request_kind *kind,
                                const struct draft *draft)
{
    const char *first = "";
    int64_t n = 0;
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        for (size_t k = 0; k < DRAFT_OPTIONS_MAX; k++) {
            if ((draft->answers[i].chosen >> k & 1) != 0 && n++ == 0) {
                first = canvas_text(canvas, kind->fields[i].options[k].name);
            }
        }
    }
    return n > 1 ? TF(canvas, MSG_CARD_CHOICES, first, TN(canvas, n)) : first;
}

int repeats_find(const struct canvas *canvas, struct button *out, int max)
{
    const struct app *app = canvas->app;
    int n = 0;
    for (size_t i = 0; i < app->visit.rider.repeats_n && n < max; i++) {
        const struct card_repeat *repeat = &app->visit.rider.repeats[i];
        const struct session_info *info = app->model.repeated[i];
        struct draft draft;
        const struct request_kind *kind = repeat_order(app, repeat, &draft);
        if (info == nullptr && kind == nullptr) {
            continue;
        }
        out[n++] = (struct button){
            .tap = {.id = arena_printf(canvas->arena, "again.%s", repeat->programme),
                    .action = {ACT_CARD_REPEAT, (int64_t)i, nullptr}},
            .label = canvas_text(canvas, kind != nullptr ? kind->shown : info->series->shown),
            .line = kind != nullptr
                        ? TF(canvas, MSG_CARD_REPEAT, word_choices(canvas, kind, &draft))
                        : TF(canvas, MSG_CARD_REBOOK,
                             text_day(canvas->arena, canvas->lang, info->starts_at)),
            .icon = "redo",
            .kind = BUTTON_FILLED};
    }
    return n;
}

void repeats_begin(struct app *app, size_t index, struct effects *effects)
{
    struct draft *draft = &app->visit.draft;
    if (index >= app->visit.rider.repeats_n) {
        return;
    }
    const struct card_repeat *repeat = &app->visit.rider.repeats[index];
    if (app->model.repeated[index] != nullptr) {
        draft_begin(draft, DRAFT_BOOKING, app->model.repeated[index]->id);
        draft->seats = repeat->seats;
        app_go(app, SCREEN_SESSION, draft->ref);
        (void)app_screen(app)->act(app, &(struct action){.kind = ACT_NEXT}, effects);
    } else if (repeat_order(app, repeat, draft) != nullptr) {
        draft->resume = 1;
        app_go(app, SCREEN_FORM, draft->ref);
    }
}
