/* 改菜单: from an address to a page of the studio, and from a form to what it does there. The
 * station stands in each address and the page in each form, so tabs do not lead each other on. */
#include "hub/web/studio/editing.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/editable.h"
#include "core/content/load/key_forms.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/studio.h"
#include "features/publishing/publication.h"
#include "features/studio/drafts.h"
#include "hub/form/form.h"
#include "hub/web/counter_private.h"
#include "hub/web/outline/input_choices.h"
#include "hub/web/page_studio.h"
#include "hub/web/station.h"
#include "service/setup/stopping/resettle.h"

/* STATION/PATH taken apart, in the arena. */
struct address {
    const char *station, *path;
};

/* What no station and no path can be is none. */
static struct address address_of(const char *at, struct arena *arena)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789-_./";
    size_t len = strcspn(at, "/");
    const char *path = at + len + (at[len] == '/');
    bool is_station = len < KIOSK_ID_SIZE && strspn(at, letters) >= len;
    bool is_path = strlen(path) < STUDIO_PATH_SIZE && path[strspn(path, letters)] == '\0';
    return (struct address){arena_strndup(arena, at, is_station ? len : 0),
                            arena_strdup(arena, is_path ? path : "")};
}

/* After COUNTER_ROOT. Without its first slash it is the key of the page's draft. */
static const char *link_of(struct address address, struct arena *arena)
{
    return arena_printf(arena, COUNTER_STUDIO "/%s/%s", address.station, address.path);
}

/* A form names its draft and step as KEY.SERIAL.STEPS. That of a review adds a dash and a stamp. */
static const char *turn_of(const struct sitting *sitting, const struct studio_page *page,
                           struct arena *arena)
{
    const char *turn =
        arena_printf(arena, "%s.%" PRIu64 ".%" PRIu64, studio_draft_key(sitting->studio),
                     sitting->serial, sitting->steps);
    uint64_t stamp = studio_stamp_review(sitting->studio, page);
    return stamp != 0 ? arena_printf(arena, "%s-%" PRIx64, turn, stamp) : turn;
}

/* Only the stamp counts for a review. Another browser may have opened the draft without changing
 * it, and a resident may have booked what it cancels. */
static bool is_same_turn(const char *sent, const char *now)
{
    const char *stamp = strchr(now, '-');
    return stamp != NULL ? str_equal(sent + strcspn(sent, "-"), stamp)
                         : str_equal(sent + strcspn(sent, "."), strchr(now, '.'));
}

/* Two browsers would each store their own copy of a draft over the other's. So the member's drafts
 * are open in only one, and the browser that the member returns to reads them anew. */
static void close_elsewhere(struct turn *turn, const char *station)
{
    for (size_t i = 0; i < turn->counter->sessions.len; i++) {
        struct session *other = &turn->counter->sessions.all[i];
        if (other != turn->session && str_equal(other->member, turn->member.id)) {
            sitting_close(&other->sittings, station);
        }
    }
}

/* NULL: the member may not, and the answer says so. */
static struct sitting *enter_station(struct turn *turn, struct address address, bool with_seats)
{
    const struct env *env = turn->counter->env;
    const struct catalogue *catalogue = store_catalogue(turn->store);
    struct studio_world world = {
        .store = turn->store, .now = env->wall(env->ctx), .resettle = resettle_station};
    if (catalogue == NULL || catalogue_find_station(catalogue, address.station) == NULL ||
        !publication_may(turn->store, &turn->member, address.station)) {
        bool may = publication_may(turn->store, &turn->member, turn->member.station);
        counter_refuse(turn, 403, may ? MSG_COUNTER_STUDIO_NOT_YOURS : MSG_STUDIO_WHO_MAY);
        return NULL;
    }
    (void)str_copy(turn->station, sizeof turn->station, arena_strdup(turn->arena, address.station));
    station_remember(turn);
    struct sitting *sitting = sitting_find(&turn->session->sittings, address.station);
    if (sitting == NULL) {
        pthread_mutex_lock(&turn->counter->mutex);
        close_elsewhere(turn, address.station);
        uint64_t serial = ++turn->counter->sittings_opened;
        pthread_mutex_unlock(&turn->counter->mutex);
        sitting =
            sitting_open(&turn->session->sittings, &world, &turn->member, address.station, serial);
        /* The studio must see her arrive at the home editor, so that its pages lead back there. */
        str_copy(sitting->shown, sizeof sitting->shown,
                 str_starts(address.path, "home") ? "" : address.path);
    }
    sitting_follow(sitting, &world, turn->lang);
    if (with_seats) {
        sitting_note_seats(sitting, &world);
    }
    return sitting;
}

static struct sitting *enter(struct turn *turn, struct address address)
{
    return enter_station(turn, address, true);
}

struct sitting *editing_enter(struct turn *turn, const char *station)
{
    return enter_station(turn, (struct address){station, ""}, false);
}

enum counter_next editing_go_to(struct turn *turn, struct sitting *sitting, const char *link)
{
    struct counter_job *job = turn->job;
    if (!studio_take_draft(sitting->studio, &job->draft) && job->said.len == 0) {
        counter_redirect(turn->answer, link);
        return COUNTER_ANSWERS;
    }
    job->sitting = sitting->serial;
    str_copy(job->link, sizeof job->link, link);
    return COUNTER_CHANGES;
}

static enum counter_next go_on(struct turn *turn, struct sitting *sitting, const char *path)
{
    return editing_go_to(turn, sitting, studio_link(turn->arena, sitting->station, path));
}

/* ---- pages ---- */

/* A link is a touch, too: what the studio said of the last one is over, and it notes the menu. */
static void arrive(struct turn *turn, struct sitting *sitting, const char *path)
{
    if (str_equal(path, sitting->shown) || turn->request->is_by_itself) {
        return;
    }
    (void)studio_touch(sitting->studio, path, "", turn->lang);
    str_copy(sitting->shown, sizeof sitting->shown, path);
}

static void show_page(struct turn *turn, struct sitting *sitting, struct address address)
{
    struct html html;
    const char *link = link_of(address, turn->arena);
    struct web_draft draft =
        draft_for_page(&turn->author, link + 1, link, draft_title_of(MSG_STUDIO_TITLE));
    struct studio_page page = studio_page(sitting->studio, address.path, turn->lang, turn->arena);
    if (page.input.kind != STUDIO_NO_INPUT && draft.fields[0] != '\0') {
        (void)input_choices_catch_up(&page, &draft.fields, turn->arena);
    }
    struct studio_view view = {
        .studio = sitting->studio,
        .previews = turn->counter->previews,
        .preview_order = turn->request->preview,
        .member = turn->member.id,
        .page = &page,
        .outline = studio_outline(&page),
        .path = page.path,
        .station = sitting->station,
        .names_station = turn_chooses_station(turn),
        .turn = turn_of(sitting, &page, turn->arena),
        .draft = page.input.kind != STUDIO_NO_INPUT || draft.fields[0] != '\0' ? &draft : NULL,
        .is_outdated = sitting->is_outdated};
    counter_begin_page(turn, &html);
    page_studio(&html, &view);
    counter_answer_page(turn->answer, 200, html_end(&html));
    sitting->is_outdated = false;
}

static const char *next_step(const char **at, struct arena *arena)
{
    const char *step = *at;
    size_t len = strcspn(step, "/");
    *at += len + (step[len] == '/');
    return arena_strndup(arena, step, len);
}

/* A kiosk edits hours, holidays, amenities, gifts and notices on the studio's pages, and a browser
 * in the content editor. Returns the editor's address for such a page, or NULL. */
static const char *find_form(struct address address, struct arena *arena)
{
    const uint64_t moved =
        KIND(STATION) | KIND(CALENDAR) | KIND(AMENITY) | KIND(GIFT) | KIND(NOTICE);
    const char *page = next_step(&address.path, arena), *word = next_step(&address.path, arena);
    const char *id = next_step(&address.path, arena);
    enum content_kind kind = thing_kind(&(struct thing){.kind = word});
    /* The review page leads from a problem of any object to "thing". */
    bool is_of_form = (moved >> kind & 1U) != 0
                          ? key_list_has("thing key list new", page)
                          : str_equal(page, "thing") && editable_find(kind) != NULL;
    if (!is_of_form) {
        return NULL;
    }
    word = content_kind_word(editable_find(kind)->kind);
    return id_is_valid(id)
               ? arena_printf(arena, COUNTER_CONTENT "/%s/edit/%s?station=%s", word, id,
                              address.station)
               : arena_printf(arena, COUNTER_CONTENT "/%s?station=%s", word, address.station);
}

enum counter_next editing_show(struct turn *turn)
{
    const char *at = turn->request->path + strlen(COUNTER_STUDIO);
    struct address address = address_of(at + (at[0] == '/'), turn->arena);
    if (address.station[0] == '\0') {
        address = (struct address){turn_station(turn), "home"};
    }
    struct sitting *sitting = enter(turn, address);
    if (sitting == NULL) {
        return COUNTER_ANSWERS;
    }
    const char *moved = find_form(address, turn->arena);
    if (moved != NULL) {
        return turn_go(turn, moved);
    }
    if (str_equal(address.path, STUDIO_AFTER)) {
        return go_on(turn, sitting, sitting->after);
    }
    studio_open_draft_of_path(sitting->studio, address.path, false);
    if (address.path[0] == '\0') { /* what visitors see today, not what was looked at last */
        address.path = studio_path_of(sitting->studio, VISITOR_RESIDENT, turn->arena);
    }
    arrive(turn, sitting, address.path);
    /* What others have published may have changed the draft. */
    if (go_on(turn, sitting, address.path) == COUNTER_CHANGES) {
        return COUNTER_CHANGES;
    }
    show_page(turn, sitting, address);
    return COUNTER_ANSWERS;
}

/* ---- forms ---- */

struct sent {
    struct address address;
    char part[STUDIO_PATH_SIZE], onto[STUDIO_PATH_SIZE], turn[80], stamp[20];
    bool is_written; /* no part was touched */
    const char *text[LANG_COUNT];
};

static struct sent take_sent(const struct turn *turn)
{
    const char *form = turn->request->form;
    char at[SITTING_AT_SIZE], lines[2];
    struct sent sent;
    form_take(form, "at", at, sizeof at);
    form_take(form, "part", sent.part, sizeof sent.part);
    form_take(form, "onto", sent.onto, sizeof sent.onto);
    form_take(form, "turn", sent.turn, sizeof sent.turn);
    form_take(form, "stamp", sent.stamp, sizeof sent.stamp);
    form_take(form, "lines", lines, sizeof lines);
    sent.address = address_of(at, turn->arena);
    sent.is_written = sent.part[0] == '\0';
    sent.text[LANG_ZH] = form_take_pasted(form, "zh", lines[0] != '\0', turn->arena);
    sent.text[LANG_EN] = form_take_pasted(form, "en", lines[0] != '\0', turn->arena);
    return sent;
}

/* Its page is gone, and another one's part may have the same id; or it would give out what was
 * done in another tab since, unseen. */
static bool is_outdated(const struct turn *turn, const struct sitting *sitting,
                        const struct sent *sent)
{
    struct studio_page page =
        studio_page(sitting->studio, sent->address.path, turn->lang, turn->arena);
    bool is_final = false;
    for (size_t i = 0; i < page.n; i++) {
        is_final = is_final || (page.parts[i].is_final && str_equal(page.parts[i].id, sent->part));
    }
    return !str_equal(page.path, sent->address.path) ||
           (is_final && !is_same_turn(sent->turn, turn_of(sitting, &page, turn->arena)));
}

static void open_draft(const struct turn *turn, struct sitting *sitting, const struct sent *sent)
{
    const char *path = sent->address.path;
    if (studio_is_about_draft(path) && strchr(sent->turn, '.') != NULL) {
        studio_open_draft_by_key(sitting->studio,
                                 arena_strndup(turn->arena, sent->turn, strcspn(sent->turn, ".")));
    } else {
        studio_open_draft_of_path(sitting->studio, path, true);
    }
}

static struct studio_next act(struct turn *turn, struct sitting *sitting, const struct sent *sent)
{
    const char *path = sent->address.path;
    if (!sent->is_written) {
        return sent->onto[0] != '\0'
                   ? studio_drag(sitting->studio, path, sent->part, sent->onto, turn->lang)
                   : studio_touch(sitting->studio, path, sent->part, turn->lang);
    }
    struct studio_next next = {0};
    const char *form = turn->request->form;
    struct studio_page page = studio_page(sitting->studio, path, turn->lang, turn->arena);
    if (!input_choices_catch_up(&page, &form, turn->arena) && sent->stamp[0] != '\0' &&
        studio_is_stale(sitting->studio, path, strtoull(sent->stamp, NULL, 16), turn->lang)) {
        str_copy(next.path, sizeof next.path, path);
        return next;
    }
    size_t n = 0;
    const char *const *chosen = input_choices_read(form, turn->arena, &n);
    studio_choose(sitting->studio, path, chosen, n);
    const char *const text[LANG_COUNT] = {
        [LANG_ZH] = form_take_pasted(form, "zh", page.input.kind == STUDIO_LINES, turn->arena),
        [LANG_EN] = form_take_pasted(form, "en", page.input.kind == STUDIO_LINES, turn->arena)};
    next = studio_write(sitting->studio, path, text, turn->lang);
    if (!str_equal(next.path, path)) {
        counter_discard_draft(turn, link_of(sent->address, turn->arena) + 1);
    }
    return next;
}

enum counter_next editing_take(struct turn *turn)
{
    struct sent sent = take_sent(turn);
    turn->job->uses_kept = false; /* `act` decides when a text is used */
    struct sitting *sitting = enter(turn, sent.address);
    uint64_t form = hash_text(HASH_BEGIN, turn->request->form);
    if (sitting == NULL) {
        return COUNTER_ANSWERS;
    }
    if (form == sitting->form) { /* a double click */
        if (sent.is_written && !str_equal(sitting->after, sent.address.path)) {
            counter_discard_draft(turn, link_of(sent.address, turn->arena) + 1);
        }
        return go_on(turn, sitting, STUDIO_AFTER);
    }
    open_draft(turn, sitting, &sent);
    if (is_outdated(turn, sitting, &sent)) {
        sitting->is_outdated = true;
        return go_on(turn, sitting, sent.address.path);
    }
    struct studio_next next = act(turn, sitting, &sent);
    sitting->steps++;
    sitting->form = form;
    str_copy(sitting->after, sizeof sitting->after, next.path);
    str_copy(sitting->shown, sizeof sitting->shown, next.path);
    if (next.body != NULL) {
        signed_whole(turn, next.kind, next.body);
    }
    return go_on(turn, sitting, next.body != NULL ? STUDIO_AFTER : next.path);
}

enum counter_next editing_try(struct turn *turn)
{
    struct sent sent = take_sent(turn);
    struct sitting *sitting = NULL;
    struct buf json = {0};
    if (turn->found != SESSION_IN) {
        counter_refuse(turn, 403, MSG_COUNTER_OLD_PAGE);
    } else {
        sitting = enter(turn, sent.address);
    }
    if (sitting != NULL) {
        open_draft(turn, sitting, &sent);
        const char *wrong =
            studio_try(sitting->studio, sent.address.path, sent.text, turn->lang, turn->arena);
        buf_printf(&json, "{\"zh\":%zu,\"en\":%zu,\"wrong\":", utf8_count(sent.text[LANG_ZH]),
                   utf8_count(sent.text[LANG_EN]));
        buf_put_json(&json, wrong != NULL ? wrong : "");
        buf_putc(&json, '}');
        *turn->answer = (struct counter_answer){.status = 200,
                                                .type = "application/json",
                                                .body = arena_strdup(turn->arena, json.data),
                                                .body_len = json.len};
        buf_fini(&json);
    }
    return COUNTER_ANSWERS;
}
