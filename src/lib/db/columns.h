/* Names a record's columns once, for its SELECT and for its reader:
 *
 *     #define LOAN_COLUMNS(FIRST, NEXT)   \
 *         FIRST(LOAN_COLUMN_ITEM, "item") \
 *         NEXT(LOAN_COLUMN_DUE_AT, "due_at")
 *     enum { COLUMNS_NUMBERED(LOAN_COLUMNS) };
 *
 *     query = db_query(db, "SELECT " COLUMNS_SQL(LOAN_COLUMNS) " FROM loan", "");
 *     due_at = query_int(query, LOAN_COLUMN_DUE_AT);
 */
#ifndef LIB_DB_COLUMNS_H
#define LIB_DB_COLUMNS_H

#define COLUMNS_NUMBERED(list) list(COLUMN_NUMBER, COLUMN_NUMBER)
#define COLUMNS_SQL(list) list(COLUMN_FIRST_SQL, COLUMN_NEXT_SQL)

#define COLUMN_NUMBER(name, sql) name,
#define COLUMN_FIRST_SQL(name, sql) sql
#define COLUMN_NEXT_SQL(name, sql) ", " sql

#endif
