/* Tests that the kiosk and the web forms enforce the limits that the content sets for the answer to
 * a form's question. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/world.h"
#include "service/intent/compose.h"
#include "service/web_form/phone_in_answers.h"
#include "support/check.h"

static const char form[] = "elder-fit";

/* Opens a request form with two questions. `question` holds the JSON members of the first. */
static const struct request_kind *open_form(struct world *world, const char *question)
{
    SCOPED_BUF members = {};
    buf_printf(&members,
               "{\"fields\":[{\"id\":\"what\",\"class\":\"open\",\"label\":{\"zh\":\"甲\"},%s},"
               "{\"id\":\"more\",\"class\":\"open\",\"label\":{\"zh\":\"乙\"},\"kind\":\"number\","
               "\"min\":1,\"max\":2}]}",
               question);
    app_wipe(&world->app, SCREEN_HOME, &world->effects);
    world_publish_changed(world, "kiosk-config", "request", form, members.data);
    app_go(&world->app, SCREEN_FORM, form);
    return catalogue_find_request(world->app.setup.catalogue, form);
}

static bool shows(struct world *world, const char *words)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&world->app), &text);
    return strstr(text.data, words) != nullptr;
}

static bool goes_on(struct world *world)
{
    CHECK(world_tap(world, "#form.next"));
    return shows(world, "field.more");
}

static const char *get_typed(const struct phone_in *call, const char *name)
{
    return str_equal(name, phone_in_name(call, &call->kind->fields[0], "")) ? call->typed : "";
}

/* Returns whether the web form accepts this text. Phones, the desk and the API share the parser
 * that is used here. */
static bool web_takes(struct world *world, const struct request_kind *kind, const char *text)
{
    static struct draft draft;
    SCOPED_ARENA arena = {};
    struct phone_in call = {
        .store = world->reader, .arena = &arena, .kind = kind, .get = get_typed, .typed = text};
    phone_in_read_request(&call, &draft);
    return call.errors == nullptr && str_equal(draft.answers[0].text, text);
}

static void test_longest_text(struct world *world)
{
    constexpr int MOST = 500;
    const struct request_kind *kind =
        open_form(world, "\"kind\":\"text\",\"required\":true,\"max\":500,"
                         "\"options\":[{\"id\":\"a\",\"name\":{\"zh\":\"楼道的灯坏了请来修\"}}]");
    struct draft *draft = &world->app.visit.draft;
    struct intent *intent = xalloc(sizeof *intent);
    const struct buf no_note = {};
    SCOPED_BUF text = {};
    for (int i = 0; i < MOST / 10; i++) {
        CHECK(world_tap(world, "#field.what.a"));
    }
    app_screen(&world->app)->key(&world->app, 0x7AD9, &world->effects);
    /* This is one character too many. */
    app_screen(&world->app)->key(&world->app, 0x7AD9, &world->effects);
    CHECK_INT(utf8_count(draft->answers[0].text), MOST);
    CHECK(shows(world, "请来修站") && shows(world, "写满了，最多 500 字"));
    CHECK(intent_compose(draft, world->app.setup.catalogue, 0, &no_note, intent));
    CHECK(strstr(intent->file.fields, draft->answers[0].text) != nullptr);
    free(intent);

    for (int i = 0; i < MOST; i++) {
        buf_puts(&text, "𠮷"); /* This character takes four bytes in UTF-8. */
    }
    CHECK(web_takes(world, kind, text.data));
    buf_putc(&text, 'a');
    CHECK(!web_takes(world, kind, text.data));
}

/* A tapped phrase is added whole even if it is too long, and the visitor cannot go on until the
 * text fits. */
static void test_too_long_a_text_is_kept(struct world *world)
{
    open_form(world, "\"kind\":\"text\",\"max\":8,"
                     "\"options\":[{\"id\":\"a\",\"name\":{\"zh\":\"楼道的灯坏了请来修\"}}]");
    CHECK(world_tap(world, "#field.what.a") && !goes_on(world));
    CHECK(shows(world, "请来修") && shows(world, "已写 9 字，最多 8 字"));
    CHECK(shows(world, "请删短一点"));
    app_screen(&world->app)->key(&world->app, EVENT_KEY_DELETE, &world->effects);
    world->app.is_stale = true;
    CHECK(goes_on(world));
}

static void test_longest_name(struct world *world)
{
    constexpr int MOST = 60;
    open_form(world, "\"kind\":\"text\"");
    app_go(&world->app, SCREEN_NAME, form);
    (void)world_tap(world, "#name.write");
    for (int i = 0; i <= MOST; i++) {
        world->app.is_stale = true;
        CHECK(shows(world, "写满了，最多 60 字") == (i == MOST));
        app_screen(&world->app)->key(&world->app, 0x7AD9, &world->effects);
    }
    CHECK_INT(utf8_count(world->app.visit.draft.contact.name), MOST);
}

/* In large type on a wide screen, the longest allowed answer is taller than one page of the form's
 * review. All of it must still be shown. */
static void test_long_answer_is_reviewed_whole(void)
{
    constexpr int WIDTH = 1920;
    constexpr int HEIGHT = 1080;
    constexpr int MOST = 500;
    constexpr int PAGES_MAX = 16;
    static const char sign[] = "驿";
    static struct world world;
    size_t shown = 0;
    world_open(&world, "kiosk-config", &world_measure, WIDTH, HEIGHT);
    world_set_screens(&world, 156);
    open_form(&world, "\"kind\":\"text\",\"max\":500");
    CHECK(world_tap(&world, "#nav.large"));
    for (int i = 0; i < MOST; i++) {
        app_screen(&world.app)->key(&world.app, 0x9A7F, &world.effects);
    }
    app_go(&world.app, SCREEN_REVIEW, form);
    for (int page = 0; page < PAGES_MAX; page++) {
        const struct draw_list *list = app_frame(&world.app);
        const struct draw_cmd *next = draw_find_id(list, "nav.next");
        CHECK(next != nullptr);
        for (size_t i = 0; next != nullptr && i < list->n; i++) {
            const struct draw_cmd *cmd = &list->cmds[i];
            /* The paging buttons are below the right column only, so the left one may reach further
             * down. */
            int foot = next->box.y + (cmd->box.x < WIDTH / 2 ? next->box.h : 0);
            if (cmd->kind == DRAW_TEXT && str_starts(cmd->text.utf8, sign) &&
                cmd->box.y + cmd->box.h <= foot) {
                shown += utf8_count(cmd->text.utf8);
            }
        }
        if (shown >= MOST || !world_tap(&world, "#nav.next")) {
            break;
        }
    }
    CHECK_INT(shown, MOST);
    world_close(&world);
}

#define CHOICES                                                                                    \
    "\"kind\":\"choices\",\"options\":[{\"id\":\"a\",\"name\":{\"zh\":\"一\"}},"                   \
    "{\"id\":\"b\",\"name\":{\"zh\":\"二\"}},{\"id\":\"c\",\"name\":{\"zh\":\"三\"}}],"

static void test_least_choices(struct world *world)
{
    const struct request_kind *kind = open_form(world, CHOICES "\"required\":true,\"min\":2");
    CHECK(world_tap(world, "#field.what.a") && !goes_on(world));
    CHECK(shows(world, "请选 2 到 3 样"));
    CHECK(world_tap(world, "#field.what.b") && goes_on(world));

    /* A tile that preselects one option does not answer a question that needs at least two. */
    draft_begin_request(&world->app.visit.draft, kind);
    draft_settle(&world->app.visit.draft, kind, "what.a");
    CHECK(!world->app.visit.draft.answers[0].is_settled);
}

static void test_a_hint_does_not_hide_the_limit(struct world *world)
{
    open_form(world, CHOICES "\"max\":2,\"hint\":{\"zh\":\"丙丁\"}");
    CHECK(shows(world, "丙丁") && shows(world, "请选 1 到 2 样"));
}

static void test_optional_takes_none_or_enough(struct world *world)
{
    open_form(world, CHOICES "\"min\":2");
    CHECK(world_tap(world, "#field.what.a") && !goes_on(world));
    CHECK(shows(world, "请选 2 到 3 样"));
    CHECK(world_tap(world, "#field.what.a") && goes_on(world));
}

/* The content check allows a minimum above the number of options, so the visitor must still be able
 * to finish the form. */
static void test_min_above_the_options(struct world *world)
{
    open_form(world, CHOICES "\"required\":true,\"min\":5");
    CHECK(world_tap(world, "#field.what.a") && world_tap(world, "#field.what.b"));
    CHECK(!goes_on(world));
    CHECK(world_tap(world, "#field.what.c") && goes_on(world));
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    test_longest_text(&world);
    test_too_long_a_text_is_kept(&world);
    test_longest_name(&world);
    test_least_choices(&world);
    test_a_hint_does_not_hide_the_limit(&world);
    test_optional_takes_none_or_enough(&world);
    test_min_above_the_options(&world);
    world_close(&world);
    test_long_answer_is_reviewed_whole();
    return check_done();
}
