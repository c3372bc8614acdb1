yizhan_test(test_contacts SOURCES test_contacts.c LINKS store_fixture)
