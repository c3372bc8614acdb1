/* Tests the rights and privacy rules of content editing, both in the editor and in the hub's check
 * of edit ops that bypass the editor. */
#include <stdlib.h>

#include "base/scope.h"
#include "features/objects/office.h"
#include "support/check.h"

#define NEW(kind, id, station, members)                                                            \
    "{'kind':'" kind "','id':'" id "','now':{'id':'" id "','station':'" station "'," members "}}"
#define CHOICE(id, label, more)                                                                    \
    "{'id':'" id "','kind':'choice','label':'" label "','options':[{'id':'a','name':'甲'}]" more "}"
#define FREE(id, label, more) "{'id':'" id "','kind':'text','max':40,'label':'" label "'" more "}"
#define PERSONAL ",'class':'personal'"
#define OPEN ",'class':'open'"

/* Submits an edit op that sets `key` of a content object to the JSON `value`, or removes the key if
 * that is NULL. Returns the reason in the verdict. */
static enum reason send_key(struct office *office, struct editor *editor, const char *kind,
                            const char *id, const char *key, const char *value)
{
    json_auto_t *edit = json_pack("{s:s, s:s, s:s, s:O*, s:O*}", "kind", kind, "id", id, "key", key,
                                  "was", json_object_get(office_find(office, kind, id), key), "now",
                                  value != nullptr ? office_json(office, value) : nullptr);
    SCOPED_FREE char *text = json_dumps(edit, JSON_COMPACT);
    return office_send(office, editor, text);
}

static enum reason send_removal(struct office *office, struct editor *editor, const char *kind,
                                const char *id)
{
    json_auto_t *edit =
        json_pack("{s:s, s:s, s:O}", "kind", kind, "id", id, "was", office_find(office, kind, id));
    SCOPED_FREE char *text = json_dumps(edit, JSON_COMPACT);
    return office_send(office, editor, text);
}

static void test_forms_are_for_heads(struct office *office)
{
    struct editor *officer = &office->officer, *head = &office->head;
    CHECK(objects_may_create(office_studio(officer), CONTENT_SERIES));
    CHECK(!objects_may_edit(officer->studio, CONTENT_REQUEST));
    CHECK_STR(office_paths(office, office_change(office, officer, CONTENT_REQUEST, "property",
                                                 "'name':'楼里的事'")),
              "[]");
    CHECK(office_says(office_retire(office, officer, CONTENT_REQUEST, "praise").obstacles,
                      "Only a station manager"));
    CHECK_INT(office_send(office, officer, NEW("request", "x", "demo", FORM)), REASON_NO_RIGHT);
    CHECK_INT(office_send(office, officer, NEW("jot", "x", "demo", FORM ",'for_staff':true")),
              REASON_NO_RIGHT);
    CHECK_INT(send_key(office, officer, "request", "property", "line", "'新'"), REASON_NO_RIGHT);
    CHECK_INT(send_removal(office, officer, "request", "praise"), REASON_NO_RIGHT);
    CHECK_INT(send_key(office, officer, "station", "demo", "name", "'新'"), REASON_NO_RIGHT);
    CHECK_INT(send_key(office, officer, "station", "demo", "hours", "'全天'"), REASON_NONE);
    CHECK_INT(send_key(office, head, "station", "demo", "microphone", "true"), REASON_BAD_BODY);

    CHECK_INT(office_change(office, head, CONTENT_REQUEST, "property", "'line':'新'").errors, 0);
    const char *publication = office_publish(office, head);
    CHECK_INT(office_take_back(office, officer, publication), REASON_NO_RIGHT);
    CHECK_INT(office_take_back(office, head, publication), REASON_NONE);

    /* An officer may not retire these search words, because that would change the form that names
     * them. */
    CHECK_INT(office_send(office, officer, NEW("subject", "ladder", "demo", "'zh':'梯子'")),
              REASON_NONE);
    CHECK_INT(send_key(office, head, "request", "property", "subjects", "['ladder']"), REASON_NONE);
    CHECK(office_says(office_retire(office, officer, CONTENT_SUBJECT, "ladder").obstacles,
                      "you may not change it"));
    CHECK_INT(send_removal(office, officer, "subject", "ladder"), REASON_NO_RIGHT);
    CHECK_INT(send_removal(office, head, "subject", "ladder"), REASON_NONE);
    CHECK(json_object_get(office_find(office, "request", "property"), "subjects") == nullptr);
}

static void test_shared_forms(struct office *office)
{
    struct editor *head = &office->head, *chief = &office->chief;
    struct object_change change = {
        .kind = CONTENT_REQUEST, .object = office_json(office, "{" FORM "}"), .is_shared = true};
    CHECK_STR(office_paths(office, office_put(office, head, change)), "[]");
    CHECK_INT(office_send(office, head, NEW("request", "x", "", FORM)), REASON_NO_RIGHT);
    const char *id = office_put(office, chief, change).id;
    const char *publication = office_publish(office, chief);

    struct object_entry entry;
    CHECK(objects_find(office_studio(&office->hill), CONTENT_REQUEST, id, LANG_EN, &office->arena,
                       &entry));
    /* The editor lets a station's manager edit or retire a shared form, but only for that station.
     * Ops that change the shared form itself are refused. */
    CHECK(entry.is_shared && entry.may_edit && entry.may_retire);
    CHECK_INT(send_key(office, head, "request", id, "line", "'新'"), REASON_NO_RIGHT);
    CHECK_INT(send_removal(office, head, "request", id), REASON_NO_RIGHT);
    CHECK_INT(office_take_back(office, head, publication), REASON_NO_RIGHT);
    CHECK_INT(send_key(office, chief, "request", id, "line", "'新'"), REASON_NONE);
}

static void test_other_stations(struct office *office)
{
    struct editor *head = &office->head;
    const char *id = office_create(office, &office->hill, CONTENT_SERIES, "{" CLASS "}");
    CHECK_STR(json_word(office_find(office, "series", id), "station"), "hill");
    CHECK(office_get(office, head, CONTENT_SERIES, id) == nullptr);
    CHECK_INT(send_key(office, head, "series", id, "line", "'新'"), REASON_NO_RIGHT);
    CHECK_INT(send_removal(office, head, "series", id), REASON_NO_RIGHT);
    CHECK_INT(office_send(office, head, NEW("series", "x", "hill", CLASS)), REASON_NO_RIGHT);
    CHECK_INT(office_send(office, head, NEW("series", "x", "", CLASS)), REASON_BAD_BODY);
    /* An event may not take a room's id, because bookings name an event or a room by the id
     * alone. */
    CHECK_INT(office_send(office, head, NEW("series", "meeting", "demo", CLASS)), REASON_NO_RIGHT);
    CHECK_INT(send_key(office, head, "series", "clay-time", "name", "{'zh':5,'en':'Five'}"),
              REASON_UNSOUND);
}

static void test_free_text_is_personal(struct office *office)
{
    struct editor *head = &office->head;
    const char *id = office_create(office, head, CONTENT_REQUEST,
                                   "{" FORM ",'fields':[" FREE("q", "原因", OPEN) "]}");
    const json_t *fields = json_object_get(office_find(office, "request", id), "fields");
    CHECK_STR(json_word(json_array_get(fields, 0), "class"), "personal");
    static const char *const refused[] = {
        NEW("request", "x", "demo", FORM ",'fields':[" FREE("q", "原因", OPEN) "]"),
        NEW("request", "x", "demo", FORM ",'fields':[" FREE("q", "原因", ",'class':'staff'") "]"),
        NEW("request", "x", "demo",
            FORM ",'fields':[{'id':'q','kind':'place','place':'door','label':'哪里'" OPEN "}]")};
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++) {
        CHECK_INT(office_send(office, head, refused[i]), REASON_NO_RIGHT);
    }
    id = office_create(office, head, CONTENT_REQUEST,
                       "{" FORM ",'fields':[" CHOICE("q", "哪种", OPEN) "]}");
    CHECK_INT(send_key(office, head, "request", id, "fields", "[" FREE("q", "哪种", OPEN) "]"),
              REASON_NO_RIGHT);
}

static void check_fields_refused(struct office *office, const char *id, const char *fields)
{
    const char *members = arena_printf(&office->arena, "'fields':%s", fields);
    CHECK_STR(
        office_paths(office, office_change(office, &office->head, CONTENT_REQUEST, id, members)),
        "[fields.0.class]");
    CHECK_INT(send_key(office, &office->head, "request", id, "fields", fields), REASON_NO_RIGHT);
}

static void test_answers_stay_personal(struct office *office)
{
    struct editor *head = &office->head;
    const char *id = office_create(
        office, head, CONTENT_REQUEST,
        "{" FORM ",'fields':[" CHOICE("ill", "什么病", PERSONAL) "," FREE("why", "原因", "") "]}");
    for (int has_questions = 1; has_questions >= 0; has_questions--) {
        check_fields_refused(office, id, "[" CHOICE("ill", "什么病", "") "]");
        check_fields_refused(office, id, "[" CHOICE("ill", "别的话", ",'class':'staff'") "]");
        check_fields_refused(office, id, "[" CHOICE("why", "为什么", "") "]");
        check_fields_refused(office, id, "[" CHOICE("new", "什么病", OPEN) "]");
        CHECK_INT(send_key(office, head, "request", id, "fields", nullptr), REASON_NONE);
    }
    CHECK_INT(send_key(office, head, "request", id, "fields", "[" CHOICE("new", "几楼", "") "]"),
              REASON_NONE);

    office_change(office, head, CONTENT_REQUEST, id,
                  "'line':'新','fields':[" CHOICE("new", "几楼", PERSONAL) "]");
    CHECK_INT(office_take_back(office, head, office_publish(office, head)), REASON_NONE);
    const json_t *form = office_find(office, "request", id);
    CHECK_STR(json_word(form, "line"), "两天内答复");
    CHECK_STR(json_word(json_array_get(json_object_get(form, "fields"), 0), "class"), "personal");
}

static void test_confidential_stays(struct office *office)
{
    struct editor *head = &office->head;
    CHECK_STR(office_paths(office, office_change(office, head, CONTENT_REQUEST, "legal",
                                                 "'confidential':null,'shown':null")),
              "[confidential]");
    CHECK_INT(office_send(office, head,
                          "{'kind':'request','id':'legal','key':'confidential','was':true},"
                          "{'kind':'request','id':'legal','key':'shown',"
                          "'was':{'zh':'约个时间','en':'An appointment'}}"),
              REASON_NO_RIGHT);
    CHECK_INT(send_removal(office, head, "request", "legal"), REASON_NONE);
    CHECK_INT(office_send(office, head, NEW("request", "legal", "demo", FORM)), REASON_NO_RIGHT);
    CHECK_INT(office_send(office, head, NEW("jot", "legal", "demo", FORM ",'for_staff':true")),
              REASON_NO_RIGHT);

    /* Once an event is confidential, it must not become public again when that change is undone or
     * expires. */
    static const char *const ids[] = {"clay-time", "haircut-nails"};
    for (size_t i = 0; i < 2; i++) {
        office_change(office, head, CONTENT_SERIES, ids[i], "'confidential':true,'shown':'约见'");
        if (i == 0) {
            CHECK_INT(office_take_back(office, head, office_publish(office, head)), REASON_NONE);
        } else {
            editor_do(head, "@review last week");
            (void)office_publish(office, head);
            station_wait(&office->world, 8);
            station_settle(&office->world);
        }
        CHECK(json_is_true(json_object_get(office_find(office, "series", ids[i]), "confidential")));
        CHECK_STR(json_word(office_find(office, "series", ids[i]), "shown"), "约见");
    }
}

/* An edit of a form was allowed when it was scheduled, but the question that it changes has since
 * been marked as personal, and must stay so. */
static void test_planned_edit_keeps_privacy(struct office *office)
{
    struct editor *head = &office->head;
    const char *id = office_create(office, head, CONTENT_REQUEST,
                                   "{" FORM ",'fields':[" CHOICE("q", "几楼", "") "]}");
    office_change(office, head, CONTENT_REQUEST, id, "'fields':[" CHOICE("q", "哪层", "") "]");
    editor_do(head, "@review first tomorrow");
    (void)office_publish(office, head);
    CHECK_INT(
        send_key(office, head, "request", id, "fields", "[" CHOICE("q", "几楼", PERSONAL) "]"),
        REASON_NONE);
    station_wait(&office->world, 1);
    station_settle(&office->world);
    const json_t *fields = json_object_get(office_find(office, "request", id), "fields");
    CHECK_STR(json_word(json_array_get(fields, 0), "class"), "personal");
}

int main(void)
{
    struct office office;
    office_open(&office);
    test_forms_are_for_heads(&office);
    test_shared_forms(&office);
    test_other_stations(&office);
    test_free_text_is_personal(&office);
    test_answers_stay_personal(&office);
    test_confidential_stays(&office);
    test_planned_edit_keeps_privacy(&office);
    office_close(&office);
    return check_done();
}
