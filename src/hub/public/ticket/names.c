/* Correcting a name on a phone (features/contacts/rename.h), and naming a child who was added. The
 * fields begin empty, because a link can be forwarded and the page must show no stored name. */
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/tables.h"
#include "features/booking/collect.h"
#include "features/contacts/rename.h"
#include "hub/html/limit.h"
#include "hub/public/ticket/parts.h"
#include "service/intent/compose.h"

static const struct name_form {
    enum holder_move move;
    enum op_kind kind;
    const char *who, *icon;
    enum msg title;
} forms[] = {{HOLDER_NAME_CHILD, OP_ENTRUST, NAMED_CHILD, "child", MSG_NAMED_ADD_CHILD},
             {HOLDER_RENAME_CHILDREN, OP_RENAME, RENAME_CHILDREN, "pencil", MSG_RENAME_CHILDREN},
             {HOLDER_RENAME, OP_RENAME, RENAME_HOLDER, "pencil", MSG_RENAME_HOLDER}};
enum { FORMS = sizeof forms / sizeof forms[0] };

static const char *get_posted(const struct ticket_work *work, const char *name)
{
    struct arena *arena = work->visit.html.arena;
    char *text = arena_strdup(arena, public_posted_text(&work->visit.form, name, arena));
    utf8_tidy_typed(text);
    return text;
}

static bool was_posted(const struct ticket_work *work, const struct name_form *form)
{
    return work->visit.is_post && work->kind == form->kind &&
           str_equal(get_posted(work, "who"), form->who);
}

static int32_t count_names(const struct ticket_work *work, const struct name_form *form)
{
    if (form->move != HOLDER_RENAME_CHILDREN) {
        return 1;
    }
    int32_t children = ticket_count_children(&work->reading);
    return children < DRAFT_CHILDREN_MAX ? children : DRAFT_CHILDREN_MAX;
}

static const char *name_field(const struct ticket_work *work, int32_t i)
{
    return arena_printf(work->visit.html.arena, "name.%d", (int)i + 1);
}

/* Reads the posted names into the draft. Returns the error message, or MSG_COUNT if there is
 * none. */
static enum msg read_draft(const struct ticket_work *work, const struct name_form *form,
                           struct draft *draft)
{
    int32_t n = count_names(work, form);
    if (form->kind == OP_RENAME) {
        draft_begin_renaming(draft, form->who, work->ticket.view.programme, n);
    } else {
        draft_begin(draft, DRAFT_NAMING, form->who);
    }
    for (int32_t i = 0; i < n; i++) {
        const char *name = get_posted(work, name_field(work, i));
        if (utf8_count(name) > PERSON_NAME_CHARACTERS) {
            return MSG_PHONE_FORM_TOO_MUCH;
        }
        if (name[0] == '\0' ||
            !str_copy(n > 1 ? draft->children[i] : draft->contact.name, DRAFT_NAME_SIZE, name)) {
            return MSG_RENAME_MISSING;
        }
        if (draft_child_is_repeated(draft, (size_t)i)) {
            return MSG_CHILDREN_REPEATED;
        }
    }
    draft->contact.choice = PHONE_CHOICE_GIVEN;
    return phone_dial(get_posted(work, "phone"), draft->contact.phone) ? MSG_COUNT
                                                                       : MSG_PHONE_FORM_BAD_PHONE;
}

bool ticket_take_names(struct ticket_work *work, struct intent *intent)
{
    struct html *html = &work->visit.html;
    SCOPED_SECRET_ARENA secrets = {};
    struct draft *draft = arena_alloc(&secrets, sizeof *draft);
    enum msg error = MSG_PHONES_CHANGED_SINCE;
    for (const struct name_form *form = forms; form < forms + FORMS; form++) {
        if (was_posted(work, form) && ticket_offers(&work->reading, form->move)) {
            error = read_draft(work, form, draft);
        }
    }
    if (error == MSG_COUNT && !intent_compose(draft, work->reading.catalogue, 0, nullptr, intent)) {
        error = MSG_PHONE_FORM_TOO_MUCH;
    }
    work->error = error != MSG_COUNT ? html_say(html, error) : nullptr;
    return error == MSG_COUNT;
}

static void put_form(struct ticket_work *work, const struct name_form *form)
{
    struct html *html = &work->visit.html;
    bool is_again = was_posted(work, form);
    int32_t n = count_names(work, form);
    ticket_begin_ask(html, arena_printf(html->arena, "name_%s", form->who), form->icon, form->title,
                     is_again || form->move == HOLDER_NAME_CHILD);
    ticket_begin_form(work, op_kind_word(form->kind), "card stack", false);
    html_hidden(html, "who", form->who);
    html_write(html, "%s",
               html_some(html, "<p>%s</p>", n > 1 ? html_say(html, MSG_RENAME_ALL) : nullptr));
    for (int32_t i = 0; i < n; i++) {
        const char *label =
            n > 1 ? html_say(html, MSG_CHILDREN_NTH, (int64_t)i + 1)
                  : html_say(html, form->kind == OP_RENAME ? MSG_RENAME_RIGHT : MSG_DETAILS_CHILD);
        html_input(
            html,
            (struct web_field){
                label, name_field(work, i), is_again ? get_posted(work, name_field(work, i)) : "",
                .more = html_attributes(html, " required%a autocomplete=\"off\"",
                                        html_limit_characters(html, PERSON_NAME_CHARACTERS))});
    }
    html_input(html, (struct web_field){html_say(html, MSG_NAMED_PHONE), "phone",
                                        is_again ? get_posted(work, "phone") : "",
                                        .more = ATTRIBUTES(" required type=\"tel\"")});
    html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_RENAME_PROOF));
    html_submit(html, html_say(html, MSG_NAMED_SEND), "full primary");
    html_write(html, "</details>\n");
}

void ticket_put_names(struct ticket_work *work)
{
    for (const struct name_form *form = forms; form < forms + FORMS; form++) {
        if (ticket_offers(&work->reading, form->move)) {
            put_form(work, form);
        }
    }
}
