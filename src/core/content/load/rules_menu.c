/* What the tables cannot say of a menu as a whole, and of seasons. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/groups.h"
#include "core/content/load/check.h"
#include "core/content/load/menu_limits.h"
#include "core/i18n/msg/content_checks.h"

static const struct node *first_tile(const struct node *menu)
{
    const struct node *items = yaml_get(menu, "items");
    return items != NULL && items->kind == NODE_LIST ? items->first : NULL;
}

static const char *name_of(struct checker *checker, const struct node *node)
{
    const struct node *name = yaml_get(node, "name");
    const char *english = checker->lang == LANG_EN ? node_word(name, "en") : "";
    const char *chinese =
        name != NULL && name->kind == NODE_SCALAR ? name->text : node_word(name, "zh");
    return check_quote(checker, english[0] != '\0' ? english : chinese);
}

/* More of a size than the home screen has room for. */
static void check_size(struct checker *checker, const struct node *menu, const char *size, int most)
{
    int n = 0;
    for (const struct node *tile = first_tile(menu); tile != NULL; tile = tile->next) {
        const char *word = node_word(tile, "size");
        if (str_equal(word[0] == '\0' ? "normal" : word, size) && ++n == most + 1) {
            check_say(checker, tile->at, MSG_CHECK_TOO_MANY,
                      text_word(checker->lang, "check_size", size),
                      text_number(checker->arena, most));
        }
    }
}

/* From today on, at every hour. */
static bool is_always_shown(const struct checker *checker, const struct node *tile)
{
    day_number from = 0;
    (void)node_day(tile, "from", &from);
    return !node_flag(tile, "hidden") && from <= checker->today &&
           yaml_get(tile, "until") == NULL && yaml_get(tile, "opens") == NULL &&
           yaml_get(tile, "closes") == NULL;
}

/* So that no date and no hour leaves visitors before an empty page. Files of the first releases may
 * have nothing but the bar, and whoever wrote one without a request has seen it so. */
static void check_what_stays(struct checker *checker, const struct node *menu)
{
    bool has_tile = false, has_lasting = false, has_help = false;
    for (const struct node *tile = first_tile(menu); tile != NULL; tile = tile->next) {
        bool is_bar = str_equal(node_word(tile, "size"), "bar");
        bool lasts = is_always_shown(checker, tile);
        has_tile = has_tile || !is_bar;
        has_lasting = has_lasting || (lasts && !is_bar);
        has_help = has_help || (lasts && str_starts(node_word(tile, "target"), "request"));
    }
    if (!has_lasting && (has_tile || checker->is_edit)) {
        check_note(checker, CONTENT_ERROR, menu->at, text_get(checker->lang, MSG_CHECK_BLANK));
    } else if (!has_help && checker->is_edit) {
        check_note(checker, CONTENT_WARNING, menu->at, text_get(checker->lang, MSG_CHECK_NO_HELP));
    }
}

static bool is_twin(const struct node *a, const struct node *b)
{
    return node_word(a, "target")[0] != '\0' && yaml_get(a, KEY_HOLDS) == NULL &&
           yaml_get(b, KEY_HOLDS) == NULL && !node_flag(a, "hidden") && !node_flag(b, "hidden") &&
           node_flag(a, "quick") == node_flag(b, "quick") &&
           str_equal(node_word(a, "target"), node_word(b, "target")) &&
           str_equal(node_word(a, "ref"), node_word(b, "ref"));
}

static void check_twins(struct checker *checker, const struct node *menu)
{
    enum { LOOKED_AT = 50 };
    int n = 0;
    for (const struct node *tile = first_tile(menu); tile != NULL && n++ < LOOKED_AT;
         tile = tile->next) {
        const struct node *before = first_tile(menu);
        while (before != tile && !is_twin(before, tile)) {
            before = before->next;
        }
        if (before != tile) {
            check_note(checker, CONTENT_WARNING, tile->at,
                       text_fmt(checker->arena, checker->lang, MSG_CHECK_TWINS,
                                name_of(checker, before), name_of(checker, tile)));
        }
    }
}

void check_menu(struct checker *checker, const struct node *node)
{
    size_t errors = checker->errors;
    check_unique(checker, node, "items");
    check_size(checker, node, "large", MENU_LARGE_MAX);
    check_size(checker, node, "normal", MENU_NORMAL_MAX);
    check_size(checker, node, "bar", MENU_BAR_MAX);
    if (checker->errors == errors) {
        check_what_stays(checker, node);
        check_twins(checker, node);
    }
}

void check_season(struct checker *checker, const struct node *node)
{
    check_dates(checker, node);
    check_menu(checker, node);
}

static bool is_for_the_same(const struct object *a, const struct object *b)
{
    return str_equal(a->station, b->station) &&
           str_equal(node_word(object_node(a), "audience"), node_word(object_node(b), "audience"));
}

static bool overlaps(const struct node *a, const struct node *b)
{
    day_number from[2], until[2];
    return node_day(a, "from", &from[0]) && node_day(a, "until", &until[0]) &&
           node_day(b, "from", &from[1]) && node_day(b, "until", &until[1]) &&
           from[0] <= until[1] && from[1] <= until[0];
}

static void check_among(struct checker *checker, const struct object *season,
                        const struct object *const *objects, size_t len)
{
    bool has_menu = checker->has_unread;
    checker->file = season->file;
    for (size_t i = 0; i < len; i++) {
        const struct object *other = objects[i];
        has_menu = has_menu || (other->kind == CONTENT_MENU && is_for_the_same(season, other));
        if (other->kind == CONTENT_SEASON && other->number < season->number &&
            is_for_the_same(season, other) && overlaps(object_node(season), object_node(other))) {
            check_say(checker, yaml_get(object_node(season), "from")->at, MSG_CHECK_SEASONS,
                      name_of(checker, object_node(other)), node_word(object_node(other), "from"),
                      node_word(object_node(other), "until"));
        }
    }
    if (!has_menu) {
        check_note(checker, CONTENT_ERROR, object_node(season)->at,
                   text_get(checker->lang, MSG_CHECK_SEASON_ALONE));
    }
}

void check_seasons(struct checker *checker, const struct object *const *objects, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        if (objects[i]->kind == CONTENT_SEASON) {
            check_among(checker, objects[i], objects, len);
        }
    }
}
