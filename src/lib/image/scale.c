#include <assert.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "lib/image/internal.h"
#include "lib/image/span.h"

/* Adds up the rows that one row of the target covers, byte by byte. Returns their weight. */
static unsigned add_rows(const struct samples *samples, const struct span *down,
                         uint32_t *restrict sums)
{
    size_t len = (size_t)samples->width_px * (size_t)samples->step;
    unsigned all = 0;
    memset(sums, 0, len * sizeof *sums);
    for (int y = 0; y < down->n; y++) {
        const uint8_t *restrict from = samples->bytes + (size_t)(down->first + y) * len;
        unsigned share = span_share(down, y);
        all += share;
        for (size_t i = 0; i < len; i++) {
            sums[i] += (uint16_t)(share * from[i]); /* It fits, and is faster in vectors. */
        }
    }
    return all;
}

/* Returns the shares of all these spans, one after another. Those of each span make 1. */
static double *list_shares(const struct span *spans, int n)
{
    size_t len = 0;
    for (int i = 0; i < n; i++) {
        len += (size_t)spans[i].n;
    }
    double *shares = xalloc(len * sizeof *shares), *next = shares;
    for (const struct span *span = spans; span < spans + n; span++) {
        double all = 0;
        for (int i = 0; i < span->n; i++) {
            all += span_share(span, i);
        }
        for (int i = 0; i < span->n; i++) {
            *next++ = span_share(span, i) / all;
        }
    }
    return shares;
}

/* Makes one dot from n dots of `sums`. It always takes four channels, so that the compiler can use
 * vectors. A half is rounded up, whatever the last digit of a share is. */
static uint32_t mean_of(const uint32_t *sums, int step, const double *shares, int n, double factor)
{
    constexpr double HALF = 0.5 + 1e-10;
    double sum[4] = {};
    for (int x = 0; x < n; x++, sums += step) {
        for (int c = 0; c < 4; c++) {
            sum[c] += (int32_t)sums[c] * shares[x];
        }
    }
    uint32_t dot = 0;
    for (int c = 0; c < 4; c++) {
        dot |= (uint32_t)(int32_t)(sum[c] * factor + HALF) << (8 * c);
    }
    return dot;
}

static void copy_dots(const struct samples *samples, uint32_t *dots)
{
    size_t n = (size_t)samples->width_px * (size_t)samples->height_px, step = (size_t)samples->step;
    const uint8_t *from = samples->bytes;
    for (size_t i = 0; i < n; i++, from += step) {
        dots[i] = 0xFF000000 | (uint32_t)from[2] << 16 | (uint32_t)from[1] << 8 | from[0];
    }
}

void samples_scale(const struct samples *samples, int width_px, int height_px, struct picture *out)
{
    *out = (struct picture){width_px, height_px, NULL};
    out->dots = xalloc((size_t)width_px * (size_t)height_px * sizeof *out->dots);
    if (width_px == samples->width_px && height_px == samples->height_px && !samples->has_alpha) {
        copy_dots(samples, out->dots);
        return;
    }
    struct span *across = xalloc((size_t)width_px * sizeof *across);
    for (int x = 0; x < width_px; x++) {
        across[x] = span_make(x, width_px, samples->width_px);
    }
    double *shares = list_shares(across, width_px);
    int step = samples->step;
    uint32_t opaque = samples->has_alpha ? 0 : 0xFF000000;
    /* With three channels, mean_of reads one sum beyond the last dot. */
    uint32_t *sums = xalloc(((size_t)samples->width_px * (size_t)step + 1) * sizeof *sums);
    for (int y = 0; y < height_px; y++) {
        struct span down = span_make(y, height_px, samples->height_px);
        double factor = 1.0 / add_rows(samples, &down, sums);
        uint32_t *row = out->dots + (size_t)y * (size_t)width_px;
        const double *share = shares;
        for (int x = 0; x < width_px; share += across[x++].n) {
            row[x] = opaque | mean_of(sums + (ptrdiff_t)across[x].first * step, step, share,
                                      across[x].n, factor);
        }
    }
    free(shares);
    free(sums);
    free(across);
}

static void keep(struct samples *samples, int64_t left, int64_t top, int64_t w, int64_t h)
{
    int64_t step = samples->step;
    for (int64_t y = 0; y < h; y++) {
        memmove(samples->bytes + y * w * step,
                samples->bytes + ((top + y) * samples->width_px + left) * step, (size_t)(w * step));
    }
    samples->width_px = (int)w;
    samples->height_px = (int)h;
}

void samples_crop(struct samples *samples, int width_px, int height_px)
{
    int64_t w = samples->width_px, h = samples->height_px;
    if (w * height_px > h * width_px) {
        w = (h * width_px + height_px - 1) / height_px;
    } else {
        h = (w * height_px + width_px - 1) / width_px;
    }
    keep(samples, (samples->width_px - w) / 2, (samples->height_px - h) / 2, w, h);
}

/* The edges are rounded outwards, so that at least one dot stays. */
void samples_keep_part(struct samples *samples, struct picture_part part)
{
    constexpr int64_t WHOLE = PICTURE_PART_WHOLE;
    assert(part.w > 0 && part.h > 0 && part.x + part.w <= WHOLE && part.y + part.h <= WHOLE);
    int64_t w = samples->width_px, h = samples->height_px;
    int64_t left = w * part.x / WHOLE, right = (w * (part.x + part.w) + WHOLE - 1) / WHOLE;
    int64_t top = h * part.y / WHOLE, foot = (h * (part.y + part.h) + WHOLE - 1) / WHOLE;
    keep(samples, left, top, right - left, foot - top);
}

int picture_fit_side(int width_px, int height_px, int side_px, uint64_t kept)
{
    int64_t longer = width_px > height_px ? width_px : height_px;
    int64_t shorter = width_px > height_px ? height_px : width_px;
    int64_t side = longer < side_px ? longer : side_px;
    while (side > 1 && (uint64_t)(side * (shorter * side / longer)) > kept) {
        side--;
    }
    return (int)side;
}

void picture_scale(const struct picture *picture, int width_px, int height_px, struct picture *out)
{
    /* Little-endian, as everywhere this runs: a dot's bytes are blue, green, red and the rest. */
    struct samples samples = {.bytes = (uint8_t *)picture->dots,
                              .width_px = picture->width_px,
                              .height_px = picture->height_px,
                              .step = 4};
    samples_scale(&samples, width_px, height_px, out);
}
