/* The rows of the table of facts (fact_table.h), in the order in which they are shown. */
#ifndef CORE_CONTENT_CATALOGUE_FACT_ROWS_H
#define CORE_CONTENT_CATALOGUE_FACT_ROWS_H

#include <stddef.h>

#include "core/content/catalogue/fact_table.h"
#include "core/i18n/msg/common.h"

#define FACT_ROW(member, label, icon, surfaces)                                                    \
    {#member, offsetof(struct facts, member), label, icon, surfaces},
#define FACT_EVERYWHERE (FACT_ON_PAGE | FACT_ON_TICKET | FACT_ON_SLIP | FACT_ON_POSTER)

/* Each row gives a fact's key, label and icon, and where it is shown. The poster omits `when`,
 * because it words that from the coming dates. Tickets omit `who`, because any staff member may
 * take the job. The kiosk's review screen and the calendar file show the same facts as the slip. */
#define FACT_ROWS                                                                                  \
    FACT_ROW(whom, MSG_FIELD_WHO, "users", FACT_ON_PAGE | FACT_ON_POSTER)                          \
    FACT_ROW(when, MSG_FIELD_WHEN, "calendar", FACT_ON_PAGE)                                       \
    FACT_ROW(deadline, MSG_FIELD_DEADLINE, "clock",                                                \
             FACT_ON_PAGE | FACT_ON_POSTER | FACT_IS_DERIVED)                                      \
    FACT_ROW(where, MSG_FIELD_WHERE, "pin", FACT_EVERYWHERE | FACT_IS_MAIN)                        \
    FACT_ROW(cost, MSG_FIELD_COST, "info", FACT_EVERYWHERE | FACT_IS_MAIN)                         \
    FACT_ROW(who, MSG_FIELD_BY, "hand", FACT_ON_PAGE)                                              \
    FACT_ROW(bring, MSG_FIELD_BRING, "bag", FACT_EVERYWHERE)                                       \
    FACT_ROW(not_done, MSG_FIELD_NOT_DONE, "info", FACT_EVERYWHERE)

#endif
