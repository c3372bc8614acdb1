#include "hub/web/hours/page.h"

#include "base/str.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/diff/copy.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/opening_words.h"
#include "features/publishing/publication.h"
#include "features/studio/object_batch.h"
#include "hub/form/form.h"
#include "hub/web/editor/place.h"
#include "hub/web/editor/values.h"
#include "hub/web/forms/changed.h"
#include "hub/web/frame.h"

constexpr int FORBIDDEN = 403;

struct visit {
    struct editor_place place;
    struct web_draft draft;
    const json_t *station; /* the station's object, with the member's unpublished changes */
    struct opening_week week;
    bool has_week;
};

/* Builds weekly hours for a station whose content has only `desk` hours: staffed at those hours
 * from Monday to Friday. The opening hours stay empty, because such a station gives them only as
 * text. */
static struct opening_week read_desk(const json_t *station)
{
    const json_t *desk = json_object_get(station, "desk");
    struct opening_week week = {.has_shifted_as_monday = true};
    struct opening_day day = {};
    day.n = clock_parse(json_word(desk, "opens"), &day.spans[0].from_s) &&
            clock_parse(json_word(desk, "closes"), &day.spans[0].until_s);
    for (int row = MONDAY; row <= FRIDAY; row++) {
        week.days[row][OPENING_STAFFED] = day;
    }
    return week;
}

/* Opens the station's hours for editing. If the staff member may not edit them, sets an error
 * response and returns false. */
static bool enter(struct turn *turn, struct visit *visit)
{
    turn->job->uses_kept = false;
    if (!place_enter(turn, &visit->place)) {
        return false;
    }
    const struct sitting *sitting = visit->place.sitting;
    if (!objects_may_edit_key(sitting->studio, CONTENT_STATION, "week")) {
        counter_refuse(turn, FORBIDDEN, MSG_EDITOR_NOT_YOURS);
        return false;
    }
    const char *link = arena_printf(turn->arena, HOURS_PAGE "?station=%s", sitting->station);
    visit->draft =
        draft_for_page(&turn->author, link + 1, link, draft_title_of(MSG_HOURS_CHANGE_WEEK));
    visit->station = copy_object(objects_content(sitting->studio), "station", sitting->station);
    visit->has_week = week_read_json(json_object_get(visit->station, "week"), &visit->week);
    if (!visit->has_week) {
        visit->week = read_desk(visit->station);
    }
    return true;
}

/* Parses the posted form. The station's existing night phone is accepted unchanged, even if it is
 * only an extension. */
static bool read_form(const struct visit *visit, const char *fields, struct hours_form *form)
{
    const struct turn *turn = visit->place.turn;
    const char *known = json_word(visit->station, "night_phone");
    (void)hours_form_read(form, fields, turn->lang, turn->arena);
    if (form->has_night_phone && known[0] != '\0' && str_equal(form->phone.typed, known)) {
        form->night_phone = form->phone.typed;
        form->phone.problem = nullptr;
    }
    return form->is_week_read && form->phone.problem == nullptr;
}

/* Returns the field values that a freshly opened form would have. The caller owns them. */
static json_t *list_current(const struct visit *visit)
{
    struct arena *arena = visit->place.turn->arena;
    struct hours_form form;
    json_t *values = json_object();
    hours_form_fill(&form, &visit->week, json_word(visit->station, "night_phone"), arena);
    for (int row = 0; row < OPENING_ROWS; row++) {
        for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
            values_set(values, values_path(arena, opening_row_word(row), opening_kind_word(kind)),
                       form.days[row][kind].typed);
        }
    }
    values_set(values, "shifted", form.week.has_shifted_as_monday ? "1" : "");
    values_set(values, "night", form.has_night_phone ? "yes" : "no");
    values_set(values, "night_phone", form.night_phone);
    return values;
}

/* Updates the untouched fields with colleagues' changes. Returns false if there is a conflict. */
static bool catch_up(const struct visit *visit, const char **fields)
{
    struct arena *arena = visit->place.turn->arena;
    json_t *sent = values_parse(*fields, arena), *current = list_current(visit);
    json_object_del(sent, VALUES_SEEN);
    bool is_merged = changed_merge(*fields, sent, current, arena);
    *fields = values_encode(sent, arena);
    json_decref(current);
    json_decref(sent);
    return is_merged;
}

/* Returns a copy of the content with the form's hours and night phone. The caller owns it. */
static json_t *make_content(const struct visit *visit, const struct hours_form *form)
{
    const struct sitting *sitting = visit->place.sitting;
    json_t *content = json_copy((json_t *)objects_content(sitting->studio));
    json_auto_t *week = week_make_json(&form->week);
    json_auto_t *phone = form->has_night_phone ? json_string(form->night_phone) : nullptr;
    (void)copy_set(content, &(struct thing){"station", sitting->station, "", "week"}, week);
    (void)copy_set(content, &(struct thing){"station", sitting->station, "", "night_phone"}, phone);
    return content;
}

static void put_obstacles(struct html *html, const struct visit *visit,
                          const struct hours_form *form)
{
    json_auto_t *content = make_content(visit, form);
    struct object_sentences obstacles =
        objects_try_batch(visit->place.sitting->studio, content, html->lang, html->arena);
    for (size_t i = 0; i < obstacles.n; i++) {
        html_outcome(html, "bad", obstacles.all[i]);
    }
}

static bool has_weekly_duty(const struct catalogue *catalogue, const char *station)
{
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        if (catalogue->duties[i].weekday_mask != 0 &&
            (!catalogue->duties[i].follows_hours || catalogue->duties[i].is_overnight) &&
            catalogue->duties[i].attends == DUTY_AT_STATION &&
            str_equal(catalogue->duties[i].station, station)) {
            return true;
        }
    }
    return false;
}

void hours_put_closure_button(const struct turn *turn, struct html *html, const char *station,
                              const char *classes)
{
    if (publication_may(turn->store, &turn->member, station)) {
        const char *href =
            html_address(html->arena, COUNTER_ROOT COUNTER_LEDGER "/closures?station=%s", station);
        html_button(html, (struct web_button){html_say(html, MSG_CLOSURE_TITLE), "calendar",
                                              classes, .href = href});
    }
}

enum counter_next hours_show(struct turn *turn)
{
    struct visit visit;
    struct hours_form form;
    struct html html;
    if (!enter(turn, &visit)) {
        return COUNTER_ANSWERS;
    }
    const char *title = text_get(turn->lang, MSG_HOURS_CHANGE_WEEK), *fields = visit.draft.fields;
    turn->query = strchr(visit.draft.link, '?');
    frame_begin(turn, &html, title, "editing");
    place_begin_head(
        &visit.place, &html,
        arena_printf(html.arena, COUNTER_LEDGER "/rota?station=%s", visit.place.sitting->station),
        html_say(&html, MSG_HOURS_TITLE), title);
    html_button(&html, (struct web_button){html_say_at_station(&html, MSG_EDITOR_PUBLISH), "send",
                                           "primary", .more = ATTRIBUTES(" form=\"hours\"")});
    html_write(&html, "</div>");
    draft_put_notice(&html, &visit.draft);
    bool has_conflict = fields[0] != '\0' && !catch_up(&visit, &fields);
    if (fields[0] == '\0') {
        hours_form_fill(&form, &visit.week, json_word(visit.station, "night_phone"), turn->arena);
        form.is_week_read = visit.has_week;
    } else if (read_form(&visit, fields, &form)) {
        put_obstacles(&html, &visit, &form);
    }
    const char *current = visit.has_week
                              ? opening_say_week(turn->arena, turn->lang, &visit.week)
                              : json_text(json_object_get(visit.station, "hours"), turn->lang);
    if (has_conflict) {
        html_outcome(&html, "warn", html_say(&html, MSG_HOURS_MEANWHILE, current));
    } else if (!visit.has_week) {
        html_notice(&html, "", html_say(&html, MSG_HOURS_SO_FAR, current));
    }
    if (has_weekly_duty(store_catalogue(turn->store), visit.place.sitting->station)) {
        html_write(&html, "<p class=\"muted\">%s</p>", html_say(&html, MSG_HOURS_ALSO_ROTA));
    }
    html_write(&html, "<form method=\"post\" id=\"hours\" action=\"" COUNTER_ROOT HOURS_PAGE "\">");
    html_hidden(&html, "token", html.token);
    html_hidden(&html, "station", visit.place.sitting->station);
    json_auto_t *seen = list_current(&visit);
    html_hidden(&html, CHANGED_SEEN, changed_write_seen(seen, turn->arena));
    /* The page is written with every value, so drafts.js need not restore any. */
    visit.draft.fields = "";
    draft_put_permit(&html, &visit.draft);
    hours_form_put(&html, &form,
                   markup_button(&html, (struct web_button){.label = html_say_at_station(
                                                                &html, MSG_EDITOR_PUBLISH)}));
    html_write(&html, "</form>");
    return frame_end(turn, &html);
}

enum counter_next hours_take(struct turn *turn)
{
    struct visit visit;
    struct hours_form form;
    if (!enter(turn, &visit)) {
        return COUNTER_ANSWERS;
    }
    const char *fields = turn->request->form;
    bool is_merged = catch_up(&visit, &fields);
    if (!read_form(&visit, fields, &form)) {
        return turn_go(turn, visit.draft.link);
    }
    struct studio *studio = visit.place.sitting->studio;
    json_auto_t *content = make_content(&visit, &form);
    bool is_saved = json_equal(content, objects_content(studio)) ||
                    (is_merged && objects_put_batch(studio, content, turn->lang, turn->arena));
    if (!is_saved) {
        return turn_go(turn, visit.draft.link);
    }
    counter_discard_draft(turn, visit.draft.key);
    return place_go_on(&visit.place, true);
}

enum counter_next hours_follow(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct html html = {turn->arena, turn->store, turn->lang, .now = env->wall(env->ctx)};
    struct hours_form form;
    (void)hours_form_read(&form, turn->request->form, turn->lang, turn->arena);
    hours_form_put(&html, &form, MARKUP(""));
    counter_answer_page(turn->answer, 200, html_end(&html));
    return COUNTER_ANSWERS;
}
