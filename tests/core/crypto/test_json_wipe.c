/* Tests that Jansson leaves no text in the blocks that it frees. The linker redirects calls of
 * `free` to a wrapper in this file. */
#include <malloc.h>
#include <string.h>

#include <jansson.h>

#include "core/crypto/json_wipe.h"
#include "support/check.h"

static const char phone[] = "13800005678";
static int freed, leaked;

void free_really(void *block) __asm__("__real_free");
void free_watched(void *block) __asm__("__wrap_free");

void free_watched(void *block)
{
    size_t size = malloc_usable_size(block), len = strlen(phone);
    for (size_t at = 0; at + len <= size; at++) {
        leaked += memcmp((const char *)block + at, phone, len) == 0;
    }
    freed++;
    free_really(block);
}

int main(void)
{
    json_wipe_install();
    json_auto_t *person =
        json_loads("{\"note\":\"please call 13800005678 in the morning\"}", 0, nullptr);
    CHECK(strstr(json_string_value(json_object_get(person, "note")), phone) != nullptr);
    CHECK(freed > 0);
    CHECK_INT(leaked, 0);
    return check_done();
}
