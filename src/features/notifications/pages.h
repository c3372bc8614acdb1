/* The staff pages of this folder, under the path "messages".
 *
 *   messages[/before/ROW]          the station's messages, newest first
 *   messages/about/TOPIC/REF       those about one record
 *   messages/channels[/ID[/…]]     the channels, and one of them
 *   messages/add/KIND              the form for a new channel
 *   messages/parties[/PARTNER]     how each partner is told; its form has KIND.PARTNER
 *   messages/renew/ID              the same form, for a channel's new URL or keys
 *   messages/phones[/MEMBER[/…]]   staff phone numbers */
#ifndef FEATURES_NOTIFICATIONS_PAGES_H
#define FEATURES_NOTIFICATIONS_PAGES_H

#include "core/pages/ledger.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"

#define MESSAGES_CHANNELS "messages/channels"
#define MESSAGES_PARTIES "messages/parties"
#define MESSAGES_PHONES "messages/phones"

extern const struct ledger message_pages;

/* Adds the title and the tabs of a top page. `path` is that of the chosen tab. */
void message_pages_begin(struct ledger_call *call, const char *path);
/* A row that says who was told what, how, and with which result. */
void message_pages_add_entry(struct ledger_call *call, const struct notification_entry *entry);
const char *message_pages_kind(const struct ledger_call *call, enum messaging_kind kind);
/* Returns the id of the label that says whether a failing channel's calls fail, its texts, or
 * everything. */
enum msg message_pages_failing(const struct channel *channel);
const char *message_pages_template(const struct ledger_call *call, const char *name);
/* The partner's name, or its id once it has left the content. */
const char *message_pages_party(const struct ledger_call *call, const char *party);
void channel_pages_add_row(struct ledger_call *call, const struct channel *channel);
/* Finds the channel with this id, if it serves the station of the page being shown. */
bool message_pages_find(struct ledger_call *call, const char *id, struct channel *out);
/* Adds a row to the page for each duty rota entry whose `member` is not an active account. If `go`
 * is set, only the first gets a row. */
void phone_pages_add_unknown_duties(struct ledger_call *call, const char *go);
void limit_pages_add_rows(struct ledger_call *call, const struct channel *channel, bool may_change);

/* Each of the following shows a page, and returns false if there is no such page for this staff
 * member. */
bool channel_pages_show(struct ledger_call *call);
bool channel_form_show(struct ledger_call *call);
bool limit_pages_show(struct ledger_call *call, const struct channel *channel);
bool party_pages_show(struct ledger_call *call);
bool phone_pages_show(struct ledger_call *call);

#endif
