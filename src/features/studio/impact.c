#include "features/studio/impact.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/content/catalogue/presence.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/services.h"
#include "core/content/catalogue/unkept.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "features/escalation/content.h"
#include "features/publishing/leftover.h"
#include "features/studio/survey.h"

static bool is_form(const struct thing *thing)
{
    return thing_kind(thing) == CONTENT_REQUEST || thing_kind(thing) == CONTENT_JOT;
}

static bool edits_station(const struct studio *studio, const char *key)
{
    const struct thing thing = {"station", studio->station, "", key};
    return edits_find(studio->edits, &thing) < json_array_size(studio->edits);
}

/* ---- other stations ---- */

/* Returns whether the edit changes a shared object that this other station uses. `leading` comes
 * from edits_list_leading. */
static bool reaches(const struct survey *survey, const json_t *leading, const struct edit *edit,
                    const char *station)
{
    const char *whose = edit_station(survey->studio->copy, edit);
    if (whose == nullptr || whose[0] != '\0' || str_equal(station, survey->studio->station) ||
        !edits_tell_of(leading, edit)) {
        return false;
    }
    const struct request_kind *form =
        is_form(&edit->thing) ? catalogue_find_request(survey->before, edit->thing.id) : nullptr;
    return form == nullptr || request_is_offered(form, station);
}

static void list_stations(const struct survey *survey, struct impact *impact)
{
    const struct studio *studio = survey->studio;
    const char *id;
    json_t *name;
    impact->stations =
        arena_array(survey->arena, json_object_size(studio->stations), sizeof(const char *));
    json_auto_t *leading = edits_list_leading(studio->edits);
    json_object_foreach(studio->stations, id, name)
    {
        for (size_t i = 0; i < json_array_size(studio->edits); i++) {
            struct edit edit = edit_at(studio->edits, i);
            if (reaches(survey, leading, &edit, id)) {
                impact->stations[impact->stations_len++] = arena_strdup(survey->arena, id);
                break;
            }
        }
    }
}

static void note_stations(struct survey *survey, const struct impact *impact)
{
    const char *names = nullptr;
    for (size_t i = 0; i < impact->stations_len; i++) {
        const json_t *name = json_object_get(survey->studio->stations, impact->stations[i]);
        names = join(survey, names, json_text(name, survey->lang));
    }
    if (names != nullptr) {
        add_note(survey, say(survey, MSG_SHARED_OTHERS_CHANGE, names),
                 text_get(survey->lang, MSG_SHARED_OTHERS_CHANGE_LINE));
    }
}

bool impact_goes_to(const struct studio *studio, const char *station)
{
    return !str_equal(station, studio->station) &&
           (json_place(studio->to, ALL_STATIONS) >= 0 || json_place(studio->to, station) >= 0);
}

struct edit_outcome impact_try_at(const struct studio *studio, const char *station, json_t *before)
{
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        if (edit_is_whole(&edit) && edit.was == nullptr &&
            json_word(edit.now, "station")[0] == '\0') {
            (void)edit_apply(before, &edit);
        }
    }
    json_auto_t *theirs = edits_for_station(studio->edits, studio->base, before, station);
    return outcome_work_out((struct outcome_rules){studio->features, nullptr, studio_today(studio),
                                                   MERGE_PREVAIL, false, false},
                            before, theirs);
}

/* Returns the names of the chosen stations that cannot use all of the draft. The caller owns them.
 */
static json_t *list_missed(const struct survey *survey, const struct impact *impact)
{
    const struct studio *studio = survey->studio;
    const char *id;
    json_t *name, *missed = json_array();
    json_object_foreach(studio->stations, id, name)
    {
        if (!studio->is_at_kiosk && studio->taken_back == nullptr && impact_goes_to(studio, id)) {
            json_auto_t *before = publication_read_content(survey->store, id);
            struct edit_outcome outcome = impact_try_at(studio, id, before);
            if (leftovers_count(outcome.leftover) > 0 ||
                json_array_size(outcome.accepted) + impact->stations_len == 0) {
                json_array_append(missed, name);
            }
            outcome_fini(&outcome);
        }
    }
    return missed;
}

/* Warns about the chosen stations that cannot use all of the draft. A kiosk has only its own
 * station's content and cannot name them, so it shows the general rule instead. */
static void note_missed(struct survey *survey, const json_t *missed)
{
    const struct studio *studio = survey->studio;
    const char *names = nullptr, *rule = text_get(survey->lang, MSG_STUDIO_WHERE_LINE);
    bool is_unsure = false;
    for (size_t i = 0; i < json_array_size(missed); i++) {
        names = join(survey, names, json_text(json_array_get(missed, i), survey->lang));
    }
    for (size_t i = 0; studio->is_at_kiosk && i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        is_unsure = is_unsure || thing_kind(&edit.thing) != CONTENT_NOTICE;
    }
    if (names != nullptr) {
        add_note(survey, say(survey, MSG_STUDIO_WHERE_MISSED, names), rule);
    } else if (is_unsure && studio->taken_back == nullptr && json_array_size(studio->to) > 0) {
        add_note(survey, text_get(survey->lang, MSG_STUDIO_WHERE_UNSURE), rule);
    }
}

/* ---- alarms ---- */

enum alarm_level { LEVEL_NONE, LEVEL_URGENT, LEVEL_DANGER };

/* Returns the alarm level of the form's urgency `only`, or the highest level of all its urgencies
 * if `only` is -1. The form may be NULL. */
static enum alarm_level find_level(const struct survey *survey, const struct catalogue *catalogue,
                                   const struct request_kind *form, int32_t only)
{
    const struct escalation *settings =
        catalogue_find_escalation(catalogue, survey->studio->station);
    enum alarm_level highest = LEVEL_NONE;
    for (size_t i = 0; form != nullptr && i < form->urgencies_len; i++) {
        enum alarm_level level = LEVEL_NONE;
        if (form->urgencies[i].is_danger) {
            level = LEVEL_DANGER;
        } else if (escalation_is_urgent(settings, &form->urgencies[i])) {
            level = LEVEL_URGENT;
        }
        highest = (only < 0 || (size_t)only == i) && level > highest ? level : highest;
    }
    return highest;
}

static const char *name_silenced(const struct survey *survey, const struct request_kind *was,
                                 const struct request_kind *now)
{
    const char *names = nullptr;
    for (const struct field *field = was->fields; field < was->fields + was->fields_len; field++) {
        const struct field *kept = now != nullptr ? request_find_field(now, field->id) : nullptr;
        for (size_t i = 0; i < field->options_len; i++) {
            const struct option *old = &field->options[i];
            const struct option *same =
                kept != nullptr ? field_find_option(kept, old->id) : nullptr;
            enum alarm_level level = same != nullptr && same->urgency >= 0
                                         ? find_level(survey, survey->after, now, same->urgency)
                                         : LEVEL_NONE;
            if (old->urgency >= 0 &&
                level < find_level(survey, survey->before, was, old->urgency)) {
                names = join(survey, names, text_in(old->name, survey->lang));
            }
        }
    }
    return names;
}

static void note_alarms(struct survey *survey, const struct request_kind *was)
{
    const char *station = survey->studio->station, *name = text_in(was->name, survey->lang);
    if (!catalogue_is_for(was->station, station)) {
        return;
    }
    /* Find the form's new version. A shared form that this station does not offer can still be
     * changed for the other stations, so look it up by id then. */
    const struct request_kind *now = request_is_offered(was, station)
                                         ? catalogue_find_offered(survey->after, was->id, station)
                                         : catalogue_find_request(survey->after, was->id);
    now = now != nullptr ? now : catalogue_find_offered(survey->after, was->replaces, station);
    const char *answers = name_silenced(survey, was, now);
    if (answers != nullptr ||
        find_level(survey, survey->after, now, -1) < find_level(survey, survey->before, was, -1)) {
        add_note(survey,
                 answers != nullptr ? say(survey, MSG_SHARED_ANSWERS_SILENT, name, answers)
                                    : say(survey, MSG_SHARED_FORM_SILENT, name),
                 text_get(survey->lang, MSG_SHARED_SILENT_LINE));
    }
}

/* ---- promises ---- */

/* Warns about request forms whose promised time limit the station's hours cannot keep. If the draft
 * changes the weekly hours, every such form is named; otherwise only problems that the draft
 * introduces. */
static void note_promises(struct survey *survey)
{
    constexpr int NAMED_MAX = 3;
    const struct studio *studio = survey->studio;
    const struct station *was = catalogue_find_station(survey->before, studio->station);
    const struct station *now = catalogue_find_station(survey->after, studio->station);
    const char *others = nullptr;
    size_t n = 0;
    for (size_t i = 0; was != nullptr && now != nullptr && i < survey->after->requests_len; i++) {
        const struct request_kind *form = &survey->after->requests[i];
        const struct request_kind *old = catalogue_find_request(survey->before, form->id);
        const char *sentence =
            unkept_say(survey->after, now, form, studio->now, survey->lang, survey->arena);
        const char *known =
            sentence != nullptr && old != nullptr && !edits_station(studio, "week")
                ? unkept_say(survey->before, was, old, studio->now, survey->lang, survey->arena)
                : nullptr;
        if (sentence == nullptr || (known != nullptr && str_equal(known, sentence))) {
            continue;
        }
        if (n++ < NAMED_MAX) {
            const char *advice = n == 1 ? text_get(survey->lang, MSG_HOURS_UNKEPT_LINE) : nullptr;
            add_note(survey, sentence, promise_words_fit(now, advice, studio->now, survey->arena));
        } else {
            others = join(survey, others, text_in(form->name, survey->lang));
        }
    }
    if (others != nullptr) {
        add_note(survey, text_get(survey->lang, MSG_HOURS_UNKEPT_OTHERS),
                 arena_strdup(survey->arena, others));
    }
}

/* Warns about open requests for which the new hours leave no staffed shift before their due time,
 * since changing hours does not move due times. Today's shift is ignored for requests due on a
 * later day, so that the manager is warned while that shift still lasts. */
static void note_stranded_requests(struct survey *survey)
{
    const struct studio *studio = survey->studio;
    const struct station *was = catalogue_find_station(survey->before, studio->station);
    const struct station *now = catalogue_find_station(survey->after, studio->station);
    if (was == nullptr || now == nullptr || studio->is_at_kiosk) {
        return;
    }
    instant tomorrow = instant_of_day(day_of_instant(studio->now) + 1, 0), first = 0;
    int64_t n = 0;
    struct query *query =
        db_query(survey->store->db,
                 "SELECT " REQUEST_NEXT_DUE " FROM request r JOIN kiosk k ON k.id = r.kiosk"
                 " WHERE k.station = ?1 AND " REQUEST_IS_OPEN " ORDER BY 1",
                 "s", studio->station);
    while (query_next(query)) {
        instant due_at = query_int(query, 0), from = due_at > tomorrow ? tomorrow : studio->now;
        if (due_at > from &&
            presence_holds_between(survey->before, was, PRESENCE_THERE, from, due_at) &&
            !presence_holds_between(survey->after, now, PRESENCE_THERE, from, due_at)) {
            first = n++ == 0 ? due_at : first;
        }
    }
    if (n > 0) {
        add_note(survey, say(survey, MSG_HOURS_STRANDED, n),
                 say(survey, MSG_HOURS_STRANDED_LINE,
                     text_moment(survey->arena, survey->lang, first, studio->now)));
    }
}

/* ---- events and rooms ---- */

static instant find_shut_session(const struct survey *survey, const struct catalogue *catalogue,
                                 const struct series *series)
{
    const struct station *station = catalogue_find_station(catalogue, survey->studio->station);
    return station != nullptr && series != nullptr && catalogue_is_for(series->station, station->id)
               ? unkept_find_session(catalogue, station, &series->bookable, survey->studio->now)
               : 0;
}

static void note_shut_sessions(struct survey *survey)
{
    const struct catalogue *before = survey->before, *after = survey->after;
    const char *names = nullptr;
    for (size_t i = 0; i < after->series_len + after->rooms_len; i++) {
        const struct series *one =
            i < after->series_len ? &after->series[i] : &after->rooms[i - after->series_len];
        instant at = find_shut_session(survey, after, one);
        if (at != 0 &&
            (edits_station(survey->studio, "week") ||
             at != find_shut_session(survey, before, catalogue_find_bookable(before, one->id)))) {
            names = join(survey, names,
                         say(survey, MSG_HOURS_SHUT_SESSION, text_in(one->name, survey->lang),
                             text_day(survey->arena, survey->lang, at)));
        }
    }
    if (names != nullptr) {
        add_note(survey, say(survey, MSG_HOURS_SHUT_SESSIONS, names),
                 text_get(survey->lang, MSG_HOURS_SHUT_SESSIONS_LINE));
    }
}

/* Warns about individually changed sessions that keep their old times when the event's usual times
 * change. A changed session stores its own times, even if staff only moved it to another day or
 * place. */
static void note_kept_hours(struct survey *survey)
{
    const char *names = nullptr;
    for (size_t i = 0; i < survey->after->changes_len; i++) {
        const char *session = survey->after->changes[i].session;
        struct session_plan was, now;
        struct session_ref ref;
        if (!session_id_parse(session, &ref) ||
            !catalogue_find_session(survey->before, session, &was) ||
            !catalogue_find_session(survey->after, session, &now) || was.is_withdrawn ||
            now.starts_at <= survey->studio->now || now.starts_at != was.starts_at ||
            now.ends_at != was.ends_at) {
            continue;
        }
        const struct session_hours old = session_find_hours(&was.series->bookable, ref.day),
                                   usual = session_find_hours(&now.series->bookable, ref.day);
        if (old.starts_s != usual.starts_s || old.ends_s != usual.ends_s) {
            names = join(survey, names,
                         arena_printf(survey->arena, "%s %s %s",
                                      text_in(now.series->name, survey->lang),
                                      text_day(survey->arena, survey->lang, now.starts_at),
                                      text_span(survey->arena, now.starts_at, now.ends_at)));
        }
    }
    if (names != nullptr) {
        add_note(survey, say(survey, MSG_STUDIO_HOURS_KEPT, names),
                 text_get(survey->lang, MSG_STUDIO_HOURS_KEPT_LINE));
    }
}

/* ---- tiles ---- */

static const struct request_kind *find_form(const struct catalogue *catalogue,
                                            const struct menu_item *tile, const char *station)
{
    const struct service *service =
        tile->target == MENU_SERVICE ? catalogue_find_service(catalogue, tile->ref) : nullptr;
    if (service != nullptr) {
        return services_find_form(catalogue, service, station);
    }
    return tile->target == MENU_REQUEST ? catalogue_find_offered(catalogue, tile->ref, station)
                                        : nullptr;
}

static const struct menu_item *find_tile(const struct catalogue *catalogue, const char *menu,
                                         const char *id)
{
    for (size_t i = 0; i < catalogue->menus_len; i++) {
        const struct menu *one = &catalogue->menus[i];
        for (size_t k = 0; str_equal(one->id, menu) && k < one->items_len; k++) {
            if (str_equal(one->items[k].id, id)) {
                return &one->items[k];
            }
        }
    }
    return nullptr;
}

/* Warns about tiles whose subtitle stays the same while the time limit promised by their form
 * changes. A subtitle that the manager wrote cannot be updated automatically, so the manager is
 * asked to check it. */
static void note_tiles(struct survey *survey)
{
    const char *station = survey->studio->station, *lines = nullptr;
    for (size_t i = 0; i < survey->after->menus_len; i++) {
        const struct menu *menu = &survey->after->menus[i];
        for (size_t k = 0; catalogue_is_for(menu->station, station) && k < menu->items_len; k++) {
            const struct menu_item *now = &menu->items[k];
            const struct menu_item *was = find_tile(survey->before, menu->id, now->id);
            if (was == nullptr || text_is_empty(now->line) ||
                !str_equal(was->line.zh, now->line.zh) ||
                !services_promise_differs(find_form(survey->before, was, station),
                                          find_form(survey->after, now, station))) {
                continue;
            }
            const char *line =
                say(survey, MSG_SHARED_TILE_STILL_SAYS, text_in(now->name, survey->lang),
                    text_in(now->line, survey->lang));
            lines = lines != nullptr && strstr(lines, line) != nullptr ? lines
                                                                       : join(survey, lines, line);
        }
    }
    if (lines != nullptr) {
        add_note(survey, text_get(survey->lang, MSG_SHARED_CHECK_TILES), lines);
    }
}

/* ---- buildings ---- */

static void note_renamed_buildings(struct survey *survey, const struct estate *now)
{
    constexpr int LISTED_MAX = 6;
    const struct estate *was = catalogue_find_estate(survey->before, now->id);
    const char *list = nullptr;
    size_t n = 0;
    for (size_t i = 0; i < now->buildings_len; i++) {
        for (int32_t at = now->buildings[i].first; at <= now->buildings[i].last; at++) {
            const char *from = building_name(was, at, BUILDING_USUAL, LANG_ZH, survey->arena);
            const char *to = building_name(now, at, BUILDING_USUAL, LANG_ZH, survey->arena);
            if (building_find_run(was, at) != nullptr && !str_equal(from, to) &&
                n++ <= LISTED_MAX) {
                list =
                    join(survey, list,
                         n > LISTED_MAX ? "…" : arena_printf(survey->arena, "%s → %s", from, to));
            }
        }
    }
    if (list != nullptr) {
        add_note(survey, say(survey, MSG_BUILDING_RENAMED, text_in(now->name, survey->lang), list),
                 text_get(survey->lang, MSG_BUILDING_RENAMED_LINE));
    }
}

static void note_buildings(struct survey *survey)
{
    for (size_t i = 0; i < survey->after->estates_len; i++) {
        note_renamed_buildings(survey, &survey->after->estates[i]);
    }
}

static void note_rules(struct survey *survey)
{
    for (size_t i = 0; i < survey->before->requests_len; i++) {
        note_alarms(survey, &survey->before->requests[i]);
    }
    note_promises(survey);
    note_tiles(survey);
    if (edits_station(survey->studio, "week")) {
        note_stranded_requests(survey);
    }
}

const struct impact *impact_read(const struct studio *studio, struct store *store,
                                 struct arena *arena)
{
    const uint64_t rules =
        KIND(STATION) | KIND(REQUEST) | KIND(JOT) | KIND(ESCALATION) | KIND(DUTY);
    struct impact *impact = arena_alloc(arena, sizeof *impact);
    uint64_t kinds = 0;
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        kinds |= UINT64_C(1) << thing_kind(&edit.thing);
    }
    /* On a kiosk, use the catalogue that is already loaded. The screens hold pointers into it, so
     * it must not be reloaded here. */
    const struct catalogue *before = nullptr;
    if (kinds != 0) {
        before = studio->is_at_kiosk ? store_catalogue_locked(store) : store_catalogue(store);
    }
    struct survey survey = {studio, store, before, &studio->catalogue, .arena = arena};
    if (survey.before == nullptr) {
        return impact;
    }
    char phones[META_VALUE_MAX];
    impact->has_phones = (kinds & KIND(SERIES)) != 0 &&
                         store_setting_get(store, "phones", phones, sizeof phones) &&
                         str_equal(phones, "on");
    list_stations(&survey, impact);
    json_auto_t *missed = list_missed(&survey, impact);
    impact->misses_stations = json_array_size(missed) > 0;
    for (survey.lang = 0; survey.lang < LANG_COUNT; survey.lang++) {
        survey.tail = &impact->notes[survey.lang];
        note_stations(&survey, impact);
        note_missed(&survey, missed);
        if ((kinds & rules) != 0 && studio->problems[survey.lang].errors == 0) {
            note_rules(&survey);
        }
        if ((kinds & (KIND(STATION) | KIND(SERIES) | KIND(ROOM))) != 0 &&
            studio->problems[survey.lang].errors == 0) {
            note_shut_sessions(&survey);
            note_kept_hours(&survey);
        }
        if ((kinds & (KIND(SERIES) | KIND(CHANGE) | KIND(STATION) | KIND(DUTY))) != 0 &&
            studio->problems[survey.lang].errors == 0) {
            survey_note_presence(&survey);
        }
        if ((kinds & (KIND(SERIES) | KIND(ROOM) | KIND(STATION) | KIND(CALENDAR) | KIND(NOTICE))) !=
                0 &&
            studio->problems[survey.lang].errors == 0) {
            survey_note_events(&survey);
        }
        if ((kinds & KIND(ESTATE)) != 0 && studio->problems[survey.lang].errors == 0) {
            note_buildings(&survey);
        }
    }
    return impact;
}
