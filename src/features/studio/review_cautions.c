/* Writes the warnings of a draft's review page: edits that nobody would see, and the records and
 * texts that the draft makes outdated. */
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/catalogue/unkept.h"
#include "core/content/facts/stale.h"
#include "core/content/facts/team_choices.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/msg/timetable.h"
#include "features/studio/impact.h"
#include "features/studio/objects_private.h"
#include "features/studio/pages.h"
#include "features/studio/review_parts.h"

/* Returns a warning if the draft moves this event session in a way that looks like a mistake, or
 * else nullptr. */
static const char *doubt_move(struct maker *maker, const char *session)
{
    const struct studio *studio = maker->studio;
    const struct catalogue *catalogue = &studio->catalogue;
    struct session_ref ref;
    struct session_plan plan;
    if (!session_id_parse(session, &ref) || !catalogue_find_session(catalogue, session, &plan) ||
        plan.change == nullptr || (plan.notice != nullptr && plan.notice->closure != nullptr)) {
        return nullptr;
    }
    if (json_integer_value(json_object_get(studio->seats, session)) < 0) {
        return T(maker, MSG_TIMETABLE_STAYS_OFF);
    }
    int32_t ends_s = session_find_hours(&plan.series->bookable, ref.day).ends_s;
    if (plan.was_at == 0 && plan.ends_at == instant_of_day(ref.day, ends_s)) {
        return plan.is_elsewhere ? nullptr : T(maker, MSG_STUDIO_SAME_TIME);
    }
    if (timetable_has_overlap(catalogue, session, &plan)) {
        return T(maker, MSG_SESSIONS_TWICE);
    }
    return unkept_is_shut(catalogue, studio->station, plan.starts_at, plan.ends_at)
               ? T(maker, MSG_SESSIONS_SHUT)
               : nullptr;
}

/* Returns a warning if no visitor would ever see the object that `edit` changes, or else
 * nullptr. */
static const char *why_in_vain(struct maker *maker, const struct edit *edit)
{
    const struct studio *studio = maker->studio;
    const json_t *object = copy_object(studio->copy, edit->thing.kind, edit->thing.id);
    day_number until = json_day(json_object_get(object, "until"));
    day_number start = studio->first > studio_today(studio) ? studio->first : studio_today(studio);
    for (size_t i = 0; thing_kind(&edit->thing) == CONTENT_MENU && i < studio->catalogue.menus_len;
         i++) {
        const struct menu *usual = &studio->catalogue.menus[i];
        const struct menu *shown =
            catalogue_menu_of_day(&studio->catalogue, studio->station, usual->visitor, start);
        if (str_equal(usual->id, edit->thing.id) && shown != nullptr && shown != usual) {
            return TF(maker, MSG_STUDIO_SEASON_IS_ON, text_in(shown->name, maker->lang),
                      words_of_day(&maker->wording, shown->until));
        }
    }
    day_number missed = timetable_find_missed_day(studio, &edit->thing);
    if (missed != 0) {
        return T(maker, missed < start ? MSG_TIMETABLE_STARTS_AFTER : MSG_TIMETABLE_ENDS_BEFORE);
    }
    if (studio->last != 0 && json_day(json_object_get(object, "from")) > studio->last) {
        return T(maker, MSG_STUDIO_BEGINS_AFTER);
    }
    return until >= studio_today(studio) && until < start
               ? T(maker, MSG_STUDIO_OVER_BEFORE)
               : doubt_move(maker, json_word(object, "session"));
}

static void put_dangling(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    struct object_sentences bookings = affected_bookings(studio, maker->lang, maker->arena);
    for (size_t i = 0; i < bookings.n; i++) {
        maker_put_note(maker, OUTLINE_CAUTION, bookings.all[i], nullptr);
    }
    for (const struct reference *one = studio->references; one != nullptr; one = one->next) {
        const char *sentence = reference_describe_dangling(
            one, &studio->in_force, &studio->catalogue, maker->lang, maker->arena);
        if (sentence != nullptr) {
            bool is_here = str_equal(one->station, studio->station);
            maker_put_note(maker, OUTLINE_CAUTION, sentence,
                           is_here ? nullptr : words_of_station(maker, one->station));
        }
    }
    if (studio->lacks_references && json_array_size(studio->edits) > 0) {
        maker_put_note(maker, OUTLINE_INFO, T(maker, MSG_DANGLING_KIOSK_ONLY), nullptr);
    }
}

static void put_stale_sentences(struct maker *maker)
{
    constexpr int QUOTED_MAX = 120;
    const struct studio *studio = maker->studio;
    struct stale_sentences *stale = &studio->stale[maker->lang];
    struct stale_sentence *all = stale->all;
    if (!stale->are_found) {
        stale->n = stale_find_sentences(studio->base, studio->copy, maker->lang, stale->arena, all);
        stale->are_found = true;
    }
    for (size_t i = 0; i < stale->n; i++) {
        const struct thing *object = &all[i].object;
        maker_put_note(
            maker, OUTLINE_CAUTION,
            TF(maker, MSG_FACTS_STALE,
               json_text(json_object_get(all[i].subject, "name"), maker->lang),
               words_brief(&maker->wording, all[i].text, QUOTED_MAX)),
            words_with_kind(&maker->wording, object->kind, copy_holder(studio->copy, object)));
    }
}

/* Warns about forms whose choices no longer match the teams in the draft. Only a manager may change
 * forms, so an officer's edit of a team does not update them. */
static void put_stale_choices(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    if (!review_edits_kind(studio, "team")) {
        return;
    }
    json_t *followed = json_copy(studio->copy), *object;
    const char *name;
    team_choices_follow(studio->base, followed, maker->arena);
    json_object_foreach(studio->copy, name, object)
    {
        if (copy_is_of_kind(name, "request") &&
            !json_equal(object, json_object_get(followed, name))) {
            maker_put_note(maker, OUTLINE_CAUTION,
                           TF(maker, MSG_FACTS_STALE_TEAMS,
                              json_text(json_object_get(object, "name"), maker->lang)),
                           T(maker, MSG_FACTS_STALE_TEAMS_LINE));
        }
    }
    json_decref(followed);
}

static void put_impact(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    for (const struct impact_note *note = studio->impact->notes[maker->lang]; note != nullptr;
         note = note->next) {
        maker_put_note(maker, OUTLINE_CAUTION, maker_keep(maker, note->label),
                       note->line != nullptr ? maker_keep(maker, note->line) : nullptr);
    }
}

void review_put_left_behind(struct maker *maker)
{
    put_dangling(maker);
    put_stale_sentences(maker);
    put_stale_choices(maker);
}

void review_put_back_warnings(struct maker *maker, const struct publication *publication)
{
    const struct studio *own = maker->studio;
    size_t first = maker->page.n;
    maker->studio = studio_try_back(own, publication);
    maker->wording.copy = maker->studio->copy;
    maker_put_problems(maker, nullptr);
    put_impact(maker);
    plans_put_conflicts(maker);
    review_put_left_behind(maker);
    for (size_t i = first; i < maker->page.n; i++) {
        /* Remove the warning's link, because undoing a publication has no draft to correct. */
        maker->parts[i].go = nullptr;
    }
    maker->studio = own;
    maker->wording.copy = own->copy;
}

void review_put_cautions(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    if (studio->was_published) {
        maker_put_note(maker, OUTLINE_INFO, T(maker, MSG_DRAFTS_OF_OTHERS_PUBLISHED),
                       T(maker, MSG_DRAFTS_OF_OTHERS_PUBLISHED_LINE));
    }
    if (studio->was_refused) {
        maker_put_waiting(maker);
    }
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        struct thing object = thing_of_object(&edit.thing),
                     before = edit_at(studio->edits, i - 1).thing;
        bool is_first = !str_equal(before.kind, object.kind) || !str_equal(before.id, object.id);
        const char *why = is_first ? why_in_vain(maker, &edit) : nullptr;
        if (why != nullptr) {
            maker_put_note(maker, OUTLINE_CAUTION, why, words_of_holder(&maker->wording, &object));
        }
    }
    put_impact(maker);
    if (review_ends_too_soon(studio)) {
        day_number start =
            studio->first > studio_today(studio) ? studio->first : studio_today(studio);
        maker_put_note(maker, OUTLINE_WRONG,
                       TF(maker, MSG_CHECK_UNTIL, words_of_day(&maker->wording, start)), nullptr);
    }
    if (studio->is_offline && json_array_size(studio->edits) > 0) {
        maker_put_note(maker, OUTLINE_CAUTION, T(maker, MSG_STUDIO_OFFLINE),
                       T(maker, edits_are_face(studio->edits) ? MSG_STUDIO_OFFLINE_FACE
                                                              : MSG_STUDIO_OFFLINE_RULES));
    }
}
