#include "features/publishing/section_list.h"

#include "core/content/load/check.h"
#include "service/registry/features.h"

static bool has_date(const struct rule *rule)
{
    bool has = rule->type == VALUE_DATE || (rule->item != nullptr && has_date(rule->item));
    for (size_t i = 0; rule->shape != nullptr && i < rule->shape->len; i++) {
        has = has || has_date(&rule->shape->rules[i]);
    }
    return has;
}

size_t section_list_gather(struct listed_section out[CONTENT_KIND_COUNT])
{
    struct sections sections = sections_gather(mechanisms);
    for (size_t i = 0; i < sections.len; i++) {
        const struct section *section = sections.all[i];
        out[i] = (struct listed_section){section->key, section->kind,
                                         has_date(&(struct rule){.shape = section->shape})};
    }
    return sections.len;
}
