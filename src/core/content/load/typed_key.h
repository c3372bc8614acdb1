/* Reads a key of content from a field of a staff form. */
#ifndef CORE_CONTENT_LOAD_TYPED_KEY_H
#define CORE_CONTENT_LOAD_TYPED_KEY_H

#include "core/content/load/keys.h"
#include "core/parse/moment.h"

enum moment_kind typed_key_find_moment(const struct rule *rule);
/* As content_key_read, with the spellings of dates and times that all forms take. */
struct json_t *typed_key_read(const struct rule *rule, const char *typed,
                              struct moment_window window, enum lang lang, struct arena *arena,
                              const char **problem);

#endif
