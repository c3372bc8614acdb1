#include "features/updates/update_file.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"

constexpr int TAR_BLOCK = 512;
constexpr int REPOSITORY_AT = 2 * TAR_BLOCK;

void update_file_compute_id(const struct env *env, const void *bytes, size_t len,
                            char out[UPDATE_ID_SIZE])
{
    unsigned char hash[HASH_SIZE];
    env->hash(env->ctx, bytes, len, hash);
    hex_encode(hash, UPDATE_ID_BYTES, out);
}

enum status update_file_describe(const struct env *env, const char *bytes, size_t len,
                                 struct update *out)
{
    static const char first_member[] = "about.json";
    unsigned char expected[HASH_SIZE], hash[HASH_SIZE];
    if (len < REPOSITORY_AT || memcmp(bytes, first_member, sizeof first_member) != 0) {
        return ERR_PARSE;
    }
    *out = (struct update){.size = (int64_t)len};
    json_auto_t *about =
        json_loadb(bytes + TAR_BLOCK, strnlen(bytes + TAR_BLOCK, TAR_BLOCK), 0, nullptr);
    bool is_described = vitals_copy_word(out->platform, row_text(about, "platform")) &&
                        vitals_copy_word(out->version, row_text(about, "version")) &&
                        hex_decode(row_text(about, "hash"), expected, sizeof expected);
    if (!is_described) {
        return ERR_PARSE;
    }
    env->hash(env->ctx, bytes + REPOSITORY_AT, len - REPOSITORY_AT, hash);
    update_file_compute_id(env, bytes, len, out->id);
    return memcmp(hash, expected, sizeof hash) == 0 ? OK : ERR_CONFLICT;
}
