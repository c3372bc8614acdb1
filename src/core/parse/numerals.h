/* Numbers in Chinese characters, as addresses and headings have them. */
#ifndef CORE_PARSE_NUMERALS_H
#define CORE_PARSE_NUMERALS_H

/* Reads a number such as 十二 or 三〇一 and moves past it. Returns -1 if there is none. */
int numerals_take(const char **at);

#endif
