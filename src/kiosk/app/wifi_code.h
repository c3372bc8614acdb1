/* The code with which a phone shares a Wi-Fi network, such as WIFI:T:WPA;S:name;P:password;;
 *
 * Fields come in any order, and unknown ones are ignored. A backslash takes the special meaning
 * from the next ; , : " or backslash. WPA3's codes write such bytes as %XX instead, and nothing
 * tells the two kinds apart, so a code with %XX can have two readings. Pure. */
#ifndef KIOSK_APP_WIFI_CODE_H
#define KIOSK_APP_WIFI_CODE_H

#include "kiosk/app/network_state.h"

/* Returns whether the text begins like a Wi-Fi QR code. It may then hold a password, and must not
 * be shown. */
bool wifi_code_is_meant(const char *text);
/* Returns whether the text both begins and ends like a Wi-Fi QR code. */
bool wifi_code_is_whole(const char *text);
/* Parses a Wi-Fi QR code. Returns JOIN_NONE if the network can be tried, and otherwise the reason
 * why not. JOIN_NOT_FOUND means that the scanner has dropped the network's name, and *out has the
 * other fields. The caller wipes *out. */
enum join_result wifi_code_parse(const char *text, struct wifi_join *out);
/* Whether a network of that kind can have this password. */
bool wifi_password_is_valid(enum wifi_security security, const char *password);

#endif
