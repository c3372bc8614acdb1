#include "service/intent/by_service.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/search.h"
#include "core/i18n/text.h"
#include "core/store/records/filing.h"

const struct service *by_service_find(const struct catalogue *catalogue,
                                      const struct request_kind *kind, const char *station,
                                      const char *id)
{
    const struct service *service = catalogue_find_service(catalogue, id);
    return service != nullptr && kind != nullptr &&
                   services_is_offered(catalogue, service, station) &&
                   services_find_form(catalogue, service, station) == kind &&
                   !request_is_discreet(catalogue, kind)
               ? service
               : nullptr;
}

void by_service_note(struct draft *draft, const struct catalogue *catalogue, const char *station,
                     const char *id)
{
    const struct request_kind *kind = catalogue_find_request(catalogue, draft->ref);
    const struct service *service = by_service_find(catalogue, kind, station, id);
    struct draft_service *noted = &draft->service;
    *noted = (struct draft_service){.id = ""};
    if (service != nullptr) {
        (void)str_copy(noted->id, sizeof noted->id, service->id);
        (void)str_copy(noted->settles, sizeof noted->settles, service->settles);
        (void)str_copy(noted->name, sizeof noted->name, service->name.zh);
        (void)str_copy(noted->cost, sizeof noted->cost,
                       text_in(services_read_facts(catalogue, service, station).cost, LANG_ZH));
    }
}

/* A visitor can reach a form through a service with its own name and fee. The service then no
 * longer applies to the request (OFF), may be shown with it (OPEN), or must be hidden because it
 * would reveal an answer that is personal data (PERSONAL). */
enum bearing { SERVICE_IS_OFF, SERVICE_IS_OPEN, SERVICE_IS_PERSONAL };

/* Returns whether the service through which the visitor opened the form still applies, and whether
 * it may be shown. A service may preset one answer; a visitor who has changed that answer no longer
 * asks for the service. */
static enum bearing find_bearing(const struct draft *draft, const struct request_kind *kind)
{
    size_t field = 0, option = 0;
    if (draft->service.id[0] == '\0') {
        return SERVICE_IS_OFF;
    }
    if (!request_find_answer(kind, draft->service.settles, &field, &option) ||
        field >= DRAFT_ANSWERS_MAX || option >= DRAFT_OPTIONS_MAX) {
        return SERVICE_IS_OPEN;
    }
    uint64_t chosen = draft->answers[field].chosen;
    if (chosen != 0 && (chosen >> option & 1) == 0) {
        return SERVICE_IS_OFF;
    }
    return draft_is_sealed(draft, kind, field) || kind->fields[field].class != FIELD_CLASS_OPEN
               ? SERVICE_IS_PERSONAL
               : SERVICE_IS_OPEN;
}

struct text by_service_name(const struct draft *draft, const struct request_kind *kind,
                            const struct catalogue *catalogue)
{
    const struct service *service = find_bearing(draft, kind) != SERVICE_IS_OFF
                                        ? catalogue_find_service(catalogue, draft->service.id)
                                        : nullptr;
    return service != nullptr && !request_is_discreet(catalogue, kind) ? service->name
                                                                       : kind->shown;
}

static void put_pair(const char *key, enum msg label, const char *words, const char *id,
                     struct buf *out)
{
    buf_printf(out, "%s\"%s\":[", out->data[out->len - 1] == '{' ? "" : ",", key);
    buf_put_json(out, text_get(LANG_ZH, label));
    buf_putc(out, ',');
    buf_put_json(out, words);
    buf_putc(out, ',');
    buf_put_json(out, id);
    buf_putc(out, ']');
}

/* Appends to the request's JSON the name and fee of the service that opened the form, where they
 * differ from the form's own. If they would reveal a personal answer, the name is omitted and a
 * differing fee is written as empty, so that the form's fee is not shown instead. */
void by_service_put_shown(const struct draft *draft, const struct request_kind *kind,
                          struct buf *out)
{
    const struct draft_service *service = &draft->service;
    enum bearing bearing = find_bearing(draft, kind);
    bool has_other_name = !str_equal(service->name, kind->name.zh);
    bool has_other_cost = (service->cost[0] != '\0' || has_other_name) &&
                          !str_equal(service->cost, text_in(kind->facts.cost, LANG_ZH));
    if (bearing == SERVICE_IS_OPEN && has_other_name) {
        put_pair(FILING_SERVICE, MSG_SEARCH_KIND_SERVICE, service->name, service->id, out);
    }
    if (bearing == SERVICE_IS_OPEN && has_other_cost) {
        put_pair(FILING_COST, MSG_FIELD_COST, service->cost, service->id, out);
    } else if (bearing == SERVICE_IS_PERSONAL && has_other_cost) {
        put_pair(FILING_COST, MSG_FIELD_COST, "", "", out);
    }
}
