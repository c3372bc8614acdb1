/* Lists the content that active emergency responses refer to (core/store/records/reference.h). */
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"
#include "features/emergency/content.h"

static const char *find_response(const struct reference_target *target)
{
    const struct emergency *all = catalogue_find_emergency(target->catalogue, target->station);
    const struct response *found =
        all != nullptr ? emergency_find_response(all, target->id) : nullptr;
    return found != nullptr ? text_in(found->name, target->lang) : nullptr;
}

static const struct reference_row references[] = {
    {KIND(EMERGENCY), "SELECT station, word, 1, '' FROM response_word WHERE topic = 'respond'",
     find_response, MSG_DANGLING_RESPONSE},
    {0},
};
const struct mechanism mechanism_response_references = {.references = references};
