#include "ctl/common/code.h"

#include <stdio.h>
#include <unistd.h>

#include <qrencode.h>

enum { QUIET = 4 }; /* modules of white around it, as scanners want them */

static int is_dark(const QRcode *code, int x, int y)
{
    bool is_within = x >= 0 && y >= 0 && x < code->width && y < code->width;
    return is_within ? code->data[y * code->width + x] & 1 : 0;
}

bool code_print(const char *text)
{
    static const char *const halves[] = {" ", "▀", "▄", "█"};
    QRcode *code = QRcode_encodeString(text, 0, QR_ECLEVEL_M, QR_MODE_8, 1);
    if (code == NULL) {
        return false;
    }
    bool is_terminal = isatty(STDOUT_FILENO) != 0;
    for (int y = -QUIET; y < code->width + QUIET; y += 2) {
        fputs(is_terminal ? "\033[30;107m" : "", stdout);
        for (int x = -QUIET; x < code->width + QUIET; x++) {
            fputs(halves[is_dark(code, x, y) + 2 * is_dark(code, x, y + 1)], stdout);
        }
        puts(is_terminal ? "\033[0m" : "");
    }
    QRcode_free(code);
    return true;
}
