/* Builds the text of every consent to the use of personal data: who reads the data, how long it is
 * kept, and how to withdraw. No screen or page writes such a text itself. features/consent/form.h
 * supplies the consent_facts of a request form. */
#ifndef CORE_I18N_CONSENT_H
#define CORE_I18N_CONSENT_H

#include "core/i18n/text.h"

/* The kind of record that a consent is for. It decides which staff may read the data, and from when
 * the days until erasure are counted. */
enum consent_subject {
    CONSENT_REQUEST,
    CONSENT_CONFIDENTIAL_REQUEST,
    CONSENT_COMPLAINT, /* a request that may be a complaint about staff */
    CONSENT_REPORT,    /* a request that others may see and join */
    /* a request in which a resident offers help, and which staff may enter in the list of offers */
    CONSENT_OFFERING,
    CONSENT_OFFER, /* an offer of help that staff enter themselves */
    CONSENT_BOOKING,
    CONSENT_CONFIDENTIAL_BOOKING,
    CONSENT_CHILDREN,  /* a booking with children's names */
    CONSENT_COLLECTOR, /* a person who is named on a children's booking to collect them */
    CONSENT_LOAN,
    CONSENT_CARD,
    CONSENT_SAVED_CARD,
    CONSENT_HAND_OUT,
    CONSENT_VOLUNTEER,
    /* A delivery rider's request has its own consent text, because a rider would take "the manager"
     * to mean the boss of the delivery depot. */
    CONSENT_RIDERS_REQUEST,
    CONSENT_SUBJECT_COUNT
};

/* The providers that send texts and calls, as bits. */
enum { CONSENT_BY_ALIYUN = 1, CONSENT_BY_TENCENT = 2 };

struct consent_facts {
    enum consent_subject subject;
    int32_t erase_days;
    unsigned providers; /* the CONSENT_BY_ bits of the providers that may learn the phone number */
    /* True if the visitor is asked separately whether an outside party may read the data. */
    bool has_readers;
};

struct consent_words {
    const char *who, *kept;
    const char *withdrawal;
    const char *provider, *readers; /* each is NULL if it does not apply */
};

struct consent_words consent_word(const struct consent_facts *facts, enum lang lang,
                                  struct arena *arena);
/* Returns the sentences of consent_word joined into one paragraph. */
const char *consent_word_paragraph(const struct consent_facts *facts, enum lang lang,
                                   struct arena *arena);
/* Joins sentences as the language does, and leaves out those that are NULL. */
const char *consent_join(const char *const *sentences, size_t n, enum lang lang,
                         struct arena *arena);

#endif
