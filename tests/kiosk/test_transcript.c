/* Tests how a speech recogniser's transcript is cleaned, and how the shipped content is searched
 * for words that sound like it. */
#include "base/scope.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/world.h"
#include "service/search/transcript.h"
#include "support/check.h"

#define LONG_GREETING                                                                              \
    "嗯那个就是我今天早上过来的时候啊本来是想要问一问你们这里的，后来呢我又不知道该怎么说，"       \
    "所以现在才来，你们看看能不能行啊，就是那个什么，"

static void test_cleaning(struct arena *arena)
{
    static const char *const cases[][2] = {
        {" 我想理髮。\n", "我想理发。"},
        {"著名的樓著火了", "著名的楼着火了"},
        {"水管\xff漏了\xe6", "水管漏了"},
        {"我想理发,我想理发,我想理发,我想理发,我想", "我想理发,"},
        {"喂喂喂喂喂喂喂喂喂喂喂喂喂喂喝水", "喂喝水"},
        {"幺八八八八八八八八八八，18888888888", "幺八八八八八八八八八八，18888888888"},
        {"借伞。請不吝點贊 訂閱。谢谢", "借伞。谢谢"},
        {"以下是普通话的句子。", ""},
        {"🎼👏水管漏了，3 楼。😡 😷", "水管漏了，3 楼。"},
        {"❓", ""},
        {"🤧𠮷祥路 38℃😊", "𠮷祥路 38℃"},
        {" ……。", ""},
        {"", ""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        CHECK_STR(transcript_clean(arena, cases[i][0]), cases[i][1]);
    }
}

static void test_first_results(struct app *app, struct arena *arena)
{
    static const char *const cases[][2] = {
        {"我想裡法。", "haircut"},
        {"师傅你好,哪里能理发,谢谢。", "haircut"},
        {"我想谢谢小王", "praise"},
        {"亮雪呀。", "bp-sugar"},
        {"尽该松了。", "road"},
        {"登套坏了美人换。", "home-repair"},
        {"属架突管般。", "holiday-care"},
        {"4点半", "half-past-four"},
        {LONG_GREETING "我想亮雪压。", "bp-sugar"},
    };
    const struct finder *finder = &app->visit.finder;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        finder_set_heard(app, transcript_clean(arena, cases[i][0]));
        CHECK(finder->state == FINDER_FOUND && finder->crisis == CRISIS_NONE);
        CHECK_STR(finder->hits[0].id, cases[i][1]);
        CHECK(finder->typed[0] == '\0' && finder->asked[0] == '\0');
    }
    finder_set_heard(app, "买火车漂");
    CHECK(finder->state == FINDER_NOTHING);
}

static void test_crises(struct arena *arena)
{
    static const char *const cases[][2] = {
        {"老公夹爆。", "abuse"},
        {"我妈婚离了。", "illness"},
        {"樓里冒农燕。", "rescue"},
        {"奶奶师宗了", "missing"},
        {"有人处电了", "accident"},
        {LONG_GREETING "我想字纱", "self_harm"},
        {"我要去西班牙,想先理发。", "none"},
        {"我要去洗澡", "none"},
        {"我要去四楼", "none"},
        {"两张照片很相似", "none"},
        {"我想找活干", "none"},
        {"外卖被偷了", "none"},
        {"预防处电的讲座", "none"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        enum crisis crisis = crisis_find_heard(transcript_clean(arena, cases[i][0]));
        const char *found = crisis == CRISIS_NONE ? "none" : crisis_find_help(crisis)->word;
        CHECK_STR(arena_printf(arena, "%s %s", cases[i][0], found),
                  arena_printf(arena, "%s %s", cases[i][0], cases[i][1]));
    }
}

int main(void)
{
    static struct world world;
    SCOPED_ARENA arena = {};
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    test_cleaning(&arena);
    test_first_results(&world.app, &arena);
    test_crises(&arena);
    world_close(&world);
    return check_done();
}
