/* Tests which cover picture an event gets, and which descriptions of the event include it. */
#include "support/check.h"

#include <unistd.h>

#include "base/scope.h"
#include "core/content/catalogue/cover.h"
#include "service/describe/event.h"
#include "service/describe/session.h"
#include "service/registry/features.h"

#define EVENT(id, category, icon, more)                                                            \
    {"series", id,                                                                                 \
     "{\"id\":\"" id "\",\"order\":1,\"category\":\"" category "\",\"icon\":\"" icon "\","         \
     "\"starts\":\"09:00\",\"ends\":\"10:00\",\"capacity\":9,\"repeat\":{\"every\":\"day\"}," more \
     "}"}
#define CATEGORY(id, icon)                                                                         \
    {"category", id,                                                                               \
     "{\"id\":\"" id "\",\"order\":1,\"name\":\"N\",\"of\":\"activities\",\"icon\":\"" icon "\"}"}
#define CHOSEN "\"cover\":\"film\",\"photo\":\"own\""

static const struct content_row rows[] = {
    CATEGORY("arts", "palette"),
    CATEGORY("other", "box"),
    {"photo", "own",
     "{\"id\":\"own\",\"order\":1,\"name\":\"N\",\"picture\":\"00\",\"width\":900,\"height\":600}"},
    EVENT("by-icon", "arts", "scissors", "\"name\":\"A\""),
    EVENT("by-category", "arts", "box", "\"name\":\"B\""),
    EVENT("new", "arts", "calendar", "\"name\":\"G\""),
    EVENT("new-other", "other", "calendar", "\"name\":\"H\""),
    EVENT("named", "arts", "calendar", "\"name\":\"骑手免费理发\""),
    EVENT("couplets", "arts", "calendar", "\"name\":\"写春联\""),
    EVENT("festive", "arts", "lantern", "\"name\":\"I\""),
    EVENT("by-default", "other", "box", "\"name\":\"C\""),
    EVENT("chosen", "arts", "scissors", "\"name\":\"D\"," CHOSEN),
    EVENT("newer", "arts", "scissors", "\"name\":\"E\",\"cover\":\"later\",\"photo\":\"gone\""),
    EVENT("secret", "arts", "heart",
          "\"name\":\"F\",\"station\":\"here\",\"confidential\":true,\"shown\":\"Talk\"," CHOSEN),
    EVENT("twin", "arts", "scales", "\"name\":\"Talk\",\"station\":\"here\"," CHOSEN),
    EVENT("namesake", "arts", "scales", "\"name\":\"Talk\",\"station\":\"there\""),
};

static void test_order_of_choice(const struct catalogue *catalogue)
{
    static const struct {
        const char *event, *photo, *drawing, *icon;
    } cases[] = {
        {"by-icon", "", "haircut", "scissors"},
        {"by-category", "", "craft", "box"},
        {"by-default", "", "general", "box"},
        {"chosen", "own", "film", "scissors"},
        {"newer", "", "haircut", "scissors"},
        {"secret", "", "general", "calendar"},
        {"twin", "", "general", "calendar"},
        {"namesake", "", "legal", "scales"},
        {"new", "", "craft", "calendar"},
        {"new-other", "", "general", "calendar"},
        {"festive", "", "general", "lantern"},
        {"named", "", "haircut", "calendar"},
        {"couplets", "", "calligraphy", "calendar"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct event_cover cover =
            cover_find(catalogue, catalogue_find_series(catalogue, cases[i].event));
        CHECK_STR(cover.photo != nullptr ? cover.photo->id : "", cases[i].photo);
        CHECK_STR(cover.drawing, cases[i].drawing);
        CHECK_STR(cover.icon, cases[i].icon);
    }
}

static void test_descriptions(const struct catalogue *catalogue, struct arena *arena)
{
    const struct describer by = {.catalogue = catalogue, .arena = arena};
    const struct series *event = catalogue_find_series(catalogue, "chosen");
    const struct session_info info = {.series = event, .mark = SESSION_OVER};
    const struct event_cover shown[] = {
        describe_event(&by, event, nullptr, false).cover, describe_event_entry(&by, event).cover,
        describe_session(&by, &info, (struct session_choice){}).cover,
        describe_session_entry(&by, &info, LISTED_IN_BRIEF).cover};
    for (size_t i = 0; i < sizeof shown / sizeof shown[0]; i++) {
        CHECK(shown[i].photo == catalogue->photos && shown[i].drawing != nullptr);
    }
    const struct event_cover personal[] = {
        describe_event(&by, event, nullptr, true).cover,
        describe_session(&by, &info, (struct session_choice){.is_personal = true}).cover};
    for (size_t i = 0; i < sizeof personal / sizeof personal[0]; i++) {
        CHECK(personal[i].photo == nullptr && personal[i].drawing == nullptr);
    }
}

static void test_every_cover_is_drawn_and_named(struct arena *arena)
{
    CHECK(cover_count() >= 18);
    for (size_t i = 0; i < cover_count(); i++) {
        CHECK(access(arena_printf(arena, "assets/covers/%s.svg", cover_id_at(i)), R_OK) == 0);
        CHECK(cover_say_name(LANG_ZH, cover_id_at(i)) != nullptr);
        CHECK(cover_say_name(LANG_EN, cover_id_at(i)) != nullptr);
    }
    CHECK_STR(cover_find_by_icon("pen"), "calligraphy");
    CHECK_STR(cover_find_by_icon("pencil"), "after-school");
    CHECK(cover_find_by_icon("penc") == nullptr && cover_find_by_icon("") == nullptr);
}

int main(void)
{
    SCOPED_ARENA arena = {};
    struct catalogue catalogue;
    char why[200] = "";
    enum status status = catalogue_load(mechanisms, rows, sizeof rows / sizeof rows[0], 1, &arena,
                                        &catalogue, why, sizeof why);
    CHECK_STR(why, "");
    if (status == OK) {
        test_order_of_choice(&catalogue);
        test_descriptions(&catalogue, &arena);
    }
    test_every_cover_is_drawn_and_named(&arena);
    return check_done();
}
