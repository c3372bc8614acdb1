#include "kiosk/link/network_helper.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <iconv.h>
#include <ifaddrs.h>
#include <linux/if.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "base/wipe.h"

#define LOG_MODULE "network"
#include "base/crash.h"
#include "base/log.h"

/* The helper answers only when it has finished. Its systemd unit stops it before this timeout
 * ends. */
constexpr int PATIENCE_S = 310;
constexpr int ANSWER_SIZE = 32 * 1024;
constexpr int REQUEST_SIZE = 256;
constexpr int WORDS_MAX = 5;

static const char *const commands[] = {
    [NETWORK_STATUS] = "status", [NETWORK_LIST] = "list", [NETWORK_JOIN] = "join"};
static const char *const securities[] = {[WIFI_OPEN] = "open",
                                         [WIFI_WPA] = "wpa",
                                         [WIFI_SAE] = "sae",
                                         [WIFI_WEP] = "wep",
                                         [WIFI_ENTERPRISE] = "enterprise"};
static const char *const states[] = {[WIFI_NO_MANAGER] = "no_manager",
                                     [WIFI_NO_CARD] = "no_card",
                                     [WIFI_UNMANAGED] = "unmanaged",
                                     [WIFI_RADIO_OFF] = "radio_off",
                                     [WIFI_READY] = "ready"};
static const char *const results[] = {[JOIN_DONE] = "joined",
                                      [JOIN_WRONG_PASSWORD] = "wrong_password",
                                      [JOIN_NOT_FOUND] = "not_found",
                                      [JOIN_NO_ADDRESS] = "no_address",
                                      [JOIN_FAILED] = "failed",
                                      [JOIN_ENTERPRISE] = "enterprise",
                                      [JOIN_WEP] = "wep",
                                      [JOIN_UNPROTECTED] = "unprotected"};

struct network_call {
    pthread_t thread;
    bool has_thread;
    int fd; /* -1: there is no helper */
    struct network_request request;
    network_listener *listener;
    void *ctx;
};

/* ---- this machine's addresses ---- */

static bool has_entry(const char *interface, const char *entry)
{
    char path[128];
    (void)snprintf(path, sizeof path, "/sys/class/net/%s/%s", interface, entry);
    return access(path, F_OK) == 0;
}

/* Formats a network address. A link-local address, which a machine assigns itself when it gets no
 * other, is rejected. */
static bool format_address(const struct sockaddr *address, char out[NETWORK_ADDRESS_SIZE])
{
    struct sockaddr_in four;
    struct sockaddr_in6 six;
    if (address->sa_family == AF_INET) {
        memcpy(&four, address, sizeof four);
        return inet_ntop(AF_INET, &four.sin_addr, out, NETWORK_ADDRESS_SIZE) != nullptr &&
               !str_starts(out, "169.254.");
    }
    memcpy(&six, address, sizeof six);
    return inet_ntop(AF_INET6, &six.sin6_addr, out, NETWORK_ADDRESS_SIZE) != nullptr &&
           !str_starts(out, "fe80:");
}

static void add_addresses(const struct ifaddrs *all, int family, struct network_news *news)
{
    for (const struct ifaddrs *one = all; one != nullptr; one = one->ifa_next) {
        if ((one->ifa_flags & IFF_LOOPBACK) != 0 || (one->ifa_flags & IFF_RUNNING) == 0) {
            continue;
        }
        news->has_link = true;
        if (one->ifa_addr == nullptr || one->ifa_addr->sa_family != family ||
            news->addresses_len == NETWORK_ADDRESSES_MAX) {
            continue;
        }
        struct network_address *address = &news->addresses[news->addresses_len];
        address->is_wifi =
            has_entry(one->ifa_name, "phy80211") || has_entry(one->ifa_name, "wireless");
        news->addresses_len += format_address(one->ifa_addr, address->text);
    }
}

static void read_addresses(struct network_news *news)
{
    struct ifaddrs *all = nullptr;
    if (getifaddrs(&all) != 0) {
        LOG_WARN("cannot read this machine's network addresses (error %d)", errno);
        return;
    }
    add_addresses(all, AF_INET, news);
    if (news->addresses_len == 0) {
        add_addresses(all, AF_INET6, news);
    }
    freeifaddrs(all);
}

/* ---- the helper's answer ---- */

static int find_word(const char *const *words, size_t len, const char *word, int otherwise)
{
    for (size_t i = 0; i < len; i++) {
        if (words[i] != nullptr && str_equal(words[i], word)) {
            return (int)i;
        }
    }
    return otherwise;
}
#define FIND_WORD(words, word, otherwise)                                                          \
    find_word(words, sizeof(words) / sizeof((words)[0]), word, otherwise)

/* Converts a Wi-Fi network's name from GBK to UTF-8, and returns whether that worked. Older Chinese
 * routers send their names in GBK. */
static bool convert_gbk(struct wifi_name *name)
{
    iconv_t converter = iconv_open("UTF-8", "GBK");
    if ((intptr_t)converter == -1) {
        return false;
    }
    char *from = name->ssid, *to = name->shown;
    size_t from_left = strlen(from), to_left = sizeof name->shown - 1;
    bool is_done = iconv(converter, &from, &from_left, &to, &to_left) != (size_t)-1;
    *to = '\0';
    (void)iconv_close(converter);
    return is_done;
}

static bool read_name(const char *hex, struct wifi_name *name)
{
    size_t len = strlen(hex) / 2;
    if (len == 0 || len > WIFI_SSID_MAX || !hex_decode(hex, (unsigned char *)name->ssid, len) ||
        strlen(name->ssid) != len) {
        return false;
    }
    if (utf8_is_valid(name->ssid, len)) {
        (void)str_copy(name->shown, sizeof name->shown, name->ssid);
    } else if (!convert_gbk(name)) {
        for (size_t i = 0; i <= len; i++) {
            name->shown[i] = (char)((name->ssid[i] & 0x80) != 0 ? '?' : name->ssid[i]);
        }
    }
    utf8_strip_controls(name->shown, false);
    return name->shown[0] != '\0';
}

/* Adds the Wi-Fi network from one line of the helper's reply, whose words are: network NAME SIGNAL
 * SECURITY CONNECTED. The same name may come several times, once for each access point. */
static void add_network(char *const *words, struct network_news *news)
{
    struct wifi_network found = {.is_connected = str_equal(words[4], "yes")};
    int64_t signal = 0;
    int security = FIND_WORD(securities, words[3], -1);
    if (!read_name(words[1], &found.name) || !str_to_int(words[2], 0, 100, &signal) ||
        security < 0) {
        return;
    }
    found.signal = (int)signal;
    found.security = (enum wifi_security)security;
    for (size_t i = 0; i < news->networks_len; i++) {
        if (str_equal(news->networks[i].name.ssid, found.name.ssid)) {
            return;
        }
    }
    if (news->networks_len < WIFI_NETWORKS_MAX) {
        news->networks[news->networks_len++] = found;
    }
}

static void read_line(char *line, struct network_news *news)
{
    char *words[WORDS_MAX], *rest = nullptr;
    size_t len = 0;
    for (char *word = strtok_r(line, " ", &rest); word != nullptr && len < WORDS_MAX;
         word = strtok_r(nullptr, " ", &rest)) {
        words[len++] = word;
    }
    if (len == 2 && str_equal(words[0], "wifi")) {
        news->wifi = (enum wifi_state)FIND_WORD(states, words[1], WIFI_NO_HELPER);
    } else if (len == 2 && str_equal(words[0], "result")) {
        news->result = (enum join_result)FIND_WORD(results, words[1], JOIN_FAILED);
    } else if (len == WORDS_MAX && str_equal(words[0], "network")) {
        add_network(words, news);
    }
}

/* ---- the call ---- */

static bool send_request(int fd, const struct network_request *request)
{
    const struct wifi_join *join = &request->join;
    char line[REQUEST_SIZE], name[2 * WIFI_SSID_MAX + 1], password[2 * WIFI_PASSWORD_MAX + 1];
    SCOPED_WIPE(line);
    SCOPED_WIPE(password);
    hex_encode((const unsigned char *)join->name.ssid, strlen(join->name.ssid), name);
    hex_encode((const unsigned char *)join->password, strlen(join->password), password);
    int len;
    if (request->command == NETWORK_JOIN) {
        len = snprintf(line, sizeof line, "join %s %s %s %s\n", securities[join->security],
                       join->is_hidden ? "hidden" : "visible", name, password);
    } else {
        len = snprintf(line, sizeof line, "%s\n", commands[request->command]);
    }
    return send(fd, line, (size_t)len, MSG_NOSIGNAL) == len;
}

static void read_answer(int fd, struct network_news *news)
{
    SCOPED_FREE char *answer = xalloc(ANSWER_SIZE);
    size_t len = 0;
    while (len < ANSWER_SIZE) {
        ssize_t got = recv(fd, answer + len, ANSWER_SIZE - len, 0);
        if (got > 0) {
            len += (size_t)got;
        } else if (got == 0 || errno != EINTR) {
            break;
        }
    }
    char *line = answer, *end = nullptr;
    while ((end = memchr(line, '\n', len - (size_t)(line - answer))) != nullptr) {
        *end = '\0';
        read_line(line, news);
        line = end + 1;
    }
}

static void *run(void *arg)
{
    struct network_call *call = arg;
    bool is_join = call->request.command == NETWORK_JOIN;
    struct network_news news = {.command = call->request.command,
                                .result = is_join ? JOIN_FAILED : JOIN_NONE};
    bool is_sent = call->fd >= 0 && send_request(call->fd, &call->request);
    wipe_memory(&call->request, sizeof call->request);
    if (is_sent) {
        read_answer(call->fd, &news);
    }
    read_addresses(&news);
    if (is_join) {
        LOG_INFO("the attempt to join a Wi-Fi network has ended: %s", results[news.result]);
    }
    call->listener(call->ctx, &news);
    return nullptr;
}

/* Connects to the network helper's Unix socket, and returns the descriptor or -1. The socket is
 * non-blocking, so connecting succeeds or fails at once. */
static int connect_helper(const char *path)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    const struct timeval patience = {.tv_sec = PATIENCE_S};
    if (path == nullptr || path[0] == '\0' ||
        !str_copy(address.sun_path, sizeof address.sun_path, path)) {
        return -1;
    }
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd >= 0 && (connect(fd, (const struct sockaddr *)&address, sizeof address) != 0 ||
                    fcntl(fd, F_SETFL, 0) != 0 ||
                    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience) != 0)) {
        (void)close(fd);
        return -1;
    }
    return fd;
}

struct network_call *network_call_start(const char *socket_path,
                                        const struct network_request *request,
                                        network_listener *listener, void *ctx)
{
    struct network_call *call = xalloc(sizeof *call);
    *call = (struct network_call){
        .fd = connect_helper(socket_path), .request = *request, .listener = listener, .ctx = ctx};
    call->has_thread = crash_start_thread(&call->thread, run, call) == 0;
    if (!call->has_thread) {
        LOG_WARN("cannot start a thread to ask the network helper");
        if (call->fd >= 0) {
            (void)shutdown(call->fd, SHUT_RDWR);
        }
        (void)run(call);
    }
    return call;
}

void network_call_end(struct network_call *call)
{
    if (call == nullptr) {
        return;
    }
    if (call->fd >= 0) {
        (void)shutdown(call->fd, SHUT_RDWR);
    }
    if (call->has_thread) {
        (void)pthread_join(call->thread, nullptr);
    }
    if (call->fd >= 0) {
        (void)close(call->fd);
    }
    free(call);
}
