/* A client for a speech recogniser that speaks Home Assistant's Wyoming protocol. The protocol has
 * neither encryption nor authentication, so an address can only name this machine. Each call makes
 * its own connection and blocks, so the UI thread must not make any. */
#ifndef LIB_WYOMING_WYOMING_H
#define LIB_WYOMING_WYOMING_H

#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>

#include "base/buf.h"
#include "base/status.h"

#define WYOMING_URI_EXPECTED                                                                       \
    "expected unix://PATH, tcp://127.0.0.1:PORT or tcp://[::1]:PORT, because speech must not "     \
    "leave this machine"

enum { WYOMING_RATE_HZ = 16000 };

struct wyoming_address {
    struct sockaddr_storage socket;
    socklen_t len;
};

/* Parses the recogniser's address, and returns false if it is invalid. "localhost" means 127.0.0.1,
 * and no name is ever looked up. */
bool wyoming_parse_uri(const char *uri, struct wyoming_address *out);

/* A call fails with ERR_IO if the server is absent, hangs up or reports an error, with ERR_PARSE if
 * it breaks the protocol, and with ERR_BUSY if the time is over or the answer is no longer wanted.
 */
struct wyoming_call {
    const struct wyoming_address *address;
    int64_t limit_ms;             /* the time limit for the whole call */
    bool (*is_wanted)(void *ctx); /* asked at least 20 times a second; may be NULL */
    void *ctx;
};

/* Checks that the server works. Returns ERR_NOT_FOUND if it answers but does not offer speech
 * recognition. */
enum status wyoming_check(const struct wyoming_call *call) MUST_CHECK;
/* Appends the transcript of these mono samples, which is valid UTF-8. `language` is such as "zh".
 * The server gets at most 30 s at once, which is all that SenseVoice takes, so a longer sound is
 * cut at its quietest moments. A failure appends nothing. */
enum status wyoming_transcribe(const struct wyoming_call *call, const char *language,
                               const int16_t *samples, size_t n, struct buf *out) MUST_CHECK;

#endif
