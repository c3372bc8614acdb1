/* Replaces the table of the facts that are shown about a programme, such as its time and cost. It
 * has one more row, which shows the programme's `whom` under another label. */
#include "core/content/catalogue/fact_rows.h"
#include "core/i18n/msg/editor.h"

const struct fact_row fact_rows[FACT_ROWS_MAX + 1] = {FACT_ROWS{
    "whom", offsetof(struct facts, whom), MSG_EDITOR_GROUP_YEAR, "star", FACT_EVERYWHERE}};
