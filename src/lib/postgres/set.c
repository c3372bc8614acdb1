#include "lib/postgres/set.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/scope.h"

constexpr int BUCKETS = 1024;
constexpr int TYPE_BYTEA_ARRAY = 1001;
constexpr int TYPE_TEXT_ARRAY = 1009;
constexpr int TYPE_INT8_ARRAY = 1016;

/* One list of parameters, and its part of a result. */
struct element {
    struct element *next_in_bucket, *next_in_run;
    const PGresult *result; /* NULL until the result has arrived */
    int first_row, rows;
    size_t len;
    char parameters[];
};

/* The elements that are sent together. */
struct run {
    struct run *earlier;
    struct element *first, **end;
    uint32_t len;
    struct buf arrays[DB_VALUES_MAX]; /* without their headers */
    PGresult *result;
    bool is_over;
};

struct set_rows {
    int n; /* the number of parameters */
    Oid types[DB_VALUES_MAX];
    struct run *run; /* the latest run */
    struct element *buckets[BUCKETS];
};

/* Returns the link that points to the element, or else the end of its bucket. */
static struct element **find_link(struct set_rows *rows, const struct buf *key)
{
    struct element **link = &rows->buckets[hash_words(HASH_BEGIN, key->data, key->len) % BUCKETS];
    while (*link != nullptr &&
           ((*link)->len != key->len || memcmp((*link)->parameters, key->data, key->len) != 0)) {
        link = &(*link)->next_in_bucket;
    }
    return link;
}

static bool has_types(const struct set_rows *rows, const struct parameters *parameters)
{
    return memcmp(rows->types, parameters->types, sizeof rows->types) == 0;
}

PGresult *set_find(const struct set *set, const struct libpq *pq,
                   const struct parameters *parameters)
{
    const struct element *element = set->rows != nullptr && has_types(set->rows, parameters)
                                        ? *find_link(set->rows, &parameters->bytes)
                                        : nullptr;
    if (element == nullptr || element->result == nullptr) {
        return nullptr;
    }
    const PGresult *all = element->result;
    PGresult *copy = pq->copyResult(all, element->rows > 0 ? PG_COPYRES_ATTRS : 0);
    for (int i = 0, row = element->first_row; i < element->rows; i++, row++) {
        for (int column = 0; column < pq->nfields(all) - 1; column++) {
            int len = pq->getisnull(all, row, column) ? -1 : pq->getlength(all, row, column);
            if (!pq->setvalue(copy, i, column, pq->getvalue(all, row, column), len)) {
                pq->clear(copy);
                return nullptr;
            }
        }
    }
    return copy;
}

/* Wraps the statement in a join with the parameter arrays. OFFSET 0 keeps the planner from merging
 * it into the join, so it runs once for each element, in order and with its own plan. The last
 * column is the element's number. */
static void write_sql(const char *sql, int n, struct buf *out)
{
    buf_puts(out, "SELECT found.*, set_place FROM unnest($1");
    for (int i = 2; i <= n; i++) {
        buf_printf(out, ", $%d", i);
    }
    buf_puts(out, ") WITH ORDINALITY AS set_elements(");
    for (int i = 1; i <= n; i++) {
        buf_printf(out, "set_%d, ", i);
    }
    buf_puts(out, "set_place), LATERAL (SELECT * FROM (");
    for (bool is_quoted = false; *sql != '\0'; sql++) {
        is_quoted = is_quoted != (*sql == '\'');
        if (*sql == '$' && !is_quoted) {
            buf_puts(out, "set_");
        } else {
            buf_putc(out, *sql);
        }
    }
    buf_puts(out, ") AS one OFFSET 0) AS found");
}

static struct element *add_element(struct set_rows *rows, const struct parameters *parameters)
{
    struct run *run = rows->run;
    if (run == nullptr || run->is_over) {
        run = xalloc(sizeof *run);
        run->earlier = rows->run;
        run->end = &run->first;
        rows->run = run;
    }
    struct element *element = xalloc(sizeof *element + parameters->bytes.len);
    element->len = parameters->bytes.len;
    memcpy(element->parameters, parameters->bytes.data, element->len);
    *run->end = element;
    run->end = &element->next_in_run;
    run->len++;
    for (int i = 0; i < rows->n; i++) {
        if (parameters->values[i] == nullptr) {
            buf_put_u32(&run->arrays[i], UINT32_MAX);
        } else {
            buf_put_sized(&run->arrays[i], parameters->values[i], (size_t)parameters->lengths[i]);
        }
    }
    return element;
}

bool set_add(struct set **list, struct set *set, const char *sql,
             const struct parameters *parameters)
{
    bool fits = parameters->n > 0 && (set->rows == nullptr || has_types(set->rows, parameters));
    for (int i = 0; i < parameters->n; i++) {
        fits = fits && parameters->types[i] != InvalidOid;
    }
    if (!fits) {
        return false;
    }
    if (set->rows == nullptr) {
        buf_clear(&set->sql);
        write_sql(sql, parameters->n, &set->sql);
        set->rows = xalloc(sizeof *set->rows);
        set->rows->n = parameters->n;
        memcpy(set->rows->types, parameters->types, sizeof parameters->types);
        set->next = *list;
        *list = set;
    }
    struct element **link = find_link(set->rows, &parameters->bytes);
    if (*link == nullptr) {
        *link = add_element(set->rows, parameters);
    }
    return true;
}

static Oid array_type_of(Oid element)
{
    switch (element) {
    case TYPE_INT8:
        return TYPE_INT8_ARRAY;
    case TYPE_TEXT:
        return TYPE_TEXT_ARRAY;
    default:
        return TYPE_BYTEA_ARRAY;
    }
}

static void encode_arrays(const struct set_rows *rows, struct parameters *out)
{
    *out = (struct parameters){.n = rows->n};
    for (int i = 0; i < rows->n; i++) {
        /* The header of a binary array: one dimension, NULLs allowed, the element type, the length
         * and the first index. */
        const uint32_t header[] = {1, 1, rows->types[i], rows->run->len, 1};
        for (size_t k = 0; k < sizeof header / sizeof header[0]; k++) {
            buf_put_u32(&out->bytes, header[k]);
        }
        buf_append(&out->bytes, rows->run->arrays[i].data, rows->run->arrays[i].len);
        out->types[i] = array_type_of(rows->types[i]);
        out->formats[i] = 1;
        out->lengths[i] = (int)(sizeof header + rows->run->arrays[i].len);
    }
    for (int i = 0; i < rows->n; i++) {
        out->values[i] = i == 0 ? out->bytes.data : out->values[i - 1] + out->lengths[i - 1];
    }
}

void sets_send(struct set *list, struct pipeline *pipeline)
{
    for (struct set *set = list; set != nullptr; set = set->next) {
        if (!set->rows->run->is_over) {
            struct parameters arrays;
            encode_arrays(set->rows, &arrays);
            pipeline_send(pipeline,
                          (struct command){.sql = set->sql.data,
                                           .prepared = &set->prepared,
                                           .result = &set->rows->run->result},
                          &arrays);
            buf_fini(&arrays.bytes);
        }
    }
}

static void divide_result(const struct run *run, const struct libpq *pq)
{
    struct cell cell = {pq, run->result, 0, pq->nfields(run->result) - 1};
    int64_t place = 1;
    for (struct element *one = run->first; one != nullptr; one = one->next_in_run, place++) {
        one->result = run->result;
        one->first_row = cell.row;
        for (; cell.row < pq->ntuples(run->result) && cell_int(cell) == place; cell.row++) {
            one->rows++;
        }
    }
    assert(cell.row == pq->ntuples(run->result));
}

void sets_receive(struct set *list, const struct libpq *pq)
{
    for (struct set *set = list; set != nullptr; set = set->next) {
        if (!set->rows->run->is_over) {
            divide_result(set->rows->run, pq);
            set->rows->run->is_over = true;
        }
    }
}

static void free_run(struct run *run, const struct libpq *pq)
{
    while (run->first != nullptr) {
        SCOPED_FREE struct element *element = run->first;
        run->first = element->next_in_run;
    }
    for (int i = 0; i < DB_VALUES_MAX; i++) {
        buf_fini(&run->arrays[i]);
    }
    pq->clear(run->result);
    free(run);
}

void sets_drop(struct set **list, const struct libpq *pq)
{
    for (; *list != nullptr; *list = (*list)->next) {
        SCOPED_FREE struct set_rows *rows = (*list)->rows;
        while (rows->run != nullptr) {
            struct run *run = rows->run;
            rows->run = run->earlier;
            free_run(run, pq);
        }
        (*list)->rows = nullptr;
    }
}
