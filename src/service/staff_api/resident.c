#include "service/staff_api/resident.h"

struct ledger_call resident_begin_call(const struct desk *desk, const char *station, enum lang lang,
                                       struct arena *arena)
{
    return (struct ledger_call){.store = desk->store,
                                .keys = desk->keys,
                                .member = &desk->member,
                                .now = desk->now,
                                .lang = lang,
                                .arena = arena,
                                .catalogue = store_catalogue(desk->store),
                                .station = arena_strdup(arena, station)};
}

enum status resident_open(const struct desk *desk, const char *id, enum lang lang,
                          struct arena *arena, struct resident *out)
{
    struct care_file file;
    bool has_file = care_file_find(desk->store, id, &file);
    if (file.person.id[0] == '\0') {
        return ERR_NOT_FOUND;
    }
    if (!care_may(&desk->member, &file)) {
        return ERR_AUTH;
    }
    *out = (struct resident){.call = resident_begin_call(desk, file.person.station, lang, arena)};
    out->care = care_case_of(&out->call, &file);
    out->care.has_file = has_file;
    care_case_open(&out->call, &out->care);
    access_add_shown(&out->shown, file.person.id);
    return OK;
}

void resident_describe_reading(const struct desk *desk, const struct resident *resident)
{
    const char *path =
        arena_printf(resident->call.arena, "resident/%s", resident->care.file.person.id);
    access_describe_reading(desk->member.id, resident->call.station, path, &resident->shown,
                            desk->access);
}
