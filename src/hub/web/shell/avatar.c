#include "hub/web/shell/avatar.h"

#include <string.h>

#include "base/utf8.h"

/* Finds the letter for the avatar. A Chinese name begins with the family name. One in Latin letters
 * often begins with a title, as "Ms Chen" does, so its last capitalised word is used. */
static const char *find_initial(const char *name)
{
    const char *initial = name;
    bool is_latin = (unsigned char)name[0] < 0x80;
    for (const char *at = name; is_latin && (at = strchr(at, ' ')) != nullptr;) {
        at++;
        initial = *at >= 'A' && *at <= 'Z' ? at : initial;
    }
    return initial;
}

struct markup markup_avatar(struct html *html, const char *name)
{
    const char *initial = find_initial(name);
    size_t len = 0;
    (void)utf8_next(initial, strlen(initial) + 1, &len);
    return html_format(html, "<span class=\"avatar\" aria-hidden=\"true\">%s</span>",
                       arena_strndup(html->arena, initial, len));
}
