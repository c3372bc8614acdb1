/* Matches the people in an imported spreadsheet with the register of residents. A row matches the
 * resident with the same name and address. Failing that, it matches one with the same name and
 * birth date or phone (who has moved), or one at that address whose name was corrected from the
 * row's. The import never guesses between namesakes, and only adds: an empty cell keeps the stored
 * value, categories are added to the existing ones, and unlisted residents stay. A doubtful row is
 * left out unless the user vouches for it. */
#include "features/residents/import/people_plan.h"

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/import_choices.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "features/residents/content.h"
#include "features/residents/details.h"
#include "features/residents/import/corrections.h"
#include "features/residents/import/departed.h"
#include "features/residents/import/people_file.h"
#include "features/residents/import/people_match.h"
#include "features/residents/lookup.h"
#include "features/residents/merged.h"
#include "features/residents/quick_copy.h"

static struct listed_person get_listed(const struct import_entry *one)
{
    return (struct listed_person){one->estate, one->building,    one->details,
                                  one->row,    one->name_column, one->doubt};
}

/* Merges the matched resident's stored details into `one`, which then holds the details to be
 * saved. */
static void complete(struct people_planner *p, struct import_entry *one)
{
    const struct import_entry *was = one->match;
    struct person_details details = was->details;
    if (!person_has_ended(was->person)) {
        struct listed_person listed = get_listed(one);
        const char *doubt = corrections_keep(&p->corrections, &listed, was->person, &details);
        one->estate = listed.estate;
        one->building = listed.building;
        one->details = listed.details;
        one->doubt = doubt != nullptr ? doubt : one->doubt;
    }
    if (!entry_shares_building(one, was)) {
        details.unit = details.room = "";
    }
    entry_add_details(p->import, &details, &one->details);
    one->details = details;
    one->household = entry_is_at_door(one, was) ? was->household : nullptr;
}

/* Returns the id of the household at this person's address, creating one if there is none. A
 * registered resident who is also in the imported file counts as living at the file's address, not
 * at the stored one. */
static const char *find_household(struct people_planner *p, struct import_entry *one)
{
    uint64_t key = entry_make_room_key(one, one->details.room);
    bool has_room = one->details.room[0] != '\0';
    for (const struct lookup_link *at = nullptr;
         has_room && (at = lookup_next(&p->homes, key, at)) != nullptr;) {
        const struct import_entry *other = at->item;
        if (entry_shares_building(one, other) &&
            details_share_door(&one->details, &other->details) &&
            (other->person == nullptr ||
             (other->match == nullptr && !person_has_ended(other->person)))) {
            return other->household;
        }
    }
    char *household = arena_alloc(&p->arena, PERSON_ID_SIZE);
    hex_encode((p->new_households++)->bytes, OP_ID_SIZE, household);
    lookup_add(&p->homes, key, one);
    return household;
}

/* ---- the plan ---- */

static const char *address_words(struct people_planner *p, const struct import_entry *one)
{
    const char *estate = one->estate != nullptr ? one->estate->id : one->person->estate;
    const char *door = people_door_words(&one->details, p->import->lang, &p->scratch);
    return arena_printf(&p->scratch, "%s%s%s",
                        people_building_words(p->import->catalogue, p->import->lang, estate,
                                              one->building, &p->scratch),
                        door[0] != '\0' ? " " : "", door);
}

/* Returns a description of the changes to a resident, or "" if there are none. For a new resident
 * it lists all details. */
static const char *changes_of(struct people_planner *p, const struct import_entry *one)
{
    const struct catalogue *catalogue = p->import->catalogue;
    enum lang lang = p->import->lang;
    struct arena *arena = &p->scratch;
    const struct import_entry *was = one->match;
    const char *parts[DETAILS + 1];
    size_t n = 0;
    if (was == nullptr) {
        parts[n++] = address_words(p, one);
    } else if (!entry_is_at_door(one, was)) {
        parts[n++] = text_fmt(arena, lang, MSG_IMPORT_CHANGE, text_get(lang, MSG_PEOPLE_ADDRESS),
                              address_words(p, was), address_words(p, one));
    }
    for (enum detail detail = DETAIL_PHONE; detail < DETAILS; detail++) {
        const struct person_details *before = was != nullptr ? &was->details : &details_none;
        const char *old = detail_words(before, detail, catalogue, lang, arena);
        const char *now = detail_words(&one->details, detail, catalogue, lang, arena);
        const char *label = detail_label(detail, lang);
        if (!str_equal(old, now)) {
            parts[n++] = old[0] != '\0' ? text_fmt(arena, lang, MSG_IMPORT_CHANGE, label, old, now)
                                        : arena_printf(arena, "%s %s", label, now);
        }
    }
    const char *text = n > 0 ? parts[0] : "";
    for (size_t i = 1; i < n; i++) {
        text = arena_printf(arena, "%s · %s", text, parts[i]);
    }
    return arena_strdup(p->import->arena, text);
}

/* Returns a warning for the import's preview if staff should check this imported person, for
 * example because of a namesake, a move or a replaced value. Returns NULL if the row only adds
 * information. */
static const char *doubt_of(struct people_planner *p, const struct import_entry *one)
{
    const struct import_entry *was = one->match;
    if (was == nullptr) {
        for (const struct lookup_link *at = nullptr;
             (at = lookup_next(&p->in_register, entry_make_namesake_key(one), at)) != nullptr;) {
            if (((const struct import_entry *)at->item)->match == nullptr) {
                return say(p->import, MSG_IMPORT_DOUBT_NAMESAKE);
            }
        }
        const struct import_entry *alike = people_match_find_misspelt(p, one);
        if (alike != nullptr) {
            return say(p->import, MSG_IMPORT_DOUBT_MISSPELT, alike->details.name);
        }
        alike = people_match_find_namesake(p, one);
        if (alike != nullptr) {
            return say(p->import, MSG_IMPORT_CHOICE_DOUBT_ELSEWHERE, address_words(p, alike));
        }
        if (people_match_is_former_name(p, one)) {
            return say(p->import, MSG_IMPORT_DOUBT_FORMER);
        }
        return lookup_has(&p->gone, entry_make_building_key(one->estate, one->building))
                   ? say(p->import, MSG_IMPORT_DOUBT_GONE)
                   : nullptr;
    }
    if (!entry_shares_building(one, was) ||
        !entry_values_agree(one->details.room, was->details.room) ||
        !entry_values_agree(one->details.unit, was->details.unit)) {
        return say(p->import, MSG_IMPORT_DOUBT_MOVED);
    }
    /* A phone number can change, but another birth date or sex may be another person's. */
    return entry_births_agree(one, was) && entry_values_agree(one->details.sex, was->details.sex)
               ? nullptr
               : say(p->import, MSG_IMPORT_DOUBT_REPLACED);
}

/* Returns true, and adds a remark to the import's preview, if the imported person is a resident who
 * moved away or died, or a duplicate that staff have merged. The caller skips such a row, so that
 * an old spreadsheet does not bring the entry back. A row that shares only the name with such a
 * resident is flagged as doubtful. */
static bool tell_if_gone(struct people_planner *p, struct import_entry *one)
{
    struct import *import = p->import;
    const struct person *was = one->match != nullptr ? one->match->person : nullptr;
    if (was != nullptr) {
        if (person_has_ended(was)) {
            import_tell(import, IMPORT_REMARK, row_place(one->row, one->name_column),
                        say(import, MSG_IMPORT_ENDED, one->details.name,
                            people_say_state(p->reader.store, was, import->lang)));
        }
        return person_has_ended(was);
    }
    if (lookup_has(&p->merged, merged_make_key(one->estate->id, one->building, &one->details))) {
        import_tell(import, IMPORT_REMARK, row_place(one->row, one->name_column),
                    say(import, MSG_REGISTER_IMPORT_MERGED, one->details.name));
        return true;
    }
    const struct listed_person listed = get_listed(one);
    struct departed_match found = departed_find(&p->departed, &listed);
    if (found.is_sure) {
        import_tell(import, IMPORT_REMARK, row_place(one->row, one->name_column),
                    say(import, MSG_IMPORT_ENDED_ERASED, one->details.name,
                        text_date_year(import->arena, import->lang, found.person->state_at),
                        people_say_state(p->reader.store, found.person, import->lang)));
    } else if (found.person != nullptr) {
        one->doubt = say(import, MSG_IMPORT_CHOICE_DOUBT_GONE);
    }
    return found.is_sure;
}

static void plan_one(struct people_planner *p, struct import_entry *one)
{
    struct import *import = p->import;
    const struct person *was = one->match != nullptr ? one->match->person : nullptr;
    const char *changes = changes_of(p, one);
    if (changes[0] == '\0') {
        import->plan.same++;
        import_tell(import, IMPORT_SAME, one->details.name,
                    arena_strdup(import->arena, address_words(p, one)));
        return;
    }
    enum import_news news = was != nullptr ? IMPORT_CHANGED : IMPORT_NEW;
    const char *doubt = doubt_of(p, one);
    doubt = doubt != nullptr ? doubt : one->doubt;
    if (one->left_out != nullptr) {
        const char *before = say(import, MSG_IMPORT_CHOICE_DOUBT_LEFT_OUT);
        doubt = doubt != nullptr ? arena_printf(import->arena, "%s · %s", before, doubt) : before;
    }
    news = doubt != nullptr && !import_vouches_for(one->row) ? IMPORT_LEFT_OUT : news;
    import_tell_row(one->row, news, one->details.name, changes);
    import->plan.lines[news].last->doubt = doubt;
    if (news == IMPORT_LEFT_OUT) {
        return;
    }
    if (one->left_out != nullptr) {
        left_out_remove(&p->left_out, one->left_out);
    }
    one->household = one->household != nullptr ? one->household : find_household(p, one);
    import_step(import, OP_RESIDENT, resident_body(one->estate, one->building, one->household, was),
                person_details_json(&one->details));
    import->plan.last_step->details = &one->details;
    import->plan.last_step->person = was != nullptr ? was->id : nullptr;
}

static void end_planner(struct people_planner *p)
{
    quick_reader_fini(&p->reader);
    arena_wipe(&p->arena);
    arena_fini(&p->arena);
    arena_fini(&p->scratch);
}

void people_plan(struct import *import, const struct listed_person *listed, size_t n)
{
    struct store *store = import->request->store;
    [[gnu::cleanup(end_planner)]] struct people_planner p = {
        .import = import, .file = arena_array(import->arena, n, sizeof *p.file)};
    p.in_file = lookup_make(&p.arena, 3 * n);
    p.in_register = lookup_make(&p.arena, 3 * n);
    p.homes = lookup_make(&p.arena, n);
    p.namesakes = lookup_make(&p.arena, n);
    p.gone = lookup_make(&p.arena, n);
    p.merged = merged_index(store, import->request->keys, import->request->station, &p.arena);
    p.renamed = lookup_make(&p.arena, n);
    p.former = quick_copy_index_former(store, &p.arena);
    quick_reader_init(&p.reader, store, import->request->keys);
    p.departed = (struct departed){.key = &p.reader.key, .entries = lookup_make(&p.arena, n)};
    p.corrections = (struct corrections){import, &p.reader.key, &p.former, .arena = &p.arena};
    p.left_out = left_out_read(import->request, &p.reader.key, &p.arena);
    people_file_read(&p, listed, n);
    people_match_read_register(&p);
    people_match_rows(&p);
    for (struct import_entry *one = p.file; one < p.file + p.n; one++) {
        if (one->match != nullptr) {
            complete(&p, one);
        } else if (one->is_unsure) {
            people_file_tell_unsure(one);
        }
        if (one->match != nullptr && one->household != nullptr &&
            !person_has_ended(one->match->person)) {
            lookup_add(&p.homes, entry_make_room_key(one, one->details.room), one);
        }
    }
    p.new_households = import_make_ids(store->env, p.n, &p.arena);
    bool is_wrong = import->plan.lines[IMPORT_MISTAKE].n > 0;
    for (size_t i = 0; i < p.n && (is_wrong || !import_gives_up(import)); i++) {
        if (!tell_if_gone(&p, &p.file[i]) && !is_wrong) {
            plan_one(&p, &p.file[i]);
        }
        arena_wipe(&p.scratch);
    }
    import->plan.left_out = left_out_end(&p.left_out, import->arena);
}
