/* 记一笔 in the list of matters: all that staff note down is of one kind, whose name says nothing.
 * Who may read what was noted reads its first words there instead. */
#ifndef SERVICE_STAFF_API_NOTED_H
#define SERVICE_STAFF_API_NOTED_H

#include "base/buf.h"
#include "service/staff_api/desk.h"

struct json_t;

/* Appends {number: words…} of the open ones that the desk's member may open, or noted down. A key
 * "!number" marks a request whose words tell of a crisis. Sealed where it leaves the hub. */
void noted_put(const struct desk *desk, struct buf *out);
/* Makes it the member "noted" of a list's answer. */
void noted_join(struct buf *list, const struct buf *noted);
/* Puts the same, parsed, into the titles of a list's answer (desk_answer, "list"). */
void noted_entitle(const struct json_t *noted, struct json_t *list);

#endif
