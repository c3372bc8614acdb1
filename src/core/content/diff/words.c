#include "core/content/diff/words.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/groups.h"
#include "core/content/diff/describe.h"
#include "core/content/diff/difference.h"
#include "core/content/diff/offer.h"
#include "core/domain/session.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/text.h"

#define SAY(wording, msg, ...) text_fmt((wording)->arena, (wording)->lang, msg, __VA_ARGS__)

const char *words_of_day(const struct wording *wording, day_number day)
{
    enum { NEAR_DAYS = 180 };
    const char *words = text_day(wording->arena, wording->lang, instant_of_day(day, 0));
    bool is_near = day > wording->today - NEAR_DAYS && day < wording->today + NEAR_DAYS;
    return is_near ? words
                   : SAY(wording, MSG_EDIT_YEAR, text_number(wording->arena, date_of_day(day).year),
                         words);
}

const char *words_brief(const struct wording *wording, const char *text, size_t most)
{
    size_t len = strlen(text), end = 0, last = 0;
    for (size_t n = 0, bytes = 0; n < most && end < len; n++, end += bytes) {
        last = end;
        (void)utf8_next(text + end, len - end, &bytes);
    }
    char *line = arena_strndup(wording->arena, text, end == len ? len : last);
    for (char *at = line; *at != '\0'; at++) {
        *at = *at == '\n' ? ' ' : *at;
    }
    return end == len ? line : arena_printf(wording->arena, "%s…", line);
}

const char *words_quote_change(const struct wording *wording, const json_t *text,
                               const json_t *other)
{
    enum { QUOTED = 40, CONTEXT = 12 };
    const char *words = json_text(text, wording->lang), *others = json_text(other, wording->lang);
    size_t len = strlen(words), same = 0, start = 0, bytes = 0;
    for (size_t at = 0; at < len; at += bytes, same++) {
        (void)utf8_next(words + at, len - at, &bytes);
        if (strncmp(words + at, others + at, bytes) != 0) {
            break;
        }
    }
    if (same < QUOTED - CONTEXT || str_equal(words, others)) {
        return words_brief(wording, words, QUOTED);
    }
    for (; same > CONTEXT; same--, start += bytes) {
        (void)utf8_next(words + start, len - start, &bytes);
    }
    return arena_printf(wording->arena, "…%s", words_brief(wording, words + start, QUOTED));
}

static const char *name_of(const struct wording *wording, const json_t *object, const char *key)
{
    const char *name = json_text(json_object_get(object, key), wording->lang);
    return arena_strdup(wording->arena, name[0] != '\0' ? name : json_word(object, "id"));
}

static const char *words_of_session(const struct wording *wording, const char *session)
{
    struct session_ref ref;
    if (!session_id_parse(session, &ref)) {
        return arena_strdup(wording->arena, session);
    }
    const json_t *series = copy_object(wording->copy, "series", ref.bookable);
    return SAY(wording, MSG_EDIT_OF_CHANGE,
               series != NULL ? name_of(wording, series, "name")
                              : text_get(wording->lang, MSG_EDIT_REMOVED_EVENT),
               words_of_day(wording, ref.day));
}

static const char *words_of_subject(const struct wording *wording, const json_t *subject)
{
    enum { WORDS_MOST = 24 };
    static const char *const keys[] = {"zh", "en", "offered_as", "hints"};
    const char *words = "";
    for (size_t i = 0; words[0] == '\0' && i < sizeof keys / sizeof keys[0]; i++) {
        words = json_word(subject, keys[i]);
    }
    return SAY(wording, MSG_EDIT_OF_SEARCH_WORDS, words_brief(wording, words, WORDS_MOST));
}

/* The object has no name of its own, and is known by the one that this key refers to. */
static const char *name_through(const struct wording *wording, const json_t *object,
                                const char *key)
{
    const json_t *named = copy_object(wording->copy, key, json_word(object, key));
    return named != NULL ? name_of(wording, named, "name")
                         : text_get(wording->lang, MSG_EDIT_OF_GONE);
}

static const char *words_of_text(const struct wording *wording, const json_t *text)
{
    enum { WORDS_MOST = 14 };
    const char *use = text_word(wording->lang, "editor_text", json_word(text, "id"));
    return use != NULL ? use : words_brief(wording, name_of(wording, text, "text"), WORDS_MOST);
}

static const char *words_of_kind(const struct wording *wording, const char *kind)
{
    const char *words = text_word(wording->lang, "file_kind", kind);
    return words != NULL ? words : arena_strdup(wording->arena, kind);
}

/* Whether there is only one of this kind, which has no name. */
static bool is_nameless(const char *kind)
{
    const uint64_t kinds = KIND(LIMITS) | KIND(NAMES) | KIND(SOUNDS) | KIND(READINGS) | KIND(CARE) |
                           KIND(EMERGENCY) | KIND(ESCALATION) | KIND(MATCHING) | KIND(LOOK);
    return (kinds >> thing_kind(&(struct thing){.kind = kind}) & 1U) != 0;
}

const char *words_of_object(const struct wording *wording, const char *kind, const json_t *object)
{
    const char *audience = text_word(wording->lang, "visitor", json_word(object, "audience"));
    audience = audience != NULL ? audience : "";
    if (object == NULL) {
        return text_get(wording->lang, MSG_EDIT_OF_GONE);
    }
    switch (thing_kind(&(struct thing){.kind = kind})) {
    case CONTENT_MENU:
        return SAY(wording, MSG_EDIT_OF_MENU, audience);
    case CONTENT_SEASON:
        return SAY(wording, MSG_EDIT_OF_SEASON, name_of(wording, object, "name"), audience);
    case CONTENT_NOTICE:
        return SAY(wording, MSG_EDIT_OF_NOTICE, name_of(wording, object, "title"));
    case CONTENT_SUBJECT:
        return words_of_subject(wording, object);
    case CONTENT_CHANGE:
        return words_of_session(wording, json_word(object, "session"));
    case CONTENT_CALENDAR:
        return SAY(wording, MSG_EDIT_OF_CALENDAR, json_word(object, "id"));
    case CONTENT_WALL:
        return name_through(wording, object, "page");
    case CONTENT_BROADCAST:
        return name_through(wording, object, "series");
    case CONTENT_ORIGIN:
        return json_object_get(object, "name") != NULL ? name_of(wording, object, "name")
                                                       : text_get(wording->lang, MSG_ORIGIN_BASICS);
    case CONTENT_TEXT:
        return words_of_text(wording, object);
    default:
        return is_nameless(kind) ? words_of_kind(wording, kind) : name_of(wording, object, "name");
    }
}

const char *words_of_holder(const struct wording *wording, const struct thing *thing)
{
    const json_t *holder = copy_holder(wording->copy, thing);
    if (thing->item[0] == '\0') {
        return words_of_object(wording, thing->kind, holder);
    }
    return holder != NULL ? name_of(wording, holder, "name")
                          : text_get(wording->lang, MSG_EDIT_OF_GONE);
}

/* ---- values ---- */

static const char *words_of_group(const struct wording *wording, const json_t *holds)
{
    const char **names = arena_array(wording->arena, json_array_size(holds), sizeof *names);
    for (size_t i = 0; i < json_array_size(holds); i++) {
        struct group_member member = groups_parse_member(json_array_get(holds, i));
        const json_t *object =
            member.id != NULL
                ? copy_object(wording->copy, content_kind_word(member.kind), member.id)
                : NULL;
        names[i] = object != NULL ? name_of(wording, object, "name")
                                  : text_get(wording->lang, MSG_EDIT_OF_GONE);
    }
    return text_join(wording->arena, wording->lang, names, json_array_size(holds));
}

static const char *words_of_target(const struct wording *wording, const json_t *target)
{
    if (json_array_size(json_object_get(target, KEY_HOLDS)) > 0) {
        return words_of_group(wording, json_object_get(target, KEY_HOLDS));
    }
    json_t *offer = offer_find(wording->features, wording->copy, target);
    const char *words =
        offer != NULL ? name_of(wording, offer, "name") : text_get(wording->lang, MSG_EDIT_OF_GONE);
    json_decref(offer);
    return words;
}

const char *words_of_span(const struct wording *wording, const json_t *object)
{
    day_number from = json_day(json_object_get(object, "from"));
    day_number until = json_day(json_object_get(object, "until"));
    if (from == 0 || until == 0) {
        return from != 0    ? SAY(wording, MSG_EDIT_FROM, words_of_day(wording, from))
               : until != 0 ? SAY(wording, MSG_EDIT_UNTIL, words_of_day(wording, until))
                            : "";
    }
    return from == until ? words_of_day(wording, from)
                         : SAY(wording, MSG_EDIT_SPAN, words_of_day(wording, from),
                               words_of_day(wording, until));
}

static const char *words_of_entry(const struct wording *wording, const struct thing *thing,
                                  const json_t *entry)
{
    if (json_is_object(entry)) {
        return arena_printf(wording->arena, "%s %s", name_of(wording, entry, "name"),
                            words_of_span(wording, entry));
    }
    if (json_is_string(entry) && str_equal(thing->key, KEY_ORDER)) {
        return words_of_holder(
            wording, &(struct thing){thing->kind, thing->id, json_string_value(entry), ""});
    }
    return words_of_day(wording, json_day(entry));
}

static bool has_entry(const json_t *list, const json_t *entry)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (json_equal(json_array_get(list, i), entry)) {
            return true;
        }
    }
    return false;
}

/* Those that `without` has not; "": there are none. */
static const char *words_of_list(const struct wording *wording, const struct thing *thing,
                                 const json_t *list, const json_t *without)
{
    size_t n = 0, most = str_equal(thing->key, KEY_ORDER) ? 12 : 4;
    const char **parts = arena_array(wording->arena, most, sizeof *parts);
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (!has_entry(without, json_array_get(list, i)) && n++ < most) {
            parts[n - 1] = words_of_entry(wording, thing, json_array_get(list, i));
        }
    }
    const char *some = text_join(wording->arena, wording->lang, parts, n < most ? n : most);
    return n > most ? SAY(wording, MSG_EDIT_AND_MORE, some, text_number(wording->arena, (int64_t)n))
                    : some;
}

const char *words_of_value(const struct wording *wording, const struct thing *thing,
                           const json_t *value)
{
    enum { TEXT_MOST = 40 };
    struct content_key key = {.type = VALUE_LIST};
    const char *word = json_is_string(value) ? json_string_value(value) : "";
    (void)thing_find_key(wording->features, thing, &key);
    if (key.type == VALUE_FLAG) {
        return text_get(wording->lang, json_is_true(value) ? MSG_EDIT_YES : MSG_EDIT_NO);
    }
    if (value == NULL && str_equal(key.name, "size")) {
        return content_key_word(&key, wording->lang, "normal");
    }
    if (value == NULL || (json_is_array(value) && json_array_size(value) == 0)) {
        return text_get(wording->lang,
                        str_equal(key.name, "broken_until") ? MSG_EDIT_WORKS : MSG_EDIT_NONE);
    }
    if (str_equal(key.name, KEY_TARGET)) {
        return words_of_target(wording, value);
    }
    switch (key.type) {
    case VALUE_TEXT:
    case VALUE_BODY:
        return words_brief(wording, json_text(value, wording->lang), TEXT_MOST);
    case VALUE_DATE:
        return words_of_day(wording, json_day(value));
    case VALUE_WORD:
        return arena_strdup(wording->arena, content_key_word(&key, wording->lang, word));
    case VALUE_LIST:
        return words_of_list(wording, thing, value, NULL);
    case VALUE_ICON:
        return describe_icon(wording, word);
    default:
        return arena_strdup(wording->arena, word);
    }
}

const char *words_of_showing(const struct wording *wording, const json_t *tile)
{
    day_number from = json_day(json_object_get(tile, "from"));
    day_number until = json_day(json_object_get(tile, "until"));
    const char *opens = json_word(tile, "opens"), *closes = json_word(tile, "closes");
    if (json_is_true(json_object_get(tile, "hidden")) || (until != 0 && until < wording->today)) {
        return text_get(wording->lang, MSG_EDIT_HIDDEN);
    }
    if (from > wording->today || until != 0) {
        bool is_waiting = from > wording->today;
        instant at = instant_of_day(is_waiting ? from : until, 0);
        return SAY(wording, is_waiting ? MSG_EDIT_FROM : MSG_EDIT_UNTIL,
                   text_date(wording->arena, wording->lang, at));
    }
    if (opens[0] == '\0' && closes[0] == '\0') {
        return "";
    }
    return arena_printf(wording->arena, "%s–%s", opens[0] != '\0' ? opens : "00:00",
                        closes[0] != '\0' ? closes : "24:00");
}

/* ---- edits ---- */

static bool is_same_without(const json_t *a, const json_t *b, const char *id)
{
    json_t *lists[] = {json_array(), json_array()};
    for (size_t side = 0; side < 2; side++) {
        const json_t *own = side == 0 ? a : b, *other = side == 0 ? b : a;
        for (size_t i = 0; i < json_array_size(own); i++) {
            json_t *entry = json_array_get(own, i);
            if (has_entry(other, entry) && (int)i != json_place(own, id)) {
                json_array_append(lists[side], entry);
            }
        }
    }
    bool is = json_equal(lists[0], lists[1]);
    json_decref(lists[0]);
    json_decref(lists[1]);
    return is;
}

/* Most often one tile went somewhere. */
static const char *words_of_order(const struct wording *wording, const struct edit *edit)
{
    for (size_t i = 0; i + 1 < json_array_size(edit->now); i++) {
        const char *first = json_string_value(json_array_get(edit->now, i)),
                   *second = json_string_value(json_array_get(edit->now, i + 1));
        bool have_swapped = first != NULL && second != NULL && json_place(edit->was, second) >= 0 &&
                            json_place(edit->was, second) < json_place(edit->was, first);
        for (size_t side = 0; have_swapped && side < 2; side++) {
            const json_t *tile = json_array_get(edit->now, i + side);
            if (is_same_without(edit->was, edit->now, json_string_value(tile))) {
                return SAY(
                    wording, side == 0 ? MSG_EDIT_BEFORE : MSG_EDIT_BEHIND,
                    words_of_entry(wording, &edit->thing, tile),
                    words_of_entry(wording, &edit->thing, json_array_get(edit->now, i + 1 - side)));
            }
        }
    }
    return SAY(wording, MSG_EDIT_ORDER, words_of_list(wording, &edit->thing, edit->now, NULL));
}

/* Whether the object belongs to a stopped programme, which keeps it for a restart. */
static bool is_stopped(const struct wording *wording, const struct thing *thing)
{
    char name[THING_NAME_SIZE];
    thing_name(thing, name);
    json_auto_t *records = copy_list(wording->copy, content_kind_word(CONTENT_ORIGIN));
    for (size_t i = 0; i < json_array_size(records); i++) {
        const json_t *record = json_array_get(records, i);
        if (json_object_get(record, "stopped") != nullptr &&
            json_place(json_object_get(record, "objects"), name) >= 0) {
            return true;
        }
    }
    return false;
}

static struct edit_words words_of_whole(const struct wording *wording, const struct edit *edit)
{
    const json_t *object = edit->now != NULL ? edit->now : edit->was;
    enum content_kind kind = thing_kind(&edit->thing);
    const char *name = editable_find(kind) != NULL && kind != CONTENT_GIFT && kind != CONTENT_NOTICE
                           ? words_with_kind(wording, edit->thing.kind, object)
                           : words_of_object(wording, edit->thing.kind, object);
    if (edit->now == nullptr && is_stopped(wording, &edit->thing)) {
        return (struct edit_words){.what = SAY(wording, MSG_CONTENT_UPDATE_MEMBER,
                                               text_get(wording->lang, MSG_PROGRAMMES_STOP), name),
                                   .where = words_of_span(wording, object)};
    }
    if (kind != CONTENT_CHANGE) {
        return (struct edit_words){
            SAY(wording, edit->now != NULL ? MSG_EDIT_NEW : MSG_EDIT_DELETED, name),
            words_of_span(wording, object)};
    }
    day_number day = json_day(json_object_get(object, "date"));
    const char *where = json_text(json_object_get(object, "where"), wording->lang);
    const char *when =
        arena_printf(wording->arena, "%s%s%s–%s%s%s", day != 0 ? words_of_day(wording, day) : "",
                     day != 0 ? " " : "", json_word(object, "starts"), json_word(object, "ends"),
                     where[0] != '\0' ? " " : "", where);
    return (struct edit_words){
        edit->now != NULL ? SAY(wording, MSG_EDIT_MOVED, name, when)
                          : SAY(wording, MSG_EDIT_UNMOVED, name),
        arena_strdup(wording->arena, json_text(json_object_get(object, "why"), wording->lang))};
}

static const char *words_of_lists(const struct wording *wording, const struct edit *edit,
                                  const char *label)
{
    const char *added = words_of_list(wording, &edit->thing, edit->now, edit->was);
    const char *gone = words_of_list(wording, &edit->thing, edit->was, edit->now);
    return gone[0] == '\0'    ? SAY(wording, MSG_EDIT_ADDED, label, added)
           : added[0] == '\0' ? SAY(wording, MSG_EDIT_TAKEN, label, gone)
                              : SAY(wording, MSG_EDIT_SET, label, gone, added);
}

static const char *words_of_key(const struct wording *wording, const struct edit *edit)
{
    struct content_key key;
    struct wording in = *wording;
    const struct thing *thing = &edit->thing;
    if (!thing_find_key(wording->features, thing, &key)) {
        struct editable_key other;
        return editable_find_key(wording->features, thing, &other)
                   ? describe_edit(wording, &other, edit)
                   : words_of_order(wording, edit);
    }
    const char *label = content_key_label(&key, wording->lang);
    if (key.type == VALUE_LIST) {
        return words_of_lists(wording, edit, label);
    }
    if (key.type == VALUE_TEXT || key.type == VALUE_BODY) {
        /* In a language in which something is different. */
        enum lang other = wording->lang == LANG_ZH ? LANG_EN : LANG_ZH;
        if (str_equal(json_text(edit->was, in.lang), json_text(edit->now, in.lang))) {
            in.lang = other;
        }
    }
    bool was_so = json_equal(edit->was, edit->now); /* by another publication */
    const char *was = words_of_value(&in, thing, edit->was);
    const char *now = words_of_value(&in, thing, edit->now);
    if ((key.type == VALUE_TEXT || key.type == VALUE_BODY) && edit->was != NULL &&
        edit->now != NULL) {
        was = words_quote_change(&in, edit->was, edit->now);
        now = words_quote_change(&in, edit->now, edit->was);
    }
    bool is_switch = was_so || key.type == VALUE_FLAG || str_equal(key.name, "size");
    const char *set = edit->was == NULL || is_switch ? SAY(wording, MSG_EDIT_SET_NEW, label, now)
                      : edit->now == NULL            ? SAY(wording, MSG_EDIT_TAKEN, label, was)
                                                     : SAY(wording, MSG_EDIT_SET, label, was, now);
    if (thing->item[0] == '\0') {
        return set;
    }
    const char *tile = words_of_holder(wording, thing);
    if (str_equal(key.name, "name") && !was_so) {
        return SAY(wording, MSG_EDIT_RENAMED, was, now);
    }
    if (str_equal(key.name, "hidden")) {
        return SAY(wording, json_is_true(edit->now) ? MSG_EDIT_HIDES : MSG_EDIT_SHOWS, tile);
    }
    if (str_equal(key.name, "from") && json_day(edit->now) > wording->today) {
        return SAY(wording, MSG_EDIT_HIDES_UNTIL, tile, now);
    }
    return SAY(wording, MSG_EDIT_OF_TILE, tile, set);
}

static const char *words_of_origin(const struct wording *wording, const struct edit *edit)
{
    const struct thing *thing = &edit->thing;
    const json_t *record = !edit_is_whole(edit) ? copy_object(wording->copy, thing->kind, thing->id)
                           : edit->now != NULL  ? edit->now
                                                : edit->was;
    const char *name = words_of_object(wording, thing->kind, record);
    if (str_equal(thing->key, "stopped") || json_object_get(edit->now, "stopped") != NULL) {
        return SAY(wording, edit->now != NULL ? MSG_ORIGIN_STOPS : MSG_ORIGIN_RESTARTS, name);
    }
    if (str_starts(json_word(record, "programme"), "update.")) {
        bool declines = json_object_get(record, "declined") != NULL;
        return SAY(wording,
                   declines ? MSG_CONTENT_UPDATE_RECORD_DECLINED : MSG_CONTENT_UPDATE_RECORD_TAKEN,
                   name);
    }
    return SAY(wording, MSG_ORIGIN_CHANGES, name);
}

struct edit_words words_of_edit(const struct wording *wording, const struct edit *edit)
{
    const struct thing *thing = &edit->thing;
    if (thing_kind(thing) == CONTENT_ORIGIN) {
        return (struct edit_words){words_of_origin(wording, edit), ""};
    }
    if (thing->item[0] == '\0' && thing->key[0] == '\0') {
        return words_of_whole(wording, edit);
    }
    const char *where =
        words_of_object(wording, thing->kind, copy_object(wording->copy, thing->kind, thing->id));
    if (thing->key[0] != '\0') {
        return (struct edit_words){words_of_key(wording, edit), where};
    }
    const char *tile = name_of(wording, edit->now != NULL ? edit->now : edit->was, "name");
    return (struct edit_words){
        SAY(wording, edit->now != NULL ? MSG_EDIT_NEW_TILE : MSG_EDIT_DELETED_TILE, tile), where};
}

/* ---- what only files can change ---- */

const char *words_with_kind(const struct wording *wording, const char *kind, const json_t *object)
{
    const char *name = words_of_object(wording, kind, object);
    switch (thing_kind(&(struct thing){.kind = kind})) {
    case CONTENT_MENU:
    case CONTENT_SEASON:
    case CONTENT_NOTICE:
    case CONTENT_CALENDAR:
    case CONTENT_SUBJECT:
        return name; /* it says what it is */
    default:
        return is_nameless(kind)
                   ? words_of_kind(wording, kind)
                   : SAY(wording, MSG_EDIT_OF_KIND, words_of_kind(wording, kind), name);
    }
}

/* NULL: it is more than a line can say. */
static const char *words_of_plain(const struct wording *wording, const json_t *value)
{
    enum { PLAIN_MOST = 30 };
    const char *text = json_text(value, wording->lang);
    return value == NULL            ? text_get(wording->lang, MSG_EDIT_NONE)
           : json_is_integer(value) ? text_number(wording->arena, json_integer_value(value))
           : json_is_boolean(value)
               ? text_get(wording->lang, json_is_true(value) ? MSG_EDIT_YES : MSG_EDIT_NO)
           : text[0] != '\0' && utf8_count(text) <= PLAIN_MOST
               ? words_brief(wording, text, PLAIN_MOST)
               : NULL;
}

/* An entry of a list by what it is called. */
static const char *words_of_listed(const struct wording *wording, const json_t *entry)
{
    static const char *const keys[] = {"name", "label", "heading", "text", "word", "id"};
    const char *words = words_of_plain(wording, entry);
    for (size_t i = 0; words == NULL && i < sizeof keys / sizeof keys[0]; i++) {
        const json_t *name = json_object_get(entry, keys[i]);
        words = name != NULL ? words_of_plain(wording, name) : NULL;
    }
    return words != NULL ? words : "…";
}

static const char *words_joined(const struct wording *wording, const char *list, const char *more)
{
    return list[0] == '\0'
               ? more
               : text_join(wording->arena, wording->lang, (const char *[]){list, more}, 2);
}

/* Those of the one list that the other does not have as they are. */
static const char *words_of_entries(const struct wording *wording, const json_t *list,
                                    const json_t *other)
{
    const char *words = "";
    for (size_t i = 0; i < json_array_size(list); i++) {
        size_t k = 0;
        while (k < json_array_size(other) &&
               !json_equal(json_array_get(list, i), json_array_get(other, k))) {
            k++;
        }
        if (k == json_array_size(other)) {
            words = words_joined(wording, words, words_of_listed(wording, json_array_get(list, i)));
        }
    }
    return words;
}

static const char *words_of_change(const struct wording *wording, const char *key,
                                   const json_t *was, const json_t *now)
{
    if (json_is_object(was) && json_is_object(now) && json_object_get(now, "zh") == NULL) {
        const char *words = "", *inner;
        json_t *both = json_copy((json_t *)was), *unused;
        json_object_update(both, (json_t *)now);
        json_object_foreach(both, inner, unused)
        {
            const json_t *a = json_object_get(was, inner), *b = json_object_get(now, inner);
            if (!json_equal(a, b)) {
                const char *path = arena_printf(wording->arena, "%s.%s", key, inner);
                words = words_joined(wording, words, words_of_change(wording, path, a, b));
            }
        }
        json_decref(both);
        return words;
    }
    bool is_list = json_is_array(was) || json_is_array(now);
    const char *from = is_list ? words_of_entries(wording, was, now) : words_of_plain(wording, was);
    const char *to = is_list ? words_of_entries(wording, now, was) : words_of_plain(wording, now);
    if (from == NULL || to == NULL || str_equal(from, to)) {
        return is_list && to[0] != '\0' ? SAY(wording, MSG_EDIT_ENTRY_CHANGED, key, to)
                                        : SAY(wording, MSG_EDIT_OTHERWISE, key);
    }
    return from[0] == '\0' ? SAY(wording, MSG_EDIT_ENTRY_ADDED, key, to)
           : to[0] == '\0' ? SAY(wording, MSG_EDIT_ENTRY_DROPPED, key, from)
                           : SAY(wording, MSG_EDIT_SET, key, from, to);
}

/* Such keys have no name but the one that stands in the files. */
struct edit_words words_of_difference(const struct wording *wording, const struct edit *edit)
{
    const struct thing *thing = &edit->thing;
    if (str_equal(thing->key, KEY_PLACE)) {
        return (struct edit_words){
            SAY(wording, MSG_EDIT_REORDERED, words_of_kind(wording, thing->kind)), ""};
    }
    if (thing->key[0] == '\0') {
        const json_t *object = edit->now != NULL ? edit->now : edit->was;
        /* With its id: one that has only got another is told as gone and new. */
        return (struct edit_words){SAY(wording, edit->now != NULL ? MSG_EDIT_NEW : MSG_EDIT_DELETED,
                                       words_with_kind(wording, thing->kind, object)),
                                   arena_printf(wording->arena, "id: %s", thing->id)};
    }
    return (struct edit_words){
        words_of_change(wording, thing->key, edit->was, edit->now),
        words_with_kind(wording, thing->kind, copy_object(wording->copy, thing->kind, thing->id))};
}
