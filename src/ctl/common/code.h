/* QR codes on a text terminal. */
#ifndef CTL_COMMON_CODE_H
#define CTL_COMMON_CODE_H

#include <stdbool.h>

/* To stdout, two modules a character. On a terminal it is black on white whatever its colours are,
 * for many scanners read nothing else; elsewhere, as for paper, the blocks are the dark ones.
 * False: the text fits no code. */
bool code_print(const char *text);

#endif
