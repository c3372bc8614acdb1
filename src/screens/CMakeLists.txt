yizhan_library(screens
  SOURCES
    activities.c
    attract.c
    call.c
    contact.c
    day_slip.c
    days.c
    flow.c
    form.c
    form_fields.c
    form_text.c
    home.c
    inspect.c
    item.c
    listing.c
    name.c note.c
    notices.c
    order_slip.c
    place.c
    rebook.c
    result.c
    review.c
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
  LINKS arrange plan riders upkeep lending work chrome app intent desk catalogue lang slip ui store trust domain
    base PkgConfig::JANSSON)
