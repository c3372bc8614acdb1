/* Tests importing an office's old table of residents again. Whatever staff have corrected since,
 * that must not duplicate a resident, bring back a removed one, or undo a correction. */
#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/pages/ledger.h"
#include "features/data_rights/erase.h"
#include "features/residents/details.h"
#include "features/residents/enter.h"
#include "features/residents/import_runs/import_writer.h"
#include "features/residents/quick_copy.h"
#include "support/check.h"
#include "support/hire.h"

#define ESTATE                                                                                     \
    "[\"estate\",\"east\",{\"id\":\"east\",\"station\":\"demo\",\"grid\":\"g1\","                  \
    "\"name\":{\"zh\":\"east\"},\"buildings\":[{\"first\":1,\"last\":3,\"floors\":6}]}]"
#define HEADER "姓名,住址,电话,出生日期\n"

enum correction { ONE_CHARACTER, WHOLE_NAME, TWICE, BUILDING, ROOM, MERGED, CORRECTIONS };
enum fate { STAYS, IS_ERASED, DIES, HAS_JUST_DIED, FATES };
static const char *const tables[] = {HEADER "孙立秋,east 1-301\n",
                                     HEADER "孙立秋,east 1-301,13800000001,1950-03-08\n"};

struct scene {
    struct world world;
    struct store *hub;
    struct clerk head;
    /* the manager's decisions about doubtful rows in the next import, such as "+2" or "-3" */
    const char *choices;
    struct arena arena;
};

static void pass(struct scene *s, instant seconds)
{
    s->world.clock.wall += seconds;
    s->world.clock.mono_ms += seconds * 1000;
    world_hub_time(&s->world);
    CHECK_INT(store_begin(s->hub), OK);
    (void)quick_copy_catch_up(s->hub, &s->world.hub.keys);
    CHECK_INT(store_commit(s->hub), OK);
}

static void pass_days(struct scene *s, int days)
{
    for (; days > 0; days -= 20) {
        pass(s, 20 * (instant)DAY_S);
    }
}

static struct import_plan import(struct scene *s, const char *table, bool writes)
{
    struct import_request request = {s->hub, &s->world.hub.keys, nullptr,   "demo", LANG_ZH,
                                     table,  strlen(table),      s->choices};
    struct import_plan plan = import_plan(&request, &s->arena);
    CHECK_INT(plan.lines[IMPORT_MISTAKE].n, 0);
    if (writes) {
        struct import_writer writer;
        import_writer_init(&writer, &request, &plan);
        for (int i = 0; i < 9 && !writer.is_finished; i++) {
            import_writer_prepare(&writer);
            CHECK_INT(store_begin(s->hub), OK);
            CHECK_INT(import_writer_write(&writer, s->hub), OK);
            CHECK_INT(store_commit(s->hub), OK);
        }
        import_writer_fini(&writer);
    }
    return plan;
}

static struct person find(struct scene *s, int32_t number)
{
    struct person person = {};
    CHECK(people_find_number(s->hub, "demo", number, &person));
    return person;
}

static void enter(struct scene *s, enum op_kind kind, json_t *body, json_t *personal)
{
    struct verdict verdict = {};
    CHECK_INT(people_enter(s->hub, nullptr, kind, body, personal, nullptr, &verdict), OK);
    CHECK_INT(verdict.reason, REASON_NONE);
    pass(s, 1);
}

static void write_entry(struct scene *s, const struct person *was, const char *name,
                        int32_t building, const char *room, json_t *more)
{
    const struct estate *estate = catalogue_find_estate(store_catalogue(s->hub), "east");
    json_t *body = resident_body(estate, building, was != nullptr ? was->household : "", was);
    json_object_update_new(body, more != nullptr ? more : json_object());
    enter(s, OP_RESIDENT, body,
          person_details_json(&(struct person_details){.name = name, .room = room}));
}

/* Corrects the first resident's entry in the given way, and returns that resident's number in the
 * register afterwards. */
static int32_t correct(struct scene *s, enum correction how)
{
    struct person first = find(s, 1);
    if (how == MERGED) {
        write_entry(s, nullptr, "孙丽秋", 1, "301", nullptr);
        struct person kept = find(s, 2);
        write_entry(
            s, &kept, "孙丽秋", 1, "301",
            json_pack("{ss sI}", "merge", first.id, "merge_version", (json_int_t)first.version));
        return 2;
    }
    write_entry(s, &first, how == WHOLE_NAME ? "欧阳小梅" : "孙丽秋", how == BUILDING ? 2 : 1,
                how == ROOM ? "401" : "301", nullptr);
    if (how == TWICE) {
        struct person second = find(s, 1);
        write_entry(s, &second, "孙丽秀", 1, "301", nullptr);
    }
    return 1;
}

static void erase(struct scene *s, const struct person *person)
{
    struct ledger_call call = {.store = s->hub,
                               .keys = &s->world.hub.keys,
                               .member = &s->head.member,
                               .station = "demo",
                               .catalogue = store_catalogue(s->hub),
                               .now = s->world.clock.wall,
                               .arena = &s->arena};
    struct rights_found found;
    struct rights_erased erased;
    SCOPED_BUF plan = {};
    CHECK_INT(rights_find(&call, &contact_cost_least,
                          &(struct rights_subject){person->id, "", "", ""}, &found),
              OK);
    rights_put_plan(&found, &plan);
    CHECK_INT(rights_erase(s->hub, "wang", "demo", plan.data, &erased), OK);
    pass(s, 1);
}

static void begin(struct scene *s, const char *table)
{
    world_start_with(&s->world, 1, ESTATE);
    s->hub = s->world.hub.store;
    hire(&s->world, "wang", MEMBER_HEAD, "demo", &s->head);
    import(s, table, true);
}

static void end(struct scene *s)
{
    world_stop(&s->world);
    arena_fini(&s->arena);
}

/* Returns what an import would do with the table's only row. */
static const char *try_again(struct scene *s, const char *table)
{
    struct import_plan plan = import(s, table, false);
    if (plan.lines[IMPORT_LEFT_OUT].n > 0) {
        CHECK(plan.steps == nullptr);
        return "doubted";
    }
    if (plan.lines[IMPORT_CHANGED].n > 0) {
        return "changed";
    }
    return plan.lines[IMPORT_NEW].n > 0 ? "added" : "not added";
}

/* Imports the table, corrects its resident, and checks what a second import does. With `is_old`,
 * the correction is as an earlier release made it, which kept nothing of the resident's former
 * name. */
static void check_case(const char *table, enum correction how, enum fate fate, bool is_old)
{
    struct scene s = {};
    begin(&s, table);
    struct person her = find(&s, correct(&s, how));
    pass_days(&s, 60);
    if (is_old) {
        world_int(s.hub, "DELETE FROM resident_copy WHERE box IS NULL");
    }
    if (fate == IS_ERASED) {
        erase(&s, &her);
    } else if (fate != STAYS) {
        enter(&s, OP_RESIDENT_STATE, json_pack("{ss ss}", "person", her.id, "state", "died"),
              nullptr);
        pass_days(&s, fate == DIES ? 40 : 0);
    }
    const char *expected = is_old ? "doubted" : "not added";
    const char *name =
        arena_printf(&s.arena, "correction %d, fate %d, %zu bytes:", how, fate, strlen(table));
    CHECK_STR(arena_printf(&s.arena, "%s %s", name, try_again(&s, table)),
              arena_printf(&s.arena, "%s %s", name, expected));
    CHECK(is_old || str_equal(try_again(&s, HEADER "赵大勇,east 1-301\n"), "added"));
    end(&s);
}

static void test_former_marks_last_as_long_as_her_own(void)
{
    struct scene s = {};
    begin(&s, tables[0]);
    struct person her = find(&s, correct(&s, WHOLE_NAME));
    pass_days(&s, QUICK_COPY_MARK_DAYS + 100);
    erase(&s, &her);
    pass_days(&s, QUICK_COPY_MARK_DAYS - 40);
    CHECK_STR(try_again(&s, tables[0]), "not added");
    pass_days(&s, 60);
    CHECK_INT(world_int(s.hub, "SELECT count(*) FROM resident_copy"), 0);
    end(&s);
}

#define WIDE_HEADER "姓名,住址,电话,出生日期,性别,紧急联系人,联系人电话\n"
#define WIDE_ROW "孙立秋,east 1-301,13800000001,1950-03-08,女,孙小雪,13800000002\n"

static void correct_detail(struct scene *s, enum detail detail, const char *value)
{
    struct person her = find(s, 1);
    struct quick_reader reader;
    struct person_details details = {};
    quick_reader_init(&reader, s->hub, &s->world.hub.keys);
    CHECK(quick_reader_open(&reader, her.op, &s->arena, &details));
    quick_reader_fini(&reader);
    detail_set(&details, detail, value);
    const struct estate *estate = catalogue_find_estate(store_catalogue(s->hub), "east");
    enter(s, OP_RESIDENT, resident_body(estate, 1, her.household, &her),
          person_details_json(&details));
}

static void test_each_corrected_or_emptied_value_is_kept(void)
{
    static const char *const values[DETAILS] = {[DETAIL_PHONE] = "13800000003",
                                                [DETAIL_BORN] = "1951-03-08",
                                                [DETAIL_SEX] = "m",
                                                [DETAIL_CONTACT] = "孙小寒",
                                                [DETAIL_CONTACT_PHONE] = "13800000004"};
    struct scene s = {};
    begin(&s, WIDE_HEADER WIDE_ROW);
    for (int empties = 0; empties < 2; empties++) {
        for (enum detail detail = 0; detail < DETAILS; detail++) {
            if (values[detail] != nullptr) {
                correct_detail(&s, detail, empties ? "" : values[detail]);
                CHECK_STR(try_again(&s, WIDE_HEADER WIDE_ROW), "not added");
            }
        }
    }
    end(&s);
}

static void test_a_newer_table_changes_only_what_staff_have_left_alone(void)
{
    static const char newer[] = HEADER "孙立秋,east 1-301,13800000005\n";
    static const char newest[] = HEADER "孙立秋,east 1-301,13800000006\n";
    struct scene s = {};
    begin(&s, WIDE_HEADER WIDE_ROW);
    correct_detail(&s, DETAIL_CONTACT, "孙小寒");
    CHECK_STR(try_again(&s, newer), "changed");
    import(&s, newer, true);
    CHECK_STR(try_again(&s, tables[1]), "doubted");
    correct_detail(&s, DETAIL_PHONE, "13800000007");
    CHECK_STR(try_again(&s, newest), "doubted");
    s.choices = "+2";
    CHECK_STR(try_again(&s, newest), "changed");
    s.choices = nullptr;
    /* Release 0.9 kept no hashes of former values. */
    world_int(s.hub, "UPDATE resident_copy SET value_marks = ''");
    CHECK_STR(try_again(&s, newer), "doubted");
    end(&s);
}

static void test_an_erased_resident_in_another_building(void)
{
    struct scene s = {};
    begin(&s, tables[1]);
    correct_detail(&s, DETAIL_SEX, "f");
    struct person her = find(&s, 1);
    erase(&s, &her);
    CHECK_INT(world_int(s.hub, "SELECT count(*) FROM resident_copy WHERE value_marks <> ''"), 0);
    CHECK_STR(try_again(&s, HEADER "孙立秋,east 2-301,13800000001\n"), "not added");
    CHECK_STR(try_again(&s, HEADER "孙立秋,east 2-301\n"), "doubted");
    CHECK_STR(try_again(&s, HEADER "孙立秋,east 2-301,,1980-01-02\n"), "added");
    s.choices = "+2";
    CHECK_STR(try_again(&s, HEADER "孙立秋,east 2-301\n"), "added");
    end(&s);
}

static void test_a_namesake_in_another_building(void)
{
    struct scene s = {};
    begin(&s, WIDE_HEADER WIDE_ROW);
    CHECK_STR(try_again(&s, HEADER "孙立秋,east 2-301\n"), "doubted");
    CHECK_STR(try_again(&s, HEADER "孙立秋,east 2-301,13800000009,1950\n"), "doubted");
    CHECK_STR(try_again(&s, HEADER "孙立秋,east 2-301,,1980-01-02\n"), "added");
    CHECK_STR(try_again(&s, WIDE_HEADER "孙立秋,east 2-301,,,男\n"), "added");
    /* The resident already has a row in the table, so the second row with that name is another
     * person. */
    CHECK_STR(try_again(&s, HEADER "孙立秋,east 1-301\n孙立秋,east 2-301\n"), "added");
    s.choices = "+2";
    CHECK_STR(try_again(&s, HEADER "孙立秋,east 2-301\n"), "added");
    end(&s);
}

static void test_a_row_that_was_left_out_is_remembered(void)
{
    static const char moved_up[] = HEADER "赵大勇,east 1-201,13800000009\n";
    struct scene s = {.choices = "-3"};
    begin(&s, HEADER "孙立秋,east 1-301\n赵大勇,east 1-201\n");
    s.choices = nullptr;
    import(&s, HEADER "钱桂香,east 1-501\n", true);
    CHECK_STR(try_again(&s, moved_up), "doubted");
    CHECK_STR(try_again(&s, HEADER "赵大勇,east 1-401\n"), "added");
    s.choices = "+2";
    import(&s, moved_up, true);
    s.choices = nullptr;
    CHECK_STR(try_again(&s, HEADER "赵大勇,east 1-201,13800000008\n"), "changed");
    end(&s);
}

int main(void)
{
    test_a_namesake_in_another_building();
    test_a_row_that_was_left_out_is_remembered();
    test_each_corrected_or_emptied_value_is_kept();
    test_a_newer_table_changes_only_what_staff_have_left_alone();
    test_an_erased_resident_in_another_building();
    for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++) {
        for (enum fate fate = 0; fate < FATES; fate++) {
            for (enum correction how = 0; how < CORRECTIONS; how++) {
                check_case(tables[i], how, fate, false);
            }
            check_case(tables[i], ONE_CHARACTER, fate, true);
        }
    }
    test_former_marks_last_as_long_as_her_own();
    return check_done();
}
