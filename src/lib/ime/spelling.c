#include "lib/ime/spelling.h"

#include <assert.h>
#include <limits.h>
#include <math.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bundled.h"
#include "base/file.h"
#include "base/library.h"
#include "base/log.h"
#include "base/str.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "lib/ime/decoder.h"
#include "lib/ime/names.h"
#include "lib/ime/unoffered.h"
#include "lib/ime/wording.h"

#define LOG_MODULE "entry"

enum { WHY_SIZE = 600, LIST_BYTES_MAX = 1 << 20 };

/* The share of the local wording in a word's probability. The rest is the general model's. */
static const float LOCAL_SHARE = 0.2F;
/* In a name, the general model only orders the characters that the list of names lacks. */
static const float NAME_SHARE = 0.999F;
/* How many readings of all the letters are offered. Many names sound alike. */
enum { SENTENCES = 2, WHOLE_NAMES = 4 };

struct calls {
    struct decoder *(*open)(const char *, const char *, char *, size_t);
    bool (*ask)(struct decoder *, const struct decoder_question *);
    void (*close)(struct decoder *);
};

static const struct library_function functions[] = {
    LIBRARY_FUNCTION("decoder_open", struct calls, open),
    LIBRARY_FUNCTION("decoder_ask", struct calls, ask),
    LIBRARY_FUNCTION("decoder_close", struct calls, close),
};

struct spelling {
    void *module;
    struct calls calls;
    struct decoder *decoder;
    struct wording *wording; /* these two are NULL until a question needs them */
    struct name_model *names;
    entry_gather *gather;
    void *gather_ctx;
};

/* The letters as the decoder gets them: small, with no separator at the beginning or beside another
 * one. at[i] is where letter i was typed. */
struct letters {
    char text[ENTRY_LETTERS_MAX + 1];
    int at[ENTRY_LETTERS_MAX + 1];
    int n;
};

struct rank {
    bool is_sentence;
    bool is_unlikely; /* an ordinary word where a name is written */
    int letters;
    float score;
};

/* One question while it is answered. */
struct asking {
    const struct wording *wording; /* either this or names is NULL */
    const struct name_model *names;
    struct letters letters;
    bool syllable_ends[ENTRY_LETTERS_MAX + 1];
    struct rank ranks[ENTRY_CANDIDATES_MAX];
    struct entry_answer *answer;
};

/* ---- life ---- */

enum status spelling_create(const struct entry_options *options, struct spelling **out)
{
    char path[PATH_MAX], model[PATH_MAX], why[WHY_SIZE] = "";
    struct spelling *self = xalloc(sizeof *self);
    *self = (struct spelling){.gather = options->gather, .gather_ctx = options->gather_ctx};
    file_beside_program("pinyin.so", YIZHAN_BUILT_DIR, path);
    if (library_open(path, functions, sizeof functions / sizeof functions[0], &self->calls, why,
                     sizeof why, &self->module) == OK) {
        self->decoder = self->calls.open(
            options->pinyin_file ? options->pinyin_file : bundled_find(YIZHAN_IME_DICTIONARY, path),
            bundled_find(YIZHAN_IME_MODEL, model), why, sizeof why);
    }
    if (self->decoder == NULL) {
        LOG_ERR("pinyin is unavailable (install libimepinyin0 and libime-data-language-model): %s",
                why);
        spelling_destroy(self);
        return ERR_NOT_FOUND;
    }
    *out = self;
    return OK;
}

void spelling_destroy(struct spelling *self)
{
    if (self == NULL) {
        return;
    }
    if (self->decoder != NULL) {
        self->calls.close(self->decoder);
    }
    wording_destroy(self->wording);
    name_model_destroy(self->names);
    library_close(self->module);
    free(self);
}

/* Appends one of the lists in assets/entry, without its comments. */
static void append_list(const char *name, struct buf *out)
{
    struct arena arena = {0};
    char path[PATH_MAX], *text = NULL, *rest = NULL;
    size_t len = 0;
    file_beside_program(name, YIZHAN_BUILT_DIR, path);
    if (file_read(&arena, path, LIST_BYTES_MAX, &text, &len) != OK) {
        LOG_WARN("%s cannot be read, so pinyin suggests its words less readily", path);
    } else {
        for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
            buf_printf(out, "%s\n", line[0] == '#' ? "" : line);
        }
    }
    arena_fini(&arena);
}

static void open_model(struct spelling *self, bool is_name)
{
    if (is_name ? self->names != NULL : self->wording != NULL) {
        return;
    }
    struct buf text = {0};
    append_list(is_name ? "pinyin-names.txt" : "pinyin-words.txt", &text);
    if (self->gather != NULL) {
        self->gather(self->gather_ctx, is_name ? ENTRY_NAME : ENTRY_TEXT, &text);
    }
    if (is_name) {
        name_model_create(text.data, text.len, &self->names);
    } else {
        wording_create(text.data, text.len, &self->wording);
    }
    buf_fini(&text);
}

/* ---- letters ---- */

static void letters_clean(const char *typed, struct letters *out)
{
    out->n = 0;
    int i = 0;
    for (; typed[i] != '\0'; i++) {
        char c = typed[i] >= 'A' && typed[i] <= 'Z' ? (char)(typed[i] - 'A' + 'a') : typed[i];
        if (c == '\'' && (out->n == 0 || out->text[out->n - 1] == '\'')) {
            continue;
        }
        if (c != '\'' && (c < 'a' || c > 'z')) {
            break;
        }
        out->text[out->n] = c;
        out->at[out->n++] = i;
    }
    out->text[out->n] = '\0';
    out->at[out->n] = i;
}

/* How many typed bytes the first n clean letters stand for, with the separator after them. */
static int letters_typed(const struct letters *letters, int n)
{
    if (n < letters->n && letters->text[n] == '\'') {
        n++;
    }
    return letters->at[n];
}

static void note_syllable_end(void *ctx, size_t end)
{
    struct asking *asking = ctx;
    assert(end <= (size_t)asking->letters.n);
    asking->syllable_ends[end] = true;
}

/* Copies the letters with a separator wherever a syllable ends. */
static void divide(const struct asking *asking, char *out)
{
    int n = 0;
    for (int i = 0; i < asking->letters.n; i++) {
        char letter = asking->letters.text[i];
        if (asking->syllable_ends[i] && letter != '\'' && n > 0 && out[n - 1] != '\'') {
            out[n++] = '\'';
        }
        out[n++] = letter;
    }
    out[n] = '\0';
}

/* ---- candidates ---- */

static float weigh(void *ctx, uint32_t *history, const char *word, size_t len, float general)
{
    const struct asking *asking = ctx;
    float share = asking->names ? NAME_SHARE : LOCAL_SHARE;
    float local = asking->names ? name_model_follow(asking->names, history, word, len)
                                : wording_follow(asking->wording, history, word, len);
    return log10f((1 - share) * powf(10, general) + share * local);
}

static bool knows(void *ctx, const char *word, size_t len)
{
    const struct asking *asking = ctx;
    uint32_t history = 0;
    return asking->names ? name_model_follow(asking->names, &history, word, len) > 0
                         : wording_has(asking->wording, word, len);
}

static bool has_part(const char *text, const char *const *parts)
{
    for (; *parts != NULL; parts++) {
        if (strstr(text, *parts) != NULL) {
            return true;
        }
    }
    return false;
}

/* The library has the words of forums, too. */
static bool is_offered(const char *text)
{
    static const char *const never[] = {UNOFFERED_WORDS NULL};
    static const char *const still[] = {OFFERED_WORDS NULL};
    return !has_part(text, never) || has_part(text, still);
}

static bool is_before(struct rank a, struct rank b)
{
    if (a.is_sentence != b.is_sentence) {
        return a.is_sentence;
    }
    if (a.is_unlikely != b.is_unlikely) {
        return b.is_unlikely;
    }
    return a.letters != b.letters ? a.letters > b.letters : a.score > b.score;
}

/* Keeps the answer in order, with each text once and at its best place. */
static void insert(struct asking *asking, const char *text, struct rank rank)
{
    struct entry_answer *answer = asking->answer;
    int at = 0;
    for (; at < answer->n && !is_before(rank, asking->ranks[at]); at++) {
        if (str_equal(answer->items[at].text, text)) {
            return;
        }
    }
    if (at == ENTRY_CANDIDATES_MAX) {
        return;
    }
    int freed = at;
    while (freed < answer->n && freed < ENTRY_CANDIDATES_MAX - 1 &&
           !str_equal(answer->items[freed].text, text)) {
        freed++;
    }
    answer->n += freed == answer->n;
    size_t moved = (size_t)(freed - at);
    memmove(answer->items + at + 1, answer->items + at, moved * sizeof *answer->items);
    memmove(asking->ranks + at + 1, asking->ranks + at, moved * sizeof *asking->ranks);
    answer->items[at] = (struct entry_candidate){.letters = rank.letters};
    (void)str_copy(answer->items[at].text, ENTRY_CANDIDATE_SIZE, text);
    asking->ranks[at] = rank;
}

static void take_candidate(void *ctx, enum decoder_find kind, const char *text, size_t end,
                           float score)
{
    struct asking *asking = ctx;
    size_t len = strlen(text);
    /* Several words are offered together only where they are a local term, such as a place. */
    if (len == 0 || len >= ENTRY_CANDIDATE_SIZE || !is_offered(text) ||
        (kind == DECODER_PREFIX && !knows(asking, text, len))) {
        return;
    }
    bool is_unlikely = asking->names && kind == DECODER_WORD && utf8_count(text) > 1;
    insert(asking, text,
           (struct rank){kind == DECODER_SENTENCE, is_unlikely,
                         letters_typed(&asking->letters, (int)end), score});
}

enum status spelling_ask(struct spelling *self, const char *letters, enum entry_fuzzy fuzzy,
                         enum entry_purpose purpose, struct entry_answer *out)
{
    assert(strlen(letters) <= ENTRY_LETTERS_MAX);
    bool is_name = purpose != ENTRY_TEXT;
    open_model(self, is_name);
    struct asking asking = {.wording = is_name ? NULL : self->wording,
                            .names = is_name ? self->names : NULL,
                            .answer = out};
    uint32_t name_start = purpose == ENTRY_NAME ? NAME_MODEL_START : 0;
    letters_clean(letters, &asking.letters);
    const struct decoder_question question = {.letters = asking.letters.text,
                                              .fuzzy = (unsigned)fuzzy,
                                              .sentences = is_name ? WHOLE_NAMES : SENTENCES,
                                              .is_name = is_name,
                                              .ctx = &asking,
                                              .weigh = weigh,
                                              .start = is_name ? name_start
                                                               : wording_start(asking.wording),
                                              .knows = knows,
                                              .found = take_candidate,
                                              .divided = note_syllable_end};
    out->n = 0;
    bool is_answered = asking.letters.n == 0 || self->calls.ask(self->decoder, &question);
    divide(&asking, out->divided);
    wipe_memory(&asking, sizeof asking);
    return is_answered ? OK : ERR_IO;
}
