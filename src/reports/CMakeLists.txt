yizhan_library(reports LINKS figures teams desk ledger mechanisms members store catalogue db trust lang domain base
  PkgConfig::JANSSON)
