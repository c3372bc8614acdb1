/* The words for a booking's status. */
#ifndef CORE_I18N_BOOKING_WORDS_H
#define CORE_I18N_BOOKING_WORDS_H

#include "core/domain/booking_status.h"
#include "core/i18n/text.h"

/* As the holder reads it. */
static inline const char *booking_say(enum lang lang, enum booking_status status)
{
    return text_word(lang, "booking_state", booking_status_word(status));
}

#endif
