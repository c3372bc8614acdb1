#include "service/intent/answer_text.h"

#include "base/buf.h"
#include "base/scope.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/text.h"
#include "features/requests/answers.h"
#include "service/intent/compose.h"

static const char *own(const struct phrasing *as, struct text text)
{
    return text_in(text, as->lang);
}

/* Names a landmark together with its road, or a crossing by both its roads. */
static const char *landmark_words(const struct phrasing *as, const struct road *road,
                                  const struct landmark *landmark)
{
    const struct road *other = catalogue_find_road(as->catalogue, landmark->crossing);
    return text_fmt(as->arena, as->lang, other ? MSG_PLACE_CROSSING_OF : MSG_PLACE_NEAR,
                    own(as, road->name), own(as, other ? other->name : landmark->name));
}

static const char *tapped_words(const struct phrasing *as, const struct draft_place *place)
{
    const struct catalogue *catalogue = as->catalogue;
    if (place->way == PLACE_WAY_STREET) {
        const struct road *road = catalogue_find_road(catalogue, place->road);
        const struct landmark *landmark =
            road ? road_find_landmark(road, place->landmark) : nullptr;
        if (!landmark) {
            return road ? own(as, road->name) : "";
        }
        const char *parts[] = {landmark_words(as, road, landmark),
                               text_word(as->lang, "side", place->side)};
        return text_join(as->arena, as->lang, parts, parts[1] ? 2 : 1);
    }
    const struct plan_point *point = place_point(place, catalogue);
    if (point) {
        return text_fmt(as->arena, as->lang, MSG_PLACE_NEAR,
                        own(as, catalogue_find_plan(catalogue, place->station)->name),
                        answers_name_point(&(struct answer_reader){catalogue, as->lang, as->arena},
                                           place->station, point));
    }
    const struct estate *estate = catalogue_find_estate(catalogue, place->estate);
    const char *parts[4];
    size_t n = 0;
    if (estate) {
        parts[n++] = own(as, estate->name);
    }
    if (place->building) {
        parts[n++] = building_name(estate, place->building, BUILDING_USUAL, as->lang, as->arena);
    }
    if (place->unit) {
        parts[n++] =
            text_fmt(as->arena, as->lang, MSG_PLACE_UNIT_NAME, text_number(as->arena, place->unit));
    }
    if (place->room[0]) {
        parts[n++] = text_fmt(as->arena, as->lang, MSG_PLACE_ROOM_NAME, place->room);
    }
    SCOPED_BUF words = {};
    for (size_t i = 0; i < n; i++) {
        buf_printf(&words, "%s%s", i ? " " : "", parts[i]);
    }
    return arena_strdup(as->arena, words.data ? words.data : "");
}

/* Joins two texts, or returns the one that is not empty. */
static const char *join_two(const struct phrasing *as, const char *first, const char *second)
{
    if (first[0] == '\0') {
        return second;
    }
    if (second[0] == '\0') {
        return first;
    }
    return text_join(as->arena, as->lang, (const char *[]){first, second}, 2);
}

const char *place_text(const struct phrasing *as, const struct draft_place *place)
{
    return join_two(as, tapped_words(as, place), place->words);
}

static const char *chosen_words(const struct phrasing *as, const struct field *field,
                                const struct draft_answer *answer)
{
    const char *parts[DRAFT_OPTIONS_MAX];
    size_t n = 0;
    for (size_t i = 0; i < field->options_len && i < DRAFT_OPTIONS_MAX; i++) {
        const struct option *detail = draft_detail(answer, field, i);
        const char *name = own(as, field->options[i].name);
        if (answer->chosen & (UINT64_C(1) << i)) {
            parts[n++] = detail ? text_fmt(as->arena, as->lang, MSG_FORM_DETAILED, name,
                                           own(as, detail->name))
                                : name;
        }
    }
    return text_join(as->arena, as->lang, parts, n);
}

static const char *halfday_words(const struct phrasing *as, uint64_t chosen)
{
    day_number today = day_of_instant(as->now);
    const char *parts[64];
    size_t n = 0;
    for (int bit = 0; bit < 64; bit++) {
        if (!(chosen & (UINT64_C(1) << bit))) {
            continue;
        }
        instant at = instant_of_day(today + bit / 2, 0);
        parts[n++] = text_fmt(as->arena, as->lang, MSG_DAY_HALF, text_date(as->arena, as->lang, at),
                              text_get(as->lang, bit % 2 ? MSG_DAY_AFTERNOON : MSG_DAY_MORNING));
    }
    return text_join(as->arena, as->lang, parts, n);
}

const char *answer_text(const struct phrasing *as, const struct draft *draft,
                        const struct request_kind *kind, size_t index)
{
    const struct field *field = &kind->fields[index];
    const struct draft_answer *answer = &draft->answers[index];
    if (!draft_is_answered(draft, kind, index)) {
        return "";
    }
    switch (field->kind) {
    case FIELD_CHOICE:
    case FIELD_CHOICES:
        return chosen_words(as, field, answer);
    case FIELD_HALFDAYS:
        return halfday_words(as, answer->chosen);
    case FIELD_TEXT:
        return answer->note_s > 0 ? text_fmt(as->arena, as->lang, MSG_NOTE_KEPT,
                                             text_number(as->arena, answer->note_s))
                                  : answer->text;
    case FIELD_NUMBER:
        return text_number(as->arena, answer->number);
    case FIELD_DATE:
        return text_day(as->arena, as->lang, instant_of_day(answer->day, 0));
    case FIELD_PLACE:
        return join_two(as, place_text(as, &answer->place),
                        answer->note_s > 0 ? text_fmt(as->arena, as->lang, MSG_NOTE_KEPT,
                                                      text_number(as->arena, answer->note_s))
                                           : "");
    case FIELD_KIND_COUNT:
        break;
    }
    return "";
}

bool answer_text_attach(const struct phrasing *as, const struct draft *draft,
                        const struct request_kind *kind, struct intent *intent)
{
    struct draft_words words[DRAFT_ANSWERS_MAX];
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        words[i] =
            (struct draft_words){own(as, kind->fields[i].label), answer_text(as, draft, kind, i)};
    }
    return intent_show(draft, kind, words, intent);
}
