#include "hub/web/dispatch/pulse.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "hub/web/counter_private.h"
#include "service/staff_api/news.h"

void pulse_write(const struct pulse *pulse, enum pulse_word word, char out[PULSE_TEXT_SIZE])
{
    if (word == PULSE_OUT) {
        str_copy(out, PULSE_TEXT_SIZE, "out");
    } else {
        (void)snprintf(out, PULSE_TEXT_SIZE, "%s %" PRId64 " %s",
                       word == PULSE_NEWS ? "news" : "same", pulse->after, pulse->member);
    }
}

bool pulse_is_out(struct counter *counter, const struct pulse *pulse)
{
    pthread_mutex_lock(&counter->mutex);
    bool is_in = memcmp(pulse->session->id, pulse->login, sizeof pulse->login) == 0 &&
                 session_is_current(&counter->sessions, pulse->session);
    pthread_mutex_unlock(&counter->mutex);
    return !is_in;
}

static enum pulse_word read_pulse(const struct turn *turn, struct pulse *out)
{
    const char *typed = turn_query(turn, "after");
    int64_t after = 0, last = news_last(turn->store);
    *out = (struct pulse){.after = last, .session = turn->session};
    memcpy(out->member, turn->member.id, sizeof out->member);
    memcpy(out->station, turn->member.station, sizeof out->station);
    memcpy(out->login, turn->session->id, sizeof out->login);
    memcpy(out->phone, turn->session->phone, sizeof out->phone);
    bool is_new = typed == nullptr || !str_to_int(typed, 0, last, &after) ||
                  (after < last && news_since(turn->store, out->station, after));
    return is_new ? PULSE_NEWS : PULSE_SAME;
}

enum counter_next counter_answer_pulse(struct turn *turn)
{
    struct pulse *pulse = arena_alloc(turn->arena, sizeof *pulse);
    char *said = arena_alloc(turn->arena, PULSE_TEXT_SIZE);
    enum pulse_word word = turn->found == SESSION_IN ? read_pulse(turn, pulse) : PULSE_OUT;
    pulse_write(pulse, word, said);
    *turn->answer = (struct counter_answer){
        .status = 200,
        .type = "text/plain",
        .body = said,
        .body_len = strlen(said),
        .waits = word == PULSE_SAME && turn_query(turn, "wait") != nullptr ? pulse : nullptr};
    return COUNTER_ANSWERS;
}
