#include "core/migrations/migrations.h"

#define ERASED                                                                                     \
    " (SELECT r.id FROM resident r JOIN envelope e ON e.op = r.op"                                 \
    " WHERE r.op > 0 AND e.box IS NULL)"
#define FINDINGS " FROM care_entry WHERE result NOT IN('seen', 'phoned') AND person IN" ERASED

const char format_28_households[] =
    /* Kiosk: core/store/vault.h. `op` is 0 except in the copy of an op's body. */
    "CREATE TABLE vault_row("
    "  tbl TEXT NOT NULL, key TEXT NOT NULL, seq INTEGER NOT NULL, op INTEGER NOT NULL,"
    "  over_at INTEGER NOT NULL, key_id BLOB NOT NULL, box BLOB NOT NULL,"
    "  PRIMARY KEY(tbl, key)"
    ") STRICT;"
    "CREATE INDEX vault_row_seq ON vault_row(seq);"
    /* is_old: a member lacks the key, and the hub has not been asked for it. */
    "CREATE TABLE vault_key(id BLOB NOT NULL PRIMARY KEY, for_hub BLOB, is_old INTEGER NOT NULL)"
    " STRICT;"
    "CREATE TABLE vault_reader("
    "  key_id BLOB NOT NULL, box_key BLOB NOT NULL, wrapped BLOB NOT NULL,"
    "  PRIMARY KEY(key_id, box_key)"
    ") STRICT;"
    "INSERT INTO meta(key, value) SELECT 'plain_rows', '1' FROM meta"
    " WHERE key = 'role' AND value = 'kiosk';"

    /* Hub: the findings about residents who were erased before. Without its runs, the feed sends
     * every kiosk a snapshot. */
    "DELETE FROM run WHERE EXISTS (SELECT 1 FROM care_file WHERE person IN" ERASED ");"
    "DELETE FROM feed WHERE tbl = 'care_entry' AND key IN (SELECT id" FINDINGS ");"
    "DELETE FROM feed WHERE tbl IN('care_file', 'silence') AND key IN" ERASED ";"
    "UPDATE envelope SET erase_at = 1 WHERE box IS NOT NULL"
    " AND op IN (SELECT op FROM care_entry WHERE person IN" ERASED ");"
    "DELETE" FINDINGS ";"
    "DELETE FROM care_rhythm WHERE person IN" ERASED ";"
    "DELETE FROM care_silence WHERE person IN" ERASED ";"
    "DELETE FROM care_event WHERE kind IN('care_assess', 'care_begin', 'care_stop')"
    " AND person IN" ERASED ";"
    "UPDATE envelope SET erase_at = 1 WHERE box IS NOT NULL"
    " AND op IN (SELECT sealed FROM care_file WHERE person IN" ERASED ");"
    "UPDATE care_file SET is_carried = 0, sealed = 0 WHERE person IN" ERASED ";"
    "UPDATE sensor_seen SET life_at = 0"
    " WHERE device IN (SELECT id FROM sensor_device WHERE person IN" ERASED ");"
    "UPDATE sensor_device SET"
    " estate = (SELECT p.estate FROM resident p WHERE p.id = sensor_device.person),"
    " building = (SELECT p.building FROM resident p WHERE p.id = sensor_device.person),"
    " person = '' WHERE person IN" ERASED ";";
