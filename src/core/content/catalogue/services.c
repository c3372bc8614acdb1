#include "core/content/catalogue/services.h"

#include "base/str.h"
#include "core/content/catalogue/promise_words.h"

const struct request_kind *services_find_form(const struct catalogue *catalogue,
                                              const struct service *service, const char *station)
{
    return service->action == SERVICE_ACTION_REQUEST
               ? catalogue_find_offered(catalogue, service->action_ref, station)
               : nullptr;
}

bool services_is_offered(const struct catalogue *catalogue, const struct service *service,
                         const char *station)
{
    return catalogue_is_for(service->station, station) &&
           (service->action != SERVICE_ACTION_REQUEST || service->ways_len > 0 ||
            services_find_form(catalogue, service, station) != nullptr);
}

bool services_promise_differs(const struct request_kind *was, const struct request_kind *now)
{
    for (size_t i = 0; was != nullptr && now != nullptr && i < was->urgencies_len; i++) {
        const struct urgency *old = &was->urgencies[i], *kept = request_find_urgency(now, old->id);
        if (kept == nullptr || kept->term.unit != old->term.unit || kept->term.n != old->term.n ||
            !promise_words_equal(kept, old)) {
            return true;
        }
    }
    return false;
}

static struct text choose(struct text stated, struct text shared, struct text own)
{
    return !text_is_empty(stated) && str_equal(stated.zh, shared.zh) ? own : stated;
}

struct text services_read_line(const struct catalogue *catalogue, const struct service *service,
                               const char *station)
{
    const struct request_kind *own = services_find_form(catalogue, service, station);
    const struct request_kind *shared = catalogue_find_request(catalogue, service->action_ref);
    if (own == nullptr || shared == nullptr || own == shared) {
        return service->line;
    }
    return services_promise_differs(shared, own) ||
                   !str_equal(shared->facts.cost.zh, own->facts.cost.zh)
               ? own->line
               : choose(service->line, shared->line, own->line);
}

struct facts services_read_facts(const struct catalogue *catalogue, const struct service *service,
                                 const char *station)
{
    const struct request_kind *own = services_find_form(catalogue, service, station);
    const struct request_kind *shared = catalogue_find_request(catalogue, service->action_ref);
    struct facts facts = service->facts;
    if (own != nullptr && shared != nullptr && own != shared) {
        facts.whom = choose(facts.whom, shared->facts.whom, own->facts.whom);
        facts.when = choose(facts.when, shared->facts.when, own->facts.when);
        facts.where = choose(facts.where, shared->facts.where, own->facts.where);
        facts.cost = choose(facts.cost, shared->facts.cost, own->facts.cost);
        facts.who = choose(facts.who, shared->facts.who, own->facts.who);
        facts.bring = choose(facts.bring, shared->facts.bring, own->facts.bring);
    }
    return facts;
}

struct facts services_word_facts(const struct station *station, struct facts facts, instant at,
                                 struct arena *arena)
{
    facts.when = (struct text){promise_words_fit(station, facts.when.zh, at, arena),
                               promise_words_fit(station, facts.when.en, at, arena)};
    return facts;
}
