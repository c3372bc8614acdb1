/* Appends fields to an op's body, which is a JSON object that has been opened with “{”. */
#ifndef CORE_DOMAIN_BODY_WRITER_H
#define CORE_DOMAIN_BODY_WRITER_H

#include <stdint.h>

#include "base/buf.h"

/* Appends a field's name. The caller then appends its value. */
void body_put_name(struct buf *out, const char *name);
void body_add_text(struct buf *out, const char *name, const char *text);
/* Appends a text field, unless the text is empty. */
void body_add_if_there(struct buf *out, const char *name, const char *text);
void body_add_int(struct buf *out, const char *name, int32_t value);

#endif
