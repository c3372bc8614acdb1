yizhan_library(supplement LINKS figures teams people desk ledger mechanisms members store catalogue db trust lang domain base
  PkgConfig::JANSSON)
