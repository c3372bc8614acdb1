/* Anybody can type anybody's phone number, so no screen or page may reveal whether that number has
 * a confidential ticket. The test runs twice with pairs of phone numbers, giving the confidential
 * tickets to the first number of each pair and then to the second. A stranger types both numbers
 * wherever he can, and must read the same in both runs. */
#include <assert.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/code.h"
#include "core/staff/envelope.h"
#include "core/store/internal.h"
#include "kiosk/app/screen.h"
#include "service/public/own_bookings.h"
#include "service/public/own_requests.h"
#include "support/check.h"
#include "system/ways_in/holder.h"

#define CONTACT_FORM "name=\"phone\""
#define NUMBER_FORM "name=\"who\" value=\"phone\""
#define SECRET_EVENT "advice"
#define SECRET_FORM "repair"

/* The content allows each phone number CAP open bookings. Fewer than FLOOD forms may be sent with
 * one phone number before the rate limit applies. */
constexpr int CAP = 3;
constexpr int FLOOD = 12;
constexpr int ANSWERS_MAX = 2000;

enum way { AT_KIOSK, ON_PHONE, AT_DESK, WAYS };

struct transcript {
    struct arena arena;
    const char *answers[ANSWERS_MAX];
    size_t n;
};

static void note(struct transcript *transcript, const char *answer)
{
    assert(transcript->n < ANSWERS_MAX);
    transcript->answers[transcript->n++] = arena_strdup(&transcript->arena, answer);
}

static void note_page(struct transcript *transcript)
{
    note(transcript, TEXT("%d %s", phone.status, phone.body));
}

static int64_t count_bookings(void)
{
    return db_int(world.store->db, -1, "SELECT count(*) FROM booking WHERE state = 'booked'", "");
}

/* ---- the ways to type a number ---- */

static void book_at_kiosk(struct transcript *transcript, const char *session, const char *number)
{
    come(nullptr);
    app_go(&world.app, SCREEN_SESSION, session);
    bool needs_name = str_starts(session, SECRET_EVENT);
    go(TEXT("session.book %s%s", needs_name ? "field.name WANG name.done " : "", number));
    note(transcript, read_screen());
    if (!HAS(read_screen(), "#limit.tickets")) {
        go("contact.agree submit");
        note(transcript, read_screen());
    }
}

static void book_on_phone(struct transcript *transcript, const char *session, const char *number)
{
    holder_open_page(TEXT("/S/demo/activities/%s", session));
    CHECK(holder_send(CONTACT_FORM, TEXT("f.session=%s&phone=%s&f.name=Wang&f.children=Lele"
                                         "&f.seats=1&f.consent=1",
                                         session, number)));
    note_page(transcript);
}

static void book_at_desk(const char *session, const char *number)
{
    (void)holder_book_at_desk(session, 1, TEXT("phone=%s&", number));
}

/* Files the confidential request at the kiosk, because no phone can send a confidential form. */
static void file_at_kiosk(struct transcript *transcript, const char *number)
{
    come(nullptr);
    app_go(&world.app, SCREEN_REQUEST, SECRET_FORM);
    go(TEXT("item.go field.what.other field.name WANG name.done %s contact.agree submit", number));
    CHECK(HAS(read_screen(), "#result.done"));
    note(transcript, read_screen());
}

static void file_on_phone(struct transcript *transcript, const char *number)
{
    holder_open_page("/R/demo/hazard");
    CHECK(
        holder_send(CONTACT_FORM, TEXT("f.a.what=other&phone=%s&f.name=Wang&f.consent=1", number)));
    note_page(transcript);
}

static void correct_to(struct transcript *transcript, const char *session, const char *number)
{
    book_on_phone(transcript, session, holder_make_phone());
    CHECK(holder_send(NUMBER_FORM, TEXT("phone=%s", number)));
    note_page(transcript);
}

static void move_to(struct transcript *transcript, const char *session, const char *number)
{
    book_on_phone(transcript, name_session(SECRET_EVENT, 13), number);
    CHECK(holder_send("name=\"session\"", TEXT("session=%s", session)));
    note_page(transcript);
}

static void borrow(struct transcript *transcript, const char *number)
{
    char label[CODE_SHOWN_SIZE];
    code_show(&(struct code){.kind = CODE_THING, .body = "CHAIR0001"}, label);
    come(label);
    go(TEXT("submit field.name WANG name.done %s contact.agree", number));
    note(transcript, read_screen());
    come(label);
    go("thing.back");
}

/* Adds to the transcript the requests and bookings of this phone number, as kiosk and phone list
 * them after the number has been verified by SMS. */
static void look_up(struct transcript *transcript, const char *number)
{
    unsigned char contact[HASH_SIZE];
    SCOPED_BUF list = {};
    CHECK_INT(envelope_contact(world.store, &contact_cost_least, number, contact), OK);
    own_requests_put(world.store, contact, &list);
    for (const struct own_booking *one = own_bookings_find(world.store, contact, world.now, &arena);
         one != nullptr; one = one->next) {
        buf_printf(&list, " %s", one->session);
    }
    note(transcript, list.data);
}

static void open_on_phone(struct transcript *transcript, const char *number)
{
    holder_open_page("/S/demo/mine/code");
    CHECK(holder_send("name=\"short\"", TEXT("short=12345678&second=%s", number)));
    note_page(transcript);
}

/* Submits a check-in by phone number as an op, and notes the verdict. The screen is bypassed,
 * because it offers this only for the ordinary event. */
static void check_in_directly(struct transcript *transcript, const char *session,
                              const char *number)
{
    static struct intent intent;
    struct intent_answer answer;
    intent = (struct intent){.kind = OP_CHECK_IN, .move.is_of_slip = true, .person.json = "{}"};
    CHECK(str_copy(intent.move.session, sizeof intent.move.session, session));
    CHECK(str_copy(intent.person.phone, sizeof intent.person.phone, number));
    intent_submit(&world.maker, &intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_REFUSED);
    note(transcript, reason_word(answer.verdict.reason));
}

/* Tries to check in by phone number at the confidential event, the children's class and the
 * ordinary talk, which all begin at 15:00. */
static void check_in(struct transcript *transcript, int day, const char *number)
{
    const char *guarded[] = {name_session(SECRET_EVENT, day), name_session("class", day)};
    for (size_t i = 0; i < sizeof guarded / sizeof guarded[0]; i++) {
        come(nullptr);
        app_go(&world.app, SCREEN_TICKETS, guarded[i]);
        CHECK(!HAS(read_screen(), "用手机号签到"));
        check_in_directly(transcript, guarded[i], number);
    }
    come(nullptr);
    go(TEXT("home.check_in arrive.talk %s tickets.go", number));
    note(transcript, read_screen());
}

/* ---- one pair of numbers ---- */

/* Makes the confidential tickets for this phone number. The resulting screens are left out of the
 * stranger's transcript. */
static void make_confidential(enum way way, const char *session, const char *number)
{
    static struct transcript unseen;
    int64_t before = count_bookings();
    if (way == AT_KIOSK) {
        book_at_kiosk(&unseen, session, number);
        file_at_kiosk(&unseen, number);
    } else if (way == ON_PHONE) {
        book_on_phone(&unseen, session, number);
    } else {
        book_at_desk(session, number);
    }
    CHECK_INT(count_bookings(), before + 1);
    arena_fini(&unseen.arena);
    unseen = (struct transcript){.n = 0};
}

static void pry(struct transcript *transcript, enum way way, int day, const char *number)
{
    const char *secret = name_session(SECRET_EVENT, day);
    void (*book)(struct transcript *, const char *, const char *) =
        way == AT_KIOSK ? book_at_kiosk : book_on_phone;
    look_up(transcript, number);
    /* The stranger counts how many ordinary bookings the phone number may still make. */
    for (int i = 0; i <= CAP; i++) {
        book(transcript, name_session("lunch", day), number);
        book(transcript, name_session("talk", day + i), number);
    }
    book(transcript, secret, number);
    if (way == AT_KIOSK) {
        file_at_kiosk(transcript, number);
        borrow(transcript, number);
        return;
    }
    open_on_phone(transcript, number);
    /* The stranger counts how many forms may still be sent with the phone number. */
    for (int i = 0; i < FLOOD && phone.status != 429; i++) {
        file_on_phone(transcript, number);
    }
    CHECK_INT(phone.status, 429);
    correct_to(transcript, secret, number);
    move_to(transcript, secret, number);
}

/* Adds a poster, because a station's phone pages accept requests only once it has one. */
static void add_poster(void)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = world.now, .by_staff = true};
    CHECK_INT(store_submit(world.store, OP_POSTER_ADD, "{\"station\":\"demo\",\"by\":\"head\"}",
                           nullptr, &context, nullptr, &verdict),
              OK);
}

static void play(int hers, struct transcript *transcript)
{
    holder_open();
    world_publish_changed(&world, WAYS_CONTENT, "request", SECRET_FORM,
                          "{\"confidential\":true,\"shown\":\"Meeting\"}");
    add_poster();
    int day = 1;
    for (enum way made = 0; made < WAYS; made++) {
        for (enum way typed = 0; typed < AT_DESK; typed++, day++) {
            const char *numbers[] = {TEXT("1370000%02d00", day), TEXT("1370000%02d01", day)};
            make_confidential(made, name_session(SECRET_EVENT, day), numbers[hers]);
            /* The random seed is reset, so that the stranger gets the same ticket numbers in both
             * runs. */
            world.random = (uint64_t)day;
            pry(transcript, typed, day, numbers[0]);
            pry(transcript, typed, day, numbers[1]);
        }
    }
    const char *numbers[] = {"13700009900", "13700009901"};
    make_confidential(AT_DESK, name_session(SECRET_EVENT, day), numbers[hers]);
    book_at_desk(name_session("class", day), numbers[hers]);
    holder_set_time(day, 14, 50);
    check_in(transcript, day, numbers[0]);
    check_in(transcript, day, numbers[1]);
    (void)holder_close();
}

static bool has_answer(const struct transcript *transcript, const char *words)
{
    for (size_t i = 0; i < transcript->n; i++) {
        if (HAS(transcript->answers[i], words)) {
            return true;
        }
    }
    return false;
}

static void test_no_answer_differs(void)
{
    static struct transcript first, second;
    play(0, &first);
    play(1, &second);
    CHECK_INT(first.n, second.n);
    for (size_t i = 0; i < first.n && i < second.n; i++) {
        if (!str_equal(first.answers[i], second.answers[i])) {
            check_fail("answer %zu differs:\n%s\n\n%s", i, first.answers[i], second.answers[i]);
            break;
        }
    }
    CHECK(has_answer(&first, "没有查到这个号码的位子") && has_answer(&first, "这两项对不上"));
    /* Ordinary events must still refuse a second booking and one over the limit, at the kiosk and
     * on the phone. */
    CHECK(has_answer(&first, "这个号码已经约了这一场"));
    CHECK(has_answer(&first, "这个号码已经有 3 个预约"));
    CHECK(has_answer(&first, "这个手机号已经约了这一场"));
    CHECK(has_answer(&first, "这个手机号已经有 3 个预约"));
    arena_fini(&first.arena);
    arena_fini(&second.arena);
}

/* ---- what staff and borrowers read ---- */

static void test_its_readers_see_a_possible_double(void)
{
    const char *session = name_session(SECRET_EVENT, 1), *list = TEXT("/participants/%s", session);
    book_at_desk(session, "13700000001");
    book_at_desk(session, "13700000002");
    book_at_desk(name_session(SECRET_EVENT, 2), "13700000001");
    CHECK(!HAS(web_get(list), "可能约重了"));
    struct slip second = holder_book_at_desk(session, 1, "phone=13700000001&");
    CHECK(HAS(web_get(TEXT("/new/booked/%s", second.number)), "可能约重了"));
    const char *mark = strstr(web_get(list), "可能约重了");
    CHECK(mark != nullptr && HAS(mark + 1, "可能约重了"));

    holder_open_page(second.link);
    CHECK(!phone_shows(&phone, "约重"));
    CHECK(holder_send("value=\"cancel\"", ""));
    CHECK(!HAS(web_get(list), "可能约重了"));
}

static void test_a_late_borrower_is_sent_to_the_desk(void)
{
    static struct transcript read;
    char label[CODE_SHOWN_SIZE];
    world_publish_changed(&world, WAYS_CONTENT, "lendable", "chairs",
                          "{\"pause_after_days\":7,\"pause_days\":7}");
    code_show(&(struct code){.kind = CODE_THING, .body = "CHAIR0002"}, label);
    come(label);
    go("submit field.name WANG name.done 13700000003 contact.agree");
    CHECK(!HAS(read_screen(), "到服务台问"));
    /* On day 5 the loan is overdue, and on day 12 the borrower is barred for a while. The screen
     * must refuse a new loan without revealing either reason. */
    for (int day = 5; day <= 12; day += 7) {
        holder_set_time(day, 10, 0);
        borrow(&read, "13700000003");
        const char *screen = read.answers[read.n - 1];
        CHECK(HAS(screen, "到服务台问") && !HAS(screen, "该还") && !HAS(screen, "太晚"));
        CHECK(!HAS(screen, "借好了"));
    }
    CHECK_INT(db_int(world.store->db, -1,
                     "SELECT count(DISTINCT reason) FROM op WHERE reason IN('overdue', 'paused')",
                     ""),
              2);
    arena_fini(&read.arena);
}

int main(void)
{
    test_no_answer_differs();
    holder_open();
    test_its_readers_see_a_possible_double();
    test_a_late_borrower_is_sent_to_the_desk();
    return holder_close();
}
