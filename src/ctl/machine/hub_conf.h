/* Reads and changes hub.conf, the environment file of the hub's systemd units. A change keeps all
 * other lines as they are. */
#ifndef CTL_MACHINE_HUB_CONF_H
#define CTL_MACHINE_HUB_CONF_H

#include "base/arena.h"
#include "base/status.h"

struct hub_conf {
    struct arena *arena; /* holds the text and every result */
    const char *text;
};

enum status hub_conf_read(struct arena *arena, const char *path, struct hub_conf *out) MUST_CHECK;
/* Writes the settings back to the file, which keeps its owner and mode. */
enum status hub_conf_write(const struct hub_conf *conf, const char *path) MUST_CHECK;

/* Returns a variable's value, "" if it is missing, or NULL if it has several lines or an escape. */
const char *hub_conf_get(const struct hub_conf *conf, const char *name);
/* Returns the value of a command-line option inside the variable OPTIONS, or NULL. */
const char *hub_conf_get_option(const struct hub_conf *conf, const char *option);

/* These two set a variable, and a command-line option inside the variable OPTIONS. They return
 * false and change nothing if the variable's old or new value has more than one line or needs an
 * escape. An option's value of NULL removes the option. */
bool hub_conf_set(struct hub_conf *conf, const char *name, const char *value);
bool hub_conf_set_option(struct hub_conf *conf, const char *option, const char *value);

#endif
