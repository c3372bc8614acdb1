yizhan_library(catalogue
  SOURCES catalogue.c catalogue_calendar.c catalogue_duty.c catalogue_hall.c
    catalogue_load.c catalogue_objects.c
    catalogue_off.c catalogue_plan.c catalogue_read.c catalogue_rules.c
    discreet.c sayings.c search_items.c search_sqlite.c
    search_text.c staffing.c
  LINKS db domain base PkgConfig::JANSSON)
