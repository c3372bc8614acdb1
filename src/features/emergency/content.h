/* What a station has ready for emergencies. Part of catalogue.h, whose rules hold. */
#ifndef FEATURES_EMERGENCY_CONTENT_H
#define FEATURES_EMERGENCY_CONTENT_H

#include <stddef.h>
#include <stdint.h>

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/text.h"

/* What staff blow the whistle for. */
struct alarm_kind {
    const char *id, *icon;
    struct text name;
    int32_t minutes; /* within which it is seen to, unless who raises it says otherwise */
};

/* 应急响应: what all screens say while it is switched on. */
struct response {
    const char *id, *icon;
    struct text name;
    const struct text *steps;
    size_t steps_len;
    const struct shelter {
        struct text name, line;
    } * shelters;
    size_t shelters_len;
    const struct hotline {
        struct text name;
        const char *phone;
        /* As the content has them. If that member has left, the above are the station's. */
        struct text written_name;
        const char *written_phone;
    } * phones;
    size_t phones_len;
};

/* 应急物资 */
struct reserve {
    const char *id;
    struct text name, where;
    int32_t count;
};

struct emergency {
    const char *id, *station;
    const char *page;              /* for which the screen of 紧急求助 stands, or "" */
    const char *const *neighbours; /* stations at which its alarms sound too */
    size_t neighbours_len;
    const struct alarm_kind *alarms;
    size_t alarms_len;
    const struct response *responses;
    size_t responses_len;
    const struct reserve *stock;
    size_t stock_len;
    int32_t stock_days;      /* between two checks */
    const char *police_text; /* the number at which the police take texts, or "" */
};

/* NULL: there is none; catalogue and emergency may be NULL. */
const struct emergency *catalogue_find_emergency(const struct catalogue *catalogue,
                                                 const char *station);
const struct response *emergency_find_response(const struct emergency *emergency, const char *id);
/* Returns the number at which the station's police take texts; by default the national one. */
const char *emergency_find_police_text(const struct catalogue *catalogue, const char *station);

CATALOGUE_LIST(catalogue_emergencies, struct emergency, CONTENT_EMERGENCY)

extern const struct schema emergency_schema;
extern const struct catalogue_part emergency_catalogue;

#endif
