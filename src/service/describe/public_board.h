/* Describes the public board, and a notice together with its pictures. describe_notice leaves those
 * out, so that no slip, poster or other surface gets them by accident. */
#ifndef SERVICE_DESCRIBE_PUBLIC_BOARD_H
#define SERVICE_DESCRIBE_PUBLIC_BOARD_H

#include "service/describe/description.h"

/* Describes the list of notices on the public board. Each entry leads to FUNCTION_PUBLIC_BOARD, and
 * has its notice's id. */
struct description describe_public_board(const struct describer *by);
/* Returns the entry that leads to the public board. It has no label while the board is empty. */
struct description_line describe_public_board_entry(const struct describer *by);

/* Returns whether the reader may also see the pictures of a notice that the reader may read. */
bool describer_shows_pictures(const struct describer *by, const struct notice *notice);
/* Describes a notice's own page, including its time on the board. `stored_n` is how many of its
 * pictures are available here; the page mentions any that the reader does not get. The layout adds
 * the pictures themselves. */
struct description describe_notice_page(const struct describer *by, const struct notice *notice,
                                        size_t stored_n);
/* Returns the alternative text for the notice's picture at this position, counted from 0. */
const char *describe_notice_picture(const struct describer *by, const struct notice *notice,
                                    size_t position);

#endif
