/* What both of the hub's TLS (tls.h, tls_counter.h) do with keys and certificates as PEM. */
#ifndef HUB_TLS_TLS_PEM_H
#define HUB_TLS_TLS_PEM_H

#include <gnutls/gnutls.h>
#include <gnutls/x509.h>

/* A copy with a NUL, the caller's to free; the library's own is wiped. */
char *tls_pem_take(gnutls_datum_t *pem);
/* A new key for ECDSA on P-256; NULL: none could be made. */
char *tls_pem_make_key(void);
/* NULL: it is no key. End with gnutls_x509_privkey_deinit. */
gnutls_x509_privkey_t tls_pem_read_key(const char *pem);

#endif
