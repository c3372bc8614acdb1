/* Caches a summary (the marks) of the waiting content updates for other pages, because finding the
 * updates means reading all shipped editions. */
#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/setup.h"
#include "core/store/body.h"
#include "core/store/revision.h"
#include "features/publishing/publication.h"
#include "hub/web/updates/table.h"
#include "hub/web/updates/updates.h"
#include "service/updates/shipped.h"

const char *updates_make_link(struct arena *arena, const char *station, const char *key)
{
    return arena_printf(arena, UPDATES_ROOT "%s%s?station=%s", key[0] != '\0' ? "/" : "", key,
                        station);
}

static json_t *summarise(const struct updates *updates)
{
    struct arena *arena = updates->wording.arena;
    json_t *marks = json_object();
    json_int_t waiting[2] = {};
    for (const struct installed_copy *one = updates->bases.all; one != nullptr; one = one->next) {
        const struct update *update = updates_find(updates, one->update);
        json_auto_t *mark =
            update == nullptr || update->is_declined
                ? json_object()
                : json_pack("{s:s, s:[s, s]}", "href",
                            updates_make_link(arena, updates->bases.station, update->key), "line",
                            update_say_line(arena, update, (enum lang)0),
                            update_say_line(arena, update, (enum lang)1));
        if (base_versions_is_changed(&updates->bases, one)) {
            json_object_set_new(mark, "changed", json_true());
        }
        if (json_object_size(mark) > 0) {
            json_object_set(marks, arena_printf(arena, "%s/%s", one->kind, one->id), mark);
        }
    }
    for (const struct update *one = updates->all; one != nullptr; one = one->next) {
        waiting[one->is_shared] += !one->is_declined && one->behind == nullptr;
        if (one->is_urgent && !one->is_declined) {
            json_object_set_new(marks, "urgent", json_integer(1));
        }
    }
    json_object_set_new(marks, "own", json_integer(waiting[0]));
    json_object_set_new(marks, "shared", json_integer(waiting[1]));
    return marks;
}

/* Computes the station's summary of updates. If the editions cannot be read, the log and the page
 * of updates say so, and the summary is empty. */
static json_t *make_marks(const struct turn *turn, const char *station,
                          const struct content_row *rows, size_t n)
{
    SCOPED_ARENA arena = {};
    struct editions editions;
    struct updates updates = {};
    json_auto_t *content = copy_of_rows(rows, n);
    bool is_read = shipped_begin_editions(turn->counter->shipped, turn->store, turn->lang, &arena,
                                          &editions) == OK &&
                   updates_list(&editions, station, content, turn->lang, &updates) == OK;
    json_t *marks = is_read ? summarise(&updates) : json_object();
    updates_fini(&updates);
    shipped_end_editions(turn->counter->shipped, &editions);
    return marks;
}

/* Returns the station's summary of updates for the current content revision. It takes ownership of
 * `marks`, the summary for an earlier revision or NULL, and reuses it if only other stations'
 * content has changed. */
static json_t *renew_marks(const struct turn *turn, const char *station, json_t *marks)
{
    struct content_row *rows = nullptr;
    size_t n = store_content(turn->store, station, turn->arena, &rows);
    uint64_t hash = HASH_BEGIN;
    for (size_t i = 0; i < n; i++) {
        hash = hash_part(hash, rows[i].json);
    }
    if (marks == nullptr || row_int(marks, "content") != (int64_t)(hash >> 1)) {
        json_decref(marks);
        marks = make_marks(turn, station, rows, n);
        json_object_set_new(marks, "content", json_integer((json_int_t)(hash >> 1)));
    }
    return marks;
}

/* Returns a copy of the station's cached summary, which may be of an earlier revision, or NULL. */
static json_t *read_cached(const struct turn *turn, const char *station)
{
    pthread_mutex_lock(&turn->counter->mutex);
    json_t *marks = json_deep_copy(json_object_get(turn->counter->update_marks, station));
    pthread_mutex_unlock(&turn->counter->mutex);
    return marks;
}

/* Like read_cached, but copies only the summary's counts. Its entries for single content objects
 * would take long to copy for every station. */
static json_t *read_cached_counts(const struct turn *turn, const char *station)
{
    pthread_mutex_lock(&turn->counter->mutex);
    const json_t *marks = json_object_get(turn->counter->update_marks, station);
    json_t *counts = marks == nullptr ? nullptr
                                      : json_pack("{sI sI sI sI}", "revision",
                                                  (json_int_t)row_int(marks, "revision"), "own",
                                                  (json_int_t)row_int(marks, "own"), "shared",
                                                  (json_int_t)row_int(marks, "shared"), "urgent",
                                                  (json_int_t)row_int(marks, "urgent"));
    pthread_mutex_unlock(&turn->counter->mutex);
    return counts;
}

json_t *updates_read_marks(const struct turn *turn, const char *station)
{
    int64_t revision = revision_in_force(turn->store);
    json_t *marks = read_cached(turn, station);
    if (marks == nullptr || row_int(marks, "revision") != revision) {
        marks = renew_marks(turn, station, marks);
        json_object_set_new(marks, "revision", json_integer(revision));
        pthread_mutex_lock(&turn->counter->mutex);
        json_object_set_new(turn->counter->update_marks, station, json_deep_copy(marks));
        pthread_mutex_unlock(&turn->counter->mutex);
    }
    json_object_set_new(marks, "lang", json_integer(turn->lang));
    return marks;
}

struct update_mark updates_find_mark(const json_t *marks, const char *name)
{
    const json_t *mark = json_object_get(marks, name), *lines = json_object_get(mark, "line");
    return (struct update_mark){
        json_string_value(json_object_get(mark, "href")),
        json_string_value(json_array_get(lines, (size_t)row_int(marks, "lang"))),
        json_is_true(json_object_get(mark, "changed"))};
}

int64_t updates_count(const struct turn *turn, const json_t *marks)
{
    int64_t shared = row_int(marks, "shared");
    if (turn->member.role != MEMBER_HEAD) {
        return 0;
    }
    bool counts_shared = shared > 0 && publication_may(turn->store, &turn->member, "");
    return row_int(marks, "own") + (counts_shared ? shared : 0);
}

bool updates_put_reminders(const struct turn *turn, struct html *html)
{
    /* Limits how many stations' updates one request works out, so that a hub with many stations
     * answers quickly. Each refresh of the open page does a few more. */
    constexpr int STATIONS_MAX = 3;
    const struct catalogue *catalogue = store_catalogue(turn->store);
    if (catalogue == nullptr || turn->member.role != MEMBER_HEAD) {
        return false;
    }
    bool has_urgent = false;
    bool names_station = turn->member.station[0] == '\0' && catalogue->stations_len > 1;
    int64_t revision = revision_in_force(turn->store);
    size_t seen = 0, made = 0, shown = 0;
    for (size_t i = 0; i < catalogue->stations_len && made < STATIONS_MAX && shown < STATIONS_MAX;
         i++) {
        const struct station *station = &catalogue->stations[i];
        if (!publication_may(turn->store, &turn->member, station->id)) {
            continue;
        }
        bool may_wait = (seen++ < STATIONS_MAX && made == 0) || turn->request->is_by_itself;
        json_t *marks = read_cached_counts(turn, station->id);
        if (row_int(marks, "revision") != revision) {
            json_decref(marks);
            marks = may_wait ? updates_read_marks(turn, station->id) : nullptr;
            made += may_wait;
        }
        int64_t n = shown == 0 || row_int(marks, "own") > 0 ? updates_count(turn, marks) : 0;
        if (n > 0) {
            const char *count = html_say(html, MSG_CONTENT_UPDATE_TODAY, n);
            bool is_urgent = row_int(marks, "urgent") != 0 && n > row_int(marks, "own");
            html_write(html,
                       "<li class=\"updates\">%s<a class=\"open light grow\" href=\"" COUNTER_ROOT
                       "%s\"><span>%s%s</span> <small>%s</small></a>%s</li>\n",
                       markup_icon(html, "board"),
                       ENCODED(updates_make_link(html->arena, station->id, UPDATES_ALL)),
                       names_station ? html_some(html, "%s · ", station->name) : MARKUP(""),
                       is_urgent ? html_say(html, MSG_CONTENT_UPDATE_TODAY_HOLIDAYS) : count,
                       is_urgent ? count : html_say(html, MSG_CONTENT_UPDATE_TODAY_LINE),
                       markup_icon_as(html, "next", "i caret"));
            shown++;
            has_urgent |= is_urgent;
        }
        json_decref(marks);
    }
    return has_urgent;
}
