yizhan_library(mechanisms LINKS edit reststop members store catalogue db domain base PkgConfig::JANSSON)
