/* Offers, on the review page, to repeat an edit wherever the edited thing has been copied: in
 * prepared seasonal menus, and at the other stations to which it was published. */
#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/say.h"
#include "features/publishing/outcome.h"
#include "features/studio/pages.h"

/* ---- seasons ---- */

/* Whether the edit only hides a tile until a day on which the season has not yet begun. */
static bool is_over_before(const struct edit *edit, const json_t *season)
{
    day_number first = json_day(json_object_get(season, "from"));
    return str_equal(edit->thing.key, "from") && json_day(edit->was) <= first &&
           json_day(edit->now) <= first;
}

/* Returns the draft's content with its edits of the usual menu repeated in this seasonal menu. The
 * caller owns the result. */
static json_t *merge_into_season(const struct studio *studio, const json_t *copy,
                                 const json_t *season, enum merge_rule rule)
{
    const char *usual = json_word(copy_menu(studio->copy, json_word(season, "audience")), "id");
    json_auto_t *edits = json_array();
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        if (thing_kind(&edit.thing) == CONTENT_MENU && str_equal(edit.thing.id, usual) &&
            !edit_is_whole(&edit) && !is_over_before(&edit, season)) {
            edit.thing.kind = "season";
            edit.thing.id = json_word(season, "id");
            edit_append(edits, &edit);
        }
    }
    struct edit_outcome outcome = outcome_work_out(
        (struct outcome_rules){studio->features, nullptr, studio_today(studio), rule, true, false},
        copy, edits);
    json_t *after = json_incref(outcome.copy);
    outcome_fini(&outcome);
    return after;
}

/* Returns the content with the draft's menu edits repeated in the seasonal menu. The season may
 * differ on purpose, so edits that would overwrite its own values are applied only when no other
 * edit is left to repeat. The caller owns the result. */
static json_t *carry_to_season(const struct studio *studio, const json_t *copy,
                               const json_t *season)
{
    json_t *after = merge_into_season(studio, copy, season, MERGE_YIELD);
    json_auto_t *carried = edits_between(studio->features, copy, after);
    if (edits_count(carried) == 0) {
        json_decref(after);
        after = merge_into_season(studio, copy, season, MERGE_PREVAIL);
    }
    return after;
}

json_t *copies_carry(const struct studio *studio, const struct thing *season)
{
    return carry_to_season(studio, studio->copy, copy_holder(studio->copy, season));
}

static void carry(struct doing *doing, const struct studio_deed *deed)
{
    (void)studio_step(doing->studio, copies_carry(doing->studio, &deed->thing), STEP_STRICT,
                      doing->lang);
}

static void put_season(struct maker *maker, const json_t *copy, const json_t *season,
                       struct studio_deed deed)
{
    const struct studio *studio = maker->studio;
    struct thing thing = {"season", json_word(season, "id"), "", ""};
    json_auto_t *after = carry_to_season(studio, copy, season);
    json_auto_t *lacking = edits_between(studio->features, copy, after);
    const char **parts = arena_array(maker->arena, json_array_size(lacking) + 1, sizeof *parts);
    size_t n = 0;
    for (size_t i = 0; i < json_array_size(lacking); i++) {
        struct edit edit = edit_at(lacking, i);
        if (edits_tell_of(lacking, &edit)) {
            parts[n++] = words_of_edit(&maker->wording, &edit).what;
        }
    }
    const char *name = json_text(json_object_get(season, "name"), maker->lang);
    if (n > 0 && copy_holder(studio->copy, &thing) == nullptr) {
        maker_put_note(maker, OUTLINE_CAUTION, say(maker, MSG_COPIES_SEASON, name),
                       say(maker, MSG_COPIES_SEASON_PLANNED));
    } else if (n > 0) {
        maker_put_note(maker, OUTLINE_CAUTION, say(maker, MSG_COPIES_SEASON, name),
                       words_of_span(&maker->wording, season));
        maker_put(maker,
                  (struct outline_part){.kind = OUTLINE_CHOICE,
                                        .id = FORMAT(maker, "also-season.%s", thing.id),
                                        .label = say(maker, MSG_COPIES_SEASON_TOO, name),
                                        .line = text_join(maker->arena, maker->lang, parts, n),
                                        .deed = DEED(maker, .run = deed.run, .thing = thing)});
    }
}

/* Returns the draft's content with the seasonal menus of planned publications added. The caller
 * owns it. */
static json_t *add_planned_seasons(const struct studio *studio)
{
    json_t *copy = json_incref(studio->copy);
    for (size_t r = 0; r < studio->records_n; r++) {
        const struct publication *one = &studio->records[r].publication;
        bool is_planned = one->state <= PUBLICATION_PLANNED && !one->is_going_back &&
                          one->starts_at > studio->now;
        json_auto_t *edits = is_planned ? json_loads(one->edits, 0, nullptr) : nullptr;
        for (size_t i = 0; i < json_array_size(edits); i++) {
            struct edit edit = edit_at(edits, i);
            if (thing_kind(&edit.thing) == CONTENT_SEASON && edit_is_whole(&edit) &&
                edit.was == nullptr) {
                json_t *extended = json_copy(copy);
                (void)edit_apply(extended, &edit);
                json_decref(copy);
                copy = extended;
            }
        }
    }
    return copy;
}

/* ---- other stations ---- */

static bool is_missed(const struct studio *studio, const char *station)
{
    return json_place(studio->to, station) < 0 && json_place(studio->to, ALL_STATIONS) < 0;
}

static void add_stations(struct doing *doing, [[maybe_unused]] const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    const char *station = nullptr;
    json_t *origin = nullptr;
    json_object_foreach(studio->copies, station, origin)
    {
        if (is_missed(studio, station) && str_equal(json_string_value(origin), studio->station)) {
            json_array_append_new(studio->to, json_string(station));
        }
    }
    studio->is_unkept = true;
}

static void put_stations(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    const char **names =
        arena_array(maker->arena, json_object_size(studio->copies) + 1, sizeof *names);
    const char *station = nullptr, *source = nullptr;
    json_t *origin = nullptr;
    size_t n = 0;
    json_object_foreach(studio->copies, station, origin)
    {
        if (!str_equal(json_string_value(origin), studio->station)) {
            source = words_of_station(maker, json_string_value(origin));
        } else if (is_missed(studio, station)) {
            names[n++] = words_of_station(maker, station);
        }
    }
    bool may = studio->member.station[0] == '\0';
    if (source != nullptr) {
        maker_put_note(maker, OUTLINE_CAUTION, say(maker, MSG_COPIES_RECEIVED, source),
                       say(maker, MSG_COPIES_RECEIVED_LINE, source));
    }
    if (n > 0) {
        maker_put_note(
            maker, OUTLINE_CAUTION,
            say(maker, MSG_COPIES_STATIONS, text_join(maker->arena, maker->lang, names, n)),
            may ? nullptr : say(maker, MSG_COPIES_ASK));
    }
    if (n > 0 && may) {
        maker_put(maker, (struct outline_part){.kind = OUTLINE_CHOICE,
                                               .id = "also-stations",
                                               .label = say(maker, MSG_COPIES_STATIONS_TOO),
                                               .line = say(maker, MSG_COPIES_STATIONS_LINE),
                                               .deed = DEED(maker, .run = add_stations)});
    }
}

void copies_put_seasons(struct maker *maker, struct studio_deed deed)
{
    const struct studio *studio = maker->studio;
    day_number start = studio->first > studio_today(studio) ? studio->first : studio_today(studio);
    json_t *copy = add_planned_seasons(studio), *seasons = copy_list(copy, "season");
    for (size_t i = 0; i < json_array_size(seasons); i++) {
        const json_t *season = json_array_get(seasons, i);
        if (json_day(json_object_get(season, "until")) >= start &&
            (studio->last == 0 || json_day(json_object_get(season, "from")) <= studio->last)) {
            put_season(maker, copy, season, deed);
        }
    }
    json_decref(seasons);
    json_decref(copy);
}

void copies_put_offers(struct maker *maker)
{
    copies_put_seasons(maker, (struct studio_deed){.run = carry});
    put_stations(maker);
}
