/* Adds messages to a running hub's outbox from outside, as a command of yizhanctl may:
 *
 *   queue_messages DB alarm|routine post|text|call COUNT REF */
#include <stdio.h>

#include "base/str.h"
#include "ctl/common/ctl.h"
#include "features/notifications/notification.h"

constexpr int ARGUMENTS = 6;
constexpr int COUNT_MAX = 1000;

static enum notification_priority parse_priority(const char *word)
{
    if (str_equal(word, "alarm")) {
        return NOTIFICATION_ALARM;
    }
    if (str_equal(word, "urgent")) {
        return NOTIFICATION_URGENT;
    }
    return NOTIFICATION_ROUTINE;
}

int main(int argc, char **argv)
{
    static const struct program program = {.name = "queue_messages"};
    struct ctl ctl;
    int64_t count = 0;
    if (argc != ARGUMENTS || !str_to_int(argv[4], 1, COUNT_MAX, &count) ||
        ctl_open(&ctl, &program, argv[1], CTL_MUST_EXIST, STORE_READ_WRITE) != 0) {
        return 2;
    }
    char key[100];
    struct notification notification = {
        .key = key,
        .station = "demo",
        .topic = "trial",
        .ref = argv[5],
        .type = "trial.made",
        .priority = parse_priority(argv[2]),
        .text = key,
        .data_json = "{}",
    };
    if (!str_equal(argv[3], "post")) {
        notification.way = str_equal(argv[3], "call") ? MESSAGING_CALL : MESSAGING_TEXT;
        notification.template_name =
            str_equal(argv[3], "call") ? "staff_alarm_call" : "staff_alarm";
        notification.public_phone = "13800138000";
        notification.variables_json =
            "[[\"station\",\"驿站\"],[\"time\",\"23:01\"],[\"what\",\"求助\"]]";
    }
    bool is_good = store_begin(ctl.store) == OK;
    for (int i = 0; is_good && i < count; i++) {
        snprintf(key, sizeof key, "%s %d", argv[5], i);
        is_good = notification_add(ctl.store, &notification, ctl.env.wall(ctl.env.ctx)) > 0;
    }
    is_good = is_good && store_commit(ctl.store) == OK;
    ctl_close(&ctl);
    return is_good ? 0 : 1;
}
