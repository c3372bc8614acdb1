/* Reads a kiosk's record from the first columns of a query's row. */
#ifndef CORE_STORE_RECORDS_KIOSK_ROW_H
#define CORE_STORE_RECORDS_KIOSK_ROW_H

#include "core/store/records/query.h"
#include "lib/db/db.h"

#define KIOSK_ROW_COLUMNS "id, station, number, state = 'active', key"

struct kiosk_row kiosk_row_read(struct query *query);

#endif
