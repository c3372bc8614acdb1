#include "kiosk/audio/jack.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <linux/input.h>

#include "base/arena.h"
#include "base/thread.h"

#define LOG_MODULE "jack"
#include "base/log.h"

enum { JACKS_MAX = 8, EVENTS_AT_ONCE = 16 };

struct jack {
    struct thread thread;
    struct pollfd fds[1 + JACKS_MAX]; /* the first one ends the thread */
    nfds_t n;
    jack_tell *tell;
    void *ctx;
};

/* False: the device is gone. */
static bool take(struct jack *self, int fd)
{
    struct input_event events[EVENTS_AT_ONCE];
    ssize_t got = read(fd, events, sizeof events);
    for (ssize_t i = 0; i < got / (ssize_t)sizeof events[0]; i++) {
        if (events[i].type == EV_SW && events[i].code == SW_HEADPHONE_INSERT) {
            self->tell(self->ctx, events[i].value != 0);
        } else if (events[i].type == EV_SYN && events[i].code == SYN_DROPPED) {
            self->tell(self->ctx, false); /* they may have been pulled out */
        }
    }
    return got > 0 || (got < 0 && (errno == EAGAIN || errno == EINTR));
}

static void *run(void *ctx)
{
    struct jack *self = ctx;
    while (self->fds[0].revents == 0) {
        if (poll(self->fds, self->n, -1) < 0 && errno != EINTR) {
            LOG_ERR("headphone detection has stopped: %s", strerror(errno));
            self->tell(self->ctx, false);
            break;
        }
        for (nfds_t i = 1; i < self->n; i++) {
            if (self->fds[i].revents != 0 && !take(self, self->fds[i].fd)) {
                LOG_WARN("a headphone jack's input device was disconnected");
                (void)close(self->fds[i].fd);
                self->fds[i] = (struct pollfd){.fd = -1};
                self->tell(self->ctx, false); /* the sound goes elsewhere now */
            }
        }
    }
    return NULL;
}

static void add(struct jack *self, const char *path)
{
    int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0) {
        LOG_WARN("cannot detect headphones: %s cannot be read (%s)", path, strerror(errno));
        return;
    }
    self->fds[self->n++] = (struct pollfd){.fd = fd, .events = POLLIN};
}

/* The file has a device's switches as bits, in hexadecimal; there are fewer than a word holds. */
static bool has_switch(const char *path)
{
    char bits[32] = "";
    FILE *file = fopen(path, "re");
    if (!file) {
        return false;
    }
    bool is_read = fgets(bits, sizeof bits, file) != NULL;
    (void)fclose(file);
    return is_read && (strtoul(bits, NULL, 16) >> SW_HEADPHONE_INSERT & 1) != 0;
}

static void add_all(struct jack *self)
{
    static const char folder[] = "/sys/class/input/";
    glob_t found;
    char device[PATH_MAX];
    if (glob("/sys/class/input/event*/device/capabilities/sw", 0, NULL, &found) != 0) {
        return;
    }
    for (size_t i = 0; i < found.gl_pathc && self->n <= JACKS_MAX; i++) {
        const char *name = found.gl_pathv[i] + strlen(folder);
        if (has_switch(found.gl_pathv[i])) {
            (void)snprintf(device, sizeof device, "/dev/input/%.*s", (int)strcspn(name, "/"), name);
            add(self, device);
        }
    }
    globfree(&found);
}

struct jack *jack_start(const char *path, jack_tell *tell, void *ctx)
{
    struct jack *self = xalloc(sizeof *self);
    *self = (struct jack){.fds = {{.fd = -1, .events = POLLIN}}, .n = 1, .tell = tell, .ctx = ctx};
    thread_init(&self->thread);
    if (path) {
        add(self, path);
    } else {
        add_all(self);
    }
    if (self->n > 1) {
        self->fds[0].fd = eventfd(0, EFD_CLOEXEC);
        if (self->fds[0].fd >= 0 && thread_start(&self->thread, run, self) == OK) {
            return self;
        }
        LOG_ERR("cannot detect headphones: the detection thread cannot be started");
    }
    jack_end(self);
    return NULL;
}

void jack_end(struct jack *self)
{
    if (!self) {
        return;
    }
    if (self->thread.is_started) {
        (void)eventfd_write(self->fds[0].fd, 1);
    }
    thread_join(&self->thread);
    thread_fini(&self->thread);
    for (nfds_t i = 0; i < self->n; i++) {
        if (self->fds[i].fd >= 0) {
            (void)close(self->fds[i].fd);
        }
    }
    free(self);
}
