#include "features/residents/enter.h"

#include <stdlib.h>

#include <jansson.h>

#include "core/staff/envelope.h"
#include "core/store/internal.h"
#include "features/residents/people.h"

static int append(const char *bytes, size_t len, void *buf)
{
    buf_append(buf, bytes, len);
    return 0;
}

enum status people_enter(struct store *store, const char *member, enum op_kind kind, json_t *body,
                         json_t *personal, struct op_id *id, struct verdict *out)
{
    struct apply_context context = {
        .arrived_at = store->env->wall(store->env->ctx), .by_staff = true, .member = member};
    struct buf text = {0}, plain = {0};
    struct envelope envelope;
    unsigned char *box = NULL;
    enum status status = OK;
    if (member != NULL) {
        json_object_set_new(body, "by", json_string(member));
    }
    json_dump_callback(body, append, &text, JSON_COMPACT);
    if (personal != NULL) {
        json_dump_callback(personal, append, &plain, JSON_COMPACT);
        status = envelope_seal(store, store->env, NULL, &plain, "", &box, &envelope);
        envelope.erase_days = PEOPLE_ERASE_DAYS;
    }
    if (status == OK) {
        status = store_submit(store, kind, text.data, personal != NULL ? &envelope : NULL, &context,
                              id, out);
    }
    free(box);
    buf_wipe(&plain);
    buf_fini(&text);
    json_decref(personal);
    json_decref(body);
    return status;
}
