/* What the kiosk and the staff pages say and ask about a party of children (party.h). */
#include <string.h>

#include "core/i18n/msg/jobs.h"
#include "features/booking/party.h"

struct child {
    const char *name;
    int64_t bit;
};

struct children {
    struct child *all;
    size_t n;      /* 0 if some children have no name here, so that they can only be counted */
    int64_t which; /* a bit for each child who came; 0 if that is not known */
};

static bool has_names(const struct party *party)
{
    return party->named != 0 && party_count_bits(party->named) >= party->seats;
}

static int64_t find_which(const struct party *party)
{
    bool have_all_come = party->came == party_count_bits(party->named);
    if (!has_names(party)) {
        return 0;
    }
    if (have_all_come) {
        return party->named;
    }
    return (party->which & party->named) == party->which ? party->which : 0;
}

static struct children list_children(const struct party *party, struct arena *arena)
{
    struct children list = {
        .all = arena_array(arena, (size_t)party_count_bits(party->named) + 1, sizeof *list.all),
        .which = find_which(party)};
    const char *at = party->names;
    for (int64_t rest = has_names(party) ? party->named : 0; rest != 0; rest &= rest - 1) {
        size_t len = strcspn(at, "\n");
        list.all[list.n++] = (struct child){arena_strndup(arena, at, len), rest & -rest};
        at += len + 1;
    }
    return list;
}

bool party_is_asked(const struct party *party)
{
    return party->seats > 1 || party_count_bits(party->named) > 1;
}

bool party_is_unconfirmed(const struct party *party)
{
    return party_is_asked(party) &&
           (party->came == 0 || (has_names(party) && find_which(party) == 0));
}

static const char *join_names(struct children list, int64_t bits, enum lang lang,
                              struct arena *arena)
{
    const char **names = arena_array(arena, list.n, sizeof *names);
    size_t n = 0;
    for (size_t i = 0; i < list.n; i++) {
        if ((list.all[i].bit & bits) != 0) {
            names[n++] = list.all[i].name;
        }
    }
    return text_join(arena, lang, names, n);
}

const char *party_describe(const struct party *party, enum lang lang, struct arena *arena)
{
    if (!party_is_asked(party)) {
        return nullptr;
    }
    struct children list = list_children(party, arena);
    const char *came = text_number(arena, party->came);
    if (party->came == 0) {
        return text_get(lang, MSG_PARTY_UNCONFIRMED);
    }
    if (list.which == 0) {
        if (list.n > 0) {
            return text_fmt(arena, lang, MSG_PARTY_CAME_UNNAMED, came);
        }
        if (party->came >= party->seats) {
            return text_get(lang, MSG_PARTY_ALL);
        }
        return text_fmt(arena, lang, MSG_PARTY_CAME_OF, came, text_number(arena, party->seats));
    }
    const char *present = join_names(list, list.which, lang, arena);
    return list.which == party->named ? text_fmt(arena, lang, MSG_PARTY_CAME, present)
                                      : text_fmt(arena, lang, MSG_PARTY_CAME_AND_NOT, present,
                                                 join_names(list, ~list.which, lang, arena));
}

static size_t list_numbers(const struct party *party, enum lang lang, struct arena *arena,
                           struct party_answer *out)
{
    size_t n = 0;
    for (int32_t came = party->seats; came > 0; came--) {
        if (came != party->came) {
            out[n++] = (struct party_answer){
                came == party->seats
                    ? text_get(lang, MSG_PARTY_ALL)
                    : text_fmt(arena, lang, MSG_PARTY_ONLY_SOME, text_number(arena, came)),
                -came, came < party->came};
        }
    }
    return n;
}

static size_t list_names(const struct party *party, struct children list, enum lang lang,
                         struct arena *arena, struct party_answer *out)
{
    int32_t came = party_count_bits(list.which);
    size_t n = 0;
    if (came == 0 && list.n == (size_t)party->seats) {
        out[n++] = (struct party_answer){text_get(lang, MSG_PARTY_ALL), party->named, false};
    }
    for (const struct child *child = list.all; child < list.all + list.n; child++) {
        bool is_there = (list.which & child->bit) != 0;
        if (!is_there && came < party->seats) {
            out[n++] = (struct party_answer){
                text_fmt(arena, lang, came == 0 ? MSG_PARTY_ONLY : MSG_PARTY_TOO, child->name),
                list.which | child->bit, false};
        }
        if (!is_there && came == 1) {
            out[n++] = (struct party_answer){text_fmt(arena, lang, MSG_PARTY_INSTEAD, child->name),
                                             child->bit, true};
        } else if (is_there && came > 1) {
            out[n++] = (struct party_answer){text_fmt(arena, lang, MSG_PARTY_NOT, child->name),
                                             list.which & ~child->bit, true};
        }
    }
    return n;
}

size_t party_list_answers(const struct party *party, enum lang lang, struct arena *arena,
                          struct party_answer **out)
{
    struct children list = list_children(party, arena);
    *out = arena_array(arena, 2 * list.n + (size_t)party->seats + 1, sizeof **out);
    if (!party_is_asked(party)) {
        return 0;
    }
    return list.n > 0 ? list_names(party, list, lang, arena, *out)
                      : list_numbers(party, lang, arena, *out);
}
