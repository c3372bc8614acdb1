yizhan_library(screens
  SOURCES
    activities.c
    attract.c
    call.c
    day_slip.c
    days.c
    home.c
    inspect.c
    item.c
    listing.c
    notices.c
    order_slip.c
    rebook.c
    result.c
    rooms.c
    screens.c
    search.c
    session.c
    slip_news.c
    slip_page.c
    ticket.c
    ticket_steps.c
    tickets.c
    today.c
  LINKS forms arrange plan riders upkeep lending work chrome app intent desk catalogue lang slip ui store trust domain
    base PkgConfig::JANSSON)
