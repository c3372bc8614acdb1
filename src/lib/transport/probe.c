#include "lib/transport/probe.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define EXPIRY_FIELD "Expire date:"

constexpr int TIMEOUT_S = 15;
constexpr int POLL_MS = 1000;
constexpr int HTTP_SERVER_ERROR = 500;

static size_t take_body(char *data, size_t size, size_t count, void *ctx)
{
    struct probe_result *result = ctx;
    size_t used = strlen(result->body), room = sizeof result->body - 1 - used, len = size * count;
    memcpy(result->body + used, data, len < room ? len : room);
    return len;
}

/* libcurl writes "2027-01-17 02:00:00 GMT", but reads such a date only without its dashes. */
static instant read_expiry(const struct link_curl *curl, const char *text)
{
    char date[64] = "";
    for (size_t len = 0; *text != '\0' && len + 1 < sizeof date; text++) {
        if (*text != '-') {
            date[len++] = *text;
        }
    }
    instant ends = curl->getdate(date, nullptr);
    return ends > 0 ? ends : 0;
}

static instant find_expiry(const struct link_curl *curl, CURL *easy)
{
    struct curl_certinfo *chain = nullptr;
    if (curl->easy_getinfo(easy, CURLINFO_CERTINFO, &chain) != CURLE_OK || chain == nullptr ||
        chain->num_of_certs < 1) {
        return 0;
    }
    for (const struct curl_slist *field = chain->certinfo[0]; field != nullptr;
         field = field->next) {
        if (strncasecmp(field->data, EXPIRY_FIELD, strlen(EXPIRY_FIELD)) == 0) {
            return read_expiry(curl, field->data + strlen(EXPIRY_FIELD));
        }
    }
    return 0;
}

static CURLcode perform(const struct link_curl *curl, CURL *easy)
{
    int running = 0, left = 0;
    CURLM *multi = curl->multi_init();
    if (multi == nullptr) {
        return CURLE_FAILED_INIT;
    }
    CURLMcode state = curl->multi_add_handle(multi, easy);
    while (state == CURLM_OK && curl->multi_perform(multi, &running) == CURLM_OK && running > 0) {
        state = curl->multi_poll(multi, nullptr, 0, POLL_MS, nullptr);
    }
    const CURLMsg *message = curl->multi_info_read(multi, &left);
    CURLcode code = message != nullptr ? message->data.result : CURLE_FAILED_INIT;
    curl->multi_remove_handle(multi, easy);
    curl->multi_cleanup(multi);
    return code;
}

struct probe_result probe_run(const struct link_curl *curl, const struct probe *probe)
{
    struct probe_result result = {.outcome = PROBE_NO_ANSWER, .reason = "libcurl cannot be used"};
    long http_status = 0;
    CURL *easy = curl->easy_init != nullptr ? curl->easy_init() : nullptr;
    if (easy == nullptr) {
        return result;
    }
    curl->easy_setopt(easy, CURLOPT_URL, probe->url);
    curl->easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "http,https");
    curl->easy_setopt(easy, CURLOPT_NOPROXY, "*");
    curl->easy_setopt(easy, CURLOPT_TIMEOUT, (long)TIMEOUT_S);
    curl->easy_setopt(easy, CURLOPT_ERRORBUFFER, result.reason);
    curl->easy_setopt(easy, CURLOPT_WRITEFUNCTION, take_body);
    curl->easy_setopt(easy, CURLOPT_WRITEDATA, &result);
    curl->easy_setopt(easy, CURLOPT_CERTINFO, probe->checks_certificate ? 1L : 0L);
    curl->easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, probe->checks_certificate ? 1L : 0L);
    curl->easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, probe->checks_certificate ? 2L : 0L);
    if (probe->authority != nullptr || !probe->checks_certificate) {
        curl->easy_setopt(easy, CURLOPT_CAINFO, probe->authority);
        curl->easy_setopt(easy, CURLOPT_CAPATH, (const char *)nullptr);
    }
    CURLcode code = perform(curl, easy);
    curl->easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &http_status);
    result.http_status = http_status;
    if (code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CACERT_BADFILE) {
        result.outcome = PROBE_BAD_CERTIFICATE;
    } else if (code == CURLE_OK && http_status >= HTTP_SERVER_ERROR) {
        (void)snprintf(result.reason, sizeof result.reason, "HTTP %ld", http_status);
    } else if (code == CURLE_OK) {
        result.outcome = PROBE_ANSWERED;
        result.certificate_ends = find_expiry(curl, easy);
    }
    curl->easy_cleanup(easy);
    return result;
}
