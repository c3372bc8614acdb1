#include "kiosk/screens/browse/results.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/content/catalogue/namesakes.h"
#include "core/content/catalogue/services.h"
#include "kiosk/screens/browse/found.h"
#include "service/search/related.h"
#include "service/search/transcript.h"

/* The share of its score that is left to an activity without free places, and to an item that
 * leads to the same form, page or dates as a better one. */
static const float closed_share = 0.7F, repeated_share = 0.6F;
/* One way to a service is listed by itself only if it fits clearly better than the service. */
static const float way_lead = 1.1F;

/* Whether a visitor could do nothing but read: the next session, if any, takes nobody. */
static bool is_closed(const struct app *app, struct arena *arena, const struct search_hit *hit)
{
    if (hit->kind != CONTENT_SERIES) {
        return false;
    }
    struct agenda_source source = app_agenda_source(app);
    struct agenda next = agenda_next(&source, hit->id, 1, arena);
    if (next.n == 0) {
        return true;
    }
    enum session_mark mark = next.items[0].mark;
    return mark == SESSION_FULL || mark == SESSION_CLOSED || mark == SESSION_WITHDRAWN;
}

static bool is_covered(const struct app *app, const struct search_hit *hit,
                       const struct search_hit *hits, size_t n)
{
    bool is_series = hit->kind == CONTENT_SERIES;
    const struct service *need = is_series || hit->kind == CONTENT_SERVICE
                                     ? catalogue_find_need(app->setup.catalogue, hit->id, is_series)
                                     : nullptr;
    for (size_t i = 0; need != nullptr && i < n; i++) {
        if (hits[i].kind == CONTENT_SERVICE && str_equal(hits[i].id, need->id)) {
            return hit->score < way_lead * hits[i].score;
        }
    }
    return false;
}

static bool leads_to(const struct app *app, const struct search_hit *from,
                     const struct search_hit *to)
{
    const struct service *service = from->kind == CONTENT_SERVICE
                                        ? catalogue_find_service(app->setup.catalogue, from->id)
                                        : nullptr;
    const struct request_kind *form =
        service != nullptr ? services_find_form(app->setup.catalogue, service, app->setup.station)
                           : nullptr;
    return service != nullptr &&
           str_equal(form != nullptr ? form->id : service->action_ref, to->id) &&
           ((service->action == SERVICE_ACTION_REQUEST && to->kind == CONTENT_REQUEST) ||
            (service->action == SERVICE_ACTION_SERIES && to->kind == CONTENT_SERIES) ||
            (service->action == SERVICE_ACTION_PAGE && to->kind == CONTENT_PAGE));
}

/* A service that shares a general form with other services says more than that form. */
static bool is_repeated(const struct app *app, const struct search_hit *hit)
{
    const struct finder *finder = &app->visit.finder;
    for (size_t i = 0; i < finder->n; i++) {
        if (leads_to(app, &finder->hits[i], hit)) {
            return true;
        }
    }
    return false;
}

/* Two results are the same to a visitor if they have one name, or if one is a service and the other
 * its own form, page or dates. */
static bool is_listed(const struct app *app, const struct search_hit *hit, const char *name)
{
    const struct finder *finder = &app->visit.finder;
    for (size_t i = 0; i < finder->n; i++) {
        const struct search_hit *other = &finder->hits[i];
        if ((name[0] != '\0' && str_equal(name, found_name(app, other)) &&
             !namesakes_differ(app->setup.catalogue, hit->kind, hit->id, other->kind, other->id)) ||
            namesakes_are_one(app->setup.catalogue, app->setup.station,
                              (struct group_member){hit->kind, hit->id},
                              (struct group_member){other->kind, other->id})) {
            return true;
        }
    }
    return false;
}

/* Puts a hit behind those that score as well. The list has room for it. */
static void insert(struct finder *finder, struct search_hit hit)
{
    size_t at = finder->n++;
    for (; at > 0 && finder->hits[at - 1].score < hit.score; at--) {
        finder->hits[at] = finder->hits[at - 1];
    }
    finder->hits[at] = hit;
}

static void ask(struct app *app, const char *text, bool is_heard)
{
    struct finder *finder = &app->visit.finder;
    struct arena arena = {};
    size_t n;
    struct search_question question = {app->setup.catalogue, app->setup.station, finder->lang, text,
                                       app->setup.now};
    const struct search_hit *hits =
        (is_heard ? search_ask_heard : search_ask)(app->setup.search, &question, &arena, &n);
    for (size_t i = 0; i < n; i++) {
        struct search_hit hit = hits[i];
        const char *name = found_name(app, &hit);
        if (!found_is_offered(app, &hit) || is_covered(app, &hit, hits, n) ||
            is_listed(app, &hit, name)) {
            continue;
        }
        if (finder->n == FINDER_HITS_MAX) {
            finder->more++;
            continue;
        }
        hit.score *= is_closed(app, &arena, &hit) ? closed_share : 1;
        hit.score *= is_repeated(app, &hit) ? repeated_share : 1;
        insert(finder, hit);
    }
    finder->state = finder->n > 0 && !hits[0].is_only_related ? FINDER_FOUND : FINDER_NOTHING;
    if (finder->state == FINDER_NOTHING) {
        finder->n = related_count(finder->hits, finder->n);
        finder->more = 0;
    }
    arena_wipe(&arena);
    arena_fini(&arena);
}

/* Writes the typed text, followed by the pinyin that is not yet converted to characters. */
static void whole(const struct app *app, char out[FINDER_ASKED_SIZE])
{
    memset(out, 0, FINDER_ASKED_SIZE);
    (void)snprintf(out, FINDER_ASKED_SIZE, "%s%s", app->visit.finder.typed, typing_composed(app));
}

void finder_refresh(struct app *app)
{
    struct finder *finder = &app->visit.finder;
    whole(app, finder->asked);
    finder->lang = app->visit.lang;
    finder->n = finder->more = 0;
    finder->state = FINDER_EMPTY;
    finder->crisis = CRISIS_NONE;
    app->is_stale = true;
    if (finder->asked[strspn(finder->asked, " ")] == '\0') {
        missed_end_search(app);
        finder->is_private = false;
        return;
    }
    finder->crisis = crisis_find(finder->asked);
    if (finder->crisis != CRISIS_NONE) {
        missed_note_crisis(app);
    }
    finder->state = FINDER_NOTHING;
    if (app->setup.search != nullptr && app->setup.catalogue != nullptr) {
        ask(app, finder->asked, false);
    }
}

void finder_follow(struct app *app, [[maybe_unused]] struct effects *effects)
{
    struct finder *finder = &app->visit.finder;
    char now[FINDER_ASKED_SIZE];
    whole(app, now);
    /* What the visitor deletes was searched for all the same, and its beginning was not. */
    bool is_new_text = !str_starts(finder->asked, now);
    if (!str_equal(now, finder->asked) || finder->lang != app->visit.lang) {
        /* A wrong candidate for the pinyin must not take the help away. */
        bool is_converted = is_new_text && !str_starts(now, finder->asked);
        enum crisis before = is_converted ? finder->crisis : CRISIS_NONE;
        finder_refresh(app);
        finder->crisis = finder->crisis != CRISIS_NONE ? finder->crisis : before;
        /* The help is on the first page. */
        if (finder->crisis != CRISIS_NONE) {
            app_location_mutable(app)->page = 0;
        }
    }
    if (is_new_text) {
        missed_note_text(app);
    }
    wipe_memory(now, sizeof now);
}

void finder_set(struct app *app, const char *text)
{
    wipe_memory(app->visit.finder.typed, sizeof app->visit.finder.typed);
    app->visit.finder.is_private = false;
    (void)str_copy(app->visit.finder.typed, sizeof app->visit.finder.typed, text);
    finder_refresh(app);
    missed_note_text(app);
}

/* Every result is read aloud, so those far behind the best are left out. Beside the help for a
 * crisis only the best stays, in case her words were harmless. */
static void keep_best(struct finder *finder)
{
    static const float share_least = 0.4F;
    while (finder->n > 1 &&
           (finder->crisis != CRISIS_NONE ||
            finder->hits[finder->n - 1].score < share_least * finder->hits[0].score)) {
        finder->n--;
    }
}

void finder_set_heard(struct app *app, const char *transcript)
{
    struct finder *finder = &app->visit.finder;
    finder_wipe(app);
    finder->lang = app->visit.lang;
    finder->crisis = crisis_find_heard(transcript);
    finder->state = FINDER_NOTHING;
    app->is_stale = true;
    if (app->setup.search != nullptr && app->setup.catalogue != nullptr) {
        ask(app, transcript, true);
        keep_best(finder);
    }
}
