/* Describes a notice: news, a change, a closure, or a session that staff have called off. */
#ifndef SERVICE_DESCRIBE_NOTICE_H
#define SERVICE_DESCRIBE_NOTICE_H

#include "service/describe/description.h"

/* Describes a notice, with its text as a passage without a label, and its picture. On paper the
 * title includes dates. */
struct description describe_notice(const struct describer *by, const struct notice *notice);
/* Returns a status line with the notice's title and text, for use on another page. */
struct description_line describe_notice_state(const struct describer *by,
                                              const struct notice *notice);
/* Returns a list entry with the notice's title. Only a closure has a value, which says when the
 * station opens again. */
struct description_line describe_notice_entry(const struct describer *by,
                                              const struct notice *notice);
/* Says why a session is called off, for that session's page. */
const char *describe_call_off(const struct describer *by, const struct notice *notice);
/* A notice with a photo, for the idle screen. Its title may be "", and it has an action if it
 * advertises an event. */
struct description describe_poster(const struct describer *by, const struct notice *notice);
/* Describes what the list of notices shows besides the notices: which sessions have moved, or that
 * there is no news. */
struct description describe_notice_list(const struct describer *by);

#endif
