/* The functions of draft.h that handle the children's names in a booking's draft. */
#include <string.h>

#include "base/str.h"
#include "features/booking/party.h"
#include "features/contacts/rename.h"
#include "service/intent/draft.h"

struct trimmed {
    const char *text;
    size_t len;
};

static struct trimmed trim(const char *name)
{
    struct trimmed out = {name + strspn(name, " "), 0};
    out.len = strlen(out.text);
    while (out.len > 0 && out.text[out.len - 1] == ' ') {
        out.len--;
    }
    return out;
}

void draft_begin_renaming(struct draft *draft, const char *who, const char *programme,
                          int32_t children)
{
    draft_begin(draft, DRAFT_NAMING, who);
    str_copy(draft->renamed_in, sizeof draft->renamed_in, programme);
    draft->seats = children;
    draft->contact.is_shared = true; /* This makes a surname required. */
}

bool draft_is_renaming(const struct draft *draft)
{
    return draft->kind == DRAFT_NAMING && draft->renamed_in[0] != '\0';
}

bool draft_renames_several(const struct draft *draft)
{
    return draft_is_renaming(draft) && str_equal(draft->ref, RENAME_CHILDREN) && draft->seats > 1;
}

size_t draft_count_children(const struct draft *draft)
{
    if (draft->seats < 1) {
        return 1;
    }
    return draft->seats > DRAFT_CHILDREN_MAX ? DRAFT_CHILDREN_MAX : (size_t)draft->seats;
}

bool draft_child_has_name(const struct draft *draft, size_t child)
{
    return trim(draft->children[child]).len > 0;
}

bool draft_child_is_repeated(const struct draft *draft, size_t child)
{
    struct trimmed own = trim(draft->children[child]);
    for (size_t i = 0; i < child && own.len > 0; i++) {
        struct trimmed other = trim(draft->children[i]);
        if (other.len == own.len && memcmp(other.text, own.text, own.len) == 0) {
            return true;
        }
    }
    return false;
}

int draft_find_unnamed_child(const struct draft *draft)
{
    for (size_t i = 0; i < draft_count_children(draft); i++) {
        if (!draft_child_has_name(draft, i) || draft_child_is_repeated(draft, i)) {
            return (int)i;
        }
    }
    return -1;
}

void draft_join_children(const struct draft *draft, char out[DRAFT_CHILDREN_SIZE])
{
    out[0] = '\0';
    for (size_t i = 0; i < draft_count_children(draft); i++) {
        struct trimmed name = trim(draft->children[i]);
        party_append_name(out, DRAFT_CHILDREN_SIZE, name.text, name.len);
    }
}
