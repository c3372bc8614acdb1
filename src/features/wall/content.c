#include "features/wall/content.h"

#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "core/content/catalogue/part.h"
#include "core/domain/public_words.h"
#include "core/i18n/text.h"

static struct wall_phrases read_phrases(struct reader *reader, const json_t *row, const char *key)
{
    size_t len;
    const json_t *array = read_array(reader, row, key, &len);
    struct text *list = arena_array(reader->arena, len, sizeof *list);
    for (size_t i = 0; i < len; i++) {
        list[i] = read_text_value(reader, json_array_get(array, i), key);
    }
    return (struct wall_phrases){list, len};
}

static void read_steps(struct reader *reader, const json_t *row, struct wall *wall)
{
    const json_t *array = read_array(reader, row, "steps", &wall->steps_len);
    struct wall_step *steps = arena_array(reader->arena, wall->steps_len, sizeof *steps);
    for (size_t i = 0; i < wall->steps_len; i++) {
        const json_t *step = json_array_get(array, i);
        steps[i] =
            (struct wall_step){read_string(reader, step, "id"), read_text(reader, step, "name"),
                               read_phrases(reader, step, "phrases")};
    }
    wall->steps = steps;
    if (wall->steps_len < 2 || wall->steps_len > WALL_STEPS_MAX) {
        read_fail(reader, "steps", "two to six");
    }
}

static void read_wall(struct reader *reader, const json_t *row, void *out)
{
    static const char *const manners[] = {"claim", "support", "opinion"};
    struct wall *wall = out;
    wall->id = read_string(reader, row, "id");
    wall->station = read_string(reader, row, "station");
    wall->page = read_string(reader, row, "page");
    wall->request = read_string(reader, row, "request");
    wall->answers = read_string(reader, row, "answers");
    wall->follows = read_string(reader, row, "follows");
    wall->series = read_string(reader, row, "series");
    wall->manner = (enum wall_manner)read_word(reader, row, "neighbours",
                                               (struct words){manners, 3}, WALL_SUPPORT);
    wall->is_by_phone = read_bool(reader, row, "by_phone");
    wall->phrases = read_phrases(reader, row, "phrases");
    wall->funds = read_phrases(reader, row, "funds");
    wall->never = read_strings(reader, row, "never", &wall->never_len);
    read_steps(reader, row, wall);
    const json_t *array = read_array(reader, row, "opinions", &wall->opinions_len);
    struct option *opinions = arena_array(reader->arena, wall->opinions_len, sizeof *opinions);
    for (size_t i = 0; i < wall->opinions_len; i++) {
        opinions[i].id = read_string(reader, json_array_get(array, i), "id");
        opinions[i].name = read_text(reader, json_array_get(array, i), "name");
    }
    wall->opinions = opinions;
}

const struct wall *catalogue_find_wall(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue_len(catalogue, CONTENT_WALL); i++) {
        if (str_equal(catalogue_walls(catalogue)[i].id, id)) {
            return &catalogue_walls(catalogue)[i];
        }
    }
    return NULL;
}

const struct wall *catalogue_wall_of_page(const struct catalogue *catalogue, const char *station,
                                          const char *page)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue_len(catalogue, CONTENT_WALL); i++) {
        if (str_equal(catalogue_walls(catalogue)[i].page, page) &&
            str_equal(catalogue_walls(catalogue)[i].station, station)) {
            return &catalogue_walls(catalogue)[i];
        }
    }
    return NULL;
}

const struct wall *catalogue_wall_answered_by(const struct catalogue *catalogue,
                                              const char *station, const char *request)
{
    const struct request_kind *kind =
        catalogue != NULL ? catalogue_find_request(catalogue, request) : NULL;
    if (kind == NULL || kind->is_for_messages) {
        return NULL;
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(catalogue)[i];
        if (catalogue_is_for(wall->station, station) && !str_equal(wall->request, request) &&
            (str_equal(wall->answers, request) || str_equal(wall->follows, request))) {
            return wall;
        }
    }
    return NULL;
}

bool wall_is_claimed_by(const struct catalogue *catalogue, const char *request)
{
    for (size_t i = 0; i < catalogue_len_ever(catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = catalogue_wall_ever(catalogue, i);
        if (wall->manner == WALL_CLAIM && str_equal(wall->answers, request)) {
            return true;
        }
    }
    return false;
}

static const char *translate_phrase(struct wall_phrases phrases, enum lang lang, const char *words)
{
    for (size_t i = 0; i < phrases.len; i++) {
        if (str_equal(text_in(phrases.list[i], LANG_ZH), words)) {
            return text_in(phrases.list[i], lang);
        }
    }
    return words;
}

static const char *translate_step(const struct wall_step *step, struct arena *arena, enum lang lang,
                                  const char *words)
{
    const char *name = text_in(step->name, LANG_ZH);
    if (str_equal(words, name)) {
        return text_in(step->name, lang);
    }
    if (!str_starts(words, name) || !str_starts(words + strlen(name), WALL_NOTE_JOINT)) {
        return words;
    }
    const char *rest = words + strlen(name) + strlen(WALL_NOTE_JOINT);
    return arena_printf(arena, "%s" WALL_NOTE_JOINT "%s", text_in(step->name, lang),
                        translate_phrase(step->phrases, lang, rest));
}

const char *wall_translate(const struct catalogue *catalogue, struct arena *arena, enum lang lang,
                           const char *words)
{
    size_t n =
        catalogue != NULL && lang != LANG_ZH ? catalogue_len_ever(catalogue, CONTENT_WALL) : 0;
    const char *said = words;
    for (size_t i = 0; i < n && said == words; i++) {
        const struct wall *wall = catalogue_wall_ever(catalogue, i);
        said = translate_phrase(wall->phrases, lang, words);
        for (size_t k = 0; k < wall->steps_len && said == words; k++) {
            said = translate_step(&wall->steps[k], arena, lang, words);
        }
    }
    return said != words ? said : text_said(lang, words);
}

const struct wall *catalogue_recall_wall(const struct catalogue *catalogue, const char *id)
{
    const struct wall *found = catalogue_find_wall(catalogue, id);
    return found == NULL && catalogue != NULL && catalogue->retired != NULL
               ? catalogue_find_wall(catalogue->retired, id)
               : found;
}

const struct page *wall_recall_page(const struct catalogue *catalogue, const struct wall *wall)
{
    const struct page *page = catalogue_find_page(catalogue, wall->page);
    return page == NULL && catalogue->retired != NULL
               ? catalogue_find_page(catalogue->retired, wall->page)
               : page;
}

int wall_find_step(const struct wall *wall, const char *id)
{
    for (size_t i = 0; i < wall->steps_len; i++) {
        if (str_equal(wall->steps[i].id, id)) {
            return (int)i;
        }
    }
    return -1;
}

/* ---- public words ---- */

static bool holds(const char *words, const char *word)
{
    size_t len = strlen(word);
    for (; len > 0 && *words != '\0'; words++) {
        if (strncasecmp(words, word, len) == 0) {
            return true;
        }
    }
    return false;
}

enum wall_leak wall_find_leak(const struct catalogue *catalogue, const struct wall *wall,
                              const char *words, const char **word)
{
    if (public_words_have_phone(words)) {
        return WALL_LEAK_PHONE;
    }
    for (size_t i = 0; wall->never_len > 0 && i < wall->never_len + catalogue->estates_len; i++) {
        const char *one =
            i < wall->never_len ? wall->never[i] : catalogue->estates[i - wall->never_len].name.zh;
        if (holds(words, one)) {
            *word = one;
            return WALL_LEAK_WORD;
        }
    }
    return WALL_LEAK_NONE;
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_WALL, sizeof(struct wall), read_wall},
    {0},
};
const struct catalogue_part wall_catalogue = {.kinds = kinds};
