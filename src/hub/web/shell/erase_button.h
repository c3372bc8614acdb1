/* The link to the page that erases the pictures that a notice had. */
#ifndef HUB_WEB_SHELL_ERASE_BUTTON_H
#define HUB_WEB_SHELL_ERASE_BUTTON_H

#include "features/publishing/notice_pictures.h"
#include "hub/html/markup.h"

#define ERASE_NOTICE_FIELD "notice"

struct markup erase_button_make(struct html *html, const char *station,
                                const struct taken_pictures *taken);

#endif
