/* A speech synthesiser that is another program. It reads one line of text from its standard input
 * and writes a WAV file to its standard output. No shell is involved, and the text is never an
 * argument. Any thread may call these functions. */
#ifndef LIB_SPEECH_COMMAND_H
#define LIB_SPEECH_COMMAND_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/env.h"
#include "base/status.h"

struct voice_call {
    const char *command; /* a program and its arguments, separated by spaces */
    const char *text;
    const struct env *env;
    int64_t limit_ms;
    /* Called many times a second while the program runs. Returning false kills the program. */
    bool (*is_wanted)(void *ctx);
    void *ctx;
};

enum voice_outcome { VOICE_SPOKEN, VOICE_FAILED, VOICE_LATE, VOICE_UNWANTED };

/* Runs the program and appends its sound to out, as wave_pack makes it. After VOICE_FAILED and
 * VOICE_LATE, why has the reason, which never quotes the text. The program's process group and its
 * temporary files are gone when this returns. */
enum voice_outcome voice_command_run(const struct voice_call *call, struct buf *out, char *why,
                                     size_t why_size);
/* A hash of the command, and of the size and date of every file that it names. */
uint64_t voice_command_stamp(const char *command);
/* Whether a text may be given to such a program. A text with three digits in a row may not: it can
 * hold a phone number, which only lib/speech/number.h is known to read digit by digit. */
bool voice_command_suits(const char *text);

#endif
