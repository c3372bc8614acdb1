/* A hub with the tests' station and one kiosk, and a system that calls its API without HTTP. */
#ifndef TESTS_SERVICE_API_SCENE_H
#define TESTS_SERVICE_API_SCENE_H

#include <jansson.h>

#include "service/api/api.h"
#include "support/check.h"
#include "support/world.h"

#define ALL_RIGHTS "read personal file move sessions figures"
/* In bodies, ' stands for ". */
#define A_LAMP                                                                                     \
    "{'station':'demo','kind':'street-light','answers':{'what':'out',"                             \
    "'place':{'road':'river-road','landmark':'swap'}},"                                            \
    "'contact':{'name':'周','salutation':'女士','phone':'13800001234'}}"

struct scene {
    struct world world;
    struct arena arena;
    struct key_cache *figures;
    const char *authorization, *idempotency_key; /* NULL: each call gets a new idempotency key. */
    /* It is called between a call's read and its change, and may be NULL. */
    void (*meanwhile)(struct scene *scene);
    int calls;
    int status; /* of the last call */
    const char *text;
    json_t *json;
};

/* The system is called 城运, and has all rights at the station demo. */
void scene_begin(struct scene *scene);
void scene_end(struct scene *scene);
/* Makes a key, which the following calls use. Returns its id. */
const char *scene_add_key(struct scene *scene, const char *name, const char *stations,
                          const char *rights);

/* `target` is a path with a query that is not encoded. These return the status. */
int scene_call(struct scene *scene, const char *method, const char *target, const char *body,
               size_t body_len);
[[gnu::format(printf, 2, 3)]] int scene_get(struct scene *scene, const char *format, ...);
int scene_post(struct scene *scene, const char *target, const char *body);
int scene_move(struct scene *scene, const char *ticket, const char *body);
/* Files a request that must be accepted, and returns its number without dashes. */
const char *scene_file(struct scene *scene, const char *body);
/* Files a request of this kind at the kiosk, and returns its number. */
const char *scene_file_at_kiosk(struct scene *scene, const char *kind);
/* The same with the resident's answers about outside readers. */
const char *scene_file_answered(struct scene *scene, const char *kind,
                                const struct consent_answers *readers);

/* Whether the last answer names this request. */
bool scene_lists(const struct scene *scene, const char *ticket);
/* A value of the last answer by a path such as "request.history.0.by". A string comes as it is,
 * anything else as JSON, and a missing value as "-". */
const char *scene_find(struct scene *scene, const char *path);

#define EXPECT(scene, path, expected) CHECK_STR(scene_find(scene, path), expected)
/* `call` is made first, and must be refused with this code. */
#define EXPECT_ERROR(scene, call, code) ((void)(call), EXPECT(scene, "error.code", code))

#endif
