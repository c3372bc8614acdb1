/* Links: features */
#include "fuzz.h"

#include <assert.h>
#include <string.h>

#include "base/scope.h"
#include "features/sensors/push.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
    const struct sensor_event low = {.field = "battery_value", .is = "", .below = 20};
    const struct sensor_event any = {.field = "battery_value", .is = ""};
    for (int format = 0; format < SENSOR_FORMAT_COUNT; format++) {
        SCOPED_ARENA arena = {};
        struct sensor_push push;
        if (sensor_push_parse((enum sensor_format)format, (const char *)data, len, &arena, &push) ==
            nullptr) {
            assert(push.device[0] != '\0' && strlen(push.device) < SENSOR_CODE_SIZE);
            assert(push.at > 0 && push.identity[0] != '\0');
            assert(!sensor_push_matches(&push, &low) || sensor_push_matches(&push, &any));
        }
    }
    return 0;
}
