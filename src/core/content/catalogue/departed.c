#include "core/content/catalogue/departed.h"

#include <ctype.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/part.h"
#include "core/content/catalogue/station_periods.h"
#include "core/domain/mechanism.h"

static bool works_at(const struct member *member, const char *station)
{
    return member->station[0] == '\0' || station[0] == '\0' || str_equal(member->station, station);
}

/* Returns whether the text contains the name as a whole word, so "Li" is not in "Liu". A name of
 * one character never matches, because it would be found everywhere. */
static bool has_name(const char *text, const char *name)
{
    size_t len = strlen(name);
    const char *at = utf8_count(name) > 1 ? strstr(text, name) : nullptr;
    for (; at != nullptr; at = strstr(at + 1, name)) {
        bool runs_on = isalnum((unsigned char)name[len - 1]) && isalnum((unsigned char)at[len]);
        bool runs_in =
            at > text && isalnum((unsigned char)name[0]) && isalnum((unsigned char)at[-1]);
        if (!runs_on && !runs_in) {
            return true;
        }
    }
    return false;
}

static bool has_surname(const char *text, const char *name)
{
    /* These are the prefixes of familiar names such as 小周, 老王 and 阿芳. */
    constexpr int XIAO = 0x5c0f;
    constexpr int LAO = 0x8001;
    constexpr int A = 0x963f;
    char surname[8] = "";
    size_t bytes = 0;
    uint32_t point = utf8_next(name, strlen(name) + 1, &bytes);
    if (point == XIAO || point == LAO || point == A) {
        point = utf8_next(name + bytes, strlen(name + bytes) + 1, &bytes);
    }
    utf8_put(point, surname);
    return utf8_is_chinese(point) && strstr(text, surname) != nullptr;
}

static bool stays(const struct member *other, const struct member *member, const char *station)
{
    return other->is_active && works_at(other, station) && !str_equal(other->id, member->id);
}

/* Returns the current entry of the member's account, or NULL if the account has ended or works at
 * another station. */
static const struct member *find_present(const struct colleagues *staff,
                                         const struct member *member, const char *station)
{
    for (const struct member *one = staff->all; one < staff->all + staff->len; one++) {
        if (one->is_active && str_equal(one->id, member->id) && works_at(one, station)) {
            return one;
        }
    }
    return nullptr;
}

bool departed_has_left(const struct colleagues *staff, const struct member *member,
                       const char *station)
{
    return !member->is_active && find_present(staff, member, station) == nullptr;
}

bool departed_has_left_grid(const struct colleagues *staff, const struct member *member,
                            const struct grid *grid)
{
    if (member->is_active) {
        return false;
    }
    const struct member *now = find_present(staff, member, grid->station);
    return now == nullptr || (member_has_grid(member, grid->id) &&
                              (!member_has_grid(now, grid->id) ||
                               (now->role == MEMBER_GREETER && member->role != MEMBER_GREETER)));
}

bool departed_is_in_text(const struct colleagues *staff, const struct member *member,
                         const char *station, const char *text)
{
    bool is_named = works_at(member, station) && has_name(text, member->name);
    for (size_t i = 0; is_named && i < staff->len; i++) {
        const struct member *other = &staff->all[i];
        is_named = !(stays(other, member, station) && has_name(other->name, member->name) &&
                     has_name(text, other->name));
    }
    return is_named;
}

bool departed_is_in_duty(const struct colleagues *staff, const struct member *member,
                         const struct duty *duty)
{
    return duty->member[0] != '\0'
               ? str_equal(duty->member, member->id)
               : departed_is_in_text(staff, member, duty->station, duty->name.zh);
}

bool departed_is_in_grid(const struct colleagues *staff, const struct member *member,
                         const struct grid *grid)
{
    const char *text = grid->written.steward.zh;
    bool is_named = departed_is_in_text(staff, member, grid->station, text) ||
                    (works_at(member, grid->station) && member_has_grid(member, grid->id) &&
                     has_surname(text, member->name));
    for (size_t i = 0; is_named && !has_name(text, member->name) && i < staff->len; i++) {
        const struct member *other = &staff->all[i];
        is_named = !(stays(other, member, grid->station) &&
                     (has_name(text, other->name) ||
                      (member_has_grid(other, grid->id) && has_surname(text, other->name))));
    }
    return is_named;
}

static void replace_in_grid(const struct catalogue *catalogue, const struct colleagues *staff,
                            struct grid *grid)
{
    const struct station *station = catalogue_find_station(catalogue, grid->station);
    bool is_vacant = false;
    for (size_t i = 0; station != nullptr && !is_vacant && i < staff->len; i++) {
        is_vacant = !staff->all[i].is_active && departed_is_in_grid(staff, &staff->all[i], grid) &&
                    departed_has_left_grid(staff, &staff->all[i], grid);
    }
    grid->steward = is_vacant || (station != nullptr && text_is_empty(grid->written.steward))
                        ? station->name
                        : grid->written.steward;
    grid->steward_hours = is_vacant || (station != nullptr && text_is_empty(grid->written.hours))
                              ? station->hours
                              : grid->written.hours;
    grid->steward_phone = is_vacant ? station->phone : grid->written.phone;
}

static void mark_vacant(struct station_rota rota, const struct colleagues *staff)
{
    for (size_t d = 0; d < rota.n; d++) {
        struct duty *duty = (struct duty *)&rota.all[d];
        duty->is_vacant = false;
        for (size_t i = 0; !duty->is_vacant && i < staff->len; i++) {
            duty->is_vacant = !staff->all[i].is_active &&
                              departed_is_in_duty(staff, &staff->all[i], duty) &&
                              departed_has_left(staff, &staff->all[i], duty->station);
        }
    }
}

/* Casting away const to change the catalogue is safe here, because its lists lie in writable
 * memory, in the arena of the catalogue's owner. */
void departed_replace(struct catalogue *catalogue, const struct colleagues *staff)
{
    mark_vacant((struct station_rota){catalogue->duties, catalogue->duties_len}, staff);
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        for (const struct station_period *one = catalogue->stations[i].periods; one != nullptr;
             one = one->next) {
            mark_vacant(one->rota, staff);
        }
    }
    for (size_t g = 0; g < catalogue->grids_len; g++) {
        replace_in_grid(catalogue, staff, (struct grid *)&catalogue->grids[g]);
    }
    for (const struct mechanism *const *one = catalogue->features; *one != nullptr; one++) {
        if ((*one)->catalogue != nullptr && (*one)->catalogue->replace_departed != nullptr) {
            (*one)->catalogue->replace_departed(catalogue, staff);
        }
    }
}
