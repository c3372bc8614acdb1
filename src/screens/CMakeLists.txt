yizhan_library(screens
  SOURCES
    attract.c
    call.c
    day_slip.c
    home.c
    inspect.c
    item.c
    listing.c
    notices.c
    offers.c
    order_slip.c
    refusal.c
    result.c
    screens.c
    search.c
    slip_news.c
    slip_page.c
    ticket.c
    ticket_asked.c
    ticket_slip.c
    ticket_steps.c
    tickets.c
    today.c
  LINKS sessions forms arrange plan riders upkeep lending work chrome app intent desk catalogue lang slip ui store trust domain
    base PkgConfig::JANSSON)
