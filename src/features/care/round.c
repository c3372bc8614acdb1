#include "features/care/round.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "features/care/outcome.h"
#include "features/care/page.h"

/* A stop of the round, before any name is decrypted. */
struct candidate {
    struct care_case *resident;
    struct care_stop stop;
    size_t order; /* by estate, building and number */
};

struct candidates {
    struct candidate *all;
    size_t n, room;
};

static struct ledger_call begin_call(const struct ledger_asker *asker, const char *station,
                                     struct arena *arena)
{
    return (struct ledger_call){.store = asker->store,
                                .keys = asker->keys,
                                .member = asker->member,
                                .now = asker->now,
                                .lang = asker->lang,
                                .arena = arena,
                                .catalogue = store_catalogue(asker->store),
                                .station = station,
                                .is_browser = true};
}

static void add(struct ledger_call *call, struct candidates *list, struct care_case *resident,
                struct care_stop stop)
{
    if (list->n == list->room) {
        list->room = 2 * list->room + 16;
        struct candidate *larger = arena_array(call->arena, list->room, sizeof *larger);
        for (size_t i = 0; i < list->n; i++) {
            larger[i] = list->all[i];
        }
        list->all = larger;
    }
    list->all[list->n] = (struct candidate){resident, stop, list->n};
    list->n++;
}

/* Adds a stop to follow up a failed visit or a stay in hospital, and returns whether it did. That
 * stop takes the place of the visit that is due. */
static bool add_follow_up(struct ledger_call *call, struct candidates *list,
                          struct care_case *resident)
{
    unsigned asked = care_pick_follow_ups(call, resident) & ~(unsigned)CARE_CONCERN_UNKEPT;
    if (asked == 0) {
        return false;
    }
    struct care_follow_up follow_up = care_describe_follow_up(call, resident, asked);
    add(call, list, resident,
        (struct care_stop){.state = CARE_STOP_DUE,
                           .way = CARE_BY_VISIT,
                           .due_at = instant_of_day(day_of_instant(call->now), 0),
                           .what = follow_up.what,
                           .advice = follow_up.advice});
    return true;
}

static void add_stops(struct ledger_call *call, struct candidates *list, struct care_case *resident)
{
    const struct care_standing *standing = &resident->standing;
    if (standing->alert != CARE_CALM) {
        /* A resident with an alert gets only a visit, which settles whatever else is due. */
        add(call, list, resident,
            (struct care_stop){.state = CARE_STOP_ALERT, .way = CARE_BY_VISIT});
        return;
    }
    bool has_visit = add_follow_up(call, list, resident);
    for (enum care_way way = 0; way < CARE_WAY_COUNT; way++) {
        const struct care_due *due = care_due_by(standing, way);
        struct care_stop stop = {.state = CARE_STOP_DONE, .way = way};
        bool has_hour = way == CARE_BY_CURTAIN || way == CARE_BY_CALL;
        if (due == nullptr || (has_visit && !has_hour) ||
            !(care_owes(call, resident, way) ||
              (way == CARE_BY_CALL && resident->task == CARE_TASK_CALL) ||
              (way == CARE_BY_CURTAIN && standing->is_unseen))) {
            continue;
        }
        if (due->day <= day_of_instant(call->now)) {
            stop.state = has_hour ? CARE_STOP_TIMED : CARE_STOP_DUE;
            stop.due_at = has_hour ? resident->owed[way].due_at : instant_of_day(due->day, 0);
            stop.what = text_in(due->kind->name, call->lang);
            add(call, list, resident, stop);
            continue;
        }
        struct care_outcome outcome = care_find_outcome(call, resident, way);
        if (outcome.words != nullptr) {
            stop.what = outcome.words;
            stop.is_well = outcome.is_well;
            add(call, list, resident, stop);
        }
    }
}

static void add_station(struct ledger_call *call, struct candidates *list)
{
    struct care_files files = care_files_of(call->store, call->station, false, call->arena);
    bool is_on_duty = care_is_on_duty(call->catalogue, call->station, call->member->id, call->now);
    bool is_officer = care_may_be_steward(call->member, call->station);
    bool has_taken =
        db_int(
            call->store->db, 0,
            "SELECT 1 FROM care_file f JOIN care_entry e ON e.person = f.person WHERE f.station = ?1"
            " AND e.result = 'going' AND e.day >= ?3 AND e.member = ?2 LIMIT 1",
            "ssi", call->station, call->member->id, (int64_t)day_of_instant(call->now) - 1) != 0;
    const struct care_plan *plan = catalogue_find_care(call->catalogue, call->station);
    bool is_day_off = false;
    for (const struct care_kind *kind = plan->kinds; kind < plan->kinds + plan->kinds_len; kind++) {
        is_day_off = is_day_off ||
                     (kind->way == CARE_BY_CALL &&
                      care_is_day_off(call->catalogue, call->station,
                                      instant_of_day(day_of_instant(call->now), kind->until_s)));
    }
    for (const struct care_file *file = files.all; file < files.all + files.n; file++) {
        bool is_near = (str_equal(file->steward, call->member->id) ||
                        member_has_grid(call->member, file->person.grid)) &&
                       care_may(call->member, file);

        if (!is_near && !is_on_duty && !has_taken && !is_day_off) {
            continue;
        }
        struct care_case *resident = arena_alloc(call->arena, sizeof *resident);
        *resident = care_case_of(call, file);
        if (is_near || resident->is_called ||
            (resident->standing.is_unseen && care_owes(call, resident, CARE_BY_CURTAIN)) ||
            (is_on_duty && is_officer &&
             (resident->standing.alert != CARE_CALM || resident->standing.is_unseen))) {
            add_stops(call, list, resident);
        }
    }
}

/* Sorts stops by urgency. Visits stay in the order of the buildings, which is the order in which
 * the officer walks. */
static int compare(const void *first, const void *second)
{
    const struct candidate *a = first, *b = second;
    if (a->stop.state != b->stop.state) {
        return a->stop.state < b->stop.state ? -1 : 1;
    }
    if (a->stop.state == CARE_STOP_TIMED && a->stop.due_at != b->stop.due_at) {
        return a->stop.due_at < b->stop.due_at ? -1 : 1;
    }
    return (a->order > b->order) - (a->order < b->order);
}

static void offer_results(struct ledger_call *call, const struct care_case *resident,
                          struct care_stop *stop)
{
    static const enum care_result usual[] = {CARE_SEEN,   CARE_MET,       CARE_NO_ANSWER,
                                             CARE_PHONED, CARE_ELSEWHERE, CARE_UNANSWERED,
                                             CARE_AWAY,   CARE_OPEN,      CARE_SHUT};
    stop->place = care_find_shown_place(&resident->standing);
    if (stop->state == CARE_STOP_DUE && resident->standing.stay.since != 0) {
        stop->results[0] = (struct care_offered){CARE_HOSPITAL, say(call, MSG_CARE_STILL_HOSPITAL)};
        stop->results[1] = (struct care_offered){CARE_HOME, say(call, MSG_CARE_RESULT_HOME)};
        stop->results[2] = (struct care_offered){CARE_AWAY, say(call, MSG_CARE_LEFT_HOSPITAL)};
        stop->results[3] = (struct care_offered){CARE_MET, say(call, MSG_CARE_SEEN_HOSPITAL)};
        stop->results[4] = (struct care_offered){CARE_SEEN, say(call, MSG_CARE_SEEN_HOME)};
        stop->results_len = 5;
        return;
    }
    for (size_t i = 0; i < sizeof usual / sizeof usual[0]; i++) {
        enum care_result result = care_put_usual_first(&resident->standing, usual[i]);
        bool needs_absence = result == CARE_MET || result == CARE_ELSEWHERE;
        if (stop->results_len < CARE_STOP_RESULTS_MAX &&
            (!needs_absence || resident->standing.place != CARE_AT_HOME) &&
            care_result_fits(result, stop->way) &&
            care_case_may_enter(call, resident, stop->way, result)) {
            stop->results[stop->results_len++] =
                (struct care_offered){result, care_label_result(call, resident, stop->way, result)};
        }
    }
}

static struct care_stop open_stop(const struct ledger_asker *asker,
                                  const struct candidate *candidate, struct access_shown *shown,
                                  struct arena *arena)
{
    struct care_case *resident = candidate->resident;
    struct care_stop stop = candidate->stop;
    struct ledger_call call = begin_call(asker, resident->file.person.station, arena);
    if (resident->label == nullptr) {
        care_case_open(&call, resident);
        if (resident->details != nullptr) {
            access_add_shown(shown, resident->file.person.id);
        }
    }
    stop.person = resident->file.person.id;
    stop.station = resident->file.person.station;
    stop.name = resident->label;
    stop.building = resident->building;
    stop.door = resident->door;
    stop.phone = resident->details != nullptr ? resident->details->phone : "";
    struct care_case_words words = care_describe_case(&call, resident);
    if (stop.state == CARE_STOP_ALERT) {
        stop.what = words.causes;
        stop.advice = words.advice;
    } else if (stop.advice == nullptr) {
        stop.advice = "";
    }
    stop.taking = words.taking;
    stop.take = words.take;
    stop.has_knocked = resident->standing.knocked_at != 0;
    stop.family_phone = resident->details != nullptr && stop.advice[0] != '\0'
                            ? resident->details->contact_phone
                            : "";
    if (stop.state != CARE_STOP_DONE) {
        offer_results(&call, resident, &stop);
    }
    return stop;
}

struct care_round care_round_list(const struct ledger_asker *asker, size_t limit,
                                  struct access_shown *shown, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(asker->store);
    struct candidates list = {.n = 0};
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        const char *station = catalogue->stations[i].id;
        if (care_works_at(asker->member, station) &&
            catalogue_find_care(catalogue, station) != nullptr) {
            struct ledger_call call = begin_call(asker, station, arena);
            add_station(&call, &list);
        }
    }
    if (list.n > 1) {
        qsort(list.all, list.n, sizeof *list.all, compare);
    }
    struct care_round round = {.stops = arena_array(arena, limit + 1, sizeof *round.stops)};
    for (size_t i = 0; i < list.n; i++) {
        if (i < limit) {
            round.stops[round.n++] = open_stop(asker, &list.all[i], shown, arena);
        } else if (list.all[i].stop.state != CARE_STOP_DONE) {
            round.left_out++;
        }
    }
    return round;
}

static enum care_says find_says(const struct care_round_entry *entry)
{
    if (entry->place >= 0) {
        return care_find_says(entry->result, (enum care_place)entry->place);
    }
    if (entry->result == CARE_MET) {
        return care_find_says(entry->result, CARE_IS_AWAY);
    }
    return CARE_SAYS_BY_RESULT;
}

struct ledger_deed *care_round_enter(const struct ledger_asker *asker,
                                     const struct care_round_entry *entry, struct arena *arena)
{
    struct care_case resident = {.has_file = false};
    struct ledger_call call = begin_call(asker, resident.file.person.station, arena);
    if (call.catalogue == nullptr || !care_file_find(asker->store, entry->person, &resident.file)) {
        return nullptr;
    }
    resident.plan = catalogue_find_care(call.catalogue, resident.file.person.station);
    if (resident.plan == nullptr) {
        return nullptr;
    }
    care_stand(asker->store, &resident.file, asker->now, &resident.standing);
    json_t *sealed = entry->words[0] == '\0' ? nullptr
                                             : json_pack("{s{ssss}ss}", "notes", "zh", "", "en", "",
                                                         "words", entry->words);
    /* The care entry says about the resident's whereabouts what its button on the phone said, even
     * if the resident's record has changed while the entry waited to be sent. */
    struct care_report report = {.way = entry->way,
                                 .result = entry->result,
                                 .says = find_says(entry),
                                 .days_ago =
                                     day_of_instant(asker->now) - day_of_instant(entry->at)};
    bool is_news = care_result_is_contact((int)entry->result) ||
                   care_find_told_state((int)entry->result, report.says) >= 0;
    report.noted_at =
        is_news && report.says != CARE_SAYS_BY_RESULT && entry->at < asker->now ? entry->at : 0;
    return care_report_deed(&call, &resident, report, sealed, LEDGER_TO_DESK);
}
