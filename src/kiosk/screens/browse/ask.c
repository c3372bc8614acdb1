#include "kiosk/screens/browse/ask.h"

#include "base/str.h"
#include "core/i18n/msg/search.h"
#include "kiosk/layout/written.h"
#include "kiosk/screens/forms/flow.h"

/* Finds the station's form for messages and the index of its text question. Returns false if no
 * message can be sent from here. */
static bool find_message(const struct app *app, const struct request_kind **kind, size_t *field)
{
    *kind = catalogue_find_message(app->setup.catalogue, app->setup.station);
    if (*kind == nullptr || app->link.is_refused) {
        return false;
    }
    for (*field = 0; *field < (*kind)->fields_len && *field < DRAFT_ANSWERS_MAX; (*field)++) {
        if ((*kind)->fields[*field].kind == FIELD_TEXT) {
            return true;
        }
    }
    return false;
}

void ask_send_words(struct app *app)
{
    const struct request_kind *kind;
    size_t field;
    if (!find_message(app, &kind, &field)) {
        return;
    }
    struct draft *draft = &app->visit.draft;
    draft_begin_request(draft, kind);
    /* If the search text is too long for the question, the form asks the visitor to shorten it. */
    static_assert(sizeof app->visit.finder.asked <= DRAFT_TEXT_SIZE);
    (void)str_copy(draft->answers[field].text, DRAFT_TEXT_SIZE, app->visit.finder.asked);
    missed_note_form(app, kind->id);
    app_go(app, SCREEN_FORM, kind->id);
}

bool ask_chip(const struct canvas *canvas, struct chip *out)
{
    const struct request_kind *kind;
    size_t field;
    if (written_can_call(canvas->app)) {
        *out = (struct chip){{.id = "search.call", .action = {.kind = ACT_CALL}},
                             T(canvas, MSG_SEARCH_CALL),
                             "bell"};
        return true;
    }
    *out = (struct chip){
        {.id = "search.send", .action = {.kind = ACT_WRITE}}, T(canvas, MSG_SEARCH_SEND), "letter"};
    return find_message(canvas->app, &kind, &field);
}
