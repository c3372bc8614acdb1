#include "service/setup/kinds.h"

#include <limits.h>

#include "base/file.h"
#include "base/str.h"
#include "core/content/load/check.h"
#include "core/content/load/week.h"

#define LOG_MODULE "setup"
#include "base/log.h"

static void log_mistake(void *ctx, struct place at, const char *text)
{
    LOG_WARN("%s:%d: %s", (const char *)ctx, at.line, text);
}

static enum status read_entries(struct arena *arena, struct station_kinds *kinds)
{
    const struct node *first = yaml_first(kinds->root, "kinds");
    size_t n = 0;
    for (const struct node *entry = first; entry != nullptr; entry = entry->next) {
        n++;
    }
    kinds->all = arena_array(arena, n, sizeof *kinds->all);
    for (const struct node *entry = first; entry != nullptr; entry = entry->next) {
        struct station_kind *kind = &kinds->all[kinds->n++];
        *kind = (struct station_kind){.id = node_word(entry, "id"), .entry = entry};
        if (yaml_first(entry, "always") == nullptr ||
            !week_read_node(yaml_get(entry, "week"), &kind->week)) {
            return ERR_PARSE;
        }
    }
    return n > 0 ? OK : ERR_PARSE;
}

enum status kinds_read(struct arena *arena, struct station_kinds *out)
{
    char path[PATH_MAX], *text = nullptr;
    size_t len = 0;
    *out = (struct station_kinds){};
    file_beside_program("examples/kinds.yaml", YIZHAN_BUILT_DIR, path);
    enum status status = file_read(arena, path, YAML_BYTES_MAX, &text, &len);
    if (status == OK) {
        const struct yaml_reader reader = {path, log_mistake, LANG_EN, nullptr};
        out->root = yaml_read(arena, text, len, &reader, nullptr);
        status = read_entries(arena, out);
    }
    if (status != OK) {
        LOG_WARN("%s cannot be read: %s; install the hub again", path, status_text(status));
    }
    return status;
}

const struct station_kind *kinds_find(const struct station_kinds *kinds, const char *id)
{
    for (size_t i = 0; i < kinds->n; i++) {
        if (str_equal(kinds->all[i].id, id)) {
            return &kinds->all[i];
        }
    }
    return nullptr;
}

const struct node *kinds_find_bundle(const struct station_kinds *kinds, const char *id)
{
    const struct node *bundle = yaml_first(kinds->root, "bundles");
    while (bundle != nullptr && !str_equal(node_word(bundle, "id"), id)) {
        bundle = bundle->next;
    }
    return bundle;
}

bool kinds_list_has(const struct node *list, const char *word)
{
    const struct node *one = list != nullptr ? list->first : nullptr;
    while (one != nullptr && !str_equal(one->text, word)) {
        one = one->next;
    }
    return one != nullptr;
}
