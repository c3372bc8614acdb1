#include "hub/tls/tls_pem.h"

#include <string.h>

#include "base/arena.h"
#include "core/crypto/keys.h"

char *tls_pem_take(gnutls_datum_t *pem)
{
    char *copy = xalloc(pem->size + 1);
    memcpy(copy, pem->data, pem->size);
    keys_wipe(pem->data, pem->size);
    gnutls_free(pem->data);
    return copy;
}

char *tls_pem_make_key(void)
{
    gnutls_x509_privkey_t key = NULL;
    gnutls_datum_t pem = {NULL, 0};
    char *text = NULL;
    if (gnutls_x509_privkey_init(&key) != GNUTLS_E_SUCCESS) {
        return NULL;
    }
    if (gnutls_x509_privkey_generate(key, GNUTLS_PK_ECDSA,
                                     GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1),
                                     0) == GNUTLS_E_SUCCESS &&
        gnutls_x509_privkey_export2(key, GNUTLS_X509_FMT_PEM, &pem) == GNUTLS_E_SUCCESS) {
        text = tls_pem_take(&pem);
    }
    gnutls_x509_privkey_deinit(key);
    return text;
}

gnutls_x509_privkey_t tls_pem_read_key(const char *pem)
{
    gnutls_x509_privkey_t key = NULL;
    const gnutls_datum_t text = {(unsigned char *)pem, (unsigned)strlen(pem)};
    if (gnutls_x509_privkey_init(&key) != GNUTLS_E_SUCCESS) {
        return NULL;
    }
    if (gnutls_x509_privkey_import(key, &text, GNUTLS_X509_FMT_PEM) != GNUTLS_E_SUCCESS) {
        gnutls_x509_privkey_deinit(key);
        return NULL;
    }
    return key;
}
