/* uibench-floor rect|shm: the least that an X11 program can do when a button is released.
 *
 *   rect   fills one small rectangle: the floor of the measuring path itself
 *   shm    puts one of two frames that were drawn beforehand, through shared memory: the floor of
 *          any program that changes the whole screen */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/shm.h>

#include <X11/Xlib.h>
#include <X11/Xutil.h>
#include <X11/extensions/XShm.h>

constexpr int DEPTH = 24;
constexpr int STRIPE = 120;
constexpr int BACKGROUND = 0xf4f6f8;
constexpr int BLUE = 0x0b5cad;

struct window {
    Display *x;
    Window id;
    GC pen;
    unsigned width, height;
};

/* Returns the colour of pixel row `y` in the first or second frame. The frames are striped, because
 * the benchmark harness treats a screen of few colours as empty. */
static uint32_t colour_at(unsigned y, bool is_second)
{
    return y / STRIPE * 0x0f0b07 + (is_second ? 0x400000 : 0x20);
}

static XImage *draw_frame(const struct window *window, XShmSegmentInfo *segment, bool is_second)
{
    size_t size = (size_t)window->width * window->height * sizeof(uint32_t);
    segment->shmid = shmget(IPC_PRIVATE, size, IPC_CREAT | 0600);
    segment->shmaddr = shmat(segment->shmid, nullptr, 0);
    if ((intptr_t)segment->shmaddr == -1 || !XShmAttach(window->x, segment)) {
        fputs("uibench-floor: no memory can be shared with the X server\n", stderr);
        exit(EXIT_FAILURE);
    }
    XSync(window->x, False);
    shmctl(segment->shmid, IPC_RMID, nullptr);
    uint32_t *pixel = (void *)segment->shmaddr;
    for (unsigned y = 0; y < window->height; y++) {
        uint32_t colour = colour_at(y, is_second);
        for (unsigned x = 0; x < window->width; x++) {
            *pixel++ = colour;
        }
    }
    return XShmCreateImage(window->x, DefaultVisual(window->x, 0), DEPTH, ZPixmap, segment->shmaddr,
                           segment, window->width, window->height);
}

static void fill(const struct window *window, uint32_t colour, int x, int y, unsigned width,
                 unsigned height)
{
    XSetForeground(window->x, window->pen, colour);
    XFillRectangle(window->x, window->id, window->pen, x, y, width, height);
}

[[noreturn]] static void answer_events(const struct window *window, bool is_whole)
{
    XShmSegmentInfo segments[2] = {{0}};
    XImage *frames[2] = {nullptr, nullptr};
    bool is_second = false;
    for (int i = 0; is_whole && i < 2; i++) {
        frames[i] = draw_frame(window, &segments[i], i == 1);
    }
    for (;;) {
        XEvent event;
        XNextEvent(window->x, &event);
        bool is_release = event.type == ButtonRelease;
        if (!is_release && (event.type != Expose || event.xexpose.count > 0)) {
            continue;
        }
        is_second = is_second != is_release;
        if (is_whole) {
            XShmPutImage(window->x, window->id, window->pen, frames[is_second], 0, 0, 0, 0,
                         window->width, window->height, False);
        } else if (is_release) {
            fill(window, is_second ? BLUE : BACKGROUND, 40, 600, 300, 300);
        } else {
            for (unsigned y = 0; y < window->height; y += STRIPE) {
                fill(window, colour_at(y, false), 0, (int)y, window->width, STRIPE);
            }
        }
        XFlush(window->x);
    }
}

int main(int argc, char **argv)
{
    if (argc != 2 || (strcmp(argv[1], "rect") != 0 && strcmp(argv[1], "shm") != 0)) {
        fputs("Usage: uibench-floor rect|shm\n", stderr);
        return 2;
    }
    struct window window = {.x = XOpenDisplay(nullptr)};
    if (window.x == nullptr) {
        fputs("uibench-floor: the display cannot be opened\n", stderr);
        return EXIT_FAILURE;
    }
    window.width = (unsigned)DisplayWidth(window.x, 0);
    window.height = (unsigned)DisplayHeight(window.x, 0);
    window.id = XCreateSimpleWindow(window.x, DefaultRootWindow(window.x), 0, 0, window.width,
                                    window.height, 0, 0, BACKGROUND);
    window.pen = XCreateGC(window.x, window.id, 0, nullptr);
    XSelectInput(window.x, window.id, ButtonPressMask | ButtonReleaseMask | ExposureMask);
    XMapWindow(window.x, window.id);
    answer_events(&window, strcmp(argv[1], "shm") == 0);
}
