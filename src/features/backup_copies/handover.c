#include "features/backup_copies/handover.h"

#include <fcntl.h>
#include <limits.h>
#include <netdb.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "base/crash.h"
#include "base/str.h"
#include "core/crypto/backup_seal.h"
#include "core/crypto/recovery.h"
#include "core/fleet/address.h"
#include "features/backup_copies/holder.h"

#define LOG_MODULE "backup"
#include "base/log.h"

constexpr int SILENCE_S = 5;
constexpr int PIECE = 16 << 10;

struct backup_handover {
    char path[PATH_MAX], url[ADDRESS_SIZE], kiosk[KIOSK_ID_SIZE];
    pthread_t thread;
    bool has_thread;
    atomic_bool is_running, is_stopping;
};

struct backup_handover *backup_handover_open(const char *data)
{
    struct backup_handover *handover = xalloc(sizeof *handover);
    (void)snprintf(handover->path, sizeof handover->path, "%s/" BACKUP_HOLDER_FILE, data);
    return handover;
}

void backup_handover_limit_waits(int socket)
{
    const struct timeval silence = {.tv_sec = SILENCE_S};
    (void)setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &silence, sizeof silence);
    (void)setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &silence, sizeof silence);
}

/* Connects to the URL's host and returns the socket, or -1. The string `url` is modified. */
static int connect_to(char *url)
{
    const char *port = str_starts(url, "https") ? "443" : "80";
    char *host = url + strcspn(url, "/");
    host += strspn(host, "/");
    host[strcspn(host, "/")] = '\0';
    char *colon = strrchr(host, ':');
    if (colon != nullptr && strchr(colon, ']') == nullptr) {
        *colon = '\0';
        port = colon + 1;
    }
    host += host[0] == '[';
    host[strcspn(host, "]")] = '\0';
    struct addrinfo *found = nullptr;
    if (getaddrinfo(host, port, &(struct addrinfo){.ai_socktype = SOCK_STREAM}, &found) != 0) {
        return -1;
    }
    int peer = socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (peer >= 0) {
        backup_handover_limit_waits(peer);
    }
    if (peer >= 0 && connect(peer, found->ai_addr, found->ai_addrlen) != 0) {
        close(peer);
        peer = -1;
    }
    freeaddrinfo(found);
    return peer;
}

static void hand_over(struct backup_handover *handover, int file, const char *lock, int peer)
{
    char piece[PIECE], named[RECOVERY_NAME_SIZE];
    unsigned char pass[RECOVERY_PASS_SIZE];
    ssize_t len =
        snprintf(piece, sizeof piece, HANDOVER_GREETING " %s %s\n", handover->kiosk, lock);
    if (send(peer, piece, (size_t)len, MSG_NOSIGNAL) != len ||
        recv(peer, pass, sizeof pass, MSG_WAITALL) != (ssize_t)sizeof pass) {
        return;
    }
    recovery_name_pass(pass, named);
    if (!str_equal(named, lock)) {
        return;
    }
    LOG_INFO("handing the copy of the hub's backup to a caller who has the recovery code");
    while (!handover->is_stopping && (len = read(file, piece, sizeof piece)) > 0 &&
           send(peer, piece, (size_t)len, MSG_NOSIGNAL) == len) {
    }
}

static void *run(void *ctx)
{
    struct backup_handover *handover = ctx;
    struct backup_head head;
    int file = open(handover->path, O_RDONLY | O_CLOEXEC);
    int peer = file >= 0 && backup_read_head(file, 0, &head) == OK ? connect_to(handover->url) : -1;
    if (peer >= 0) {
        hand_over(handover, file, head.lock, peer);
        close(peer);
    }
    if (file >= 0) {
        close(file);
    }
    handover->is_running = false;
    return nullptr;
}

static void join(struct backup_handover *handover)
{
    if (handover->has_thread) {
        pthread_join(handover->thread, nullptr);
    }
}

void backup_handover_offer(struct backup_handover *handover, const char *url, const char *kiosk)
{
    if (handover->is_running || access(handover->path, F_OK) != 0) {
        return;
    }
    join(handover);
    (void)str_copy(handover->url, sizeof handover->url, url);
    (void)str_copy(handover->kiosk, sizeof handover->kiosk, kiosk);
    handover->is_running = true;
    handover->has_thread = crash_start_thread(&handover->thread, run, handover) == 0;
    if (!handover->has_thread) {
        handover->is_running = false;
    }
}

void backup_handover_close(struct backup_handover *handover)
{
    handover->is_stopping = true;
    join(handover);
    free(handover);
}
