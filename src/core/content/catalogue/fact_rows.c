/* The table fact_rows is alone in this file, so that a test can link a table with more rows in its
 * place. */
#include "core/content/catalogue/fact_rows.h"

const struct fact_row fact_rows[FACT_ROWS_MAX + 1] = {FACT_ROWS};
