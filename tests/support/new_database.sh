#!/usr/bin/env bash
# Makes a hub's empty tables in a new database at $YIZHAN_TEST_POSTGRES, and writes its URL into a
# file:  new_database.sh PROGRAMS FILE
set -euo pipefail
unset LD_PRELOAD
programs=$1 file=$2 server=$YIZHAN_TEST_POSTGRES
clients=(/usr/lib/postgresql/*/bin/psql)

sql() { "${clients[-1]}" -XAtq -v ON_ERROR_STOP=1 -v "file=$file" "$server/${1-postgres}"; }

exec 9<"$0"
flock 9
# Each database has its file's path as a comment, and is dropped when that file is gone.
known=$(sql <<<"SELECT datname, shobj_description(oid, 'pg_database') FROM pg_database")
while IFS='|' read -r name path; do
    [[ $path != /* || -e $path ]] || sql <<<"DROP DATABASE $name (FORCE)" || true
done <<<"$known"

# Copying the tables is much faster than making them.
if [[ $known != *empty_hub* ]]; then
    sql <<<"CREATE DATABASE empty_hub"
    "$programs/make_store" hub "$server/empty_hub"
    sql empty_hub <<<"DELETE FROM yizhan.meta; DELETE FROM yizhan.due"
fi

name=hub_$$_$SRANDOM
sql <<<"CREATE DATABASE $name TEMPLATE empty_hub STRATEGY file_copy; COMMENT ON DATABASE $name IS :'file'"
printf '%s\n' "$server/$name" >"$file"
