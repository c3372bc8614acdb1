#include "kiosk/precompute/recording.h"

#include "core/store/ops/parts.h"
#include "lib/speech/wave.h"

#define LOG_MODULE "speak"
#include "base/log.h"

enum { WHY_SIZE = 300 };

static bool read_stored(const struct recording_places *places, const char *hash, struct buf *out)
{
    struct store *store = NULL;
    char why[WHY_SIZE] = "";
    int64_t size = 0;
    if (store_open(&places->store, &store, why, sizeof why) != OK) {
        LOG_WARN("cannot read the recordings, so speech synthesis is used instead: %s", why);
        return false;
    }
    bool is_here = picture_get(store, hash, 0, WAVE_PACKED_MAX, out, &size);
    store_close(store);
    return is_here;
}

/* Where content says which sound it means, a file of the same name may be that of yesterday. */
static bool read_file(const struct recording_places *places, const struct recording *recording,
                      struct arena *arena, struct buf *out)
{
    const char *path = arena_printf(arena, "%s/sounds/%s", places->content, recording->file);
    if (recording->hash[0] != '\0' && !wave_file_has_hash(path, recording->hash)) {
        return false;
    }
    enum status status = wave_pack_file(path, out, &(struct wave_found){0});
    if (status != OK) {
        LOG_WARN("%s cannot be played (%s), so speech synthesis is used instead; load the "
                 "content again with its recordings",
                 path, status_text(status));
    }
    return status == OK;
}

const int16_t *recording_read(const struct recording_places *places,
                              const struct recording *recording, struct arena *arena, size_t *n)
{
    struct buf packed = {0};
    struct wave wave;
    const int16_t *samples = NULL;
    bool is_here = (recording->hash[0] != '\0' && read_stored(places, recording->hash, &packed)) ||
                   read_file(places, recording, arena, &packed);
    if (is_here && wave_read(packed.data, packed.len, &wave) == OK) {
        samples = wave_samples(&wave, arena, n);
    }
    buf_fini(&packed);
    return samples;
}
