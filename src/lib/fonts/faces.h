/* The faces that screen and slip are set in: the list fonts/faces, the files it names, and which
 * character is in which. A face is mapped and opened when something in it is first needed; the
 * fallback faces may never be. One line of the list is `regular|bold INDEX PATH`: the first face of
 * each weight is the main one, the others follow, in the order of the list, for what it lacks.
 *
 * What cannot be read is logged and left out. For a main face that is gone stands the other
 * weight's, or any there is; it is a failure when none can be used. One thread at a time per list.
 */
#ifndef LIB_FONTS_FACES_H
#define LIB_FONTS_FACES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/status.h"

enum face_weight { FACE_WEIGHT_REGULAR, FACE_WEIGHT_BOLD };

/* What looks into a font file: the screen has SDL2_ttf for it, a command something smaller. */
struct face_reader {
    void *ctx; /* of open */
    /* The font in a file that lies in memory until after close; NULL when it cannot be used. */
    void *(*open)(void *ctx, const void *bytes, size_t len, long index);
    bool (*has)(void *font, uint32_t point);
    void (*close)(void *font);
};

struct faces;

/* ERR_NOT_FOUND, ERR_IO, ERR_PARSE, ERR_LIMIT: logged with file and line. */
enum status faces_open(const char *path, const struct face_reader *reader,
                       struct faces **out) MUST_CHECK;
void faces_close(struct faces *faces);
/* For who opens fonts by their files: those of the list that can be read, in its order. Fails as
 * faces_open does. */
enum status faces_list(const char *path, void (*each)(void *ctx, const char *file, long index),
                       void *ctx) MUST_CHECK;

/* Lets go of the pages of the font files. The kernel maps them again when they are read. */
void faces_trim(struct faces *faces);

/* Faces are called by their place in the list, from 0. */
enum face_weight faces_weight(const struct faces *faces, size_t at);
/* The main face of a weight. */
size_t faces_main(const struct faces *faces, enum face_weight weight);
/* The first face of the weight that has the character, else the first of any weight, else the
 * weight's main face, whose box for missing characters will show. */
size_t faces_for(struct faces *faces, enum face_weight weight, uint32_t point);
/* True when some face has the character. */
bool faces_have(struct faces *faces, uint32_t point);

/* The font as the reader opened it; NULL, logged once, when its file is none. */
void *faces_at(struct faces *faces, size_t at);

#endif
