#include "hub/web/front_desk/matter.h"

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/text.h"
#include "core/store/body.h"

#include <jansson.h>

const char *matter_title(const json_t *matter, enum lang lang)
{
    const json_t *title = json_object_get(matter, "title");
    struct text text = {row_text(title, "zh"), row_text(title, "en")};
    return text_is_empty(text) ? text_get(lang, MSG_TICKET_UNLISTED) : text_in(text, lang);
}
