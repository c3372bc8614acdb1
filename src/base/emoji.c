#include "base/emoji.h"

#include <string.h>

#include "base/utf8.h"

struct code_range {
    uint32_t first, last;
};

/* The blocks that hold emoji. */
static const struct code_range pictures[] = {{0x2139, 0x2139}, {0x21a9, 0x21aa},  {0x231a, 0x2328},
                                             {0x23cf, 0x23cf}, {0x23e9, 0x23fa},  {0x25fb, 0x27bf},
                                             {0x2b00, 0x2bff}, {0x1f000, 0x1faff}};
/* The signs in those blocks that Noto Sans CJK has. */
static const struct code_range in_font[] = {
    {0x2600, 0x2603},   {0x2605, 0x2606},   {0x2609, 0x2609},   {0x260e, 0x260f},
    {0x2616, 0x2617},   {0x261c, 0x261f},   {0x262f, 0x262f},   {0x2640, 0x2642},
    {0x2660, 0x266f},   {0x2672, 0x267d},   {0x26a0, 0x26a0},   {0x26bd, 0x26be},
    {0x2702, 0x2702},   {0x2713, 0x2713},   {0x271a, 0x271a},   {0x273d, 0x273d},
    {0x273f, 0x2740},   {0x2756, 0x2756},   {0x2776, 0x2793},   {0x27a1, 0x27a1},
    {0x2b05, 0x2b07},   {0x2b1a, 0x2b1a},   {0x2b95, 0x2b95},   {0x1f100, 0x1f10c},
    {0x1f110, 0x1f16c}, {0x1f170, 0x1f1ac}, {0x1f200, 0x1f202}, {0x1f210, 0x1f23b},
    {0x1f240, 0x1f248}, {0x1f250, 0x1f251}};
/* These code points only modify the character before them: the joiner, the keycap, variation
 * selectors, skin tones and the tags of flags. */
static const struct code_range modifiers[] = {{0x200d, 0x200d},   {0x20e3, 0x20e3},
                                              {0xfe00, 0xfe0f},   {0x1f3fb, 0x1f3ff},
                                              {0xe0020, 0xe007f}, {0xe0100, 0xe01ef}};
/* The scripts of which the fonts have at most some letters: from Armenian to the scripts of South
 * and Southeast Asia, without Hangul; Yi, Lisu and the like; and the joined forms of Arabic. */
static const struct code_range other_scripts[] = {
    {0x0530, 0x0e3e}, {0x0e40, 0x10ff}, {0x1200, 0x1cff}, {0xa000, 0xa63f},
    {0xa800, 0xa95f}, {0xa980, 0xabff}, {0xfb1d, 0xfdff}, {0xfe70, 0xfefc}};
/* Substitutes for the emoji that cannot be dropped without changing a text's meaning. */
static const struct {
    uint32_t point;
    const char *sign;
} signs[] = {{0x2705, "\u2713"}, {0x2714, "\u2713"}, {0x2611, "\u2713"}, {0x274c, "\u00d7"},
             {0x274e, "\u00d7"}, {0x2716, "\u00d7"}, {0x2717, "\u00d7"}, {0x2718, "\u00d7"},
             {0x2612, "\u00d7"}, {0x2610, "\u25a1"}, {0x2b50, "\u2605"}, {0x2795, "+"},
             {0x2796, "-"},      {0x2757, "!"},      {0x2753, "?"},      {0x1f51f, "10"}};

#define IS_IN(ranges, point) is_in((ranges), sizeof(ranges) / sizeof((ranges)[0]), (point))

static bool is_in(const struct code_range *ranges, size_t n, uint32_t point)
{
    for (size_t i = 0; i < n && ranges[i].first <= point; i++) {
        if (point <= ranges[i].last) {
            return true;
        }
    }
    return false;
}

const char *emoji_find_substitute(uint32_t point)
{
    if (IS_IN(modifiers, point)) {
        return "";
    }
    if (!IS_IN(pictures, point) || IS_IN(in_font, point)) {
        return nullptr;
    }
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (signs[i].point == point) {
            return signs[i].sign;
        }
    }
    return "";
}

const char *emoji_list_unshown(const char *text, struct arena *arena)
{
    /* Microsoft Word's symbols lie in the Private Use Area, which is also used for rare characters
     * in names. They are therefore drawn as boxes rather than left out. */
    constexpr int WORD_FIRST = 0xf000;
    constexpr int WORD_LAST = 0xf0ff;
    const char *all = "";
    for (size_t at = 0, len = strlen(text), bytes = 0; at < len; at += bytes) {
        uint32_t point = utf8_next(text + at, len - at, &bytes);
        const char *substitute = emoji_find_substitute(point);
        if (substitute != nullptr ? substitute[0] == '\0' && !IS_IN(modifiers, point)
                                  : point >= WORD_FIRST && point <= WORD_LAST) {
            const char *one = arena_strndup(arena, text + at, bytes);
            all = strstr(all, one) == nullptr ? arena_printf(arena, "%s%s", all, one) : all;
        }
    }
    return all;
}

const char *emoji_find_unshown_word(const char *text, struct arena *arena)
{
    constexpr size_t LETTERS_MAX = 12;
    constexpr unsigned char FIRST_LEAD = 0xd4; /* The first UTF-8 byte of U+0530. */
    size_t first = 0, letters = 0, at = 0;
    for (size_t len = strlen(text), bytes = 0; at < len && letters < LETTERS_MAX; at += bytes) {
        bytes = 1;
        if ((unsigned char)text[at] >= FIRST_LEAD &&
            IS_IN(other_scripts, utf8_next(text + at, len - at, &bytes))) {
            first = letters++ == 0 ? at : first;
        } else if (letters > 0) {
            break;
        }
    }
    return letters > 0 ? arena_strndup(arena, text + first, at - first) : "";
}
