/* A booking's status in the lists of the staff web page. */
#ifndef HUB_WEB_SHELL_BOOKING_TAG_H
#define HUB_WEB_SHELL_BOOKING_TAG_H

#include "core/i18n/booking_words.h"
#include "hub/web/shell/html.h"

static inline const char *booking_tag_tone(enum booking_status status)
{
    if (status == BOOKING_STATUS_CHECKED_IN) {
        return "green";
    }
    if (status == BOOKING_STATUS_BOOKED) {
        return "blue";
    }
    if (booking_is_open(status)) {
        return "yellow";
    }
    return "";
}

static inline void booking_tag_put(struct html *html, enum booking_status status)
{
    html_write(html, "<span class=\"tag %s\">%s</span>", booking_tag_tone(status),
               booking_say_to_staff(html->lang, status));
}

#endif
