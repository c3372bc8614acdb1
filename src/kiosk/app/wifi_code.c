#include "kiosk/app/wifi_code.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "base/wipe.h"

#define PREFIX "WIFI:"
#define HEX_DIGITS "0123456789abcdefABCDEF"
constexpr int VALUE_SIZE = 128;
constexpr int WPA_PASSWORD_LEAST = 8;

enum field { FIELD_TYPE, FIELD_SSID, FIELD_PASSWORD, FIELD_HIDDEN, FIELD_EAP, FIELD_COUNT };
static const char *const keys[FIELD_COUNT] = {"T:", "S:", "P:", "H:", "E:"};

struct fields {
    bool is_percent_encoded;
    bool has[FIELD_COUNT];
    char values[FIELD_COUNT][VALUE_SIZE];
};

/* The prefix is matched in either case, because Caps Lock inverts what a scanner types. */
bool wifi_code_is_meant(const char *text)
{
    return strncasecmp(text, PREFIX, strlen(PREFIX)) == 0;
}

bool wifi_code_is_whole(const char *text)
{
    return wifi_code_is_meant(text) && text[strlen(text) - 1] == ';';
}

bool wifi_password_is_valid(enum wifi_security security, const char *password)
{
    size_t len = strlen(password);
    for (size_t i = 0; i < len; i++) {
        if (password[i] < ' ' || password[i] > '~') {
            return false;
        }
    }
    if (security == WIFI_OPEN) {
        return len == 0;
    }
    if (len == WIFI_PASSWORD_MAX) {
        return security == WIFI_WPA && strspn(password, HEX_DIGITS) == len;
    }
    return len >= (security == WIFI_SAE ? 1 : WPA_PASSWORD_LEAST) && len < WIFI_PASSWORD_MAX;
}

static bool is_escape(const char *at)
{
    return at[0] == '\\' && at[1] != '\0' && strchr("\\;,:\"", at[1]) != nullptr;
}

/* The semicolon that ends the field, or NULL if the code was cut short. */
static const char *find_end(const char *at)
{
    while (*at != '\0' && *at != ';') {
        at += is_escape(at) ? 2 : 1;
    }
    return *at == ';' ? at : nullptr;
}

/* Copies a field's value without its escapes. Unescaped quotation marks that enclose the value are
 * dropped. */
static bool read_value(const char *at, const char *end, char out[VALUE_SIZE])
{
    bool is_quoted = *at == '"', ends_in_quote = false;
    size_t len = 0;
    for (; at < end; at++) {
        if (len + 1 == VALUE_SIZE) {
            return false;
        }
        ends_in_quote = *at == '"';
        at += is_escape(at);
        out[len++] = *at;
    }
    if (is_quoted && ends_in_quote && len >= 2) {
        len -= 2;
        memmove(out, out + 1, len);
    }
    out[len] = '\0';
    return true;
}

static bool decode_value(const char *at, const char *end, char out[VALUE_SIZE])
{
    size_t len = 0;
    for (; at < end; at++) {
        unsigned char byte = (unsigned char)*at;
        if (byte == '%' && strspn(at + 1, HEX_DIGITS) >= 2) {
            byte = (unsigned char)strtoul((char[]){at[1], at[2], '\0'}, nullptr, 16);
            at += 2;
        }
        if (byte < ' ' || len + 1 == VALUE_SIZE) {
            return false;
        }
        out[len++] = (char)byte;
    }
    out[len] = '\0';
    return true;
}

static bool read_fields(const char *at, struct fields *fields)
{
    while (*at != '\0' && *at != ';') {
        const char *end = fields->is_percent_encoded ? strchr(at, ';') : find_end(at);
        if (end == nullptr) {
            return false;
        }
        for (int i = 0; i < FIELD_COUNT; i++) {
            if (!str_starts(at, keys[i])) {
                continue;
            }
            const char *value = at + strlen(keys[i]);
            if (fields->has[i] ||
                !(fields->is_percent_encoded ? decode_value(value, end, fields->values[i])
                                             : read_value(value, end, fields->values[i]))) {
                return false;
            }
            fields->has[i] = true;
        }
        at = end + 1;
    }
    /* Anything after the code's closing ";;" means that a semicolon inside a value was not
     * escaped. */
    return at[strspn(at, "; ")] == '\0' && fields->has[FIELD_SSID];
}

static enum join_result read_security(struct fields *fields, enum wifi_security *out)
{
    char *type = fields->values[FIELD_TYPE];
    for (char *at = type; *at != '\0'; at++) {
        *at = (char)(*at >= 'a' && *at <= 'z' ? *at - 'a' + 'A' : *at);
    }
    if (strstr(type, "EAP") != nullptr || fields->values[FIELD_EAP][0] != '\0') {
        return JOIN_ENTERPRISE;
    }
    if (str_equal(type, "WEP")) {
        return JOIN_WEP;
    }
    if (str_equal(type, "SAE") || str_equal(type, "WPA3")) {
        *out = WIFI_SAE;
    } else if (str_starts(type, "WPA")) {
        *out = WIFI_WPA;
    } else if (type[0] == '\0') {
        *out = fields->values[FIELD_PASSWORD][0] != '\0' ? WIFI_WPA : WIFI_OPEN;
    } else if (str_equal(type, "NOPASS") || str_equal(type, "NONE") || str_equal(type, "OWE")) {
        *out = WIFI_OPEN;
        fields->values[FIELD_PASSWORD][0] = '\0';
    } else {
        return JOIN_BAD_CODE;
    }
    return JOIN_NONE;
}

static enum join_result take_fields(struct fields *fields, struct wifi_join *out)
{
    enum join_result refusal = read_security(fields, &out->security);
    const char *ssid = fields->values[FIELD_SSID], *password = fields->values[FIELD_PASSWORD];
    if (refusal != JOIN_NONE) {
        return refusal;
    }
    if (!wifi_password_is_valid(out->security, password) ||
        !str_copy(out->password, sizeof out->password, password)) {
        return JOIN_BAD_CODE;
    }
    out->is_hidden = strcasecmp(fields->values[FIELD_HIDDEN], "true") == 0;
    /* Treat an empty or overlong name as lost, because a scanner omits characters that it cannot
     * type, or sends several for each. */
    if (ssid[0] == '\0' || strlen(ssid) > WIFI_SSID_MAX) {
        return JOIN_NOT_FOUND;
    }
    (void)str_copy(out->name.ssid, sizeof out->name.ssid, ssid);
    (void)str_copy(out->name.shown, sizeof out->name.shown, ssid);
    if (!utf8_is_valid(ssid, strlen(ssid))) {
        for (char *at = out->name.shown; *at != '\0'; at++) {
            *at = (char)((unsigned char)*at > '~' ? '?' : *at);
        }
    }
    utf8_strip_controls(out->name.shown, false);
    return JOIN_NONE;
}

static enum join_result read_code(const char *text, bool is_percent_encoded, struct wifi_join *out)
{
    struct fields fields = {.is_percent_encoded = is_percent_encoded};
    SCOPED_WIPE(fields);
    *out = (struct wifi_join){};
    return wifi_code_is_meant(text) && utf8_is_valid(text, strlen(text)) &&
                   read_fields(text + strlen(PREFIX), &fields)
               ? take_fields(&fields, out)
               : JOIN_BAD_CODE;
}

enum join_result wifi_code_parse(const char *text, struct wifi_join *out)
{
    struct wifi_join decoded = {};
    SCOPED_WIPE(decoded);
    enum join_result result = read_code(text, false, out);
    if (strchr(text, '%') != nullptr && read_code(text, true, &decoded) == JOIN_NONE) {
        if (result == JOIN_NONE) {
            out->other.name = decoded.name;
            memcpy(out->other.password, decoded.password, sizeof decoded.password);
        } else {
            *out = decoded;
            result = JOIN_NONE;
        }
    }
    return result;
}
