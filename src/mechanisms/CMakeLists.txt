yizhan_library(mechanisms LINKS reststop members store catalogue db domain base PkgConfig::JANSSON)
