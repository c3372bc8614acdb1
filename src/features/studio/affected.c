/* Describes the bookings, waiting lists and other records that publishing the draft would
 * affect. */
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/msg/timetable.h"
#include "features/booking/promise.h"
#include "features/studio/objects_private.h"

/* Counts the affected parties (groups that booked together) of one activity or room. */
struct tally {
    const struct series *series;
    int64_t news[PROMISE_NEWS_COUNT];
    int64_t waiting;     /* parties whose entry on a waiting list is cancelled */
    int64_t misinformed; /* parties that booked when the cost was different */
    int64_t turnless;    /* parties whose time slot lies after the session's new end */
    int64_t overfull;    /* sessions with more people than the new capacity */
    int64_t seats;       /* the booked seats of the session that is being counted */
    /* the name of the activity's station, if that is not the editor's station */
    const char *station;
    const char **off; /* the times of the sessions whose bookings are called off */
    size_t off_n;
};

static void count_promise(const struct promise *promise, const struct promise_fate *fate,
                          struct tally *tally)
{
    enum promise_news news = promise_find_news(promise, fate);
    bool is_waiting = promise->state == BOOKING_WAITING;
    (*(news == PROMISE_CALLED_OFF && is_waiting ? &tally->waiting : &tally->news[news]))++;
    if (fate->is_off) {
        return;
    }
    tally->turnless += fate->loses_turn;
    tally->misinformed += fate->is_repriced;
    bool had_room = tally->seats <= fate->capacity;
    tally->seats += is_waiting ? 0 : promise->seats;
    tally->overfull +=
        fate->capacity < promise->capacity && had_room && tally->seats > fate->capacity;
}

static void add_session(struct tally *tally, instant at, enum lang lang, struct arena *arena)
{
    const char *when =
        arena_printf(arena, "%s %s", text_date(arena, lang, at), text_clock(arena, at));
    if (tally->off_n == 0 || !str_equal(tally->off[tally->off_n - 1], when)) {
        tally->off[tally->off_n++] = when;
    }
}

constexpr int SENTENCES_A_TALLY = 9;

static size_t describe_tally(const struct tally *tally, enum lang lang, struct arena *arena,
                             const char **out)
{
    const struct {
        int64_t number;
        enum msg message;
    } parts[SENTENCES_A_TALLY] = {{tally->news[PROMISE_CALLED_OFF], MSG_AFFECTED_CANCELLED},
                                  {tally->waiting, MSG_AFFECTED_WAITING},
                                  {tally->news[PROMISE_MOVED], MSG_AFFECTED_MOVED},
                                  {tally->turnless, MSG_TIMETABLE_LOSES_TURN},
                                  {tally->news[PROMISE_RELOCATED], MSG_AFFECTED_RELOCATED},
                                  {tally->news[PROMISE_RESTORED], MSG_AFFECTED_RESTORED},
                                  {tally->news[PROMISE_PROMOTED], MSG_AFFECTED_PROMOTED},
                                  {tally->misinformed, MSG_AFFECTED_MISINFORMED},
                                  {tally->overfull, MSG_AFFECTED_OVERFULL}};
    size_t n = 0;
    for (size_t i = 0; i < SENTENCES_A_TALLY; i++) {
        if (parts[i].number > 0) {
            out[n++] = text_fmt(arena, lang, parts[i].message, text_in(tally->series->name, lang),
                                text_number(arena, parts[i].number));
        }
    }
    if (tally->off_n > 0) {
        const char *list = text_join(arena, lang, tally->off, tally->off_n);
        out[0] = text_fmt(
            arena, lang, MSG_AFFECTED_SESSIONS, out[0],
            tally->station != nullptr ? arena_printf(arena, "%s %s", tally->station, list) : list);
    }
    return n;
}

struct object_sentences affected_bookings(const struct studio *studio, enum lang lang,
                                          struct arena *arena)
{
    const struct promises *promises = &studio->promises;
    if (promises->n == 0) {
        return (struct object_sentences){.n = 0};
    }
    struct catalogue after =
        studio->everywhere != nullptr ? *studio->everywhere : studio->catalogue;
    catalogue_call_off(&after, promises->offs, promises->offs_n, arena);
    const struct promise_fate *fates = promise_decide(promises, &after, studio->now, arena);
    const char **all = arena_array(arena, SENTENCES_A_TALLY * promises->n, sizeof *all);
    size_t n = 0;
    struct tally tally = {.off = arena_array(arena, promises->n, sizeof *tally.off)};
    for (size_t i = 0; i < promises->n; i++) {
        const struct promise *promise = &promises->all[i];
        const struct series *series =
            timetable_find_programme(&studio->in_force, promise->programme);
        series = series != nullptr ? series : timetable_find_programme(&after, promise->programme);
        if (series == nullptr) {
            continue;
        }
        if (series != tally.series) {
            n += describe_tally(&tally, lang, arena, all + n);
            tally = (struct tally){.series = series, .off = tally.off};
            const struct station *station = catalogue_find_station(&after, series->station);
            if (station != nullptr && !str_equal(station->id, studio->station)) {
                tally.station = text_in(station->name, lang);
            }
        } else if (!str_equal(promise->session, promises->all[i - 1].session)) {
            tally.seats = 0;
        }
        count_promise(promise, &fates[i], &tally);
        if (promise_find_news(promise, &fates[i]) == PROMISE_CALLED_OFF) {
            add_session(&tally, promise->starts_at, lang, arena);
        }
    }
    n += describe_tally(&tally, lang, arena, all + n);
    return (struct object_sentences){all, n};
}

struct object_sentences objects_affected(const struct studio *studio, enum lang lang,
                                         struct arena *arena)
{
    struct object_sentences bookings = affected_bookings(studio, lang, arena);
    size_t n = bookings.n;
    for (const struct reference *one = studio->references; one != nullptr; one = one->next) {
        n++;
    }
    const char **all = arena_array(arena, n, sizeof *all);
    for (n = 0; n < bookings.n; n++) {
        all[n] = bookings.all[n];
    }
    for (const struct reference *one = studio->references; one != nullptr; one = one->next) {
        const char *sentence =
            reference_describe_dangling(one, &studio->in_force, &studio->catalogue, lang, arena);
        if (sentence != nullptr) {
            all[n++] = sentence;
        }
    }
    return (struct object_sentences){all, n};
}
