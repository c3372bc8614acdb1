#include <string.h>

#include "core/domain/phone.h"
#include "hub/web/phone/phone.h"

void phone_put_call(struct html *html, const char *number, const char *label, bool is_icon)
{
    char dialled[PHONE_SIZE];
    /* An emergency number or an extension is too short to count as whole, but can be dialled. */
    bool is_short = number[0] != '\0' && number[strspn(number, "0123456789-")] == '\0';
    if (!phone_dial(number, dialled) && !is_short) {
        return;
    }
    html_put(html, is_icon ? "<a class=\"btn little\"" : "<a class=\"btn\"");
    html_wrap(html, " href=\"tel:", dialled[0] != '\0' ? dialled : number, "\">");
    html_icon(html, "phone");
    html_wrap(html, is_icon ? "<span class=\"unseen\">" : "<span>", label, "</span>");
    html_put(html, "</a>");
}
