#include "features/escalation/request_gist.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/building.h"
#include "core/content/catalogue/filed_option.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/emergency/alarm.h"
#include "lib/messaging/variable.h"

/* An option with at most this many characters, such as 有 (yes) or 不清楚 (not sure), is quoted
 * with its question. */
constexpr int BARE_FIRST_MAX = 2;
constexpr int BARE_LATER_MAX = 3;

struct reading {
    struct arena *arena;
    const struct request_kind *kind;
    const json_t *filing;
    bool has_public_building; /* The building is public information, so an alarm names it. */
    /* the id of the hazard option that the incident's title already names */
    const char *sight;
    bool has_danger; /* The gist's `lead` is an answer that means danger to life. */
    struct request_gist gist;
};

static struct text pair(struct arena *arena, enum msg msg, struct text first, struct text second)
{
    return (struct text){
        text_fmt(arena, LANG_ZH, msg, text_in(first, LANG_ZH), text_in(second, LANG_ZH)),
        text_fmt(arena, LANG_EN, msg, text_in(first, LANG_EN), text_in(second, LANG_EN))};
}

/* Turns a yes-or-no question and its "yes" into a statement: 有没有人困住 (is anybody trapped?)
 * with the answer 有 gives 有人困住. Returns NULL for a question of another form. */
static const char *affirm(const char *question, const char *answer)
{
    size_t bytes = 0;
    if (!str_starts(question, answer) || str_equal(question, answer)) {
        return nullptr;
    }
    const char *rest = question + strlen(answer);
    (void)utf8_next(rest, strlen(rest), &bytes);
    return str_starts(rest + bytes, answer) ? rest + bytes : nullptr;
}

/* Shortens a text to its first clause, because a voice call has room for few words. What follows
 * the comma is kept if the first clause is as bare as 有危险 (there is danger), and for a danger
 * whenever it fits. */
static const char *say_briefly(struct arena *arena, const char *text, bool is_danger)
{
    const char *comma = strstr(text, text_get(LANG_ZH, MSG_OUTBOX_COMMA));
    if (comma == nullptr || (is_danger && utf8_count(text) <= VARIABLE_NAME_MAX)) {
        return text;
    }
    const char *clause = arena_strndup(arena, text, (size_t)(comma - text));
    return utf8_count(clause) <= BARE_LATER_MAX ? text : clause;
}

static void add_option(struct reading *reading, const struct field *field, bool is_first_choice,
                       const char *id)
{
    struct arena *arena = reading->arena;
    struct request_gist *gist = &reading->gist;
    /* `id` is the answer as stored: OPTION or OPTION.DETAIL. */
    const struct option *option =
        id != nullptr ? field_find_option(field, arena_strndup(arena, id, strcspn(id, ".")))
                      : nullptr;
    if (option == nullptr || (option->urgency < 0 && text_is_empty(option->warning))) {
        return;
    }
    struct text said = filed_option_name(reading->filing, field, id, arena);
    bool is_bare = utf8_count(said.zh) <= (is_first_choice ? BARE_FIRST_MAX : BARE_LATER_MAX);
    if (is_bare) {
        const char *statement = affirm(field->label.zh, said.zh);
        said = pair(arena, MSG_OUTBOX_ANSWER, field->label, said);
        said.zh = statement != nullptr ? statement : said.zh;
    }
    bool is_first = text_is_empty(gist->answer);
    bool is_danger = option->urgency >= 0 && reading->kind->urgencies[option->urgency].is_danger;
    gist->answer = is_first ? said : pair(arena, MSG_OUTBOX_ANSWERS, gist->answer, said);
    gist->is_in_title = is_first && !is_bare && str_equal(option->id, reading->sight);
    if (is_first || (is_danger && !reading->has_danger)) {
        gist->lead = say_briefly(arena, said.zh, is_danger);
        gist->kind = is_bare ? reading->kind->name.zh : "";
        reading->has_danger = is_danger;
    }
}

static void add_place(struct reading *reading, const struct catalogue *catalogue,
                      const json_t *place)
{
    const struct estate *estate = catalogue_recall_estate(catalogue, row_text(place, "estate"));
    const struct road *road = catalogue_find_road(catalogue, row_text(place, "road"));
    const struct landmark *landmark =
        road != nullptr ? road_find_landmark(road, row_text(place, "landmark")) : nullptr;
    if (estate != nullptr) {
        reading->gist.place = estate->name;
    } else if (landmark != nullptr) {
        reading->gist.place = pair(reading->arena, MSG_OUTBOX_PLACE, road->name, landmark->name);
    }
}

static void read_place(struct reading *reading, const struct catalogue *catalogue,
                       const struct request_kind *form, const json_t *answers)
{
    for (size_t i = 0; i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        if (field->kind == FIELD_PLACE) {
            bool is_personal = field->class == FIELD_CLASS_PERSONAL;
            reading->gist.has_sealed_place = is_personal;
            reading->has_public_building =
                field->class == FIELD_CLASS_OPEN &&
                row_int(json_object_get(answers, field->id), "building") > 0;
            add_place(reading, catalogue,
                      is_personal ? nullptr : json_object_get(answers, field->id));
            return;
        }
    }
}

static void read_answers(struct reading *reading, const json_t *answers)
{
    size_t choices = 0;
    for (size_t i = 0; i < reading->kind->fields_len; i++) {
        const struct field *field = &reading->kind->fields[i];
        bool is_personal = field->class == FIELD_CLASS_PERSONAL;
        const json_t *value = is_personal ? nullptr : json_object_get(answers, field->id);
        if (field->kind == FIELD_CHOICE || field->kind == FIELD_CHOICES) {
            bool is_first = choices++ == 0;
            add_option(reading, field, is_first, json_string_value(value));
            for (size_t k = 0; k < json_array_size(value); k++) {
                add_option(reading, field, is_first, json_string_value(json_array_get(value, k)));
            }
        }
    }
}

/* Makes the summary name the danger. If no answer in the form indicates it, the alarm's own text is
 * used: that answer may be personal or gone from the content, or staff may have chosen the
 * urgency. */
static void add_danger(struct reading *reading, const struct incident *incident)
{
    struct request_gist *gist = &reading->gist;
    const struct alarm *alarm = incident->alarm;
    if (!reading->has_danger) {
        gist->answer = (struct text){alarm->what[LANG_ZH], alarm->what[LANG_EN]};
        gist->is_in_title = str_equal(gist->answer.zh, incident->title.zh);
        gist->lead = text_get(LANG_ZH, MSG_DANGER_LIFE);
        gist->kind = "";
    }
}

struct request_gist request_gist_read(struct store *store, const struct incident *incident,
                                      struct arena *arena)
{
    struct reading reading = {
        .arena = arena,
        .gist = {.answer = {"", ""}, .lead = "", .kind = "", .place = incident->place}};
    if (incident->ticket == nullptr || incident->is_confidential) {
        return reading.gist;
    }
    struct query *query = db_query(store->db,
                                   "SELECT " REQUEST_BODY
                                   " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                                   "s", incident->ticket);
    json_auto_t *body = query_next(query) ? json_loads(query_text(query, 0), 0, nullptr) : nullptr;
    query_end(query);
    reading.kind = retired_find_request(store, incident->kind, arena);
    reading.filing = body;
    reading.sight = row_text(body, "what");
    if (reading.kind != nullptr) {
        /* Reads the place by the form that was filed, even if staff have changed the request's kind
         * since. */
        const struct request_kind *form =
            retired_find_request(store, row_text(body, "request"), arena);
        const json_t *answers = json_object_get(body, "fields");
        read_place(&reading, store_catalogue_locked(store), form != nullptr ? form : reading.kind,
                   answers);
        /* For a danger, the answers are read by the form that the resident filled in, whatever kind
         * staff have given the request since. */
        reading.kind = incident->alarm != nullptr && form != nullptr ? form : reading.kind;
        read_answers(&reading, answers);
    }
    if (incident->alarm != nullptr) {
        add_danger(&reading, incident);
        /* A building rep's report has no place of its own, but its alarm names the rep's
         * building. */
        if (reading.has_public_building ||
            (row_int(body, "danger") != 0 && row_int(body, "away") == 0)) {
            reading.gist.place =
                (struct text){incident->alarm->where[LANG_ZH], incident->alarm->where[LANG_EN]};
            reading.gist.has_sealed_place = false;
        }
    }
    return reading.gist;
}

bool request_gist_tells_of_danger(struct store *store, const struct incident *incident,
                                  const struct request_kind *kind, struct arena *arena)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        for (size_t k = 0; field->class == FIELD_CLASS_PERSONAL && k < field->options_len; k++) {
            if (field->options[k].urgency >= 0 || !text_is_empty(field->options[k].warning)) {
                return true;
            }
        }
    }
    return !text_is_empty(request_gist_read(store, incident, arena).answer);
}
