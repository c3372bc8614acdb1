/* Tests how the hub runs the program that draws the editor's previews, with shell scripts standing
 * in for that program. */
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include <errno.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include "base/scope.h"
#include "base/str.h"
#include "hub/preview/previews.h"
#include "support/check.h"
#include "support/fixture.h"

struct stage {
    char folder[FOLDER_SIZE];
    struct env env;
    /* The fake clock advances `now_ms` by `step_ms` whenever it is read. */
    atomic_llong now_ms, step_ms;
    struct previews *previews;
    struct arena arena;
};

static int64_t read_clock(void *ctx)
{
    struct stage *stage = ctx;
    return atomic_fetch_add(&stage->now_ms, atomic_load(&stage->step_ms));
}

static void hash_input([[maybe_unused]] void *ctx, const void *data, size_t len,
                       unsigned char out[HASH_SIZE])
{
    memset(out, 0, HASH_SIZE);
    memcpy(out, data, len < HASH_SIZE ? len : HASH_SIZE);
}

static const char *program_path(struct stage *stage)
{
    return arena_printf(&stage->arena, "%s/yizhan-preview", stage->folder);
}

static void install(struct stage *stage, const char *script)
{
    FILE *file = fopen(program_path(stage), "w");
    CHECK(file != nullptr && fprintf(file, "#!/bin/sh\n%s\n", script) > 0 && fclose(file) == 0);
    CHECK_INT(chmod(program_path(stage), S_IRWXU), 0);
}

static void begin(struct stage *stage)
{
    *stage = (struct stage){.env = {.ctx = stage, .mono_ms = read_clock, .hash = hash_input}};
    folder_make(stage->folder);
    stage->previews = previews_create(&stage->env, program_path(stage));
}

static void end(struct stage *stage)
{
    /* No child process is left behind. */
    CHECK(waitpid(-1, nullptr, WNOHANG) == -1 && errno == ECHILD);
    previews_destroy(stage->previews);
    arena_fini(&stage->arena);
    fixture_remove(stage->folder);
}

static enum preview_outcome report(struct stage *stage, const char *input)
{
    char key[PREVIEW_KEY_SIZE];
    struct preview_bytes bytes;
    SCOPED_ARENA arena = {};
    return previews_report(stage->previews, "li", input, LANG_ZH, key, &arena, &bytes);
}

static void test_a_failure_is_named_and_not_remembered(void)
{
    static const char *const failing[] = {"kill -KILL $$", "echo half; exit 2",
                                          "exec head -c 20000000 /dev/zero"};
    struct stage stage;
    begin(&stage);
    CHECK_INT(report(&stage, "a"), PREVIEW_MISSING);
    for (size_t i = 0; i < sizeof failing / sizeof failing[0]; i++) {
        install(&stage, failing[i]);
        CHECK_INT(report(&stage, "a"), PREVIEW_FAILED);
    }
    install(&stage, "cat");
    CHECK_INT(report(&stage, "a"), PREVIEW_DONE);
    end(&stage);
}

static void test_a_program_that_closes_its_output_and_hangs_is_ended(void)
{
    struct stage stage;
    begin(&stage);
    install(&stage, "exec sleep 600 >&-");
    stage.step_ms = CHILD_LIMIT_MS / 20;
    CHECK_INT(report(&stage, "a"), PREVIEW_FAILED);
    end(&stage);
}

static void test_pictures_belong_to_their_member_and_expire(void)
{
    struct stage stage;
    struct preview_page page = {LANG_EN, true, 2};
    struct preview_bytes bytes;
    char key[PREVIEW_KEY_SIZE];
    begin(&stage);
    install(&stage, "cat; printf ' %s' \"$@\"");
    CHECK_INT(previews_report(stage.previews, "li", "a", LANG_ZH, key, &stage.arena, &bytes),
              PREVIEW_DONE);
    CHECK_INT(previews_picture(stage.previews, "li", key, page, &stage.arena, &bytes),
              PREVIEW_DONE);
    CHECK_STR(bytes.data, "a --lang en --page 2 --large");
    CHECK_INT(previews_picture(stage.previews, "wang", key, page, &stage.arena, &bytes),
              PREVIEW_UNKNOWN);
    for (int i = 0; i < PREVIEWS_KEPT_MAX / 2; i++) {
        CHECK_INT(report(&stage, arena_printf(&stage.arena, "%d", i)), PREVIEW_DONE);
    }
    CHECK_INT(previews_picture(stage.previews, "li", key, page, &stage.arena, &bytes),
              PREVIEW_UNKNOWN);
    end(&stage);
}

static void test_the_first_picture_comes_with_the_report(void)
{
    struct stage stage;
    struct preview_bytes bytes;
    char key[PREVIEW_KEY_SIZE];
    begin(&stage);
    install(&stage, "cat; printf '\\n%s' \"$@\"");
    CHECK_INT(previews_report(stage.previews, "li", "a", LANG_EN, key, &stage.arena, &bytes),
              PREVIEW_DONE);
    CHECK_STR(bytes.data, "a");
    install(&stage, "exit 1");
    struct preview_page page = {.lang = LANG_EN, .number = 1};
    CHECK_INT(previews_picture(stage.previews, "li", key, page, &stage.arena, &bytes),
              PREVIEW_DONE);
    CHECK_STR(bytes.data, "--lang\nen\n--page\n1\n--report");
    page.is_large = true;
    CHECK_INT(previews_picture(stage.previews, "li", key, page, &stage.arena, &bytes),
              PREVIEW_FAILED);
    end(&stage);
}

int main(void)
{
    test_the_first_picture_comes_with_the_report();
    test_a_failure_is_named_and_not_remembered();
    test_a_program_that_closes_its_output_and_hangs_is_ended();
    test_pictures_belong_to_their_member_and_expire();
    return check_done();
}
