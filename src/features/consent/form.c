#include "features/consent/form.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/staff/complaint.h"
#include "features/matching/content.h"

struct outside_readers consent_list_readers(const struct catalogue *catalogue,
                                            const struct outsiders *outsiders,
                                            const struct request_kind *kind)
{
    if (kind == nullptr || request_is_discreet(catalogue, kind)) {
        return (struct outside_readers){.n = 0};
    }
    struct outside_readers readers = outsiders->systems;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_PARTNER); i++) {
        const struct partner *partner = &catalogue_partners(catalogue)[i];
        if (str_equal(partner->station, outsiders->station) &&
            partner_has_route(partner, kind->id)) {
            outside_readers_add(&readers, (struct outside_reader){partner->reader, partner->name});
        }
    }
    return readers;
}

static bool can_become_offer(const struct catalogue *catalogue, const struct request_kind *kind)
{
    const struct matching *matchings = catalogue_matchings(catalogue);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_MATCHING); i++) {
        for (size_t k = 0; k < matchings[i].forms_len; k++) {
            if (str_equal(matchings[i].forms[k].request, kind->id)) {
                return true;
            }
        }
    }
    return false;
}

static struct consent_facts describe(enum consent_subject subject,
                                     const struct outsiders *outsiders,
                                     const struct contact_policy *policy)
{
    return (struct consent_facts){.subject = subject,
                                  .erase_days = policy->erase_days,
                                  .providers =
                                      policy->phone != PHONE_NONE ? outsiders->providers : 0};
}

static bool is_for_riders(const struct catalogue *catalogue, const struct request_kind *kind)
{
    const struct menu *home = catalogue_find_menu(catalogue, kind->station, VISITOR_RESIDENT);
    return kind->visitors == 1U << VISITOR_RIDER ||
           (home != nullptr && home->visitor == VISITOR_RIDER);
}

static enum consent_subject find_request_subject(const struct catalogue *catalogue,
                                                 const struct request_kind *kind)
{
    if (can_become_offer(catalogue, kind)) {
        return CONSENT_OFFERING;
    }
    if (kind->is_confidential) {
        return CONSENT_CONFIDENTIAL_REQUEST;
    }
    if (complaint_is_offered(kind)) {
        return CONSENT_COMPLAINT;
    }
    if (kind->is_joinable) {
        return CONSENT_REPORT;
    }
    return is_for_riders(catalogue, kind) ? CONSENT_RIDERS_REQUEST : CONSENT_REQUEST;
}

struct consent_facts consent_describe_request(const struct catalogue *catalogue,
                                              const struct outsiders *outsiders,
                                              const struct request_kind *kind)
{
    enum consent_subject subject = find_request_subject(catalogue, kind);
    struct consent_facts facts = describe(subject, outsiders, &kind->contact);
    facts.has_readers = consent_list_readers(catalogue, outsiders, kind).n > 0;
    return facts;
}

struct consent_facts consent_describe_booking(const struct outsiders *outsiders,
                                              const struct series *series)
{
    enum consent_subject subject = CONSENT_BOOKING;
    if (series->is_collected) {
        subject = CONSENT_CHILDREN;
    } else if (series->is_confidential) {
        subject = CONSENT_CONFIDENTIAL_BOOKING;
    }
    return describe(subject, outsiders, &series->contact);
}

struct consent_facts consent_describe_loan(const struct outsiders *outsiders,
                                           const struct contact_policy *policy)
{
    return describe(CONSENT_LOAN, outsiders, policy);
}
