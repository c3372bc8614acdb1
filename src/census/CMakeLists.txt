yizhan_library(census
  LINKS figures ledger reststop store catalogue db trust lang domain base PkgConfig::JANSSON)
