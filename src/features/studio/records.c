/* Makes the pages of the publication history. They show the state of each publication and the
 * kiosks that have it, and let staff revert it. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/edit_merge.h"
#include "core/content/diff/repointed.h"
#include "core/fleet/name.h"
#include "core/fleet/trouble.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/editing.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/studio.h"
#include "core/store/internal.h"
#include "features/booking/guest.h"
#include "features/studio/fold.h"
#include "features/studio/pages.h"

static bool can_go_back(const struct publication *publication)
{
    return !publication->is_going_back && publication->state <= PUBLICATION_IN_FORCE;
}

void records_send(struct studio *studio, enum op_kind kind, const char *id)
{
    studio->sending = kind;
    (void)str_copy(studio->sent, sizeof studio->sent, id);
    buf_printf(&studio->body, "{\"op\":\"%s\",\"station\":\"%s\",\"by\":\"%s\"}", id,
               studio->station, studio->member.id);
}

static void take_back(struct doing *doing, const struct studio_deed *deed)
{
    records_send(doing->studio, OP_EDIT_BACK, deed->word);
}

static void take_with_days(struct studio *studio, const char *edits, const struct publication *from)
{
    studio_take(studio, edits, NULL);
    bool has_days = studio->first != 0 || studio->last != 0;
    /* Staff who repeat a publication after its end mean other days. */
    if (!has_days && from->state != PUBLICATION_OVER) {
        studio_set_days(studio, from->starts_at > studio->now ? day_of_instant(from->starts_at) : 0,
                        from->ends_at != 0 ? day_of_instant(from->ends_at - 1) : 0);
    }
}

void records_take_again(struct doing *doing, const struct studio_deed *deed)
{
    take_with_days(doing->studio, deed->word,
                   &studio_find_record(doing->studio, doing->place.thing.id)->publication);
    if (doing->studio->last != 0) {
        const char *day =
            text_day(doing->arena, doing->lang, instant_of_day(doing->studio->last, 0));
        studio_say(doing->studio, OUTLINE_INFO, TF(doing, MSG_STUDIO_ENDS, day));
    }
    doing->next = STUDIO_REVIEW;
}

/* Returns whether the edit stops or restarts a programme. */
static bool is_switch(const struct edit *edit)
{
    return thing_kind(&edit->thing) == CONTENT_ORIGIN &&
           (str_equal(edit->thing.key, "stopped") || json_object_get(edit->now, "stopped") != NULL);
}

/* An edit's words name other objects, such as the page of a wall. Returns the page's content with
 * those that only the edits have. The caller owns it. */
static json_t *add_named(const struct maker *maker, const json_t *edits)
{
    json_t *copy = json_copy((json_t *)maker->wording.copy);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        char name[THING_NAME_SIZE];
        struct edit edit = edit_at(edits, i);
        thing_name(&edit.thing, name);
        if (edit_is_whole(&edit) && json_object_get(copy, name) == NULL) {
            json_object_set(copy, name, (json_t *)(edit.now != NULL ? edit.now : edit.was));
        }
    }
    return copy;
}

/* Returns the index of the edit that adds the main object of a new programme, or their number. */
static size_t find_new_programme(const json_t *edits)
{
    json_auto_t *mains = json_array();
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (thing_kind(&edit.thing) == CONTENT_ORIGIN && edit_is_whole(&edit)) {
            json_array_append(mains, json_array_get(json_object_get(edit.now, "objects"), 0));
        }
    }
    size_t at = 0;
    for (; at < json_array_size(edits); at++) {
        char name[THING_NAME_SIZE];
        struct edit edit = edit_at(edits, at);
        thing_name(&edit.thing, name);
        if (edit_is_whole(&edit) && edit.was == NULL && json_place(mains, name) >= 0) {
            break;
        }
    }
    return at;
}

const char *records_summarise(struct maker *maker, const json_t *edits)
{
    json_auto_t *named = add_named(maker, edits);
    struct wording wording = maker->wording;
    wording.copy = named;
    size_t programme = find_new_programme(edits);
    struct edit first = edit_at(edits, programme < json_array_size(edits) ? programme : 0);
    json_auto_t *leading = edits_list_leading(edits);
    for (size_t i = 1; i < json_array_size(edits) &&
                       (!edits_tell_of(leading, &first) || repointed_is_photo(leading, &first));
         i++) {
        first = edit_at(edits, i);
    }
    size_t n = edits_count(edits), switches_n = 0;
    const char **switches = arena_array(maker->arena, n, sizeof *switches);
    for (size_t i = 0; i < json_array_size(edits) && switches_n < n; i++) {
        struct edit edit = edit_at(edits, i);
        if (is_switch(&edit)) {
            switches[switches_n++] = words_of_edit(&wording, &edit).what;
        }
    }
    const char *what = switches_n > 0 ? text_join(maker->arena, maker->lang, switches, switches_n)
                       : n > 0        ? words_of_edit(&wording, &first).what
                                      : NULL;
    return n > 1 ? TF(maker, MSG_STUDIO_AND_MORE, what, TN(maker, n)) : what;
}

void records_put_planned(struct maker *maker, const struct thing *object)
{
    const struct studio *studio = maker->studio;
    for (size_t r = 0; r < studio->records_n; r++) {
        const struct publication *publication = &studio->records[r].publication;
        bool is_coming = publication->starts_at > studio->now;
        json_t *edits = can_go_back(publication) && (is_coming || publication->ends_at != 0)
                            ? json_loads(publication->edits, 0, NULL)
                            : NULL;
        const char *day =
            words_of_day(&maker->wording, day_of_instant(is_coming ? publication->starts_at
                                                                   : publication->ends_at - 1));
        size_t n = edits_are_daily(studio->features, edits) ? json_array_size(edits) : 0;
        for (size_t i = 0; i < n; i++) {
            struct edit edit = edit_at(edits, i);
            if (str_equal(edit.thing.kind, object->kind) && str_equal(edit.thing.id, object->id) &&
                str_equal(edit.thing.item, object->item) && edit.thing.key[0] != '\0') {
                maker_put_note(maker, OUTLINE_INFO, words_of_edit(&maker->wording, &edit).what,
                               TF(maker, is_coming ? MSG_STUDIO_BEGINS : MSG_STUDIO_ENDS, day));
            }
        }
        json_decref(edits);
    }
}

/* Returns the colleague from whose draft this one has its edit of the thing, or NULL. */
static const char *find_drafter(const struct studio *studio, const struct thing *thing)
{
    const char *name = NULL;
    for (size_t i = 0; i < studio->drafts_n; i++) {
        json_t *edits = json_loads(studio->drafts[i].edits, 0, NULL);
        size_t at = edits_find(edits, thing);
        struct edit edit = edit_at(edits, at);
        if (at < json_array_size(edits) &&
            !str_equal(studio->drafts[i].member, studio->member.id) &&
            edit_is_merged(studio->copy, &edit)) {
            name = studio->drafts[i].name;
        }
        json_decref(edits);
    }
    return name;
}

const char *records_find_editor(struct maker *maker, const struct thing *thing)
{
    const char *name = find_drafter(maker->studio, thing);
    bool is_drafted =
        edits_find(maker->studio->edits, thing) < json_array_size(maker->studio->edits);
    for (size_t r = is_drafted ? 0 : maker->studio->records_n; r-- > 0;) {
        const struct publication *publication = &maker->studio->records[r].publication;
        json_t *edits = json_loads(publication->edits, 0, NULL);
        for (size_t i = 0; i < json_array_size(edits); i++) {
            struct thing theirs = edit_at(edits, i).thing;
            theirs.key = theirs.key[0] == '\0' ? thing->key : theirs.key;
            name = thing_equal(&theirs, thing) ? publication->name : name;
        }
        json_decref(edits);
    }
    return name != NULL ? maker_keep(maker, name) : T(maker, MSG_STUDIO_SOMEBODY);
}

/* ---- how one stands ---- */

static size_t count_silent(const struct record *record)
{
    size_t n = 0;
    for (size_t i = 0; record->publication.revision != 0 && i < record->terminals_n; i++) {
        n += record->terminals[i].kiosk[0] != '\0' && record->terminals[i].shown_at == 0;
    }
    return n;
}

/* Whether it is normal that some kiosks have not answered yet: they are in contact, and a visit may
 * still be going on. */
static bool is_on_its_way(const struct studio *studio, const struct record *record)
{
    constexpr int VISIT_S = 10 * MINUTE_S;
    bool is = studio->now - record->publication.changed_at < VISIT_S;
    for (size_t i = 0; i < record->terminals_n; i++) {
        const struct publication_terminal *one = &record->terminals[i];
        is = is && (one->shown_at != 0 || one->heard_at == 0 || studio->is_at_kiosk ||
                    studio->now - one->heard_at <= KIOSK_SILENT_S);
    }
    return is;
}

static const char *say_state(struct maker *maker, const struct publication *publication)
{
    static const enum msg in_part[PUBLICATION_STATES] = {
        [PUBLICATION_IN_FORCE] = MSG_LEFTOVER_STATE_IN_PART,
        [PUBLICATION_OVER] = MSG_LEFTOVER_STATE_OVER,
        [PUBLICATION_BACK] = MSG_LEFTOVER_STATE_BACK,
        [PUBLICATION_UNFIT] = MSG_LEFTOVER_STATE_UNFIT};
    enum publication_state state = publication->state;
    return publication->is_going_back ? T(maker, MSG_STUDIO_GOING_BACK)
           : state == PUBLICATION_OVER && publication->revision == 0
               ? T(maker, MSG_LEFTOVER_STATE_MISSED)
           : state >= PUBLICATION_IN_FORCE && publication->left_out > 0
               ? T(maker, in_part[state])
               : text_word(maker->lang, "studio_state", publication_state_word(state));
}

/* Good only once every terminal has said that it shows it. */
static struct outline_part standing_of(struct maker *maker, const struct record *record)
{
    const struct publication *publication = &record->publication;
    struct outline_part note = {.kind = OUTLINE_NOTE, .tone = OUTLINE_CAUTION};
    const char *first = words_of_day(&maker->wording, day_of_instant(publication->starts_at));
    size_t silent = count_silent(record);
    note.label = say_state(maker, publication);
    if (publication->is_going_back || publication->state == PUBLICATION_UNSENT) {
        json_t *edits = json_loads(publication->edits, 0, NULL);
        note.line = !publication->is_going_back && publication->starts_at > maker->studio->now
                        ? TF(maker, MSG_STUDIO_BEGINS, first)
                        : T(maker, edits_are_face(edits) ? MSG_STUDIO_OFFLINE_FACE
                                                         : MSG_STUDIO_OFFLINE_RULES);
        json_decref(edits);
    } else if (publication->state == PUBLICATION_PLANNED) {
        note.tone = OUTLINE_INFO;
        note.line = TF(maker, MSG_STUDIO_BEGINS, first);
    } else if (leftovers_were_made(maker->studio, publication)) {
        note.tone = OUTLINE_INFO;
        note.line = T(maker, MSG_LEFTOVER_MADE_SINCE);
    } else if (publication->left_out > 0 && !str_equal(publication->leftovers, "[]")) {
        note.line = TF(maker, MSG_LEFTOVER_COUNT, TN(maker, publication->left_out));
    } else if (silent > 0 && is_on_its_way(maker->studio, record)) {
        note.tone = OUTLINE_INFO;
        note.line = TF(maker, MSG_PUBLISHING_NOW_KIOSKS, TN(maker, silent));
    } else if (silent > 0) {
        note.line = TF(maker, MSG_STUDIO_SILENT, TN(maker, silent));
    } else if (publication->left_out > 0) {
        note.line =
            TF(maker,
               publication->state >= PUBLICATION_OVER && publication->state != PUBLICATION_UNFIT
                   ? MSG_STUDIO_NOT_UNDONE
                   : MSG_STUDIO_LEFT_OUT,
               TN(maker, publication->left_out));
    } else if (publication->revision != 0 && record->terminals_n > 0) {
        note.tone = OUTLINE_GOOD;
        note.line = T(maker, MSG_STUDIO_ALL_SHOW);
    } else {
        note.tone = OUTLINE_INFO;
    }
    return note;
}

static const char *words_of_who(struct maker *maker, const struct publication *publication)
{
    return FORMAT(maker, "%s %s", publication->name,
                  text_moment(maker->arena, maker->lang, publication->at, maker->studio->now));
}

/* Those that have not answered first. */
static void put_terminals(struct maker *maker, const struct record *record)
{
    for (int has_shown = 0; has_shown <= 1; has_shown++) {
        for (size_t i = 0; i < record->terminals_n; i++) {
            const struct publication_terminal *one = &record->terminals[i];
            const char *station = words_of_station(maker, one->station),
                       *line = T(maker, MSG_STUDIO_NO_ANSWER);
            bool is_own = str_equal(one->station, maker->studio->station),
                 is_unfit = one->kiosk[0] == '\0';
            if ((one->shown_at != 0) != has_shown ||
                (is_unfit ? is_own : record->publication.revision == 0)) {
                continue;
            }
            if (is_unfit) {
                line = T(maker, MSG_STUDIO_STATE_UNFIT);
            } else if (has_shown) {
                line = TF(maker, MSG_STUDIO_SHOWN,
                          day_of_instant(one->shown_at) == studio_today(maker->studio)
                              ? text_clock(maker->arena, one->shown_at)
                              : text_moment(maker->arena, maker->lang, one->shown_at,
                                            maker->studio->now));
            } else if (!maker->studio->is_at_kiosk && one->heard_at != 0 &&
                       maker->studio->now - one->heard_at > KIOSK_SILENT_S) {
                line =
                    TF(maker, MSG_STUDIO_NOT_HEARD,
                       text_moment(maker->arena, maker->lang, one->heard_at, maker->studio->now));
            }
            if (!is_unfit && !is_own && one->left_out > 0) {
                line = FORMAT(maker, "%s · %s", line,
                              TF(maker, MSG_STUDIO_LEFT_OUT, TN(maker, one->left_out)));
            }
            const char *kiosk =
                is_unfit ? ""
                         : kiosk_name_say(maker->arena, maker->lang, one->kiosk, one->given_name);
            maker_put(maker,
                      (struct outline_part){
                          .kind = OUTLINE_ROW,
                          .id = FORMAT(maker, "terminal.%s", is_unfit ? one->station : one->kiosk),
                          .icon = has_shown  ? "check"
                                  : is_unfit ? "alert"
                                             : "clock",
                          .label = is_unfit ? station
                                   : is_own ? kiosk
                                            : FORMAT(maker, "%s %s", station, kiosk),
                          .line = line});
        }
    }
}

static bool concerns_guests(const json_t *edits, bool is_back)
{
    bool does = false;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        does = does ||
               edit_may_cancel(is_back ? &(struct edit){edit.thing, edit.now, edit.was} : &edit);
    }
    return does;
}

/* Whether the edit may be the reason why the holder of this booking has to be told something. */
static bool may_concern(const struct studio *studio, const struct edit *edit,
                        const struct concerned_row *row)
{
    enum content_kind kind = thing_kind(&edit->thing);
    if (kind != CONTENT_SERIES && kind != CONTENT_ROOM) {
        return edit_may_cancel(edit);
    }
    /* An event also takes its hours from the bookings of a room. */
    return str_equal(row->programme, edit->thing.id) ||
           (edit_may_cancel(edit) && copy_object(studio->base, "room", row->programme) != nullptr);
}

/* Only the hub knows all bookings, so a kiosk goes by the edits alone. */
static bool has_people_to_tell(const struct studio *studio, const json_t *edits, bool is_back)
{
    struct store *store = studio->back->world.store;
    if (!is_hub(store)) {
        return concerns_guests(edits, is_back);
    }
    SCOPED_FREE struct concerned_row *rows = nullptr;
    size_t n = guest_changed(store, studio->station, studio->now, &rows);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        edit =
            is_back ? (struct edit){.thing = edit.thing, .was = edit.now, .now = edit.was} : edit;
        for (const struct concerned_row *row = rows; row < rows + n; row++) {
            if (!row->is_request && may_concern(studio, &edit, row)) {
                return true;
            }
        }
    }
    return false;
}

/* Whether the edit has made an object that was changed afterwards. A take-back removes it whole. */
static bool was_built_on(const struct studio *studio, const struct edit *edit)
{
    const json_t *current = copy_holder(studio->base, &edit->thing);
    if (edit->was != NULL || edit->thing.key[0] != '\0' || edit->thing.item[0] != '\0' ||
        current == NULL || thing_kind(&edit->thing) == CONTENT_ORIGIN) {
        return false;
    }
    json_t *versions[] = {json_copy((json_t *)edit->now), json_copy((json_t *)current)};
    for (size_t i = 0; i < 2; i++) {
        json_object_del(versions[i], "order");
        json_object_del(versions[i], "station");
    }
    bool was = !json_equal(versions[0], versions[1]);
    json_decref(versions[0]);
    json_decref(versions[1]);
    return was;
}

/* Returns the name of the event that the publication took down, if that is only one, or NULL. */
static const char *find_taken_down(struct maker *maker, const struct publication *publication)
{
    json_auto_t *edits = json_loads(publication->edits, 0, NULL);
    const char *name = NULL;
    size_t events = 0;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (thing_kind(&edit.thing) == CONTENT_SERIES && edit_is_whole(&edit) && edit.now == NULL) {
            name = words_of_object(&maker->wording, edit.thing.kind, edit.was);
            events++;
        }
    }
    return events == 1 ? name : nullptr;
}

/* Names a take-back after the event that it restores. */
static const char *name_take_back(struct maker *maker, const struct publication *publication)
{
    const char *name = find_taken_down(maker, publication);
    return name != nullptr && publication->state == PUBLICATION_IN_FORCE
               ? TF(maker, MSG_TAKEN_DOWN_RESTORE_EVENT, name)
               : T(maker, MSG_STUDIO_TAKE_BACK);
}

/* A take-back happens only on the page "back", which shows what it will change. */
static void put_way_back(struct maker *maker, const struct publication *publication,
                         enum outline_part_kind kind)
{
    struct outline_part end = {.kind = kind,
                               .id = "back",
                               .icon = "undo",
                               .label = T(maker, MSG_STUDIO_TAKE_BACK),
                               .state =
                                   maker->studio->body.len > 0 ? OUTLINE_DISABLED : OUTLINE_PLAIN,
                               .is_aside = true};
    if (!can_go_back(publication)) {
        end.id = "again";
        end.icon = "redo";
        end.label = T(maker, MSG_STUDIO_AGAIN);
        end.deed = DEED(maker, .run = records_take_again, .word = publication->edits);
    } else if (str_equal(maker->place.page, "back")) {
        end.label = name_take_back(maker, publication);
        end.is_final = true;
        end.deed = DEED(maker, .run = take_back, .word = publication->id);
    } else {
        end.go = FORMAT(maker, "back/_/%s", publication->id);
    }
    maker_put(maker, end);
}

static void list_edits(struct maker *maker, const json_t *edits)
{
    const json_t *own = maker->wording.copy;
    json_auto_t *named = add_named(maker, edits);
    maker->wording.copy = named;
    const bool *is_folded = fold_put(maker, edits);
    json_auto_t *leading = edits_list_leading(edits);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (!is_folded[i] && edits_tell_of(leading, &edit) && !repointed_is_photo(leading, &edit)) {
            maker_put_edit(maker, &edit);
        }
    }
    maker->wording.copy = own;
}

static void put_edits(struct maker *maker, const struct publication *publication,
                      const json_t *edits)
{
    maker_put_heading(maker,
                      T(maker, publication->state == PUBLICATION_UNFIT  ? MSG_LEFTOVER_HEAD_MEANT
                               : publication->state == PUBLICATION_BACK ? MSG_STUDIO_WHAT_WENT_BACK
                                                                        : MSG_STUDIO_WHAT));
    if (str_equal(publication->edits, "[]")) {
        maker_put_note(maker, OUTLINE_INFO, T(maker, MSG_LEFTOVER_ABSORBED), NULL);
    }
    list_edits(maker, edits);
}

static void put_record(struct maker *maker, const struct record *record, const json_t *edits)
{
    const struct publication *publication = &record->publication;
    maker->page.title = T(maker, MSG_STUDIO_RECORD);
    maker->page.line = words_of_who(maker, publication);
    maker_put_news(maker);
    const char *restored = publication->state == PUBLICATION_BACK && publication->left_out == 0 &&
                                   publication->revision != 0
                               ? find_taken_down(maker, publication)
                               : nullptr;
    struct outline_part standing = standing_of(maker, record);
    if (restored != nullptr) {
        standing.label = TF(maker, MSG_TAKEN_DOWN_RESTORED, restored);
    }
    maker_put(maker, standing);
    if (can_go_back(publication)) { /* The main button would be where 发布 has just been. */
        put_way_back(maker, publication, OUTLINE_TOOL);
    }
    if (publication->ends_at != 0 && can_go_back(publication)) {
        maker_put_note(maker, OUTLINE_INFO,
                       TF(maker, MSG_STUDIO_ENDS,
                          words_of_day(&maker->wording, day_of_instant(publication->ends_at - 1))),
                       NULL);
    }
    if (has_people_to_tell(maker->studio, edits, publication->state > PUBLICATION_IN_FORCE) &&
        (publication->revision != 0 || publication->state == PUBLICATION_PLANNED ||
         publication->state == PUBLICATION_BACK)) {
        maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "tell",
                                               .icon = "phone",
                                               .label = T(maker, MSG_STAFF_TELL),
                                               .line = T(maker, MSG_STUDIO_TELL_LINE),
                                               .go = STUDIO_TO_TELL});
    }
    put_terminals(maker, record);
    leftovers_put(maker, publication);
    if (restored == nullptr || edits_count(edits) > 1) {
        put_edits(maker, publication, edits);
    }
    if (!can_go_back(publication)) {
        put_way_back(maker, publication, OUTLINE_MAIN);
    }
}

/* The caller's; those of a later release that this one cannot read are none. */
static json_t *edits_of(const struct mechanism *const *features,
                        const struct publication *publication)
{
    json_t *edits = json_loads(publication->edits, 0, NULL);
    if (!edits_are_daily(features, edits)) {
        json_decref(edits);
        return json_array();
    }
    return edits;
}

bool studio_make_record(struct maker *maker)
{
    const struct record *record = studio_find_record(maker->studio, maker->place.thing.id);
    if (record == NULL) {
        maker->page.up = STUDIO_REVIEW; /* the hub has refused it */
        return false;
    }
    json_t *edits = edits_of(maker->studio->features, &record->publication);
    put_record(maker, record, edits);
    json_decref(edits);
    return true;
}

/* Warns of each programme that the take-back restarts although the publication's `edits` did not
 * stop it, and lists all that the take-back changes. */
static void put_back_edits(struct maker *maker, const struct studio *trial, const json_t *edits)
{
    const struct studio *own = maker->studio;
    maker->wording.copy = trial->copy;
    json_auto_t *switched = json_object();
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit published = edit_at(edits, i);
        if (is_switch(&published)) {
            json_object_set_new(switched, published.thing.id, json_true());
        }
    }
    for (size_t i = 0; i < json_array_size(trial->edits); i++) {
        struct edit edit = edit_at(trial->edits, i);
        if (is_switch(&edit) && edit.now == NULL &&
            json_object_get(switched, edit.thing.id) == NULL) {
            maker_put_note(maker, OUTLINE_CAUTION, words_of_edit(&maker->wording, &edit).what,
                           T(maker, MSG_STUDIO_BACK_NEEDED));
        }
    }
    maker_put_heading(maker, T(maker, MSG_STUDIO_BACK_WHAT));
    /* If the stop created the programme's record, the take-back deletes that record. list_edits
     * omits such a deletion, so the restart is named here. */
    for (size_t i = 0; i < json_array_size(trial->edits); i++) {
        struct edit edit = edit_at(trial->edits, i);
        if (edit.now == NULL && json_object_get(edit.was, "stopped") != NULL) {
            const char *name = words_of_object(&maker->wording, edit.thing.kind, edit.was);
            maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .label = TF(maker, MSG_ORIGIN_RESTARTS, name)});
        }
    }
    list_edits(maker, trial->edits);
    maker->wording.copy = own->copy;
}

/* Lists how the content will differ from the plan, from the plan's first day on. */
static void put_back_plan(struct maker *maker, const struct publication *publication,
                          const json_t *edits)
{
    json_auto_t *inverse = edits_inverse(edits);
    maker_put_heading(maker,
                      TF(maker, MSG_STUDIO_BACK_PLANNED,
                         words_of_day(&maker->wording, day_of_instant(publication->starts_at))));
    list_edits(maker, inverse);
}

/* Names the other stations that the take-back changes. It reaches them only if a member of all
 * stations makes it at the station where the publication was made. */
static void put_back_elsewhere(struct maker *maker, const struct publication *publication)
{
    const struct studio *studio = maker->studio;
    if (studio->member.station[0] != '\0' || !str_equal(publication->origin, studio->station)) {
        return;
    }
    json_t *ids = publication_list_other_stations(studio->back->world.store, publication->id);
    size_t n = json_array_size(ids);
    const char **names = arena_array(maker->arena, n, sizeof *names);
    for (size_t i = 0; i < n; i++) {
        names[i] =
            words_of_station(maker, maker_keep(maker, json_string_value(json_array_get(ids, i))));
    }
    if (n > 0) {
        maker_put_note(
            maker, OUTLINE_CAUTION,
            TF(maker, MSG_STUDIO_BACK_ELSEWHERE, text_join(maker->arena, maker->lang, names, n)),
            NULL);
    }
    json_decref(ids);
}

bool studio_make_back(struct maker *maker)
{
    const struct record *record = studio_find_record(maker->studio, maker->place.thing.id);
    maker->page.up = path_make(maker->arena, "record", &maker->place.thing, "");
    if (record == NULL || !can_go_back(&record->publication)) {
        return false;
    }
    const struct studio *trial = studio_try_back(maker->studio, &record->publication);
    maker->page.title = name_take_back(maker, &record->publication);
    maker->page.line = words_of_who(maker, &record->publication);
    if (maker->studio->back->needs_completion && maker->studio->back->world.resettle == NULL) {
        maker_put_note(maker, OUTLINE_CAUTION, T(maker, MSG_STUDIO_BACK_AT_DESK),
                       T(maker, MSG_STUDIO_BACK_AT_DESK_LINE));
        return true;
    }
    json_t *edits = edits_of(maker->studio->features, &record->publication);
    if (concerns_guests(edits, true)) {
        maker_put_note(maker, OUTLINE_CAUTION, T(maker, MSG_STUDIO_BACK_GUESTS),
                       T(maker, MSG_STUDIO_BACK_GUESTS_LINE));
    }
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (was_built_on(maker->studio, &edit)) {
            maker_put_note(
                maker, OUTLINE_CAUTION,
                TF(maker, MSG_STUDIO_BACK_LATER, words_of_holder(&maker->wording, &edit.thing)),
                T(maker, MSG_STUDIO_BACK_LATER_LINE));
        }
    }
    put_back_elsewhere(maker, &record->publication);
    review_put_back_warnings(maker, &record->publication);
    if (edits_count(trial->edits) > 0) {
        put_back_edits(maker, trial, edits);
    } else if (edits_count(trial->unplanned) > 0) {
        put_back_plan(maker, &record->publication, edits);
    } else {
        if (record->publication.state == PUBLICATION_IN_FORCE) {
            maker_put_note(maker, OUTLINE_INFO, T(maker, MSG_STUDIO_BACK_NOTHING),
                           T(maker, MSG_STUDIO_BACK_NOTHING_LINE));
        }
        put_edits(maker, &record->publication, edits);
    }
    put_way_back(maker, &record->publication, OUTLINE_MAIN);
    json_decref(edits);
    return true;
}

static void put_line(struct maker *maker, const struct record *record, bool is_latest)
{
    const struct publication *publication = &record->publication;
    json_t *edits = edits_of(maker->studio->features, publication);
    struct outline_part standing = standing_of(maker, record);
    const char *what = records_summarise(maker, edits);
    if (what == NULL) {
        what = T(maker,
                 str_equal(publication->edits, "[]") ? MSG_LEFTOVER_ABSORBED : MSG_STUDIO_RECORD);
    }
    const char *state = standing.tone == OUTLINE_CAUTION && count_silent(record) > 0 &&
                                standing.line != NULL && publication->left_out == 0
                            ? FORMAT(maker, "%s · %s", standing.label, standing.line)
                            : standing.label;
    maker_put(maker, (struct outline_part){
                         .kind = OUTLINE_ROW,
                         .id = FORMAT(maker, "record.%s", publication->id),
                         .label = what,
                         .line = FORMAT(maker, "%s · %s", words_of_who(maker, publication), state),
                         .go = FORMAT(maker, "record/_/%s", publication->id)});
    if (is_latest) {
        maker_put(maker, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = FORMAT(maker, "back.%s", publication->id),
                                               .icon = "undo",
                                               .label = T(maker, MSG_STUDIO_TAKE_LAST_BACK),
                                               .go = FORMAT(maker, "back/_/%s", publication->id)});
    }
    json_decref(edits);
}

static void show_earlier(struct doing *doing, const struct studio_deed *deed)
{
    (void)deed;
    doing->studio->records_asked++;
}

bool studio_make_records(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    maker->page.title = T(maker, MSG_STUDIO_RECORDS);
    maker->page.line = T(maker, MSG_STUDIO_RECORDS_LINE);
    maker_put_news(maker);
    if (studio->records_n == 0) {
        maker_put_note(maker, OUTLINE_INFO, T(maker, MSG_STUDIO_NO_RECORDS), NULL);
    }
    for (size_t i = 0; i < studio->records_n; i++) {
        put_line(maker, &studio->records[i],
                 i == 0 && can_go_back(&studio->records[i].publication));
    }
    if (studio->records_more > 0) {
        maker_put(maker, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .id = "earlier-records",
                             .label = TF(maker, MSG_LIST_RECORDS_MORE,
                                         text_number(maker->arena, studio->records_more)),
                             .deed = DEED(maker, .run = show_earlier)});
    }
    records_put_drafts(maker);
    maker_put_publish(maker);
    return true;
}
