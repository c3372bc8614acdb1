#include "core/content/diff/offer.h"

#include "base/str.h"
#include "core/i18n/text.h"

#define GROUP_LISTS "lists"

const char *const offer_groups[] = {GROUP_LISTS, "service", "series", "request", "page",
                                    "lendable",  "supply",  "queue",  NULL};

/* A list is offered where the station has something of this kind; "": always. */
static const struct {
    const char *target, *icon, *kind;
} lists[] = {
    {"activities", "calendar", "series"},
    {"services", "search", "service"},
    {"requests", "doc", "request"},
    {"rooms", "room", "room"},
    {"tickets", "ticket", ""},
    {"plan", "map", "plan"},
    {"lend", "umbrella", "lendable"},
    {"supplies", "gift", "supply"},
    {"queue", "queue", "queue"},
};

static bool has_one(const json_t *copy, const char *kind, const char *category)
{
    json_t *all = copy_list(copy, kind);
    bool has = kind[0] == '\0';
    for (size_t i = 0; i < json_array_size(all); i++) {
        has = has || category == NULL ||
              str_equal(json_word(json_array_get(all, i), "category"), category);
    }
    json_decref(all);
    return has;
}

static void add_object(json_t *offers, const json_t *object, const char *target)
{
    const char *id = json_word(object, "id");
    json_array_append_new(offers, json_pack("{s:s, s:s, s:s, s:s, s:O*, s:O*}", "id", id, "target",
                                            target, "ref", id, "icon", json_word(object, "icon"),
                                            "name", json_object_get(object, "name"), "line",
                                            json_object_get(object, "line")));
}

static void add_lists(json_t *offers, const json_t *copy)
{
    enum { LISTS = sizeof lists / sizeof lists[0] };
    json_t *categories = copy_list(copy, "category");
    for (size_t i = 0; i < LISTS; i++) {
        const char *target = lists[i].target;
        if (has_one(copy, lists[i].kind, NULL)) {
            json_t *name = json_make_text(text_word(LANG_ZH, "offer_list", target),
                                          text_word(LANG_EN, "offer_list", target));
            json_array_append_new(offers, json_pack("{s:s, s:s, s:s, s:o}", "id", target, "target",
                                                    target, "icon", lists[i].icon, "name", name));
        }
    }
    for (size_t i = 0; i < LISTS; i++) {
        for (size_t k = 0; k < json_array_size(categories); k++) {
            const json_t *category = json_array_get(categories, k);
            if (str_equal(json_word(category, "of"), lists[i].target) &&
                has_one(copy, lists[i].kind, json_word(category, "id"))) {
                add_object(offers, category, lists[i].target);
            }
        }
    }
    json_decref(categories);
}

json_t *offer_list(const json_t *copy, const char *group)
{
    json_t *offers = json_array();
    if (str_equal(group, GROUP_LISTS)) {
        add_lists(offers, copy);
        return offers;
    }
    json_t *all = copy_list(copy, group);
    const char *target = str_equal(group, "lendable") ? "lend"
                         : str_equal(group, "supply") ? "supplies"
                                                      : group;
    for (size_t i = 0; i < json_array_size(all); i++) {
        add_object(offers, json_array_get(all, i), target);
    }
    json_decref(all);
    return offers;
}

bool offer_is_of(const json_t *offer, const json_t *tile)
{
    const char *target = json_word(tile, "target");
    /* Whichever of its points it begins with, it is the plan. */
    return str_equal(json_word(offer, "target"), target) &&
           (str_equal(target, "plan") ||
            str_equal(json_word(offer, "ref"), json_word(tile, "ref")));
}

json_t *offer_find(const json_t *copy, const json_t *tile)
{
    json_t *found = NULL;
    for (size_t g = 0; found == NULL && offer_groups[g] != NULL; g++) {
        json_t *offers = offer_list(copy, offer_groups[g]);
        for (size_t i = 0; found == NULL && i < json_array_size(offers); i++) {
            json_t *offer = json_array_get(offers, i);
            found = offer_is_of(offer, tile) ? json_incref(offer) : NULL;
        }
        json_decref(offers);
    }
    return found;
}
