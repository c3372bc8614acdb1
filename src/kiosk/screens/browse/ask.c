#include "kiosk/screens/browse/ask.h"

#include "core/content/catalogue/field_range.h"
#include "core/i18n/msg/search.h"

#include <string.h>

#include "base/utf8.h"
#include "kiosk/layout/writing.h"
#include "kiosk/layout/written.h"
#include "kiosk/screens/forms/flow.h"

/* The form for messages and its question; false: no message can be sent from here. */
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
    char *text = draft->answers[field].text;
    const char *asked = app->visit.finder.asked;
    for (size_t left = strlen(asked), bytes; left > 0; asked += bytes, left -= bytes) {
        text_type_by_width(text, DRAFT_TEXT_SIZE, field_text_most(&kind->fields[field]),
                           utf8_next(asked, left, &bytes));
    }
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
