/* A test fixture: a hub with the test station and one kiosk, and an API client that calls the hub's
 * API directly, without HTTP. */
#ifndef TESTS_SERVICE_API_SCENE_H
#define TESTS_SERVICE_API_SCENE_H

#include <jansson.h>

#include "service/api/api.h"
#include "support/check.h"
#include "support/world.h"

#define ALL_RIGHTS "read personal file move sessions figures"
/* In the JSON bodies of these tests, a single quote stands for a double quote. */
#define A_LAMP                                                                                     \
    "{'station':'demo','kind':'street-light','answers':{'what':'out',"                             \
    "'place':{'road':'river-road','landmark':'swap'}},"                                            \
    "'contact':{'name':'周','salutation':'女士','phone':'13800001234'}}"

struct scene {
    struct world world;
    struct arena arena;
    struct key_cache *figures;
    /* If `idempotency_key` is NULL, each call gets a new one. */
    const char *authorization, *idempotency_key;
    /* An optional hook that runs after an API call has read its data and before it makes its
     * change. */
    void (*meanwhile)(struct scene *scene);
    int calls;
    int status; /* The HTTP status of the last call. */
    const char *text;
    json_t *json;
};

/* Starts the scene. Its API client is called 城运, and has all rights at the station "demo". */
void scene_begin(struct scene *scene);
void scene_end(struct scene *scene);
/* Creates an API key, which the following API calls use. Returns the key's id. */
const char *scene_add_key(struct scene *scene, const char *name, const char *stations,
                          const char *rights);

/* These functions make an API call and return its HTTP status. `target` is a path with a query that
 * is not URL-encoded. */
int scene_call(struct scene *scene, const char *method, const char *target, const char *body,
               size_t body_len);
[[gnu::format(printf, 2, 3)]] int scene_get(struct scene *scene, const char *format, ...);
int scene_post(struct scene *scene, const char *target, const char *body);
int scene_move(struct scene *scene, const char *ticket, const char *body);
/* Files a request that must be accepted, and returns its number without dashes. */
const char *scene_file(struct scene *scene, const char *body);
/* Files a request of this kind at the kiosk, and returns its number. */
const char *scene_file_at_kiosk(struct scene *scene, const char *kind);
/* Like scene_file_at_kiosk, but with the resident's answers about which outside systems may read
 * the request. */
const char *scene_file_answered(struct scene *scene, const char *kind,
                                const struct consent_answers *readers);

/* Returns whether the last API response names this ticket. */
bool scene_lists(const struct scene *scene, const char *ticket);
/* Returns the value at a path such as "request.history.0.by" in the last API response. A string is
 * returned as it is, anything else as JSON, and a missing value as "-". */
const char *scene_find(struct scene *scene, const char *path);

#define EXPECT(scene, path, expected) CHECK_STR(scene_find(scene, path), expected)
/* Makes `call`, and checks that it is refused with this error code. */
#define EXPECT_ERROR(scene, call, code) ((void)(call), EXPECT(scene, "error.code", code))

#endif
