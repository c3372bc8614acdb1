yizhan_test(test_raster SOURCES test_raster.c LINKS printer)
yizhan_test(test_printer_machine SOURCES test_printer_machine.c LINKS printer)
yizhan_test(test_printer_any SOURCES test_printer_any.c LINKS printer)
yizhan_test(test_late_answers SOURCES test_late_answers.c LINKS printer)
yizhan_test(test_printer_uri SOURCES test_printer_uri.c LINKS printer)
yizhan_test(test_printer_port SOURCES test_printer_port.c LINKS printer)
yizhan_test(test_orders SOURCES test_orders.c LINKS printer)
# The linker can wrap calls only in the program's own objects, so the test also compiles the
# library's source file.
yizhan_test(test_printer
  SOURCES test_printer.c emulator.c ${PROJECT_SOURCE_DIR}/src/lib/printer/printer_thread.c
  LINKS printer)
target_link_options(test_printer PRIVATE -Wl,--wrap=printer_port_now_ms)
yizhan_test(test_serial_line
  SOURCES test_serial_line.c ${PROJECT_SOURCE_DIR}/src/lib/printer/serial_line.c LINKS printer)
target_link_options(test_serial_line PRIVATE -Wl,--wrap=ioctl)
yizhan_test(test_slip_layout SOURCES test_slip_layout.c LINKS printer)

# Needs zbarimg (package zbar-tools), so that an independent decoder reads the printed codes.
yizhan_test(test_slip_print SOURCES test_slip_print.c LINKS printer render)
target_compile_definitions(test_slip_print PRIVATE
  ICONS_PATH="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/icons.bin"
  SLIP_PICTURES="${CMAKE_CURRENT_BINARY_DIR}")
yizhan_test_seconds(20 test_printer)
yizhan_sanitized_tests(test_printer test_slip_layout test_slip_print)
