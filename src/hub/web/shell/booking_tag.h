/* A booking's status in the lists of the staff web page. */
#ifndef HUB_WEB_SHELL_BOOKING_TAG_H
#define HUB_WEB_SHELL_BOOKING_TAG_H

#include "core/i18n/booking_words.h"
#include "hub/web/shell/html.h"

static inline const char *booking_tag_tone(enum booking_status status)
{
    return status == BOOKING_STATUS_CHECKED_IN ? "green"
           : status == BOOKING_STATUS_BOOKED   ? "blue"
           : booking_is_open(status)           ? "yellow"
                                               : "";
}

static inline void booking_tag_put(struct html *html, enum booking_status status)
{
    html_write(html, "<span class=\"tag %s\">%s</span>", booking_tag_tone(status),
               booking_say_to_staff(html->lang, status));
}

#endif
