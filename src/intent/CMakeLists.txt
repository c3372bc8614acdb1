yizhan_library(intent
  SOURCES body.c compose.c draft.c intent.c memo.c place.c renew.c stricter.c
  LINKS desk store catalogue lang trust domain base PkgConfig::JANSSON)
