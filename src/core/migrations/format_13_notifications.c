#include "core/migrations/migrations.h"

const char format_13_notifications[] =
    /* Hub: features/notifications/channel.h. The URL and the keys are in the op's envelope. */
    "CREATE TABLE channel("
    "  id TEXT PRIMARY KEY,"
    "  station TEXT NOT NULL," /* '': it serves every station */
    "  kind TEXT NOT NULL,"
    "  op INTEGER NOT NULL,"
    "  added_by TEXT NOT NULL," /* '': the hub's operator */
    "  added_at INTEGER NOT NULL,"
    "  daily_cap INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE TABLE channel_template("
    "  channel TEXT NOT NULL,"
    "  way TEXT NOT NULL,"
    "  name TEXT NOT NULL,"
    "  template_id TEXT NOT NULL,"
    "  PRIMARY KEY(channel, way, name)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE TABLE staff_phone(member TEXT PRIMARY KEY, op INTEGER NOT NULL) STRICT, WITHOUT ROWID;"

    /* The remaining tables record what the services answered, so no rebuild derives them. */
    "CREATE TABLE channel_health("
    "  channel TEXT PRIMARY KEY,"
    "  sent_at INTEGER NOT NULL DEFAULT 0,"
    "  failures INTEGER NOT NULL DEFAULT 0," /* in a row */
    "  failing_since INTEGER NOT NULL DEFAULT 0,"
    "  outcome TEXT NOT NULL DEFAULT '', code TEXT NOT NULL DEFAULT ''," /* of the last failure */
    "  has_broken_calls INTEGER NOT NULL DEFAULT 0,"
    "  paused_until INTEGER NOT NULL DEFAULT 0,"
    "  alarms_paused_until INTEGER NOT NULL DEFAULT 0"
    ") STRICT, WITHOUT ROWID;"

    /* Hub: features/notifications/notification.h. It holds no personal phone number. */
    "CREATE TABLE notification("
    "  id INTEGER PRIMARY KEY,"
    "  key TEXT NOT NULL, channel TEXT NOT NULL, station TEXT NOT NULL,"
    "  topic TEXT NOT NULL, ref TEXT NOT NULL, type TEXT NOT NULL,"
    "  priority INTEGER NOT NULL," /* 0: an alarm; 1: routine news; 2: to a resident; 3: urgent */
    "  way TEXT NOT NULL,"
    "  member TEXT NOT NULL, public_phone TEXT NOT NULL,"
    "  envelope_op INTEGER NOT NULL, phone_field TEXT NOT NULL,"
    "  recipient TEXT NOT NULL,"
    "  text TEXT NOT NULL, data TEXT NOT NULL, link_alarm TEXT NOT NULL,"
    "  template TEXT NOT NULL, variables TEXT NOT NULL,"
    "  happened_at INTEGER NOT NULL, created_at INTEGER NOT NULL,"
    "  not_before INTEGER NOT NULL, expires_at INTEGER NOT NULL,"
    "  next_at INTEGER NOT NULL,"
    "  state TEXT NOT NULL DEFAULT 'queued',"
    "  state_at INTEGER NOT NULL,"
    "  tries INTEGER NOT NULL DEFAULT 0,"
    "  unknown_tries INTEGER NOT NULL DEFAULT 0," /* those that may have delivered it */
    "  carrier INTEGER NOT NULL DEFAULT 0," /* the row in whose post its last try went, or 0 */
    "  is_withdrawn INTEGER NOT NULL DEFAULT 0,"
    "  code TEXT NOT NULL DEFAULT ''"
    ") STRICT;"
    "CREATE INDEX notification_key ON notification(key);"
    "CREATE INDEX notification_ref ON notification(topic, ref);"
    "CREATE INDEX notification_station ON notification(station, id);"
    "CREATE INDEX notification_created ON notification(created_at);"
    "CREATE INDEX notification_queued ON notification(channel, priority, next_at)"
    "  WHERE state = 'queued';"
    "CREATE INDEX notification_expiry ON notification(expires_at) WHERE state = 'queued';"
    "CREATE INDEX notification_sending ON notification(channel) WHERE state = 'sending';"

    /* The requests of the last day, from which the rate limits are kept. */
    "CREATE TABLE channel_try("
    "  id INTEGER PRIMARY KEY,"
    "  channel TEXT NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  notification INTEGER NOT NULL,"
    "  target TEXT NOT NULL,"       /* names the way and the recipient; '' for a post */
    "  is_charged INTEGER NOT NULL" /* it counts towards the daily cap */
    ") STRICT;"
    "CREATE INDEX channel_try_at ON channel_try(channel, at);"
    "CREATE INDEX channel_try_target ON channel_try(target, at) WHERE target <> '';"
    "CREATE INDEX channel_try_notification ON channel_try(notification);";
