#include "service/setup/installed.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/shared.h"
#include "core/content/diff/words.h"

/* An object of these kinds that belongs to no programme is listed as a programme of its own.
 * Services are first in this array, so that the form or event that a service opens is listed with
 * the service and not separately. */
static const enum content_kind offered_kinds[] = {CONTENT_SERVICE, CONTENT_SERIES,   CONTENT_ROOM,
                                                  CONTENT_REQUEST, CONTENT_LENDABLE, CONTENT_SUPPLY,
                                                  CONTENT_QUEUE,   CONTENT_AMENITY,  CONTENT_GIFT,
                                                  CONTENT_TEAM,    CONTENT_PAGE};

struct listing {
    const struct installer *installer;
    struct arena *arena;
    struct installed_list list;
    /* The set of KIND/ID of the objects that already belong to a listed programme. */
    json_t *listed;
    /* The next two fields are indexes, so that describing a programme need not search all content
     * and all shipped examples. */
    /* A small subset of the content: the records of installed programmes, and the forms that
     * replace a shared form. */
    json_t *few;
    /* The set of the ids of the objects that were made from a shipped example. */
    json_t *examples;
};

static const char *name_example(const struct installer *installer, const struct example *example)
{
    bool is_for_staff =
        example->section->kind == CONTENT_REQUEST && example->own != nullptr &&
        copy_object(installer->content, content_kind_word(CONTENT_JOT), example->own) != nullptr;
    return arena_printf(installer->examples->arena, "%s/%s",
                        content_kind_word(is_for_staff ? CONTENT_JOT : example->section->kind),
                        example->own != nullptr ? example->own : "");
}

static void add_name(json_t *names, const char *name)
{
    if (name != nullptr && json_place(names, name) < 0) {
        json_array_append_new(names, json_string(name));
    }
}

/* Returns a JSON array with KIND/ID of the station's object for each shipped example that the list
 * `takes` names or depends on. The caller owns the array. */
static json_t *name_objects(const struct installer *installer, const struct node *takes)
{
    json_t *names = json_array();
    for (const struct need *need = installer_list_needs(installer->examples, takes);
         need != nullptr; need = need->next) {
        add_name(names, name_example(installer, need->example));
    }
    return names;
}

static struct listing begin_listing(const struct installer *installer)
{
    struct listing listing = {installer, installer->examples->arena, .listed = json_object(),
                              .few = origin_gather(installer->content), .examples = json_object()};
    const char *name;
    json_t *object;
    json_object_foreach((json_t *)installer->content, name, object)
    {
        if (json_object_get(object, "replaces") != nullptr) {
            json_object_set(listing.few, name, object);
        }
    }
    for (const struct example *one = installer->examples->all; one != nullptr; one = one->next) {
        if (one->own != nullptr) {
            json_object_set_new(listing.examples, one->own, json_true());
        }
    }
    return listing;
}

static void end_listing(struct listing *listing)
{
    json_decref(listing->listed);
    json_decref(listing->few);
    json_decref(listing->examples);
}

static struct installed_object describe_object(const struct listing *listing, const char *name)
{
    const struct installer *installer = listing->installer;
    const struct examples *examples = installer->examples;
    const struct section *section = section_of_name(&examples->sections, name);
    const json_t *json = json_object_get(installer->content, name);
    const char *id = json_word(json, "id");
    struct example *example =
        json_object_get(listing->examples, id) != nullptr ? examples->all : nullptr;
    while (example != nullptr && !(example->section == section && example->own != nullptr &&
                                   str_equal(example->own, id))) {
        example = example->next;
    }
    const struct thing thing = {.kind = arena_strndup(examples->arena, name, strcspn(name, "/"))};
    return (struct installed_object){arena_strdup(examples->arena, name), thing_kind(&thing), json,
                                     example, json_word(json, "station")[0] == '\0'};
}

/* Returns whether the named object is a form shared by all stations that this station has replaced
 * with its own version. */
static bool is_replaced(const struct listing *listing, const char *name)
{
    const struct installer *installer = listing->installer;
    const json_t *form = json_object_get(installer->content, name);
    return copy_is_of_kind(name, "request") && json_word(form, "station")[0] == '\0' &&
           shared_find_own(listing->few, installer->station, json_word(form, "id")) != nullptr;
}

/* Describes the installed programme `key`. Its objects are those in `names` (as KIND/ID) and those
 * in its stored installation record, as far as they still exist. Takes ownership of `names`. */
static struct installed describe(const struct listing *listing, const char *key, json_t *names)
{
    const struct installer *installer = listing->installer;
    struct installed row = {.key = key,
                            .programme = examples_find_programme(installer->examples, key),
                            .origin = origin_find(listing->few, installer->station, key)};
    const json_t *recorded = json_object_get(row.origin, "objects");
    for (size_t i = 0; i < json_array_size(recorded); i++) {
        add_name(names, json_string_value(json_array_get(recorded, i)));
    }
    row.objects =
        arena_array(installer->examples->arena, json_array_size(names), sizeof *row.objects);
    for (size_t i = 0; i < json_array_size(names); i++) {
        const char *name = json_string_value(json_array_get(names, i));
        if (json_object_get(installer->content, name) != nullptr && !is_replaced(listing, name)) {
            row.objects[row.objects_len++] = describe_object(listing, name);
        }
    }
    row.is_own = str_starts(key, "own.") && (row.objects_len == 0 || !row.objects[0].example);
    json_decref(names);
    return row;
}

struct installed installed_describe(const struct installer *installer,
                                    const struct programme *programme)
{
    struct listing listing = begin_listing(installer);
    struct installed row =
        describe(&listing, programme->key != nullptr ? programme->key : ORIGIN_ALWAYS,
                 name_objects(installer, programme->takes));
    end_listing(&listing);
    return row;
}

/* Returns whether the station offers the named object: it exists, and is not a shared form that the
 * station has replaced or declined. Callers use this on a programme's first object to tell whether
 * the programme is running. */
static bool is_offered(const struct listing *listing, const char *name)
{
    const struct installer *installer = listing->installer;
    const json_t *object = name != nullptr ? json_object_get(installer->content, name) : nullptr;
    return object != nullptr && !is_replaced(listing, name) &&
           !(copy_is_of_kind(name, "request") &&
             shared_is_declined(installer->content, installer->station, json_word(object, "id")));
}

static void add_row(struct listing *listing, struct installed row, bool is_stopped)
{
    row.is_stopped = is_stopped;
    for (size_t i = 0; i < row.objects_len; i++) {
        /* An object of a stopped programme that visitors still see is not marked as listed, so that
         * add_unlisted gives it an entry of its own. */
        if (!is_stopped || !is_offered(listing, row.objects[i].name)) {
            json_object_set_new(listing->listed, row.objects[i].name, json_true());
        }
    }
    listing->list.all[listing->list.len++] = row;
}

/* Lists the basic content that every station gets. This includes the shipped examples with a `with`
 * key, because they are installed automatically beside other objects and belong to no single
 * programme. */
static void add_always(struct listing *listing)
{
    const struct installer *installer = listing->installer;
    json_t *names = name_objects(installer, yaml_get(installer->examples->plan, ORIGIN_ALWAYS));
    for (const struct example *one = installer->examples->all; one != nullptr; one = one->next) {
        if (yaml_get(one->node, "with") != nullptr) {
            add_name(names, name_example(installer, one));
        }
    }
    add_row(listing, describe(listing, ORIGIN_ALWAYS, names), false);
}

static void add_programme(struct listing *listing, const struct programme *programme)
{
    const struct installer *installer = listing->installer;
    const struct example *first =
        examples_find(installer->examples, examples_first(programme->takes)->text, nullptr);
    if (is_offered(listing, name_example(installer, first))) {
        add_row(listing,
                describe(listing, programme->key, name_objects(installer, programme->takes)),
                false);
    }
}

/* Lists the programmes that have an installation record but are not listed yet: stopped ones, and
 * running ones that were not recognised from the shipped examples. */
static void add_recorded(struct listing *listing)
{
    const struct installer *installer = listing->installer;
    json_auto_t *records = copy_list(listing->few, content_kind_word(CONTENT_ORIGIN));
    for (size_t i = 0; i < json_array_size(records); i++) {
        const json_t *record = json_array_get(records, i);
        const char *key = arena_strdup(listing->arena, json_word(record, "programme"));
        bool runs = is_offered(listing, origin_find_first(record));
        if (!str_starts(key, "update.") &&
            str_equal(json_word(record, "station"), installer->station) &&
            installed_find(listing->list, key) == nullptr &&
            (runs || json_object_get(record, "stopped") != nullptr)) {
            add_row(listing, describe(listing, key, json_array()), !runs);
        }
    }
}

static void add_unlisted(struct listing *listing, const char *kind)
{
    struct arena *arena = listing->arena;
    json_auto_t *all = copy_list(listing->installer->content, kind);
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *object = json_array_get(all, i);
        const char *id = json_word(object, "id"), *name = arena_printf(arena, "%s/%s", kind, id);
        /* A form that the station has declined is listed as stopped, unless the product ships that
         * form: staff get a shipped form back by installing its programme. */
        if (json_object_get(listing->listed, name) == nullptr &&
            (is_offered(listing, name) ||
             (!is_replaced(listing, name) &&
              !examples_find(listing->installer->examples, arena_printf(arena, "requests/%s", id),
                             nullptr)))) {
            const char *action =
                arena_printf(arena, "%s/%s", json_word(object, "target"), json_word(object, "ref"));
            add_row(listing,
                    describe(listing, arena_printf(arena, "own.%s.%s", kind, id),
                             json_pack("[s, s]", name, action)),
                    !is_offered(listing, name));
        }
    }
}

struct installed_list installed_list(const struct installer *installer)
{
    const struct examples *examples = installer->examples;
    size_t most = 1 + examples->programmes_len + json_object_size(installer->content);
    struct listing listing = begin_listing(installer);
    listing.list.all = arena_array(examples->arena, most, sizeof(struct installed));
    add_always(&listing);
    for (size_t i = 0; i < examples->programmes_len; i++) {
        add_programme(&listing, &examples->programmes[i]);
    }
    add_recorded(&listing);
    for (size_t i = 0; i < sizeof offered_kinds / sizeof offered_kinds[0]; i++) {
        add_unlisted(&listing, content_kind_word(offered_kinds[i]));
    }
    end_listing(&listing);
    return listing.list;
}

const struct installed *installed_find(struct installed_list list, const char *key)
{
    for (size_t i = 0; i < list.len; i++) {
        if (str_equal(list.all[i].key, key)) {
            return &list.all[i];
        }
    }
    return nullptr;
}

bool installed_has_object(const struct installed *installed, const char *name)
{
    for (size_t i = 0; i < installed->objects_len; i++) {
        if (str_equal(installed->objects[i].name, name)) {
            return true;
        }
    }
    return false;
}

static json_t *make_name(const struct installed_object *first, const json_t *content)
{
    if (json_object_get(first->json, "name") != nullptr) {
        return json_deep_copy(json_object_get(first->json, "name"));
    }
    SCOPED_ARENA arena = {};
    const struct wording zh = {.copy = content, .lang = LANG_ZH, .arena = &arena};
    const struct wording en = {.copy = content, .lang = LANG_EN, .arena = &arena};
    const char *kind = content_kind_word(first->kind);
    return json_make_text(words_of_object(&zh, kind, first->json),
                          words_of_object(&en, kind, first->json));
}

void installed_record(const struct installed *installed, const char *station, json_t *content)
{
    if (installed->is_stopped || installed->objects_len == 0) {
        return;
    }
    json_t *names = json_array();
    for (size_t i = 0; i < installed->objects_len; i++) {
        if (i == 0 || !installed->objects[i].is_shared) {
            add_name(names, installed->objects[i].name);
        }
    }
    origin_set(content, station, installed->key, "objects", names);
    if (!str_equal(installed->key, ORIGIN_ALWAYS)) {
        origin_set(content, station, installed->key, "name",
                   make_name(&installed->objects[0], content));
    }
}
