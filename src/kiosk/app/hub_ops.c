/* What a kiosk may ask of its hub now. */
#include "kiosk/app/screen.h"

bool app_can_book_more(const struct app *app)
{
    return app->setup.store != NULL;
}

bool app_can_choose_turn(const struct app *app)
{
    return app->link.state != LINK_OFFLINE;
}
