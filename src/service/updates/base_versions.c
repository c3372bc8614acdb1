#include "service/updates/base_versions.h"

#include <limits.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/shared.h"
#include "service/setup/origin.h"
#include "service/setup/station.h"
#include "service/setup/tree.h"
#include "service/updates/brought.h"
#include "service/updates/versions.h"

/* Staff may by chance edit an object so that it matches another edition (release) of the shipped
 * content. If this many objects match, the station's content is taken to be of that edition. */
constexpr int BEYOND_CHANCE = 3;
/* A station's object counts as made from the shipped example with its id only if it matches at
 * least 1/RELATED_PART of some version of that example. Otherwise the equal id is a coincidence. */
constexpr int RELATED_PART = 5;
/* The first edition (release) of the shipped content that had the guide to official errands. */
constexpr int FIRST_WITH_ERRANDS = 9;

json_t *base_versions_hold(const struct base_versions *bases, json_t *value)
{
    json_array_append_new(bases->held, value);
    return value;
}

/* ---- telling whether staff have changed a shipped object ---- */

/* Returns the part of a home screen menu that is compared with the shipped one. Tiles whose forms
 * the station has all declined are removed, because the setup wizard leaves them out and their
 * absence is not a change by staff. */
static const json_t *strip_home(const struct base_versions *bases, const struct installed_copy *one,
                                const json_t *menu)
{
    const struct thing thing = {one->kind, one->id, "", ""};
    json_t *content = base_versions_hold(bases, json_copy((json_t *)bases->content));
    (void)copy_set(content, &thing, menu);
    setup_remove_empty_tiles(content, bases->station);
    return versions_strip(bases, one, copy_holder(content, &thing));
}

/* Returns whether the station's home screen equals the one that the setup wizard makes for some
 * kind of station, so that staff have not changed it. Every kind is tried, because the kind chosen
 * at setup is not stored. */
static bool is_home_of_a_kind(const struct base_versions *bases, const struct installed_copy *one)
{
    struct arena *arena = bases->editions->arena;
    const struct station_kinds *kinds = &bases->kinds;
    struct node *trees[EDITIONS_MAX];
    if (one->example->section->kind != CONTENT_MENU || one->way != EDITION_WIZARD) {
        return false;
    }
    trees[one->edition] = one->example->node;
    if (one->edition < bases->editions->current) {
        editions_find_earlier(bases->editions, one->way, one->example, trees);
    }
    const json_t *own = strip_home(bases, one, one->own);
    const char *key = arena_printf(arena, "%s.%s", one->example->section->key, one->example->id);
    bool is = false;
    for (size_t i = 0; !is && i < kinds->n; i++) {
        if (str_equal(yaml_first(kinds->all[i].entry, "always")->text, key)) {
            struct node *tree =
                tree_append(arena, tree_make(arena, NODE_LIST), nullptr, trees[one->edition]);
            tree_merge(arena, tree, yaml_get(kinds->all[i].entry, "home"));
            is = versions_have_same_entries(
                own, strip_home(bases, one, versions_make(bases, one, one->edition, tree)));
        }
    }
    return is;
}

bool base_versions_is_changed(const struct base_versions *bases, const struct installed_copy *one)
{
    return one->own != nullptr && !versions_equal(bases, one, one->versions[one->edition]) &&
           !versions_have_same_entries(one->compared,
                                       versions_strip(bases, one, one->versions[one->edition])) &&
           !is_home_of_a_kind(bases, one);
}

/* ---- matching the station's objects to shipped examples ---- */

static const char *find_kind(const struct example *example)
{
    return content_kind_word(node_flag(example->node, "for_staff") ? CONTENT_JOT
                                                                   : example->section->kind);
}

static struct example *find_twin(const struct base_versions *bases, enum edition_way way,
                                 const struct example *example)
{
    struct example *one = bases->editions->ways[way].all;
    while (one != nullptr &&
           (one->section != example->section || !str_equal(one->id, example->id))) {
        one = one->next;
    }
    return one;
}

static bool is_superseded(const struct base_versions *bases, const struct example *example)
{
    return editions_lists(
        bases->editions, "superseded",
        arena_printf(bases->editions->arena, "%s/%s", example->section->key, example->id));
}

static const char *name_update(const struct base_versions *bases, const struct installed_copy *one)
{
    const struct example *example = one->example;
    const char *target = node_word(example->node, "target"), *ref = node_word(example->node, "ref");
    const char *scope = one->is_shared ? "shared." : "";
    struct arena *arena = bases->editions->arena;
    if (yaml_get(example->node, "card") != nullptr || is_superseded(bases, example)) {
        return UPDATE_OF_ERRANDS;
    }
    if (editions_lists(bases->editions, "together", example->section->key)) {
        return arena_printf(arena, "%s%s", scope, one->kind);
    }
    return example->section->kind == CONTENT_SERVICE && ref[0] != '\0'
               ? arena_printf(arena, "%s%s.%s", scope, target, ref)
               : arena_printf(arena, "%s%s.%s", scope, one->kind, example->id);
}

static struct installed_copy describe(const struct base_versions *bases, enum edition_way way,
                                      struct example *example, const char *id)
{
    struct installed_copy one = {.kind = find_kind(example),
                                 .id = id,
                                 .example = example,
                                 .way = way,
                                 .handling = HANDLING_ANY_HOUR};
    one.own = copy_object(bases->content, one.kind, id);
    one.is_copy = str_equal(json_word(one.own, "replaces"), example->id);
    one.is_shared =
        one.own != nullptr ? json_word(one.own, "station")[0] == '\0' : example->is_shared;
    one.update = name_update(bases, &one);
    return one;
}

static void append(struct base_versions *bases, const struct installed_copy *one)
{
    struct installed_copy *added = arena_alloc(bases->editions->arena, sizeof *added);
    *added = *one;
    json_object_set(bases->recognised,
                    arena_printf(bases->editions->arena, "%s/%s", one->kind, one->id), json_true());
    *bases->tail = added;
    bases->tail = &added->next;
}

/* Returns whether the content that all stations share was loaded from the example files or made by
 * the setup wizard. The ids are the same either way, so the objects are compared with both variants
 * and the closer one wins. */
static enum edition_way find_shared_way(const struct base_versions *bases)
{
    int lead = 0;
    for (struct example *one = bases->editions->ways[EDITION_FILES].all; one; one = one->next) {
        struct example *twin = one->is_shared && one->section->kind != CONTENT_SUBJECT
                                   ? find_twin(bases, EDITION_WIZARD, one)
                                   : nullptr;
        if (twin == nullptr || copy_object(bases->content, find_kind(one), one->id) == nullptr) {
            continue;
        }
        struct installed_copy files = describe(bases, EDITION_FILES, one, one->id);
        struct installed_copy wizard = describe(bases, EDITION_WIZARD, twin, one->id);
        bool is_current = versions_score_current(bases, &files);
        if (!versions_score_current(bases, &wizard) && !is_current) {
            versions_score_earlier(bases, &files);
            versions_score_earlier(bases, &wizard);
        }
        lead += files.scores[versions_find_closest(bases, &files, 1)] -
                wizard.scores[versions_find_closest(bases, &wizard, 1)];
    }
    return lead > 0 ? EDITION_FILES : EDITION_WIZARD;
}

/* Scores how closely the station's object matches each shipped version of it, and returns the
 * highest score. Returns INT_MAX if the object equals the current version. */
static int score_all(const struct base_versions *bases, struct installed_copy *one)
{
    if (versions_score_current(bases, one)) {
        return INT_MAX;
    }
    versions_score_earlier(bases, one);
    return one->scores[versions_find_closest(bases, one, 1)];
}

static bool may_be_fitted(const struct base_versions *bases, const struct installed_copy *unfitted,
                          enum handling handling)
{
    bool may = false;
    if (unfitted->is_shared || unfitted->example->section->kind != CONTENT_REQUEST ||
        bases->kinds.root == nullptr) {
        return false;
    }
    for (int n = 1; !may && n <= bases->editions->current; n++) {
        may = handling_changes(handling, unfitted->versions[n]);
    }
    return may && (handling != HANDLING_RELAY ||
                   handling_is_asked(&bases->kinds, unfitted->example, bases->editions->arena));
}

/* The setup wizard adapts a form's time limits to how the station handles reports, and that choice
 * is not stored. So this scores the form against the shipped versions under each possible choice,
 * keeps the best match in *one, and returns its score. */
static int score_best_handling(const struct base_versions *bases, struct installed_copy *one)
{
    const struct installed_copy unscored = *one;
    int best = score_all(bases, one);
    const struct installed_copy unfitted = *one;
    for (enum handling handling = 0; best < INT_MAX && handling < HANDLINGS; handling++) {
        struct installed_copy fitted = unscored;
        fitted.handling = handling;
        int score = may_be_fitted(bases, &unfitted, handling) ? score_all(bases, &fitted) : 0;
        if (score > best) {
            best = score;
            *one = fitted;
        }
    }
    return best;
}

static void recognise(struct base_versions *bases, struct installed_copy one)
{
    if (one.own == nullptr || editions_lists(bases->editions, "own", one.example->section->key)) {
        return;
    }
    if (copy_object(bases->recognised, one.kind, one.id) != nullptr) {
        return;
    }
    if (score_best_handling(bases, &one) == INT_MAX) {
        append(bases, &one);
        return;
    }
    int closest = versions_find_closest(bases, &one, 1);
    const json_t *whole = versions_strip(bases, &one, one.versions[closest]);
    if (one.example->section->kind == CONTENT_CALENDAR ||
        one.scores[closest] * RELATED_PART >= versions_score_value(whole, whole, false)) {
        append(bases, &one);
    }
}

static void recognise_all(struct base_versions *bases, enum edition_way shared_way)
{
    struct examples *ways = bases->editions->ways;
    for (struct example *one = ways[shared_way].all; one != nullptr; one = one->next) {
        const char *copy = one->is_shared && one->section->kind == CONTENT_REQUEST
                               ? shared_find_own(bases->content, bases->station, one->id)
                               : nullptr;
        if (copy != nullptr) {
            recognise(bases, describe(bases, shared_way, one, copy));
        }
        if (one->is_shared) {
            recognise(bases, describe(bases, shared_way, one, one->id));
        }
    }
    for (struct example *one = ways[EDITION_FILES].all; one != nullptr; one = one->next) {
        if (!one->is_shared && one->own != nullptr) {
            recognise(bases, describe(bases, EDITION_FILES, one, one->id));
        }
    }
    for (struct example *one = ways[EDITION_WIZARD].all; one != nullptr; one = one->next) {
        if (one->own != nullptr && str_starts(one->own, bases->station)) {
            recognise(bases, describe(bases, EDITION_WIZARD, one, one->own));
        }
    }
}

static void begin_installers(struct base_versions *bases)
{
    struct examples *ways = bases->editions->ways;
    installer_begin(&bases->installers[EDITION_WIZARD], &ways[EDITION_WIZARD], bases->station,
                    bases->content);
    bases->installers[EDITION_FILES] = bases->installers[EDITION_WIZARD];
    bases->installers[EDITION_FILES].examples = &ways[EDITION_FILES];
    for (struct example *one = ways[EDITION_FILES].all; one != nullptr; one = one->next) {
        if (copy_object(bases->content, find_kind(one), one->id) != nullptr) {
            one->own = one->id;
        } else {
            const struct example *twin = find_twin(bases, EDITION_WIZARD, one);
            one->own = twin != nullptr ? twin->own : nullptr;
        }
    }
}

/* ---- finding the edition of the shipped content that the station's objects come from ---- */

/* Returns the edition number under `key` in an installation record, or 0 if the record has none. */
static int read_edition(const json_t *record, const char *key)
{
    return (int)json_integer_value(json_object_get(record, key));
}

const json_t *base_versions_find_record(const struct base_versions *bases,
                                        const struct installed_copy *one)
{
    return origin_find(bases->content, one->is_shared ? "" : bases->station,
                       arena_printf(bases->editions->arena, UPDATE_RECORD "%s", one->update));
}

static void lower(int *since, int edition)
{
    *since = edition > 0 && edition < *since ? edition : *since;
}

/* Sets the edition of a programme's main object to the edition of the shipped content that the
 * programme's installation `record` names; the object cannot be older. A station's copy of a shared
 * form is skipped, because the form that it was copied from may have been older. */
static void date_programme(struct base_versions *bases, const json_t *record)
{
    const json_t *first = json_object_get(bases->content, origin_find_first(record));
    for (struct installed_copy *one = bases->all; one != nullptr; one = one->next) {
        if (one->own == first && !one->is_copy) {
            one->edition = read_edition(record, "edition");
        }
    }
}

/* Returns the oldest edition of the shipped content from which the station installed a programme
 * that uses the object. Returns 0 if no programme uses it, or if one that does has no recorded
 * edition. */
static int find_oldest_user(const struct base_versions *bases, const json_t *records,
                            const struct installed_copy *one)
{
    const char *name = arena_printf(bases->editions->arena, "%s/%s", one->kind, one->id);
    int oldest = INT_MAX;
    for (size_t i = 0; i < json_array_size(records); i++) {
        const json_t *record = json_array_get(records, i);
        if (json_place(json_object_get(record, "objects"), name) >= 0 &&
            read_edition(record, "edition") < oldest) {
            oldest = read_edition(record, "edition");
        }
    }
    return oldest < INT_MAX ? oldest : 0;
}

static bool is_made_by_wizard(const struct base_versions *bases)
{
    return read_edition(origin_find(bases->content, bases->station, ORIGIN_ALWAYS), "edition") > 0;
}

/* Gives an edition of the shipped content to the station's own objects that still have none. At a
 * station made by the setup wizard, every programme has an installation record, so an object such
 * as a service's event came with the oldest programme that uses it, unless an update has brought
 * it. */
static void date_parts(struct base_versions *bases, const json_t *records)
{
    for (struct installed_copy *one = bases->all; one != nullptr; one = one->next) {
        if (one->edition == 0 && !one->is_shared && !one->is_copy) {
            int oldest = find_oldest_user(bases, records, one);
            if (oldest > bases->since[0] && base_versions_find_record(bases, one) == nullptr) {
                one->edition = oldest;
            }
        }
    }
}

/* Dates the content by its installation records: lowers `bases->since` to the oldest edition of the
 * shipped content that they name. Returns whether any record names an edition. */
static bool date_by_records(struct base_versions *bases)
{
    json_auto_t *records = copy_list(bases->content, content_kind_word(CONTENT_ORIGIN));
    bool is_dated = false;
    for (size_t i = 0; i < json_array_size(records); i++) {
        const json_t *record = json_array_get(records, i);
        int *since = &bases->since[json_word(record, "station")[0] == '\0'];
        lower(since, read_edition(record, "since"));
        lower(since, read_edition(record, "edition"));
        date_programme(bases, record);
        is_dated = is_dated || read_edition(record, "since") + read_edition(record, "edition") > 0;
    }
    if (is_made_by_wizard(bases)) {
        date_parts(bases, records);
    }
    return is_dated;
}

/* Infers the edition of the shipped content that objects come from by their wording. If the setup
 * wizard made the station, the station's own objects are skipped: their age is recorded, so old
 * wording in them, such as a price of "free", was typed by staff. */
static void date_by_wording(struct base_versions *bases)
{
    bool is_own_dated = is_made_by_wizard(bases);
    for (const struct installed_copy *one = bases->all; one != nullptr; one = one->next) {
        if (is_own_dated && !one->is_shared) {
            continue;
        }
        int best = one->scores[versions_find_closest(bases, one, 1)],
            newest = bases->editions->current;
        while (newest > 0 &&
               (one->versions[newest] == nullptr || one->scores[newest] <= best - TEXT_SCORE)) {
            newest--;
        }
        lower(&bases->since[one->is_shared || one->is_copy], newest);
    }
}

/* Counts the station's objects that resemble a later edition of the shipped content more than
 * `edition`, although no update was recorded for them. They suggest that the content is newer than
 * `edition`. */
static int count_later(const struct base_versions *bases, int edition, bool is_only_shared)
{
    int count = 0;
    for (const struct installed_copy *one = bases->all; one != nullptr; one = one->next) {
        count += (one->is_shared || !is_only_shared) &&
                 read_edition(base_versions_find_record(bases, one), "edition") == 0 &&
                 versions_is_later(bases, one, edition);
    }
    return count;
}

/* Dates content that has no installation records. If several objects equal older editions of the
 * shipped content, and none has anything from after the oldest of those, the content is of that
 * edition: staff would hardly have undone every later change by hand. */
static void date_by_values(struct base_versions *bases)
{
    int current = bases->editions->current, edition = current, outdated = 0;
    for (const struct installed_copy *one = bases->all; one != nullptr; one = one->next) {
        int newest = current;
        while (newest > 0 && (one->versions[newest] == nullptr ||
                              !versions_equal(bases, one, one->versions[newest]))) {
            newest--;
        }
        outdated += newest > 0 && newest < current;
        lower(&edition, newest);
    }
    if (outdated >= BEYOND_CHANCE && count_later(bases, edition, false) == 0) {
        lower(&bases->since[0], edition);
        lower(&bases->since[1], edition);
    }
}

static void find_ages(struct base_versions *bases)
{
    int *own = &bases->since[0], *shared = &bases->since[1];
    *own = *shared = bases->editions->current;
    bool is_recorded = date_by_records(bases);
    int recorded = *own;
    date_by_wording(bases);
    if (!is_recorded) {
        date_by_values(bases);
    }
    /* The content that all stations share has no record of its edition until its first update. It
     * is taken to be at least as old as the station, unless several shared objects look newer,
     * which means that newer files were loaded since. */
    int station = is_recorded ? recorded : *own;
    if (station < *shared && count_later(bases, station, true) < BEYOND_CHANCE) {
        *shared = station;
    }
}

/* Returns the oldest edition of the shipped content that the object can be based on: the edition
 * that the content was installed from, or that of the object's last update if it is later. */
static int find_least(const struct base_versions *bases, const struct installed_copy *one)
{
    int taken = read_edition(base_versions_find_record(bases, one), "edition");
    int since = bases->since[one->is_shared];
    lower(&since, one->is_copy ? bases->since[1] : 0);
    return taken > since ? taken : since;
}

/* Returns whether the object is a year's holiday calendar that staff entered as an estimate, while
 * the shipped one has the official dates. The caller then offers those dates as an update. */
static bool is_own_estimate(const struct base_versions *bases, const struct installed_copy *one)
{
    return json_is_false(json_object_get(one->own, "announced")) &&
           json_is_true(json_object_get(one->versions[one->edition], "announced")) &&
           read_edition(base_versions_find_record(bases, one), "edition") <
               bases->editions->current;
}

/* ---- objects that are new to the station ---- */

static void add_new(struct base_versions *bases, struct installed_copy one)
{
    for (int way = 0; way < EDITION_WAYS; way++) {
        struct example *twin = find_twin(bases, (enum edition_way)way, one.example);
        if (twin != nullptr) {
            twin->own = one.id;
        }
    }
    one.edition = find_least(bases, &one);
    append(bases, &one);
}

/* Returns whether a shipped object that the station lacks should be offered as an update. It must
 * be newer than the station's content, since staff may have removed an older one on purpose.
 * Holiday calendars of this year and later are offered even if they are older. */
static bool is_news(struct base_versions *bases, const struct installed_copy *one)
{
    struct editions *editions = bases->editions;
    int64_t year = 0;
    if (one->example->section->kind == CONTENT_CALENDAR) {
        return read_edition(base_versions_find_record(bases, one), "edition") < editions->current &&
               str_to_int(one->id, date_of_day(editions->ways[one->way].today).year, INT32_MAX,
                          &year);
    }
    int least = find_least(bases, one);
    return least < editions->current && least < editions_find_first(editions, one->example) &&
           !editions_lists(editions, "own", one->example->section->key);
}

/* Adds the newly shipped objects that the top-level keys of `one` refer to and the station lacks.
 * Installing a programme brings those objects along, so updating it must do so too. */
static void add_targets(struct base_versions *bases, const struct installed_copy *one)
{
    struct examples *examples = &bases->editions->ways[one->way];
    for (const struct node *key = one->example->node->first; key != nullptr; key = key->next) {
        const struct reference *reference =
            key->kind == NODE_SCALAR ? installer_find_reference(examples, one->example, key)
                                     : nullptr;
        struct example *target =
            reference != nullptr ? installer_resolve(examples, reference) : nullptr;
        if (target == nullptr || target->own != nullptr || target->is_shared) {
            continue;
        }
        const char *id = one->way == EDITION_FILES
                             ? target->id
                             : arena_printf(examples->arena, "%s-%s", bases->station, target->id);
        struct installed_copy added = describe(bases, one->way, target, id);
        if (added.own == nullptr && is_news(bases, &added)) {
            add_new(bases, added);
        }
    }
}

/* Returns whether a missing page of the guide to official errands should be offered. Before edition
 * FIRST_WITH_ERRANDS few stations installed the optional pages that existed, so a missing page does
 * not count as removed by staff, unless it has an installation record. */
static bool is_new_errand(const struct base_versions *bases, const struct installed_copy *one)
{
    const char *key = arena_printf(bases->editions->arena, "pages.%s", one->example->id);
    return str_equal(one->update, UPDATE_OF_ERRANDS) && yaml_get(one->example->node, "with") &&
           find_least(bases, one) < FIRST_WITH_ERRANDS &&
           origin_find(bases->content, bases->station, key) == nullptr;
}

/* Offers as updates the newly shipped objects that the station's programmes would include if they
 * were installed today. A station that was loaded from the example files, and not made by the setup
 * wizard, is offered only the guide pages on official errands. */
static void add_brought(struct base_versions *bases, enum edition_way shared_way)
{
    const struct need *need = brought_list_missing(&bases->installers[EDITION_WIZARD]);
    for (; need != nullptr; need = need->next) {
        struct installed_copy added = describe(
            bases, EDITION_WIZARD, need->example,
            arena_printf(bases->editions->arena, "%s-%s", bases->station, need->example->id));
        added.is_offered = true;
        if (added.own == nullptr && (is_new_errand(bases, &added) ||
                                     (shared_way == EDITION_WIZARD && is_news(bases, &added)))) {
            add_new(bases, added);
        }
    }
}

/* Returns whether the object's shipped example refers to an object that an update is about to add.
 * References to missing objects are left out of comparisons, so the object may look up to date
 * although it needs that reference. */
static bool links_to_new(const struct base_versions *bases, const struct installed_copy *one)
{
    (void)installer_find_reference(&bases->editions->ways[one->way], one->example,
                                   one->example->node);
    for (const struct reference *link = one->example->references; link != nullptr;
         link = link->next) {
        const struct example *target = installer_resolve(&bases->editions->ways[one->way], link);
        if (target != nullptr && target->own != nullptr &&
            copy_object(bases->content, find_kind(target), target->own) == nullptr) {
            return true;
        }
    }
    return false;
}

static bool has_condition(const struct node *parent)
{
    const struct node *node = parent->first;
    while (node != nullptr && yaml_get(node, "with") == nullptr && !has_condition(node)) {
        node = node->next;
    }
    return node != nullptr;
}

/* Returns the object as the current release ships it for this station. The version that was built
 * for the comparison is reused, unless the objects that updates add may give it more references or
 * entries. */
static const json_t *find_shipped(const struct base_versions *bases,
                                  const struct installed_copy *one)
{
    int current = bases->editions->current;
    bool is_made = one->own != nullptr && !links_to_new(bases, one) &&
                   (one->edition == current || !has_condition(one->example->node));
    return is_made ? one->versions[current] : versions_make(bases, one, current, nullptr);
}

void base_versions_find(struct editions *editions, const char *station, const json_t *content,
                        struct base_versions *out)
{
    *out = (struct base_versions){
        .editions = editions, .station = station, .content = content, .held = json_array()};
    out->tail = &out->all;
    out->recognised = base_versions_hold(out, json_object());
    if (kinds_read(editions->arena, &out->kinds) != OK) {
        out->kinds = (struct station_kinds){};
        editions->status = ERR_PARSE;
    }
    begin_installers(out);
    enum edition_way shared_way = find_shared_way(out);
    recognise_all(out, shared_way);
    find_ages(out);
    for (struct installed_copy *one = out->all; one != nullptr; one = one->next) {
        bool is_current = versions_find_closest(out, one, 1) == editions->current;
        int least = is_current ? editions->current : find_least(out, one);
        one->edition = versions_find_closest(out, one, least > one->edition ? least : one->edition);
        if (is_own_estimate(out, one)) {
            one->edition--;
            one->versions[one->edition] = one->own;
        }
        one->base = one->versions[one->edition];
    }
    for (struct example *one = editions->ways[shared_way].all; one != nullptr; one = one->next) {
        if (one->is_shared && one->own == nullptr) {
            struct installed_copy added = describe(out, shared_way, one, one->id);
            if (added.own == nullptr && is_news(out, &added)) {
                add_new(out, added);
            }
        }
    }
    if (out->since[0] < editions->current) {
        add_brought(out, shared_way);
    }
    for (const struct installed_copy *one = out->all; one != nullptr; one = one->next) {
        if (one->edition < editions->current && !one->is_shared) {
            add_targets(out, one);
        }
    }
    for (struct installed_copy *one = out->all; one != nullptr; one = one->next) {
        one->shipped = find_shipped(out, one);
        if (one->edition < editions->current && is_superseded(out, one->example)) {
            one->base = base_versions_is_changed(out, one) ? one->base : one->own;
            one->shipped = nullptr;
        }
    }
}

void base_versions_fini(struct base_versions *bases)
{
    json_decref(bases->held);
    bases->held = nullptr;
}
