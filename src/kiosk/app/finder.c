#include "kiosk/app/finder.h"

#include "base/wipe.h"
#include "kiosk/app/app.h"

void finder_wipe(struct app *app)
{
    missed_end_search(app);
    wipe_memory(&app->visit.finder, sizeof app->visit.finder);
}
