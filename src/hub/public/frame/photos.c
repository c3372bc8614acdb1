#include "hub/public/frame/photos.h"

#include "base/hash.h"
#include "core/i18n/msg/phone.h"
#include "core/staff/envelope.h"
#include "core/staff/stead.h"
#include "features/requests/notes.h"
#include "hub/form/photo_field.h"
#include "hub/public/frame/allow.h"
#include "lib/image/photo.h"

void public_put_photo_field(struct public_visit *visit, enum msg legend, size_t count,
                            const char *error)
{
    visit->has_photo_field = true;
    photo_field_begin(&visit->html, legend, count < PUBLIC_FILES_MAX ? count : PUBLIC_FILES_MAX,
                      PUBLIC_UPLOAD_MB);
    html_write(&visit->html, "<p class=\"error\" role=\"alert\">%s</p></fieldset>\n", error);
}

bool public_photos_encode(struct public_visit *visit, struct public_photos *photos)
{
    const struct public_use use = {LIMIT_ADDRESS_UPLOADS, public_address(visit)};
    enum lang lang = visit->html.lang;
    if (visit->form.files_n > 0 && public_limits_take(visit->call->ctx, &use, 1) > 0) {
        photos->error = text_get(lang, MSG_PHONES_PHOTOS_TOO_OFTEN);
    }
    for (size_t i = 0; i < visit->form.files_n && photos->error == nullptr; i++) {
        const struct upload *file = &visit->form.files[i];
        enum status status = photo_encode(file->data, file->len, &photos->jpegs[i]);
        if (status != OK) {
            photos->error = text_get(lang, status == ERR_LIMIT ? MSG_PHONES_PHOTO_TOO_LARGE
                                                               : MSG_PHONES_PHOTO_BROKEN);
        }
    }
    photos->n = photos->error == nullptr ? visit->form.files_n : 0;
    return photos->error == nullptr;
}

enum status public_photos_seal(struct public_visit *visit, struct public_photos *photos,
                               const char *ticket)
{
    const struct outside_source source = public_source(visit, "");
    enum status status = OK;
    for (size_t i = 0; i < photos->n && status == OK; i++) {
        struct jot *jot = &photos->ops[i].jot;
        /* The op's id also depends on the picture, because Back keeps a form's nonce while the
         * visitor may choose other photos. */
        char name[HASH_NAME_SIZE];
        hash_name(photos->jpegs[i].data, photos->jpegs[i].len, name);
        stead_make_ids(source.store, source.env, OP_VISITOR_PHOTO,
                       arena_printf(visit->html.arena, "yizhan visitor photo 1 %s %s %s",
                                    source.seed, ticket, name),
                       &jot->op, nullptr);
        photos->ops[i].kind = OP_VISITOR_PHOTO;
        buf_printf(&jot->body, "{\"ticket\":\"%s\",\"via\":\"%s\"}", ticket, source.via);
        status = envelope_seal(source.store, source.env, source.cost, &photos->jpegs[i], "",
                               &jot->box, &jot->envelope);
    }
    return status;
}

size_t public_photos_submit(struct public_visit *visit, struct public_photos *photos,
                            struct store *store, const char *ticket)
{
    size_t stored = 0;
    for (size_t i = 0; i < photos->n; i++) {
        struct outside_op *op = &photos->ops[i];
        op->jot.envelope.erase_days = request_notes_erase_days(store, ticket);
        outside_submit(store, visit->call->host->env, op);
        stored += op->status == OK && op->verdict.code == VERDICT_ACCEPTED;
    }
    return stored;
}

void public_photos_fini(struct public_photos *photos)
{
    for (size_t i = 0; i < PUBLIC_FILES_MAX; i++) {
        buf_wipe(&photos->jpegs[i]);
        outside_fini(&photos->ops[i]);
    }
}
