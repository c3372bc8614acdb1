yizhan_test(test_picture SOURCES test_picture.c LINKS image PkgConfig::ZLIB)
