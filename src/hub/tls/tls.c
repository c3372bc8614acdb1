#include "hub/tls/tls.h"

#include <assert.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/file.h"
#include "base/str.h"
#include "core/crypto/keys.h"
#include "hub/tls/tls_pem.h"

#define LOG_MODULE "tls"
#include "base/log.h"

/* The file: a line that names it, its number, and the key as PEM. */
#define FIRST_LINE "yizhan hub tls 1\nn "

static const char counter[] = "tls_n"; /* in the store: the number of the newest key */

/* ---- GnuTLS ---- */

/* Valid for as long as a certificate can be, though nobody judges it by a clock. */
static bool fill_certificate(gnutls_x509_crt_t certificate, gnutls_x509_privkey_t key)
{
    static const char name[] = "yizhan-hub";
    static const unsigned char serial[] = {1};
    static const time_t end = 253402300799; /* of the year 9999 */
    return gnutls_x509_crt_set_version(certificate, 3) == GNUTLS_E_SUCCESS &&
           gnutls_x509_crt_set_serial(certificate, serial, sizeof serial) == GNUTLS_E_SUCCESS &&
           gnutls_x509_crt_set_activation_time(certificate, 0) == GNUTLS_E_SUCCESS &&
           gnutls_x509_crt_set_expiration_time(certificate, end) == GNUTLS_E_SUCCESS &&
           gnutls_x509_crt_set_dn_by_oid(certificate, GNUTLS_OID_X520_COMMON_NAME, 0, name,
                                         sizeof name - 1) == GNUTLS_E_SUCCESS &&
           gnutls_x509_crt_set_key(certificate, key) == GNUTLS_E_SUCCESS &&
           gnutls_x509_crt_sign2(certificate, certificate, key, GNUTLS_DIG_SHA256, 0) ==
               GNUTLS_E_SUCCESS;
}

/* Certificate and fingerprint for the key in out->pem.key; false: it is no key. */
static bool make_certificate(struct hub_tls *out)
{
    gnutls_x509_privkey_t key = tls_pem_read_key(out->pem.key);
    gnutls_x509_crt_t certificate = NULL;
    gnutls_datum_t pem = {NULL, 0};
    size_t len = sizeof out->word.spki;
    bool is_good =
        key != NULL && gnutls_x509_crt_init(&certificate) == GNUTLS_E_SUCCESS &&
        fill_certificate(certificate, key) &&
        gnutls_x509_crt_get_key_id(certificate, GNUTLS_KEYID_USE_SHA256, out->word.spki, &len) ==
            GNUTLS_E_SUCCESS &&
        gnutls_x509_crt_export2(certificate, GNUTLS_X509_FMT_PEM, &pem) == GNUTLS_E_SUCCESS;
    if (is_good) {
        assert(len == sizeof out->word.spki);
        out->pem.certificate = tls_pem_take(&pem);
    }
    gnutls_x509_crt_deinit(certificate);
    gnutls_x509_privkey_deinit(key);
    return is_good;
}

/* Either side gets nothing of a record before all of it is there. One of the usual 16 KiB takes a
 * slow line longer than anybody waits for a sign of life (service/sync/client.c, http.h). */
static void use_small_records(void *ctx, void *session)
{
    (void)ctx;
    enum { RECORD_MAX = 2048 };
    if (gnutls_record_set_max_size(session, RECORD_MAX) != GNUTLS_E_SUCCESS) {
        LOG_WARN("cannot reduce the TLS record size; kiosks on a slow network may time out");
    }
}

/* ---- the file ---- */

static bool parse(const char *text, struct hub_tls *out)
{
    char number[24];
    const char *from = text + strlen(FIRST_LINE);
    if (!str_starts(text, FIRST_LINE)) {
        return false;
    }
    size_t len = strcspn(from, "\n");
    if (from[len] != '\n' || len >= sizeof number) {
        return false;
    }
    memcpy(number, from, len);
    number[len] = '\0';
    if (!str_to_int(number, 1, INT64_MAX, &out->word.n)) {
        return false;
    }
    const char *pem = from + len + 1;
    out->pem.key = xalloc(strlen(pem) + 1);
    memcpy(out->pem.key, pem, strlen(pem) + 1);
    return make_certificate(out);
}

/* The number rises with the clock, too, so that it does where database and file are both gone. */
static enum status make_file(const char *path, int64_t before, const struct env *env,
                             struct hub_tls *out)
{
    char text[KEY_FILE_MAX];
    instant now = env->wall(env->ctx);
    out->word.n = now > before ? now : before + 1;
    out->pem.key = tls_pem_make_key();
    if (out->pem.key == NULL || !make_certificate(out)) {
        return ERR_LIMIT;
    }
    int len =
        snprintf(text, sizeof text, FIRST_LINE "%lld\n%s", (long long)out->word.n, out->pem.key);
    assert(len > 0 && (size_t)len < sizeof text);
    enum status status = file_replace(path, text, (size_t)len, 0600);
    keys_wipe(text, sizeof text);
    return status;
}

static int64_t newest(struct store *store)
{
    char text[META_VALUE_MAX];
    int64_t n = 0;
    if (!store_meta_get(store, counter, text, sizeof text) || !str_to_int(text, 1, INT64_MAX, &n)) {
        return 0;
    }
    return n;
}

static enum status take_file(const char *path, int64_t before, const struct env *env,
                             struct hub_tls *out, char *why, size_t why_size)
{
    char text[KEY_FILE_MAX];
    enum status status = key_file_read(path, text);
    if (status == OK && !parse(text, out)) {
        status = ERR_PARSE;
    }
    keys_wipe(text, sizeof text);
    if (status == OK && out->word.n < before) {
        LOG_WARN("%s holds an outdated TLS key that kiosks no longer accept; creating a new key",
                 path);
        hub_tls_close(out);
        status = ERR_NOT_FOUND;
    }
    switch (status) {
    case OK:
        break;
    case ERR_NOT_FOUND:
        status = make_file(path, before, env, out);
        if (status != OK) {
            snprintf(why, why_size, "the TLS key %s cannot be made: %s", path, status_text(status));
        }
        break;
    case ERR_AUTH:
        snprintf(why, why_size,
                 "the TLS key %s can be read by other users; delete it, and the hub will create "
                 "a new one",
                 path);
        break;
    case ERR_PARSE:
        snprintf(why, why_size,
                 "%s is not a hub's TLS key; delete it, and the hub will create a new one", path);
        break;
    default:
        snprintf(why, why_size, "the TLS key %s cannot be read: %s", path, status_text(status));
    }
    return status;
}

enum status hub_tls_open(const char *hub_key_path, struct store *store, const struct env *env,
                         struct hub_tls *out, char *why, size_t why_size)
{
    char path[PATH_MAX], text[24];
    struct hub_tls tls = {.word = {.n = 0}};
    int64_t before = newest(store);
    snprintf(path, sizeof path, "%s.tls", hub_key_path);
    enum status status = take_file(path, before, env, &tls, why, why_size);
    if (status == OK && tls.word.n != before) {
        snprintf(text, sizeof text, "%lld", (long long)tls.word.n);
        status = store_meta_set(store, counter, text);
        if (status != OK) {
            snprintf(why, why_size, "the database cannot be written: %s", status_text(status));
        }
    }
    if (status != OK) {
        hub_tls_close(&tls);
        return status;
    }
    tls.pem.begin = use_small_records;
    *out = tls;
    return OK;
}

void hub_tls_close(struct hub_tls *tls)
{
    if (tls->pem.key != NULL) {
        keys_wipe(tls->pem.key, strlen(tls->pem.key));
    }
    free(tls->pem.key);
    free(tls->pem.certificate);
    *tls = (struct hub_tls){.word = {.n = 0}};
}
