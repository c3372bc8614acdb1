/* Tests 说一说 (voice search) and the automatic transcripts of voice notes. The test supplies the
 * microphone's events. */
#include "base/str.h"
#include "core/i18n/msg/listening.h"
#include "kiosk/screens/forms/flow.h"
#include "kiosk/visitor.h"

static void start_visit(struct world *world)
{
    app_wipe(&world->app, SCREEN_HOME, &world->effects);
    world_wait(world, 2000);
    buf_clear(&world->all_heard);
    buf_puts(&world->all_heard, "\n");
}

static void answer(struct world *world, int64_t id, const char *words)
{
    struct note_news news = {.id = id, .kind = NOTE_HEARD};
    CHECK(str_copy(news.words, sizeof news.words, words));
    world_event(world, (struct event){.kind = EVENT_NOTE, .note = &news});
}

static void say(struct world *world, const char *button, const char *words)
{
    touch(world, button);
    touch(world, "listen.stop");
    answer(world, listen_find_awaited(&world->app), words);
}

static bool was_read(const struct world *world, const char *words)
{
    return strstr(world->all_heard.data, words) != nullptr;
}

static int64_t count_ops(struct world *world)
{
    return db_int(store_db(world->store), -1, "SELECT count(*) FROM op", "");
}

static void test_it_needs_both_devices(struct world *world)
{
    for (int i = 0; i < 4; i++) {
        world->app.setup.can_record = i & 1;
        world->app.setup.can_recognise = i & 2;
        start_visit(world);
        CHECK_INT(has(world, "home.listen"), i == 3);
        touch(world, "home.search");
        CHECK_INT(has(world, "search.listen"), i == 3);
    }
}

static void test_the_loudspeaker(struct world *world)
{
    start_visit(world);
    touch(world, "nav.speak home.listen");
    CHECK(was_read(world, "紧急求助") && world->heard.len == 0);
    touch(world, "nav.speak");
    CHECK(listen_is_recording(&world->app) && world->heard.len == 0);

    start_visit(world);
    say(world, "home.listen", "我家水管漏了");
    CHECK(shows(world, "我家水管") && was_read(world, "小修") && !was_read(world, "我家水管"));

    const struct request_kind *kind =
        catalogue_find_request(world->app.setup.catalogue, "mediation");
    start_visit(world);
    say(world, "home.listen", kind->name.zh);
    CHECK(was_read(world, "请看屏幕") && world->app.visit.finder.state == FINDER_FOUND);
    world_end_speech(world);
    touch(world, "nav.speak");
    CHECK(was_read(world, "您要哪一项") && !was_read(world, kind->name.zh) &&
          !was_read(world, kind->line.zh));
}

static void test_speech_alone_does_nothing(struct world *world)
{
    int64_t before = count_ops(world);
    start_visit(world);
    say(world, "home.listen", "我不想活了");
    CHECK(shows(world, "12356") && was_read(world, "请看屏幕") && !was_read(world, "12356"));
    start_visit(world);
    say(world, "home.listen", "着火了");
    CHECK(was_read(world, "119") && has(world, "crisis.call"));
    start_visit(world);
    say(world, "home.listen", "骆驼");
    CHECK(shows(world, "没找到"));
    touch(world, "nav.home");
    CHECK(world->app.visit.listening.words[0] == '\0' &&
          world->app.visit.listening.ogg.data == nullptr);
    start_visit(world);
    CHECK_INT(count_ops(world), before);
}

static void test_two_failures(struct world *world)
{
    start_visit(world);
    say(world, "home.listen", "");
    CHECK(was_read(world, "没听清楚") && !has(world, "listen.note"));
    touch(world, "listen.again listen.stop");
    world_wait(world, 5000);
    world_wait(world, LISTEN_ANSWER_MS);
    CHECK(shows(world, "没反应过来") && has(world, "listen.call"));
    CHECK_INT(listen_find_awaited(&world->app), 0);
    touch(world, "listen.note note.start note.stop note.keep");
    CHECK(draft_has_note(&world->app.visit.draft));
    /* The recogniser's transcript may arrive after the visitor has chosen to keep the voice
     * note. */
    answer(world, listen_find_awaited(&world->app), "我不想活了");
    CHECK(shows(world, "12356"));
    touch(world, "note.forget");
    CHECK(!shows(world, "12356") && world->app.visit.note.words[0] == '\0');
}

static void test_a_late_answer_reaches_nobody(struct world *world)
{
    static const char *const ways_out[] = {"nav.end", "nav.back", "nav.call nav.home",
                                           "nav.sos nav.home"};
    for (size_t i = 0; i < 2 * (sizeof ways_out / sizeof ways_out[0]); i++) {
        start_visit(world);
        touch(world, "home.listen listen.stop");
        world_wait(world, i % 2 == 0 ? 0 : 5000);
        int64_t first = listen_find_awaited(&world->app);
        touch(world, ways_out[i / 2]);
        CHECK(first != 0 && listen_find_awaited(&world->app) == 0);
        touch(world, "home.listen listen.stop");
        answer(world, first, "我家水管漏了");
        CHECK(shows(world, "正在帮您找"));
        answer(world, listen_find_awaited(&world->app), "我想理发");
        CHECK(shows(world, "理发") && !shows(world, "水管"));
    }
}

static void test_a_question_offers_her_words(struct world *world)
{
    start_visit(world);
    say(world, "home.listen", "我家水管漏了");
    app_go(&world->app, SCREEN_FORM, "home-repair");
    touch(world, "field.what.other");
    CHECK(!draft_has_note(&world->app.visit.draft));
    touch(world, "listen.use");
    CHECK(shows(world, "语音 4 秒") && shows(world, "我家水管漏了") &&
          world->app.visit.note.ogg.len > 0);
    touch(world, "note.forget");
    CHECK(has(world, "listen.use") && world->app.visit.note.ogg.len == 0);
}

static void test_a_slow_draft_loses_no_request(struct world *world)
{
    enum { ANSWERED, LATE, LEFT, ENDINGS };
    for (int ending = 0; ending < ENDINGS; ending++) {
        start_visit(world);
        touch(world, "visitor.rider menu.voice");
        int64_t before = count_ops(world);
        touch(world, "submit");
        CHECK_INT(count_ops(world), before);
        if (ending == ANSWERED) {
            answer(world, listen_find_awaited(&world->app), "我不想活了");
            CHECK(shows(world, "12356"));
        } else if (ending == LATE) {
            world_wait(world, NOTE_WORDS_WAIT_MS);
        } else {
            touch(world, "nav.end");
        }
        CHECK_INT(count_ops(world), before + 1);
    }
}

static void test_the_review_shows_what_is_sent(struct world *world)
{
    const struct draft *draft = &world->app.visit.draft;
    start_visit(world);
    say(world, "home.listen", "我家水管漏了");
    touch(
        world,
        "found.request.home-repair item.go field.what.leak form.next place.fangji place.3 place.2 place.301 field.name key.王 name.done");
    world_type(world, "13812345678", 300);
    world_wait(world, 1000);
    CHECK(!draft_has_note(draft));
    touch(world, "contact.agree sharing.no");
    CHECK(shows(world, "我家水管漏了") && draft_has_note(draft));
    touch(world, "note.forget");
    CHECK(!shows(world, "我家水管漏了") && world->app.visit.note.ogg.len == 0);
    touch(world, "nav.back sharing.no");
    CHECK(shows(world, "还没附上") && !draft_has_note(draft));
    touch(world, "listen.use");
    CHECK(shows(world, "我家水管漏了") && draft_has_note(draft));
}

static void test_an_anonymous_visitor_keeps_her_voice(struct world *world)
{
    start_visit(world);
    say(world, "home.listen", "我有话要说");
    app_go(&world->app, SCREEN_FORM, "message");
    world->app.visit.draft.contact.has_agreed = true;
    flow_to_review(&world->app);
    CHECK(shows(world, "还没附上") && !shows(world, "我有话要说") &&
          !draft_has_note(&world->app.visit.draft));
}

static void test_a_slow_answer_is_still_shown(struct world *world)
{
    start_visit(world);
    touch(world, "home.listen");
    CHECK(has(world, "nav.sos"));
    touch(world, "listen.stop");
    world_wait(world, 5000);
    CHECK(was_read(world, "驿站机有点慢") && has(world, "listen.call") && !shows(world, "普通话"));
    answer(world, listen_find_awaited(&world->app), "我家水管漏了");
    CHECK(was_read(world, "小修"));
}

static void test_weak_results_are_left_out(struct world *world)
{
    start_visit(world);
    say(world, "home.listen", "我家水管漏了");
    CHECK(shows(world, "小修") && !shows(world, "志愿"));
    say(world, "listen.again", "老人摔倒了起不来");
    CHECK(has(world, "crisis.call") && world->app.visit.finder.n == 1 && !shows(world, "驿站设施"));
}

static void test_two_silences(struct world *world)
{
    start_visit(world);
    for (int i = 0; i < 2; i++) {
        touch(world, i == 0 ? "home.listen" : "listen.again");
        struct note_news news = {.id = listen_find_awaited(&world->app), .kind = NOTE_SILENT};
        world_event(world, (struct event){.kind = EVENT_NOTE, .note = &news});
        CHECK_INT(was_read(world, "话筒可能坏了"), i == 1);
    }
}

static void test_the_examples_work(struct world *world, bool has_repairs)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        for (int is_repair = 0; is_repair < 2; is_repair++) {
            const char *example =
                text_get(lang, is_repair ? MSG_LISTEN_EXAMPLE_REPAIR : MSG_LISTEN_EXAMPLE_HOURS);
            start_visit(world);
            touch(world,
                  lang == LANG_EN ? "nav.lang home.listen listen.stop" : "home.listen listen.stop");
            CHECK_INT(shows(world, example), has_repairs || !is_repair);
            answer(world, listen_find_awaited(&world->app), example);
            CHECK_INT(world->app.visit.finder.state, FINDER_FOUND);
        }
    }
}

static void test_the_columns_are_level(struct world *world)
{
    start_visit(world);
    say(world, "home.listen", "");
    say(world, "listen.again", "我想理发");
    const struct draw_cmd *left = draw_find_id(app_frame(&world->app), "found.service.haircut");
    const struct draw_cmd *right = draw_find_id(app_frame(&world->app), "listen.note");
    CHECK(left != nullptr && right != nullptr && left->seen.y == right->seen.y);
}

int main(void)
{
    static struct world world;
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    world.note_s = 4;
    test_it_needs_both_devices(&world);
    test_the_loudspeaker(&world);
    test_speech_alone_does_nothing(&world);
    test_two_failures(&world);
    test_a_late_answer_reaches_nobody(&world);
    test_a_question_offers_her_words(&world);
    test_a_slow_draft_loses_no_request(&world);
    test_the_review_shows_what_is_sent(&world);
    test_an_anonymous_visitor_keeps_her_voice(&world);
    test_a_slow_answer_is_still_shown(&world);
    test_weak_results_are_left_out(&world);
    test_two_silences(&world);
    test_the_examples_work(&world, true);
    world_close(&world);

    world_open_at(&world, "riverside", "kiosk-config", &world_measure, 1080, 1920);
    world.note_s = 4;
    world.app.setup.can_record = world.app.setup.can_recognise = true;
    test_the_examples_work(&world, false);
    world_close(&world);

    world_open(&world, "kiosk-config", &world_measure, 1920, 1080);
    world.note_s = 4;
    world.app.setup.can_record = world.app.setup.can_recognise = true;
    test_the_columns_are_level(&world);
    world_close(&world);
    return check_done();
}
