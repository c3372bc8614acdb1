#include "hub/web/shell/call_button.h"

#include <string.h>

#include "core/domain/phone.h"

void phone_put_call(struct html *html, const char *number, const char *label, bool is_icon)
{
    char dialled[PHONE_SIZE];
    number = number != nullptr ? number : "";
    /* An emergency number or an extension is too short for phone_dial, but can still be dialled. */
    bool is_short = number[0] != '\0' && number[strspn(number, "0123456789-")] == '\0';
    if (!phone_dial(number, dialled) && !is_short) {
        return;
    }
    const char *href = arena_printf(html->arena, "tel:%s", dialled[0] != '\0' ? dialled : number);
    struct markup words =
        html_format(html, "<span%a>%s</span>",
                    html_attribute(html, "class", is_icon ? "unseen" : nullptr), label);
    html_button(html, (struct web_button){.icon = "phone",
                                          .classes = is_icon ? "little" : nullptr,
                                          .href = href,
                                          .after = words});
}
