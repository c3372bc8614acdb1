yizhan_library(typed LINKS lang domain base PkgConfig::YAML)
