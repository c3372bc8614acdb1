/* The form that gives a session another time or place. */
#include "base/str.h"
#include "core/content/catalogue/during.h"
#include "core/i18n/msg/timetable.h"
#include "features/publishing/publication.h"
#include "hub/html/moment_field.h"
#include "hub/web/timetable/parts.h"

constexpr int DAYS_OFFERED = 7;
constexpr int DAYS_BEFORE = 2;
constexpr int STEP_S = 15 * MINUTE_S;

bool timetable_may_move(const struct turn *turn, const struct listed_session *session)
{
    const struct session_plan *plan = &session->plan;
    const struct env *env = turn->counter->env;
    return !plan->series->is_room &&
           (!plan->is_withdrawn ||
            during_is_movable(store_catalogue(turn->store), session->id, plan)) &&
           plan->ends_at > env->wall(env->ctx) &&
           publication_may(turn->store, &turn->member, plan->series->station);
}

const char *timetable_make_version(struct arena *arena, const struct session_plan *plan)
{
    return arena_printf(arena, "%lld %lld %s", (long long)plan->starts_at, (long long)plan->ends_at,
                        text_in(plan->where, LANG_ZH));
}

/* Writes the choice of day. The days around the session are buttons, and any other day is typed. */
static void put_days(struct html *html, const struct session_plan *plan,
                     const struct move_form *form)
{
    day_number chosen = form->day;
    char value[DATE_TEXT_SIZE];
    day_number today = day_of_instant(html->now), own = day_of_instant(plan->starts_at);
    day_number first = own - DAYS_BEFORE > today ? own - DAYS_BEFORE : today;
    html_write(html, "<fieldset><legend>%s</legend><div class=\"choices\">",
               html_say(html, MSG_SESSIONS_DAY));
    for (day_number day = first; day < first + DAYS_OFFERED; day++) {
        date_write(day, value);
        html_choose(html, (struct web_choice){text_day_near(html->arena, html->lang,
                                                            instant_of_day(day, 0), html->now),
                                              "day", value, "little", .is_chosen = day == chosen});
    }
    html_write(html, "</div></fieldset><div class=\"cols\">");
    date_write(chosen, value);
    bool is_offered = chosen >= first && chosen < first + DAYS_OFFERED;
    const char *other_day = value;
    if (form->unread_day != nullptr) {
        other_day = form->unread_day;
    } else if (is_offered) {
        other_day = "";
    }
    html_input(html, (struct web_field){html_say(html, MSG_SESSIONS_OTHER_DAY), "date", other_day,
                                        .more = html_moment(html, MOMENT_DAY)});
}

static void put_times(struct html *html, const struct session_plan *plan, int32_t chosen_s)
{
    struct web_field field = {.label = html_say(html, MSG_SESSIONS_TIME), .name = "starts"};
    int32_t own_s = second_of_instant(plan->starts_at);
    html_select_begin(html, &field);
    for (int32_t second = 0; second < DAY_S; second += MINUTE_S) {
        if (second % STEP_S == 0 || second == own_s || second == chosen_s) {
            instant at = plan->starts_at - own_s + second;
            html_option(html, text_number(html->arena, second),
                        text_span(html->arena, at, at + plan->ends_at - plan->starts_at),
                        second == chosen_s);
        }
    }
    html_select_end(html, &field);
    html_write(html, "</div>");
}

static void put_place(struct html *html, const char *id, const char *name, const char *chosen)
{
    html_choose(
        html, (struct web_choice){name, "place", id, "little", .is_chosen = str_equal(id, chosen)});
}

/* Writes the choice of place. The text box for another place is shown only while that option is
 * chosen, so the form names only one place. */
static void put_places(struct timetable *page, const struct session_plan *plan,
                       const struct move_form *form)
{
    struct html *html = &page->html;
    const struct series *series = plan->series;
    const char *usual = text_in(series->facts.where, html->lang);
    const char *chosen = form->own_place[0] != '\0' ? PLACE_TYPED : form->place;
    html_write(html, "<fieldset><legend>%s</legend><div class=\"choices\">",
               html_say(html, MSG_SESSIONS_WHERE));
    if (plan->is_elsewhere) {
        put_place(html, PLACE_NOW, text_in(plan->where, html->lang), chosen);
    }
    put_place(html, PLACE_USUAL,
              usual[0] != '\0' ? usual : html_say(html, MSG_SESSIONS_USUAL_PLACE), chosen);
    for (size_t i = 0; i < page->catalogue->rooms_len; i++) {
        const struct series *room = &page->catalogue->rooms[i];
        if (catalogue_is_for(room->station, page->station) && !str_equal(room->id, series->room) &&
            !str_equal(room->id, plan->room)) {
            put_place(html, room->id, text_in(room->name, html->lang), chosen);
        }
    }
    put_place(html, PLACE_TYPED, html_say(html, MSG_SESSIONS_OTHER_PLACE), chosen);
    html_write(html, "</div></fieldset>");
    html_input(html, (struct web_field){
                         html_say(html, MSG_SESSIONS_OTHER_PLACE), "text", form->own_place,
                         .more = html_attributes(html, " data-limit=\"%d\"", MOVE_PLACE_MAX),
                         .box = ATTRIBUTES(" data-if=\"place=" PLACE_TYPED "\"")});
}

static void put_problem(struct html *html, const struct move_form *form)
{
    html_outcome(html, "bad", form->error);
    html_outcome(html, "warn", form->clash);
    if (form->clash != nullptr) {
        /* Autofocus scrolls the warning into view, however far down the list its session is. */
        html_write(html, "<div class=\"line\">");
        html_button(html, (struct web_button){html_say(html, MSG_SESSIONS_ANYWAY), "check",
                                              "primary", .name = "anyway", .value = form->clash,
                                              .more = ATTRIBUTES(" autofocus")});
        html_write(html, "</div>");
    }
}

void timetable_put_move(struct timetable *page, const struct listed_session *session)
{
    struct html *html = &page->html;
    const struct session_plan *plan = &session->plan;
    bool is_move = page->sheet == SHEET_MOVE;
    const char *word = is_move ? "move" : "place";
    struct web_draft draft =
        draft_for_page(html->author, arena_printf(html->arena, "session-%s/%s", word, session->id),
                       arena_printf(html->arena, "/sessions/%s/%s", word, session->id),
                       draft_title_of(is_move ? MSG_SESSIONS_MOVE : MSG_SESSIONS_RELOCATE));
    struct move_form fresh = {.day = day_of_instant(plan->starts_at),
                              .starts_s = second_of_instant(plan->starts_at),
                              .place = plan->is_elsewhere ? PLACE_NOW : PLACE_USUAL,
                              .own_place = draft_field(&draft, "text", html->arena),
                              .why = draft_field(&draft, "note", html->arena)};
    const struct move_form *form = page->sent != nullptr ? page->sent : &fresh;
    html_form(html, "/sessions", "card");
    draft_put_permit(html, &draft);
    html_hidden(html, "session", session->id);
    html_hidden(html, "sheet", word);
    html_hidden(html, "version", timetable_make_version(html->arena, plan));
    html_hidden(html, "turn", text_number(html->arena, html->now));
    html_write(html, "<div class=\"sides\"><div class=\"stack close\"><h2>%s</h2>",
               html_say(html, is_move ? MSG_SESSIONS_MOVE_TITLE : MSG_SESSIONS_RELOCATE_TITLE));
    put_problem(html, form);
    if (is_move) {
        put_days(html, plan, form);
        put_times(html, plan, form->starts_s);
    }
    put_places(page, plan, form);
    html_input(html, (struct web_field){
                         html_say(html, MSG_SESSIONS_WHY), "note", form->why,
                         .beside = html_format(html, "<small>%s</small>",
                                               html_say(html, MSG_SESSIONS_WHY_HINT)),
                         .more = html_attributes(html, " data-limit=\"%d\"", MOVE_WHY_MAX)});
    html_write(html, "</div>");
    timetable_put_reach(page, session, is_move ? "session_moved" : "session_relocated");
    struct web_button save = {
        html_say(html, is_move ? MSG_SESSIONS_MOVE_DO : MSG_SESSIONS_RELOCATE_DO), "check",
        .classes = form->clash == nullptr ? "primary" : nullptr};
    html_write(html, "</div><footer>%s%s</footer></form>", markup_button(html, save),
               timetable_markup_close(page, MSG_SESSIONS_LEAVE));
}
