#include "display.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/shm.h>

#include <X11/Xlib.h>
#include <X11/Xutil.h>
#include <X11/extensions/XShm.h>
#include <X11/extensions/XTest.h>

constexpr int COLUMNS = 8;
constexpr int COLOURS_LEAST = 6;
constexpr int DEPTH = 24;
constexpr int RGB = 0xffffff;
constexpr int ROOT_COLOUR = 0xff00ff; /* a colour that no measured program shows */

struct display {
    Display *x;
    int width, height;
    struct area region;
    XShmSegmentInfo segment; /* the shared memory into which both images are read */
    XImage *column_image, *region_image;
    uint32_t columns[]; /* the pixels of the columns, as they were last read */
};

static bool share_memory(struct display *display)
{
    XShmSegmentInfo *segment = &display->segment;
    size_t size = (size_t)display->width * (size_t)display->height * sizeof(uint32_t);
    segment->shmid = shmget(IPC_PRIVATE, size, IPC_CREAT | 0600);
    segment->shmaddr = shmat(segment->shmid, nullptr, 0);
    bool is_shared = (intptr_t)segment->shmaddr != -1 && XShmAttach(display->x, segment);
    XSync(display->x, False);
    shmctl(segment->shmid, IPC_RMID, nullptr);
    return is_shared;
}

static XImage *make_image(struct display *display, int width, int height)
{
    return XShmCreateImage(display->x, DefaultVisual(display->x, 0), DEPTH, ZPixmap,
                           display->segment.shmaddr, &display->segment, (unsigned)width,
                           (unsigned)height);
}

struct display *display_open(int number, int width, int height, struct area region)
{
    char name[16];
    int unused;
    struct display *display =
        calloc(1, sizeof *display + COLUMNS * (size_t)height * sizeof display->columns[0]);
    if (display == nullptr) {
        return nullptr;
    }
    snprintf(name, sizeof name, ":%d", number);
    display->x = XOpenDisplay(name);
    display->width = width;
    display->height = height;
    display->region = region;
    if (display->x == nullptr ||
        !XTestQueryExtension(display->x, &unused, &unused, &unused, &unused) ||
        !XShmQueryExtension(display->x) || !share_memory(display) ||
        (display->column_image = make_image(display, 1, height)) == nullptr ||
        (display->region_image = make_image(display, region.width, region.height)) == nullptr) {
        display_close(display);
        return nullptr;
    }
    XSetWindowBackground(display->x, DefaultRootWindow(display->x), ROOT_COLOUR);
    XClearWindow(display->x, DefaultRootWindow(display->x));
    display_move(display, width - 3, height - 3);
    return display;
}

void display_close(struct display *display)
{
    XFree(display->column_image);
    XFree(display->region_image);
    if (display->x != nullptr) {
        XCloseDisplay(display->x);
    }
    (void)shmdt(display->segment.shmaddr);
    free(display);
}

void display_move(struct display *display, int x, int y)
{
    XTestFakeMotionEvent(display->x, 0, x, y, CurrentTime);
    XSync(display->x, False);
}

void display_set_button(struct display *display, bool is_down)
{
    XTestFakeButtonEvent(display->x, Button1, is_down, CurrentTime);
    XFlush(display->x);
}

/* Reads the screen's pixels at (x, y) into `image` and returns them. No error check is needed,
 * because Xlib ends the program if the X server refuses. */
static const uint32_t *read_pixels(struct display *display, XImage *image, int x, int y)
{
    XShmGetImage(display->x, DefaultRootWindow(display->x), image, x, y, AllPlanes);
    return (const void *)image->data;
}

static uint64_t hash_pixels(const uint32_t *pixels, size_t n)
{
    uint64_t hash = 1;
    for (size_t i = 0; i < n; i++) {
        hash = (hash ^ ((pixels[i] & RGB) + 0x9e3779b97f4a7c15U)) * 0xff51afd7ed558ccdU;
        hash ^= hash >> 29;
    }
    return hash;
}

uint64_t display_hash_region(struct display *display)
{
    struct area region = display->region;
    return hash_pixels(read_pixels(display, display->region_image, region.x, region.y),
                       (size_t)region.width * (size_t)region.height);
}

uint64_t display_hash_columns(struct display *display)
{
    size_t height = (size_t)display->height;
    for (int i = 0; i < COLUMNS; i++) {
        int x = (2 * i + 1) * display->width / (2 * COLUMNS);
        memcpy(display->columns + (size_t)i * height,
               read_pixels(display, display->column_image, x, 0), height * sizeof(uint32_t));
    }
    return hash_pixels(display->columns, COLUMNS * height);
}

bool display_has_content(const struct display *display)
{
    uint32_t colours[COLOURS_LEAST];
    int colours_n = 0, covered = 0, all = COLUMNS * display->height;
    for (int i = 0; i < all; i++) {
        uint32_t colour = display->columns[i] & RGB;
        bool is_new = colour != ROOT_COLOUR && colours_n < COLOURS_LEAST;
        covered += colour != ROOT_COLOUR;
        for (int k = 0; is_new && k < colours_n; k++) {
            is_new = colours[k] != colour;
        }
        if (is_new) {
            colours[colours_n++] = colour;
        }
    }
    return covered > all / 5 && colours_n == COLOURS_LEAST;
}
