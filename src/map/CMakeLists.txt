yizhan_library(map LINKS figures ledger members store catalogue db lang domain base
  PkgConfig::JANSSON)
