/* Texts and times as the API writes and reads them. The formats are the same as in the webhooks. */
#ifndef SERVICE_API_VALUES_H
#define SERVICE_API_VALUES_H

#include "base/instant.h"
#include "core/content/catalogue/text.h"

struct json_t;

enum { API_TIME_SIZE = sizeof "2027-01-12T10:00:00+08:00" };

void api_time_write(instant at, char out[API_TIME_SIZE]);
/* Reads a time of RFC 3339 in the years 2000 to 2099. A fraction of a second is dropped. */
bool api_time_parse(const char *text, instant *out);

/* Whether a text has a control character other than a line feed. */
bool api_text_has_controls(const char *text);
/* Whether a JSON value is missing or an empty string. */
bool api_is_blank(const struct json_t *value);

/* These add a member to an object, unless the value is empty or 0. */
void api_set_string(struct json_t *object, const char *name, const char *value);
void api_set_text(struct json_t *object, const char *name, struct text text);
void api_set_time(struct json_t *object, const char *name, instant at);
void api_set_count(struct json_t *object, const char *name, int64_t n);
/* Returns a new {"id", "name"}. */
struct json_t *api_name(const char *id, struct text name);

#endif
