/* Parses the value of a content key that staff have typed into a form field. */
#ifndef CORE_CONTENT_LOAD_TYPED_KEY_H
#define CORE_CONTENT_LOAD_TYPED_KEY_H

#include "core/content/load/keys.h"
#include "core/parse/moment.h"

enum moment_kind typed_key_find_moment(const struct rule *rule);
/* Like content_key_read, but also accepts the spellings of dates and times that all staff forms
 * take. */
struct json_t *typed_key_read(const struct rule *rule, const char *typed,
                              struct moment_window window, enum lang lang, struct arena *arena,
                              const char **problem);

#endif
