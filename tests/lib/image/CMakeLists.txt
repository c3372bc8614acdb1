yizhan_test(test_picture SOURCES test_picture.c LINKS image PkgConfig::ZLIB)
yizhan_test(test_photo SOURCES test_photo.c LINKS image)
yizhan_sanitized_tests(test_picture)
