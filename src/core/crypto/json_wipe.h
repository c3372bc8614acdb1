/* Makes the JSON library Jansson wipe the memory that it frees, because decrypted names and phone
 * numbers pass through that memory. */
#ifndef CORE_CRYPTO_JSON_WIPE_H
#define CORE_CRYPTO_JSON_WIPE_H

/* From now on Jansson wipes every block that it frees. Call it first in main, before any thread
 * starts. Blocks still come from malloc, so the result of json_dumps goes to free as before. */
void json_wipe_install(void);

#endif
