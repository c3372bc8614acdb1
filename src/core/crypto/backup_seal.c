#include "core/crypto/backup_seal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sodium.h>

#include "base/scope.h"
#include "base/str.h"

enum {
    CHUNK = 64 << 10,
    TAG = crypto_secretstream_xchacha20poly1305_ABYTES,
    TITLE_LEN = 24,
    NUMBER = 8,
    ID_BYTES = BACKUP_ID_SIZE / 2,
    KEYS_MAX = 256 << 10,
};

/* The first line of an encrypted backup file, for each kind of backup. The shell script
 * yizhan-backup compares this line to recognise a PostgreSQL dump, so the two must stay in step. */
static const char *const titles[BACKUP_KINDS] = {
    "yizhan sealed 1 sqlite3\n", "yizhan sealed 1 pg_dump\n", "yizhan sealed 1 journal\n"};

/* The header of an encrypted backup, as stored in the file, with big-endian numbers. The hub's
 * encrypted keys follow it, and then the data in encrypted chunks. The first chunk also
 * authenticates the header and the keys. The last chunk is shorter than CHUNK, and may be empty. */
struct stored_head {
    unsigned char title[TITLE_LEN], hub[KEY_SIZE], lock[ID_BYTES];
    unsigned char made_at[NUMBER], kept_until[NUMBER], keys_len[NUMBER], data_len[NUMBER];
    unsigned char stream[crypto_secretstream_xchacha20poly1305_HEADERBYTES];
};

struct seal_work {
    crypto_secretstream_xchacha20poly1305_state state;
    unsigned char key[crypto_secretstream_xchacha20poly1305_KEYBYTES];
    unsigned char plain[CHUNK], cipher[CHUNK + TAG];
    unsigned char front[sizeof(struct stored_head) + KEYS_MAX];
    size_t front_len;
};

static void put_number(unsigned char out[NUMBER], int64_t number)
{
    for (int i = 0; i < NUMBER; i++) {
        out[i] = (unsigned char)((uint64_t)number >> (8 * (NUMBER - 1 - i)));
    }
}

/* Reads an 8-byte big-endian number from a backup's header. The top two bytes are ignored, so that
 * adding up lengths from a damaged or forged file cannot overflow. */
static int64_t take_number(const unsigned char bytes[NUMBER])
{
    int64_t number = 0;
    for (int i = 2; i < NUMBER; i++) {
        number = number * 256 + bytes[i];
    }
    return number;
}

/* Reads exactly `len` bytes at offset `at`. Returns ERR_PARSE if the file ends too early. */
static enum status read_at(int fd, void *out, size_t len, int64_t at)
{
    ssize_t n = pread(fd, out, len, at);
    if (n < 0) {
        return ERR_IO;
    }
    return (size_t)n < len ? ERR_PARSE : OK;
}

/* Writes `len` bytes at offset `at`. A short write returns ERR_FULL, because it means that the disk
 * is full. */
static enum status write_at(int fd, const void *data, size_t len, int64_t at)
{
    ssize_t n = pwrite(fd, data, len, at);
    if (n == (ssize_t)len) {
        return OK;
    }
    return n >= 0 || errno == ENOSPC || errno == EDQUOT || errno == EFBIG ? ERR_FULL : ERR_IO;
}

static enum status read_stored(int fd, int64_t at, struct stored_head *stored,
                               struct backup_head *out)
{
    static const unsigned char no_lock[ID_BYTES];
    *stored = (struct stored_head){};
    *out = (struct backup_head){};
    enum status status = read_at(fd, stored, sizeof *stored, at);
    while (out->kind < BACKUP_KINDS && memcmp(stored->title, titles[out->kind], TITLE_LEN) != 0) {
        out->kind++;
    }
    if (status != ERR_IO && out->kind == BACKUP_KINDS) {
        return ERR_NOT_FOUND;
    }
    int64_t keys_len = take_number(stored->keys_len), data_len = take_number(stored->data_len);
    hex_encode(stored->hub, KEY_SIZE, out->hub);
    hex_encode(stored->stream, ID_BYTES, out->id);
    if (memcmp(stored->lock, no_lock, ID_BYTES) != 0) {
        hex_encode(stored->lock, ID_BYTES, out->lock);
    }
    out->made_at = take_number(stored->made_at);
    out->kept_until = take_number(stored->kept_until);
    out->size = (int64_t)sizeof *stored + keys_len + data_len + (data_len / CHUNK + 1) * TAG;
    return status == OK && keys_len > KEYS_MAX ? ERR_PARSE : status;
}

enum status backup_read_head(int fd, int64_t at, struct backup_head *out)
{
    struct stored_head stored;
    return read_stored(fd, at, &stored, out);
}

const char *backup_read_keys(int fd, struct arena *arena)
{
    struct stored_head stored;
    struct backup_head head;
    if (read_stored(fd, 0, &stored, &head) != OK) {
        return "";
    }
    size_t len = (size_t)take_number(stored.keys_len);
    char *text = arena_alloc(arena, len + 1);
    return read_at(fd, text, len, sizeof stored) == OK ? text : "";
}

/* Derives the key that encrypts a backup into `work->key`, from the hub's secret key and from
 * `backup_key` unless that is NULL. */
static void derive_key(struct seal_work *work, const struct hub_keys *hub,
                       const unsigned char *backup_key)
{
    unsigned char of_hub[sizeof work->key];
    SCOPED_WIPE(of_hub);
    (void)crypto_kdf_derive_from_key(of_hub, sizeof of_hub, 1, "yzbackup", hub->box_secret);
    if (backup_key == nullptr) {
        memcpy(work->key, of_hub, sizeof of_hub);
    } else {
        (void)crypto_generichash(work->key, sizeof work->key, of_hub, sizeof of_hub, backup_key,
                                 KEY_SIZE);
    }
}

static void end_work(struct seal_work *work)
{
    keys_wipe(work, sizeof *work);
    free(work);
}

static enum status push_all(struct seal_work *work, int from, int64_t data_len, int fd, int64_t at)
{
    enum status status = write_at(fd, work->front, work->front_len, at);
    at += (int64_t)work->front_len;
    for (int64_t done = 0; status == OK && done <= data_len; done += CHUNK, at += CHUNK + TAG) {
        size_t len = data_len - done < CHUNK ? (size_t)(data_len - done) : CHUNK;
        status = read_at(from, work->plain, len, done);
        (void)crypto_secretstream_xchacha20poly1305_push(
            &work->state, work->cipher, nullptr, work->plain, len, work->front,
            done == 0 ? work->front_len : 0,
            len < CHUNK ? crypto_secretstream_xchacha20poly1305_TAG_FINAL : 0);
        status = status == OK ? write_at(fd, work->cipher, len + TAG, at) : status;
    }
    return status;
}

static enum status read_back(const struct backup_sealer *sealer, int fd, int64_t at)
{
    struct backup_opener opener = {*sealer->hub, {*sealer->lock}};
    SCOPED_WIPE(opener);
    return backup_unseal(&opener, fd, at, -1);
}

enum status backup_seal(const struct backup_sealer *sealer, const char *plain, int fd, int64_t at,
                        struct backup_head *head)
{
    const struct recovery_lock *lock = sealer->lock;
    const char *sealed_keys = sealer->sealed_keys != nullptr ? sealer->sealed_keys : "";
    struct stored_head stored = {};
    struct stat info = {};
    size_t keys_len = strlen(sealed_keys);
    int from = keys_len <= KEYS_MAX ? open(plain, O_RDONLY | O_CLOEXEC) : -1;
    if (from < 0) {
        return ERR_IO;
    }
    struct seal_work *work = xalloc(sizeof *work);
    derive_key(work, sealer->hub, lock->is_whole && lock->keys_n > 0 ? lock->keys[0] : nullptr);
    enum status status = fstat(from, &info) == 0 ? OK : ERR_IO;
    memcpy(stored.title, titles[head->kind], TITLE_LEN);
    memcpy(stored.hub, sealer->hub->sign_public, KEY_SIZE);
    if (keys_len > 0) {
        recovery_name_lock(lock->public_key, head->lock);
        (void)hex_decode(head->lock, stored.lock, ID_BYTES);
    }
    put_number(stored.made_at, head->made_at);
    put_number(stored.kept_until, head->kept_until);
    put_number(stored.keys_len, (int64_t)keys_len);
    put_number(stored.data_len, info.st_size);
    (void)crypto_secretstream_xchacha20poly1305_init_push(&work->state, stored.stream, work->key);
    memcpy(work->front, &stored, sizeof stored);
    memcpy(work->front + sizeof stored, sealed_keys, keys_len);
    work->front_len = sizeof stored + keys_len;
    status = status == OK ? push_all(work, from, info.st_size, fd, at) : status;
    end_work(work);
    close(from);
    status = status == OK ? read_back(sealer, fd, at) : status;
    status = status == OK ? backup_read_head(fd, at, head) : status;
    return status == OK || status == ERR_FULL ? status : ERR_IO;
}

static enum status pull_all(struct seal_work *work, int64_t data_len, int fd, int64_t at, int to)
{
    enum status status = OK;
    for (int64_t done = 0; status == OK && done <= data_len; done += CHUNK, at += CHUNK + TAG) {
        size_t len = data_len - done < CHUNK ? (size_t)(data_len - done) : CHUNK;
        unsigned char tag = 0;
        status = read_at(fd, work->cipher, len + TAG, at);
        if (status == OK &&
            (crypto_secretstream_xchacha20poly1305_pull(&work->state, work->plain, nullptr, &tag,
                                                        work->cipher, len + TAG, work->front,
                                                        done == 0 ? work->front_len : 0) != 0 ||
             (tag == crypto_secretstream_xchacha20poly1305_TAG_FINAL) != (len < CHUNK))) {
            status = ERR_PARSE;
        }
        status = status == OK && to >= 0 ? write_at(to, work->plain, len, done) : status;
    }
    return status;
}

/* Decrypts the backup with the key in `work`. A wrong key fails at the first chunk, before anything
 * is written. */
static enum status pull_with_key(struct seal_work *work, const struct stored_head *stored, int fd,
                                 int64_t at, int to)
{
    (void)crypto_secretstream_xchacha20poly1305_init_pull(&work->state, stored->stream, work->key);
    return pull_all(work, take_number(stored->data_len), fd, at + (int64_t)work->front_len, to);
}

static enum status try_keys(struct seal_work *work, const struct backup_opener *opener,
                            const struct stored_head *stored, int fd, int64_t at, int to)
{
    for (int i = 0; i < BACKUP_OPENER_LOCKS; i++) {
        const struct recovery_lock *lock = &opener->locks[i];
        for (size_t k = 0; k < lock->keys_n; k++) {
            derive_key(work, &opener->hub, lock->keys[k]);
            enum status status = pull_with_key(work, stored, fd, at, to);
            if (status != ERR_PARSE) {
                return status;
            }
        }
    }
    derive_key(work, &opener->hub, nullptr);
    return pull_with_key(work, stored, fd, at, to);
}

enum status backup_unseal(const struct backup_opener *opener, int fd, int64_t at, int to)
{
    struct stored_head stored;
    struct backup_head head;
    enum status status = read_stored(fd, at, &stored, &head);
    if (status != OK) {
        return status == ERR_IO ? ERR_IO : ERR_PARSE;
    }
    if (memcmp(stored.hub, opener->hub.sign_public, KEY_SIZE) != 0) {
        return ERR_AUTH;
    }
    struct seal_work *work = xalloc(sizeof *work);
    work->front_len = sizeof stored + (size_t)take_number(stored.keys_len);
    status = read_at(fd, work->front, work->front_len, at);
    if (status == OK) {
        status = try_keys(work, opener, &stored, fd, at, to);
    }
    end_work(work);
    return status;
}
