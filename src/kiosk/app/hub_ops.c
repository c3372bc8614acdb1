/* Says which ops the hub accepts, since it may be older than the kiosk. */
#include "core/domain/booking.h"
#include "core/domain/op.h"
#include "core/store/records/query.h"
#include "kiosk/app/screen.h"

bool app_can_send(const struct app *app, enum op_kind kind)
{
    return app->setup.store && store_hub_takes(app->setup.store, op_kind_word(kind));
}

bool app_can_book_more(const struct app *app)
{
    return app->setup.store && store_hub_takes(app->setup.store, BOOK_MORE);
}

bool app_can_choose_turn(const struct app *app)
{
    return app->link.state != LINK_OFFLINE && app->setup.store != NULL &&
           store_hub_takes(app->setup.store, BOOK_TURN);
}
