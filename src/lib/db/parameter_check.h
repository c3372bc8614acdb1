/* DB_CHECK(…) compiles only if each of its first 40 arguments is a 64-bit integer, a size, a
 * text or bytes. It does not evaluate them. */
#ifndef LIB_DB_PARAMETER_CHECK_H
#define LIB_DB_PARAMETER_CHECK_H

// clang-format off
#define DB_TYPE(x) (void)_Generic((x), long: 0, unsigned long: 0, long long: 0, char *: 0, \
    const char *: 0, unsigned char *: 0, const unsigned char *: 0, void *: 0, const void *: 0)
// clang-format on
#define DB_TEN(a, b, c, d, e, f, g, h, i, j, ...)                                                  \
    DB_TYPE(a), DB_TYPE(b), DB_TYPE(c), DB_TYPE(d), DB_TYPE(e), DB_TYPE(f), DB_TYPE(g),            \
        DB_TYPE(h), DB_TYPE(i), DB_TYPE(j)

/* The argument list is padded with zeros, so that each macro below always finds ten arguments. */
#define DB_PADDING 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L
#define DB_REST(a, b, c, d, e, f, g, h, i, j, ...) __VA_ARGS__, DB_PADDING
#define DB_CHECK_10(...) DB_TEN(__VA_ARGS__)
#define DB_CHECK_20(...) DB_TEN(__VA_ARGS__), DB_CHECK_10(DB_REST(__VA_ARGS__))
#define DB_CHECK_30(...) DB_TEN(__VA_ARGS__), DB_CHECK_20(DB_REST(__VA_ARGS__))
#define DB_CHECK_40(...) DB_TEN(__VA_ARGS__), DB_CHECK_30(DB_REST(__VA_ARGS__))
#define DB_CHECK(...) (void)_Generic((DB_CHECK_40(__VA_ARGS__, DB_PADDING), 0), int: 0)

#endif
