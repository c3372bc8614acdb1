#include "features/alarm_chain/pretend.h"

#include "core/i18n/msg/alarms.h"
#include "core/i18n/text.h"
#include "features/alarm_chain/drill.h"

struct incident pretend_incident(const char *id, const char *station, instant raised_at)
{
    return (struct incident){
        .topic = DRILL_TOPIC,
        .ref = id,
        .station = station,
        .state = INCIDENT_WAITING,
        .is_urgent = true,
        .kind = DRILL_TOPIC,
        .title = {text_get(LANG_ZH, MSG_DRILL_MARK), text_get(LANG_EN, MSG_DRILL_MARK)},
        .place = {"", ""},
        .number = "",
        .raised_at = raised_at,
        .staff = "",
        .result = "",
        .owner = "",
        .grid = ""};
}
