/* The keys of needs and offers (features/matching/content.h). */
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/neighbours.h"

#include <string.h>

#include "base/str.h"
#include "features/matching/content.h"

VOCABULARY(offer_time, OFFER_TIME_LIST);

static const struct rule answer_item = {.type = VALUE_NAME};
static const struct rule help_form_rules[] = {
    REF("request", REQUIRED, KIND(REQUEST)),
    LIST_OF("answers", OPTIONAL, &answer_item, 1, 20),
};
SHAPE(help_form, "a request with its answers", NULL);
static const struct rule help_form_item = {.type = VALUE_OBJECT, .shape = &help_form_shape};

static const struct rule help_rules[] = {
    ID,
    ICON(REQUIRED),
    TEXT("name", REQUIRED, TILE),
    REF("request", REQUIRED, KIND(REQUEST)),
    LIST_OF("needs", REQUIRED, &help_form_item, 1, 20),
    LIST_OF("offered", OPTIONAL, &help_form_item, 1, 20),
};
SHAPE(help, "a kind of help", NULL);

static const struct rule grid_item = {.type = VALUE_REF, .refs = KIND(GRID)};
static const struct rule time_item = {.type = VALUE_WORD, .words = WORDS(offer_time)};
static const struct rule partner_offer_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    REF("kind_of", REQUIRED, KIND(HELP)),
    FLAG("skill"),
    LIST_OF("grids", OPTIONAL, &grid_item, 1, MANY),
    LIST_OF("times", OPTIONAL, &time_item, 1, 3),
};
SHAPE(partner_offer, "an offer", NULL);
static const struct rule offer_item = {.type = VALUE_OBJECT, .shape = &partner_offer_shape};

static const struct rule estate_item = {.type = VALUE_REF, .refs = KIND(ESTATE)};
static const struct rule partner_route_rules[] = {
    REF("request", REQUIRED, KIND(REQUEST)),
    LIST_OF("estates", OPTIONAL, &estate_item, 1, MANY),
    FLAG("straight"),
    {.key = "member", .type = VALUE_ID},
    INT("answer_minutes", OPTIONAL, 5, 3 * 24 * 60),
};
SHAPE(partner_route, "a route", NULL);
static const struct rule route_item = {.type = VALUE_OBJECT, .shape = &partner_route_shape};

static void check_partner(struct checker *checker, const struct node *node)
{
    check_unique(checker, node, "offers");
}

static const struct rule partner_rules[] = {
    ID,
    ICON(REQUIRED),
    TEXT("name", REQUIRED, NAME),
    PHONE_NUMBER("phone", OPTIONAL),
    LIST_OF("offers", OPTIONAL, &offer_item, 1, 40),
    LIST_OF("routes", OPTIONAL, &route_item, 1, 40),
};
SHAPE(partner, "a partner", check_partner);

static const struct rule matching_form_rules[] = {REF("request", REQUIRED, KIND(REQUEST)),
                                                  FLAG("skill")};
SHAPE(matching_form, "a form for offers", NULL);
static const struct rule form_item = {.type = VALUE_OBJECT, .shape = &matching_form_shape};

static const struct rule matching_time_rules[] = {
    VALUE_OF("time", REQUIRED, offer_time),
    LIST_OF("answers", REQUIRED, &answer_item, 1, 20),
};
SHAPE(matching_time, "a time with its answers", NULL);
static const struct rule meant_item = {.type = VALUE_OBJECT, .shape = &matching_time_shape};

static const struct rule matching_jobs_rules[] = {
    REF("page", REQUIRED, KIND(PAGE)),
    REF("request", OPTIONAL, KIND(REQUEST)),
    INT("days", REQUIRED, 7, 90),
};
SHAPE(matching_jobs, "the jobs", NULL);

static const struct rule matching_rules[] = {
    ID,
    REF("page", REQUIRED, KIND(PAGE)),
    REF("series", OPTIONAL, KIND(SERIES)),
    INT("days", REQUIRED, 7, 730),
    LIST_OF("forms", OPTIONAL, &form_item, 1, 6),
    LIST_OF("times", OPTIONAL, &meant_item, 1, 3),
    OBJECT("jobs", OPTIONAL, &matching_jobs_shape),
};
SHAPE(matching, "the matching", NULL);

/* ---- answers ---- */

static const struct node *first_of(const struct node *map, const char *key)
{
    const struct node *list = yaml_get(map, key);
    return list != NULL && list->kind == NODE_LIST ? list->first : NULL;
}

/* What is sealed finds nothing. */
static bool can_answer(const struct node *request, const char *answer)
{
    for (const struct node *field = first_of(request, "fields"); field; field = field->next) {
        const char *id = node_word(field, "id");
        size_t len = strlen(id);
        bool is_read = str_starts(answer, id) && answer[len] == '.' &&
                       !str_equal(node_word(field, "class"), "personal") &&
                       !str_equal(node_word(field, "kind"), "text");
        for (const struct node *one = first_of(field, "options"); is_read && one; one = one->next) {
            if (str_equal(answer + len + 1, node_word(one, "id"))) {
                return true;
            }
        }
    }
    return false;
}

/* Of the request that the form names; without one, of any. */
static void check_answers(struct checker *checker, const struct node *form,
                          const struct object *const *objects, size_t len)
{
    const char *id = node_word(form, "request");
    const struct object *named = check_find(objects, len, CONTENT_REQUEST, id);
    for (const struct node *one = first_of(form, "answers"); one != NULL; one = one->next) {
        bool is_there = one->kind != NODE_SCALAR ||
                        (named != NULL && can_answer(object_node(named), one->text));
        for (size_t i = 0; id[0] == '\0' && i < len && !is_there; i++) {
            is_there = objects[i]->kind == CONTENT_REQUEST &&
                       can_answer(object_node(objects[i]), one->text);
        }
        if (!is_there) {
            check_say(checker, one->at, MSG_MATCHING_NO_ANSWER, check_quote(checker, one->text));
        }
    }
}

/* The answers that kinds of help name are among their requests'. */
static void check_helps(struct checker *checker, const struct object *const *objects, size_t len)
{
    static const char *const keys[] = {"needs", "offered", "times"};
    for (size_t i = 0; i < len && !checker->has_unread; i++) {
        bool has_forms = objects[i]->kind == CONTENT_HELP || objects[i]->kind == CONTENT_MATCHING;
        for (size_t k = 0; has_forms && k < LEN(keys); k++) {
            checker->file = objects[i]->file;
            for (const struct node *form = first_of(object_node(objects[i]), keys[k]); form != NULL;
                 form = form->next) {
                check_answers(checker, form, objects, len);
            }
        }
    }
}

/* ---- routes ---- */

static const char *name_of(struct checker *checker, const struct object *object)
{
    const struct node *name = yaml_get(object_node(object), "name");
    const char *zh = name != NULL && name->kind == NODE_SCALAR ? name->text : node_word(name, "zh");
    const char *en = checker->lang == LANG_EN ? node_word(name, "en") : "";
    return check_quote(checker, en[0] != '\0' ? en : zh);
}

static void check_route(struct checker *checker, const struct object *partner,
                        const struct node *route, const struct object *const *objects, size_t len)
{
    const struct object *kind =
        check_find(objects, len, CONTENT_REQUEST, node_word(route, "request"));
    if (kind != NULL && node_flag(object_node(kind), "confidential")) {
        checker->file = partner->file;
        check_say(checker, yaml_get(route, "request")->at, MSG_ROUTING_CONFIDENTIAL,
                  name_of(checker, kind), name_of(checker, partner));
    }
}

static void check_all(struct checker *checker, const struct object *const *objects, size_t len)
{
    check_helps(checker, objects, len);
    for (size_t i = 0; i < len; i++) {
        if (objects[i]->kind != CONTENT_PARTNER || !object_has(objects[i], "routes")) {
            continue;
        }
        for (const struct node *route = first_of(object_node(objects[i]), "routes"); route != NULL;
             route = route->next) {
            check_route(checker, objects[i], route, objects, len);
        }
    }
}

static const struct section sections[] = {
    {"helps", CONTENT_HELP, SECTION_LIST, SCOPE_STATION, &help_shape},
    {"partners", CONTENT_PARTNER, SECTION_LIST, SCOPE_STATION, &partner_shape},
    {"matching", CONTENT_MATCHING, SECTION_ONE, SCOPE_STATION, &matching_shape},
    {0},
};
const struct schema matching_schema = {.sections = sections, .check = check_all};
