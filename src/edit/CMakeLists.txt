yizhan_library(edit LINKS content lang domain base PkgConfig::JANSSON)
