#include "features/residents/import/corrections.h"

#include "base/str.h"
#include "core/i18n/msg/import_choices.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"

/* How a resident's current value got into the register. */
enum origin { IMPORTED, TYPED, CORRECTED };

struct entry_comparison {
    struct corrections *corrections;
    const struct person *resident;
    const struct person_details *stored;
    const struct listed_person *listed;
    /* the labels of the stored values that are kept although the imported row differs */
    const char *kept[ENTRY_VALUES];
    size_t kept_len;
    const char *doubt;
};

static const struct lookup_link *next_former(const struct entry_comparison *comparison,
                                             const struct lookup_link *at)
{
    return lookup_next(comparison->corrections->former,
                       hash_part(HASH_BEGIN, comparison->resident->id), at);
}

static bool is_typed(struct corrections *corrections, const struct person *resident)
{
    if (corrections->typed.size == 0) {
        const struct import_request *request = corrections->import->request;
        corrections->typed = lookup_make(corrections->arena, IMPORT_ROWS_MAX);
        struct query *query = db_query(request->store->db,
                                       "SELECT r.op FROM resident r JOIN op o ON o.n = r.op"
                                       " WHERE r.station = ?1 AND (o.body ->> 'import') IS NULL",
                                       "s", request->station);
        while (query_next(query)) {
            lookup_add(&corrections->typed, (uint64_t)query_int(query, 0), nullptr);
        }
    }
    return lookup_next(&corrections->typed, (uint64_t)resident->op, nullptr) != nullptr;
}

/* Finds how the resident's current value of this detail got into the register, by going back
 * through the entry's versions. Where the hashes of former values are missing, any version entered
 * by staff counts as a correction. */
static enum origin find_origin(const struct entry_comparison *comparison, int value)
{
    const struct person *resident = comparison->resident;
    struct value_marks now = quick_copy_mark_values(comparison->corrections->key, resident->estate,
                                                    resident->building, comparison->stored);
    bool is_by_staff = is_typed(comparison->corrections, resident);
    bool has_first = resident->version == 1;
    for (const struct lookup_link *at = nullptr; (at = next_former(comparison, at)) != nullptr;) {
        const struct former_marks *was = at->item;
        if (was->values.are_known ? was->values.of[value] != now.of[value] : is_by_staff) {
            return is_by_staff ? CORRECTED : IMPORTED;
        }
        is_by_staff = !was->is_imported;
        has_first = has_first || was->is_first;
    }
    if (!is_by_staff) {
        return IMPORTED;
    }
    return has_first ? TYPED : CORRECTED;
}

/* Returns whether a former version of the resident's entry had the same value of this detail as
 * `details`, assuming the imported row's building. */
static bool was_stored(const struct entry_comparison *comparison, int value,
                       const struct person_details *details)
{
    const struct listed_person *listed = comparison->listed;
    struct value_marks marks = quick_copy_mark_values(
        comparison->corrections->key, listed->estate->id, listed->building, details);
    for (const struct lookup_link *at = nullptr; (at = next_former(comparison, at)) != nullptr;) {
        const struct former_marks *was = at->item;
        if (was->values.are_known && was->values.of[value] == marks.of[value]) {
            return true;
        }
    }
    return false;
}

/* Returns whether the stored value is kept although the row would change it. `merged` is what would
 * be stored, which differs from the row because classes of need are added up. */
static bool keeps(struct entry_comparison *comparison, int value,
                  const struct person_details *merged, bool replaces)
{
    struct import *import = comparison->corrections->import;
    enum origin origin = find_origin(comparison, value);
    bool is_outdated = was_stored(comparison, value, &comparison->listed->details) ||
                       (value == DETAIL_CLASSES && was_stored(comparison, value, merged));
    if (origin == CORRECTED && is_outdated) {
        const char *label = value < DETAILS ? detail_label((enum detail)value, import->lang)
                                            : say(import, MSG_PEOPLE_ADDRESS);
        if (comparison->kept_len == 0 || comparison->kept[comparison->kept_len - 1] != label) {
            comparison->kept[comparison->kept_len++] = label;
        }
        return true;
    }
    if (origin == CORRECTED) {
        comparison->doubt = say(import, MSG_IMPORT_CHOICE_DOUBT_CORRECTED);
    } else if (comparison->doubt == nullptr && is_outdated && replaces) {
        comparison->doubt = say(import, MSG_IMPORT_CHOICE_DOUBT_OLDER);
    } else if (comparison->doubt == nullptr && origin == TYPED && replaces) {
        comparison->doubt = say(import, MSG_IMPORT_DOUBT_REPLACED);
    }
    return false;
}

static void compare_address(struct entry_comparison *comparison, struct listed_person *listed)
{
    const struct person *resident = comparison->resident;
    const struct person_details *stored = comparison->stored;
    const struct estate *estate =
        catalogue_find_estate(comparison->corrections->import->catalogue, resident->estate);
    struct person_details *details = &listed->details;
    if (estate != listed->estate || resident->building != listed->building) {
        if (estate != nullptr && keeps(comparison, ENTRY_BUILDING, details, true)) {
            listed->estate = estate;
            listed->building = resident->building;
            details->unit = details->room = "";
        }
        return;
    }
    if (details->unit[0] != '\0' && !str_equal(details->unit, stored->unit) &&
        keeps(comparison, ENTRY_UNIT, details, stored->unit[0] != '\0')) {
        details->unit = "";
    }
    if (details->room[0] != '\0' && !str_equal(details->room, stored->room) &&
        keeps(comparison, ENTRY_ROOM, details, stored->room[0] != '\0')) {
        details->room = "";
    }
}

const char *corrections_keep(struct corrections *corrections, struct listed_person *listed,
                             const struct person *resident, const struct person_details *stored)
{
    struct import *import = corrections->import;
    struct entry_comparison comparison = {corrections, resident, stored, .listed = listed};
    struct person_details merged = *stored;
    details_add(&merged, &listed->details, import->arena);
    compare_address(&comparison, listed);
    for (enum detail detail = DETAIL_PHONE; detail < DETAILS; detail++) {
        const char *now = detail_get(stored, detail), *next = detail_get(&merged, detail);
        if (!str_equal(now, next) && keeps(&comparison, (int)detail, &merged,
                                           detail != DETAIL_CLASSES && !str_starts(next, now))) {
            detail_set(&listed->details, detail, "");
        }
    }
    if (comparison.kept_len > 0) {
        import_tell(
            import, IMPORT_REMARK, row_place(listed->row, listed->name_column),
            say(import, MSG_IMPORT_CHOICE_KEPT, stored->name,
                text_join(import->arena, import->lang, comparison.kept, comparison.kept_len)));
    }
    return comparison.doubt;
}
