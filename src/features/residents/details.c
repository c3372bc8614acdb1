#include "features/residents/details.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "features/residents/content.h"

#define FIELD(member, label)                                                                       \
    {                                                                                              \
#member, label, offsetof(struct person_details, member)                                    \
    }
static const struct {
    const char *word;
    enum msg label;
    size_t at;
} fields[DETAILS] = {
    FIELD(name, MSG_PEOPLE_NAME),
    FIELD(phone, MSG_PEOPLE_PHONE),
    FIELD(classes, MSG_PEOPLE_CLASSES),
    FIELD(born, MSG_PEOPLE_BORN),
    FIELD(sex, MSG_PEOPLE_SEX),
    FIELD(contact, MSG_PEOPLE_CONTACT),
    FIELD(contact_phone, MSG_PEOPLE_CONTACT_PHONE),
};

const struct person_details details_none = {"", "", "", "", "", "", "", "", ""};

const char *detail_word(enum detail detail)
{
    return fields[detail].word;
}

const char *detail_label(enum detail detail, enum lang lang)
{
    return text_get(lang, fields[detail].label);
}

const char *detail_get(const struct person_details *details, enum detail detail)
{
    return *(const char *const *)((const char *)details + fields[detail].at);
}

void detail_set(struct person_details *details, enum detail detail, const char *value)
{
    *(const char **)((char *)details + fields[detail].at) = value;
}

const char *detail_words(const struct person_details *details, enum detail detail,
                         const struct catalogue *catalogue, enum lang lang, struct arena *arena)
{
    const char *value = detail_get(details, detail);
    if (value[0] == '\0' || (detail != DETAIL_SEX && detail != DETAIL_CLASSES)) {
        return value;
    }
    if (detail == DETAIL_SEX) {
        return text_get(lang, str_equal(value, "f") ? MSG_PEOPLE_FEMALE : MSG_PEOPLE_MALE);
    }
    const char **names = (const char **)arena_array(
        arena, catalogue_len_ever(catalogue, CONTENT_HARDSHIP) + 1, sizeof *names);
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len_ever(catalogue, CONTENT_HARDSHIP); i++) {
        names[n] = text_in(catalogue_hardship_ever(catalogue, i)->name, lang);
        n += classes_have(value, catalogue_hardship_ever(catalogue, i)->id);
    }
    return text_join(arena, lang, names, n);
}

/* NULL: it is not among them. */
static const char *find_class(const char *classes, const char *id)
{
    for (const char *at = classes; *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, " ");
        if (len == strlen(id) && memcmp(at, id, len) == 0) {
            return at;
        }
        at += len;
    }
    return NULL;
}

bool classes_have(const char *classes, const char *id)
{
    return find_class(classes, id) != NULL;
}

const char *classes_with(const char *classes, const char *id, bool has, struct arena *arena)
{
    const char *at = find_class(classes, id);
    if (has == (at != NULL)) {
        return classes;
    }
    if (has) {
        return arena_printf(arena, "%s%s%s", classes, classes[0] != '\0' ? " " : "", id);
    }
    const char *behind = at + strlen(id);
    return at == classes ? behind + strspn(behind, " ")
                         : arena_printf(arena, "%.*s%s", (int)(at - classes - 1), classes, behind);
}

void details_add(struct person_details *to, const struct person_details *more, struct arena *arena)
{
    const char *classes = to->classes, *born = to->born;
    for (enum detail detail = 0; detail < DETAILS; detail++) {
        if (detail_get(more, detail)[0] != '\0') {
            detail_set(to, detail, detail_get(more, detail));
        }
    }
    for (const char *at = more->classes; *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, " ");
        classes = classes_with(classes, arena_strndup(arena, at, len), true, arena);
        at += len;
    }
    to->classes = classes;
    to->born = str_starts(born, to->born) ? born : to->born;
}

int32_t details_read_birth(const struct person_details *details)
{
    char *end = NULL;
    long year = strtol(details->born, &end, 10);
    long month = *end == '-' ? strtol(end + 1, &end, 10) : 0;
    long day = *end == '-' ? strtol(end + 1, &end, 10) : 0;
    bool is_date = year >= 1 && year <= 9999 && month >= 0 && month <= 12 && day >= 0 && day <= 31;
    return is_date ? (int32_t)(year * 10000 + month * 100 + day) : 0;
}

int details_find_age(int32_t birth, struct date today)
{
    int32_t since = today.year * 10000 + today.month * 100 + today.day - birth;
    return birth != 0 && since >= 0 ? since / 10000 : -1;
}

const char *details_describe(const struct person_details *details, instant now, enum lang lang,
                             struct arena *arena)
{
    const char *parts[2];
    size_t n = 0;
    int age = details_find_age(details_read_birth(details), date_of_day(day_of_instant(now)));
    if (details->sex[0] != '\0') {
        parts[n++] = detail_words(details, DETAIL_SEX, NULL, lang, arena);
    }
    if (age >= 0) {
        parts[n++] = text_fmt(arena, lang, MSG_RESIDENT_AGE, text_number(arena, age));
    }
    return text_join(arena, lang, parts, n);
}

static int compare_numbers(const char *a, const char *b)
{
    return strlen(a) != strlen(b) ? (strlen(a) < strlen(b) ? -1 : 1) : strcmp(a, b);
}

int details_compare_doors(const struct person_details *a, const struct person_details *b)
{
    int order = compare_numbers(a->unit, b->unit);
    return order != 0 ? order : compare_numbers(a->room, b->room);
}

bool details_share_door(const struct person_details *a, const struct person_details *b)
{
    return a->room[0] != '\0' && str_equal(a->room, b->room) && str_equal(a->unit, b->unit);
}

json_t *resident_body(const struct estate *estate, int32_t building, const char *household,
                      const struct person *was)
{
    json_t *body =
        json_pack("{ss ss si ss*}", "station", estate->station, "estate", estate->id, "building",
                  (int)building, "household", household[0] ? household : NULL);
    if (was != NULL) {
        json_object_set_new(body, "person", json_string(was->id));
        json_object_set_new(body, "version", json_integer(was->version));
    }
    return body;
}

const char *building_facts(const struct building *building, enum lang lang, struct arena *arena)
{
    const char *parts[3];
    size_t n = 0;
    if (building->floors != 0) {
        parts[n++] = text_fmt(arena, lang, MSG_PEOPLE_FLOORS, text_number(arena, building->floors));
    }
    if (building->lift != LIFT_UNKNOWN) {
        parts[n++] =
            text_get(lang, building->lift == LIFT_THERE ? MSG_PEOPLE_LIFT : MSG_PEOPLE_NO_LIFT);
    }
    if (building->households != 0) {
        parts[n++] =
            text_fmt(arena, lang, MSG_PEOPLE_HOUSEHOLDS, text_number(arena, building->households));
    }
    return text_join(arena, lang, parts, n);
}

json_t *building_body(const struct estate *estate, int32_t number, const struct building *building)
{
    return json_pack("{ss ss si si si si}", "station", estate->station, "estate", estate->id,
                     "building", (int)number, "lift", (int)building->lift, "floors",
                     (int)building->floors, "households", (int)building->households);
}
