/* What a failing test says last: run with a word behind its name, this one fails on purpose. */
#include <stdio.h>
#include <string.h>

#include "support/check.h"

enum { SAID_SIZE = 4096 };

static int fail_amid_a_log(void)
{
    fprintf(stderr, "info: before\n");
    CHECK_STR("demo-2", "demo-1");
    fprintf(stderr, "info: between\n");
    CHECK_INT(6 * 9, 42);
    fprintf(stderr, "info: after\n");
    return check_done();
}

/* Names and numbers, and no log around them. */
static void test_the_last_line(const char *program)
{
    char command[SAID_SIZE], said[SAID_SIZE] = "";
    (void)snprintf(command, sizeof command, "'%s' fail 2>&1", program);
    FILE *pipe = popen(command, "r");
    CHECK(pipe != NULL);
    if (pipe == NULL) {
        return;
    }
    size_t len = fread(said, 1, sizeof said - 1, pipe);
    CHECK(pclose(pipe) != 0);
    CHECK(len > 0 && said[len - 1] == '\n');
    said[len > 0 ? len - 1 : 0] = '\0';
    const char *before = strrchr(said, '\n'), *last = before != NULL ? before + 1 : said;
    CHECK(strstr(last, "2 checks failed") != NULL);
    CHECK(strstr(last, "test_check.c:") != NULL);
    CHECK(strstr(last, "got “demo-2”, expected “demo-1”") != NULL);
}

int main(int argc, char **argv)
{
    if (argc > 1) {
        return fail_amid_a_log();
    }
    test_the_last_line(argv[0]);
    return check_done();
}
