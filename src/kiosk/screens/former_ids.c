#include "kiosk/screens/former_ids.h"

#include <string.h>

#include "base/str.h"
#include "core/pages/steps.h"
#include "features/lending/content.h"
#include "kiosk/app/detour.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/forms/flow.h"
#include "kiosk/screens/forms/form.h"

/* The first row that fits counts. A final "*" in `now` matches the rest of an id, and a final "*"
 * in `former` repeats that rest. A final "#" is the control's position among the matching ones,
 * from
 * 1. "input.NAME" is the box into which the field NAME is typed; it has the id of the button that
 * used to lead there. */
static const struct renaming {
    const char *path; /* how the page's path begins */
    const char *now, *former;
} renamings[] = {
    {"", "search.all", "search.services"},
    {"", "contact.agree", "contact.next"},

    {"care/assess/", "ability.*", "ability.#"},
    {"care/assess/", "needs.*", "need.#"},
    {"care/enter/", "field.words", "care.words"},
    {"care/enter/", "note_1.*", "note.1.#"},
    {"care/enter/", "note_2.*", "note.2.#"},
    {"care/enter/", "note_3.*", "note.3.#"},
    {"care/enter/", "note_4.*", "note.4.#"},
    {"care/enter/", "note_5.*", "note.5.#"},
    {"care/enter/", "note_6.*", "note.6.#"},
    {"care/enter/", "result.seen", "care.save"},

    {"events/", "day.2*", "day.#"},
    {"events/", "field.came", "event.came"},
    {"events/", "field.minutes", "event.minutes"},
    {"events/", "field.teams", "event.teams"},
    {"events/", "input.came", "event.count"},
    {"events/", "teams-done", "event.chosen"},
    {"events/", "teams.*", "team.*"},
    {"events/", "what.series.*", "series.*"},
    {"events/", "what.*", "occasion.*"},

    {"matching/enter/", "field.*", "entry.*"},
    {"matching/enter/", "input.*", "entry.*"},
    {"matching/enter/", "grid-done", "entry.chosen"},
    {"matching/enter/", "kind-done", "entry.chosen"},
    {"matching/enter/", "time-done", "entry.chosen"},
    {"matching/enter/", "grid.*", "choose.*"},
    {"matching/enter/", "kind.*", "choose.*"},
    {"matching/enter/", "time.*", "choose.*"},
    {"matching/enter/", "partner.-", "choose.none"},
    {"matching/enter/", "partner.*", "choose.*"},
    {"matching/list", "grid-none", "only.all"},
    {"matching/list", "kind-none", "only.all"},
    {"matching/list", "time-none", "only.all"},
    {"matching/list", "grid.*", "only.*"},
    {"matching/list", "kind.*", "only.*"},
    {"matching/list", "time.*", "only.*"},

    {"roster/enter/new", "member.-", "pick.name"},
    {"roster/enter/new", "member.*", "pick.member.*"},
    {"roster/enter/", "member.-", "pick.none"},
    {"roster/enter/", "member.*", "pick.*"},
    {"roster/enter/", "background.*", "pick.*"},
    {"roster/enter/", "estate.*", "pick.*"},
    {"roster/enter/", "grid.*", "pick.*"},
    {"roster/enter/", "post.*", "pick.*"},
    {"roster/enter/", "way.*", "pick.*"},
    {"roster/enter/", "building.*", "place.*"},
    {"roster/enter/", "unit.*", "place.*"},
    {"roster/enter/", "field.background", "change.background"},
    {"roster/enter/", "field.member", "change.member"},
    {"roster/enter/", "field.name", "change.name"},
    {"roster/enter/", "field.way", "change.way"},

    {"supplement/new/", "field.amount", "supplement.amount"},
    {"supplement/new/", "field.day", "supplement.day"},
    {"supplement/new/", "field.grid", "supplement.grid"},
    {"supplement/new/", "field.half", "supplement.half"},
    {"supplement/new/", "half.yes", "supplement.half"},
    {"supplement/new/", "grid._", "grid.none"},
    {"supplement/new/", "grid.*", "grid.#"},
    {"supplement/new/", "input.amount", "supplement.enter"},

    {"volunteers", "day.2*", "day.#"},
    {"volunteers", "filter.find", "volunteers.find"},
    {"volunteers", "kind.resident", "volunteer.resident"},
    {"volunteers", "kind.student", "volunteer.student"},
    {"volunteers", "what.*", "occasion.*"},

    {"walls/", "input.words", "posting.rewrite"},
};

struct former_ids former_ids_begin(const struct app *app, struct arena *arena)
{
    struct former_ids former = {.arena = arena, .path = "", .field = ""};
    if (app_location(app)->screen == SCREEN_LEDGER) {
        struct ledger_page page = ledger_clerk_page(&app->visit.staff.clerk.ledger, arena);
        former.path = page.path;
        former.field = steps_take(arena_strdup(arena, page.path)).field;
        former.outline = page.outline;
    }
    former.place = app_location(app)->screen == SCREEN_FORM ? form_find_typed_place(app) : "";
    return former;
}

static bool matches(const char *pattern, const char *id)
{
    size_t len = strcspn(pattern, "*");
    return pattern[len] == '*' ? strncmp(pattern, id, len) == 0 : str_equal(pattern, id);
}

/* It counts in the whole page, because the screen may show only a part of it. */
static size_t find_position(const struct outline *outline, const char *pattern, const char *id)
{
    size_t position = 0;
    for (size_t i = 0; i < outline->n; i++) {
        const char *other = outline->parts[i].id != NULL ? outline->parts[i].id : "";
        position += matches(pattern, other);
        if (str_equal(other, id)) {
            break;
        }
    }
    return position;
}

const char *former_ids_find(const struct former_ids *former, const char *id)
{
    if (str_starts(id, "field.") && str_equal(id + strlen("field."), former->place)) {
        return "place.other"; /* That button used to lead to this box. */
    }
    if (str_equal(id, "field.text") || str_equal(id, "field.number")) {
        id = arena_printf(former->arena, "input.%s", former->field);
    }
    for (size_t i = 0; i < sizeof renamings / sizeof renamings[0]; i++) {
        const struct renaming *one = &renamings[i];
        if (!str_starts(former->path, one->path) || !matches(one->now, id)) {
            continue;
        }
        const char *rest = id + strcspn(one->now, "*");
        int len = (int)strcspn(one->former, "*#");
        return one->former[len] == '#'
                   ? arena_printf(former->arena, "%.*s%zu", len, one->former,
                                  find_position(&former->outline, one->now, id))
                   : arena_printf(former->arena, "%.*s%s", len, one->former, rest);
    }
    return NULL;
}

/* ---- steps that are gone ---- */

/* The opening page used to come before this first page of a form. */
static bool follows_opening(const struct app *app)
{
    const struct trail *trail = &app->visit.trail;
    const struct location *here = app_location(app);
    enum screen_id before = trail->locations[trail->n > 1 ? trail->n - 2 : 0].screen;
    return here->screen == SCREEN_FORM && !flow_is_edit(here) && before != SCREEN_FORM &&
           before != SCREEN_SERVICE && before != SCREEN_SPOT &&
           detour_skip_opening(app, SCREEN_REQUEST, here->ref) == SCREEN_FORM;
}

/* A page of consent used to come before a personal question, and after a personal answer. */
static bool follows_consent(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    const struct request_kind *kind =
        app_location(app)->screen == SCREEN_FORM
            ? catalogue_find_request(app->setup.catalogue, app_location(app)->ref)
            : NULL;
    if (kind == NULL || kind->fields_len == 0 || draft->contact.has_agreed) {
        return false;
    }
    struct form_page page = form_page_shown(app, kind);
    return page.kind == PAGE_QUESTION && (kind->fields[page.field].class == FIELD_CLASS_PERSONAL ||
                                          draft_has_sealed(draft, kind));
}

/* After the contact step, the item's page used to come again. */
static bool follows_second_submit(const struct app *app)
{
    const struct intent *sent = &app->visit.submission.intent;
    const struct lendable *lendable =
        app_location(app)->screen == SCREEN_LENT && sent->kind == OP_LEND
            ? catalogue_find_lendable(app->setup.catalogue, sent->thing.item)
            : NULL;
    return lendable != NULL && contact_is_asked(&lendable->contact);
}

/* A script may tap a button for as long as it is listed, or a tick until it is on. So a button goes
 * with the first touch on its page, and the tick is always on. */
size_t former_ids_list_steps(const struct app *app, struct former_step out[FORMER_STEPS_MAX])
{
    bool is_untouched = app->glance.last.at_ms <= app->glance.since_ms;
    size_t n = 0;
    if (is_untouched && follows_opening(app)) {
        out[n++] = (struct former_step){"item.go", ROLE_BUTTON, ""};
    } else if (is_untouched && follows_second_submit(app)) {
        out[n++] = (struct former_step){"submit", ROLE_BUTTON, ""};
    }
    if (app_location(app)->screen == SCREEN_CONTACT || follows_consent(app)) {
        out[n++] = (struct former_step){"field.agree", ROLE_CHECK, "on"};
    }
    /* A second person with one phone number used to be named by way of the contact step. */
    if (app->visit.draft.extras.is_sharer && app_location(app)->screen == SCREEN_NAME) {
        out[n++] = (struct former_step){"field.name", ROLE_BUTTON, ""};
        if (is_untouched) {
            out[n++] = (struct former_step){"submit", ROLE_BUTTON, ""};
        }
    } else if (app->visit.draft.extras.is_sharer && is_untouched &&
               app_location(app)->screen == SCREEN_REVIEW) {
        out[n++] = (struct former_step){"contact.next", ROLE_BUTTON, ""};
    }
    return n;
}
