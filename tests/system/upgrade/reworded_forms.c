/* A form's errors keep their meaning if two messages have the same words. */
#include "base/str.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/phone.h"
#include "hub/public/form/form.h"
#include "hub/web/editor/bench.h"
#include "service/api/form_values.h"
#include "support/check.h"
#include "system/upgrade/reworded.h"

static const struct request_kind *find_form(const char *id)
{
    return catalogue_find_request(store_catalogue(home.world.hub.store), id);
}

static const char *get_bad_phone([[maybe_unused]] const void *ctx, const char *name)
{
    return str_equal(name, PHONE_IN_PHONE) ? "123" : "";
}

static void test_a_phone_rewords_only_the_clerks_errors(void)
{
    static struct intent intent;
    set_reworded(true);
    set_alike(MSG_FORM_REQUIRED, MSG_INTAKE_BAD_PHONE);
    struct html html = {.arena = &arena, .store = home.world.hub.store, .now = TEST_NOW};
    struct phone_form form = {
        .html = &html, .station = "demo", .kind = find_form("property"), .get = get_bad_phone};
    phone_form_begin(&form);
    CHECK(!phone_form_compose(&form, &intent));
    CHECK_STR(phone_in_find_error(&form.intake.call, PHONE_IN_PHONE),
              text_get(LANG_ZH, MSG_PHONE_FORM_BAD_PHONE));
    CHECK_STR(phone_in_find_error(&form.intake.call, "f.a.what"),
              text_get(LANG_ZH, MSG_FORM_REQUIRED));
}

static const char *find_api_problem(const char *field)
{
    static struct intent intent;
    intent = (struct intent){};
    struct form_values values = {.form = {.store = home.world.hub.store,
                                          .arena = &arena,
                                          .station = "demo",
                                          .now = TEST_NOW,
                                          .kind = find_form("property")}};
    json_t *body = json_loads("{\"answers\":{\"place\":{\"estate\":\"no-such\"}}}", 0, nullptr);
    CHECK(!form_values_compose(&values, body, &intent));
    json_decref(body);
    const struct api_problem *problem = values.problems;
    while (problem != nullptr && !str_starts(problem->field, field)) {
        problem = problem->next;
    }
    return problem != nullptr ? problem->message : "";
}

static void test_the_api_tells_a_missing_answer_from_an_unknown_one(void)
{
    set_reworded(true);
    set_alike(MSG_FORM_REQUIRED, MSG_INTAKE_GONE);
    CHECK_STR(find_api_problem("answers.what"), text_get(LANG_EN, MSG_FORM_REQUIRED));
    CHECK_STR(find_api_problem("answers.place"), "The station does not offer this value now.");
}

void test_forms(void)
{
    test_a_phone_rewords_only_the_clerks_errors();
    test_the_api_tells_a_missing_answer_from_an_unknown_one();
}
