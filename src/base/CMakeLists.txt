yizhan_library(base LINKS Threads::Threads ${CMAKE_DL_LIBS} PkgConfig::SODIUM)
target_link_libraries(base PRIVATE PkgConfig::GLIB)
