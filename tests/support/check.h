/* Checks for tests: each prints file, line, what was got and what was expected, counts the failure
 * and goes on, so that one run shows everything that is wrong. main ends with check_done(). */
#ifndef SUPPORT_CHECK_H
#define SUPPORT_CHECK_H

#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

/* How many checks failed so far, and what the first one said; one per test program, so weak: a
 * check in a file that tests share counts as well. */
__attribute__((weak)) int check_failures;
__attribute__((weak)) char check_first[1000];

static inline void check_fail(const char *format, ...) __attribute__((format(printf, 1, 2)));
static inline void check_fail(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    if (check_failures++ == 0) {
        va_list again;
        va_copy(again, args);
        (void)vsnprintf(check_first, sizeof check_first, format, again);
        va_end(again);
    }
    (void)vfprintf(stderr, format, args);
    (void)fputc('\n', stderr);
    va_end(args);
}

static inline void check_true(const char *file, int line, const char *text, bool holds)
{
    if (!holds) {
        check_fail("%s:%d: does not hold: %s", file, line, text);
    }
}

static inline void check_int(const char *file, int line, const char *text, int64_t got,
                             int64_t expected)
{
    if (got != expected) {
        check_fail("%s:%d: %s: got %lld, expected %lld", file, line, text, (long long)got,
                   (long long)expected);
    }
}

static inline void check_str(const char *file, int line, const char *text, const char *got,
                             const char *expected)
{
    bool same = got == expected || (got != NULL && expected != NULL && strcmp(got, expected) == 0);
    if (!same) {
        check_fail("%s:%d: %s: got “%s”, expected “%s”", file, line, text,
                   got == NULL ? "(NULL)" : got, expected == NULL ? "(NULL)" : expected);
    }
}

static inline void check_mem(const char *file, int line, const char *text, const void *got,
                             const void *expected, size_t len)
{
    const unsigned char *a = got;
    const unsigned char *b = expected;
    for (size_t i = 0; i < len; i++) {
        if (a[i] != b[i]) {
            check_fail("%s:%d: %s: byte %zu: got %02x, expected %02x", file, line, text, i, a[i],
                       b[i]);
            return;
        }
    }
}

/* main's exit status. What is wrong stands in the last line, below whatever was logged. */
static inline int check_done(void)
{
    if (check_failures > 0) {
        fprintf(stderr, "%d checks failed, first %s\n", check_failures, check_first);
    }
    return check_failures > 0 ? 1 : 0;
}

#define CHECK(cond) check_true(__FILE__, __LINE__, #cond, (cond))
#define CHECK_INT(got, expected)                                                                   \
    check_int(__FILE__, __LINE__, #got, (int64_t)(got), (int64_t)(expected))
#define CHECK_STR(got, expected) check_str(__FILE__, __LINE__, #got, (got), (expected))
/* Bytes; says the first place where they differ. */
#define CHECK_MEM(got, expected, len) check_mem(__FILE__, __LINE__, #got, (got), (expected), (len))

#endif
