#include "hub/web/drafts/draft_forms.h"

#include <inttypes.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "hub/form/form.h"
#include "hub/web/shell/html.h"

#define PERMIT_PURPOSE "yizhan draft permit 1|"
#define TITLE_BREAK "||"

/* A draft's permit (draft_forms.h) consists of its signature and these texts, each preceded by a |.
 * Only the title, which is last, can itself contain a |. */
enum { PERMIT_MADE_AT, PERMIT_MEMBER, PERMIT_KEY, PERMIT_LINK, PERMIT_TITLE, PERMIT_TEXTS };
constexpr int PERMIT_SIZE = 2048;
constexpr int SIGNATURE_LEN = 2 * SIGNATURE_SIZE;

/* The form fields that a draft saves. A draft appears in the list of unfinished forms only once one
 * of the `is_text` fields is filled in. */
static const struct kept_field {
    const char *name;
    bool is_text;
} kept_fields[] = {{"note", true}, {"what", true},  {"phone", true},   {"text", true},
                   {"zh", true},   {"en", true},    {"why", false},    {"to", false},
                   {"day", false}, {"time", false}, {"number", false}, {"input", false}};
enum { KEPT_FIELDS = sizeof kept_fields / sizeof kept_fields[0] };
/* A draft also keeps every field whose name begins with this prefix, which the forms defined by the
 * content use. */
#define KEPT_PREFIX "f."

static instant now_of(const struct draft_author *author)
{
    return author->drafts->env->wall(author->drafts->env->ctx);
}

const char *draft_tab_id(const struct draft_author *author, const char *given)
{
    unsigned char bytes[(DRAFT_TAB_SIZE - 1) / 2];
    if (given != nullptr && strlen(given) == DRAFT_TAB_SIZE - 1 &&
        strspn(given, "0123456789abcdef") == DRAFT_TAB_SIZE - 1) {
        return arena_strdup(author->arena, given);
    }
    char *id = arena_alloc(author->arena, DRAFT_TAB_SIZE);
    author->drafts->env->random(author->drafts->env->ctx, bytes, sizeof bytes);
    hex_encode(bytes, sizeof bytes, id);
    return id;
}

bool draft_link_is_good(const char *link)
{
    static const char letters[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./?=&";
    return link[0] == '/' && strlen(link) < DRAFT_LINK_SIZE && strstr(link, "/..") == nullptr &&
           link[strspn(link, letters)] == '\0';
}

/* ---- pages ---- */

struct text draft_title_of(enum msg msg)
{
    return (struct text){text_get(LANG_ZH, msg), text_get(LANG_EN, msg)};
}

/* A title is stored in Chinese and then in English, with TITLE_BREAK between them. */
static const char *pack_title(struct arena *arena, struct text title)
{
    return text_is_empty(title) ? ""
                                : arena_printf(arena, "%s" TITLE_BREAK "%s",
                                               text_in(title, LANG_ZH), text_in(title, LANG_EN));
}

/* Returns the packed title in the page's language. A draft saved by an older release has only one
 * language. */
static const char *unpack_title(const struct html *html, const char *packed)
{
    const char *at = strstr(packed, TITLE_BREAK);
    if (at == nullptr) {
        return packed;
    }
    return html->lang == LANG_EN ? at + strlen(TITLE_BREAK)
                                 : arena_strndup(html->arena, packed, (size_t)(at - packed));
}

static struct web_draft find_for_page(const struct draft_author *author, const char *key,
                                      const char *link, const char *title)
{
    struct web_draft draft = drafts_find(author, key);
    draft.fields = str_equal(draft.link, link) ? draft.fields : "";
    draft.link = link;
    draft.title = title;
    return draft;
}

struct web_draft draft_for_page(const struct draft_author *author, const char *key,
                                const char *link, struct text title)
{
    return find_for_page(author, key, link, pack_title(author->arena, title));
}

const char *draft_permit(const struct draft_author *author, const struct web_draft *draft)
{
    unsigned char signature[SIGNATURE_SIZE];
    char hex[SIGNATURE_LEN + 1];
    const char *text = arena_printf(author->arena, PERMIT_PURPOSE "%" PRId64 "|%s|%s|%s|%s",
                                    (int64_t)now_of(author), author->member, draft->key,
                                    draft->link, draft->title);
    sign_bytes(author->drafts->keys->sign_secret, text, strlen(text), signature);
    hex_encode(signature, sizeof signature, hex);
    return arena_printf(author->arena, "%s|%s", hex, text + strlen(PERMIT_PURPOSE));
}

/* Writes the hidden field with the signed permit to save this draft. Its data-fields attribute has
 * the saved values, from which the script restores select lists and radio buttons. */
void draft_put_permit(struct html *html, const struct web_draft *draft)
{
    html_write(html, "<input type=\"hidden\" name=\"draft\" value=\"%s\"%a%a%a>",
               draft_permit(html->author, draft), html_attribute(html, "data-key", draft->key),
               html_attribute(html, "data-link", draft->link),
               html_attribute(html, "data-fields", draft->fields));
}

const char *draft_field(const struct web_draft *draft, const char *name, struct arena *arena)
{
    return form_take_pasted(draft->fields, name, true, arena);
}

static bool has_text(const struct web_draft *draft)
{
    bool is_there = draft->typed[0] != '\0' || str_starts(draft->fields, KEPT_PREFIX) ||
                    strstr(draft->fields, "&" KEPT_PREFIX) != nullptr;
    for (size_t i = 0; i < KEPT_FIELDS; i++) {
        size_t len = 0;
        (void)form_find(draft->fields, kept_fields[i].name, &len);
        is_there = is_there || (kept_fields[i].is_text && len > 0);
    }
    return is_there;
}

static void put_draft(struct html *html, const struct web_draft *draft, struct markup words,
                      const char *then)
{
    html_write(html, "<div class=\"draft\"><p>%s</p>", words);
    html_form(html, COUNTER_DRAFT, "discard");
    html_hidden(html, "draft", draft_permit(html->author, draft));
    html_hidden(html, "discard", then);
    html_write(html, "<button>%s</button></form></div>\n",
               html_say(html, MSG_COUNTER_DRAFT_DISCARD));
}

void draft_put_notice(struct html *html, const struct web_draft *draft)
{
    if (draft->title[0] != '\0' && has_text(draft)) {
        const char *when = text_moment(html->arena, html->lang, draft->saved_at, html->now);
        put_draft(html, draft,
                  html_format(html, "%s", html_say(html, MSG_COUNTER_DRAFT_SAVED, when)), "stay");
    }
}

void draft_put_list(struct html *html)
{
    struct web_draft *all = nullptr;
    size_t n = drafts_list(html->author, &all);
    for (size_t i = 0; i < n; i++) {
        if (all[i].title[0] != '\0' && has_text(&all[i])) {
            struct markup words = html_format(
                html, "<a href=\"" COUNTER_ROOT "%s\">%s</a> %s", ENCODED(all[i].link),
                html_say(html, MSG_COUNTER_DRAFT_UNFINISHED, unpack_title(html, all[i].title)),
                markup_time(html, all[i].saved_at));
            put_draft(html, &all[i], words, "list");
        }
    }
}

/* ---- forms that arrive ---- */

static bool read_permit(const struct draft_author *author, const char *form,
                        const char *texts[PERMIT_TEXTS])
{
    unsigned char signature[SIGNATURE_SIZE];
    char *permit = arena_alloc(author->arena, PERMIT_SIZE);
    int64_t made_at = 0;
    if (!form_take(form, "draft", permit, PERMIT_SIZE) || strcspn(permit, "|") != SIGNATURE_LEN ||
        permit[SIGNATURE_LEN] != '|') {
        return false;
    }
    permit[SIGNATURE_LEN] = '\0';
    char *at = permit + SIGNATURE_LEN + 1;
    const char *text = arena_printf(author->arena, PERMIT_PURPOSE "%s", at);
    if (!hex_decode(permit, signature, sizeof signature) ||
        !signature_is_good(author->drafts->keys->sign_public, text, strlen(text), signature)) {
        return false;
    }
    for (size_t i = 0; i < PERMIT_TEXTS; i++) {
        texts[i] = at;
        at += strcspn(at, "|");
        if (i < PERMIT_TITLE && *at != '\0') {
            *at++ = '\0';
        }
    }
    return str_to_int(texts[PERMIT_MADE_AT], 0, INT64_MAX, &made_at) &&
           now_of(author) - made_at < FORM_DRAFT_KEPT_S;
}

/* Returns the posted fields that a draft keeps, or NULL if the form has none, as when it is only a
 * button. */
static const char *pick_fields(const char *form, struct arena *arena)
{
    const char *fields = nullptr;
    bool is_worth_keeping = false;
    for (size_t i = 0; i < KEPT_FIELDS; i++) {
        size_t len = 0;
        const char *value = form_find(form, kept_fields[i].name, &len);
        if (value != nullptr) {
            fields = arena_printf(arena, "%s%s=%.*s&", fields != nullptr ? fields : "",
                                  kept_fields[i].name, (int)len, value);
            is_worth_keeping = is_worth_keeping || len > 0;
        }
    }
    SCOPED_SECRET_BUF more = {};
    for (const char *at = form; *at != '\0'; at += *at == '&') {
        size_t len = strcspn(at, "&");
        if (str_starts(at, KEPT_PREFIX) && at[len - 1] != '=') {
            buf_printf(&more, "%.*s&", (int)len, at);
        }
        at += len;
    }
    if (more.len > 0) {
        fields = arena_printf(arena, "%s%s", fields != nullptr ? fields : "", more.data);
        is_worth_keeping = true;
    }
    return fields == nullptr || is_worth_keeping ? fields : "";
}

bool draft_take(struct draft_author *author, const char *form, struct web_draft *out)
{
    const char *texts[PERMIT_TEXTS];
    if (!read_permit(author, form, texts)) {
        return false;
    }
    author->member = texts[PERMIT_MEMBER];
    *out = find_for_page(author, texts[PERMIT_KEY], texts[PERMIT_LINK], texts[PERMIT_TITLE]);
    const char *fields = pick_fields(form, author->arena);
    out->fields = fields != nullptr ? fields : out->fields;
    return true;
}
