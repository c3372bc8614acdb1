#include "features/studio/draft_content.h"

#include "features/studio/state.h"

struct draft_content studio_draft_content(const struct studio *studio)
{
    return (struct draft_content){studio->station, studio->copy};
}
