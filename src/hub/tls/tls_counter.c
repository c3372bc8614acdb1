#include "hub/tls/tls_counter.h"

#include <limits.h>
#include <netinet/in.h>
#include <pthread.h>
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

/* The file: a line that names it, the address it is for, and the key as PEM. */
#define FIRST_LINE "yizhan hub counter 1\nfor "

enum {
    SHOWN_S = 120 * DAY_S,     /* how long a browser's certificate counts */
    SHOWN_LEFT_S = 30 * DAY_S, /* with less left there is a new one */
    SLOW_CLOCK_S = 30 * DAY_S, /* by how much a PC's clock may be behind */
    SERIAL_SIZE = 16,
    CERTIFICATE_MAX = 16 * 1024,
};

/* An authority is valid from 2000 to the end of 2199, whatever the clock says when it is made. */
static const instant AUTHORITY_FROM = 946684800, AUTHORITY_UNTIL = 7258118399;

/* One certificate that browsers were shown. Connections that began with it keep it. */
struct shown {
    struct http_tls pem;
    gnutls_certificate_credentials_t credentials;
    instant until;
    struct shown *before;
};

struct tls_counter {
    const struct env *env;
    char url[HTTP_URL_SIZE]; /* without a port */
    unsigned char host[16];
    unsigned host_len; /* of IPv4 or IPv6 */
    char *key;         /* the authority's */
    char *authority;   /* its certificate */
    char *authority_path;
    pthread_mutex_t mutex; /* protects the newest of what follows */
    struct shown *shown;
};

static bool is_ok(int result)
{
    return result == GNUTLS_E_SUCCESS;
}

/* ---- certificates ---- */

static void read_host(const struct http_address *address, struct tls_counter *tls)
{
    struct sockaddr_in ipv4;
    struct sockaddr_in6 ipv6;
    if (address->socket.ss_family == AF_INET) {
        memcpy(&ipv4, &address->socket, sizeof ipv4);
        tls->host_len = sizeof ipv4.sin_addr;
        memcpy(tls->host, &ipv4.sin_addr, tls->host_len);
    } else {
        memcpy(&ipv6, &address->socket, sizeof ipv6);
        tls->host_len = sizeof ipv6.sin6_addr;
        memcpy(tls->host, &ipv6.sin6_addr, tls->host_len);
    }
}

/* What both have. */
static bool begin_certificate(const struct tls_counter *tls, gnutls_x509_crt_t certificate,
                              gnutls_x509_privkey_t key, const char *name_oid, const char *name,
                              instant from, instant until)
{
    unsigned char serial[SERIAL_SIZE];
    tls->env->random(tls->env->ctx, serial, sizeof serial);
    serial[0] = (unsigned char)((serial[0] & 0x7f) | 1); /* a positive number */
    return is_ok(gnutls_x509_crt_set_version(certificate, 3)) &&
           is_ok(gnutls_x509_crt_set_serial(certificate, serial, sizeof serial)) &&
           is_ok(gnutls_x509_crt_set_activation_time(certificate, from)) &&
           is_ok(gnutls_x509_crt_set_expiration_time(certificate, until)) &&
           is_ok(gnutls_x509_crt_set_dn_by_oid(certificate, name_oid, 0, name,
                                               (unsigned)strlen(name))) &&
           is_ok(gnutls_x509_crt_set_key(certificate, key)) &&
           is_ok(gnutls_x509_crt_set_key_purpose_oid(certificate, GNUTLS_KP_TLS_WWW_SERVER, 0));
}

static bool export(gnutls_x509_crt_t certificate, char **out)
{
    gnutls_datum_t pem = {NULL, 0};
    if (!is_ok(gnutls_x509_crt_export2(certificate, GNUTLS_X509_FMT_PEM, &pem))) {
        return false;
    }
    *out = tls_pem_take(&pem);
    return true;
}

/* This address alone, no name, and none of the other sort of addresses. */
static bool limit(const struct tls_counter *tls, gnutls_x509_crt_t certificate)
{
    unsigned char own[2 * sizeof tls->host], others[2 * sizeof tls->host] = {0};
    unsigned others_len = tls->host_len == 4 ? 16 : 4;
    memcpy(own, tls->host, tls->host_len);
    memset(own + tls->host_len, 0xff, tls->host_len);
    const gnutls_datum_t permitted = {own, 2 * tls->host_len};
    const gnutls_datum_t excluded = {others, 2 * others_len};
    const gnutls_datum_t all_names = {(unsigned char *)"", 0};
    gnutls_x509_name_constraints_t limits = NULL;
    bool is_good =
        is_ok(gnutls_x509_name_constraints_init(&limits)) &&
        is_ok(
            gnutls_x509_name_constraints_add_permitted(limits, GNUTLS_SAN_IPADDRESS, &permitted)) &&
        is_ok(gnutls_x509_name_constraints_add_excluded(limits, GNUTLS_SAN_IPADDRESS, &excluded)) &&
        is_ok(gnutls_x509_name_constraints_add_excluded(limits, GNUTLS_SAN_DNSNAME, &all_names)) &&
        is_ok(gnutls_x509_crt_set_name_constraints(certificate, limits, 1));
    gnutls_x509_name_constraints_deinit(limits);
    return is_good;
}

static bool make_authority(struct tls_counter *tls)
{
    char name[HTTP_URL_SIZE + 32];
    unsigned char id[32];
    size_t id_len = sizeof id;
    gnutls_x509_privkey_t key = tls_pem_read_key(tls->key);
    gnutls_x509_crt_t certificate = NULL;
    snprintf(name, sizeof name, "Yizhan counter %s", tls->url);
    bool is_good =
        key != NULL && is_ok(gnutls_x509_crt_init(&certificate)) &&
        begin_certificate(tls, certificate, key, GNUTLS_OID_X520_COMMON_NAME, name, AUTHORITY_FROM,
                          AUTHORITY_UNTIL) &&
        is_ok(gnutls_x509_crt_set_basic_constraints(certificate, 1, 0)) &&
        is_ok(gnutls_x509_crt_set_key_usage(certificate, GNUTLS_KEY_KEY_CERT_SIGN)) &&
        is_ok(gnutls_x509_crt_get_key_id(certificate, GNUTLS_KEYID_USE_SHA256, id, &id_len)) &&
        is_ok(gnutls_x509_crt_set_subject_key_id(certificate, id, id_len)) &&
        limit(tls, certificate) &&
        is_ok(gnutls_x509_crt_sign2(certificate, certificate, key, GNUTLS_DIG_SHA256, 0)) &&
        export(certificate, &tls->authority);
    gnutls_x509_crt_deinit(certificate);
    gnutls_x509_privkey_deinit(key);
    return is_good;
}

static bool read_certificate(const char *pem, gnutls_x509_crt_t *out)
{
    const gnutls_datum_t text = {(unsigned char *)pem, (unsigned)strlen(pem)};
    return is_ok(gnutls_x509_crt_init(out)) &&
           is_ok(gnutls_x509_crt_import(*out, &text, GNUTLS_X509_FMT_PEM));
}

/* One for the browser, by the authority. It has no common name, because GnuTLS would take that for
 * a host name, which the authority may not vouch for. */
static bool fill_shown(struct tls_counter *tls, gnutls_x509_crt_t authority,
                       gnutls_x509_privkey_t signer, gnutls_x509_privkey_t key, struct shown *out)
{
    unsigned char id[32];
    size_t id_len = sizeof id;
    instant now = tls->env->wall(tls->env->ctx);
    gnutls_x509_crt_t certificate = NULL;
    out->until = now + SHOWN_S;
    bool is_good =
        is_ok(gnutls_x509_crt_init(&certificate)) &&
        begin_certificate(tls, certificate, key, GNUTLS_OID_X520_ORGANIZATION_NAME,
                          "Yizhan counter", now > SLOW_CLOCK_S ? now - SLOW_CLOCK_S : 0,
                          out->until) &&
        is_ok(gnutls_x509_crt_set_basic_constraints(certificate, 0, -1)) &&
        is_ok(gnutls_x509_crt_set_key_usage(certificate, GNUTLS_KEY_DIGITAL_SIGNATURE)) &&
        is_ok(gnutls_x509_crt_set_subject_alt_name(certificate, GNUTLS_SAN_IPADDRESS, tls->host,
                                                   tls->host_len, GNUTLS_FSAN_SET)) &&
        is_ok(gnutls_x509_crt_get_subject_key_id(authority, id, &id_len, NULL)) &&
        is_ok(gnutls_x509_crt_set_authority_key_id(certificate, id, id_len)) &&
        is_ok(gnutls_x509_crt_sign2(certificate, authority, signer, GNUTLS_DIG_SHA256, 0)) &&
        export(certificate, &out->pem.certificate);
    gnutls_x509_crt_deinit(certificate);
    return is_good;
}

static bool load(struct shown *shown)
{
    const struct http_tls *pem = &shown->pem;
    const gnutls_datum_t key = {(unsigned char *)pem->key, (unsigned)strlen(pem->key)};
    const gnutls_datum_t certificate = {(unsigned char *)pem->certificate,
                                        (unsigned)strlen(pem->certificate)};
    return is_ok(gnutls_certificate_allocate_credentials(&shown->credentials)) &&
           is_ok(gnutls_certificate_set_x509_key_mem(shown->credentials, &certificate, &key,
                                                     GNUTLS_X509_FMT_PEM));
}

static void forget(struct shown *shown)
{
    if (shown->pem.key != NULL) {
        keys_wipe(shown->pem.key, strlen(shown->pem.key));
    }
    free(shown->pem.key);
    free(shown->pem.certificate);
    if (shown->credentials != NULL) {
        gnutls_certificate_free_credentials(shown->credentials);
    }
    free(shown);
}

static bool renew(struct tls_counter *tls)
{
    struct shown *shown = xalloc(sizeof *shown);
    gnutls_x509_crt_t authority = NULL;
    gnutls_x509_privkey_t signer = tls_pem_read_key(tls->key), key = NULL;
    shown->pem.key = tls_pem_make_key();
    if (shown->pem.key != NULL) {
        key = tls_pem_read_key(shown->pem.key);
    }
    bool is_good = signer != NULL && key != NULL && read_certificate(tls->authority, &authority) &&
                   fill_shown(tls, authority, signer, key, shown) && load(shown);
    gnutls_x509_crt_deinit(authority);
    gnutls_x509_privkey_deinit(signer);
    gnutls_x509_privkey_deinit(key);
    if (!is_good) {
        forget(shown);
        return false;
    }
    shown->before = tls->shown;
    tls->shown = shown;
    return true;
}

static enum status take_authority(struct tls_counter *tls);

/* Before each handshake, on the listener's thread. */
static void begin(void *ctx, void *session)
{
    struct tls_counter *tls = ctx;
    instant now = tls->env->wall(tls->env->ctx);
    pthread_mutex_lock(&tls->mutex);
    instant left = tls->shown->until - now;
    if (left > SHOWN_S && take_authority(tls) != OK) { /* the clock was set back */
        LOG_WARN("cannot check the dates of the certificate %s", tls->authority_path);
    }
    if ((left < SHOWN_LEFT_S || left > SHOWN_S) && !renew(tls)) {
        LOG_WARN("cannot renew the certificate of the staff web page");
    }
    gnutls_certificate_credentials_t credentials = tls->shown->credentials;
    pthread_mutex_unlock(&tls->mutex);
    if (!is_ok(gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, credentials))) {
        LOG_WARN("cannot apply the current certificate of the staff web page; a browser gets an "
                 "older one");
    }
}

/* ---- files ---- */

/* Copies a file to PATH-HOST, or from there. It is no failure if there is nothing to copy. */
static enum status copy_for(const char *path, const char *url, bool is_back, unsigned mode)
{
    struct arena arena = {0};
    char *text = NULL;
    size_t len = 0;
    const char *host = str_starts(url, "https://") ? url + strlen("https://") : "unknown";
    const char *kept = arena_printf(&arena, "%s-%.*s", path, (int)strcspn(host, "/\n"), host);
    enum status status = file_read(&arena, is_back ? kept : path, CERTIFICATE_MAX, &text, &len);
    if (status == OK) {
        status = file_replace(is_back ? path : kept, text, len, mode);
    } else if (status == ERR_NOT_FOUND) {
        status = OK;
    }
    arena_wipe(&arena);
    arena_fini(&arena);
    return status;
}

/* Keeps the authority of the former address, which PCs may have installed, and brings back the one
 * that this address had, if there is one. The key comes last, because it names the address. */
static enum status change_address(const char *path, const char *former,
                                  const struct tls_counter *tls)
{
    enum status status = copy_for(path, former, false, 0600);
    status = status == OK ? copy_for(tls->authority_path, former, false, 0644) : status;
    status = status == OK ? copy_for(tls->authority_path, tls->url, true, 0644) : status;
    return status == OK ? copy_for(path, tls->url, true, 0600) : status;
}

/* Takes the key if the file is for this address. Otherwise `former` gets the file's address. */
static enum status read_key(const char *path, struct tls_counter *tls, char former[HTTP_URL_SIZE])
{
    char text[KEY_FILE_MAX];
    enum status status = key_file_read(path, text);
    size_t url_len = strlen(tls->url);
    if (status == OK && !str_starts(text, FIRST_LINE)) {
        status = ERR_PARSE;
    }
    if (status == OK) {
        const char *url = text + strlen(FIRST_LINE);
        if (strncmp(url, tls->url, url_len) != 0 || url[url_len] != '\n') {
            snprintf(former, HTTP_URL_SIZE, "%.*s", (int)strcspn(url, "\n"), url);
            status = ERR_NOT_FOUND;
        } else {
            tls->key = xstrdup(url + url_len + 1);
        }
    }
    keys_wipe(text, sizeof text);
    return status;
}

static enum status make_key(const char *path, struct tls_counter *tls)
{
    char text[KEY_FILE_MAX];
    tls->key = tls_pem_make_key();
    if (tls->key == NULL) {
        return ERR_LIMIT;
    }
    int len = snprintf(text, sizeof text, FIRST_LINE "%s\n%s", tls->url, tls->key);
    enum status status =
        (size_t)len < sizeof text ? file_replace(path, text, (size_t)len, 0600) : ERR_LIMIT;
    keys_wipe(text, sizeof text);
    return status;
}

static enum status take_key(const char *path, struct tls_counter *tls)
{
    char former[HTTP_URL_SIZE] = "";
    enum status status = read_key(path, tls, former);
    if (former[0] != '\0') {
        LOG_WARN("the staff web page has moved from %s to %s, and the certificate of the former "
                 "address is kept; yizhanctl counter names the one that PCs need now",
                 former, tls->url);
        status = change_address(path, former, tls);
        status = status == OK ? read_key(path, tls, former) : status;
    }
    return status == ERR_NOT_FOUND ? make_key(path, tls) : status;
}

/* Earlier releases dated an authority by the clock, which may have been wrong. */
static bool has_good_dates(gnutls_x509_crt_t certificate, instant now)
{
    instant from = gnutls_x509_crt_get_activation_time(certificate);
    instant until = gnutls_x509_crt_get_expiration_time(certificate);
    return from == AUTHORITY_FROM || (from <= now && until > now + SHOWN_S);
}

/* Whether it is this key's, and is valid now and for long enough. */
static bool is_ours(const struct tls_counter *tls, const char *pem)
{
    unsigned char id[32], own[32];
    size_t id_len = sizeof id, own_len = sizeof own;
    gnutls_x509_crt_t certificate = NULL;
    gnutls_x509_privkey_t key = tls_pem_read_key(tls->key);
    instant now = tls->env->wall(tls->env->ctx);
    bool is_good =
        key != NULL && read_certificate(pem, &certificate) &&
        is_ok(gnutls_x509_crt_get_key_id(certificate, GNUTLS_KEYID_USE_SHA256, id, &id_len)) &&
        is_ok(gnutls_x509_privkey_get_key_id(key, GNUTLS_KEYID_USE_SHA256, own, &own_len)) &&
        id_len == own_len && memcmp(id, own, id_len) == 0 && has_good_dates(certificate, now);
    gnutls_x509_crt_deinit(certificate);
    gnutls_x509_privkey_deinit(key);
    return is_good;
}

/* The certificate stays as it is once it was given to a PC. One with wrong dates is made again with
 * the same key and name, so that what the hub shows still fits the copies that PCs have. */
static enum status take_authority(struct tls_counter *tls)
{
    const char *path = tls->authority_path;
    char *before = tls->authority;
    struct arena arena = {0};
    char *text = NULL;
    size_t len = 0;
    enum status status = file_read(&arena, path, CERTIFICATE_MAX, &text, &len);
    if (status == OK && is_ours(tls, text)) {
        tls->authority = xstrdup(text);
    } else if (make_authority(tls)) {
        status = file_replace(path, tls->authority, strlen(tls->authority), 0644);
    } else {
        status = ERR_LIMIT;
    }
    if (tls->authority != before) {
        free(before);
    }
    arena_fini(&arena);
    return status;
}

enum status tls_counter_open(const char *hub_key_path, const char *authority_path,
                             const struct http_address *address, const struct env *env,
                             struct tls_counter **out, char *why, size_t why_size)
{
    char path[PATH_MAX];
    struct tls_counter *tls = xalloc(sizeof *tls);
    tls->env = env;
    tls->authority_path = xstrdup(authority_path);
    pthread_mutex_init(&tls->mutex, NULL);
    http_address_url(address, true, tls->url, sizeof tls->url);
    *strrchr(tls->url, ':') = '\0';
    read_host(address, tls);
    snprintf(path, sizeof path, "%s.counter", hub_key_path);
    enum status status = take_key(path, tls);
    if (status != OK) {
        snprintf(why, why_size,
                 "the staff web page's key %s cannot be used: %s; delete it, and the hub will "
                 "create a new one",
                 path, status == ERR_AUTH ? "other users can read it" : status_text(status));
    } else {
        status = take_authority(tls);
        status = status == OK && !renew(tls) ? ERR_LIMIT : status;
        snprintf(why, why_size, "the certificate %s cannot be made: %s", authority_path,
                 status_text(status));
    }
    if (status != OK) {
        tls_counter_close(tls);
        return status;
    }
    why[0] = '\0';
    tls->shown->pem.begin = begin;
    tls->shown->pem.ctx = tls;
    tls->shown->pem.takes_older = true;
    *out = tls;
    return OK;
}

const struct http_tls *tls_counter_pem(const struct tls_counter *tls)
{
    return &tls->shown->pem;
}

void tls_counter_close(struct tls_counter *tls)
{
    if (tls == NULL) {
        return;
    }
    while (tls->shown != NULL) {
        struct shown *before = tls->shown->before;
        forget(tls->shown);
        tls->shown = before;
    }
    if (tls->key != NULL) {
        keys_wipe(tls->key, strlen(tls->key));
    }
    free(tls->key);
    free(tls->authority);
    free(tls->authority_path);
    pthread_mutex_destroy(&tls->mutex);
    free(tls);
}
