#include "features/stats/indicators/outcomes.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/store/internal.h"
#include "core/store/measure_sql.h"
#include "core/store/records/promised.h"
#include "features/matching/content.h"
#include "features/stats/indicators/measure.h"

static struct text say_in_both(enum msg msg)
{
    return (struct text){text_get(LANG_ZH, msg), text_get(LANG_EN, msg)};
}

/* ---- endings ---- */

/* Returns the id of the content's unfiltered figure for this measure. If there is none, returns an
 * id that begins with an underscore, which no id in the content can have. */
static const char *choose_id(const struct count *count, enum measure measure)
{
    for (size_t i = 0; i < catalogue_len(count->catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = &catalogue_figures(count->catalogue)[i];
        if (catalogue_is_for(figure->station, count->station) && figure->measure == measure &&
            figure->of.len == 0 && figure->share_of[0] == '\0') {
            return figure->id;
        }
    }
    return arena_printf(count->arena, "_%s", measure_word(measure));
}

const struct figure *ending_figure(const struct count *count, enum ending ending)
{
    static const struct {
        enum measure measure;
        enum msg name;
    } endings[ENDINGS] = {[ENDING_SETTLED] = {MEASURE_SETTLED, MSG_OUTCOMES_SETTLED},
                          [ENDING_REFERRED] = {MEASURE_REFERRED, MSG_OUTCOMES_REFERRED},
                          [ENDING_REFUSED] = {MEASURE_REFUSED, MSG_OUTCOMES_REFUSED}};
    struct figure *figure = arena_alloc(count->arena, sizeof *figure);
    *figure = (struct figure){.id = choose_id(count, endings[ending].measure),
                              .station = count->station,
                              .name = say_in_both(endings[ending].name),
                              .unit = say_in_both(MSG_OUTCOMES_UNIT),
                              .line = {"", ""},
                              .found_by = {"", ""},
                              .measure = endings[ending].measure,
                              .sex = "",
                              .share_of = ""};
    return figure;
}

const struct figure *ending_find_figure(const struct count *count, const char *id)
{
    for (enum ending ending = 0; ending < ENDINGS; ending++) {
        const struct figure *figure = ending_figure(count, ending);
        if (str_equal(figure->id, id)) {
            return figure;
        }
    }
    return nullptr;
}

/* ---- parties ---- */

/* clang-format off */
/* Joins, as `came`, the first on-site arrival since the request was last reopened, if the job was
 * passed on under a promise that staff would come. An event's `turn` is its op's row number times
 * 1024, so j.op * 1024 is the moment of passing on. */
#define ARRIVAL                                                                                    \
    " LEFT JOIN ticket_event came ON came.ticket = j.ticket AND came.turn = (SELECT min(w.turn)"   \
    " FROM ticket_event w WHERE w.ticket = j.ticket AND CASE WHEN w.kind = 'work'"                 \
    " THEN " PROMISED_EVENT " = 'work' AND NOT EXISTS (SELECT 1 FROM ticket_event x"               \
    "  WHERE x.ticket = j.ticket AND x.turn < j.op * 1024"                                         \
    "  AND (x.kind IN('delay', 'agree') OR x.kind = 'reopen' AND x.turn > w.turn)"                 \
    "  AND NOT EXISTS (SELECT 1 FROM ticket_event y WHERE y.ticket = j.ticket"                     \
    "   AND y.kind = 'reopen' AND y.turn > x.turn AND y.turn < j.op * 1024)) ELSE FALSE END)"
/* SQL that selects the jobs, sorted by outside party. Each party's accepted jobs come first,
 * ordered by the time until acceptance, so that the median can be read from the middle row. */
#define JOB_ROWS                                                                                   \
    "SELECT j.party, j.name, j.name_en, j.state, j.passed_at, j.accepted_at, j.finished_at,"       \
    " j.ended_at, j.due_at, j.disputes, j.reopened_at, j.rating, came.at,"                         \
    " came.turn < j.op * 1024, r.ticket, r.kind, r.grid"                                           \
    " FROM job j CROSS JOIN request r ON r.ticket = j.ticket" ARRIVAL                              \
    " WHERE r.kiosk" KIOSKS WITHIN("j.passed_at")                                                  \
    " ORDER BY j.party, j.accepted_at = 0, j.accepted_at - j.passed_at, j.op"
/* clang-format on */
enum {
    AT_PARTY,
    AT_NAME,
    AT_NAME_EN,
    AT_STATE,
    AT_PASSED,
    AT_ACCEPTED,
    AT_FINISHED,
    AT_ENDED,
    AT_DUE,
    AT_DISPUTES,
    AT_REOPENED,
    AT_RATING,
    AT_CAME,
    AT_CAME_BEFORE,
    AT_TICKET,
    AT_KIND,
    AT_GRID
};

/* Returns empty statistics for the party in this row. A partner that was removed from the content
 * gets the name that is stored with its job. */
static struct party_figures begin_party(const struct count *count, struct query *row)
{
    struct party_figures party = {.id = arena_strdup(count->arena, query_text(row, AT_PARTY))};
    const struct partner *partner = catalogue_find_partner(count->catalogue, party.id);
    if (party.id[0] == '\0') {
        party.name = say_in_both(MSG_OUTCOMES_OTHERS);
    } else if (partner != nullptr) {
        party.name = partner->name;
    } else {
        party.name = (struct text){arena_strdup(count->arena, query_text(row, AT_NAME)),
                                   arena_strdup(count->arena, query_text(row, AT_NAME_EN))};
    }
    return party;
}

/* Adds one job to the party's on-time rate. A job that was finished in time counts only once it is
 * confirmed. If staff had already come as promised before passing the job on, the party had no due
 * time to keep. */
static void add_timeliness(struct party_figures *party, struct query *row, bool is_confirmed,
                           instant now)
{
    instant due_at = query_int(row, AT_DUE);
    instant finished_at = query_int(row, AT_FINISHED), ended_at = query_int(row, AT_ENDED);
    instant held_until = now;
    if (finished_at != 0) {
        held_until = finished_at;
    } else if (ended_at != 0) {
        held_until = ended_at;
    }
    instant came_at = query_int(row, AT_CAME);
    held_until = came_at != 0 && came_at < held_until ? came_at : held_until;
    if (query_int(row, AT_PASSED) > due_at || query_int(row, AT_CAME_BEFORE) != 0) {
        return;
    }
    party->due += is_confirmed || held_until > due_at;
    party->on_time += is_confirmed && held_until <= due_at && query_int(row, AT_REOPENED) == 0;
}

static void add_job(struct party_figures *party, struct query *row, instant now)
{
    bool is_confirmed = str_equal(query_text(row, AT_STATE), "confirmed");
    bool is_undone = query_int(row, AT_REOPENED) != 0;
    party->jobs++;
    party->declined += str_equal(query_text(row, AT_STATE), "declined");
    party->done += is_confirmed && !is_undone;
    party->reopened += is_undone || query_int(row, AT_DISPUTES) > 0;
    party->rated += query_int(row, AT_RATING) > 0;
    party->stars += query_int(row, AT_RATING);
    add_timeliness(party, row, is_confirmed, now);
}

static int64_t measure_wait(struct query *row)
{
    int64_t wait = query_int(row, AT_ACCEPTED) - query_int(row, AT_PASSED);
    return wait > 0 ? wait : 0; /* The wait can be negative if the clock was set back. */
}

const struct counted_job *parties_list_jobs(const struct count *count, struct months months)
{
    struct arena *arena = count->arena;
    const struct counted_job *list = nullptr;
    struct query *row =
        db_query(count->store->db, JOB_ROWS, "sii", count->station, instant_of_day(months.first, 0),
                 instant_of_day(months.last + 1, 0));
    while (query_next(row)) {
        struct counted_job *job = arena_alloc(arena, sizeof *job);
        *job = (struct counted_job){
            .party = begin_party(count, row),
            .request = {.day = day_of_instant(query_int(row, AT_PASSED)),
                        .ref = arena_strdup(arena, query_text(row, AT_TICKET)),
                        .subject = arena_strdup(arena, query_text(row, AT_KIND)),
                        .grid = arena_strdup(arena, query_text(row, AT_GRID)),
                        .estate = "",
                        .words = "",
                        .household = ""},
            .next = list};
        add_job(&job->party, row, count->now);
        job->party.accepted = query_int(row, AT_ACCEPTED) != 0;
        job->party.accept_s = measure_wait(row);
        list = job;
    }
    return list;
}

static int compare_parties(const void *left, const void *right)
{
    const struct party_figures *a = left, *b = right;
    if ((a->id[0] == '\0') != (b->id[0] == '\0')) {
        return a->id[0] == '\0' ? 1 : -1;
    }
    if (a->jobs != b->jobs) {
        return a->jobs > b->jobs ? -1 : 1;
    }
    return strcmp(a->id, b->id);
}

struct parties parties_count(const struct count *count, struct months months)
{
    struct db *db = count->store->db;
    instant from = instant_of_day(months.first, 0), until = instant_of_day(months.last + 1, 0);
    struct buf all = {}, waits = {};
    struct party_figures party = {};
    struct query *row = db_query(db, JOB_ROWS, "sii", count->station, from, until);
    while (query_next(row)) {
        if (party.id == nullptr || !str_equal(party.id, query_text(row, AT_PARTY))) {
            party = begin_party(count, row);
            buf_append(&all, &party, sizeof party);
            buf_clear(&waits);
        }
        add_job(&party, row, count->now);
        if (query_int(row, AT_ACCEPTED) != 0) {
            int64_t wait = measure_wait(row);
            buf_append(&waits, &wait, sizeof wait);
            const int64_t *sorted = (const void *)waits.data;
            party.accepted++;
            party.accept_s = (sorted[(party.accepted - 1) / 2] + sorted[party.accepted / 2]) / 2;
        }
        memcpy(all.data + all.len - sizeof party, &party, sizeof party);
    }
    struct parties parties = {arena_alloc(count->arena, all.len + sizeof party),
                              all.len / sizeof party};
    if (all.len > 0) {
        memcpy(parties.all, all.data, all.len);
    }
    buf_fini(&waits);
    buf_fini(&all);
    qsort(parties.all, parties.n, sizeof *parties.all, compare_parties);
    return parties;
}

enum msg party_column_name(enum party_column column)
{
    static const enum msg names[PARTY_COLUMNS] = {
        [PARTY_JOBS] = MSG_OUTCOMES_JOBS,       [PARTY_DECLINED] = MSG_OUTCOMES_DECLINED,
        [PARTY_MINUTES] = MSG_OUTCOMES_MINUTES, [PARTY_DONE] = MSG_OUTCOMES_DONE,
        [PARTY_ON_TIME] = MSG_OUTCOMES_ON_TIME, [PARTY_REOPENED] = MSG_OUTCOMES_REOPENED,
        [PARTY_RATED] = MSG_OUTCOMES_RATED,     [PARTY_RATING] = MSG_OUTCOMES_RATING};
    return names[column];
}

static const char *say_rate(const struct party_figures *party, struct arena *arena)
{
    const struct figure share = {.measure = MEASURE_SETTLED_IN_TIME, .share_of = OUTCOMES_WORD};
    struct amount rate =
        amount_divide(&share, (struct amount){.is_known = true, .n = party->on_time},
                      (struct amount){.is_known = true, .n = party->due});
    return rate.is_known ? amount_number(&share, rate, arena) : nullptr;
}

static const char *say_rating(const struct party_figures *party, struct arena *arena)
{
    if (party->rated == 0) {
        return nullptr;
    }
    int64_t tenths = (20 * party->stars + party->rated) / (2 * party->rated);
    return arena_printf(arena, "%" PRId64 ".%d", tenths / 10, (int)(tenths % 10));
}

const char *party_number(const struct party_figures *party, enum party_column column,
                         struct arena *arena)
{
    const int64_t numbers[PARTY_COLUMNS] = {[PARTY_JOBS] = party->jobs,
                                            [PARTY_DECLINED] = party->declined,
                                            [PARTY_MINUTES] =
                                                (party->accept_s + MINUTE_S / 2) / MINUTE_S,
                                            [PARTY_DONE] = party->done,
                                            [PARTY_REOPENED] = party->reopened,
                                            [PARTY_RATED] = party->rated};
    if (column == PARTY_ON_TIME) {
        return say_rate(party, arena);
    }
    if (column == PARTY_RATING) {
        return say_rating(party, arena);
    }
    if (column == PARTY_MINUTES && party->accepted == 0) {
        return nullptr;
    }
    return text_number(arena, numbers[column]);
}
