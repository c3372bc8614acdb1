/* Shows and tests the hub's message channels, for yizhanctl. */
#include <stdio.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/phone.h"
#include "ctl/integrations/channel.h"
#include "ctl/machine/hub_conf.h"
#include "ctl/machine/installation.h"
#include "features/health/health.h"
#include "features/notifications/advice.h"
#include "features/notifications/notification.h"
#include "features/notifications/trial.h"
#include "lib/transport/transport.h"

static void print_templates(struct ctl *ctl, const struct channel *channel, struct arena *arena)
{
    const struct message_template *template = nullptr;
    ctl_say("      at most %d texts a day to residents\n", channel->daily_cap);
    char limits[PHONE_LIMITS_TEXT_SIZE];
    phone_limits_write(&channel->limits, limits);
    ctl_say("      limits for one phone (0: none) %s\n", limits);
    for (size_t i = 0; (template = template_at(i)) != nullptr; i++) {
        const char *id = channel_template_id(ctl->store, channel->id, template_way(template),
                                             template->name, arena);
        ctl_say("      template %-27s %s\n", template->name, id != nullptr ? id : "(not set)");
    }
}

static void print_failure(const struct channel_health *health, const char *subject)
{
    char time[CTL_TIME_SIZE];
    if (health->failing_since != 0) {
        struct advice advice = advice_for(ctl_lang_of_output(), health->last_failure.code);
        ctl_format_time(health->failing_since, time);
        ctl_say("      needs a person: %sfailing since %s. %s (%s). %s\n", subject, time,
                advice.problem, health->last_failure.code, advice.remedy);
    }
}

static const char *name_audience(const struct channel *channel)
{
    if (str_equal(channel->station, HEALTH_TECHNICIAN_STATION)) {
        return "technician";
    }
    return channel->station[0] != '\0' ? "station " : "every station";
}

void ctl_print_channels(struct ctl *ctl, bool with_templates)
{
    SCOPED_ARENA arena = {};
    struct channel *channels = nullptr;
    size_t n = channel_list(ctl->store, nullptr, &arena, &channels);
    if (n == 0) {
        ctl_say("channels         none: alarms reach only screens; see yizhanctl channel --help\n");
    }
    for (const struct channel *channel = channels; channel < channels + n; channel++) {
        char time[CTL_TIME_SIZE];
        bool is_technicians = str_equal(channel->station, HEALTH_TECHNICIAN_STATION);
        ctl_format_time(channel->sent_at, time);
        ctl_say("channel %-12s %-8s %s%s%s%s, last sent %s, %lld queued\n", channel->id,
                messaging_kind_name(channel->kind), name_audience(channel),
                is_technicians ? "" : channel->station,
                channel->party[0] != '\0' ? ", only for partner " : "", channel->party, time,
                (long long)notification_count_queued(ctl->store, channel->id));
        print_failure(&channel->calls, "calls are ");
        print_failure(&channel->texts,
                      messaging_kind_is_provider(channel->kind) ? "texts are " : "");
        if (with_templates && messaging_kind_is_provider(channel->kind)) {
            print_templates(ctl, channel, &arena);
        }
    }
}

/* ---- testing ---- */

struct test {
    struct ctl *ctl;
    const struct program *program;
    struct channel channel;
    struct arena arena;
    struct messaging_message message;
};

static int prepare_for_provider(struct test *test, const char *phone, const char *template_name)
{
    struct store *store = test->ctl->store;
    const char *id = test->channel.id;
    char *dialled = arena_alloc(&test->arena, PHONE_SIZE);
    if (phone == nullptr || !phone_dial(phone, dialled)) {
        return options_complain(test->program,
                                "testing %s needs --phone NUMBER, a whole phone number", id);
    }
    const struct message_template *template = template_name != nullptr
                                                  ? template_find(template_name)
                                                  : trial_template(store, id, MESSAGING_TEXT);
    if (template == nullptr && template_name == nullptr) {
        template = trial_template(store, id, MESSAGING_CALL);
    }
    const char *template_id =
        template != nullptr
            ? channel_template_id(store, id, template_way(template), template->name, &test->arena)
            : nullptr;
    if (template_id == nullptr) {
        return ctl_fail(
            test->program,
            "%s has no id for %s; set one with yizhanctl channel set %s --templates NAME=ID", id,
            template_name != nullptr ? template_name : "any template", id);
    }
    test->message = trial_message(template, test->message.created_at, &test->arena);
    test->message.phone = dialled;
    test->message.template_id = template_id;
    return EXIT_SUCCESS;
}

/* Sets this process's proxy and certificate variables from the installed hub's settings. The result
 * of a channel test is recorded for the channel, so the test must reach the network in the same way
 * as the hub. */
static void adopt_network_settings(struct arena *arena)
{
    static const char *const names[] = {"https_proxy", "HTTPS_PROXY",  "http_proxy",
                                        "all_proxy",   "ALL_PROXY",    "no_proxy",
                                        "NO_PROXY",    "SSL_CERT_FILE"};
    struct installation installation;
    struct hub_conf conf;
    if (!installation_find(&installation) ||
        hub_conf_read(arena, installation.settings, &conf) != OK) {
        return;
    }
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *value = hub_conf_get(&conf, names[i]);
        if (value != nullptr && value[0] != '\0') {
            (void)setenv(names[i], value, 1);
        }
    }
}

/* Asks the provider whether the test message reached the phone. That is not known yet, but the
 * reply shows whether the account's key is allowed to make such queries. */
static void try_question(struct test *test, const struct messaging_account *account,
                         const char *call_id)
{
    struct messaging_message question = test->message;
    question.call_id = call_id;
    enum messaging_pickup reply = transport_send(&test->ctl->env, account, &question).pickup;
    channel_note_reply(test->ctl->store, test->channel.id, question.way, reply);
    if (reply == MESSAGING_FORBIDDEN) {
        struct advice advice =
            advice_for_queries(ctl_lang_of_locale(), account->kind, question.way, &test->arena);
        printf("%s\n%s\n", advice.problem, advice.remedy);
    }
}

static int send_and_report(struct test *test, const struct hub_keys *keys)
{
    const struct env *env = &test->ctl->env;
    struct messaging_account account;
    struct messaging_result result = {.outcome = MESSAGING_BROKEN};
    unsigned char nonce[OP_ID_SIZE];
    char hex[2 * OP_ID_SIZE + 1];
    env->random(env->ctx, nonce, sizeof nonce);
    hex_encode(nonce, sizeof nonce, hex);
    test->message.id = arena_printf(&test->arena, "msg_%s", hex);
    const char *problem =
        channel_open(test->ctl->store, keys, &test->channel, &test->arena, &account);
    if (problem == nullptr) {
        adopt_network_settings(&test->arena);
        result = transport_send(env, &account, &test->message);
    } else {
        str_copy(result.code, sizeof result.code, problem);
    }
    /* A test message that the service refuses is recorded as a broken channel, because a test is
     * tried only once and the channel must not look healthy afterwards. */
    result.outcome = result.outcome == MESSAGING_REFUSED ? MESSAGING_BROKEN : result.outcome;
    channel_note_result(test->ctl->store, test->channel.id, test->message.way, &result,
                        env->wall(env->ctx));
    if (test->message.way != MESSAGING_POST &&
        (result.outcome == MESSAGING_SENT || result.outcome == MESSAGING_UNKNOWN)) {
        channel_count_message(test->ctl->store, keys, &test->channel, &test->message,
                              env->wall(env->ctx));
    }
    if (result.outcome == MESSAGING_SENT) {
        ctl_say("%s accepted the test message; check that it has arrived\n", test->channel.id);
        if (result.call_id[0] != '\0') {
            try_question(test, &account, result.call_id);
        }
        return EXIT_SUCCESS;
    }
    struct advice advice = advice_for(ctl_lang_of_locale(), result.code);
    return ctl_fail(test->program, "the test message through %s %s. %s (%s). %s", test->channel.id,
                    result.outcome == MESSAGING_UNKNOWN ? "may not have been sent" : "was not sent",
                    advice.problem, result.code, advice.remedy);
}

int ctl_test_channel(struct ctl *ctl, const struct program *program, const struct hub_keys *keys,
                     const char *id, const char *phone, const char *template_name)
{
    struct test test = {.ctl = ctl, .program = program};
    if (!channel_find(ctl->store, id, &test.channel)) {
        return ctl_fail(program, "there is no channel “%s”", id);
    }
    test.message = trial_message(nullptr, ctl->env.wall(ctl->env.ctx), &test.arena);
    int exit_status = messaging_kind_is_provider(test.channel.kind)
                          ? prepare_for_provider(&test, phone, template_name)
                          : EXIT_SUCCESS;
    if (exit_status == EXIT_SUCCESS) {
        exit_status = send_and_report(&test, keys);
    }
    arena_wipe(&test.arena);
    arena_fini(&test.arena);
    return exit_status;
}
