/* Making a picture smaller: which dots of the source one of the target covers along a side. */
#ifndef LIB_IMAGE_SPAN_H
#define LIB_IMAGE_SPAN_H

/* The first one, how many, and how much of the first and of the last, in 1/256. */
struct span {
    int first, n;
    unsigned head, tail;
};

/* Of the target's dot `at`, where a side of from_px becomes to_px long. */
struct span span_make(int at, int to_px, int from_px);
/* How much of its i-th dot is covered, in 1/256. */
unsigned span_share(const struct span *span, int i);

#endif
