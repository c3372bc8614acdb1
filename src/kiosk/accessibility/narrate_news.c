/* What has changed is found by holding the page against hashes of what it was: no screen has to
 * remember to say something. */
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/accessibility/narrate.h"
#include "service/intent/action.h"

/* More names than this nobody keeps in mind. */
enum { NAMES_MOST = 8 };

/* A count in an alert that goes on is no news. */
static struct known_node known_of(const struct draw_node *node)
{
    uint64_t which =
        hash_text(hash_word(HASH_BEGIN, node->role), node->id[0] ? node->id : node->name);
    uint64_t how = hash_part(HASH_BEGIN, node->name);
    return (struct known_node){
        .which = (uint32_t)which,
        .how = (uint32_t)(node->role == ROLE_ALERT ? how : hash_text(how, node->value)),
        .count = stops_is_input(node) ? narrate_count_of(node) : -1};
}

void known_take(const struct draw_list *list, struct known *out)
{
    const struct draw_cmd *cmd = NULL;
    memset(out, 0, sizeof *out);
    while ((cmd = draw_next_node(list, cmd)) != NULL && out->n < KNOWN_MAX) {
        out->nodes[out->n++] = known_of(&cmd->node);
    }
}

enum standing { IS_NEW, IS_CHANGED, IS_SAME };

static enum standing standing_of(const struct known *known, const struct draw_node *node,
                                 int *count)
{
    struct known_node now = known_of(node);
    enum standing standing = IS_NEW;
    for (int i = 0; i < known->n && standing != IS_SAME; i++) {
        if (known->nodes[i].which == now.which) {
            standing = known->nodes[i].how == now.how ? IS_SAME : IS_CHANGED;
            *count = known->nodes[i].count;
        }
    }
    return standing;
}

static enum standing standing(const struct known *known, const struct draw_node *node)
{
    int count;
    return standing_of(known, node, &count);
}

bool narrate_is_urgent(const struct draw_list *list, const struct known *known)
{
    const struct draw_cmd *title = narrate_title_of(list), *cmd = NULL;
    while ((cmd = draw_next_node(list, cmd)) != NULL) {
        if ((cmd == title || cmd->node.role == ROLE_ALERT) &&
            standing(known, &cmd->node) != IS_SAME) {
            return true;
        }
    }
    return false;
}

bool narrate_has_new_title(const struct draw_list *list, const struct known *known)
{
    const struct draw_cmd *title = narrate_title_of(list);
    return title != NULL && standing(known, &title->node) != IS_SAME;
}

/* A listener, a page, and how they knew it. */
struct telling {
    const struct listener *listener;
    const struct draw_list *list;
    const struct known *known;
    struct narration *out;
};

static void put_typed(const struct telling *telling, const struct draw_node *node, int before)
{
    const struct listener *listener = telling->listener;
    int now = narrate_count_of(node);
    const char *last = node->value + strlen(node->value);
    while (last > node->value && utf8_is_continuation(*--last))
        ;
    if (before == 0) {
        narrate_text(listener, node->name, telling->out);
    } else if (now < before) {
        narrate_msg(listener, MSG_SPEAK_DELETED, 0, telling->out);
    }
    if (listener->has_headphones && node->secrecy == SECRECY_NONE && now >= before && now > 0) {
        narrate_text(listener, now == before + 1 ? last : node->value, telling->out);
    } else {
        narrate_count(listener, node, telling->out);
    }
}

static bool is_choice(const struct draw_node *node)
{
    return stops_is_option(node) || node->role == ROLE_TAB;
}

/* What they have typed or chosen. Of a choice that another has replaced nothing is said. */
static void put_done(const struct telling *telling)
{
    const struct draw_cmd *cmd = NULL, *choice = NULL;
    while ((cmd = draw_next_node(telling->list, cmd)) != NULL) {
        int count = 0;
        if (standing_of(telling->known, &cmd->node, &count) != IS_CHANGED) {
            continue;
        }
        if (stops_is_input(&cmd->node)) {
            put_typed(telling, &cmd->node, count);
        } else if (is_choice(&cmd->node) && (str_equal(cmd->node.value, "on") ||
                                             (!choice && cmd->node.role == ROLE_CHECK))) {
            choice = cmd;
        }
    }
    if (!choice) {
        return;
    }
    if (choice->node.secrecy == SECRECY_NONE || telling->listener->has_headphones) {
        narrate_name(telling->listener, telling->list, choice, telling->out);
    }
    narrate_msg(telling->listener,
                str_equal(choice->node.value, "on") ? MSG_SPEAK_CHOSEN : MSG_SPEAK_UNCHOSEN, 0,
                telling->out);
}

static void put_alerts(const struct telling *telling)
{
    const struct draw_cmd *title = narrate_title_of(telling->list), *cmd = NULL;
    if (telling->known->n == 0 || (title && standing(telling->known, &title->node) != IS_SAME)) {
        narrate_title(telling->listener, telling->list, telling->out);
    }
    while ((cmd = draw_next_node(telling->list, cmd)) != NULL) {
        if (cmd->node.role == ROLE_ALERT && standing(telling->known, &cmd->node) != IS_SAME) {
            narrate_node(telling->listener, telling->list, cmd, telling->out);
        }
    }
}

/* On a page of tiles the other words are headings of what the ring comes by. */
static bool has_tiles(const struct draw_list *list)
{
    const struct draw_cmd *cmd = NULL;
    while ((cmd = draw_next_node(list, cmd)) != NULL && cmd->node.trait != TRAIT_TILE)
        ;
    return cmd != NULL;
}

/* What the ring never comes to: words, and rows that are disabled with their reason. */
static void put_words(const struct telling *telling)
{
    const struct draw_cmd *title = narrate_title_of(telling->list), *cmd = NULL;
    if (telling->known->n == 0 && has_tiles(telling->list)) {
        return;
    }
    while ((cmd = draw_next_node(telling->list, cmd)) != NULL) {
        const struct draw_node *node = &cmd->node;
        bool is_passed =
            node->action.kind == 0 || (node->enabled == NODE_DISABLED && node->role == ROLE_ITEM);
        if (is_passed && cmd != title && node->role != ROLE_ALERT &&
            standing(telling->known, node) != IS_SAME &&
            narrate_is_own(telling->listener, telling->list, cmd) &&
            !narrate_is_subject(telling->list, cmd)) {
            narrate_node(telling->listener, telling->list, cmd, telling->out);
        }
    }
}

static bool is_offer(const struct draw_node *node)
{
    return node->enabled == NODE_ENABLED && !stops_is_frame(node) && !stops_is_key(node);
}

static bool is_new_offer(const struct telling *telling, const struct draw_node *node)
{
    enum standing how = standing(telling->known, node);
    return how == IS_NEW || (how == IS_CHANGED && node->role == ROLE_KEY && !node->value[0]);
}

/* A form that waits is named first; tabs only sort what there is, and come last. */
static int rank_of(const struct draw_node *node)
{
    return node->action.kind == ACT_GO_ON ? 0 : node->role == ROLE_TAB ? 2 : 1;
}

/* What can be done, from where the ring begins, when more than one thing of it is new. */
static void put_offers(const struct telling *telling)
{
    struct stops stops;
    const struct draw_cmd *offers[STOPS_MAX];
    int n = 0, new_n = 0;
    stops_make(telling->list, telling->listener->style, STOPS_BY_KEYBOARD, &stops);
    int first = stops_index(&stops, stops_first(&stops));
    first = first < 0 ? 0 : first;
    for (int rank = 0; rank < 3; rank++) {
        for (int i = 0; i < stops.n; i++) {
            const struct draw_cmd *cmd = stops.at[(first + i) % stops.n];
            if (rank_of(&cmd->node) == rank && is_offer(&cmd->node)) {
                offers[n++] = cmd;
                new_n += is_new_offer(telling, &cmd->node);
            }
        }
    }
    if (new_n < 2) {
        return;
    }
    narrate_msg(telling->listener, MSG_SPEAK_OFFERS, 0, telling->out);
    /* The ring comes to it late, among the tools, so it is named first. */
    const struct draw_cmd *sos = draw_find_id(telling->list, "nav.sos");
    if (sos != NULL && standing(telling->known, &sos->node) == IS_NEW) {
        narrate_name(telling->listener, telling->list, sos, telling->out);
    }
    for (int i = 0; i < n && i < NAMES_MOST; i++) {
        narrate_name(telling->listener, telling->list, offers[i], telling->out);
    }
    if (n > NAMES_MOST) {
        narrate_msg(telling->listener, MSG_SPEAK_MORE, n - NAMES_MOST, telling->out);
    }
}

void narrate_news(const struct listener *listener, const struct draw_list *list,
                  const struct known *known, enum news_of what, struct narration *out)
{
    const struct telling telling = {listener, list, known, out};
    if (what == NEWS_OF_ALL) {
        put_done(&telling);
    }
    put_alerts(&telling);
    if (what != NEWS_OF_ALERTS) {
        put_words(&telling);
    }
    if (what == NEWS_OF_ALL) {
        put_offers(&telling);
    }
}
