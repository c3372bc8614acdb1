#include "features/alarm_chain/rota.h"

#include "core/i18n/msg/alarms.h"
#include "core/staff/member.h"

static const char *name_duty(const struct chain_question *question, const struct on_duty *on)
{
    if (on->duty != nullptr) {
        return text_in(on->duty->name, question->lang);
    }
    return CHAIN_SAY(question,
                     on->kind == ON_DUTY_NIGHT ? MSG_CHAIN_NIGHT_PHONE : MSG_CHAIN_DESK_PHONE);
}

static void add(const struct chain_question *question, struct rota *rota, struct on_duty on,
                bool is_vacant)
{
    struct member member;
    rota->entries[rota->n++] = (struct rota_entry){
        on, name_duty(question, &on),
        is_vacant || (on.member[0] != '\0' &&
                      !(member_find(question->store, on.member, &member) && member.is_active))};
}

struct rota rota_read(const struct chain_question *question, instant at)
{
    struct rota rota = {};
    struct on_duty present[ON_DUTY_MAX];
    struct present_duty all[PRESENCE_DUTIES_MAX];
    size_t n = on_duty_list(question->catalogue, question->station, at, present);
    for (size_t i = 0; i < n; i++) {
        add(question, &rota, present[i], false);
    }
    const struct station *station = catalogue_find_station(question->catalogue, question->station);
    for (size_t k = presence_list_duties(question->catalogue, station, at, all);
         k-- > 0 && rota.n < sizeof rota.entries / sizeof rota.entries[0];) {
        if (all[k].duty->is_vacant) {
            add(question, &rota, on_duty_of_rota(all[k]), true);
        }
    }
    return rota;
}
