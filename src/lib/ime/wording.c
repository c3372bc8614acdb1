/* An n-gram model with interpolated Kneser-Ney smoothing. Each sequence of up to ORDER characters
 * is a node of a trie, and the trie's edges are found through one hash table. */
#include "lib/ime/wording.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/utf8.h"

enum {
    ORDER = 5,
    ROOT = 0,
    RUN_START = 1, /* a pseudo-character that marks the beginning of a run of Chinese characters */
    FIRST_SLOTS = 1 << 10,
    NODES_MAX = 1 << 19, /* 16 MB of nodes; any text that needs more is ignored */
};
static const float DISCOUNT = 0.8F;

struct node {
    uint32_t parent, point;
    uint32_t shorter; /* the node of the same sequence without its first character */
    /* How many different characters came before this node's sequence in the training text. For a
     * sequence that nothing can come before, how often it occurred. */
    uint32_t count;
    uint32_t total; /* the sum of its children's counts */
    uint16_t children;
    uint8_t length;
};

struct wording {
    struct node *nodes;
    uint32_t n;
    uint32_t *slots;    /* node numbers; 0 is a free slot */
    uint32_t slots_len; /* a power of two, and twice the room for nodes */
};

static uint32_t *slot_of(const struct wording *self, uint32_t parent, uint32_t point)
{
    uint32_t at = (uint32_t)hash_word(0, (uint64_t)parent << 32 | point);
    for (;; at++) {
        uint32_t *slot = &self->slots[at & (self->slots_len - 1)];
        if (*slot == 0 ||
            (self->nodes[*slot].parent == parent && self->nodes[*slot].point == point)) {
            return slot;
        }
    }
}

/* Returns the child of a trie node for this character, or 0 if there is none. */
static uint32_t child_of(const struct wording *self, uint32_t parent, uint32_t point)
{
    return *slot_of(self, parent, point);
}

static void grow(struct wording *self, uint32_t slots_len)
{
    free(self->slots);
    self->slots = xalloc(slots_len * sizeof *self->slots);
    self->slots_len = slots_len;
    self->nodes = xrealloc(self->nodes, slots_len / 2 * sizeof *self->nodes);
    for (uint32_t i = 1; i < self->n; i++) {
        *slot_of(self, self->nodes[i].parent, self->nodes[i].point) = i;
    }
}

static uint32_t add_node(struct wording *self, uint32_t parent, uint32_t point, uint32_t shorter)
{
    if (self->n == self->slots_len / 2) {
        grow(self, 2 * self->slots_len);
    }
    self->nodes[self->n] = (struct node){.parent = parent,
                                         .point = point,
                                         .shorter = shorter,
                                         .length = (uint8_t)(self->nodes[parent].length + 1)};
    *slot_of(self, parent, point) = self->n;
    return self->n++;
}

/* Returns the node to use as the history after this one. A history has at most ORDER - 1
 * characters, so a full-length sequence drops its first. */
static uint32_t history_of(const struct wording *self, uint32_t node)
{
    return self->nodes[node].length == ORDER ? self->nodes[node].shorter : node;
}

/* Counts one occurrence of the character `point` after the sequence `history`. If that combination
 * is new, it is also counted after the history without its first character, and so on. Returns the
 * node of the longest sequence. */
static uint32_t count(struct wording *self, uint32_t history, uint32_t point)
{
    uint32_t fresh[ORDER];
    int n = 0;
    uint32_t node = 0;
    for (;; history = self->nodes[history].shorter) {
        node = child_of(self, history, point);
        self->nodes[history].total++;
        if (node != 0) {
            self->nodes[node].count++;
            break;
        }
        fresh[n++] = history;
        if (history == ROOT) {
            break;
        }
    }
    while (n-- > 0) {
        node = add_node(self, fresh[n], point, node);
        self->nodes[node].count = 1;
        self->nodes[fresh[n]].children++;
    }
    return node;
}

/* The hashes of the character runs that were learned, so that a text that the content repeats
 * counts only once. */
struct seen {
    uint64_t *hashes;
    size_t len;
};

static bool is_new(const struct seen *seen, const char *run, size_t len)
{
    uint64_t hash = hash_words(HASH_BEGIN, run, len) | 1;
    size_t at = (hash >> 1) % seen->len;
    while (seen->hashes[at] != 0 && seen->hashes[at] != hash) {
        at = (at + 1) % seen->len;
    }
    bool was_free = seen->hashes[at] == 0;
    seen->hashes[at] = hash;
    return was_free;
}

static void learn_run(struct wording *self, const char *run, size_t len)
{
    uint32_t history = wording_start(self);
    for (size_t at = 0, bytes = 0; at < len && self->n + ORDER <= NODES_MAX; at += bytes) {
        history = history_of(self, count(self, history, utf8_next(run + at, len - at, &bytes)));
    }
}

static size_t run_len(const char *text, size_t len)
{
    size_t at = 0, bytes = 0;
    while (at < len && (unsigned char)text[at] >= 0x80 &&
           utf8_is_chinese(utf8_next(text + at, len - at, &bytes))) {
        at += bytes;
    }
    return at;
}

void wording_create(const char *text, size_t len, struct wording **out)
{
    struct wording *self = xalloc(sizeof *self);
    /* A run of characters and its terminator take at least four bytes, so this table never
     * fills. */
    struct seen seen = {.len = len / 4 + 2};
    seen.hashes = xalloc(seen.len * sizeof *seen.hashes);
    *self = (struct wording){.n = 1};
    grow(self, FIRST_SLOTS);
    self->nodes[ROOT] = (struct node){};
    add_node(self, ROOT, RUN_START, ROOT);
    for (size_t at = 0; at < len; at++) {
        size_t run = run_len(text + at, len - at);
        if (run > 0 && is_new(&seen, text + at, run)) {
            learn_run(self, text + at, run);
        }
        at += run;
    }
    free(seen.hashes);
    *out = self;
}

void wording_destroy(struct wording *self)
{
    if (self != nullptr) {
        free(self->nodes);
        free(self->slots);
        free(self);
    }
}

uint32_t wording_start(const struct wording *self)
{
    return child_of(self, ROOT, RUN_START);
}

static float follow_character(const struct wording *self, uint32_t *history, uint32_t point)
{
    float sum = 0, left = 1;
    uint32_t longest = ROOT;
    for (uint32_t at = *history;; at = self->nodes[at].shorter) {
        const struct node *before = &self->nodes[at];
        if (before->total > 0) {
            uint32_t node = child_of(self, at, point);
            left /= (float)before->total;
            sum += node != 0 ? left * ((float)self->nodes[node].count - DISCOUNT) : 0;
            left *= DISCOUNT * (float)before->children;
            longest = longest != ROOT ? longest : node;
        }
        if (at == ROOT) {
            break;
        }
    }
    *history = history_of(self, longest);
    return sum;
}

float wording_follow(const struct wording *self, uint32_t *history, const char *word, size_t len)
{
    float probability = 1;
    for (size_t at = 0, bytes = 0; at < len; at += bytes) {
        probability *= follow_character(self, history, utf8_next(word + at, len - at, &bytes));
    }
    return probability;
}

bool wording_has(const struct wording *self, const char *word, size_t len)
{
    uint32_t node = ROOT;
    for (size_t at = 0, bytes = 0; at < len; at += bytes) {
        node = child_of(self, node, utf8_next(word + at, len - at, &bytes));
        if (node == 0) {
            return false;
        }
    }
    return node != ROOT;
}
