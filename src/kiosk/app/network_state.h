/* The data of the network screen, and of its requests to the network helper program. Pure data. */
#ifndef KIOSK_APP_NETWORK_STATE_H
#define KIOSK_APP_NETWORK_STATE_H

#include <stddef.h>
#include <stdint.h>

enum {
    WIFI_SSID_MAX = 32,     /* bytes */
    WIFI_PASSWORD_MAX = 64, /* a 64th character is allowed only in a key of hexadecimal digits */
    WIFI_SHOWN_SIZE = 3 * WIFI_SSID_MAX + 1,
    WIFI_NETWORKS_MAX = 40,
    NETWORK_ADDRESSES_MAX = 3,
    NETWORK_ADDRESS_SIZE = 46
};

/* WIFI_SAE is WPA3. WIFI_WEP and WIFI_ENTERPRISE are refused. */
enum wifi_security { WIFI_OPEN, WIFI_WPA, WIFI_SAE, WIFI_WEP, WIFI_ENTERPRISE };

struct wifi_name {
    char ssid[WIFI_SSID_MAX + 1]; /* as the router sends it, in any encoding */
    char shown[WIFI_SHOWN_SIZE];  /* UTF-8 without control characters */
};

struct wifi_join {
    struct wifi_name name;
    enum wifi_security security;
    bool is_hidden;
    char password[WIFI_PASSWORD_MAX + 1];
    /* The second possible decoding of a scanned Wi-Fi QR code, in which %XX may or may not be an
     * escape (wifi_code.h). If there is none, its name is empty. */
    struct wifi_reading {
        struct wifi_name name;
        char password[WIFI_PASSWORD_MAX + 1];
    } other;
};

struct wifi_network {
    struct wifi_name name;
    enum wifi_security security;
    int signal; /* percent */
    bool is_connected;
};

enum wifi_state {
    WIFI_NO_HELPER,
    WIFI_NO_MANAGER,
    WIFI_NO_CARD,
    WIFI_UNMANAGED,
    WIFI_RADIO_OFF,
    WIFI_READY
};

enum join_result {
    JOIN_NONE,
    JOIN_UNDER_WAY,
    JOIN_DONE,
    JOIN_WRONG_PASSWORD,
    JOIN_NOT_FOUND,
    JOIN_NO_ADDRESS,
    JOIN_FAILED,
    JOIN_BAD_CODE,
    JOIN_ENTERPRISE,
    JOIN_WEP,
    JOIN_UNPROTECTED /* a password was given, but the network of that name has none */
};

/* LIST and JOIN search for networks first. */
enum network_command { NETWORK_STATUS, NETWORK_LIST, NETWORK_JOIN };

struct network_request {
    enum network_command command;
    struct wifi_join join;
    /* the two possible decodings of the scanned Wi-Fi code have been swapped, to try the second */
    bool is_second_try;
};

struct network_news {
    enum network_command command;
    enum join_result result;
    /* ---- from the kernel ---- */
    bool has_link; /* a cable or a Wi-Fi network is connected */
    struct network_address {
        char text[NETWORK_ADDRESS_SIZE];
        bool is_wifi;
    } addresses[NETWORK_ADDRESSES_MAX];
    size_t addresses_len;
    /* ---- from the helper ---- */
    enum wifi_state wifi;
    struct wifi_network networks[WIFI_NETWORKS_MAX]; /* each name once, in the helper's order */
    size_t networks_len;
};

struct network {
    /* a request to the helper is under way, even if the screen has been left since */
    bool is_asking;
    bool is_open, has_news;
    int64_t look_at_ms;
    struct network_news news; /* the latest response of the network helper program */
    /* The networks shown. The list changes only when a search is requested, so that no row moves
     * under a finger. */
    struct wifi_network listed[WIFI_NETWORKS_MAX];
    size_t listed_len;
    bool wants_list, is_listing, wants_join;
    enum join_result result;
    struct wifi_name tried;
    struct wifi_join draft; /* the network being typed, or waiting to be sent */
    /* the draft's password came from a scanned code, and may be used with another name */
    bool is_scanned;
    struct network_request sent; /* the request under way; wiped when it is answered */
};

#endif
