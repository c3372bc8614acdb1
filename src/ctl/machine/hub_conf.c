#include "ctl/machine/hub_conf.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/str.h"

#define BLANKS " \t\r"

constexpr int FILE_MAX = 64 * 1024;

/* A stretch of the file's text, and the value that it assigns. */
struct span {
    const char *begin, *end, *value;
};

enum status hub_conf_read(struct arena *arena, const char *path, struct hub_conf *out)
{
    char *text = nullptr;
    size_t len = 0;
    enum status status = file_read(arena, path, FILE_MAX, &text, &len);
    *out = (struct hub_conf){arena, status == OK ? text : ""};
    return status;
}

enum status hub_conf_write(const struct hub_conf *conf, const char *path)
{
    struct stat before;
    if (stat(path, &before) != 0) {
        return ERR_IO;
    }
    enum status status = file_replace(path, conf->text, strlen(conf->text), 0600);
    if (status == OK && (chown(path, before.st_uid, before.st_gid) != 0 ||
                         chmod(path, before.st_mode & 0777) != 0)) {
        status = ERR_IO;
    }
    return status;
}

/* Returns a value without its quotes, or NULL if it is not simple enough to be changed safely. */
static const char *unquote(struct arena *arena, const char *begin, const char *end)
{
    begin += strspn(begin, BLANKS);
    while (end > begin && strchr(BLANKS, end[-1]) != nullptr) {
        end--;
    }
    if (*begin == '"' || *begin == '\'') {
        if (strchr(begin + 1, *begin) != end - 1) {
            return nullptr;
        }
        begin++;
        end--;
    }
    const char *value = arena_strndup(arena, begin, (size_t)(end - begin));
    return strpbrk(value, "\\\"") == nullptr ? value : nullptr;
}

/* Returns the span of a variable's last assignment. A missing variable gives an empty span at the
 * end of the text. */
static struct span find_variable(const struct hub_conf *conf, const char *name)
{
    const char *text_end = conf->text + strlen(conf->text);
    struct span found = {text_end, text_end, ""};
    for (const char *line = conf->text; line < text_end; line += strcspn(line, "\n") + 1) {
        const char *at = line + strspn(line, BLANKS), *end = line + strcspn(line, "\n");
        if (str_starts(at, name)) {
            at += strlen(name);
            at += strspn(at, BLANKS);
            if (*at == '=') {
                found = (struct span){line, end, unquote(conf->arena, at + 1, end)};
            }
        }
    }
    return found;
}

/* Returns the span of a command-line option and its value within `words`, including the blanks
 * before it. A missing option gives an empty span at the end. */
static struct span find_option(struct arena *arena, const char *words, const char *option)
{
    size_t len = strlen(option);
    while (*words != '\0') {
        const char *word = words + strspn(words, BLANKS);
        if (str_starts(word, option) && strspn(word + len, "=" BLANKS) > 0) {
            const char *value = word + len + strspn(word + len, "=" BLANKS);
            const char *quote = *value == '\'' ? strchr(value + 1, '\'') : nullptr;
            const char *end = quote != nullptr ? quote + 1 : value + strcspn(value, BLANKS);
            return (struct span){words, end, unquote(arena, value, end)};
        }
        words = word + strcspn(word, BLANKS);
    }
    return (struct span){words, words, nullptr};
}

static const char *replace(struct arena *arena, const char *text, struct span span, const char *by)
{
    return arena_printf(arena, "%.*s%s%s", (int)(span.begin - text), text, by, span.end);
}

const char *hub_conf_get(const struct hub_conf *conf, const char *name)
{
    return find_variable(conf, name).value;
}

const char *hub_conf_get_option(const struct hub_conf *conf, const char *option)
{
    const char *words = find_variable(conf, "OPTIONS").value;
    return words != nullptr ? find_option(conf->arena, words, option).value : nullptr;
}

bool hub_conf_set(struct hub_conf *conf, const char *name, const char *value)
{
    struct span old = find_variable(conf, name);
    if (old.value == nullptr || strpbrk(value, "\\\"\n\r") != nullptr) {
        return false;
    }
    if (!str_equal(old.value, value)) {
        const char *edge = old.begin == old.end ? "\n" : "";
        conf->text = replace(conf->arena, conf->text, old,
                             arena_printf(conf->arena, "%s%s=\"%s\"%s", edge, name, value, edge));
    }
    return true;
}

bool hub_conf_set_option(struct hub_conf *conf, const char *option, const char *value)
{
    const char *words = find_variable(conf, "OPTIONS").value;
    if (words == nullptr) {
        return false;
    }
    struct span old = find_option(conf->arena, words, option);
    const char *by = value != nullptr ? arena_printf(conf->arena, " %s %s", option, value) : "";
    return hub_conf_set(conf, "OPTIONS", replace(conf->arena, words, old, by));
}
