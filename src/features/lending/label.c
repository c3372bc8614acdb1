#include "features/lending/label.h"

#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/store/internal.h"

constexpr int DIGITS = 4;
constexpr int LETTERS = 26;

/* Returns whether this is the station of the hub's first kiosk. Kiosk numbers are never reused, so
 * the result never changes. */
static bool is_first_station(struct store *store, const char *station)
{
    struct query *query =
        db_query(store->db, "SELECT station FROM kiosk ORDER BY number LIMIT 1", "");
    bool is_first = query_next(query) ? str_equal(query_text(query, 0), station)
                                      : store_catalogue_locked(store)->stations_len == 1;
    query_end(query);
    return is_first;
}

void label_find_mark(struct store *store, const char *station, char out[LABEL_MARK_SIZE])
{
    unsigned char hash[HASH_SIZE];
    memset(out, 0, LABEL_MARK_SIZE);
    if (is_first_station(store, station)) {
        return;
    }
    store->env->hash(store->env->ctx, station, strlen(station), hash);
    for (size_t i = 0; i + 1 < LABEL_MARK_SIZE; i++) {
        out[i] = (char)('A' + hash[i] % LETTERS);
    }
}

static int count_digits(size_t len_before)
{
    return len_before + DIGITS < CODE_BODY_LEAST ? CODE_BODY_LEAST - (int)len_before : DIGITS;
}

struct code label_make_code(const char *group, const char *mark, int32_t number)
{
    struct code code = {.kind = CODE_THING};
    int width = count_digits(strlen(group) + strlen(mark));
    char text[3 * CODE_BODY_SIZE];
    (void)snprintf(text, sizeof text, "%.15s%.4s%0*d", group, mark, width, (int)number);
    for (size_t i = 0; text[i] != '\0' && i < CODE_BODY_MOST; i++) {
        code.body[i] = (char)(text[i] >= 'a' && text[i] <= 'z' ? text[i] - 'a' + 'A' : text[i]);
    }
    return code;
}

int32_t label_read_number(const char *group, const char *body)
{
    if (!code_is_of_group(body, group)) {
        return 0;
    }
    const char *rest = body + strlen(group);
    size_t letters = strspn(rest, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    rest += letters == LABEL_MARK_SIZE - 1 ? letters : 0;
    int64_t number = 0;
    return str_to_int(rest + strspn(rest, "0"), 1, LABEL_NUMBER_MOST, &number) ? (int32_t)number
                                                                               : 0;
}

static bool is_in_fours(const char *text)
{
    size_t run = 0;
    for (const char *at = text; *at != '\0' && run <= 4; at++) {
        run = *at == '-' ? 0 : run + 1;
    }
    return run <= 4;
}

bool label_may_be_cut(const char *text, const char *group, const char *body)
{
    if (!is_in_fours(text) || !code_is_of_group(body, group)) {
        return false;
    }
    const char *rest = body + strlen(group);
    size_t letters = strspn(rest, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    size_t digits = ascii_count_digits(rest + letters);
    if (rest[letters + digits] != '\0' || letters >= LABEL_MARK_SIZE) {
        return false;
    }
    bool has_part_of_mark = letters > 0 && letters < LABEL_MARK_SIZE - 1;
    return has_part_of_mark ? digits <= DIGITS
                            : (int)digits < count_digits(strlen(group) + letters);
}
