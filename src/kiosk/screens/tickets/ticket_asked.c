#include "kiosk/screens/tickets/ticket_asked.h"

#include <stdlib.h>

#include <jansson.h>

#include "core/content/catalogue/discreet.h"
#include "core/domain/request.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/neighbours.h"
#include "core/store/records/filing.h"
#include "features/requests/jot.h"
#include "features/wall/answered.h"
#include "features/wall/content.h"
#include "kiosk/layout/answers.h"

const char *asked_read_filed(const struct canvas *canvas, const struct intent *intent)
{
    if (intent->file.posting[0] == '\0' || canvas->app->setup.store == NULL) {
        return intent->file.shown;
    }
    json_t *part = json_pack("{ss so?}", "posting", intent->file.posting, "shown",
                             json_loads(intent->file.shown, 0, NULL));
    filing_add_posting(canvas->app->setup.store, part);
    char *text = json_dumps(json_object_get(part, "shown"), JSON_COMPACT);
    const char *shown = text != NULL ? arena_strdup(canvas->arena, text) : "";
    free(text);
    json_decref(part);
    return shown;
}

struct filing_subject asked_read_subject(const struct app *app)
{
    const struct intent *intent = &app->visit.submission.intent;
    if (app->visit.submission.is_recalled) {
        return app->visit.lookup.ticket.view.subject;
    }
    json_t *filing = json_pack("{ss so? so?}", "posting", intent->file.posting, "fields",
                               json_loads(intent->file.fields, 0, NULL), "shown",
                               json_loads(intent->file.shown, 0, NULL));
    struct filing_subject subject = jot_read_subject(
        app->setup.catalogue, catalogue_find_request(app->setup.catalogue, intent->file.request),
        filing);
    json_decref(filing);
    return subject;
}

const char *asked_find_posting(const struct canvas *canvas, const char *shown)
{
    json_t *all = json_loads(shown, 0, NULL);
    const char *words = answered_get_words(all);
    if (words != NULL) {
        words = wall_translate(canvas->app->setup.catalogue, canvas->arena, canvas->lang,
                               arena_strdup(canvas->arena, words));
    }
    json_decref(all);
    return words;
}

size_t asked_facts(const struct canvas *canvas, const struct request_kind *kind, const char *shown,
                   struct fact out[DRAFT_ANSWERS_MAX])
{
    bool is_discreet = request_is_discreet(canvas->app->setup.catalogue, kind);
    json_t *all = is_discreet ? NULL : json_loads(shown, 0, NULL);
    size_t n = 0;
    const char *posting = all ? asked_find_posting(canvas, shown) : NULL;
    if (posting) {
        out[n++] =
            (struct fact){.icon = "board", .label = T(canvas, MSG_WALL_ABOUT), .value = posting};
    }
    for (size_t i = 0; all && i < kind->fields_len && n < DRAFT_ANSWERS_MAX; i++) {
        const struct field *field = &kind->fields[i];
        const json_t *pair = json_object_get(all, field->id);
        const char *question = json_string_value(json_array_get(pair, 0));
        const char *answer = json_string_value(json_array_get(pair, 1));
        bool has_day = answer_leads_to_day(kind, i) && json_object_get(all, field[1].id) != NULL;
        if (field->class == FIELD_CLASS_OPEN && question && answer && !has_day) {
            bool is_place = field->kind == FIELD_PLACE;
            out[n++] = (struct fact){.icon = is_place ? "pin" : "list",
                                     .label = arena_strdup(canvas->arena, question),
                                     .value = arena_strdup(canvas->arena, answer),
                                     .secrecy = is_place ? SECRECY_VALUE : SECRECY_NONE};
        }
    }
    json_decref(all);
    return n;
}

void asked_put(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = &canvas->app->visit.lookup.ticket;
    const struct request_kind *kind =
        catalogue_find_request(canvas->app->setup.catalogue, ticket->view.programme);
    struct fact facts[DRAFT_ANSWERS_MAX];
    size_t n = kind ? asked_facts(canvas, kind, ticket->shown, facts) : 0;
    size_t first = asked_find_posting(canvas, ticket->shown) != NULL; /* It heads the page. */
    if (n > first) {
        column_facts(column, FACTS_BESIDE, facts + first, n - first);
    }
}

bool asked_put_at_left(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = &canvas->app->visit.lookup.ticket;
    int state = request_state_parse(ticket->state);
    if (column_left(column) == 0 || state < 0 || request_is_completed((enum request_state)state)) {
        return false;
    }
    struct column trial = column_trial(column);
    asked_put(canvas, &trial);
    if (trial.chunk != column->chunk) {
        return false;
    }
    asked_put(canvas, column);
    return true;
}

void asked_put_unless(const struct canvas *canvas, struct column *column, bool is_put)
{
    if (!is_put) {
        asked_put(canvas, column);
    }
}

void asked_put_joined(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = &canvas->app->visit.lookup.ticket;
    if (ticket->view.status.is_joined &&
        request_allows(ticket->view.status.state, false, OP_WITHDRAW, MOVER_VISITOR)) {
        column_banner(
            column, &(struct banner){TONE_BLUE, "users", T(canvas, MSG_REASON_OTHERS_WAIT), NULL});
    }
}
