/* An event is a line of JSON with its "type", followed by "data_length" bytes of JSON and
 * "payload_length" bytes of samples. The line itself may also hold "data". */
#include "lib/wyoming/wyoming.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"

static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "samples are sent as they are in memory");

constexpr int ANSWERS_MAX_BYTES = 256 * 1024;
constexpr int POLL_MS = 50;
constexpr int CHUNK_SAMPLES = WYOMING_RATE_HZ;
enum {
    PIECE_MOST_SAMPLES = 30 * WYOMING_RATE_HZ,
    PIECE_LEAST_SAMPLES = 20 * WYOMING_RATE_HZ,
    LAST_PIECE_LEAST_SAMPLES = 2 * WYOMING_RATE_HZ,
    PAUSE_SAMPLES = WYOMING_RATE_HZ / 5,
    TRANSCRIPT_BYTES = 16 * 1024,
};

/* One connection to the recogniser. After a failure, each further step on it does nothing. */
struct wyoming_connection {
    const struct wyoming_call *call;
    int fd;
    int64_t until_ms;
    enum status status;
    /* This buffer is never reallocated, so no copy of a transcript is left in freed memory. */
    struct buf received;
    size_t taken;
};

static int64_t read_clock_ms(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static struct wyoming_connection open_connection(const struct wyoming_call *call)
{
    const struct wyoming_address *address = call->address;
    struct wyoming_connection self = {
        .call = call,
        .fd = socket(address->socket.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0),
        .until_ms = read_clock_ms() + call->limit_ms};
    if (self.fd < 0 ||
        (connect(self.fd, (const struct sockaddr *)&address->socket, address->len) != 0 &&
         errno != EINPROGRESS)) {
        self.status = ERR_IO;
    } else {
        buf_reserve(&self.received, ANSWERS_MAX_BYTES);
    }
    return self;
}

static enum status close_connection(struct wyoming_connection *self)
{
    if (self->fd >= 0) {
        (void)close(self->fd);
    }
    buf_wipe(&self->received);
    return self->status;
}

static void fail(struct wyoming_connection *self, enum status status)
{
    self->status = self->status == OK ? status : self->status;
}

static bool wait_until_ready(struct wyoming_connection *self, short events)
{
    const struct wyoming_call *call = self->call;
    while (self->status == OK) {
        if (read_clock_ms() >= self->until_ms ||
            (call->is_wanted != nullptr && !call->is_wanted(call->ctx))) {
            fail(self, ERR_BUSY);
        } else if (poll(&(struct pollfd){.fd = self->fd, .events = events}, 1, POLL_MS) > 0) {
            return true;
        }
    }
    return false;
}

/* Returns how many bytes a send or recv with this result has moved. */
static size_t count_moved(struct wyoming_connection *self, ssize_t result)
{
    if (result == 0 || (result < 0 && errno != EAGAIN && errno != EINTR)) {
        fail(self, ERR_IO);
    }
    return result > 0 ? (size_t)result : 0;
}

/* ---- sending ---- */

static void send_bytes(struct wyoming_connection *self, const void *bytes, size_t len)
{
    for (size_t at = 0; at < len && wait_until_ready(self, POLLOUT);) {
        at += count_moved(self, send(self->fd, (const char *)bytes + at, len - at, MSG_NOSIGNAL));
    }
}

/* Sends an event's header, and takes ownership of `data`. The caller sends the payload. */
static void send_event(struct wyoming_connection *self, const char *type, json_t *data,
                       size_t payload_len)
{
    char line[256];
    json_auto_t *header = json_pack("{ss so sI}", "type", type, "data", data, "payload_length",
                                    (json_int_t)payload_len);
    size_t len = json_dumpb(header, line, sizeof line, JSON_COMPACT);
    if (len == 0 || len >= sizeof line) {
        fail(self, ERR_LIMIT);
        return;
    }
    line[len] = '\n';
    send_bytes(self, line, len + 1);
}

static json_t *describe_samples(void)
{
    return json_pack("{si si si}", "rate", WYOMING_RATE_HZ, "width", 2, "channels", 1);
}

/* ---- receiving ---- */

/* Returns the next `len` bytes, or NULL after a failure. */
static const char *take_bytes(struct wyoming_connection *self, size_t len)
{
    struct buf *in = &self->received;
    if (len > ANSWERS_MAX_BYTES - self->taken) {
        fail(self, ERR_PARSE);
    }
    while (in->len - self->taken < len && wait_until_ready(self, POLLIN)) {
        in->len +=
            count_moved(self, recv(self->fd, in->data + in->len, ANSWERS_MAX_BYTES - in->len, 0));
    }
    if (self->status != OK) {
        return nullptr;
    }
    self->taken += len;
    return in->data + self->taken - len;
}

static json_t *take_header(struct wyoming_connection *self)
{
    const char *first = take_bytes(self, 1), *last = first;
    while (last != nullptr && *last != '\n') {
        last = take_bytes(self, 1);
    }
    return last != nullptr ? json_loadb(first, (size_t)(last - first), 0, nullptr) : nullptr;
}

static size_t read_length(struct wyoming_connection *self, const json_t *header, const char *name)
{
    json_int_t len = json_integer_value(json_object_get(header, name));
    if (len < 0 || len > ANSWERS_MAX_BYTES) {
        fail(self, ERR_PARSE);
        return 0;
    }
    return (size_t)len;
}

static json_t *take_data(struct wyoming_connection *self, const json_t *header)
{
    size_t len = read_length(self, header, "data_length");
    const char *bytes = take_bytes(self, len);
    json_t *data = bytes != nullptr && len > 0 ? json_loadb(bytes, len, 0, nullptr) : json_object();
    if (!json_is_object(data)) {
        fail(self, ERR_PARSE);
    }
    (void)json_object_update_missing(data, json_object_get(header, "data"));
    (void)take_bytes(self, read_length(self, header, "payload_length"));
    return data;
}

/* Returns the data of the next event of this type, or NULL after a failure. It skips other events,
 * such as the parts of a streamed transcript. */
static json_t *await_event(struct wyoming_connection *self, const char *wanted)
{
    json_t *found = nullptr;
    while (found == nullptr && self->status == OK) {
        json_t *header = take_header(self), *data = take_data(self, header);
        const char *type = json_string_value(json_object_get(header, "type"));
        if (type == nullptr) {
            fail(self, ERR_PARSE);
        } else if (str_equal(type, "error")) {
            fail(self, ERR_IO);
        } else if (self->status == OK && str_equal(type, wanted)) {
            found = json_incref(data);
        }
        json_decref(data);
        json_decref(header);
    }
    return found;
}

/* ---- calls ---- */

enum status wyoming_check(const struct wyoming_call *call)
{
    struct wyoming_connection self = open_connection(call);
    send_event(&self, "describe", json_object(), 0);
    json_auto_t *info = await_event(&self, "info");
    if (json_array_size(json_object_get(info, "asr")) == 0) {
        fail(&self, ERR_NOT_FOUND);
    }
    return close_connection(&self);
}

/* Appends the transcript of one part of the recording. Parts are separated by a space, except after
 * a Chinese character. */
static void join_text(struct buf *out, const char *language, const char *text)
{
    unsigned char last = out->len > 0 ? (unsigned char)out->data[out->len - 1] : ' ';
    if (last > ' ' && (last < 0x80 || !str_equal(language, "zh")) && (unsigned char)text[0] > ' ') {
        buf_putc(out, ' ');
    }
    buf_puts(out, text);
}

static enum status transcribe_piece(const struct wyoming_call *call, const char *language,
                                    const int16_t *samples, size_t n, struct buf *out)
{
    struct wyoming_connection self = open_connection(call);
    send_event(&self, "transcribe", json_pack("{ss}", "language", language), 0);
    send_event(&self, "audio-start", describe_samples(), 0);
    for (size_t at = 0; at < n; at += CHUNK_SAMPLES) {
        size_t len = (n - at < CHUNK_SAMPLES ? n - at : CHUNK_SAMPLES) * sizeof *samples;
        send_event(&self, "audio-chunk", describe_samples(), len);
        send_bytes(&self, samples + at, len);
    }
    send_event(&self, "audio-stop", json_object(), 0);
    json_auto_t *transcript = await_event(&self, "transcript");
    const char *text = json_string_value(json_object_get(transcript, "text"));
    if (text != nullptr) {
        join_text(out, language, text);
    } else {
        fail(&self, ERR_PARSE);
    }
    return close_connection(&self);
}

/* Returns how many samples go into the next part that is sent to the server. The part ends in the
 * middle of a pause if possible. */
static size_t measure_piece(const int16_t *samples, size_t n)
{
    size_t best = n;
    int64_t least = INT64_MAX;
    for (size_t end = PIECE_LEAST_SAMPLES;
         n > PIECE_MOST_SAMPLES && end <= PIECE_MOST_SAMPLES && end + LAST_PIECE_LEAST_SAMPLES <= n;
         end += PAUSE_SAMPLES / 4) {
        int64_t movement = 0;
        for (size_t i = end - PAUSE_SAMPLES / 2; i < end + PAUSE_SAMPLES / 2; i++) {
            movement += abs(samples[i] - samples[i - 1]);
        }
        if (movement < least) {
            least = movement;
            best = end;
        }
    }
    return best;
}

enum status wyoming_transcribe(const struct wyoming_call *call, const char *language,
                               const int16_t *samples, size_t n, struct buf *out)
{
    int64_t until_ms = read_clock_ms() + call->limit_ms;
    struct wyoming_call rest = *call;
    SCOPED_SECRET_BUF text = {};
    enum status status = OK;
    /* Reserve the whole buffer now, because growing it would leave a copy of the transcript in
     * freed memory. */
    buf_reserve(&text, TRANSCRIPT_BYTES);
    for (size_t at = 0, len = 0; at < n && status == OK; at += len) {
        len = measure_piece(samples + at, n - at);
        rest.limit_ms = until_ms - read_clock_ms();
        status = transcribe_piece(&rest, language, samples + at, len, &text);
    }
    if (status == OK) {
        buf_append(out, text.data, text.len);
    }
    return status;
}
