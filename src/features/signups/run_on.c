#include "features/signups/run_on.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/scope.h"
#include "features/signups/numbers.h"

constexpr size_t DIGITS_MAX = 3;
constexpr int NUMBERS = 1000;
constexpr int STEP_MAX = 3; /* A chain lacks the numbers of lines that were deleted. */

struct line_number {
    int value; /* 0: there is none */
    char mark;
    const char *rest;
};

/* A date such as 1.30 is no number of a line, and neither is the end of 3-2 or +2. */
static struct line_number read_number(const char *line, const char *at)
{
    size_t digits = ascii_count_digits(at);
    bool is_apart = at == line || strchr(" ,;.", at[-1]) != nullptr || (unsigned char)at[-1] > 0x7F;
    if (!is_apart || digits == 0 || digits > DIGITS_MAX || at[digits] == '\0' ||
        strchr(".,)", at[digits]) == nullptr) {
        return (struct line_number){};
    }
    const char *rest = at + digits + 1;
    if (ascii_count_digits(rest) == 2 &&
        signup_read_flat(rest, &(struct signup_piece){}) == nullptr) {
        return (struct line_number){};
    }
    return (struct line_number){(int)strtol(at, nullptr, 10), at[digits], rest + strspn(rest, " ")};
}

/* Returns the line with its breaks, or NULL if it is no such chain. `starts` counts the lines that
 * begin with each number. Between commas, a number may also be the size of a party. */
static const char *break_line(const char *line, const int starts[NUMBERS], struct arena *arena)
{
    SCOPED_SECRET_BUF out = {};
    struct line_number last = {};
    size_t n = 0;
    for (const char *at = line; *at != '\0'; at++) {
        struct line_number number = read_number(line, at);
        bool is_first = n == 0 && (number.value == 1 || (number.value > 0 && at == line));
        if (is_first || (n > 0 && number.value > 0 && number.mark == last.mark)) {
            bool is_next =
                is_first || (number.value > last.value && number.value <= last.value + STEP_MAX);
            bool may_be_party = !is_first && number.mark == ',' &&
                                (at[-1] == ',' || !signup_pieces_begin_with_name(number.rest));
            if (!is_next || may_be_party || starts[number.value] > (at == line)) {
                return nullptr;
            }
            buf_puts(&out, at > line ? "\n" : "");
            last = number;
            n++;
        }
        buf_putc(&out, *at);
    }
    return n > 1 ? arena_strdup(arena, out.data) : nullptr;
}

static const char *find_next_line(const char *line)
{
    line += strcspn(line, "\n");
    return line + (*line != '\0');
}

char *signup_break_run_on(const char *text, struct arena *arena)
{
    SCOPED_SECRET_BUF out = {};
    int starts[NUMBERS] = {};
    for (const char *at = text; *at != '\0'; at = find_next_line(at)) {
        const char *first = at + strspn(at, " ");
        starts[read_number(first, first).value]++;
    }
    buf_puts(&out, "");
    for (const char *at = text; *at != '\0'; at = find_next_line(at)) {
        const char *line = arena_strndup(arena, at, strcspn(at, "\n"));
        const char *broken = strchr(line, '\t') == nullptr
                                 ? break_line(line + strspn(line, " "), starts, arena)
                                 : nullptr;
        buf_printf(&out, "%s\n", broken != nullptr ? broken : line);
    }
    return arena_strdup(arena, out.data);
}
