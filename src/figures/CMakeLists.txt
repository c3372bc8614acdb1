yizhan_library(figures LINKS roster teams matching wall alarm care people desk ledger mechanisms members store catalogue db trust lang domain base
  PkgConfig::JANSSON)
