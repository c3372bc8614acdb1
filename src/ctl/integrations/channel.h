/* The command yizhanctl channel, and its functions for listing and testing message channels, which
 * other commands use too. */
#ifndef CTL_INTEGRATIONS_CHANNEL_H
#define CTL_INTEGRATIONS_CHANNEL_H

#include "ctl/common/ctl.h"

int ctl_channel(int argc, char **argv);
/* Prints every channel with its state, and the remedy if it is failing. It prints no secret. */
void ctl_print_channels(struct ctl *ctl, bool with_templates);
/* Sends a test message through the channel `id`, and prints the messaging service's response.
 * `phone` and `template_name` may be NULL. Returns the exit status. */
int ctl_test_channel(struct ctl *ctl, const struct program *program, const struct hub_keys *keys,
                     const char *id, const char *phone, const char *template_name);

#endif
