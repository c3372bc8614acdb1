#include "kiosk/layout/form_help.h"

#include "base/hash.h"
#include "core/content/catalogue/discreet.h"
#include "service/intent/alike.h"
#include "service/search/crisis_form.h"
#include "service/search/health_answer.h"
#include "service/search/transcript.h"

/* Returns whether the crisis help is also shown on the result page. It is not for a discreet
 * request, because the result of a confidential request must look like that of the ordinary kind
 * that disguises it. */
static bool stays_on_result(const struct app *app)
{
    const struct intent *intent = &app->visit.submission.intent;
    const struct request_kind *kind =
        intent->kind == OP_FILE ? catalogue_find_request(app->setup.catalogue, intent->file.request)
                                : nullptr;
    return kind != nullptr && !request_is_discreet(app->setup.catalogue, kind);
}

static enum crisis find_typed_crisis(const struct app *app, const struct request_kind *kind)
{
    const struct draft *draft = &app->visit.draft;
    const struct series *series =
        kind != nullptr ? catalogue_find_series(app->setup.catalogue, kind->id) : nullptr;
    if (series == nullptr || series->form != kind) {
        return draft_find_crisis(draft, kind);
    }
    enum crisis crisis = crisis_form_find(draft->addition.text);
    for (size_t i = 0; i < kind->fields_len; i++) {
        crisis = crisis_pick(crisis, crisis_form_find_in_health_answer(draft->answers[i].text));
    }
    return crisis;
}

void form_help_follow(struct app *app)
{
    struct visit *visit = &app->visit;
    bool is_result = app_location(app)->screen == SCREEN_RESULT;
    bool has_added = app_location(app)->screen == SCREEN_TICKET &&
                     visit->submission.intent.kind == OP_ADD_WORDS &&
                     visit->draft.kind == DRAFT_NONE;
    if (has_added || (is_result && stays_on_result(app))) {
        return;
    }
    const struct request_kind *kind = draft_find_form(&visit->draft, app->setup.catalogue);
    bool has_words = visit->draft.kind == DRAFT_REQUEST || visit->draft.kind == DRAFT_ADDITION ||
                     kind != nullptr;
    size_t n = has_words && !is_result ? DRAFT_ANSWERS_MAX : 0;
    uint64_t hash = n > 0 ? hash_text(HASH_BEGIN, visit->draft.addition.text) : 0;
    bool has_note = n > 0 && (draft_has_note(&visit->draft) || visit->note.state != NOTE_NONE);
    const char *heard = has_note ? visit->note.words : "";
    hash = heard[0] != '\0' ? hash_text(hash, heard) : hash;
    for (size_t i = 0; i < n; i++) {
        const struct draft_answer *answer = &visit->draft.answers[i];
        hash = hash_text(hash_text(hash ^ answer->chosen, answer->text), answer->place.words);
    }
    if (hash == visit->draft_checked) {
        return;
    }
    enum crisis crisis = n > 0 ? find_typed_crisis(app, kind) : CRISIS_NONE;
    if (heard[0] != '\0') {
        crisis = crisis_pick(crisis, crisis_find_heard(heard));
    }
    app->is_stale = app->is_stale || crisis != visit->draft_crisis;
    visit->draft_crisis = crisis;
    visit->draft_checked = hash;
}

static const char *say_numbers(const struct canvas *canvas, const char *between)
{
    const struct crisis_help *help = crisis_find_help(canvas->app->visit.draft_crisis);
    const char *text = "";
    for (size_t i = 0; i < help->lines_len; i++) {
        text = arena_printf(canvas->arena, "%s%s%s %s", text, i > 0 ? between : "",
                            help->lines[i].number, T(canvas, help->lines[i].purpose));
    }
    return text;
}

static const char *say_reading(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    bool is_known = !app->setup.has_lost_time &&
                    !(app_is_on_trail(app, SCREEN_TICKET) && app->visit.lookup.home.is_elsewhere);
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct intent *sent = &app->visit.submission.intent;
    bool is_sent = app_location(app)->screen == SCREEN_RESULT && sent->kind == OP_FILE;
    struct crisis_form form = {
        .crisis = app->visit.draft_crisis,
        .is_offline = app->link.state == LINK_OFFLINE,
        .can_reach = app->model.can_reach_staff,
        .station = is_known ? catalogue_find_station(catalogue, app->setup.station) : nullptr,
        .kind =
            catalogue_find_request(catalogue, is_sent ? sent->file.request : app->visit.draft.ref)};
    if (form.kind != nullptr) {
        form.urgency = is_sent ? request_find_urgency(form.kind, sent->file.urgency)
                               : draft_urgency(&app->visit.draft, form.kind);
    }
    return crisis_form_say_reading(catalogue, form, app->setup.now, canvas->lang, canvas->arena);
}

static struct banner make_banner(const struct canvas *canvas)
{
    const struct crisis_help *help = crisis_find_help(canvas->app->visit.draft_crisis);
    return (struct banner){
        help->is_red ? TONE_RED : TONE_YELLOW, nullptr,
        arena_printf(canvas->arena, "%s\n%s", T(canvas, help->title), say_numbers(canvas, "\n")),
        say_reading(canvas)};
}

void form_help_put(struct column *column)
{
    if (column->canvas->app->visit.draft_crisis != CRISIS_NONE) {
        struct banner banner = make_banner(column->canvas);
        column_banner(column, &banner);
    }
}

void form_help_put_above_field(struct column *column)
{
    const struct canvas *canvas = column->canvas;
    const struct style *style = &canvas->app->style;
    struct banner banner = make_banner(canvas);
    struct ui dry = column_measuring(column);
    if (chrome_is_low(canvas)) {
        column_title(
            column, T(canvas, crisis_find_help(canvas->app->visit.draft_crisis)->title),
            arena_printf(canvas->arena, "%s\n%s", say_numbers(canvas, " · "), banner.line));
    } else if (widget_banner(&dry, column_natural(column), &banner) + 5 * style->field_px / 2 <=
               column_room(column)) {
        column_banner(column, &banner);
        column_gap(column, style->gap_px);
    } else {
        column_text(column, &(struct text_block){.utf8 = say_numbers(canvas, " · "),
                                                 .type = TYPE_BODY,
                                                 .face = FACE_BOLD,
                                                 .role = ROLE_ALERT,
                                                 .ink = style->accent.deep,
                                                 .back = style->bg});
    }
}
