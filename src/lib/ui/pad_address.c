/* The keyboard for an address: digits, and a key for each word between them, such as 栋. */
#include <string.h>

#include "lib/ui/pad_part.h"

/* The key layouts. The letters a to e stand for the address words, and each capital stands for a
 * special key that make_key builds. */
static const char *const upright_rows[] = {"abcde", "123D", "456C", "789L", "-0SF"};
static const char *const flat_rows[] = {"1234567890", "abcde-", "SLCDF"};

static struct key make_word_key(const struct pad *pad, int word)
{
    static const char *const ids[PAD_ADDRESS_WORDS] = {"pad.building", "pad.unit", "pad.floor",
                                                       "pad.room", "pad.number"};
    return (struct key){.label = pad->words.address_words[word],
                        .id = ids[word],
                        .command_kind = pad->command_kind,
                        .arg = PAD_WORD_BUILDING + word,
                        .label_px = 44};
}

static struct key make_key(const struct ui *ui, const struct pad *pad, char code)
{
    const struct pad_words *words = &pad->words;
    struct key control = {.label_px = 32, .kind = KEY_SUNK};
    switch (code) {
    case 'D':
        control.icon = "del";
        control.label = words->del;
        control.arg = KEY_DELETE;
        return control;
    case 'C':
        control.label = words->clear;
        control.arg = KEY_CLEAR;
        return control;
    case 'L':
        return pad_command_key(words->latin, "pad.to-latin", pad, PAD_TO_LATIN);
    case 'S':
        return pad_command_key(words->symbols, "pad.signs", pad, PAD_TO_SIGNS);
    case 'F':
        control.label = words->done != nullptr ? words->done : words->space;
        control.arg = words->done != nullptr ? KEY_DONE : KEY_SPACE;
        control.kind = words->done != nullptr ? KEY_FILLED : KEY_SUNK;
        return control;
    default:
        return code >= 'a' ? make_word_key(pad, code - 'a') : key_character(ui, code, 48);
    }
}

void pad_address_put(const struct ui *ui, struct box box, const struct pad *pad)
{
    bool is_flat = pad->size == PAD_FLAT;
    const char *const *rows = is_flat ? flat_rows : upright_rows;
    int n_rows = (int)((is_flat ? sizeof flat_rows : sizeof upright_rows) / sizeof *rows);
    int gap = ui->style->key_gap_px;
    for (int row = 0; row < n_rows; row++) {
        struct box line = box_row(box, row, n_rows, gap);
        for (int i = 0, n = (int)strlen(rows[row]); i < n; i++) {
            struct key key = make_key(ui, pad, rows[row][i]);
            key_paint(ui, box_column(line, i, n, gap), pad->key_kind, &key);
        }
    }
}

struct key pad_digits_key(const struct pad *pad)
{
    return pad->is_for_address
               ? pad_command_key(pad->words.address, "pad.address", pad, PAD_TO_ADDRESS)
               : pad_command_key(pad->words.signs, "pad.signs", pad, PAD_TO_SIGNS);
}
