/* Tests the parsing of the lists of housing estates and streets that managers type. */
#include "base/scope.h"
#include "core/content/diff/copy.h"
#include "service/setup/nearby.h"
#include "support/check.h"

/* Returns a short form of the parsed places, or "refused". A crossing is followed by the id of the
 * other street. */
static const char *read_list(enum nearby_list list, const char *lines, struct arena *arena)
{
    struct nearby nearby = {};
    json_auto_t *content = json_object();
    nearby.lines[list] = lines;
    bool is_sound =
        nearby_add(&nearby, (struct nearby_target){content, "s", nullptr, ""}, LANG_ZH, arena);
    json_auto_t *all = copy_list(content, list == NEARBY_ESTATES ? "estate" : "road");
    const char *words = "";
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *one = json_array_get(all, i), *spots = json_object_get(one, "landmarks");
        const json_t *run = json_array_get(json_object_get(one, "buildings"), 0);
        words = arena_printf(arena, "%s[%s]", words, json_word(one, "name"));
        if (run != nullptr) {
            words = arena_printf(arena, "%s%d-%d", words,
                                 (int)json_integer_value(json_object_get(run, "first")),
                                 (int)json_integer_value(json_object_get(run, "last")));
        }
        for (size_t k = 0; k < json_array_size(spots); k++) {
            words =
                arena_printf(arena, "%s%s%s/", words, json_word(json_array_get(spots, k), "name"),
                             json_word(json_array_get(spots, k), "crossing"));
        }
    }
    CHECK_INT(nearby.problems[list] == nullptr, is_sound);
    return is_sound ? words : "refused";
}

static const char *const estates[][2] = {
    {" \n", ""},
    {"北苑小区 12 栋\n\n南苑6幢。", "[北苑小区]1-12[南苑]1-6"},
    {"五一新村，共十二栋楼", "[五一新村]1-12"},
    {"北苑2区　５－１２号楼", "[北苑2区]5-12"},
    {"建设路 66 号院 3栋到8栋", "[建设路 66 号院]3-8"},
    {"Wutongli 1 12 Buildings\nNorth Court 5", "[Wutongli 1]1-12[North Court]1-5"},
    {"北苑小区", "refused"},
    {"12栋", "refused"},
    {"北苑小区 12号楼", "refused"},
    {"北苑小区 1、2、5栋", "refused"},
    {"北苑 12栋 南苑 6栋", "refused"},
    {"北苑 0栋", "refused"},
    {"北苑 9-3栋", "refused"},
    {"北苑 99999999999栋", "refused"},
    {"北苑 2栋\n北苑 3栋", "refused"},
    {"名字特别特别特别特别特别长的小区 2栋", "refused"},
};

static const char *const streets[][2] = {
    {"建设路 人民路口 地铁 A 口", "[建设路]人民路口/地铁 A 口/"},
    {"建设路：人民路口。\n人民路：建设路路口、菜市场", "[建设路]人民路口s-road-2/[人民路]菜市场/"},
    {"建设路 人民路\n人民路 建设路口", "[建设路]人民路s-road-2/[人民路]建设路口/"},
    {"High St: Elm junction\nElm: Bus stop", "[High St]Elm junctions-road-2/[Elm]Bus stop/"},
    {"建设路", "refused"},
    {"建设路：菜市场、菜市场", "refused"},
};

int main(void)
{
    SCOPED_ARENA arena = {};
    for (size_t i = 0; i < sizeof estates / sizeof estates[0]; i++) {
        CHECK_STR(read_list(NEARBY_ESTATES, estates[i][0], &arena), estates[i][1]);
    }
    for (size_t i = 0; i < sizeof streets / sizeof streets[0]; i++) {
        CHECK_STR(read_list(NEARBY_STREETS, streets[i][0], &arena), streets[i][1]);
    }
    return check_done();
}
