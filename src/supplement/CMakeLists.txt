yizhan_library(supplement LINKS figures teams people spreadsheet desk ledger mechanisms members store
  catalogue db trust typed lang domain base PkgConfig::JANSSON)
