#include "features/care/content.h"

#include "base/str.h"
#include "core/content/catalogue/part.h"

#define CARE_WAY_WORD(name, word) word,
static const char *const way_list[] = {CARE_WAY_LIST(CARE_WAY_WORD)};
#undef CARE_WAY_WORD
static const struct words ways = {way_list, CARE_WAY_COUNT};

const char *care_way_word(enum care_way way)
{
    return way_list[way];
}

int care_way_parse(const char *word)
{
    return words_find(ways, word);
}

static void read_kind(struct reader *reader, const json_t *row, void *out)
{
    struct care_kind *kind = out;
    kind->id = read_string(reader, row, "id");
    kind->name = read_text(reader, row, "name");
    kind->way = (enum care_way)read_word(reader, row, "way", ways, CARE_BY_VISIT);
    kind->every_days = read_int(reader, row, "every_days", 1, 1, CARE_EVERY_DAYS_MAX);
    kind->until_s = read_clock(reader, row, "until");
    kind->needs_consent = read_bool(reader, row, "consent");
    kind->is_noted = read_bool(reader, row, "noted");
}

static void read_choice(struct reader *reader, const json_t *row, void *out)
{
    struct care_choice *choice = out;
    choice->id = read_string(reader, row, "id");
    choice->name = read_text(reader, row, "name");
}

static void read_note(struct reader *reader, const json_t *row, void *out)
{
    struct care_note *note = out;
    note->name = read_text(reader, row, "name");
    note->options = read_each(reader, row, "options", CARE_OPTIONS_MAX, sizeof *note->options,
                              read_choice, &note->options_len);
}

static void read_ability(struct reader *reader, const json_t *row, void *out)
{
    struct care_ability *ability = out;
    ability->id = read_string(reader, row, "id");
    ability->name = read_text(reader, row, "name");
    ability->is_carried = read_bool(reader, row, "carried");
    ability->services = read_strings(reader, row, "services", &ability->services_len);
}

static void read_care_plan(struct reader *reader, const json_t *row, void *out)
{
    struct care_plan *plan = out;
    plan->id = read_string(reader, row, "id");
    plan->station = read_string(reader, row, "station");
    plan->kinds = read_each(reader, row, "kinds", CARE_KINDS_MAX, sizeof *plan->kinds, read_kind,
                            &plan->kinds_len);
    plan->notes = read_each(reader, row, "notes", CARE_NOTES_MAX, sizeof *plan->notes, read_note,
                            &plan->notes_len);
    plan->needs = read_each(reader, row, "needs", CARE_NEEDS_MAX, sizeof *plan->needs, read_choice,
                            &plan->needs_len);
    plan->abilities = read_each(reader, row, "abilities", SIZE_MAX, sizeof *plan->abilities,
                                read_ability, &plan->abilities_len);
    plan->has_duty_calls = read_bool(reader, row, "duty_calls");
    plan->agreement = read_text(reader, row, "agreement");
    plan->erase_days = read_int(reader, row, "erase_days", 1, 1, 366);
}

const struct care_plan *catalogue_find_care(const struct catalogue *catalogue, const char *station)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_CARE); i++) {
        if (str_equal(catalogue_care_plans(catalogue)[i].station, station)) {
            return &catalogue_care_plans(catalogue)[i];
        }
    }
    return NULL;
}

const struct care_kind *care_find_kind(const struct care_plan *plan, const char *id)
{
    for (size_t i = 0; plan != NULL && i < plan->kinds_len; i++) {
        if (str_equal(plan->kinds[i].id, id)) {
            return &plan->kinds[i];
        }
    }
    return NULL;
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_CARE, sizeof(struct care_plan), read_care_plan},
    {0},
};
const struct catalogue_part care_catalogue = {.kinds = kinds};
