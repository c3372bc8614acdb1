/* The random actions of staff on the timetables. Each is applied both to the product and to the
 * reference model. */
#include <stdlib.h>

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "features/studio/objects.h"
#include "features/studio/state.h"
#include "features/timetables/history.h"
#include "support/check.h"

static struct editor *find_editor(struct history *h, int programme)
{
    struct editor *editor = &h->editors[programme / SORTS % STATIONS];
    studio_follow(editor->studio,
                  &(struct studio_world){.store = h->world.hub.store, .now = h->world.clock.wall});
    return editor;
}

static enum content_kind find_kind(int programme)
{
    if (programme == CALENDAR) {
        return CONTENT_CALENDAR;
    }
    return model_sort(programme) == ROOM ? CONTENT_ROOM : CONTENT_SERIES;
}

/* Returns how many people have to be notified according to the editor's review of the draft. */
static int read_review(struct history *h, const struct editor *editor)
{
    struct object_sentences sentences = objects_affected(editor->studio, LANG_EN, &h->arena);
    int people = 0;
    for (size_t i = 0; i < sentences.n; i++) {
        const char *number = strstr(sentences.all[i], "”: ");
        history_note(h, "  the review says: %s", sentences.all[i]);
        if (number != nullptr && strstr(number, "notify") != nullptr) {
            people += (int)strtol(number + strlen("”: "), nullptr, 10);
        }
    }
    return people;
}

static void give_up(struct history *h, struct editor *editor, const char *why)
{
    history_note(h, "  refused: %s", why);
    history_count(h, SEEN_EDIT_REFUSED, true);
    studio_begin_anew(editor->studio);
}

/* Publishes the editor's draft for the days from `one.from` to `one.until`. Returns false if the
 * product refuses it. */
static bool publish(struct history *h, struct model_publication one, const char *object)
{
    int now = history_now(h), n = h->model.publications_len;
    struct editor *editor = &h->editors[one.about.programme / SORTS % STATIONS];
    studio_set_days(editor->studio, one.from > now ? day_of_instant(history_instant(one.from)) : 0,
                    one.until != FOR_GOOD ? day_of_instant(history_instant(one.until - 1)) : 0);
    int announced = read_review(h, find_editor(h, one.about.programme));
    editor_do(editor, "@review");
    if (editor_can(editor, "publish")) {
        editor_do(editor, "publish");
    }
    if (!str_starts(editor->path, "record/_/")) {
        give_up(h, editor, reason_word(editor->verdict.reason));
        return false;
    }
    h->published[n].op = arena_strdup(&h->arena, editor->path + strlen("record/_/"));
    h->published[n].object = object;
    h->model.publications[h->model.publications_len++] = one;
    model_follow(&h->model, now);
    station_settle(&h->world);
    checks_compare_sessions(h);
    int affected = checks_compare_tickets(h);
    if (announced != affected) {
        check_fail("review: it counts %d people, and %d are affected", announced, affected);
    }
    history_count(h, SEEN_REVIEW, affected > 0);
    return true;
}

/* Puts the object into the editor's draft, and takes ownership of it. Returns its id, or NULL if
 * the editor refuses it. */
static const char *put(struct history *h, struct editor *editor, enum content_kind kind,
                       const char *id, json_t *object)
{
    struct object_change change = {.kind = kind, .id = id, .object = object};
    struct object_result result = objects_put(editor->studio, &change, LANG_EN, &h->arena);
    json_decref(object);
    if (result.errors > 0) {
        give_up(h, editor, result.problems[0].text);
    }
    return result.errors > 0 ? nullptr : result.id;
}

static bool retire(struct history *h, struct editor *editor, enum content_kind kind, const char *id)
{
    struct object_sentences obstacles =
        objects_retire(editor->studio, kind, id, LANG_EN, &h->arena).obstacles;
    if (obstacles.n > 0) {
        give_up(h, editor, obstacles.all[0]);
    }
    return obstacles.n == 0;
}

/* ---- timetables ---- */

/* Picks a random key to edit. Keys whose change affects a ticket are picked more often. */
static enum key pick_key(struct history *h)
{
    static const enum key weighty[] = {KEY_STARTS, KEY_ENDS,         KEY_SLOT_MINUTES,
                                       KEY_WHERE,  KEY_SLOT_MINUTES, KEY_EXCEPT,
                                       KEY_ROOM,   KEY_CAPACITY,     KEY_RETIRED};
    int n = sizeof weighty / sizeof weighty[0], i = history_pick(h, 0, KEYS + 2 * n - 1);
    return i < KEYS ? (enum key)i : weighty[i % n];
}

static void pick_values(struct history *h, struct model_publication *one)
{
    int programme = one->about.programme, wanted = history_pick(h, 1, 3);
    struct timetable today = model_timetable(&h->model, programme, history_now(h) / DAY);
    one->before = today;
    for (int tries = 0; tries < 40 && wanted > 0 && today.of[KEY_RETIRED] == 0; tries++) {
        enum key key = programme == CALENDAR ? KEY_HOLIDAYS : pick_key(h);
        int value = content_pick(h, programme, key);
        if (value >= 0 && value != today.of[key] && (key != KEY_RETIRED || one->keys == 0)) {
            one->keys |= 1U << key;
            one->values.of[key] = value;
            wanted = key == KEY_RETIRED || key == KEY_HOLIDAYS ? 0 : wanted - 1;
        }
    }
}

static bool draft_values(struct history *h, const struct model_publication *one)
{
    int programme = one->about.programme;
    struct editor *editor = find_editor(h, programme);
    const char *id = content_id(programme), *words = "";
    json_t *object = objects_get(editor->studio, find_kind(programme), id);
    for (enum key key = 0; key < KEYS; key++) {
        if ((one->keys >> key & 1) != 0) {
            content_set(object, programme, key, one->values.of[key]);
            words = arena_printf(&h->arena, "%s %s=%d", words, content_key_name(key),
                                 one->values.of[key]);
        }
    }
    history_note(h, "publication %d: %s%s, %s", h->model.publications_len, id, words,
                 history_say_hours(h, (struct hours){one->from, one->until}));
    CHECK(object != nullptr);
    if (object == nullptr || one->keys == 1U << KEY_RETIRED) {
        json_decref(object);
        return retire(h, editor, find_kind(programme), id);
    }
    return put(h, editor, find_kind(programme), id, object) != nullptr;
}

void staff_edit(struct history *h)
{
    int now = history_now(h), first = now / DAY + history_pick(h, 0, 1) * history_pick(h, 1, 3);
    struct model_publication one = {
        .about.programme = history_pick(h, 0, 9) == 0 ? CALENDAR : history_pick_date(h).programme,
        .from = first > now / DAY ? first * DAY : now,
        .until = history_pick(h, 0, 1) == 0 ? FOR_GOOD : (first + history_pick(h, 1, 3)) * DAY};
    pick_values(h, &one);
    if (one.keys != 0 && draft_values(h, &one) && publish(h, one, nullptr)) {
        history_count(h, one.from > now ? SEEN_EDIT_DATED : SEEN_EDIT_NOW, true);
        for (int key = 0; key < KEYS; key++) {
            h->tally->edits[key] += (int)(one.keys >> key & 1);
        }
    }
}

void staff_take_back(struct history *h)
{
    int now = history_now(h), n = h->model.publications_len;
    int i = n > 0 ? n - 1 - history_pick(h, 0, history_pick(h, 0, n - 1)) : 0;
    struct model_publication *one = &h->model.publications[i];
    if (n == 0 || one->until <= now) {
        return;
    }
    history_note(h, "publication %d is taken back", i);
    const char *members = arena_printf(&h->arena, "\"station\":\"%s\",\"op\":\"%s\"",
                                       content_station(one->about.programme), h->published[i].op);
    CHECK_INT(editor_send(&h->editors[0], OP_EDIT_BACK, members).reason, REASON_NONE);
    history_count(h, SEEN_TAKE_BACK, true);
    history_count(h, SEEN_RETURN, one->from <= now && one->keys == 1U << KEY_RETIRED);
    one->until = now;
    model_follow(&h->model, now);
}

/* ---- single sessions ---- */

static bool is_open(const struct history *h, struct date_of date)
{
    const struct model_session *session = model_session(&h->model, date);
    return session->exists && !session->is_off && session->hours.end > history_now(h);
}

/* Adds an object to the draft, as the staff's pages for sessions do. Takes ownership of the object,
 * and returns its id. */
static const char *draft_object(struct history *h, int programme, const char *kind, json_t *object,
                                const char *replaced)
{
    struct studio *studio = find_editor(h, programme)->studio;
    const char *id = arena_printf(&h->arena, "one-%d", h->model.publications_len);
    json_t *edits = json_array();
    json_object_update_new(object,
                           json_pack("{ss ss}", "id", id, "station", content_station(programme)));
    if (replaced != nullptr) {
        edit_append(edits, &(struct edit){{kind, replaced, "", ""},
                                          copy_object(studio->base, kind, replaced),
                                          nullptr});
    }
    edit_append(edits, &(struct edit){{kind, id, "", ""}, nullptr, object});
    studio_step_to(studio, edits);
    json_decref(object);
    return id;
}

/* Moves a random session. A second move of the same session replaces the first, as on the staff's
 * page. */
void staff_move(struct history *h)
{
    int now = history_now(h), start = (now / DAY + history_pick(h, 0, 4)) * DAY;
    struct date_of date = history_pick_date(h);
    const struct model_session *session = model_session(&h->model, date);
    start += history_pick(h, 18, 32) * HALF_HOUR;
    if (model_sort(date.programme) == ROOM || !is_open(h, date) || start <= now) {
        return;
    }
    struct model_publication one = {MOVES,
                                    date,
                                    now,
                                    FOR_GOOD,
                                    .moved_to = {start, start},
                                    .moved_where = history_pick(h, 0, 2) == 0 ? 4 : 0};
    one.moved_to.end += history_pick(h, 2, 4) * HALF_HOUR;
    history_note(h, "publication %d: %s moves to %s %s", h->model.publications_len,
                 content_session(h, date), history_say_hours(h, one.moved_to),
                 content_place(one.moved_where));
    bool replaces = session->move != nullptr && session->move->until == FOR_GOOD;
    ptrdiff_t old = replaces ? session->move - h->model.publications : 0;
    const char *id = draft_object(
        h, date.programme, "change",
        json_pack("{ss so so so s{ss} so*}", "session", content_session(h, date), "date",
                  content_day(start / DAY), "starts", content_clock(start), "ends",
                  content_clock(one.moved_to.end), "why", "zh", "下雨", "where",
                  one.moved_where != 0 ? json_make_text(content_place(one.moved_where), "")
                                       : nullptr),
        replaces ? h->published[old].object : nullptr);
    if (publish(h, one, id)) {
        history_count(h, SEEN_MOVE, true);
    }
}

void staff_close_session(struct history *h)
{
    int now = history_now(h);
    struct date_of date = history_pick_date(h);
    if (!is_open(h, date)) {
        return;
    }
    history_note(h, "publication %d: a notice closes %s", h->model.publications_len,
                 content_session(h, date));
    const char *id =
        draft_object(h, date.programme, "notice",
                     json_pack("{ss s{ss} so so s[s]}", "kind", "closed", "title", "zh", "修灯",
                               "from", content_day(now / DAY), "until", content_day(DAYS),
                               "sessions", content_session(h, date)),
                     nullptr);
    struct model_publication one = {.does = CLOSES, .about = date, .from = now, .until = FOR_GOOD};
    history_count(h, SEEN_NOTICE, publish(h, one, id));
}

static void say_whether_held(struct history *h, struct date_of date, bool is_off)
{
    const char *members =
        arena_printf(&h->arena, "\"session\":\"%s\",\"note\":\"下雪\"", content_session(h, date));
    struct verdict verdict =
        editor_send(&h->editors[0], is_off ? OP_SESSION_OFF : OP_SESSION_ON, members);
    history_note(h, "%s is %s %s", content_session(h, date), is_off ? "called off" : "held",
                 reason_word(verdict.reason));
    if (verdict.code == VERDICT_ACCEPTED) {
        history_count(h, is_off ? SEEN_CALL_OFF : SEEN_HELD, true);
        h->model.is_called_off[date.programme][date.day][date.slot] = is_off;
        model_follow(&h->model, history_now(h));
    }
}

void staff_call_off(struct history *h)
{
    say_whether_held(h, history_pick_date(h), true);
}

void staff_hold(struct history *h)
{
    for (int tries = 0; tries < 40; tries++) {
        struct date_of date = history_pick_date(h);
        if (h->model.is_called_off[date.programme][date.day][date.slot]) {
            say_whether_held(h, date, false);
            return;
        }
    }
}
