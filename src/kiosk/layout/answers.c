#include "kiosk/layout/answers.h"

#include <string.h>

#include "base/buf.h"
#include "base/str.h"
#include "kiosk/app/promise.h"
#include "kiosk/app/scan.h"
#include "kiosk/layout/promise_text.h"
#include "service/intent/compose.h"

/* With its road; a crossing by both roads. */
static const char *landmark_words(const struct canvas *canvas, const struct road *road,
                                  const struct landmark *landmark)
{
    const struct road *other =
        catalogue_find_road(canvas->app->setup.catalogue, landmark->crossing);
    return TF(canvas, other ? MSG_PLACE_CROSSING_OF : MSG_PLACE_NEAR,
              canvas_text(canvas, road->name),
              canvas_text(canvas, other ? other->name : landmark->name));
}

const char *crossing_words(const struct canvas *canvas, const struct road *road,
                           const struct landmark *landmark)
{
    const struct road *other =
        catalogue_find_road(canvas->app->setup.catalogue, landmark->crossing);
    return other ? TF(canvas, MSG_PLACE_ROADS, canvas_text(canvas, road->name),
                      canvas_text(canvas, other->name))
                 : canvas_text(canvas, landmark->name);
}

static const char *tapped_words(const struct canvas *canvas, const struct draft_place *place)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    if (place->way == PLACE_WAY_STREET) {
        const struct road *road = catalogue_find_road(catalogue, place->road);
        const struct landmark *landmark = road ? road_find_landmark(road, place->landmark) : NULL;
        if (!landmark) {
            return road ? canvas_text(canvas, road->name) : "";
        }
        const char *parts[] = {landmark_words(canvas, road, landmark),
                               text_word(canvas->lang, "side", place->side)};
        return text_join(canvas->arena, canvas->lang, parts, parts[1] ? 2 : 1);
    }
    const struct plan_point *point = place_point(place, catalogue);
    if (point) {
        return TF(canvas, MSG_PLACE_NEAR,
                  canvas_text(canvas, catalogue_find_plan(catalogue, place->station)->name),
                  plan_name(canvas, point));
    }
    const struct estate *estate = catalogue_find_estate(catalogue, place->estate);
    const char *parts[4];
    size_t n = 0;
    if (estate) {
        parts[n++] = canvas_text(canvas, estate->name);
    }
    if (place->building) {
        parts[n++] = TF(canvas, MSG_PLACE_BUILDING_NAME, TN(canvas, place->building));
    }
    if (place->unit) {
        parts[n++] = TF(canvas, MSG_PLACE_UNIT_NAME, TN(canvas, place->unit));
    }
    if (place->room[0]) {
        parts[n++] = TF(canvas, MSG_PLACE_ROOM_NAME, place->room);
    }
    struct buf words = {0};
    for (size_t i = 0; i < n; i++) {
        buf_printf(&words, "%s%s", i ? " " : "", parts[i]);
    }
    const char *kept = arena_strdup(canvas->arena, words.data ? words.data : "");
    buf_fini(&words);
    return kept;
}

/* Both, or the one that is there. */
static const char *join_two(const struct canvas *canvas, const char *first, const char *second)
{
    return first[0] == '\0' ? second
           : second[0] == '\0'
               ? first
               : text_join(canvas->arena, canvas->lang, (const char *[]){first, second}, 2);
}

const char *place_words(const struct canvas *canvas, const struct draft_place *place)
{
    return join_two(canvas, tapped_words(canvas, place), place->words);
}

static const char *chosen_words(const struct canvas *canvas, const struct field *field,
                                const struct draft_answer *answer)
{
    const char *parts[DRAFT_OPTIONS_MAX];
    size_t n = 0;
    for (size_t i = 0; i < field->options_len && i < DRAFT_OPTIONS_MAX; i++) {
        const struct option *detail = draft_detail(answer, field, i);
        const char *name = canvas_text(canvas, field->options[i].name);
        if (answer->chosen & (UINT64_C(1) << i)) {
            parts[n++] =
                detail ? TF(canvas, MSG_FORM_DETAILED, name, canvas_text(canvas, detail->name))
                       : name;
        }
    }
    return text_join(canvas->arena, canvas->lang, parts, n);
}

static const char *halfday_words(const struct canvas *canvas, uint64_t chosen)
{
    day_number today = day_of_instant(canvas->app->setup.now);
    const char *parts[64];
    size_t n = 0;
    for (int bit = 0; bit < 64; bit++) {
        if (!(chosen & (UINT64_C(1) << bit))) {
            continue;
        }
        instant at = instant_of_day(today + bit / 2, 0);
        parts[n++] = TF(canvas, MSG_DAY_HALF, text_date(canvas->arena, canvas->lang, at),
                        T(canvas, bit % 2 ? MSG_DAY_AFTERNOON : MSG_DAY_MORNING));
    }
    return text_join(canvas->arena, canvas->lang, parts, n);
}

const char *answer_words(const struct canvas *canvas, const struct request_kind *kind, size_t index)
{
    const struct field *field = &kind->fields[index];
    const struct draft_answer *answer = &canvas->app->visit.draft.answers[index];
    if (!draft_is_answered(&canvas->app->visit.draft, kind, index)) {
        return "";
    }
    switch (field->kind) {
    case FIELD_CHOICE:
    case FIELD_CHOICES:
        return chosen_words(canvas, field, answer);
    case FIELD_HALFDAYS:
        return halfday_words(canvas, answer->chosen);
    case FIELD_TEXT:
        return answer->note_s > 0 ? TF(canvas, MSG_NOTE_KEPT, TN(canvas, answer->note_s))
                                  : answer->text;
    case FIELD_NUMBER:
        return TN(canvas, answer->number);
    case FIELD_DATE:
        return text_day(canvas->arena, canvas->lang, instant_of_day(answer->day, 0));
    case FIELD_PLACE:
        return join_two(canvas, place_words(canvas, &answer->place),
                        answer->note_s > 0 ? TF(canvas, MSG_NOTE_KEPT, TN(canvas, answer->note_s))
                                           : "");
    default:
        return "";
    }
}

const char *phone_masked(struct arena *arena, const char *phone)
{
    char dialled[PHONE_SIZE];
    if (!phone_dial(phone, dialled)) {
        return "";
    }
    const char *end = dialled + strlen(dialled) - 4;
    return phone_is_mobile(dialled) ? arena_printf(arena, "%.3s **** %s", dialled, end)
                                    : arena_printf(arena, "**** %s", end);
}

const char *notify_words(const struct canvas *canvas, enum notify_way way)
{
    return T(canvas, way == NOTIFY_FAMILY      ? MSG_NOTIFY_FAMILY
                     : way == NOTIFY_NEIGHBOUR ? MSG_NOTIFY_NEIGHBOUR
                     : way == NOTIFY_TEXT      ? MSG_NOTIFY_TEXT
                                               : MSG_NOTIFY_CALL);
}

const char *name_words(const struct canvas *canvas)
{
    return name_words_of(canvas, &canvas->app->visit.draft.contact);
}

const char *name_words_of(const struct canvas *canvas, const struct draft_contact *contact)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    if (contact->name[0] == '\0') {
        return "";
    }
    if (contact->address < 0 || (size_t)contact->address >= catalogue->addresses_len) {
        return contact->name;
    }
    return TF(canvas, MSG_CONTACT_ADDRESS, contact->name,
              canvas_text(canvas, catalogue->addresses[contact->address]));
}

const struct contact_policy *draft_policy(const struct app *app)
{
    return draft_asks(&app->visit.draft, app->setup.catalogue);
}

const char *urgency_due_words(const struct canvas *canvas, const struct urgency *urgency)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct station *station = catalogue_find_station(catalogue, app->setup.station);
    if (!promise_holds(app, urgency) || app->setup.has_lost_time) {
        return NULL;
    }
    instant now = app->setup.now;
    instant at = catalogue_due(catalogue, station, &urgency->term, now);
    const char *day = text_day_near(canvas->arena, canvas->lang, at, now);
    if (day_of_instant(at) - day_of_instant(now) <= 1) {
        day = TF(canvas, MSG_DAY_NEAR_DATE, day, text_date(canvas->arena, canvas->lang, at));
    }
    return TF(canvas, MSG_DAY_BEFORE,
              arena_printf(canvas->arena, "%s %s", day, text_clock(canvas->arena, at)));
}

struct banner answers_promise(const struct canvas *canvas, const struct request_kind *kind)
{
    const struct urgency *urgency = draft_urgency(&canvas->app->visit.draft, kind);
    return (struct banner){TONE_BLUE, "clock",
                           promise_holds(canvas->app, urgency)
                               ? canvas_text(canvas, urgency->promise)
                               : promise_text_warning(canvas),
                           NULL};
}

/* What the visitor read of a request goes with it. */
static bool show(const struct app *app, struct intent *intent)
{
    const struct request_kind *kind =
        intent->kind == OP_FILE ? catalogue_find_request(app->setup.catalogue, intent->file.request)
                                : NULL;
    if (!kind) {
        return true;
    }
    struct arena arena = {0};
    struct canvas canvas = {.app = app, .arena = &arena, .lang = app->visit.lang};
    struct draft_words words[DRAFT_ANSWERS_MAX];
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        words[i] = (struct draft_words){canvas_text(&canvas, kind->fields[i].label),
                                        answer_words(&canvas, kind, i)};
    }
    bool fits = intent_show(&app->visit.draft, kind, words, intent);
    arena_wipe(&arena);
    arena_fini(&arena);
    return fits;
}

void answers_send(struct app *app, enum answers_sent how, struct effects *effects)
{
    struct intent intent;
    if (intent_compose(&app->visit.draft, app->setup.catalogue, day_of_instant(app->setup.now),
                       &app->visit.note.ogg, &intent) &&
        show(app, &intent)) {
        if (how == SENT_WITH_CARD) {
            rider_sign(app, intent.person.erase_days, &intent.person);
        }
        app_send(app, &intent, effects);
    }
}
