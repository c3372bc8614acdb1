#include "features/residents/import/account.h"

#include "base/buf.h"
#include "base/scope.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "features/residents/lookup.h"

enum {
    SINGLE_MOST = 3, /* up to this many similar remarks are each listed separately */
    /* the most distinct texts for one column and remark; all further texts form one group */
    TEXTS_MOST = 200,
    DOUBTFUL_MOST = 200, /* a remark about more rows than this does not flag them as doubtful */
    RUNS_SHOWN = 60,
    MEMORY_SIZE = 4096,
};

/* Cells of one column that get the same remark, and whose texts differ at most in their digits. */
struct group {
    int column;
    enum msg remark;
    size_t n, runs;
    struct run {
        size_t first, last;
        struct run *next;
    } *first, *last;
    struct group *next;
};

struct account {
    struct arena arena;
    const struct sheet *sheet;
    uint8_t *marks;
    struct lookup groups, texts;
    struct group *first, *last;
    uint64_t memory[MEMORY_SIZE];
};

void account_open(struct import *import, const struct sheet *sheet)
{
    struct arena arena = {};
    struct account *account = arena_alloc(&arena, sizeof *account);
    account->arena = arena;
    account->sheet = sheet;
    account->marks = arena_alloc(&account->arena, sheet->rows * sheet->columns + 1);
    account->groups = lookup_make(&account->arena, sheet->rows);
    account->texts = lookup_make(&account->arena, 0);
    import->account = account;
}

static uint8_t *marks_of(const struct account *account, size_t row, int column)
{
    return account != nullptr && row < account->sheet->rows &&
                   (size_t)column < account->sheet->columns
               ? &account->marks[row * account->sheet->columns + (size_t)column]
               : nullptr;
}

void account_mark(struct import *import, size_t row, int column, enum mark mark)
{
    uint8_t *marks = marks_of(import->account, row, column);
    if (marks != nullptr) {
        *marks |= (uint8_t)mark;
    }
}

bool account_has(const struct import *import, size_t row, int column, unsigned marks)
{
    const uint8_t *own = marks_of(import->account, row, column);
    return own != nullptr && (*own & marks) != 0;
}

bool account_recalls(const struct import *import, uint64_t key)
{
    return import->account->memory[key % MEMORY_SIZE] == key;
}

void account_remember(struct import *import, uint64_t key)
{
    import->account->memory[key % MEMORY_SIZE] = key;
}

/* ---- grouping ---- */

static bool is_about_looks(enum msg remark)
{
    return remark == MSG_CELL_COMMENT || remark == MSG_CELL_COLOURED || remark == MSG_CELL_HIDDEN ||
           remark == MSG_CELL_STRUCK;
}

/* Returns whether the remark only says how a value was read, and so gives no reason to doubt the
 * row. */
static bool is_routine(enum msg remark)
{
    return remark == MSG_CELL_AS_ABOVE || remark == MSG_CELL_SECOND_PHONE ||
           remark == MSG_CELL_FIRST_PHONE || remark == MSG_CELL_OWNER_AWAY ||
           remark == MSG_CELL_NO_NAME;
}

static void *find(const struct lookup *lookup, uint64_t key)
{
    const struct lookup_link *link = lookup_next(lookup, key, nullptr);
    return link != nullptr ? link->item : nullptr;
}

static struct group *group_for(struct account *account, size_t row, int column, enum msg remark)
{
    uint64_t kind = hash_word(hash_word(HASH_BEGIN, (uint64_t)column), (uint64_t)remark),
             key = kind;
    bool is_any_text = is_about_looks(remark) || remark == MSG_CELL_OWNER_AWAY ||
                       remark == MSG_CELL_NO_UNIT || remark == MSG_CELL_CLASS_NOT_SHARED;
    const char *text = is_any_text ? "" : sheet_cell(account->sheet, row, (size_t)column).text;
    size_t *texts = find(&account->texts, kind);
    if (texts == nullptr) {
        texts = arena_alloc(&account->arena, sizeof *texts);
        lookup_add(&account->texts, kind, texts);
    }
    for (const char *at = text; *at != '\0'; at++) {
        /* Digits are ignored when grouping cells, unless the text is a single digit. That often
         * encodes a category, so 0 and 1 count as different texts. */
        if (*at < '0' || *at > '9' || text[1] == '\0') {
            key = hash_word(key, (unsigned char)*at);
        }
    }
    if (*texts == TEXTS_MOST && find(&account->groups, key) == nullptr) {
        key = hash_word(kind, 0);
    }
    struct group *group = find(&account->groups, key);
    if (group == nullptr) {
        group = arena_alloc(&account->arena, sizeof *group);
        *group = (struct group){.column = column, .remark = remark};
        lookup_add(&account->groups, key, group);
        *(account->first != nullptr ? &account->last->next : &account->first) = group;
        account->last = group;
        *texts += *texts < TEXTS_MOST;
    }
    return group;
}

void account_remark(struct import *import, size_t row, int column, enum msg remark)
{
    struct account *account = import->account;
    struct group *group = group_for(account, row, column, remark);
    if (!is_about_looks(remark)) {
        account_mark(import, row, column, MARK_NAMED);
    }
    if (group->n > 0 && group->last->last == row) {
        return;
    }
    if (group->n++ > 0 && group->last->last + 1 == row) {
        group->last->last = row;
    } else if (group->runs < DOUBTFUL_MOST) {
        struct run *run = arena_alloc(&account->arena, sizeof *run);
        *run = (struct run){.first = row, .last = row};
        *(group->runs++ > 0 ? &group->last->next : &group->first) = run;
        group->last = run;
    }
}

/* ---- reporting ---- */

/* Returns the names of the group's cells after its first, such as C5, C8–C20. */
static const char *other_cells(struct account *account, const struct group *group)
{
    SCOPED_ARENA scratch = {};
    SCOPED_BUF cells = {};
    const struct run *run = group->first;
    for (size_t shown = 0; run != nullptr && shown < RUNS_SHOWN; run = run->next, shown++) {
        size_t first = run->first + (run == group->first);
        if (first <= run->last) {
            buf_printf(&cells, "%s%s", cells.len > 0 ? ", " : "",
                       sheet_cell_name(first, (size_t)group->column, &scratch));
        }
        if (first < run->last) {
            buf_printf(&cells, "–%s", sheet_cell_name(run->last, (size_t)group->column, &scratch));
        }
    }
    buf_puts(&cells, run != nullptr ? " …" : "");
    return arena_strndup(&account->arena, cells.data, cells.len);
}

static void tell_row(struct import *import, const struct group *group, size_t row)
{
    struct account *account = import->account;
    struct sheet_row view = {
        .import = import, .sheet = account->sheet, .at = &group->column, .row = row};
    const char *text = sheet_cell(account->sheet, row, (size_t)group->column).text;
    text = say(import, group->remark, sheet_quote(text, &account->arena));
    if (group->n > SINGLE_MOST) {
        text =
            say(import, MSG_CELL_ALIKE, text, text_number(&account->arena, (int64_t)group->n - 1),
                other_cells(account, group));
    }
    import_tell(import, IMPORT_REMARK, row_place(&view, 0), text);
}

/* Reports a group of similar remarks, and flags its rows as doubtful. A remark that applies to most
 * rows of the table flags none of them. */
static void tell_group(struct import *import, const struct group *group, size_t entries,
                       const char **doubts)
{
    bool is_single = group->n <= SINGLE_MOST;
    bool is_doubtful = !is_routine(group->remark) &&
                       (is_single || (group->n <= DOUBTFUL_MOST && 2 * group->n <= entries));
    if (!is_single) {
        tell_row(import, group, group->first->first);
    }
    for (const struct run *run = group->first; run && (is_single || is_doubtful); run = run->next) {
        for (size_t row = run->first; row <= run->last; row++) {
            if (is_single) {
                tell_row(import, group, row);
            }
            if (is_doubtful && doubts[row] == nullptr) {
                doubts[row] =
                    say(import, MSG_CELL_DOUBT,
                        sheet_cell_name(row, (size_t)group->column, &import->account->arena));
            }
        }
    }
}

const char **account_close(struct import *import, size_t entries)
{
    struct account *account = import->account;
    const char **doubts =
        (const char **)arena_array(import->arena, account->sheet->rows, sizeof *doubts);
    for (const struct group *group = account->first;
         group != nullptr && import->plan.lines[IMPORT_REMARK].n <= IMPORT_REMARKS_MOST;
         group = group->next) {
        tell_group(import, group, entries, doubts);
    }
    struct arena arena = account->arena;
    arena_wipe(&arena);
    arena_fini(&arena);
    import->account = nullptr;
    return doubts;
}
