/* Returns the text of the real kiosk screens, drawn from a kiosk's database. It has a file of its
 * own because the kiosk's and the hub's test fixtures cannot be declared in one file. */
#ifndef SYSTEM_SURFACES_KIOSK_H
#define SYSTEM_SURFACES_KIOSK_H

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

struct kiosk_reader;

/* The texts that the reader returns are allocated in the arena. */
struct kiosk_reader *kiosk_open(struct store *store, instant now, bool is_offline,
                                struct arena *arena);
void kiosk_close(struct kiosk_reader *reader);
const char *kiosk_read_home(struct kiosk_reader *reader, bool is_wide, bool is_large);
/* Returns the text of every list and page to which a home screen or an earlier search leads. A
 * control without words fails the test. */
const char *kiosk_read_all(struct kiosk_reader *reader);
/* Searches for `words`, and returns the text of the results, without the search box itself. */
const char *kiosk_search(struct kiosk_reader *reader, const char *words);
/* Returns the text of all pages of the screen with this name, or NULL if another screen opens in
 * its place. */
const char *kiosk_read_screen(struct kiosk_reader *reader, const char *name, const char *ref,
                              int arg);
/* Returns the text of every question of the form, and of the details of every choice. */
const char *kiosk_read_form(struct kiosk_reader *reader, const struct request_kind *kind);

#endif
