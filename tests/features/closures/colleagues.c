#include "features/closures/colleagues.h"

#include "support/hire.h"

void colleagues_hire(struct world *world)
{
    struct clerk clerk;
    hire(world, "li", MEMBER_OFFICER, "demo", &clerk);
    hire(world, "wu", MEMBER_OFFICER, "demo", &clerk);
}
