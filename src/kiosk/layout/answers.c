#include "kiosk/layout/answers.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/riders.h"
#include "kiosk/app/promise.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/promise_text.h"
#include "service/describe/time_limit.h"
#include "service/intent/answer_text.h"
#include "service/intent/compose.h"

const char *crossing_words(const struct canvas *canvas, const struct road *road,
                           const struct landmark *landmark)
{
    const struct road *other =
        catalogue_find_road(canvas->app->setup.catalogue, landmark->crossing);
    return other ? TF(canvas, MSG_PLACE_ROADS, canvas_text(canvas, road->name),
                      canvas_text(canvas, other->name))
                 : canvas_text(canvas, landmark->name);
}

static struct phrasing phrasing_of(const struct canvas *canvas)
{
    return (struct phrasing){canvas->app->setup.catalogue, canvas->arena, canvas->lang,
                             canvas->app->setup.now};
}

const char *place_words(const struct canvas *canvas, const struct draft_place *place)
{
    struct phrasing as = phrasing_of(canvas);
    return place_text(&as, place);
}

const char *answer_words(const struct canvas *canvas, const struct request_kind *kind, size_t index)
{
    struct phrasing as = phrasing_of(canvas);
    return answer_text(&as, &canvas->app->visit.draft, kind, index);
}

bool answer_leads_to_day(const struct request_kind *kind, size_t index)
{
    const struct field *field = &kind->fields[index], *next = field + 1;
    bool is_so = index + 1 < kind->fields_len && next->kind == FIELD_HALFDAYS &&
                 next->condition.kind == CONDITION_IF && next->condition.field == index;
    for (size_t i = 0; is_so && i < field->options_len; i++) {
        is_so = field->options[i].urgency >= 0;
    }
    return is_so;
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

const char *card_part_words(const struct canvas *canvas, int parts)
{
    static const struct {
        int part;
        enum msg name;
    } all[] = {{CARD_SURNAME, MSG_CARD_PART_SURNAME},
               {CARD_FULL_NAME, MSG_CARD_PART_FULL_NAME},
               {CARD_PHONE, MSG_CARD_PART_PHONE},
               {CARD_DOOR, MSG_CARD_PART_DOOR},
               {CARD_CHILDREN, MSG_CARD_PART_CHILDREN}};
    const char *words = NULL;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if ((parts & all[i].part) != 0) {
            words = words != NULL ? TF(canvas, MSG_CARD_AND, words, T(canvas, all[i].name))
                                  : T(canvas, all[i].name);
        }
    }
    return words != NULL ? words : "";
}

const char *children_words(const struct canvas *canvas)
{
    char *names = arena_alloc(canvas->arena, DRAFT_CHILDREN_SIZE);
    draft_join_children(&canvas->app->visit.draft, names);
    return names;
}

const struct contact_policy *draft_policy(const struct app *app)
{
    return draft_asks(&app->visit.draft, app->setup.catalogue);
}

/* kind: the form whose answers count, or NULL. */
static const char *foretell(const struct canvas *canvas, const struct urgency *urgency,
                            const struct request_kind *kind)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct station *station = catalogue_find_station(catalogue, app->setup.station);
    if (!promise_holds(app, urgency) || app->setup.has_lost_time) {
        return NULL;
    }
    instant now = app->setup.now;
    instant at = kind != NULL ? draft_due(&app->visit.draft, kind, catalogue, station, now)
                              : catalogue_due(catalogue, station, &urgency->term, now);
    const struct describer by = described_by(canvas);
    return time_limit_say_due(&by, at);
}

const char *urgency_due_words(const struct canvas *canvas, const struct urgency *urgency)
{
    return foretell(canvas, urgency, NULL);
}

const char *answers_due_words(const struct canvas *canvas, const struct request_kind *kind)
{
    return foretell(canvas, draft_urgency(&canvas->app->visit.draft, kind), kind);
}

const char *urgency_due_label(const struct canvas *canvas, const struct urgency *urgency,
                              bool has_number)
{
    const char *promise =
        promise_say(canvas->app, promise_words_fit_number(urgency, has_number, canvas->arena),
                    canvas->lang, canvas->arena);
    return promise[0] != '\0' && !promise_words_ask_to_ring(urgency) ? promise
                                                                     : T(canvas, MSG_RESULT_DUE);
}

struct banner answers_promise(const struct canvas *canvas, const struct request_kind *kind)
{
    const struct urgency *urgency = draft_urgency(&canvas->app->visit.draft, kind);
    return (struct banner){TONE_BLUE, "clock",
                           promise_holds(canvas->app, urgency)
                               ? promise_say(canvas->app, urgency, canvas->lang, canvas->arena)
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
    struct phrasing as = {app->setup.catalogue, &arena, app->visit.lang, app->setup.now};
    bool fits = answer_text_attach(&as, &app->visit.draft, kind, intent);
    arena_wipe(&arena);
    arena_fini(&arena);
    return fits;
}

void answers_send(struct app *app, struct effects *effects)
{
    struct intent intent;
    if (intent_compose(&app->visit.draft, app->setup.catalogue, day_of_instant(app->setup.now),
                       &app->visit.note.ogg, &intent) &&
        show(app, &intent)) {
        intent_note_language(&intent, app->setup.catalogue, app->visit.lang);
        note_add_words(&app->visit.note, &intent.person);
        app_send(app, &intent, effects);
    }
}
