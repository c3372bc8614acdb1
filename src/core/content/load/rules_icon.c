/* Who cannot read has only the pictures: in one list each thing has its own, and a tile has that of
 * what it opens. Warnings, since content of earlier releases knew no such rule. */
#include "base/str.h"
#include "core/content/load/check.h"
#include "core/content/load/rules_shared.h"
#include "core/i18n/msg/content_checks.h"

struct all {
    const struct object *const *objects;
    size_t len;
};

static const char *icon_of(const struct node *node)
{
    return node_word(node, "icon");
}

static void warn_shared(struct checker *checker, const struct node *node, const struct node *other)
{
    check_warn(checker, yaml_get(node, "icon")->at, MSG_FILE_ICON_SHARED, node_word(other, "id"),
               icon_of(node));
}

/* ---- lists ---- */

static bool is_way_of(const struct node *way, const struct object *object)
{
    for (const struct node *series = yaml_first(way, "series"); series; series = series->next) {
        if (object->kind == CONTENT_SERIES && str_equal(series->text, object->id)) {
            return true;
        }
    }
    return object->kind == CONTENT_SERVICE && str_equal(node_word(way, "service"), object->id);
}

/* The ways of one need are the same thing, and lists show the need in their place. */
static bool is_way(const struct all *all, const struct object *object)
{
    for (size_t i = 0; i < all->len; i++) {
        const struct object *need = all->objects[i];
        const struct node *way =
            need->kind == CONTENT_SERVICE ? yaml_first(need->node, "ways") : NULL;
        for (; way != NULL; way = way->next) {
            if (is_way_of(way, object)) {
                return true;
            }
        }
    }
    return false;
}

/* Pages are reached by their tiles alone, and gifts take turns. */
static bool is_listed(const struct object *object)
{
    return icon_of(object->node)[0] != '\0' && object->kind != CONTENT_PAGE &&
           object->kind != CONTENT_GIFT && !node_flag(object->node, "for_staff");
}

static bool are_beside(const struct object *a, const struct object *b)
{
    return a->kind == b->kind &&
           (a->station[0] == '\0' || b->station[0] == '\0' || str_equal(a->station, b->station)) &&
           str_equal(node_word(a->node, "of"), node_word(b->node, "of"));
}

/* What all stations have is left as it is; else the later one is told. */
static bool goes_before(const struct object *a, const struct object *b)
{
    bool is_common = a->station[0] == '\0';
    return is_common != (b->station[0] == '\0') ? is_common : a->number < b->number;
}

static void check_listed(struct checker *checker, const struct all *all,
                         const struct object *object)
{
    for (size_t i = 0; i < all->len; i++) {
        const struct object *other = all->objects[i];
        if (are_beside(other, object) && goes_before(other, object) &&
            str_equal(icon_of(other->node), icon_of(object->node)) && is_listed(other) &&
            !is_way(all, other) && !is_way(all, object) &&
            !check_is_hidden(checker, other, object->station)) {
            warn_shared(checker, object->node, other->node);
            return;
        }
    }
}

/* ---- tiles ---- */

/* NULL: a whole list, or what has no picture. */
static const struct object *find_opened(const struct checker *checker, const struct all *all,
                                        const struct node *tile)
{
    static const struct {
        const char *target;
        enum content_kind kind;
    } opens[] = {{"services", CONTENT_CATEGORY}, {"activities", CONTENT_CATEGORY},
                 {"requests", CONTENT_CATEGORY}, {"service", CONTENT_SERVICE},
                 {"series", CONTENT_SERIES},     {"request", CONTENT_REQUEST},
                 {"page", CONTENT_PAGE},         {"queue", CONTENT_QUEUE}};
    const struct tile_target *added =
        tile_target_find(checker->features, node_word(tile, "target"));
    enum content_kind kind = added != NULL ? added->kind : CONTENT_KIND_COUNT;
    for (size_t k = 0; k < sizeof opens / sizeof opens[0]; k++) {
        kind = str_equal(opens[k].target, node_word(tile, "target")) ? opens[k].kind : kind;
    }
    for (size_t i = 0; i < all->len; i++) {
        if (all->objects[i]->kind == kind &&
            str_equal(all->objects[i]->id, node_word(tile, "ref"))) {
            return all->objects[i];
        }
    }
    return NULL;
}

static void check_tile(struct checker *checker, const struct all *all, const struct node *first,
                       const struct node *tile)
{
    const struct object *opened = find_opened(checker, all, tile);
    if (opened != NULL && !str_equal(icon_of(opened->node), icon_of(tile))) {
        check_warn(checker, yaml_get(tile, "icon")->at, MSG_FILE_ICON_OTHER, opened->id,
                   icon_of(opened->node));
    }
    for (const struct node *other = first; other != tile; other = other->next) {
        if (!node_flag(other, "hidden") && str_equal(icon_of(other), icon_of(tile))) {
            warn_shared(checker, tile, other);
            return;
        }
    }
}

void check_icons(struct checker *checker, const struct object *const *objects, size_t len)
{
    const struct all all = {objects, len};
    /* Mistakes come first, and without them every key is in its form. */
    for (size_t i = 0; i < len && checker->errors == 0; i++) {
        const struct object *object = objects[i];
        bool is_menu = object->kind == CONTENT_MENU || object->kind == CONTENT_SEASON;
        const struct node *first = is_menu ? yaml_first(object->node, "items") : NULL;
        checker->file = object->file;
        if (is_listed(object) && !object->is_in_force) {
            check_listed(checker, &all, object);
        }
        for (const struct node *tile = first; tile != NULL; tile = tile->next) {
            if (!node_flag(tile, "hidden")) {
                check_tile(checker, &all, first, tile);
            }
        }
    }
}
