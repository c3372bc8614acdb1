#include "base/service.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/crash.h"
#include "base/str.h"

/* A busy loop tells of itself no more often. */
enum { FEED_GAP_MS = 1000 };

/* flags: of the socket. */
static void tell(const char *text, int flags)
{
    struct sockaddr_un to = {.sun_family = AF_UNIX};
    const char *name = getenv("NOTIFY_SOCKET");
    if (name == NULL || (name[0] != '/' && name[0] != '@') ||
        !str_copy(to.sun_path, sizeof to.sun_path, name)) {
        return;
    }
    if (name[0] == '@') {
        to.sun_path[0] = '\0'; /* an abstract name */
    }
    int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | flags, 0);
    if (fd >= 0) {
        socklen_t len = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + strlen(name));
        (void)sendto(fd, text, strlen(text), MSG_NOSIGNAL, (const struct sockaddr *)&to, len);
        close(fd);
    }
}

bool service_is_managed(void)
{
    return getenv("NOTIFY_SOCKET") != NULL;
}

void service_tell_ready(void)
{
    char text[64];
    snprintf(text, sizeof text, "MAINPID=%ld\nREADY=1", (long)getpid());
    tell(text, 0); /* it is said once, so it waits for a manager that is busy */
}

void service_ask_for_time(int seconds)
{
    char text[64];
    snprintf(text, sizeof text, "EXTEND_TIMEOUT_USEC=%lld", seconds * 1000000LL);
    tell(text, 0);
}

/* WATCHDOG_PID is not asked: under a compositor it names that. */
void watchdog_init(struct watchdog *watchdog, int64_t now_ms)
{
    const char *text = getenv("WATCHDOG_USEC");
    int64_t span_us = 0;
    bool is_watched = text != NULL && str_to_int(text, 100000, INT64_MAX, &span_us);
    crash_note_watched_thread();
    *watchdog = (struct watchdog){.span_ms = is_watched ? span_us / 1000 : 0, .fed_ms = now_ms};
}

void watchdog_feed(struct watchdog *watchdog, int64_t now_ms)
{
    if (watchdog->span_ms != 0 &&
        (now_ms >= watchdog->fed_ms + FEED_GAP_MS || now_ms >= watchdog_deadline_ms(watchdog))) {
        watchdog->fed_ms = now_ms;
        tell("WATCHDOG=1", SOCK_NONBLOCK); /* the next turn tells it again */
    }
}

int64_t watchdog_deadline_ms(const struct watchdog *watchdog)
{
    return watchdog->span_ms != 0 ? watchdog->fed_ms + watchdog->span_ms / 2 : INT64_MAX;
}
