/* The table has a file of its own, so that a test can link a longer one in its place. */
#include "core/content/catalogue/fact_rows.h"

const struct fact_row fact_rows[FACT_ROWS_MAX + 1] = {FACT_ROWS};
