#include "service/search/sounds.h"

#include <string.h>

#include "lib/ime/tones.h"
#include "lib/ui/segment.h"
#include "service/search/index.h"
#include "service/search/words.h"

/* The initials or finals in one group are easily confused. They are spelt as words_spell_plainly
 * spells them, and "-" means no initial. */
static const char *const initial_groups[] = {
    "b p f", "b d", "b m w", "d t", "d l",   "d g",   "d z", "p t k h", "g k h", "h f",
    "j q x", "j z", "q c t", "x s", "z c s", "l r y", "l m", "- h w y", nullptr};
static const char *const final_groups[] = {
    "a ai an ao", "a e",        "a ia ua",    "ai ei",         "an en",   "an ian uan", "ao ou",
    "ao iao",     "e ei en",    "e i",        "e o ou uo",     "ei i ui", "en in",      "en on un",
    "i ie in",    "i u",        "ia ian iao", "ian ie in",     "iao iu",  "ie ue",      "in ion un",
    "iu ou u",    "on ou u uo", "u ue ui un", "ua uai uan uo", "uai ui",  "uan un on",  nullptr};

struct sound_parts {
    char initial[2], final[SPELT_MAX + 1];
    uint32_t initial_groups, final_groups; /* one bit for each group that the sound belongs to */
};

static uint32_t find_groups(const char *const *groups, const char *part)
{
    uint32_t found = 0;
    size_t len = strlen(part);
    for (size_t i = 0; groups[i] != nullptr; i++) {
        for (const char *at = strstr(groups[i], part); at != nullptr; at = strstr(at + 1, part)) {
            if ((at == groups[i] || at[-1] == ' ') && (at[len] == ' ' || at[len] == '\0')) {
                found |= UINT32_C(1) << i;
            }
        }
    }
    return found;
}

const struct sound_parts *sounds_split_all(struct arena *arena)
{
    struct sound_parts *parts = arena_array(arena, tone_names_len, sizeof *parts);
    for (size_t i = 0; i < tone_names_len; i++) {
        char plain[SPELT_MAX + 1];
        words_spell_plainly(tone_names[i], strlen(tone_names[i]), plain);
        bool has_initial = strchr("aeiou", plain[0]) == nullptr;
        memcpy(parts[i].initial, has_initial ? plain : "-", 1);
        memcpy(parts[i].final, has_initial ? plain + 1 : plain, SPELT_MAX);
        parts[i].initial_groups = find_groups(initial_groups, parts[i].initial);
        parts[i].final_groups = find_groups(final_groups, parts[i].final);
    }
    return parts;
}

/* Many speakers say hua for fa, hui for fei and hun for fen. */
static bool is_f_for_hu(const struct sound_parts *f, const struct sound_parts *hu)
{
    return f->initial[0] == 'f' && hu->initial[0] == 'h' && hu->final[0] == 'u' &&
           strcmp(f->final[0] == 'e' ? f->final + 1 : f->final, hu->final + 1) == 0;
}

enum likeness sounds_compare(const struct sound_parts *parts, size_t a, size_t b)
{
    bool same_initial = parts[a].initial[0] == parts[b].initial[0];
    bool same_final = memcmp(parts[a].final, parts[b].final, sizeof parts->final) == 0;
    if (same_initial && same_final) {
        return a == b ? LIKENESS_SAME : LIKENESS_ACCENT;
    }
    bool is_near = is_f_for_hu(&parts[a], &parts[b]) || is_f_for_hu(&parts[b], &parts[a]) ||
                   (same_initial && (parts[a].final_groups & parts[b].final_groups) != 0) ||
                   (same_final && (parts[a].initial_groups & parts[b].initial_groups) != 0);
    return is_near ? LIKENESS_NEAR : LIKENESS_NONE;
}

bool sounds_share_tone(uint32_t a, uint32_t b)
{
    const struct tone_row *left = index_find_tones(a), *right = index_find_tones(b);
    for (size_t i = 0; left != nullptr && right != nullptr && i < TONE_READINGS_MAX; i++) {
        if (left->readings[0] == right->readings[i]) {
            return true;
        }
    }
    return false;
}

bool sounds_is_in_word(const char *text, const char *at)
{
    constexpr int CHARACTER_BYTES = 3;
    constexpr int WORD_BYTES = 2 * CHARACTER_BYTES;
    return (at - text >= CHARACTER_BYTES && segment_has_word(at - CHARACTER_BYTES, WORD_BYTES)) ||
           (strnlen(at, WORD_BYTES) == WORD_BYTES && segment_has_word(at, WORD_BYTES));
}
