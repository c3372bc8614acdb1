/* The words of every consent: who reads the data, how long it is kept, and how to withdraw. No
 * screen or page words these itself. features/consent/form.h gives the facts of a form. */
#ifndef CORE_I18N_CONSENT_H
#define CORE_I18N_CONSENT_H

#include "core/i18n/text.h"

/* The subject decides which staff may read the data, and from when its days are counted. */
enum consent_subject {
    CONSENT_REQUEST,
    CONSENT_CONFIDENTIAL_REQUEST,
    CONSENT_COMPLAINT, /* a request that may be a complaint about staff */
    CONSENT_REPORT,    /* a request that others may see and join */
    CONSENT_OFFERING,  /* a request that staff may enter as an offer */
    CONSENT_OFFER,     /* an offer that staff enter themselves */
    CONSENT_BOOKING,
    CONSENT_CONFIDENTIAL_BOOKING,
    CONSENT_CHILDREN,  /* a booking with children's names */
    CONSENT_COLLECTOR, /* somebody who is named on such a booking */
    CONSENT_LOAN,
    CONSENT_CARD,
    CONSENT_SAVED_CARD,
    CONSENT_HAND_OUT,
    CONSENT_VOLUNTEER,
    CONSENT_RIDERS_REQUEST, /* To a rider, "the manager" is the boss of his own depot. */
    CONSENT_SUBJECT_COUNT
};

/* The providers that send texts and calls, as bits. */
enum { CONSENT_BY_ALIYUN = 1, CONSENT_BY_TENCENT = 2 };

struct consent_facts {
    enum consent_subject subject;
    int32_t erase_days;
    unsigned providers; /* They may learn the phone number. */
    bool has_readers;   /* A separate question is asked for an outside reader. */
};

struct consent_words {
    const char *who, *kept;
    const char *withdrawal;
    const char *provider, *readers; /* NULL: there is none. */
};

struct consent_words consent_word(const struct consent_facts *facts, enum lang lang,
                                  struct arena *arena);
/* The same as one paragraph. */
const char *consent_word_paragraph(const struct consent_facts *facts, enum lang lang,
                                   struct arena *arena);
/* Joins sentences as the language does, and leaves out those that are NULL. */
const char *consent_join(const char *const *sentences, size_t n, enum lang lang,
                         struct arena *arena);

#endif
