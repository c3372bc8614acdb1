"""Reads the QR codes in a picture with libzbar, as a scanner reads them on paper."""

import ctypes
from ctypes import c_char_p, c_ulong, c_void_p

ALL_SYMBOLOGIES, QR_CODE = 0, 64
ENABLE = 0
GREY_FORMAT = int.from_bytes(b"Y800", "little")


def read_qr_codes(width: int, height: int, grey: bytes) -> list[str]:
    """Returns the texts of the QR codes in a picture. `grey` holds one byte per pixel, row by
    row."""
    zbar = ctypes.CDLL("libzbar.so.0")
    for function in (zbar.zbar_image_scanner_create, zbar.zbar_image_create,
                     zbar.zbar_image_first_symbol, zbar.zbar_symbol_next):
        function.restype = c_void_p
    zbar.zbar_symbol_get_data.restype = c_char_p
    scanner = c_void_p(zbar.zbar_image_scanner_create())
    image = c_void_p(zbar.zbar_image_create())
    try:
        zbar.zbar_image_scanner_set_config(scanner, ALL_SYMBOLOGIES, ENABLE, 0)
        zbar.zbar_image_scanner_set_config(scanner, QR_CODE, ENABLE, 1)
        zbar.zbar_image_set_format(image, c_ulong(GREY_FORMAT))
        zbar.zbar_image_set_size(image, width, height)
        zbar.zbar_image_set_data(image, c_char_p(grey), c_ulong(len(grey)), None)
        zbar.zbar_scan_image(scanner, image)
        codes = []
        symbol = zbar.zbar_image_first_symbol(image)
        while symbol:
            codes.append(zbar.zbar_symbol_get_data(c_void_p(symbol)).decode(errors="replace"))
            symbol = zbar.zbar_symbol_next(c_void_p(symbol))
        return codes
    finally:
        zbar.zbar_image_destroy(image)
        zbar.zbar_image_scanner_destroy(scanner)
