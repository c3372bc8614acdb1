/* The code with which a phone shares a Wi-Fi network, such as WIFI:T:WPA;S:name;P:password;;
 *
 * Fields come in any order, and unknown ones are ignored. A backslash takes the special meaning
 * from the next ; , : " or backslash. WPA3's codes write such bytes as %XX instead, and nothing
 * tells the two kinds apart, so a code with %XX can have two readings. Pure. */
#ifndef KIOSK_APP_WIFI_CODE_H
#define KIOSK_APP_WIFI_CODE_H

#include "kiosk/app/network_state.h"

/* The text begins like such a code, so it may hold a password and must not be shown. */
bool wifi_code_is_meant(const char *text);
/* It also ends like one. */
bool wifi_code_is_whole(const char *text);
/* Returns JOIN_NONE for a network that can be tried, else the reason why it cannot. With
 * JOIN_NOT_FOUND the scanner has lost the name, and *out has the rest. The caller wipes *out. */
enum join_result wifi_code_parse(const char *text, struct wifi_join *out);
/* Whether a network of that kind can have this password. */
bool wifi_password_is_valid(enum wifi_security security, const char *password);

#endif
