/* The keys with which other systems use the hub's API (service/api/api.h). Only the hub's operator
 * makes and revokes them, and no kiosk receives them. The hub keeps a key's hash, never the key.
 *
 *   api_key_add     id name rights hash [stations reader]   Both lists have a space between their
 * words. api_key_revoke  id
 *
 * Keys with the same name belong to one system, so a system can get a new key and keep its
 * requests. In ops a system is an office outside, under the name `actor`. No staff account can have
 * that id, and every kiosk and page shows it as it is.
 *
 * Residents agree to a `reader` (features/consent/outsiders.h). A new key takes that id over only
 * from a key of its system that is still in force. So a name that is used again later inherits no
 * consent. The keys of earlier releases have an id that is made from their name. */
#ifndef FEATURES_API_KEYS_API_KEY_H
#define FEATURES_API_KEYS_API_KEY_H

#include "base/arena.h"
#include "core/store/store.h"

#define API_RIGHT_LIST(X)                                                                          \
    X(READ, "read")         /* requests, without their personal part */                            \
    X(PERSONAL, "personal") /* the personal part too */                                            \
    X(FILE, "file")                                                                                \
    X(MOVE, "move")                                                                                \
    X(SESSIONS, "sessions")                                                                        \
    X(FIGURES, "figures")

#define API_RIGHT_ENUM(name, word) API_RIGHT_##name,
enum api_right { API_RIGHT_LIST(API_RIGHT_ENUM) API_RIGHT_COUNT };
#undef API_RIGHT_ENUM

#define API_KEY_PREFIX "yzk_"

enum {
    API_KEY_ID_SIZE = 9,
    /* An API key is the prefix, its id, an underscore, and 256 random bits in hexadecimal. */
    API_KEY_TEXT_SIZE = sizeof API_KEY_PREFIX + API_KEY_ID_SIZE + 64,
    /* With the suffix " (API)", a key's name fits wherever a staff member's name does. */
    API_KEY_NAME_SIZE = 41,
    API_KEY_STATIONS_SIZE = 1024,
    API_KEY_RIGHTS_SIZE = 64,
};

struct api_key {
    char id[API_KEY_ID_SIZE];
    char name[API_KEY_NAME_SIZE];
    char actor[CONTENT_ID_SIZE]; /* the name under which the system acts: "NAME (API)" */
    char reader[CONTENT_ID_SIZE];
    char stations[API_KEY_STATIONS_SIZE]; /* "" means all stations, including future ones */
    char rights[API_KEY_RIGHTS_SIZE];
    instant added_at, revoked_at; /* revoked_at is 0 while the key is valid */
};

const char *api_right_word(enum api_right right);
/* Returns the enum api_right that the word names, or -1. */
int api_right_parse(const char *word);
bool api_key_has_right(const struct api_key *key, enum api_right right);
bool api_key_has_station(const struct api_key *key, const char *station);

/* Finds a key by its id, also a revoked one. */
bool api_key_find(struct store *store, const char *id, struct api_key *out);
/* Finds the key that a system has presented, also a revoked one. `text` is any text. */
bool api_key_find_presented(struct store *store, const char *text, struct api_key *out);
/* Lists all keys by name and age, in the arena. */
size_t api_key_list(struct store *store, struct arena *arena, struct api_key **out);
/* Lists, in the arena, the `actor` name of each external system whose API key lets it handle this
 * station's requests. Returns their number. */
size_t api_key_list_handlers(struct store *store, const char *station, struct arena *arena,
                             const char ***out);
/* Returns whether any API key has both this `reader` id, which residents' consents name, and this
 * `actor` name, under which its system acts. */
bool api_key_is_reader_of(struct store *store, const char *reader, const char *actor);
/* Counts the open requests that have been passed to the key's system. */
int64_t api_key_count_open(struct store *store, const struct api_key *key);

/* Creates an API key with the name, stations and rights of `key`, and fills in the rest. The caller
 * shows the secret `text` once and wipes it. Returns ERR_CONFLICT if the op was refused. */
enum status api_key_add(struct store *store, struct api_key *key,
                        char text[API_KEY_TEXT_SIZE]) MUST_CHECK;
/* Revokes an API key. Returns ERR_CONFLICT if no valid key has this id. */
enum status api_key_revoke(struct store *store, const char *id) MUST_CHECK;

#endif
