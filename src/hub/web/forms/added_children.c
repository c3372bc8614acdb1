#include "hub/web/forms/added_children.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/text_limits.h"
#include "core/i18n/msg/forms.h"
#include "core/staff/envelope.h"
#include "core/staff/stead.h"
#include "core/store/body.h"
#include "features/booking/collect.h"
#include "features/booking/party.h"
#include "hub/form/form.h"
#include "hub/web/counter_private.h"

#define FIELD "child.%d"

constexpr int PARTY_MOST = 50 /* the largest party_max */;

struct added_children {
    /* must be first, so that a pointer to it is also a pointer to this struct */
    struct job_addition addition;
    struct buf body;
    struct op_id ops[PARTY_MOST];
    char names[PARTY_MOST][PERSON_NAME_SIZE];
    size_t n;
};

/* Returns whether raising the booking `guest` to `seats` people adds children to a children's
 * event. More than PARTY_MOST people do not count, because the booking rule refuses that anyway. */
static bool adds_children(const json_t *guest, int64_t seats)
{
    return row_int(guest, "is_collected") != 0 && seats > row_int(guest, "seats") &&
           seats <= PARTY_MOST;
}

void added_children_put_fields(struct html *html, const json_t *guest, int64_t seats)
{
    if (!adds_children(guest, seats)) {
        return;
    }
    for (int nth = (int)row_int(guest, "seats") + 1; nth <= seats; nth++) {
        html_input(html,
                   (struct web_field){
                       .label = html_say(html, MSG_CHILDREN_ASK_NTH, text_number(html->arena, nth)),
                       .name = arena_printf(html->arena, FIELD, nth),
                       .more = html_attributes(html, " required data-limit=\"%d\"",
                                               PERSON_NAME_CHARACTERS)});
    }
}

/* ---- in the writer ---- */

/* Stores the name of the added child at `index`. Staff are not asked for the booking's phone
 * number, because a child's name entitles nobody to collect a child. The encrypted name gets the
 * booking's contact key (the hash of that phone number), by which it is found and erased. */
static void store_name(struct counter_job *job, struct store *store, size_t index)
{
    const struct added_children *added = (const struct added_children *)job->addition;
    const struct env *env = job->counter->env;
    SCOPED_SECRET_BUF personal = {};
    struct envelope envelope;
    struct verdict verdict = {.code = VERDICT_REFUSED};
    SCOPED_FREE unsigned char *box = nullptr;
    buf_puts(&personal, "{\"name\":");
    buf_put_json(&personal, added->names[index]);
    buf_putc(&personal, '}');
    enum status status = envelope_seal(store, env, nullptr, &personal, "", &box, &envelope);
    envelope.erase_days = NAMED_KEPT_DAYS;
    envelope.has_contact = collect_find_contact(store, job->ticket, envelope.contact);
    if (status == OK) {
        status = stead_submit(store, env, OP_ENTRUST, &added->ops[index], "", added->body.data,
                              &envelope, &verdict);
    }
    job->lacks_name = job->lacks_name || status != OK || verdict.code != VERDICT_ACCEPTED;
}

static void store_names(struct counter_job *job, struct store *store)
{
    for (size_t i = 0; i < ((const struct added_children *)job->addition)->n; i++) {
        store_name(job, store, i);
    }
}

static void destroy(struct job_addition *addition)
{
    SCOPED_FREE struct added_children *added = (struct added_children *)addition;
    buf_fini(&added->body);
    keys_wipe(added, sizeof *added);
}

/* ---- reading the form ---- */

/* Returns the set of the children's names that the booking already has, as far as the staff member
 * may read them. */
static json_t *list_known(const json_t *guest)
{
    const json_t *named = json_object_get(guest, "named");
    json_t *known = json_object();
    for (size_t i = 0; i < json_array_size(named); i++) {
        const json_t *one = json_array_get(named, i);
        const char *at = row_int(one, "is_child") != 0 ? row_text(one, "name") : "";
        while (*at != '\0') {
            const char *name = at;
            json_object_setn_new(known, name, party_split_name(name, &at), json_true());
        }
    }
    return known;
}

/* Reads the posted children's names into `added`. A booking that was reduced keeps its names, so a
 * child who comes after all is already known and is not stored again. */
static bool read_names(struct turn *turn, const json_t *guest, int64_t seats,
                       struct added_children *added)
{
    json_auto_t *known = list_known(guest);
    bool is_good = true;
    for (int nth = (int)row_int(guest, "seats") + 1; is_good && nth <= seats; nth++) {
        char *name = form_take_pasted(turn->request->form, arena_printf(turn->arena, FIELD, nth),
                                      false, turn->arena);
        utf8_tidy_typed(name);
        is_good = name[0] != '\0' && utf8_count(name) <= PERSON_NAME_CHARACTERS &&
                  str_copy(added->names[added->n], PERSON_NAME_SIZE, name);
        if (is_good && json_object_get(known, name) != nullptr) {
            is_good = json_object_size(known) >= (size_t)nth;
        } else if (is_good) {
            char change[2 * OP_ID_SIZE + 1];
            hex_encode(turn->job->op.bytes, OP_ID_SIZE, change);
            stead_make_ids(turn->store, turn->counter->env, OP_ENTRUST,
                           arena_printf(turn->arena, "yizhan counter child 1 %s %d", change, nth),
                           &added->ops[added->n++], nullptr);
            json_object_set_new(known, name, json_true());
        }
    }
    return is_good;
}

bool added_children_take(struct turn *turn, int64_t seats)
{
    struct counter_job *job = turn->job;
    json_auto_t *answer = counter_ask_desk(turn, "guest", job->ticket, "");
    const json_t *guest = json_object_get(answer, "guest");
    bool is_good = true;
    if (adds_children(guest, seats)) {
        struct added_children *added = xalloc(sizeof *added);
        added->addition = (struct job_addition){store_names, destroy};
        buf_printf(&added->body, "{\"ticket\":\"%s\",\"who\":\"" NAMED_CHILD "\"", job->ticket);
        put_text(&added->body, "helper", turn->member.id);
        buf_putc(&added->body, '}');
        is_good = read_names(turn, guest, seats, added);
        if (is_good) {
            job->addition = &added->addition;
        } else {
            destroy(&added->addition);
            turn->session->outcome = OUTCOME_REFUSED;
            (void)str_copy(turn->session->outcome_word, sizeof turn->session->outcome_word,
                           "child_missing");
        }
    }
    return is_good;
}
