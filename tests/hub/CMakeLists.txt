yizhan_test(test_http SOURCES test_http.c client.c LINKS hub)
yizhan_test(test_shell SOURCES test_shell.c fake_hub.c client.c LINKS hub)
yizhan_test(test_parts SOURCES test_parts.c client.c LINKS hub)
yizhan_test(test_tls SOURCES test_tls.c client.c LINKS store_fixture hub)
yizhan_test(test_hub SOURCES test_hub.c kiosk.c process.c client.c LINKS service)
add_dependencies(test_hub yizhan-hub yizhanctl)
target_compile_definitions(test_hub PRIVATE
  HUB="$<TARGET_FILE:yizhan-hub>" CTL="$<TARGET_FILE:yizhanctl>")
