#include "features/studio/state.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/diff/copy_catalogue.h"
#include "core/content/diff/shared.h"
#include "core/content/diff/tile_order.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "features/publishing/forecast.h"
#include "features/publishing/guard.h"
#include "features/publishing/outcome.h"
#include "features/studio/clashes.h"
#include "features/studio/impact.h"

enum { STEPS_MOST = 200 };

day_number studio_today(const struct studio *studio)
{
    return day_of_instant(studio->now);
}

void studio_say(struct studio *studio, enum outline_tone tone, const char *news)
{
    free(studio->news);
    studio->news = news != NULL ? xstrdup(news) : NULL;
    studio->news_tone = tone;
}

static void replace(json_t **place, json_t *value)
{
    json_decref(*place);
    *place = value;
}

/* ---- what follows from the draft ---- */

struct publication_row studio_make_row(const struct studio *studio, json_t *edits)
{
    struct publication_row draft = {
        .at = studio->now,
        .starts_at =
            studio->first > studio_today(studio) ? instant_of_day(studio->first, 0) : studio->now,
        .ends_at = studio->last != 0 ? instant_of_day(studio->last + 1, 0) : 0,
        .state = PUBLICATION_PLANNED,
        .edits = edits};
    (void)str_copy(draft.station, sizeof draft.station, studio->station);
    return draft;
}

json_t *studio_forecast(const struct studio *studio, json_t *edits, const json_t *base,
                        const json_t *before)
{
    struct publication_rows rows = {xalloc((studio->pending.n + 1) * sizeof *rows.all), 0};
    for (; rows.n < studio->pending.n; rows.n++) {
        rows.all[rows.n] = studio->pending.all[rows.n];
    }
    rows.all[rows.n++] = studio_make_row(studio, edits);
    const struct edit_outcome checked = {
        .copy = studio->copy, .checked = studio->problems[0].errors == 0 ? studio->base : NULL};
    json_t *timelines = forecast_timelines(&(struct forecast){studio->features, before, base, base,
                                                              rows, studio->now, false, &checked});
    free(rows.all);
    return timelines;
}

static bool load_catalogue(struct studio *studio, const json_t *copy)
{
    if (copy_load_known(studio->features, copy, studio->shared_rows, studio->revision,
                        &studio->derived, &studio->catalogue) != OK) {
        return false;
    }
    json_t *timelines =
        forecast_is_concerned(studio->edits) || forecast_is_concerned(studio->unplanned)
            ? studio_forecast(studio, studio->edits, studio->base, studio->timelines)
            : json_incref(studio->timelines);
    timetable_load(&studio->catalogue, timelines, &studio->derived);
    json_decref(timelines);
    return true;
}

static void excuse_planned(struct studio *studio)
{
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        studio->problems[lang] =
            edits_excuse_planned(studio->problems[lang], studio->copy, &studio->catalogue);
    }
}

/* Half a step, such as an end before its start, makes none: then it goes without that. */
static void derive(struct studio *studio)
{
    arena_reset(&studio->derived);
    studio->stale = arena_array(&studio->derived, LANG_COUNT, sizeof *studio->stale);
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        bool is_clean =
            lang > 0 ? studio->problems[0].n == 0 : json_equal(studio->copy, studio->flawless);
        studio->stale[lang] = (struct stale_sentences){.arena = &studio->derived};
        studio->problems[lang] =
            is_clean ? (struct content_problems){0}
                     : edits_check(studio->features, studio->copy, studio->edits,
                                   studio_today(studio), (enum lang)lang, &studio->derived);
    }
    if (load_catalogue(studio, studio->copy)) {
        excuse_planned(studio);
        return;
    }
    json_t *faces = json_copy(studio->base);
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        if (edit_is_face(&edit)) {
            (void)edit_apply(faces, &edit);
        }
    }
    if (!load_catalogue(studio, faces)) {
        studio->catalogue = (struct catalogue){.features = studio->features};
    }
    json_decref(faces);
}

static void load(struct studio *studio, const json_t *stored)
{
    json_t *draft = shared_rebase_edits(studio->features, studio->base, stored);
    json_t *copy = json_copy(studio->base), *unfit = edits_merge(copy, draft);
    json_t *edits = edits_between(studio->features, studio->base, copy);
    tile_order_restate(edits, studio->base, copy, false);
    replace(&studio->clashes, clashes_list(unfit, draft));
    replace(&studio->edits, edits);
    replace(&studio->copy, copy);
    json_decref(unfit);
    json_decref(draft);
    derive(studio);
}

json_t *studio_draft(const struct studio *studio)
{
    json_t *draft = json_copy(studio->edits);
    json_array_extend(draft, studio->clashes);
    return draft;
}

/* ---- steps ---- */

void studio_step_to(struct studio *studio, json_t *edits)
{
    load(studio, edits);
    json_decref(edits);
    json_t *draft = studio_draft(studio);
    if (json_equal(draft, json_array_get(studio->history, studio->step))) {
        json_decref(draft);
        return;
    }
    while (json_array_size(studio->history) > studio->step + 1) {
        json_array_remove(studio->history, studio->step + 1);
    }
    json_array_append_new(studio->history, draft);
    if (json_array_size(studio->history) > STEPS_MOST) {
        json_array_remove(studio->history, 0);
    }
    studio->step = json_array_size(studio->history) - 1;
    studio->is_unkept = true;
}

/* An error that the draft does not have yet; NULL: there is none. */
static const char *new_error(const struct studio *studio, const struct content_problems *after,
                             enum lang lang)
{
    const struct content_problems *before = &studio->problems[lang];
    for (size_t i = 0; i < after->errors; i++) {
        size_t k = 0;
        while (k < before->errors && !(str_equal(before->all[k].text, after->all[i].text) &&
                                       str_equal(before->all[k].id, after->all[i].id))) {
            k++;
        }
        if (k == before->errors) {
            return after->all[i].text;
        }
    }
    return NULL;
}

/* The days and stations of a dropped draft stay for an undo, but do not pass to the next draft. */
static void forget_old_plan(struct studio *studio)
{
    studio->was_published = false;
    if (json_array_size(studio->edits) + json_array_size(studio->clashes) == 0) {
        studio->first = studio->last = 0;
        json_array_clear(studio->to);
    }
}

bool studio_step(struct studio *studio, json_t *after, enum step_manner manner, enum lang lang)
{
    struct arena arena = {0};
    json_t *edits = edits_between(studio->features, studio->base, after);
    size_t bytes = edits_measure(studio->features, edits);
    const char *wrong = NULL;
    if (bytes > edits_limit(edits) && bytes > edits_measure(studio->features, studio->edits)) {
        wrong = text_get(lang, MSG_STUDIO_TOO_MUCH);
    } else if (manner == STEP_STRICT) {
        struct content_problems problems =
            edits_check(studio->features, after, edits, studio_today(studio), lang, &arena);
        wrong = new_error(studio, &problems, lang);
    }
    if (wrong != NULL) {
        studio_say(studio, OUTLINE_WRONG, wrong);
        json_decref(edits);
    } else {
        clashes_add_undecided(studio->clashes, studio->copy, after, edits);
        forget_old_plan(studio);
        studio_step_to(studio, edits);
    }
    json_decref(after);
    arena_fini(&arena);
    return wrong == NULL;
}

/* Appends them, if they are edits that this release can read. */
static void add_edits(const struct mechanism *const *features, json_t *to, const char *text)
{
    json_t *edits = json_loads(text, 0, NULL);
    if (edits_are_daily(features, edits)) {
        json_array_extend(to, edits);
    }
    json_decref(edits);
}

/* They are older than the draft's, and are taken. */
static void take_edits(struct studio *studio, json_t *edits)
{
    json_t *draft = studio_draft(studio);
    json_array_extend(edits, draft);
    json_decref(draft);
    studio_step_to(studio, edits);
}

void studio_put_plan(const struct studio *studio, json_t *body)
{
    if (studio->key[0] != '\0') {
        json_object_set_new(body, "draft", json_string(studio->key));
    }
    if (json_array_size(studio->to) > 0) {
        json_object_set(body, "stations", studio->to);
    }
    if (studio->first > studio_today(studio)) {
        json_object_set_new(body, "starts_at", json_integer(instant_of_day(studio->first, 0)));
    }
    if (studio->last != 0) {
        json_object_set_new(body, "ends_at", json_integer(instant_of_day(studio->last + 1, 0)));
    }
}

void studio_set_days(struct studio *studio, day_number first, day_number last)
{
    bool is_news = first != studio->first || last != studio->last;
    studio->first = first;
    studio->last = last;
    if (is_news) {
        derive(studio);
    }
}

/* Where none was chosen yet. */
static void take_plan(struct studio *studio, const char *text)
{
    json_t *plan = json_loads(text, 0, NULL), *stations = json_object_get(plan, "stations");
    instant starts_at = json_integer_value(json_object_get(plan, "starts_at")),
            ends_at = json_integer_value(json_object_get(plan, "ends_at"));
    if (studio->first == 0 && studio->last == 0 && json_array_size(studio->to) == 0) {
        studio_set_days(studio, starts_at != 0 ? day_of_instant(starts_at) : 0,
                        ends_at != 0 ? day_of_instant(ends_at - 1) : 0);
        json_array_extend(studio->to, studio->member.station[0] == '\0' ? stations : NULL);
    }
    json_decref(plan);
}

/* Stored drafts go when this one is kept, so undo does not lead to before them. */
static void forget_steps(struct studio *studio)
{
    replace(&studio->history, json_pack("[o]", studio_draft(studio)));
    studio->step = 0;
    studio->is_unkept = true;
}

void studio_take(struct studio *studio, const char *edits, const char *id)
{
    json_t *taken = json_array();
    add_edits(studio->features, taken, edits);
    forget_old_plan(studio);
    take_edits(studio, taken);
    for (size_t i = 0; id != NULL && i < studio->drafts_n; i++) {
        if (str_equal(studio->drafts[i].id, id)) {
            take_plan(studio, studio->drafts[i].plan);
            if (studio->drafts[i].is_orphan) {
                json_array_append_new(studio->took, json_string(id));
                forget_steps(studio);
            }
        }
    }
}

bool studio_can_travel(const struct studio *studio, int by)
{
    return by < 0 ? studio->step > 0 : studio->step + 1 < json_array_size(studio->history);
}

void studio_travel(struct studio *studio, int by)
{
    if (studio_can_travel(studio, by)) {
        studio->step = by < 0 ? studio->step - 1 : studio->step + 1;
        load(studio, json_array_get(studio->history, studio->step));
        studio->is_unkept = true;
    }
}

void studio_begin_anew(struct studio *studio)
{
    replace(&studio->history, json_pack("[[]]"));
    replace(&studio->to, json_array());
    studio->step = 0;
    studio->first = studio->last = 0;
    studio->was_published = false;
    if (json_array_size(studio->edits) + json_array_size(studio->clashes) > 0) {
        load(studio, NULL);
    }
}

bool studio_has_one_step(const struct studio *studio)
{
    return studio->step > 0 &&
           json_array_size(json_array_get(studio->history, studio->step - 1)) == 0 &&
           studio->first == 0 && studio->last == 0 && json_array_size(studio->to) == 0;
}

bool studio_take_draft(struct studio *studio, struct buf *out)
{
    if (!studio->is_unkept || studio->was_refused || str_equal(studio->key, DRAFT_KEY_ALL)) {
        return false;
    }
    json_t *draft =
        json_pack("{s:s, s:s, s:o, s:O}", "station", studio->station, "member", studio->member.id,
                  "edits", studio_draft(studio), "took", studio->took);
    studio_put_plan(studio, draft);
    char *text = json_dumps(draft, JSON_COMPACT);
    buf_puts(out, text);
    free(text);
    json_decref(draft);
    studio->is_unkept = false;
    return true;
}

uint64_t studio_stamp_review(const struct studio *studio, const struct studio_page *page)
{
    if (!str_equal(page->path, STUDIO_REVIEW) && !str_starts(page->path, "back/")) {
        return 0;
    }
    json_t *draft = json_pack("{s:o}", "edits", studio_draft(studio));
    studio_put_plan(studio, draft);
    char *text = json_dumps(draft, JSON_COMPACT | JSON_SORT_KEYS);
    uint64_t stamp = hash_text(HASH_BEGIN, text);
    free(text);
    json_decref(draft);
    for (const struct outline_part *part = page->parts; part < page->parts + page->n; part++) {
        if (part->kind == OUTLINE_NOTE && part->tone == OUTLINE_CAUTION && part->label != NULL &&
            (studio->news == NULL || !str_equal(part->label, studio->news))) {
            stamp = hash_part(stamp, part->label);
        }
    }
    return stamp;
}

void studio_lost_draft(struct studio *studio, enum lang lang)
{
    studio_say(studio, OUTLINE_WRONG, text_get(lang, MSG_STUDIO_NOT_KEPT));
}

/* ---- the world ---- */

/* False: the disk did not give it whole; a base that was there stays. */
static bool read_base(struct studio *studio, struct store *store)
{
    int64_t failures = store_failures(store);
    json_t *base = publication_read_content(store, studio->station);
    bool is_whole = store_failures(store) == failures;
    if (is_whole || studio->base == NULL) {
        replace(&studio->base, json_incref(base));
        arena_reset(&studio->of_base);
        studio->in_force = (struct catalogue){0};
        replace(&studio->former, NULL);
        replace(&studio->marks, guard_read_marks(store));
        replace(&studio->timelines, store_timelines(store, studio->station));
        publication_rows_fini(&studio->pending);
        studio->pending = publication_rows_pending(store);
    }
    json_decref(base);
    return is_whole;
}

static struct record read_record(const struct studio *studio, struct store *store,
                                 const struct publication *publication, struct arena *arena)
{
    struct record record = {.publication = *publication};
    record.publication.is_going_back |=
        studio->taken_back != NULL && str_equal(publication->id, studio->taken_back);
    if (str_equal(publication->origin, studio->station)) {
        record.terminals_n = publication_terminals(store, publication, arena, &record.terminals);
    }
    return record;
}

static void read_records(struct studio *studio, struct store *store)
{
    const struct publication *list = NULL;
    enum { LATEST = 20 };
    studio->records_n = publication_list(
        store, studio->station, LATEST * (1 + studio->records_asked), &studio->read, &list);
    studio->records_more = publication_count(store, studio->station) - (int64_t)studio->records_n;
    struct record *records = arena_array(&studio->read, studio->records_n, sizeof *records);
    for (size_t i = 0; i < studio->records_n; i++) {
        records[i] = read_record(studio, store, &list[i], &studio->read);
    }
    studio->records = records;
    studio->earlier = arena_alloc(&studio->read, sizeof *studio->earlier);
    *studio->earlier = (struct earlier_record){.arena = &studio->read};
}

const struct record *studio_find_record(const struct studio *studio, const char *id)
{
    for (size_t i = 0; i < studio->records_n; i++) {
        if (str_equal(studio->records[i].publication.id, id)) {
            return &studio->records[i];
        }
    }
    struct earlier_record *earlier = studio->earlier;
    if (earlier->record != NULL && str_equal(earlier->record->publication.id, id)) {
        return earlier->record;
    }
    struct store *store = studio->back->world.store;
    const struct publication *found =
        studio->records_more > 0 ? publication_find(store, studio->station, id, earlier->arena)
                                 : NULL;
    if (found == NULL) {
        return NULL;
    }
    struct record *record = arena_alloc(earlier->arena, sizeof *record);
    *record = read_record(studio, store, found, earlier->arena);
    earlier->record = record;
    return record;
}

/* What the hub has refused of this member's is theirs to mend; but not into a draft that is on its
 * way, which is about to be emptied. */
static void read_drafts(struct studio *studio, struct store *store)
{
    json_t *still_there = json_array(), *refused = json_array();
    bool has_taken = false;
    studio->drafts_n = unpublished_list(store, studio->station, &studio->read, &studio->drafts);
    for (size_t i = 0; i < studio->drafts_n; i++) {
        const struct unpublished *draft = &studio->drafts[i];
        bool was_taken = json_place(studio->took, draft->id) >= 0;
        bool takes = !was_taken && draft->was_refused && studio->body.len == 0 &&
                     str_equal(draft->member, studio->member.id);
        if (takes && !has_taken) {
            forget_old_plan(studio);
        }
        if (takes) {
            add_edits(studio->features, refused, draft->edits);
            take_plan(studio, draft->plan);
            has_taken = true;
        }
        if (takes || was_taken) {
            json_array_append_new(still_there, json_string(draft->id));
        }
    }
    replace(&studio->took, still_there);
    if (has_taken) {
        take_edits(studio, json_incref(refused));
        forget_steps(studio);
        studio->was_refused = true;
    }
    json_decref(refused);
}

static void follow_content(struct studio *studio, struct store *store, bool is_new_day)
{
    char text[META_VALUE_MAX] = "";
    int64_t revision = 0, edition = store_edition(store);
    (void)store_setting_get(store, "revision", text, sizeof text);
    (void)str_to_int(text, 0, INT64_MAX, &revision);
    if (studio->base != NULL && revision == studio->revision && edition == studio->edition &&
        !is_new_day) {
        return;
    }
    studio->revision = revision;
    studio->edition = read_base(studio, store) ? edition : STORE_EDITION_TORN;
    json_t *before = studio_draft(studio);
    studio->was_published |= studio->body.len == 0 && clashes_has_published(before, studio->base);
    load(studio, before);
    json_t *after = studio_draft(studio);
    /* What is on its way is in force here before it is known whether it stays. */
    studio->is_unkept = studio->is_unkept || (studio->body.len == 0 && !json_equal(before, after));
    json_decref(after);
    json_decref(before);
}

void studio_follow(struct studio *studio, const struct studio_world *world)
{
    bool is_new_day = day_of_instant(world->now) != studio_today(studio);
    studio->now = world->now;
    studio->is_offline = world->is_offline;
    studio->is_at_kiosk = world->is_at_kiosk;
    studio->is_alone = world->is_alone;
    studio->shared_rows = world->store->shared_rows;
    studio->may_edit_shared = publication_may(world->store, &studio->member, "");
    follow_content(studio, world->store, is_new_day);
    studio_close(studio->back != NULL ? studio->back->studio : NULL);
    arena_reset(&studio->read);
    studio->back = arena_alloc(&studio->read, sizeof *studio->back);
    *studio->back = (struct back_trial){.world = *world};
    read_records(studio, world->store);
    read_drafts(studio, world->store);
    replace(&studio->stations, unpublished_stations(world->store, studio->station));
    studio_read_references(studio, world->store);
    studio->impact = impact_read(studio, world->store, &studio->read);
}

void studio_note_seats(struct studio *studio, const char *session, int seats, bool is_off)
{
    json_object_set_new(studio->seats, session, json_integer(is_off ? -1 : seats));
}

void studio_reset_seats(struct studio *studio, const struct catalogue *in_force)
{
    json_object_clear(studio->seats);
    for (size_t i = 0; in_force != NULL && i < in_force->notices_len; i++) {
        const struct notice *notice = &in_force->notices[i];
        for (size_t k = 0; notice->is_sudden && k < notice->sessions_len; k++) {
            studio_note_seats(studio, notice->sessions[k], 0, true);
        }
    }
}

/* ---- opening a draft ---- */

/* Returns false if the member has no stored draft with the studio's key. */
static bool read_stored_draft(struct studio *studio)
{
    const struct unpublished *one = studio->drafts, *end = one + studio->drafts_n;
    while (one < end && !(one->key != NULL && str_equal(one->key, studio->key) &&
                          str_equal(one->member, studio->member.id))) {
        one++;
    }
    if (one == end) {
        return false;
    }
    json_t *draft = studio_draft(studio), *stored = json_loads(one->edits, 0, NULL);
    bool was_unkept = studio->is_unkept;
    add_edits(studio->features, draft, one->edits);
    take_plan(studio, one->plan);
    studio->was_published |= clashes_has_published(draft, studio->base);
    studio_step_to(studio, draft);
    /* Storing it again takes a redirect, and two browsers that take the draft from each other would
     * never get a page. */
    studio->is_unkept =
        was_unkept || !json_equal(stored, json_array_get(studio->history, studio->step));
    json_decref(stored);
    return true;
}

json_t *studio_parked_edits(const json_t *parked)
{
    return json_object_get(parked, "edits");
}

static void park(struct studio *studio)
{
    json_t *draft = studio_draft(studio);
    if (!str_equal(studio->key, DRAFT_KEY_ALL) &&
        (json_array_size(draft) > 0 || json_array_size(studio->history) > 1)) {
        json_object_set_new(studio->parked, studio->key,
                            json_pack("{sO sO si si si sO sO sb}", "edits", draft, "history",
                                      studio->history, "step", (int)studio->step, "first",
                                      studio->first, "last", studio->last, "to", studio->to, "took",
                                      studio->took, "unkept", studio->is_unkept));
    }
    json_decref(draft);
}

static void unpark(struct studio *studio, json_t *parked)
{
    json_t *edits = studio_parked_edits(parked);
    replace(&studio->history, json_incref(json_object_get(parked, "history")));
    replace(&studio->to, json_incref(json_object_get(parked, "to")));
    replace(&studio->took, json_incref(json_object_get(parked, "took")));
    studio->step = (size_t)json_integer_value(json_object_get(parked, "step"));
    studio->first = (day_number)json_integer_value(json_object_get(parked, "first"));
    studio->last = (day_number)json_integer_value(json_object_get(parked, "last"));
    studio->was_published = clashes_has_published(edits, studio->base);
    load(studio, edits);
    json_t *draft = studio_draft(studio);
    studio->is_unkept =
        json_is_true(json_object_get(parked, "unkept")) || !json_equal(draft, edits);
    json_decref(draft);
}

void studio_switch_draft(struct studio *studio, const char *key, const json_t *edits)
{
    if (studio->body.len > 0 || (edits == NULL && str_equal(key, studio->key))) {
        return;
    }
    /* Loading checks all the content, so it is left out where the content stays the same. */
    json_t *before = studio_draft(studio), *copy = json_incref(studio->copy);
    bool is_loaded = studio->first == 0 && studio->last == 0 &&
                     (edits != NULL ? json_equal(before, edits) : json_array_size(before) == 0);
    park(studio);
    (void)str_copy(studio->key, sizeof studio->key, key);
    if (!is_loaded) {
        replace(&studio->edits, json_array());
        replace(&studio->clashes, json_array());
    }
    replace(&studio->history, json_pack("[[]]"));
    replace(&studio->to, json_array());
    replace(&studio->took, json_array());
    studio->step = 0;
    studio->first = studio->last = 0;
    studio->is_unkept = studio->was_published = studio->was_found = false;
    json_t *parked = json_object_get(studio->parked, studio->key);
    if (parked != NULL) {
        unpark(studio, parked);
        json_object_del(studio->parked, studio->key);
    } else if (!read_stored_draft(studio) && !is_loaded) {
        load(studio, edits);
    }
    if (studio->copy != copy) {
        studio_read_references(studio, studio->back->world.store);
        studio->impact = impact_read(studio, studio->back->world.store, &studio->read);
    }
    json_decref(copy);
    json_decref(before);
}

void studio_open(const struct studio_world *world, const struct member *member, const char *station,
                 struct studio **out)
{
    struct studio *studio = xalloc(sizeof *studio);
    *studio = (struct studio){.features = store_mechanisms(world->store),
                              .member = *member,
                              .edits = json_array(),
                              .clashes = json_array(),
                              .history = json_pack("[[]]"),
                              .took = json_array(),
                              .parked = json_object(),
                              .seats = json_object(),
                              .to = json_array()};
    (void)str_copy(studio->station, sizeof studio->station, station);
    studio_follow(studio, world);
    (void)read_stored_draft(studio);
    studio_read_references(studio, world->store);
    studio->was_found = studio->step > 0;
    *out = studio;
}

void studio_close(struct studio *studio)
{
    if (studio == NULL) {
        return;
    }
    json_t *owned[] = {studio->base,    studio->copy,  studio->edits,    studio->clashes,
                       studio->history, studio->took,  studio->stations, studio->seats,
                       studio->to,      studio->marks, studio->copies,   studio->timelines};
    for (size_t i = 0; i < sizeof owned / sizeof owned[0]; i++) {
        json_decref(owned[i]);
    }
    studio_close(studio->back->studio);
    publication_rows_fini(&studio->pending);
    arena_fini(&studio->derived);
    arena_fini(&studio->of_base);
    arena_fini(&studio->read);
    json_decref(studio->former);
    json_decref(studio->unplanned);
    json_decref(studio->parked);
    json_decref(studio->group);
    json_decref(studio->home.edits);
    json_decref(studio->home.first_edits);
    buf_fini(&studio->body);
    free(studio->news);
    free(studio);
}
