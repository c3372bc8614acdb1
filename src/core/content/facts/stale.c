#include "core/content/facts/stale.h"

#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/facts/stated.h"
#include "core/content/load/key_forms.h"
#include "core/content/load/phrases.h"
#include "core/i18n/msg/content_checks.h"

constexpr int OLD_WORDS_MAX = 32;

/* The keys whose texts may state facts. */
static const char sentence_keys[] =
    "name line whom when where cost who bring not_done promise hint warning instead title heading body";

/* The facts that one changed object stated before the edit and no longer does, in one language. */
struct old_facts {
    enum lang lang;
    unsigned weekdays;
    bool is_moved, was_free;
    struct {
        const char *was, *now;
    } words[OLD_WORDS_MAX];
    size_t n;
};

struct search {
    struct arena *arena;
    const char *name;
    const json_t *was, *now;
    struct old_facts old[LANG_COUNT];
    const char *holder;   /* KIND/ID of the object that is being read */
    const char **strings; /* each object's strings joined into one, filled in when first needed */
    struct stale_sentence *found;
    size_t n;
};

static bool add_words(struct old_facts *old, const char *was, const char *now)
{
    if (was[0] != '\0' && !str_equal(was, now) && old->n < OLD_WORDS_MAX) {
        old->words[old->n].was = was;
        old->words[old->n++].now = now;
    }
    return !str_equal(was, now);
}

static unsigned find_weekdays(const json_t *object, const struct recurrence *days)
{
    const json_t *fields = json_object_get(object, "fields");
    unsigned mask = days->kind == RECUR_MONTHLY_NTH ? 1U << days->weekday : days->weekday_mask;
    for (size_t i = 0; i < json_array_size(fields); i++) {
        mask |= stated_read_weekdays(json_object_get(json_array_get(fields, i), "weekdays"));
    }
    return mask;
}

static void list_times(const struct search *search, struct old_facts *old)
{
    struct arena *arena = search->arena;
    const struct bookable was = stated_read_times(search->was, arena),
                          now = stated_read_times(search->now, arena);
    old->weekdays =
        find_weekdays(search->was, &was.recurrence) & ~find_weekdays(search->now, &now.recurrence);
    old->is_moved = !stated_is_same(json_object_get(search->was, "repeat"),
                                    json_object_get(search->now, "repeat"), "dates") ||
                    !stated_is_same(search->was, search->now, "other_hours");
    old->is_moved |= add_words(old, rhythm_say_days(arena, old->lang, &was.recurrence),
                               rhythm_say_days(arena, old->lang, &now.recurrence));
    old->is_moved |= add_words(old, rhythm_say_clock(arena, was.starts_s),
                               rhythm_say_clock(arena, now.starts_s));
    old->is_moved |=
        add_words(old, rhythm_say_clock(arena, was.ends_s), rhythm_say_clock(arena, now.ends_s));
}

/* Returns the count under `key` as text, or "". A space is appended, so that "9 places" matches and
 * "9:00" does not. */
static const char *say_count(const json_t *object, const char *key, struct arena *arena)
{
    json_int_t n = json_integer_value(json_object_get(object, key));
    return n > 0 ? arena_printf(arena, "%d ", (int)n) : "";
}

static bool list_old_facts(const struct search *search, struct old_facts *old)
{
    struct arena *arena = search->arena;
    const json_t *urgencies = json_object_get(search->was, "urgencies");
    const char *texts = "name where cost who", *counts = "capacity turn_minutes days hours",
               *key = nullptr;
    list_times(search, old);
    while ((key = key_list_next(&texts, arena)) != nullptr) {
        (void)add_words(old, json_text_only(json_object_get(search->was, key), old->lang),
                        json_text(json_object_get(search->now, key), old->lang));
    }
    while ((key = key_list_next(&counts, arena)) != nullptr) {
        (void)add_words(old, say_count(search->was, key, arena),
                        say_count(search->now, key, arena));
    }
    for (size_t i = 0; i < json_array_size(urgencies); i++) {
        const json_t *was = json_array_get(urgencies, i);
        const json_t *now =
            stated_find_entry(json_object_get(search->now, "urgencies"), json_word(was, "id"));
        (void)add_words(old, stated_say_limit(json_object_get(was, "within"), old->lang, arena),
                        stated_say_limit(json_object_get(now, "within"), old->lang, arena));
    }
    const struct sentence before = {json_text(json_object_get(search->was, "cost"), LANG_ZH),
                                    LANG_ZH},
                          after = {json_text(json_object_get(search->now, "cost"), LANG_ZH),
                                   LANG_ZH};
    old->was_free =
        phrase_is_in(before, MSG_PHRASES_FREE) && !phrase_is_in(after, MSG_PHRASES_FREE);
    return old->n > 0 || old->weekdays != 0 || old->is_moved;
}

static bool names_old_fact(const struct old_facts *old, const char *text)
{
    const struct sentence sentence = {text, old->lang};
    bool does = (old->weekdays != 0 && (phrase_any_weekdays(sentence) & old->weekdays) != 0) ||
                (old->was_free && phrase_is_in(sentence, MSG_PHRASES_FREE));
    for (size_t i = 0; !does && i < old->n; i++) {
        const char *was = old->words[i].was, *now = old->words[i].now;
        does = stated_find_words(text, was) != nullptr &&
               (strstr(now, was) == nullptr || strstr(text, now) == nullptr);
    }
    return does;
}

/* Returns whether the text names the changed object. A one-word English name, such as Water, may be
 * an ordinary word there, so it counts only if the Chinese text has the Chinese name too. */
static bool names_subject(const struct search *search, const json_t *text, enum lang lang)
{
    const char *name = json_text(json_object_get(search->was, "name"), lang);
    return stated_find_words(json_text_only(text, lang), name) != nullptr &&
           (lang == LANG_ZH || strchr(name, ' ') != nullptr ||
            names_subject(search, text, LANG_ZH));
}

static void read_sentence(struct search *search, const char *key, const json_t *was,
                          const json_t *now, bool is_linked)
{
    for (const struct old_facts *old = search->old;
         old < search->old + LANG_COUNT && search->n < STALE_MAX; old++) {
        const char *text = json_text_only(now, old->lang);
        bool is_about =
            is_linked || (!str_equal(key, "name") && names_subject(search, now, old->lang));
        if (text[0] != '\0' && is_about && str_equal(text, json_text_only(was, old->lang)) &&
            (names_old_fact(old, text) || (is_linked && old->is_moved && str_equal(key, "when")))) {
            size_t len = strcspn(search->holder, "/");
            for (size_t i = 0; i < search->n; i++) {
                if (search->found[i].text == text) {
                    return;
                }
            }
            search->found[search->n++] =
                (struct stale_sentence){{arena_strndup(search->arena, search->holder, len),
                                         search->holder + len + 1, "", ""},
                                        search->now,
                                        text};
            return;
        }
    }
}

static bool links_to_subject(const struct search *search, const json_t *value)
{
    const char *id = json_word(search->now, "id");
    return stated_leads_to(value, search->name) ||
           (copy_is_of_kind(search->name, "series") && str_equal(json_word(value, "during"), id)) ||
           (copy_is_of_kind(search->name, "request") && str_equal(json_word(value, "request"), id));
}

static void read_value(struct search *search, const json_t *was, const json_t *now, bool is_linked)
{
    const char *key;
    json_t *member;
    is_linked = is_linked || links_to_subject(search, now);
    for (size_t i = 0; i < json_array_size(now); i++) {
        const char *id = json_word(json_array_get(now, i), "id");
        read_value(search, id[0] != '\0' ? stated_find_entry(was, id) : json_array_get(was, i),
                   json_array_get(now, i), is_linked);
    }
    json_object_foreach((json_t *)now, key, member)
    {
        if (key_list_has(sentence_keys, key)) {
            read_sentence(search, key, json_object_get(was, key), member, is_linked);
        } else if (json_is_array(member) || json_is_object(member)) {
            read_value(search, json_object_get(was, key), member, is_linked);
        }
    }
}

static void join_strings(const json_t *value, struct buf *out)
{
    const char *key;
    json_t *member;
    if (json_is_string(value)) {
        buf_puts(out, json_string_value(value));
        buf_putc(out, '\n');
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        join_strings(json_array_get(value, i), out);
    }
    json_object_foreach((json_t *)value, key, member)
    {
        join_strings(member, out);
    }
}

/* Returns whether the object mentions the changed object's id or name at all. This quick test comes
 * first because a content update changes a hundred objects at once, so most of the content must be
 * skipped cheaply. */
static bool may_mention(const struct search *search, const json_t *object, const char **strings)
{
    if (*strings == nullptr) {
        SCOPED_BUF all = {};
        join_strings(object, &all);
        *strings = all.len > 0 ? arena_strndup(search->arena, all.data, all.len) : "";
    }
    const json_t *name = json_object_get(search->was, "name");
    return strstr(*strings, json_word(search->now, "id")) != nullptr ||
           stated_find_words(*strings, json_text(name, LANG_ZH)) != nullptr ||
           stated_find_words(*strings, json_text(name, LANG_EN)) != nullptr;
}

static void read_content(struct search *search, const json_t *before, const json_t *after)
{
    json_t *object;
    size_t i = 0;
    json_object_foreach((json_t *)after, search->holder, object)
    {
        const char *id = json_word(object, "id"), **strings = &search->strings[i++];
        if (json_word(object, "station")[0] == '\0' && object != search->now) {
            continue;
        }
        bool is_linked = object == search->now || stated_leads_to(search->now, search->holder) ||
                         (copy_is_of_kind(search->name, "team") &&
                          (str_equal(id, json_word(search->now, "request")) ||
                           str_equal(id, json_word(search->now, "join"))));
        if (is_linked || may_mention(search, object, strings)) {
            read_value(search, json_object_get(before, search->holder), object, is_linked);
        }
    }
}

size_t stale_find_sentences(const json_t *before, const json_t *after, enum lang lang,
                            struct arena *arena, struct stale_sentence out[STALE_MAX])
{
    struct search search = {.arena = arena, .found = out};
    search.strings = (const char **)arena_array(arena, json_object_size(after), sizeof(char *));
    json_object_foreach((json_t *)after, search.name, search.now)
    {
        search.was = json_object_get(before, search.name);
        bool is_changed =
                 search.was != search.now && json_object_get(search.was, "line") != nullptr,
             has_old = false;
        for (unsigned i = 0; is_changed && i < LANG_COUNT; i++) {
            search.old[i] = (struct old_facts){.lang = (enum lang)((lang + i) % LANG_COUNT)};
            has_old = list_old_facts(&search, &search.old[i]) || has_old;
        }
        if (has_old) {
            read_content(&search, before, after);
        }
    }
    return search.n;
}
