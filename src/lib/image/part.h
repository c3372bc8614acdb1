/* A rectangle within a picture, whatever the picture's size. */
#ifndef LIB_IMAGE_PART_H
#define LIB_IMAGE_PART_H

#include <stdint.h>

constexpr int PICTURE_PART_WHOLE = 10000;

/* Coordinates are fractions of the picture, in which PICTURE_PART_WHOLE is a whole side. A zeroed
 * struct means the whole picture. */
struct picture_part {
    uint16_t x, y, w, h;
};

#endif
