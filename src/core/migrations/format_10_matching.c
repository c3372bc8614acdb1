#include "core/migrations/migrations.h"

const char format_10_matching[] =
    /* features/matching/offer.h: what staff have entered, by the op that did. Replicated. */
    "CREATE TABLE offer("
    "  id TEXT PRIMARY KEY," /* the op's, hexadecimal */
    "  station TEXT NOT NULL,"
    "  sort TEXT NOT NULL,"  /* resource, skill, job */
    "  kinds TEXT NOT NULL," /* sets (features/matching/content.h) */
    "  grids TEXT NOT NULL,"
    "  times TEXT NOT NULL,"
    "  partner TEXT NOT NULL," /* '': a private person's, or a job */
    "  what TEXT NOT NULL,"
    "  what_en TEXT NOT NULL,"
    "  employer TEXT NOT NULL,"
    "  place TEXT NOT NULL,"
    "  pay TEXT NOT NULL,"
    "  ticket TEXT NOT NULL,"     /* by which it was handed in, or '' */
    "  contact INTEGER NOT NULL," /* hub: the op in whose envelope name and phone stand, or 0 */
    "  checked_at INTEGER NOT NULL,"
    "  until INTEGER NOT NULL,"
    "  is_ended INTEGER NOT NULL,"
    /* Kiosk: the row as the hub told it last, which counts again when the hub refuses an op. */
    "  told TEXT NOT NULL DEFAULT ''"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX offer_until ON offer(station, until);"
    "CREATE INDEX offer_ticket ON offer(ticket);"

    /* Hub: features/matching/need.h. Who does a request, until that is taken back. */
    "CREATE TABLE need_order("
    "  ticket TEXT PRIMARY KEY,"
    "  offer TEXT NOT NULL,"
    "  partner TEXT NOT NULL," /* '': a private person */
    "  ordered_at INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX need_order_partner ON need_order(partner, ordered_at);"
    "CREATE INDEX need_order_offer ON need_order(offer, ordered_at);";
