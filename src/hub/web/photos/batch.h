/* The photos of one posted staff form. They are re-encoded in a slow job, of which the hub runs one
 * at a time, and then stored in one transaction, each as a signed op. */
#ifndef HUB_WEB_PHOTOS_BATCH_H
#define HUB_WEB_PHOTOS_BATCH_H

#include "hub/web/forms/multipart.h"

/* Splits the posted multipart form into fields and photos. Returns false if it is empty or exceeds
 * its limits. The caller wipes out->fields. */
bool photo_batch_split(const struct turn *turn, size_t photos_max, struct multipart *out);

struct photo_order {
    enum op_kind kind;
    const char *body; /* the body of each photo's op, without its signature */
    int32_t erase_days;
    /* If set, the job has no op of its own: the first photo's op takes the job's op id and gives
     * the job's verdict, and the job's `change` step must be photo_batch_store. Otherwise the
     * photos are stored after the job's op, if that is accepted. */
    bool is_whole_job;
};

/* Adds the form's photos to the request's job, whose op id must already be set. */
enum counter_next photo_batch_begin(struct turn *turn, const struct multipart *form,
                                    struct photo_order order);
void photo_batch_store(struct counter_job *job, struct store *store);

#endif
