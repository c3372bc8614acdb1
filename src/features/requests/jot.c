#include "features/requests/jot.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/member.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/staff/stead.h"
#include "core/store/body.h"
#include "core/store/query.h"
#include "lib/sqlite/db.h"

/* ---- the form ---- */

/* The first terminal of the station; of any where the member has none. */
static bool find_kiosk(struct store *store, const char *station, struct kiosk_row *out)
{
    char id[KIOSK_ID_SIZE];
    struct query *query = db_query(store_db(store),
                                   "SELECT id FROM kiosk WHERE state = 'active'"
                                   " AND ?1 IN ('', station) ORDER BY number LIMIT 1",
                                   "s", station);
    if (!query_next(query)) {
        return false;
    }
    str_copy(id, sizeof id, query_text(query, 0));
    query_end(query);
    return query_kiosk(store, id, out);
}

/* The line that can be typed; NULL: the form wants more than that. */
static const struct field *find_line(const struct request_kind *kind)
{
    const struct field *line = NULL;
    for (size_t i = 0; i < kind->fields_len; i++) {
        if (line == NULL && kind->fields[i].kind == FIELD_TEXT) {
            line = &kind->fields[i];
        } else if (kind->fields[i].is_required) {
            return NULL;
        }
    }
    return line;
}

bool jot_find_at(struct store *store, const struct member *member, const char *station,
                 struct jot_form *out)
{
    struct kiosk_row kiosk;
    struct right_matter matter = {.is_of_station = true};
    if (!find_kiosk(store, station, &kiosk)) {
        return false;
    }
    out->kind = catalogue_find_jot(store_catalogue(store), kiosk.station);
    out->what = out->kind != NULL ? find_line(out->kind) : NULL;
    matter.is_confidential = out->kind != NULL && out->kind->is_confidential;
    return out->what != NULL && member_may(member->role, RIGHT_JOT, &matter) &&
           str_copy(out->kiosk, sizeof out->kiosk, kiosk.id);
}

bool jot_find(struct store *store, const char *member, struct jot_form *out)
{
    struct member who;
    return member_find(store, member, &who) && jot_find_at(store, &who, who.station, out);
}

bool jot_has_what(const struct jot_form *form, const struct jot_said *said)
{
    return said->what[0] != '\0' && utf8_count(said->what) <= (size_t)form->what->max;
}

bool jot_has_phone(const struct jot_form *form, const struct jot_said *said)
{
    return said->phone[0] != '\0' ? phone_is_whole(said->phone)
                                  : form->kind->contact.phone != PHONE_REQUIRED;
}

/* ---- the op ---- */

/* The answer, and the question as it was read. */
static void put_answer(const struct jot_form *form, const char *what, enum lang lang,
                       struct buf *out)
{
    buf_puts(out, ",\"fields\":{");
    buf_put_json(out, form->what->id);
    buf_putc(out, ':');
    buf_put_json(out, what);
    buf_puts(out, "},\"shown\":{");
    buf_put_json(out, form->what->id);
    buf_puts(out, ":[");
    buf_put_json(out, text_in(form->what->label, lang));
    buf_puts(out, "]}");
}

static void make_ids(struct store *store, const struct env *env, const struct jot_said *said,
                     const char *seed, struct jot *out)
{
    struct buf text = {0};
    buf_printf(&text, "yizhan jot 1 %s %s %s", seed, said->phone, said->what);
    stead_make_ids(store, env, OP_FILE, text.data, &out->op, out->ticket);
    keys_wipe(text.data, text.len);
    buf_fini(&text);
}

enum status jot_make(struct store *store, const struct env *env, const struct contact_cost *cost,
                     const struct jot_form *form, const struct jot_said *said, const char *member,
                     const char *seed, enum lang lang, struct jot *out)
{
    const struct request_kind *kind = form->kind;
    bool is_sealed = form->what->class == FIELD_CLASS_PERSONAL;
    struct buf personal = {0};
    make_ids(store, env, said, seed, out);
    buf_puts(&out->body, "{\"ticket\":");
    buf_put_json(&out->body, out->ticket);
    put_text(&out->body, "request", kind->id);
    put_text(&out->body, "grid", kind->grid);
    put_text(&out->body, "urgency", request_pick_urgency(kind, NULL, 0)->id);
    put_text(&out->body, "helper", member);
    put_text(&out->body, "kiosk", form->kiosk);
    if (is_sealed) {
        buf_puts(&out->body, ",\"fields\":{},\"shown\":{}");
    } else {
        put_answer(form, said->what, lang, &out->body);
    }
    buf_putc(&out->body, '}');
    if (!is_sealed && said->phone[0] == '\0') {
        return OK;
    }
    buf_puts(&personal, "{\"name\":\"\"");
    char dialled[PHONE_SIZE];
    (void)phone_dial(said->phone, dialled);
    put_text(&personal, "phone", dialled);
    keys_wipe(dialled, sizeof dialled);
    if (is_sealed) {
        put_answer(form, said->what, lang, &personal);
    }
    buf_putc(&personal, '}');
    enum status status =
        envelope_seal(store, env, cost, &personal, said->phone, &out->box, &out->envelope);
    out->envelope.erase_days = kind->contact.erase_days;
    keys_wipe(personal.data, personal.len);
    buf_fini(&personal);
    return status;
}

enum status jot_submit(struct store *store, const struct env *env, const struct jot *jot,
                       struct verdict *out)
{
    return stead_submit(store, env, OP_FILE, &jot->op, jot->ticket, jot->body.data,
                        jot->box != NULL ? &jot->envelope : NULL, out);
}

void jot_fini(struct jot *jot)
{
    buf_fini(&jot->body);
    free(jot->box);
    *jot = (struct jot){.box = NULL};
}
