yizhan_library(base LINKS Threads::Threads ${CMAKE_DL_LIBS} PkgConfig::SODIUM)
