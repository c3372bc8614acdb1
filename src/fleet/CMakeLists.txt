# A terminal among many: how it finds its hub, and how it is.
yizhan_library(fleet
  SOURCES address.c enrol_code.c route.c trouble.c vitals.c
  LINKS trust store catalogue lang domain base PkgConfig::JANSSON)
