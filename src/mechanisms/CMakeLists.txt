yizhan_library(mechanisms LINKS edit booking reststop members store catalogue db domain base PkgConfig::JANSSON)
