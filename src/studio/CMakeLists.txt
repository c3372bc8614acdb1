yizhan_library(studio LINKS mechanisms members store catalogue edit content lang domain base PkgConfig::JANSSON)
