/* A kiosk of release 9652cf89 skips an object with a value that it cannot read. Staff can give a
 * key any value that its rule allows, so the rules of the editable kinds must stay those which that
 * release had. keys_9652cf89.txt was printed from its tables: key, type, whether it is required,
 * limits, and words. test_random.c shows that a publication makes the same rows as a load. */
#include "base/file.h"
#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/content/load/check.h"
#include "service/registry/features.h"
#include "support/check.h"

/* Older kiosks ignore these. Without `as_chosen` and `days_after_contact`, for example, a kiosk of
 * 0.3 shows a request's plain time limit, and the hub sets the right due time. If a key that you
 * add endangers somebody there or needs an action, say so in compatibility.md. */
static const char later_keys[] = " subjects urgency.before duty.member by_phone series.kiosk_places"
                                 " station.lacks station.nearest"
                                 " station.not_on_phone station.confirm_phones partner.routes"
                                 " field.weekdays urgency.as_chosen request.wording"
                                 " urgency.days_after_contact station.no_phone_lookup"
                                 " station.week station.declines request.replaces"
                                 " urgency.danger_to_life estate.labels duty.attends"
                                 " duty.during building.typed_doors also_in urgency.reply"
                                 " series.meals series.question field.on_review ";
/* These texts were required then. Kiosks of every release read a missing text as an empty one.
 * They leave out a duty without hours or a phone, and show the station's own. */
static const char optional_since[] =
    " request.cost grid.portrait grid.plan grid.steward grid.steward_hours"
    " duty.phone duty.starts duty.ends ";

struct comparison {
    struct arena arena;
    char *recorded; /* a line that was met begins with '+' afterwards */
};

static const char *describe(struct arena *arena, const struct rule *rule)
{
    const char *text = arena_printf(arena, "%d %d %d %d", (int)rule->type, (int)rule->presence,
                                    (int)rule->min, (int)rule->max);
    for (size_t i = 0; i < rule->words.len; i++) {
        text = arena_printf(arena, "%s %s", text, rule->words.list[i]);
    }
    return rule->item != NULL ? arena_printf(arena, "%s of %s", text, describe(arena, rule->item))
                              : text;
}

static void compare_shape(struct comparison *comparison, const struct shape *shape)
{
    struct arena *arena = &comparison->arena;
    for (size_t i = 0; shape != NULL && i < shape->len; i++) {
        const struct rule *rule = &shape->rules[i];
        struct rule then = *rule;
        if (strstr(optional_since, arena_printf(arena, " %s.%s ", shape->word, rule->key)) !=
            NULL) {
            then.presence = REQUIRED;
        }
        const char *line =
            arena_printf(arena, " %s.%s %s\n", shape->word, rule->key, describe(arena, &then));
        char *found = strstr(comparison->recorded, line);
        bool is_later =
            strstr(later_keys, arena_printf(arena, " %s ", rule->key)) != NULL ||
            strstr(later_keys, arena_printf(arena, " %s.%s ", shape->word, rule->key)) != NULL;
        if (found != NULL) {
            found[-1] = '+';
            compare_shape(comparison, rule->item != NULL ? rule->item->shape : rule->shape);
        } else if (!is_later) {
            check_fail("release 9652cf89 does not have this rule:%s", line);
        }
    }
}

int main(void)
{
    struct comparison comparison = {0};
    size_t len = 0;
    if (file_read(&comparison.arena, "tests/features/objects/keys_9652cf89.txt", 1 << 20,
                  &comparison.recorded, &len) != OK) {
        return 1;
    }
    for (size_t i = 0; editable_at(i) != NULL; i++) {
        /* That release ignores search words as a whole. The file has the common kinds. */
        if (editable_at(i)->kind == CONTENT_PHOTO ||
            (editable_at(i)->shelf <= SHELF_STATION && editable_at(i)->kind != CONTENT_SUBJECT)) {
            compare_shape(&comparison, editable_section(mechanisms, editable_at(i)->kind)->shape);
        }
    }
    for (const char *line = comparison.recorded; *line != '\0'; line += strcspn(line, "\n") + 1) {
        if (line[0] != '+') {
            check_fail("this rule has changed or is gone: %.*s", (int)strcspn(line, "\n"), line);
        }
    }
    CHECK(len > 0);
    arena_fini(&comparison.arena);
    return check_done();
}
