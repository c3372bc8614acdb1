/* What goes along from one form of a visit to the next. */
#include "service/intent/memo.h"

#include "support/check.h"

static const struct memo shi = {.contact = {.name = "石",
                                            .phone = "13800001234",
                                            .choice = PHONE_CHOICE_GIVEN,
                                            .has_agreed = true},
                                .terms = {PHONE_REQUIRED, NAME_SURNAME, 30}};

static void test_confidential_is_not_kept(void)
{
    static struct draft draft = {.kind = DRAFT_REQUEST, .ref = "talk"};
    static struct draft booking = {.kind = DRAFT_BOOKING, .ref = "talk.2026-11-25"};
    draft.contact = booking.contact = shi.contact;
    for (int is_confidential = 0; is_confidential <= 1; is_confidential++) {
        struct request_kind kind = {.id = "talk", .is_confidential = is_confidential};
        struct memo memo = {0};
        memo_note(&memo, &draft, &(struct catalogue){.requests = &kind, .requests_len = 1});
        CHECK_INT(memo_is_empty(&memo), is_confidential);
        struct series series = {.id = "talk", .is_confidential = is_confidential};
        memo = (struct memo){0};
        memo_note(&memo, &booking, &(struct catalogue){.series = &series, .series_len = 1});
        CHECK_INT(memo_is_empty(&memo), is_confidential);
    }
}

int main(void)
{
    static const struct {
        struct contact_policy terms;
        const char *name, *phone;
    } cases[] = {
        {{PHONE_REQUIRED, NAME_SURNAME, 30}, "石", "13800001234"},
        {{PHONE_OPTIONAL, NAME_NONE, 7}, "", "13800001234"},
        {{PHONE_NONE, NAME_SURNAME, 30}, "石", ""},
        {{PHONE_REQUIRED, NAME_SURNAME, 90}, "石", "13800001234"},
        {{PHONE_REQUIRED, NAME_FULL, 30}, "", "13800001234"},
        {{PHONE_NONE, NAME_FULL, 30}, "", ""},
    };
    struct draft_contact contact;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        CHECK_INT(memo_contact(&shi, &cases[i].terms, &contact),
                  cases[i].name[0] != '\0' || cases[i].phone[0] != '\0');
        CHECK_STR(contact.name, cases[i].name);
        CHECK_STR(contact.phone, cases[i].phone);
        CHECK(!contact.has_agreed);
    }
    CHECK(!memo_contact(&(struct memo){0}, &shi.terms, &contact));
    test_confidential_is_not_kept();
    return check_done();
}
