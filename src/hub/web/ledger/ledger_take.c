/* Handles the posted forms of a feature's staff page: its fields, its filters and its ticked
 * rows. */
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/tables.h"
#include "hub/form/form.h"
#include "hub/web/forms/typed.h"
#include "hub/web/ledger/ledger_private.h"
#include "hub/web/outline/ledger_answers.h"
#include "hub/web/outline/outline_drawing.h"

#define TICK "tick."

static void refuse(struct turn *turn, const struct ledger_sent *sent, enum msg why)
{
    ledger_show_again(turn, sent, OUTLINE_CAUTION, text_get(turn->lang, why), false);
}

/* ---- fields ---- */

/* Shows the form again. If a draft holds the answers, it redirects to the form, so that the page
 * has an address that can be reloaded. */
static void return_to_form(struct turn *turn, const struct ledger_sent *sent, bool shows_errors)
{
    if (turn->job->kept.serial != 0) {
        counter_redirect(turn->answer,
                         ledger_lead_on(turn, sent, sent->page.path,
                                        shows_errors ? CHECK_QUERY : REFRESHED_QUERY));
    } else {
        ledger_show_again(turn, sent, OUTLINE_INFO, nullptr, shows_errors);
    }
}

static void discard_answers(struct turn *turn)
{
    if (turn->job->kept.serial != 0) {
        counter_discard_draft(turn, arena_strdup(turn->arena, turn->job->kept.key));
    }
}

static void cancel(struct turn *turn, const struct ledger_sent *sent)
{
    struct ledger_address list = ledger_address_closed(&sent->address);
    const char *query = ledger_query(turn, &sent->page, false);
    discard_answers(turn);
    counter_redirect(turn->answer, sent->is_inner
                                       ? ledger_address_link(turn->arena, &list, query, "")
                                       : ledger_link_with(turn->arena, sent->page.up, query));
}

/* Returns whether a field has a real error. A required choice that has only just appeared, and is
 * still unanswered, is the form's next question rather than a mistake. */
static bool has_mistake(const struct outline *page)
{
    for (size_t i = 0; i < page->n; i++) {
        const struct ledger_field *field = page->parts[i].field;
        if (page->parts[i].kind == OUTLINE_FIELD && field->error != nullptr &&
            (field->is_answered || field->is_optional || !field->is_prompted ||
             !field->is_default)) {
            return true;
        }
    }
    return false;
}

static enum counter_next submit(struct turn *turn, struct ledger_sent *sent,
                                const struct outline_part *part)
{
    if (!answers_check(turn->arena, turn->lang, turn->request->form, &sent->page.outline)) {
        return_to_form(turn, sent, has_mistake(&sent->page.outline));
    } else if (part->go != nullptr) {
        /* Discard the form's saved answers unless the form is about a specific record
         * (`form_subject`), because only then can the next page share them. */
        if (sent->page.form_subject == nullptr) {
            discard_answers(turn);
        }
        counter_redirect(turn->answer, ledger_lead_on(turn, sent, part->go, ""));
    } else if (part->deed == nullptr) {
        refuse(turn, sent, MSG_LEDGER_OUTDATED);
    } else {
        ledger_begin_deed(turn, sent, part->deed);
        return COUNTER_CHANGES;
    }
    return COUNTER_ANSWERS;
}

/* ---- filters ---- */

/* Redirects to the list with the posted filters. A value that a filter does not offer is dropped
 * when the next page is built. */
static void take_filters(struct turn *turn, struct ledger_sent *sent)
{
    const struct outline *page = &sent->page.outline;
    const char *path = sent->page.bare_path;
    for (size_t i = 0; i < page->n; i++) {
        const struct ledger_field *field = page->parts[i].field;
        if (page->parts[i].kind != OUTLINE_FILTER) {
            continue;
        }
        char *value = form_take_pasted(turn->request->form,
                                       arena_printf(turn->arena, "filter.%s", field->name), false,
                                       turn->arena);
        if (field->kind == LEDGER_FIELD_ONE) {
            const char *longer = arena_printf(turn->arena, "%s/_%s.%s", path, field->name, value);
            bool is_good =
                value[0] != '\0' && strchr(value, '/') == nullptr && ledger_path_is_good(longer);
            path = is_good ? longer : path;
            continue;
        }
        utf8_tidy_typed(value);
        if (utf8_count(value) > (size_t)field->most) {
            refuse(turn, sent, MSG_TABLE_WORDS_TOO_LONG);
            return;
        }
        sent->address.find = value[0] != '\0' ? typed_encrypt(turn, value) : "";
        /* After a search in a list that was open inside another, show it as the whole page, because
         * a URL can hold the search text of only one list. */
        sent->is_inner = false;
    }
    if (!sent->is_inner) {
        sent->address = ledger_address_closed(&sent->address);
    }
    counter_redirect(turn->answer, ledger_lead_on(turn, sent, path, ""));
}

/* ---- ticked rows ---- */

/* Returns the ids of the ticked rows as they were posted, even if a row has since moved to another
 * page. */
static const char *read_ticks(const struct turn *turn)
{
    const char *ids = "";
    size_t n = 0;
    for (const char *at = turn->request->form; *at != '\0'; at += *at == '&') {
        size_t len = strcspn(at, "&"), name = strcspn(at, "=&");
        if (str_starts(at, TICK) && name > strlen(TICK) && name < strlen(TICK) + LEDGER_PATH_SIZE) {
            const char *id = arena_strndup(turn->arena, at + strlen(TICK), name - strlen(TICK));
            if (ledger_path_is_good(id) && !ledger_value_has(ids, id)) {
                if (++n > LEDGER_TICKS_MAX) {
                    return nullptr;
                }
                ids = arena_printf(turn->arena, "%s%s%s", ids, n > 1 ? "," : "", id);
            }
        }
        at += len;
    }
    return ids;
}

static void take_ticks(struct turn *turn, const struct ledger_sent *sent,
                       const struct outline_part *tool)
{
    const char *ids = read_ticks(turn);
    if (ids == nullptr || ids[0] == '\0') {
        refuse(turn, sent, ids == nullptr ? MSG_COUNTER_TOO_LARGE : MSG_TABLE_NO_TICKS);
        return;
    }
    struct ledger_address next = sent->address;
    next.ticks = ledger_keep_ticks(turn, ids);
    if (!tool->opens_here) {
        next = (struct ledger_address){tool->go, "", "", "", next.ticks};
    } else {
        next.inner = tool->go;
        next.open = sent->is_inner ? next.open : tool->go;
    }
    counter_redirect(turn->answer, ledger_address_link(turn->arena, &next,
                                                       ledger_query(turn, &sent->page, false), ""));
}

bool ledger_take_several(struct turn *turn, struct ledger_sent *sent, const char *id,
                         enum counter_next *next)
{
    const struct outline_part *part = nullptr;
    for (size_t i = 0; i < sent->page.outline.n; i++) {
        const struct outline_part *one = &sent->page.outline.parts[i];
        if ((one->submits || (one->takes_ticks && one->go != nullptr)) &&
            one->state != OUTLINE_DISABLED && one->id != nullptr && str_equal(one->id, id)) {
            part = one;
        }
    }
    *next = COUNTER_ANSWERS;
    if (str_equal(id, PART_FILTER)) {
        take_filters(turn, sent);
    } else if (str_equal(id, PART_CANCEL)) {
        cancel(turn, sent);
    } else if (str_equal(id, PART_REFRESH)) {
        return_to_form(turn, sent, false);
    } else if (part != nullptr && part->takes_ticks) {
        take_ticks(turn, sent, part);
    } else if (part != nullptr && answers_are_asked(&sent->page.outline)) {
        *next = submit(turn, sent, part);
    } else {
        return false;
    }
    return true;
}
