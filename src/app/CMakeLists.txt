# The terminal without a window: what tests and monkey link, with the screens.
yizhan_library(app
  SOURCES
    act.c
    app.c
    call.c
    finder.c
    foresight.c
    frame.c
    glance.c
    keys.c
    lookup.c
    lookup_booking.c
    note.c
    pen.c
    ring.c
    scan.c
    speak.c
    staff.c
    staff_work.c
    submission.c
    touch.c
    trail.c
    typing.c
    update.c
    visit.c
  LINKS desk intent entry lang slip ui sync catalogue mechanisms store trust domain base PkgConfig::JANSSON)
