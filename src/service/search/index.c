#include "service/search/index.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/search_items.h"
#include "core/content/catalogue/subjects.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/public_board.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/search.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/text.h"
#include "lib/ime/tones.h"
#include "service/search/words.h"

struct build {
    struct search_index *index;
    struct sb_stemmer *stemmer;
    struct arena scratch;
};

/* ---- symbols ---- */

static void add_sound(struct symbol *symbol, uint16_t sound)
{
    for (size_t i = 0; i < symbol->sounds_n; i++) {
        if (symbol->sounds[i] == sound) {
            return;
        }
    }
    if (symbol->sounds_n < SYMBOL_SOUNDS_MAX) {
        symbol->sounds[symbol->sounds_n++] = sound;
    }
}

static int compare_point(const void *point, const void *row)
{
    return (int)*(const uint32_t *)point - (int)((const struct tone_row *)row)->point;
}

const struct tone_row *index_find_tones(uint32_t point)
{
    return bsearch(&point, tone_rows, tone_rows_len, sizeof *tone_rows, compare_point);
}

struct symbol index_read_character(uint32_t point)
{
    struct symbol symbol = {.point = point};
    const struct tone_row *row = index_find_tones(point);
    for (size_t i = 0; row != nullptr && i < TONE_READINGS_MAX && row->readings[i] != 0; i++) {
        add_sound(&symbol, row->readings[i] / 8);
    }
    return symbol;
}

static size_t bucket_of(const char *text)
{
    return hash_text(HASH_BEGIN, text) % INDEX_BUCKETS;
}

uint32_t index_find_symbol(const struct search_index *index, const char *text, bool is_stem)
{
    const struct spelling *all = index_spellings(index);
    for (uint32_t i = index->buckets[bucket_of(text)]; i != 0; i = all[i].next) {
        if (all[i].is_stem == is_stem && strcmp(all[i].text, text) == 0) {
            return all[i].symbol;
        }
    }
    return SYMBOL_NONE;
}

static void add_spelling(struct search_index *index, const char *text, bool is_stem,
                         uint32_t symbol)
{
    uint32_t *bucket = &index->buckets[bucket_of(text)];
    struct spelling spelling = {arena_strdup(&index->arena, text), symbol, *bucket,
                                (uint8_t)strlen(text), is_stem};
    *bucket = index_spellings_n(index);
    buf_append(&index->spellings, &spelling, sizeof spelling);
}

static uint32_t add_symbol(struct search_index *index, struct symbol symbol)
{
    buf_append(&index->symbols, &symbol, sizeof symbol);
    return index_symbols_n(index) - 1;
}

static uint32_t symbol_of(struct build *build, const struct token *token)
{
    struct search_index *index = build->index;
    uint32_t symbol = index_find_symbol(index, token->text, false);
    if (symbol != SYMBOL_NONE) {
        return symbol;
    }
    if (token->point != 0) {
        symbol = add_symbol(index, index_read_character(token->point));
    } else {
        char stem[TOKEN_SIZE];
        stemmer_stem(build->stemmer, token->text, stem);
        symbol = index_find_symbol(index, stem, true);
        if (symbol == SYMBOL_NONE) {
            symbol = add_symbol(index, (struct symbol){});
            add_spelling(index, stem, true, symbol);
        }
    }
    add_spelling(index, token->text, false, symbol);
    return symbol;
}

/* Adds the pronunciation that the content gives for a word to the symbols of its characters, so
 * that they are also found by those syllables. */
static void add_reading(struct build *build, const struct word_reading *reading)
{
    const char *at = reading->word, *end = at + strlen(at), *pinyin = reading->pinyin;
    struct token token;
    while (token_next(&at, end, &token) && token.point != 0) {
        uint32_t symbol = symbol_of(build, &token);
        size_t len = strcspn(pinyin, "12345");
        for (size_t i = 0; i < tone_names_len; i++) {
            if (strlen(tone_names[i]) == len && memcmp(tone_names[i], pinyin, len) == 0) {
                add_sound(&index_symbols(build->index)[symbol], (uint16_t)i);
            }
        }
        pinyin += len + strspn(pinyin + len, "12345 ");
    }
}

/* ---- phrases ---- */

static void end_phrase(struct search_index *index, struct phrase *phrase)
{
    if (phrase->len == 1 && phrase->source <= SOURCE_FILLER) {
        struct symbol *symbol = &index_symbols(index)[index_units(index)[phrase->first]];
        symbol->is_filler = true;
        symbol->is_skipped |= phrase->source == SOURCE_SKIPPED && symbol->point == 0;
    }
    if (phrase->len > 0) {
        buf_append(&index->phrases, phrase, sizeof *phrase);
    }
    phrase->first = index_units_n(index);
    phrase->len = 0;
}

static void add_text(struct build *build, const char *text, enum source source, size_t owner)
{
    struct search_index *index = build->index;
    bool is_list = source <= SOURCE_FILLER || source == SOURCE_FOUND_BY || source >= SOURCE_WORD;
    struct phrase phrase = {index_units_n(index), 0, (uint32_t)owner, source};
    const char *end = text + strlen(text);
    struct token token;
    while (token_next(&text, end, &token)) {
        if (token.gap >= (is_list ? GAP_SPACE : GAP_PUNCTUATION) || phrase.len == PHRASE_MAX) {
            end_phrase(index, &phrase);
        }
        uint32_t symbol = symbol_of(build, &token);
        if (!index_symbols(index)[symbol].is_skipped) {
            buf_append(&index->units, &symbol, sizeof symbol);
            phrase.len++;
        }
    }
    end_phrase(index, &phrase);
}

static size_t add_item(struct search_index *index, enum search_function function,
                       enum content_kind kind, const char *id)
{
    struct search_hit *item = &index->items[index->items_n];
    *item = (struct search_hit){.function = function, .kind = kind};
    (void)str_copy(item->id, sizeof item->id, id);
    return index->items_n++;
}

static void add_item_texts(struct build *build, const struct search_item *item, size_t owner)
{
    size_t name_len = strcspn(item->title, "\n");
    add_text(build, arena_strndup(&build->scratch, item->title, name_len), SOURCE_NAME, owner);
    add_text(build, item->title + name_len, SOURCE_FOUND_BY, owner);
    add_text(build, item->line, SOURCE_LINE, owner);
    add_text(build, item->choices != nullptr ? item->choices : "", SOURCE_CHOICE, owner);
    add_text(build, item->more, SOURCE_MORE, owner);
}

/* Finds an item in the index, starting the search at `from`. Both languages list the items in the
 * same order, but one of them may lack some. */
static size_t find_item(const struct search_index *index, const struct search_item *item,
                        size_t from)
{
    for (size_t i = 0; i < index->items_n; i++) {
        size_t at = (from + i) % index->items_n;
        if (index->items[at].kind == item->kind && str_equal(index->items[at].id, item->id)) {
            return at;
        }
    }
    return index->items_n;
}

static void add_items(struct build *build, const struct catalogue *catalogue, const char *station)
{
    struct search_index *index = build->index;
    const struct search_item *items[LANG_COUNT];
    size_t n[LANG_COUNT], room = FUNCTION_COUNT;
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        items[lang] = search_items(&build->scratch, catalogue, station, (enum lang)lang, &n[lang]);
        room += n[lang];
    }
    index->items = arena_array(&index->arena, room, sizeof *index->items);
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        for (size_t i = 0; i < n[lang]; i++) {
            const struct search_item *item = &items[lang][i];
            size_t owner = lang == 0 ? index->items_n : find_item(index, item, i);
            if (owner == index->items_n) {
                add_item(index, FUNCTION_NONE, item->kind, item->id);
            }
            add_item_texts(build, item, owner);
        }
    }
}

/* Returns whether any notice belongs on the station's public board. Dates are ignored here, because
 * the index lives longer than a day; they are checked for each result. */
static bool may_have_board(const struct catalogue *catalogue, const char *station)
{
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        const struct notice *notice = &catalogue->notices[i];
        if (notice->is_on_board && catalogue_is_for(notice->station, station)) {
            return true;
        }
    }
    return false;
}

static void add_functions(struct build *build, const struct station *station, bool has_errands,
                          bool has_board)
{
#define FUNCTION_ROW(name, id, title, icon) {FUNCTION_##name, id, title, MSG_SEARCH_WORDS_##name},
    static const struct {
        enum search_function function;
        const char *id;
        enum msg title, words;
    } rows[] = {FUNCTION_LIST(FUNCTION_ROW)};
#undef FUNCTION_ROW
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if ((rows[i].function == FUNCTION_HOURS && station == nullptr) ||
            (rows[i].function == FUNCTION_ERRANDS && !has_errands) ||
            (rows[i].function == FUNCTION_PUBLIC_BOARD && !has_board)) {
            continue;
        }
        size_t owner = add_item(build->index, rows[i].function, CONTENT_MENU, rows[i].id);
        for (int lang = 0; lang < LANG_COUNT; lang++) {
            add_text(build, text_get((enum lang)lang, rows[i].title), SOURCE_NAME, owner);
            add_text(build, text_get((enum lang)lang, rows[i].words), SOURCE_FOUND_BY, owner);
        }
    }
}

static void add_pairs(struct build *build, const struct subject *subjects)
{
    struct search_index *index = build->index;
    size_t room = 0;
    for (size_t i = 0; i < index->subjects_n; i++) {
        room += subjects[i].pairs_len;
    }
    index->pairs = arena_array(&index->arena, room, sizeof *index->pairs);
    for (uint32_t i = 0; i < index->subjects_n; i++) {
        for (size_t k = 0; k < subjects[i].pairs_len; k++) {
            const char *pair = subjects[i].pairs[k];
            size_t left = strcspn(pair, "+"), side = 2 * index->pairs_n;
            add_text(build, arena_strndup(&build->scratch, pair, left), SOURCE_PAIR, side);
            add_text(build, pair + left, SOURCE_PAIR, side + 1);
            index->pairs[index->pairs_n++] = i;
        }
    }
}

static void add_subjects(struct build *build, const struct catalogue *catalogue,
                         const char *station)
{
    struct search_index *index = build->index;
    const struct subject *subjects =
        subjects_read(catalogue, station, &build->scratch, &index->subjects_n);
    index->subjects = arena_array(&index->arena, index->subjects_n, sizeof *index->subjects);
    for (size_t i = 0; i < index->subjects_n; i++) {
        index->subjects[i] =
            (struct index_subject){.id = arena_strdup(&index->arena, subjects[i].id),
                                   .leads_to = arena_strdup(&index->arena, subjects[i].leads_to)};
        add_text(build, subjects[i].offered_as, SOURCE_OFFERED_AS, i);
        add_text(build, subjects[i].words.zh, SOURCE_WORD, i);
        add_text(build, subjects[i].words.en, SOURCE_WORD, i);
        add_text(build, subjects[i].hints, SOURCE_HINT, i);
    }
    add_pairs(build, subjects);
}

struct search_index *search_index_build(const struct catalogue *catalogue, const char *station)
{
    struct search_index *index = xalloc(sizeof *index);
    *index = (struct search_index){};
    struct build build = {.index = index, .stemmer = stemmer_open()};
    add_spelling(index, "", false, add_symbol(index, (struct symbol){}));
    for (size_t i = 0; i < catalogue->readings_len; i++) {
        add_reading(&build, &catalogue->readings[i]);
    }
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        add_text(&build, text_get((enum lang)lang, MSG_SEARCH_SKIPPED), SOURCE_SKIPPED, 0);
        add_text(&build, text_get((enum lang)lang, MSG_SEARCH_FILLERS), SOURCE_FILLER, 0);
    }
    add_items(&build, catalogue, station);
    add_functions(&build, catalogue_find_station(catalogue, station),
                  errands_exist(catalogue, station), may_have_board(catalogue, station));
    index->lacking = (uint32_t)add_item(index, FUNCTION_NONE, CONTENT_MENU, "");
    add_subjects(&build, catalogue, station);
    stemmer_close(build.stemmer);
    arena_fini(&build.scratch);
    return index;
}

void search_index_destroy(struct search_index *index)
{
    if (index == nullptr) {
        return;
    }
    arena_fini(&index->arena);
    buf_fini(&index->symbols);
    buf_fini(&index->spellings);
    buf_fini(&index->phrases);
    buf_fini(&index->units);
    free(index);
}
