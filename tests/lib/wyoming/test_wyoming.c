/* The Wyoming client against a server that sends prepared bytes. */
#include "support/check.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/scope.h"
#include "lib/wyoming/wyoming.h"

constexpr int PATIENCE_MS = 60000;

struct canned_server {
    int fd;
    struct wyoming_address address;
    const char *answer; /* The bytes that the server answers with. If NULL, it never answers. */
};

/* These addresses are only parsed. Nothing connects to them. */
static void test_only_this_machine_can_be_named(void)
{
    static const char *const good[] = {"unix:///run/a/socket", "tcp://127.0.0.1:10300",
                                       "tcp://localhost:1", "tcp://[::1]:65535"};
    static const char *const bad[] = {"",
                                      "unix://",
                                      "/run/a",
                                      "tcp://192.0.2.1:10300",
                                      "tcp://0.0.0.0:1",
                                      "tcp://[::]:1",
                                      "tcp://127.0.0.1",
                                      "tcp://127.0.0.1:0",
                                      "tcp://127.0.0.1:65536",
                                      "tcp://127.0.0.1.example:1",
                                      "tcp://127.0.0.1:1@example:1",
                                      "http://127.0.0.1:1"};
    struct wyoming_address address;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        CHECK(wyoming_parse_uri(good[i], &address));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        CHECK(!wyoming_parse_uri(bad[i], &address));
    }
    char too_long[256];
    (void)snprintf(too_long, sizeof too_long, "unix:///%0200d", 0);
    CHECK(!wyoming_parse_uri(too_long, &address));
}

static void *serve(void *ctx)
{
    const struct canned_server *server = ctx;
    char ignored[4096];
    int fd = accept(server->fd, nullptr, nullptr);
    if (server->answer != nullptr) {
        (void)send(fd, server->answer, strlen(server->answer), MSG_NOSIGNAL);
        (void)shutdown(fd, SHUT_WR);
    }
    while (read(fd, ignored, sizeof ignored) > 0) {
    }
    (void)close(fd);
    return nullptr;
}

/* Makes the server reply with `answer`, requests a transcription, and returns the status. The
 * transcript must equal `text`. If `text` is NULL, the client only probes whether the server
 * works. */
static enum status ask(struct canned_server *server, const char *answer, const char *text)
{
    static const int16_t samples[100];
    struct wyoming_call call = {.address = &server->address,
                                .limit_ms = answer != nullptr ? PATIENCE_MS : 100};
    SCOPED_BUF heard = {};
    pthread_t thread;
    server->answer = answer;
    CHECK_INT(pthread_create(&thread, nullptr, serve, server), 0);
    enum status status = text != nullptr ? wyoming_transcribe(&call, "zh", samples, 100, &heard)
                                         : wyoming_check(&call);
    CHECK_INT(pthread_join(thread, nullptr), 0);
    CHECK_STR(heard.data != nullptr ? heard.data : "", text != nullptr ? text : "");
    return status;
}

static void test_answers(struct canned_server *server)
{
    static const struct {
        const char *answer, *text;
        enum status status;
    } cases[] = {
        {"{\"type\":\"transcript\",\"data\":{\"text\":\"理发\"}}\n", "理发", OK},
        {"{\"type\":\"x\",\"payload_length\":2}\n\n\n"
         "{\"type\":\"transcript\",\"data\":{\"text\":\"a\"},\"data_length\":12}\n{\"text\":\"b\"}",
         "b", OK},
        {"{\"type\":\"transcript\",\"data\":{\"text\":7}}\n", "", ERR_PARSE},
        {"{\"type\":\"transcript\",\"data\":{\"text\":\"\xff\"}}\n", "", ERR_PARSE},
        {"{\"type\":\"transcript\",\"data_length\":-1}\n", "", ERR_PARSE},
        {"{\"type\":\"transcript\",\"payload_length\":99999999999}\n", "", ERR_PARSE},
        {"{\"type\":\"transcript\",\"data_length\":2}\n[]", "", ERR_PARSE},
        {"HTTP/1.1 400 Bad Request\r\n", "", ERR_PARSE},
        {"{\"type\":\"transcript\",\"data_length\":12}\n{\"te", "", ERR_IO},
        {"{\"type\":\"error\"}\n", "", ERR_IO},
        {"", "", ERR_IO},
        {nullptr, "", ERR_BUSY},
        {"{\"type\":\"info\",\"data\":{\"asr\":[{}]}}\n", nullptr, OK},
        {"{\"type\":\"info\",\"data\":{\"asr\":[],\"tts\":[{}]}}\n", nullptr, ERR_NOT_FOUND},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        CHECK_INT(ask(server, cases[i].answer, cases[i].text), cases[i].status);
    }
    static char endless[300 * 1024];
    memset(endless, 'a', sizeof endless - 1);
    CHECK_INT(ask(server, endless, ""), ERR_PARSE);
}

static void *serve_twice(void *ctx)
{
    (void)serve(ctx);
    return serve(ctx);
}

/* A long recording is sent in two pieces. SenseVoice ends each piece's text with an emoji, which is
 * removed later. */
static void check_two_pieces(struct canned_server *server, const char *language, const char *text)
{
    constexpr int SAMPLES = 31 * WYOMING_RATE_HZ;
    static int16_t samples[SAMPLES];
    struct wyoming_call call = {.address = &server->address, .limit_ms = PATIENCE_MS};
    SCOPED_BUF heard = {};
    pthread_t thread;
    server->answer = "{\"type\":\"transcript\",\"data\":{\"text\":\"help😡\"}}\n";
    CHECK_INT(pthread_create(&thread, nullptr, serve_twice, server), 0);
    CHECK_INT(wyoming_transcribe(&call, language, samples, SAMPLES, &heard), OK);
    CHECK_INT(pthread_join(thread, nullptr), 0);
    CHECK_STR(heard.data != nullptr ? heard.data : "", text);
}

int main(void)
{
    test_only_this_machine_can_be_named();
    char folder[] = "/tmp/yizhan-wyoming-XXXXXX", uri[64];
    struct canned_server server = {.fd = socket(AF_UNIX, SOCK_STREAM, 0)};
    CHECK(mkdtemp(folder) != nullptr);
    (void)snprintf(uri, sizeof uri, "unix://%s/socket", folder);
    CHECK(wyoming_parse_uri(uri, &server.address));
    CHECK_INT(
        wyoming_check(&(struct wyoming_call){.address = &server.address, .limit_ms = PATIENCE_MS}),
        ERR_IO);
    CHECK_INT(bind(server.fd, (struct sockaddr *)&server.address.socket, server.address.len), 0);
    CHECK_INT(listen(server.fd, 1), 0);
    test_answers(&server);
    check_two_pieces(&server, "en", "help😡 help😡");
    check_two_pieces(&server, "zh", "help😡help😡");
    CHECK(close(server.fd) == 0 && unlink(uri + strlen("unix://")) == 0 && rmdir(folder) == 0);
    return check_done();
}
