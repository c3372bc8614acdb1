yizhan_library(trust
  SOURCES badge.c card.c enrolment.c env_real.c hub_data.c key_file.c keys.c letter.c member.c personal.c recovery.c session.c ticket.c
  LINKS base domain)
target_link_libraries(trust PRIVATE PkgConfig::SODIUM)
