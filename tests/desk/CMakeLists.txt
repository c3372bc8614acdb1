yizhan_test(test_desk SOURCES test_desk.c hire.c LINKS store_fixture intent desk PkgConfig::JANSSON)
yizhan_test(test_hand_over SOURCES test_hand_over.c hire.c
  LINKS store_fixture intent desk PkgConfig::JANSSON)
yizhan_test(test_renewed SOURCES test_renewed.c hire.c
  LINKS store_fixture intent desk PkgConfig::JANSSON)
yizhan_test(test_rights SOURCES test_rights.c hire.c
  LINKS store_fixture counter intent desk PkgConfig::JANSSON)
yizhan_test(test_visit SOURCES test_visit.c hire.c
  LINKS store_fixture intent desk PkgConfig::JANSSON)
yizhan_test(test_guests SOURCES test_guests.c LINKS store_fixture intent desk PkgConfig::JANSSON)
yizhan_test(test_session_off SOURCES test_session_off.c hire.c
  LINKS store_fixture intent desk PkgConfig::JANSSON)
yizhan_test(test_stock SOURCES test_stock.c hire.c
  LINKS store_fixture intent desk PkgConfig::JANSSON)
yizhan_test(test_hall SOURCES test_hall.c hire.c
  LINKS store_fixture intent desk PkgConfig::JANSSON)
