#include "hub/web/photos/batch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/envelope.h"
#include "hub/form/form.h"
#include "hub/web/photos/photos.h"
#include "lib/image/photo.h"
#include "service/staff_api/desk.h"

#define LOG_MODULE "photos"
#include "base/log.h"

static_assert(PHOTO_BYTES_MAX + SEAL_OVERHEAD <= ENVELOPE_BOX_MAX, "a photo fits an envelope");

constexpr int SEE_OTHER = 303;
constexpr int FIELDS_MAX = 64;
constexpr int WORDS_BYTES_MAX = 8 * 1024;

struct photo_batch {
    /* must be first, so that a pointer to it is also a pointer to this struct */
    struct job_addition addition;
    char page[DRAFT_LINK_SIZE];
    enum op_kind kind;
    int32_t erase_days;
    struct pending_photo {
        struct upload file; /* points into the request's body, which outlives the job */
        struct buf jpeg, body;
        struct op_id op;
    } photos[MULTIPART_FILES_MAX];
    size_t n;
};

/* ---- the steps of the job ---- */

/* Redirects back to the form at `page` after a photo was refused. Nothing is stored but the form's
 * draft, so the page still has the typed text. */
static void send_back(struct counter_job *job, const char *page, enum status why)
{
    job->uses_kept = false;
    job->later.status = SEE_OTHER;
    job->later.type = "text/plain; charset=utf-8";
    (void)snprintf(job->later.location, sizeof job->later.location, COUNTER_ROOT "%s%cphoto=%s",
                   page, strchr(page, '?') != nullptr ? '&' : '?',
                   why == ERR_LIMIT ? "large" : "broken");
}

static enum counter_next encode_photos(struct counter_job *job,
                                       [[maybe_unused]] struct store *reader)
{
    struct photo_batch *batch = (struct photo_batch *)job->addition;
    for (size_t i = 0; i < batch->n && job->later.status == 0; i++) {
        struct pending_photo *photo = &batch->photos[i];
        enum status status = photo_encode(photo->file.data, photo->file.len, &photo->jpeg);
        if (status != OK) {
            send_back(job, batch->page, status);
        }
    }
    return COUNTER_CHANGES;
}

static enum status store_photo(const struct counter *counter, struct store *store,
                               const struct photo_batch *batch, const struct pending_photo *photo,
                               struct verdict *verdict)
{
    struct envelope envelope;
    SCOPED_FREE unsigned char *box = nullptr;
    enum status status = envelope_seal(store, counter->env, counter->costs->phone, &photo->jpeg, "",
                                       &box, &envelope);
    envelope.erase_days = batch->erase_days;
    if (status == OK) {
        status = desk_submit(store, counter->env, batch->kind, &photo->op, photo->body.data,
                             &envelope, verdict);
    }
    if (status == OK && verdict->code != VERDICT_ACCEPTED) {
        LOG_WARN("a photo was refused: %s", reason_word(verdict->reason));
    }
    return status;
}

void photo_batch_store(struct counter_job *job, struct store *store)
{
    const struct photo_batch *batch = (const struct photo_batch *)job->addition;
    for (size_t i = 0; i < batch->n && job->status == OK; i++) {
        struct verdict verdict = {};
        job->status = store_photo(job->counter, store, batch, &batch->photos[i], &verdict);
        if (batch->addition.store == nullptr && (i == 0 || verdict.code != VERDICT_ACCEPTED)) {
            job->verdict = verdict;
        }
    }
}

static void destroy_batch(struct job_addition *addition)
{
    SCOPED_FREE struct photo_batch *batch = (struct photo_batch *)addition;
    for (size_t i = 0; i < batch->n; i++) {
        buf_wipe(&batch->photos[i].jpeg);
        buf_fini(&batch->photos[i].body);
    }
}

/* Signs one photo's op. Its id is derived from that of the form's op, so a form that is sent twice
 * stores its photos once. */
static void sign_photo(const struct turn *turn, size_t number, const struct photo_order *order,
                       struct pending_photo *photo)
{
    const struct env *env = turn->counter->env;
    const struct counter_job *job = turn->job;
    unsigned char hash[HASH_SIZE];
    SCOPED_BUF text = {};
    buf_printf(&text, "yizhan photo 1 %zu ", number);
    buf_append(&text, job->op.bytes, sizeof job->op.bytes);
    env->hash(env->ctx, text.data, text.len, hash);
    memcpy(photo->op.bytes, order->is_whole_job && number == 0 ? job->op.bytes : hash,
           sizeof photo->op.bytes);
    buf_puts(&photo->body, order->body);
    member_sign(&turn->session->keys, &photo->op, job->origin, op_kind_word(order->kind),
                &photo->body);
}

enum counter_next photo_batch_begin(struct turn *turn, const struct multipart *form,
                                    struct photo_order order)
{
    struct photo_batch *batch = xalloc(sizeof *batch);
    batch->addition =
        (struct job_addition){order.is_whole_job ? nullptr : photo_batch_store, destroy_batch};
    batch->kind = order.kind;
    batch->erase_days = order.erase_days;
    batch->n = form->n;
    if (!form_take(form->fields.data, PHOTOS_PAGE_FIELD, batch->page, sizeof batch->page) ||
        !draft_link_is_good(batch->page)) {
        batch->page[0] = '\0';
    }
    for (size_t i = 0; i < form->n; i++) {
        batch->photos[i].file = form->files[i];
        sign_photo(turn, i, &order, &batch->photos[i]);
    }
    turn->job->addition = &batch->addition;
    turn->job->read = encode_photos;
    return COUNTER_READS;
}

bool photo_batch_split(const struct turn *turn, size_t photos_max, struct multipart *out)
{
    const struct multipart_limits limits = {PHOTO_FIELD_NAME, photos_max, FIELDS_MAX,
                                            WORDS_BYTES_MAX};
    return multipart_split(turn->request, &limits, out);
}
