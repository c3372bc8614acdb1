/* From a path to its page, and from a touch to what it does. */
#include "features/studio/studio.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/studio.h"
#include "core/parse/moment.h"
#include "features/studio/home.h"
#include "features/studio/objects.h"
#include "features/studio/pages.h"

static bool make_page(struct maker *maker)
{
#define X(name) {#name, studio_make_##name},
    static const struct {
        const char *word;
        bool (*make)(struct maker *maker);
    } pages[] = {STUDIO_PAGE_LIST(X)};
#undef X
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        if (str_equal(pages[i].word, maker->place.page)) {
            return pages[i].make(maker);
        }
    }
    return false;
}

static struct maker make(const struct studio *studio, const char *path, enum lang lang,
                         struct arena *arena)
{
    enum { UP_MOST = 5 };
    const char *first = studio_path_of(studio, VISITOR_RESIDENT, arena);
    const char *last = studio->menu[0] != '\0' ? arena_strdup(arena, studio->menu) : first;
    for (int tries = 0;; tries++) {
        path = tries > UP_MOST                               ? "daily"
               : tries == UP_MOST                            ? first
               : path[0] == '\0' || str_starts(path, "out/") ? (tries == 0 ? last : first)
                                                             : path;
        struct maker maker = {
            .studio = studio,
            .place = place_of_path(path, arena),
            .lang = lang,
            .arena = arena,
            .wording = {studio->features, studio->copy, lang, studio_today(studio), arena},
            .page = {.up = last, .catalogue = &studio->catalogue, .at = studio->now}};
        maker.page.path = path_make(arena, maker.place.page, &maker.place.thing, maker.place.more);
        if (strlen(maker.page.path) < STUDIO_PATH_SIZE && make_page(&maker)) {
            return maker;
        }
        path = maker.page.up;
    }
}

struct studio_page studio_page(const struct studio *studio, const char *path, enum lang lang,
                               struct arena *arena)
{
    return make(studio, path, lang, arena).page;
}

const char *studio_preview_of(const struct studio *studio, const char *path, enum visitor visitor,
                              struct arena *arena)
{
    day_number day = day_of_instant(studio_page(studio, path, LANG_ZH, arena).at);
    const struct menu *menu =
        catalogue_menu_of_day(&studio->catalogue, studio->station, visitor, day);
    return menu == NULL
               ? path
               : path_make(arena, "preview",
                           &(struct thing){menu->from != 0 ? "season" : "menu", menu->id, "", ""},
                           text_number(arena, day));
}

/* ---- touches ---- */

static struct doing begin(struct studio *studio, const struct maker *maker)
{
    studio_say(studio, OUTLINE_INFO, NULL);
    studio->home.offers_take_back = false;
    studio->was_found = studio->was_refused = false;
    return (struct doing){studio,      &maker->page, maker->place,
                          maker->lang, maker->arena, maker->page.path};
}

static void note_menu(struct studio *studio, const char *path, struct arena *arena)
{
    struct place place = place_of_path(path, arena);
    struct thing menu = thing_of_object(&place.thing);
    studio->was_daily = studio->was_daily || str_equal(place.page, "daily");
    if (str_equal(place.page, "tiles") || str_equal(place.page, "home")) {
        studio->was_daily = false;
        (void)str_copy(studio->menu, sizeof studio->menu, path_make(arena, place.page, &menu, ""));
    }
}

/* Ends the arena, too. */
static struct studio_next end(const struct doing *doing, bool was_sending)
{
    struct studio *studio = doing->studio;
    struct studio_next next = {.kind = studio->sending};
    note_menu(studio, doing->page->path, doing->arena);
    note_menu(studio, doing->next, doing->arena);
    if (!studio->is_at_kiosk || !str_starts(doing->next, "group/")) {
        json_decref(studio->group);
        studio->group = NULL;
    }
    (void)str_copy(next.path, sizeof next.path, doing->next);
    next.body = studio->body.len > 0 && !was_sending ? studio->body.data : NULL;
    arena_fini(doing->arena);
    return next;
}

static const struct outline_part *find_part(const struct studio_page *page, const char *id)
{
    for (size_t i = 0; i < page->n; i++) {
        if (page->parts[i].id != NULL && str_equal(page->parts[i].id, id)) {
            return page->parts[i].state != OUTLINE_DISABLED ? &page->parts[i] : NULL;
        }
    }
    return NULL;
}

/* Nothing is edited while the draft is on its way: it would go with it. */
static bool is_sending(const struct studio *studio)
{
    return studio->body.len > 0;
}

struct studio_next studio_touch(struct studio *studio, const char *path, const char *id,
                                enum lang lang)
{
    struct arena arena = {0};
    struct maker maker = make(studio, path, lang, &arena);
    const struct outline_part *part = find_part(&maker.page, id);
    struct doing doing = begin(studio, &maker);
    bool was_sending = is_sending(studio);
    if (str_equal(id, STUDIO_UP)) {
        doing.next = maker.page.up;
    } else if (maker.page.look == STUDIO_PREVIEW && part == NULL) {
        doing.next = maker.page.up;
        studio_say(studio, OUTLINE_INFO, text_get(lang, MSG_STUDIO_ONLY_HOME));
    } else if (part != NULL && part->go != NULL) {
        doing.next = part->go;
    } else if (part != NULL && part->deed != NULL && !was_sending) {
        const struct studio_deed *deed = part->deed;
        deed->run(&doing, deed);
    }
    return end(&doing, was_sending);
}

struct studio_next objects_publish(struct studio *studio, enum lang lang)
{
    return studio_touch(studio, STUDIO_REVIEW, "publish", lang);
}

struct studio_next studio_drag(struct studio *studio, const char *path, const char *id,
                               const char *onto, enum lang lang)
{
    struct arena arena = {0};
    struct maker maker = make(studio, path, lang, &arena);
    const struct outline_part *from = find_part(&maker.page, id),
                              *to = find_part(&maker.page, onto);
    struct doing doing = begin(studio, &maker);
    bool was_sending = is_sending(studio);
    if (from != NULL && to != NULL && from->kind == OUTLINE_TILE && to->kind == OUTLINE_TILE &&
        !was_sending) {
        struct thing tile = maker.place.thing;
        tile.item = strchr(from->id, '.') + 1;
        tiles_move(&doing, &tile, strchr(to->id, '.') + 1);
    }
    return end(&doing, was_sending);
}

/* ---- what is typed ---- */

/* Without blanks at its ends; but wide ones may indent what follows. */
static char *trimmed(const char *text, struct arena *arena)
{
    text = utf8_is_valid(text, strlen(text)) ? text + strspn(text, " \n") : "\x01";
    size_t len = strlen(text), end = 0;
    for (size_t at = 0, bytes = 0; at < len; at += bytes) {
        uint32_t point = utf8_next(text + at, len - at, &bytes);
        end = point == ' ' || point == '\n' || point == 0xa0 || point == 0x3000 ? end : at + bytes;
    }
    return arena_strndup(arena, text, end);
}

/* A text that is no time stays as it is, to be refused. */
static const char *clock_of(const char *typed, struct arena *arena)
{
    (void)moment_respell(MOMENT_TIME, (struct moment_window){0}, LANG_ZH, arena, &typed);
    return typed;
}

/* NULL: nothing was typed, and nothing needs to be. */
static json_t *value_of(const struct maker *maker, const char *const text[LANG_COUNT])
{
    enum studio_input_kind kind = maker->page.input.kind;
    char *first = trimmed(text[LANG_ZH], maker->arena);
    const char *english =
        kind == STUDIO_LINE || kind == STUDIO_LINES ? trimmed(text[LANG_EN], maker->arena) : "";
    if (first[0] == '\0') {
        return maker->key.is_required || english[0] != '\0' ? json_string("") : NULL;
    }
    if (kind == STUDIO_LINE || kind == STUDIO_LINES) {
        return json_make_text(first, english);
    }
    utf8_tidy_typed(first);
    for (char *at = first; kind == STUDIO_PHONE && *at != '\0'; at++) {
        *at = *at == ' ' ? '-' : *at;
    }
    return json_string(kind == STUDIO_CLOCK ? clock_of(first, maker->arena) : first);
}

uint64_t studio_stamp(const struct studio_input *input)
{
    uint64_t hash = HASH_BEGIN;
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        hash = hash_part(hash, input->text[lang] != NULL ? input->text[lang] : "");
    }
    return hash;
}

bool studio_is_stale(struct studio *studio, const char *path, uint64_t stamp, enum lang lang)
{
    struct arena arena = {0};
    struct studio_input input = studio_page(studio, path, lang, &arena).input;
    bool is = input.kind != STUDIO_NO_INPUT && studio_stamp(&input) != stamp;
    if (is) {
        enum { QUOTED = 20 };
        char *now = arena_strdup(&arena, input.text[LANG_ZH]);
        while (utf8_count(now) > QUOTED) {
            utf8_drop_last(now);
        }
        studio_say(studio, OUTLINE_CAUTION, text_fmt(&arena, lang, MSG_STUDIO_STALE, now));
    }
    arena_fini(&arena);
    return is;
}

const char *studio_try(const struct studio *studio, const char *path,
                       const char *const text[LANG_COUNT], enum lang lang, struct arena *arena)
{
    struct maker maker = make(studio, path, lang, arena);
    json_t *value = maker.write != NULL ? value_of(&maker, text) : NULL;
    const char *wrong = value != NULL ? content_key_check(&maker.key, value, lang, arena) : NULL;
    if (value != NULL && maker.page.input.kind == STUDIO_CLOCK) {
        int32_t second = 0;
        const char *unread = moment_read_time(trimmed(text[LANG_ZH], arena), lang, arena, &second);
        wrong = unread != NULL ? unread : wrong;
    }
    json_decref(value);
    return wrong;
}

struct studio_next studio_write(struct studio *studio, const char *path,
                                const char *const text[LANG_COUNT], enum lang lang)
{
    struct arena arena = {0};
    const char *wrong = studio_try(studio, path, text, lang, &arena);
    struct maker maker = make(studio, path, lang, &arena);
    struct doing doing = begin(studio, &maker);
    bool was_sending = is_sending(studio);
    if (wrong != NULL) {
        studio_say(studio, OUTLINE_WRONG, wrong);
    } else if (maker.write != NULL && !was_sending) {
        json_t *value = value_of(&maker, text);
        maker.write(&doing, value);
        json_decref(value);
    }
    return end(&doing, was_sending);
}

/* ---- what became of an op ---- */

struct studio_next studio_answered(struct studio *studio, enum status status,
                                   const struct verdict *verdict, const struct op_id *op,
                                   enum lang lang)
{
    struct studio_next next = {.kind = studio->sending};
    bool is_edit = studio->sending == OP_EDIT;
    bool is_taken =
        status == OK && (verdict->code == VERDICT_ACCEPTED || verdict->code == VERDICT_PROVISIONAL);
    buf_clear(&studio->body);
    if (is_edit && is_taken) {
        hex_encode(op->bytes, sizeof op->bytes, studio->sent);
        studio_begin_anew(studio);
    } else if (!is_taken) {
        const char *why =
            status == OK ? text_word(lang, "studio_refused", reason_word(verdict->reason)) : NULL;
        why = why == NULL && status == OK ? text_word(lang, "reason", reason_word(verdict->reason))
                                          : why;
        studio_say(studio, OUTLINE_WRONG, why != NULL ? why : text_get(lang, MSG_STUDIO_FAILED));
    }
    studio->is_unkept = true;
    (void)snprintf(next.path, sizeof next.path, "record/_/%s", studio->sent);
    if (studio->home.is_sent && (!is_taken || home_report(studio, lang))) {
        (void)str_copy(next.path, sizeof next.path, studio->home.path);
    } else if (is_edit && !is_taken) {
        (void)str_copy(next.path, sizeof next.path, STUDIO_REVIEW);
    }
    studio->home.is_sent = false;
    return next;
}

static const char *join_reminders(const char *first, const char *next, enum lang lang,
                                  struct arena *arena)
{
    return first == NULL  ? next
           : next == NULL ? first
                          : text_fmt(arena, lang, MSG_LEFTOVER_AFTER_OWN, first, next);
}

const char *studio_reminder(struct store *store, const struct member *member, const char *station,
                            enum lang lang, struct arena *arena)
{
    const struct unpublished *drafts = NULL;
    const char *said = leftovers_remind(store, member, station, lang, arena);
    const char *own = NULL, *other = NULL;
    for (size_t i = unpublished_list(store, station, arena, &drafts); i-- > 0;) {
        const struct unpublished *draft = &drafts[i];
        bool is_here = draft->kiosk[0] == '\0', is_own = str_equal(draft->member, member->id);
        const char *words = text_fmt(arena, lang, MSG_STUDIO_DRAFT_OF, draft->name,
                                     is_here ? text_get(lang, MSG_STUDIO_HERE)
                                             : kiosk_name(store, arena, lang, draft->kiosk));
        if (is_here && is_own) {
            own =
                text_get(lang, draft->was_refused ? MSG_STUDIO_OWN_REFUSED : MSG_STUDIO_OWN_DRAFT);
        } else if (!is_here && (is_own || member->role == MEMBER_HEAD)) {
            /* It may be a refused publication, which its author believes to be in force. */
            said = join_reminders(words, said, lang, arena);
        } else {
            other = words;
        }
    }
    const char *retired = unpublished_find_lost(store, station, member->id, arena);
    if (own == NULL && retired != NULL) {
        own = text_fmt(arena, lang, MSG_DRAFTS_OF_OTHERS_LOST,
                       kiosk_name(store, arena, lang, retired));
    }
    said = join_reminders(own, said, lang, arena);
    return said != NULL ? said : other;
}
