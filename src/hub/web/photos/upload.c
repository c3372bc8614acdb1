/* A form with photos. The photos are re-encoded as a long job, one at a time for the whole hub, and
 * then stored in the transaction of the form's own op. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/intake.h"
#include "core/staff/envelope.h"
#include "core/store/ops/submit.h"
#include "features/requests/notes.h"
#include "features/requests/photos.h"
#include "hub/form/form.h"
#include "hub/web/forms/multipart.h"
#include "hub/web/photos/photos.h"
#include "lib/image/photo.h"
#include "service/staff_api/desk.h"

#define LOG_MODULE "photos"
#define HAS_PHOTOS_FIELD "photos_sent"
#include "base/log.h"

static_assert(PHOTO_BYTES_MAX + SEAL_OVERHEAD <= ENVELOPE_BOX_MAX, "a photo fits an envelope");

constexpr int BAD_REQUEST = 400;
constexpr int SEE_OTHER = 303;
constexpr int FIELDS_MAX = 64;
constexpr int WORDS_BYTES_MAX = 8 * 1024;

struct photo_batch {
    struct job_addition addition; /* first, so that one leads to the other */
    char page[DRAFT_LINK_SIZE];
    int32_t erase_days;
    struct pending_photo {
        struct upload file; /* in the request's body, which outlives the job */
        struct buf jpeg, body;
        struct op_id op;
    } photos[REQUEST_PHOTOS_MAX];
    size_t n;
};

/* ---- the steps of the job ---- */

/* Only the form's draft is stored, so the page comes back with the words that were typed. */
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
                               const struct pending_photo *photo, int32_t erase_days)
{
    struct envelope envelope;
    struct verdict verdict;
    SCOPED_FREE unsigned char *box = nullptr;
    enum status status = envelope_seal(store, counter->env, counter->costs->phone, &photo->jpeg, "",
                                       &box, &envelope);
    envelope.erase_days = erase_days;
    if (status == OK) {
        status = desk_submit(store, counter->env, OP_PHOTO, &photo->op, photo->body.data, &envelope,
                             &verdict);
    }
    if (status == OK && verdict.code != VERDICT_ACCEPTED) {
        LOG_WARN("a photo of a request was refused: %s", reason_word(verdict.reason));
    }
    return status;
}

static void store_photos(struct counter_job *job, struct store *store)
{
    const struct photo_batch *batch = (const struct photo_batch *)job->addition;
    for (size_t i = 0; i < batch->n && job->status == OK; i++) {
        job->status = store_photo(job->counter, store, &batch->photos[i], batch->erase_days);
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

/* The id follows from that of the form's op, so a form that is sent twice has its photos once. */
static void sign_photo(const struct turn *turn, size_t number, bool is_shown,
                       struct pending_photo *photo)
{
    const struct env *env = turn->counter->env;
    const struct counter_job *job = turn->job;
    unsigned char hash[HASH_SIZE];
    SCOPED_BUF text = {};
    buf_printf(&text, "yizhan photo 1 %zu ", number);
    buf_append(&text, job->op.bytes, sizeof job->op.bytes);
    env->hash(env->ctx, text.data, text.len, hash);
    memcpy(photo->op.bytes, hash, sizeof photo->op.bytes);
    request_photo_put_body(job->ticket, &job->op, turn->member.id, is_shown, &photo->body);
    member_sign(&turn->session->keys, &photo->op, job->origin, op_kind_word(OP_PHOTO),
                &photo->body);
}

static enum counter_next add_photos(struct turn *turn, const struct multipart *form)
{
    size_t len = 0;
    bool is_shown = form_find(form->fields.data, PHOTOS_SHOWN_FIELD, &len) != nullptr && len > 0;
    struct photo_batch *batch = xalloc(sizeof *batch);
    batch->addition = (struct job_addition){store_photos, destroy_batch};
    batch->erase_days = turn->job->kind == OP_FILE
                            ? turn->job->erase_days
                            : request_notes_erase_days(turn->store, turn->job->ticket);
    batch->n = form->n;
    if (!form_take(form->fields.data, PHOTOS_PAGE_FIELD, batch->page, sizeof batch->page) ||
        !draft_link_is_good(batch->page)) {
        batch->page[0] = '\0';
    }
    for (size_t i = 0; i < form->n; i++) {
        batch->photos[i].file = form->files[i];
        sign_photo(turn, i, is_shown, &batch->photos[i]);
    }
    turn->job->addition = &batch->addition;
    turn->job->read = encode_photos;
    return COUNTER_READS;
}

bool photos_are_sent(const struct turn *turn)
{
    size_t len = 0;
    return form_find(turn->request->form, HAS_PHOTOS_FIELD, &len) != nullptr;
}

enum counter_next photos_take_form(struct turn *turn, turn_handler *dispatch)
{
    static const struct multipart_limits limits = {PHOTO_FIELD_NAME, REQUEST_PHOTOS_MAX, FIELDS_MAX,
                                                   WORDS_BYTES_MAX};
    const char *path = turn->request->path + strlen(COUNTER_PHOTOS);
    struct multipart form;
    enum counter_next next = COUNTER_ANSWERS;
    if (multipart_split(turn->request, &limits, &form)) {
        buf_puts(&form.fields, form.n > 0 ? "&" HAS_PHOTOS_FIELD "=1" : "");
        next = multipart_dispatch(turn, &form, path, dispatch);
    } else {
        counter_refuse(turn, BAD_REQUEST, MSG_PHOTOS_TOO_MANY);
    }
    enum op_kind kind = turn->job->kind;
    if (next == COUNTER_CHANGES && form.n > 0 &&
        (kind == OP_DONE || kind == OP_JOB_FINISH || kind == OP_REQUEST_NOTE || kind == OP_FILE)) {
        next = add_photos(turn, &form);
    }
    buf_wipe(&form.fields);
    return next;
}
