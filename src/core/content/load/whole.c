/* What shows only when every file was read. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/load/json_tree.h"
#include "core/content/load/rules_sense.h"
#include "core/content/load/rules_shared.h"
#include "core/content/load/rules_twins.h"
#include "core/content/load/schema_group.h"
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/editor.h"
#include "lib/image/picture.h"

struct index {
    const struct object **objects; /* by kind, id, order of reading */
    size_t len;
};

static int compare_keys(enum content_kind kind, const char *id, const struct object *object)
{
    if (kind != object->kind) {
        return kind < object->kind ? -1 : 1;
    }
    return strcmp(id, object->id);
}

static int compare_objects(const void *a, const void *b)
{
    const struct object *left = *(const struct object *const *)a;
    const struct object *right = *(const struct object *const *)b;
    int order = compare_keys(left->kind, left->id, right);
    return order != 0 ? order : (left->number > right->number) - (left->number < right->number);
}

static struct index index_make(struct checker *checker)
{
    struct index index = {0};
    for (const struct object *object = checker->objects; object != NULL; object = object->next) {
        index.len++;
    }
    index.objects = arena_array(checker->arena, index.len, sizeof(const struct object *));
    size_t n = 0;
    for (const struct object *object = checker->objects; object != NULL; object = object->next) {
        index.objects[n++] = object;
    }
    qsort(index.objects, index.len, sizeof(const struct object *), compare_objects);
    return index;
}

const struct object *check_find(const struct object *const *objects, size_t len,
                                enum content_kind kind, const char *id)
{
    size_t low = 0;
    size_t high = len;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (compare_keys(kind, id, objects[middle]) > 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    bool is_found = low < len && compare_keys(kind, id, objects[low]) == 0;
    return is_found ? objects[low] : NULL;
}

static const struct object *index_find(const struct index *index, enum content_kind kind,
                                       const char *id)
{
    return check_find(index->objects, index->len, kind, id);
}

static struct place place_of_id(const struct object *object)
{
    return yaml_get(object->node, "id")->at;
}

static void error_twice(struct checker *checker, const struct object *again,
                        const struct object *first)
{
    checker->file = again->file;
    check_say(checker, place_of_id(again), MSG_FILE_ID_TWICE, again->id, first->file,
              check_number(checker, place_of_id(first).line));
}

/* Of two with one id, which lies in the copy of a file or folder: copies get longer names, and a
 * copied station has another id than its folder at first. */
static bool is_copy_of(const struct index *index, const struct object *a, const struct object *b)
{
    bool a_is_known = index_find(index, CONTENT_STATION, a->station) != NULL;
    bool b_is_known = index_find(index, CONTENT_STATION, b->station) != NULL;
    if (a->station[0] != '\0' && b->station[0] != '\0' && a_is_known != b_is_known) {
        return b_is_known;
    }
    size_t a_stem = folder_stem_len(a->file), b_stem = folder_stem_len(b->file);
    bool is_by_name =
        a_stem != b_stem && strncmp(a->file, b->file, a_stem < b_stem ? a_stem : b_stem) == 0;
    return is_by_name ? a_stem > b_stem : a->number > b->number;
}

/* A station's folder where the other is not in it, else its file. */
static const char *home_of(struct checker *checker, const struct object *object,
                           const struct object *other)
{
    const char *slash = strrchr(object->file, '/');
    return slash == NULL || object->station[0] == '\0' || str_equal(object->station, other->station)
               ? object->file
               : arena_strndup(checker->arena, object->file, (size_t)(slash - object->file) + 1);
}

struct twins {
    const struct object *copy, *original;
    const char *home; /* of the copy */
};

/* All that was said of it would be said of the original, too. */
static void say_copied(struct checker *checker, const struct twins *twins, size_t n)
{
    for (struct note **note = &checker->notes; *note != NULL;) {
        if (str_starts((*note)->note.file, twins->home)) {
            *note = (*note)->next;
        } else {
            note = &(*note)->next;
        }
    }
    checker->file = twins->copy->file;
    check_say(checker, place_of_id(twins->copy), MSG_FILE_COPIED, check_number(checker, (int64_t)n),
              twins->home, home_of(checker, twins->original, twins->copy), twins->copy->id,
              twins->copy->station);
}

/* False: files or folders were copied, and nothing more is worth saying before that is mended. */
static bool check_twins(struct checker *checker, struct twins *all, size_t len)
{
    enum { COPY_LEAST = 3, HOMES_MAX = 100 };
    bool has_copy = false;
    for (size_t i = 0, homes = 0; i < len && homes < HOMES_MAX; i++) {
        struct twins first = all[i];
        size_t n = 0;
        for (size_t k = i; first.home != NULL && k < len; k++) {
            n += all[k].home != NULL && str_equal(all[k].home, first.home);
        }
        if (n >= COPY_LEAST && !str_equal(first.copy->file, first.original->file)) {
            say_copied(checker, &first, n);
            has_copy = true;
            for (size_t k = i; k < len; k++) {
                all[k].home =
                    all[k].home != NULL && str_equal(all[k].home, first.home) ? NULL : all[k].home;
            }
        } else if (n > 0) {
            error_twice(checker, first.copy, first.original);
        }
        homes += n > 0;
    }
    return !has_copy;
}

static bool check_ids(struct checker *checker, const struct index *index)
{
    struct twins *twins = arena_array(checker->arena, index->len, sizeof *twins);
    size_t n = 0;
    for (size_t i = 0; i < index->len; i++) {
        const struct object *object = index->objects[i];
        const struct object *before = i > 0 ? index->objects[i - 1] : NULL;
        bool is_single = object->kind == CONTENT_LIMITS || object->kind == CONTENT_NAMES ||
                         object->kind == CONTENT_READINGS;
        if (before != NULL && before->kind == object->kind &&
            (is_single || strcmp(before->id, object->id) == 0)) {
            before = is_single ? before : index_find(index, object->kind, object->id);
            twins[n] = is_copy_of(index, object, before) ? (struct twins){object, before, NULL}
                                                         : (struct twins){before, object, NULL};
            twins[n].home = home_of(checker, twins[n].copy, twins[n].original);
            n++;
        }
        /* Sessions are named by either, so a room may not be called as an activity is. */
        const struct object *series =
            object->kind == CONTENT_ROOM ? index_find(index, CONTENT_SERIES, object->id) : NULL;
        if (series != NULL) {
            error_twice(checker, object, series);
        }
    }
    checker->has_unread = checker->has_unread || n > 0; /* one of them was to have another id */
    return check_twins(checker, twins, n);
}

static const struct object *find_target(const struct index *index,
                                        const struct reference *reference)
{
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        const struct object *object =
            (reference->kinds >> kind & 1U) != 0
                ? index_find(index, (enum content_kind)kind, reference->id)
                : NULL;
        if (object != NULL) {
            return object;
        }
    }
    return NULL;
}

static const char *kinds_in_words(struct checker *checker, uint64_t kinds)
{
#define WORD(name, word) word,
    static const char *const words[] = {CONTENT_KIND_LIST(WORD)};
#undef WORD
    const char *text = "";
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        if ((kinds >> kind & 1U) != 0) {
            const char *said = text_word(checker->lang, "kind", words[kind]);
            text = arena_printf(checker->arena, "%s%s%s", text,
                                text[0] == '\0' ? "" : text_get(checker->lang, MSG_CHECK_OR),
                                said != NULL ? said : words[kind]);
        }
    }
    return text;
}

/* The one that was mistyped, else those that it could name. */
static const char *list_fitting(struct checker *checker, const struct reference *reference)
{
    enum { LISTED_MAX = 30 };
    struct near near = {.typed = reference->id};
    const char *list = "";
    size_t n = 0;
    for (const struct object *object = checker->objects; object != NULL; object = object->next) {
        if ((reference->kinds >> object->kind & 1U) != 0 &&
            (object->station[0] == '\0' || object->kind == CONTENT_STATION ||
             str_equal(object->station, reference->station)) &&
            (reference->of == NULL ||
             str_equal(node_word(object_node(object), "of"), reference->of))) {
            near_offer(&near, object->id);
            if (n++ <= LISTED_MAX) {
                list =
                    check_join(checker, list, n > LISTED_MAX ? "…" : check_name(checker, object));
            }
        }
    }
    return near.word != NULL ? text_fmt(checker->arena, checker->lang, MSG_FILE_THIS, near.word)
           : n > 0           ? text_fmt(checker->arena, checker->lang, MSG_EXPECTS_WORD, list)
                             : text_get(checker->lang, MSG_FILE_NONE_YET);
}

static bool is_held_in_row(struct checker *checker, const struct content_row *row,
                           const struct session_ref *session)
{
    struct spots spots = {.arena = checker->arena};
    const struct rule rule = {.shape = section_of_name(&checker->sections, row->kind)->shape};
    json_t *json = json_loads(row->json, 0, NULL);
    const struct node *node =
        json_tree_make(&spots, (struct content_problem){.key = ""}, json, &rule, 0);
    bool is_held = session_is_held(checker, node, session);
    json_decref(json);
    free(spots.all);
    return is_held;
}

/* Whether a published notice or move names the session although today's timetable lacks it. It then
 * belongs to a timetable of other dates, and it is not these files that take its session away. */
static bool is_published_unheld(struct checker *checker, const struct session_ref *session)
{
    const struct content_source *source = checker->source;
    char id[CONTENT_ID_SIZE];
    bool is_named = false, is_held = false;
    session_id_make(session->bookable, session->day, session->start_s, id);
    const char *quoted = arena_printf(checker->arena, "\"%s\"", id);
    for (size_t i = 0; i < source->in_force_len; i++) {
        const struct content_row *row = &source->in_force[i];
        if (str_equal(row->kind, "notice") || str_equal(row->kind, "change")) {
            is_named = is_named || strstr(row->json, quoted) != NULL;
        } else if ((str_equal(row->kind, "series") || str_equal(row->kind, "room")) &&
                   str_equal(row->id, session->bookable)) {
            is_held = is_held_in_row(checker, row, session);
        }
    }
    return is_named && !is_held;
}

/* An activity that changes its weekday does not make its past notices wrong. */
static bool may_name_unheld(struct checker *checker, const struct session_ref *session)
{
    return session->day < checker->today ||
           (checker->source != NULL &&
            (checker->source->allows_any_session || is_published_unheld(checker, session)));
}

/* A figure goes on counting the postings of a wall whose programme is stopped. */
static bool is_stopped_wall(const struct checker *checker, const struct reference *reference)
{
    const char *name = arena_printf(checker->arena, "wall/%s", reference->id);
    for (const struct object *one = checker->objects; one != NULL; one = one->next) {
        if (one->kind != CONTENT_ORIGIN || !object_has(one, "stopped")) {
            continue;
        }
        for (const struct node *had = yaml_first(object_node(one), "objects"); had;
             had = had->next) {
            if (had->kind == NODE_SCALAR && str_equal(had->text, name)) {
                return true;
            }
        }
    }
    return false;
}

/* Staff who edit on a screen know an object by its name, and never see its id. */
static const char *name_target(struct checker *checker, const struct object *object, const char *id)
{
    const struct node *name =
        checker->is_edit && object != NULL ? yaml_get(object_node(object), "name") : NULL;
    if (name == NULL) {
        return id;
    }
    bool is_english = checker->lang == LANG_EN && node_word(name, "en")[0] != '\0';
    return name->kind == NODE_SCALAR ? name->text : node_word(name, is_english ? "en" : "zh");
}

static void check_reference(struct checker *checker, const struct index *index,
                            const struct reference *reference)
{
    const struct object *object = find_target(index, reference);
    const char *kinds = kinds_in_words(checker, reference->kinds);
    const char *id = check_quote(checker, name_target(checker, object, reference->id));
    bool is_elsewhere = object != NULL && object->kind != CONTENT_STATION &&
                        object->station[0] != '\0' &&
                        strcmp(object->station, reference->station) != 0;
    if ((object == NULL || is_elsewhere) && checker->has_unread) {
        return; /* it may stand in what could not be read */
    }
    if (object == NULL && checker->is_edit && reference->kinds == KIND(STATION)) {
        return; /* an edit sees only its own station */
    }
    if (object == NULL && reference->kinds == KIND(WALL) && is_stopped_wall(checker, reference)) {
        return;
    }
    if (object == NULL && checker->is_edit) {
        check_say(checker, reference->at, MSG_CHECK_GONE, kinds, id);
    } else if (object == NULL) {
        check_say(checker, reference->at, MSG_FILE_GONE, kinds, id,
                  list_fitting(checker, reference));
    } else if (is_elsewhere) {
        const struct object *station = index_find(index, CONTENT_STATION, object->station);
        check_say(checker, reference->at, MSG_CHECK_ELSEWHERE, kinds, id,
                  name_target(checker, station, object->station));
    } else if (reference->of != NULL &&
               strcmp(node_word(object_node(object), "of"), reference->of) != 0) {
        if (checker->is_edit) {
            check_say(checker, reference->at, MSG_CHECK_CATEGORY_UNFIT, id);
            return;
        }
        check_say(checker, reference->at, MSG_FILE_CATEGORY_OF, object->id, reference->of,
                  list_fitting(checker, reference));
    } else if (reference->session != NULL &&
               !session_is_held(checker, object_node(object), reference->session)) {
        enum msg msg = object->kind == CONTENT_ROOM ? MSG_CHECK_NO_SLOT : MSG_CHECK_NO_SESSION;
        const struct note *last = checker->notes;
        check_tell(checker,
                   may_name_unheld(checker, reference->session) ? CONTENT_WARNING : CONTENT_ERROR,
                   reference->at, (int)msg, id, (const char *)NULL);
        if (checker->notes != last) {
            checker->notes->is_unheld = true;
        }
    }
}

static void check_references(struct checker *checker, const struct index *index)
{
    for (const struct reference *reference = checker->references; reference != NULL;
         reference = reference->next) {
        checker->file = reference->file;
        size_t errors = checker->errors;
        check_reference(checker, index, reference);
        if (checker->is_edit && checker->errors > errors) {
            checker->notes->target = reference->id;
        }
    }
}

/* Two menus for the same people would leave one of them unseen. */
static void check_menus(struct checker *checker, const struct index *index)
{
    for (size_t i = 0; i < index->len; i++) {
        const struct object *menu = index->objects[i];
        for (size_t k = 0; menu->kind == CONTENT_MENU && k < i; k++) {
            const struct object *before = index->objects[k];
            if (before->kind == CONTENT_MENU && strcmp(before->station, menu->station) == 0 &&
                strcmp(before->id, menu->id) != 0 &&
                strcmp(node_word(object_node(before), "audience"),
                       node_word(object_node(menu), "audience")) == 0) {
                checker->file = menu->file;
                check_say(checker, object_node(menu)->at, MSG_FILE_MENU_TWICE, before->id);
                break;
            }
        }
    }
}

static bool has_menu(const struct index *index, const char *station)
{
    for (size_t i = 0; i < index->len; i++) {
        if (index->objects[i]->kind == CONTENT_MENU &&
            strcmp(index->objects[i]->station, station) == 0) {
            return true;
        }
    }
    return false;
}

static void check_stations(struct checker *checker, const struct index *index)
{
    /* What is missing may stand in a file that could not be read. */
    if (checker->has_unread) {
        return;
    }
    const char *told = "";
    bool is_any = false;
    for (size_t i = 0; i < index->len; i++) {
        const struct object *object = index->objects[i];
        checker->file = object->file;
        if (object->kind == CONTENT_STATION) {
            is_any = true;
            if (!has_menu(index, object->id)) {
                check_say(checker, object->node->at, MSG_FILE_NO_MENU, object->id);
            }
        } else if (object->station[0] != '\0' && strcmp(object->station, told) != 0 &&
                   index_find(index, CONTENT_STATION, object->station) == NULL) {
            told = object->station;
            check_say(checker, object->node->at, MSG_FILE_FOLDER_ALONE,
                      check_quote(checker, object->station));
        }
    }
    if (!is_any) {
        checker->file = checker->folder;
        check_say(checker, (struct place){1, 1}, MSG_FILE_NO_STATION);
    }
}

/* Gives each announced year the last day it speaks for, and warns of what is to come. */
static void check_calendars(struct checker *checker, const struct index *index)
{
    enum { WARN_DAYS = 60 };
    day_number known_until = 0;
    struct place at = {1, 1};
    const char *file = checker->folder;
    for (size_t i = 0; i < index->len; i++) {
        const struct object *object = index->objects[i];
        int64_t year = strtol(object->id, NULL, 10);
        if (object->kind != CONTENT_CALENDAR || year < 1970 || year > 9999) {
            continue;
        }
        checker->file = object->file;
        struct date end = {(int32_t)year, 12, 31};
        if (!node_flag(object->node, "announced")) {
            if (day_of_date(end) >= checker->today && !object->is_in_force) {
                check_warn(checker, object->node->at, MSG_FILE_UNANNOUNCED, object->id);
            }
            continue;
        }
        calendar_finish(object->json);
        if (day_of_date(end) > known_until) {
            known_until = day_of_date(end);
            at = object->is_in_force ? at : object->node->at;
            file = object->file;
        }
    }
    checker->file = file;
    if (known_until == 0 && !checker->has_unread) {
        check_warn(checker, at, MSG_FILE_NO_CALENDAR);
    } else if (known_until > 0 && known_until - checker->today < WARN_DAYS) {
        char last[DATE_TEXT_SIZE];
        date_write(known_until, last);
        check_warn(checker, at, MSG_FILE_CALENDAR_ENDS, last);
    }
}

static void check_features(struct checker *checker, const struct index *index)
{
    for (const struct mechanism *const *one = checker->features; *one != NULL; one++) {
        if ((*one)->schema != NULL && (*one)->schema->check != NULL) {
            (*one)->schema->check(checker, index->objects, index->len);
        }
    }
}

static bool is_logo(const struct checker *checker, const struct object *photo)
{
    const struct object *look = checker->objects;
    while (look != NULL &&
           (look->kind != CONTENT_LOOK || strcmp(node_word(look->node, "photo"), photo->id) != 0)) {
        look = look->next;
    }
    return look != NULL;
}

/* A photo of a logo's size only gets a warning, because an export can hold a former logo. */
static void check_picture_sizes(struct checker *checker)
{
    for (const struct object *one = checker->objects; one != NULL; one = one->next) {
        json_int_t width = json_integer_value(json_object_get(one->json, "width")),
                   height = json_integer_value(json_object_get(one->json, "height"));
        json_int_t side = width > height ? width : height;
        const struct node *name =
            side > 0 && !one->is_in_force ? yaml_get(one->node, "picture") : NULL;
        bool is_photo = name != NULL && one->kind == CONTENT_PHOTO;
        int least =
            is_photo && is_logo(checker, one) ? PICTURE_LEAST_LOGO_PX : PICTURE_LEAST_SIDE_PX;
        if (name != NULL && side < least) {
            checker->file = one->file;
            check_tell(checker,
                       is_photo && side >= PICTURE_LEAST_LOGO_PX ? CONTENT_WARNING : CONTENT_ERROR,
                       name->at, MSG_FILE_PICTURE_SMALL, name->text, check_number(checker, width),
                       check_number(checker, height), check_number(checker, least),
                       (const char *)NULL);
        }
    }
}

const struct object **check_whole(struct checker *checker, size_t *len)
{
    struct index index = index_make(checker);
    *len = index.len;
    if (!check_ids(checker, &index)) {
        return index.objects;
    }
    check_references(checker, &index);
    check_menus(checker, &index);
    check_stations(checker, &index);
    check_calendars(checker, &index);
    check_badges(checker, index.objects, index.len);
    check_plans(checker, index.objects, index.len);
    check_picture_sizes(checker);
    check_settled(checker, index.objects, index.len);
    check_features(checker, &index);
    check_changes(checker, index.objects, index.len);
    check_also_in(checker, index.objects, index.len);
    check_seasons(checker, index.objects, index.len);
    check_icons(checker, index.objects, index.len);
    check_shared_forms(checker);
    check_surprises(checker);
    check_twin_terms(checker);
    check_sense(checker);
    return index.objects;
}

/* Two editors may each have made the first one. Objects of one kind follow each other. */
static void check_singles(struct checker *checker, const struct index *index)
{
    for (size_t i = 0, first = 0; i < index->len; i++) {
        const struct object *object = index->objects[i];
        first = index->objects[first]->kind == object->kind ? first : i;
        if (object->node == NULL ||
            !section_is_single(section_of_kind(&checker->sections, object->kind))) {
            continue;
        }
        for (size_t k = first; k < index->len && index->objects[k]->kind == object->kind; k++) {
            if (k != i && str_equal(index->objects[k]->station, object->station)) {
                check_say(checker, object->node->at, MSG_OBJECTS_ONLY_ONE);
            }
        }
    }
}

void check_edited(struct checker *checker)
{
    struct index index = index_make(checker);
    check_singles(checker, &index);
    check_references(checker, &index);
    check_menus(checker, &index);
    check_settled(checker, index.objects, index.len);
    check_features(checker, &index);
    check_changes(checker, index.objects, index.len);
    check_also_in(checker, index.objects, index.len);
    check_seasons(checker, index.objects, index.len);
    check_twin_terms(checker);
    check_sense(checker);
}
