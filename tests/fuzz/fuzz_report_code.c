/* Links: core */
#include "fuzz.h"

#include <assert.h>
#include <string.h>
#include <strings.h>

#include "service/public/report_code.h"

/* Checks that each report code, which is in a poster's link, has only one spelling: a text that
 * parses must be written back as the same text in capitals. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
    char text[512], written[REPORT_CODE_SIZE];
    struct report_code code, again;
    if (len >= sizeof text) {
        return 0;
    }
    memcpy(text, data, len);
    text[len] = '\0';
    if (report_code_parse(text, &code)) {
        report_code_write(&code, written);
        assert(strlen(code.id) == POSTER_ID_SIZE - 1 && strcasecmp(written, text) == 0);
        assert(report_code_parse(written, &again) && memcmp(&again, &code, sizeof code) == 0);
    }
    return 0;
}
