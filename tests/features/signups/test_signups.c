/* The reading of pasted sign-ups: examples, and properties of generated lists. The examples are
 * model-written, and all people and numbers are invented.
 *
 *     test_signups FILE
 *
 * prints how the lists in that file are read. A line that begins with "===" starts the next list,
 * which is for a children's session if that line has the word "children". */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "features/signups/signup.h"
#include "support/check.h"

#define COUNT(array) (sizeof(array) / sizeof(array)[0])
#define PICK(array) (array)[draw(COUNT(array))]

constexpr size_t FILE_BYTES_MAX = 4 * 1024 * 1024;
constexpr int LISTS = 150;

/* ---- printing ---- */

static void print_list(const char *text, bool is_for_children)
{
    SCOPED_ARENA arena = {};
    struct signups list;
    if (signups_read(text, is_for_children, &arena, &list) != OK) {
        puts("REFUSED: too long");
    }
    for (const struct signup *one = list.all; one != nullptr && one < list.all + list.n; one++) {
        const char *verdict = one->doubt == SIGNUP_CLEAR ? "BOOK" : "ASK";
        printf("%-6s %d. %s\n       name=%s children=%s phone=%s party=%d remark=%s (%s %s)\n",
               one->is_repeat ? "REPEAT" : verdict, one->number, one->text, one->name,
               one->children, one->phone, one->party, one->remark, signup_doubt_word(one->doubt),
               one->about);
    }
}

static int print_file(const char *path)
{
    SCOPED_ARENA arena = {};
    char *text = nullptr;
    size_t len = 0;
    if (file_read(&arena, path, FILE_BYTES_MAX, &text, &len) != OK) {
        fprintf(stderr, "%s cannot be read\n", path);
        return 2;
    }
    while (*text != '\0') {
        size_t title_len = str_starts(text, "===") ? strcspn(text, "\n") : 0;
        const char *title = arena_strndup(&arena, text, title_len);
        char *end = strstr(text + title_len, "\n===");
        end = end != nullptr ? end + 1 : text + strlen(text);
        puts(title);
        print_list(arena_strndup(&arena, text + title_len, (size_t)(end - text) - title_len),
                   strstr(title, "children") != nullptr);
        text = end;
    }
    return 0;
}

/* ---- examples ---- */

/* Parses a pasted sign-up list and summarises its lines: a clear one as "name phone party remark",
 * a repeated one as "=", and any other as "?" with the reason for doubt. */
static const char *summarise(const char *text, bool is_for_children, struct arena *arena)
{
    struct signups list;
    const char *all = "";
    CHECK_INT(signups_read(text, is_for_children, arena, &list), OK);
    for (size_t i = 0; i < list.n; i++) {
        const struct signup *one = &list.all[i];
        const char *said =
            one->doubt != SIGNUP_CLEAR
                ? arena_printf(arena, "?%s", signup_doubt_word(one->doubt))
                : arena_printf(arena, "%s%s%s %s %d%s%s", one->name, is_for_children ? "/" : "",
                               one->children, one->phone, one->party,
                               one->remark[0] != '\0' ? " " : "", one->remark);
        all = arena_printf(arena, "%s%s%s", all, i > 0 ? "|" : "", one->is_repeat ? "=" : said);
    }
    return all;
}

#define HEADING "#接龙\n1月30日（周六）9:30 写春联送福字，限40人，一楼大厅\n例 姓名 电话 人数\n\n"

static const struct example {
    const char *text, *read;
} examples[] = {
    {HEADING "1. 王秀兰 13800370101 2人\n2. 李建国 138 0037 0102\n3. 赵敏+女儿 13800370103\n"
             "4. 陈芳13800370104 一大两小\n5. 周阿姨",
     "王秀兰 13800370101 2|李建国 13800370102 1|赵敏 13800370103 2|陈芳 13800370104 3|周阿姨  1"},
    {HEADING "1. 王秀兰 13800370101 3人\r\n5. 🌸豆豆妈 3-2-501 １３８００３７０１０６\r\n"
             "6. 孙立 1380037010\r\n7. 王秀兰 13800370101 3人\r\n8. 刘大爷（不去了）\r\n9.",
     "王秀兰 13800370101 3|豆豆妈 13800370106 1|?phone|=|?withdrawn"},
    {"序号\t姓名\t联系电话\t人数\t备注\n1\t吴桂香\t13800370111\t2\t坐轮椅\n2\t郑海\t0751-8123000\t1\t\n3",
     "吴桂香 13800370111 2 坐轮椅|郑海 07518123000 1"},
    {"姓名\t电话\t随行人数\t备注\n吴桂香\t13800370111\t2\n郑海\t13800370112\t\t改下午\n李明",
     "?unexplained|?unexplained|李明  1"},
    {"姓名\t人数\n吴桂香\t0\n郑海\t\n李明\t-\n合计\t3", "?party|?party|?unexplained|?unexplained"},
    {HEADING "1、王芳 13800370101 2\n2)李明 2\n(3)张伟夫妇\n④刘洋和陈静 +86 138-0037-0104",
     "王芳 13800370101 2|?party|张伟  2|刘洋+陈静 13800370104 2"},
    {"姓名+电话+人数\n1. 王芳+13800370101+2人\n2. 李明 13800370102 +2\n3. 张伟+1",
     "王芳 13800370101 2|?party|?party"},
    {"姓名 随行人数\n1. 王芳 2人\n2. 李明", "?party|李明  1"},
    {"亲子手工\n1. 豆豆妈 13800370101\n2. 乐乐爸 1大1小", "?party|乐乐爸  2"},
    {"1. 王芳 李明\n2. 张伟带孩子\n3. 刘洋 两三个人\n4. 陈静+女儿 3人\n5. 赵敏 1男1女\n6. 孙立 ❌",
     "?name|?unexplained|?unexplained|?party|?unexplained|?unexplained"},
    {"1. 王芳 1380037010 2人\n2. 李明 138 0037 010\n3. 张伟 1502 138 0037 0103\n4. 刘洋 138003701042人",
     "?phone|?phone|张伟 13800370103 1|?phone"},
    {"1. 王芳\n2. 李明\n3. 张伟\n4. 王芳不去了\n\n2号取消",
     "?mentioned|?mentioned|张伟  1|?withdrawn|?withdrawn"},
    {"1. 王芳\n13800370101 2人\n2. 李明", "?mentioned|?stray|李明  1"},
    {"上午场\n1. 王芳\n\n下午场\n1. 李明", "?section|?stray|?section"},
    {"1. 王芳\n\n以下候补\n2. 李明", "王芳  1|?stray|?section"},
    {"1. 王阿姨\n2. 王阿姨\n3. 李明 13800370101\n4. 张伟 13800370101",
     "?alike|?alike|李明 13800370101 1|?alike"},
    {"联系人 王老师 13800370100\n赵敏 13800370103\n1. 例 李明 13800370101\n2. 谢谢\n3. 周一",
     "?stray|?stray|?name|?unexplained"},
    {"1.30 写春联\n1.3-2-501 王芳\n2.13800370102 李明", "王芳  1|李明 13800370102 1"},
    {"义诊\n1王芳\n2花开富贵\n\n3.李明", "?mentioned|?stray|李明  1"},
    {"义诊\n花开富贵\n2.李明", "?stray|李明  1"},
    {"1. 谢芳 夫妻 带孙女\n2. 李明和张伟夫妇\n3. 王芳 2人+刘洋\n4. 赵敏（我和老伴）2人",
     "?party|?party|?party|赵敏  2"},
    {"昵称+姓名\n1. 花姐+王芳\n2. 李明和张伟", "?name|李明+张伟  2"},
    {HEADING "1. 周明 13800370108 3栋2\n2. 李明 13800370102 5栋 3\n3. 王芳 13800370101 3栋 2人\n"
             "4. 张伟 13800370103 3栋501 2\n5. 刘洋 3栋 13800370104 2",
     "?party|?party|王芳 13800370101 2|张伟 13800370103 2|刘洋 13800370104 2"},
    {"姓名\t电话\t楼栋\t人数\n周明\t13800370108\t3栋\t2", "周明 13800370108 2"},
    {"1. 张桂芳 13900002222 2. 李建国 2人 13700003333 3. 刘阿姨 4. 陈明 13600004444",
     "张桂芳 13900002222 1|李建国 13700003333 2|刘阿姨  1|陈明 13600004444 1"},
    {"#接龙 1.16写春联，限20人 1.王芳2.李明 3人；4.张伟 5.\n6. 刘洋",
     "王芳  1|李明  3|张伟  1|刘洋  1"},
    {"1、王芳 2、李明 13800370102", "王芳  1|李明 13800370102 1"},
    {"1、王芳 2、13800370101", "?party"},
    {"1、王芳、2、李明", "?party"},
    {"1、王芳 2、李明\n2、张伟", "?party|张伟  1"},
    {"注意 1.带水 2.带笔\n1. 王芳\n2. 李明", "王芳  1|李明  1"},
    {"王芳 13800370101\n李明 2人", "王芳 13800370101 1|李明  2"},
};

static const struct example childrens[] = {
    {"孩子姓名+家长电话\n1. 王子涵 13800370101 7岁\n2. 豆豆妈 13800370102\n3. 李浩然\n"
     "4. 乐乐妈 张欣怡 13800370104\n5. 陈雨桐 13800370105 2人",
     "/王子涵 13800370101 1 7岁|?child|?phone|乐乐妈/张欣怡 13800370104 1|?party"},
    {"1. 王芳 13800370101\n2. 孩子：李浩然 家长：李明 13800370102",
     "?child|李明/李浩然 13800370102 1"},
    {"孩子姓名\t年龄\t家长姓名\t家长电话\n王子涵\t7\t王芳\t13800370101",
     "王芳/王子涵 13800370101 1 7"},
};

static void test_examples()
{
    SCOPED_ARENA arena = {};
    for (size_t i = 0; i < COUNT(examples); i++) {
        CHECK_STR(summarise(examples[i].text, false, &arena), examples[i].read);
    }
    for (size_t i = 0; i < COUNT(childrens); i++) {
        CHECK_STR(summarise(childrens[i].text, true, &arena), childrens[i].read);
    }
}

/* ---- generated lists ---- */

static uint64_t state = 1;

static size_t draw(size_t n)
{
    state = state * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (size_t)(state >> 33) % n;
}

/* The values that the parser should find in a generated sign-up line. */
struct truth {
    const char *name, *phone;
    int party;
    bool is_spoilt; /* The line has extra text that the members above do not explain. */
};

/* Returns the nth generated name. None of them is a substring of another. */
static const char *make_name(size_t nth, struct arena *arena)
{
    static const char *const surnames[] = {"王", "李", "张", "刘", "陈", "欧阳", "周", "高"};
    static const char *const rest[] = {"秀兰", "芳",       "建国", "阿姨",
                                       "老师", "子涵妈妈", "伟",   "桂香"};
    return arena_printf(arena, "%s%s", surnames[nth % COUNT(surnames)],
                        rest[nth / COUNT(surnames) % COUNT(rest)]);
}

static const char *write_phone(const char *digits, struct arena *arena)
{
    static const char *const gaps[] = {"", "", " ", "-"}, *const leads[] = {"", "", "+86 ", "电话"};
    const char *gap = PICK(gaps);
    return arena_printf(arena, "%s%.3s%s%.4s%s%s", PICK(leads), digits, gap, digits + 3, gap,
                        digits + 7);
}

static void put_wide(const char *text, struct buf *out)
{
    for (; *text != '\0'; text++) {
        char bytes[4];
        if (*text > ' ' && *text <= '~') {
            buf_append(out, bytes, utf8_put((uint32_t)*text - '!' + 0xFF01, bytes));
        } else {
            buf_putc(out, *text);
        }
    }
}

/* Makes a building followed by a small number, which is ambiguous because it may be a room. */
static const char *make_building_with_number(const char *gap, struct arena *arena)
{
    static const char *const buildings[] = {"3栋", "3号楼", "3栋1单元", "2单元", "A幢", "五栋"};
    size_t number = 1 + draw(12);
    return arena_printf(arena, "%s%s%zu", PICK(buildings), gap, number);
}

static struct truth put_line(size_t nth, bool may_spoil, struct arena *arena, struct buf *out)
{
    static const struct {
        const char *words;
        int party;
    } parties[] = {{"", 1},          {"1人", 1},     {"2人", 2},   {"三位", 3},
                   {"一大两小", 3},  {"2大2小", 4},  {"+老伴", 2}, {"带两个孩子", 3},
                   {"（共5人）", 5}, {"一家三口", 3}};
    static const char *const flats[] = {"", "", "3-2-501", "12栋1203", "5号楼2单元302室", "8#101"};
    static const char *const gaps[] = {" ", "  ", "，", "　", " / "}, *const marks[] = {". ", "、",
                                                                                        "）"};
    static const char *const ornaments[] = {"", "", "🌸", "❤️"};
    static const char *const spoilers[] = {"不去了",
                                           "待定",
                                           "+1",
                                           "带孩子",
                                           "替邻居报",
                                           "改下午",
                                           "？",
                                           "❌",
                                           "2份",
                                           "都去",
                                           "还有我妈",
                                           "赵敏",
                                           "-1",
                                           "138003",
                                           "候补",
                                           "可能晚到",
                                           "13900370000 13700370000"};
    size_t party = draw(COUNT(parties));
    struct truth truth = {make_name(nth, arena),
                          draw(5) > 0 ? arena_printf(arena, "1380037%04zu", nth) : "",
                          parties[party].party, may_spoil && draw(3) == 0};
    const char *parts[] = {
        truth.name, truth.phone[0] != '\0' ? write_phone(truth.phone, arena) : "",
        parties[party].words, PICK(flats), truth.is_spoilt ? PICK(spoilers) : ""};
    if (truth.is_spoilt && draw(4) == 0) {
        parts[2] = parts[3] = "";
        parts[4] = make_building_with_number(draw(2) == 0 ? "" : PICK(gaps), arena);
    }
    /* A second name is valid in a line for two people, so another word is used to make that line
     * doubtful. */
    parts[4] = str_equal(parts[4], "赵敏") && truth.party == 2 ? "待定" : parts[4];
    for (size_t i = COUNT(parts) - 1; i > 1; i--) {
        size_t other = 1 + draw(i);
        const char *kept = parts[i];
        parts[i] = parts[other];
        parts[other] = kept;
    }
    const char *line = arena_printf(arena, "%zu%s%s", nth + 1, PICK(marks), PICK(ornaments));
    for (size_t i = 0; i < COUNT(parts); i++) {
        line = arena_printf(arena, "%s%s%s", line, parts[i], PICK(gaps));
    }
    if (draw(6) == 0) {
        put_wide(line, out);
    } else {
        buf_puts(out, line);
    }
    buf_putc(out, '\n');
    return truth;
}

/* Parses a generated sign-up list. A line that is read as clear must give exactly the generated
 * values, a line with unexplained text must never be clear, and a list without such lines must
 * raise no doubt. */
static void test_generated(bool may_spoil)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF text = {};
    struct truth truths[40];
    struct signups list;
    size_t n = 1 + draw(COUNT(truths));
    buf_puts(&text, draw(2) == 0 ? HEADING : "");
    for (size_t i = 0; i < n; i++) {
        truths[i] = put_line(i, may_spoil, &arena, &text);
    }
    CHECK_INT(signups_read(text.data, false, &arena, &list), OK);
    CHECK_INT(list.n, n);
    for (size_t i = 0; i < n && i < list.n; i++) {
        const struct signup *one = &list.all[i];
        bool is_right = !truths[i].is_spoilt && str_equal(one->name, truths[i].name) &&
                        str_equal(one->phone, truths[i].phone) && one->party == truths[i].party &&
                        one->remark[0] == '\0' && !one->is_repeat;
        if (one->doubt == SIGNUP_CLEAR ? !is_right : !may_spoil) {
            check_fail("“%s” is read as %s, %s, %d (%s)", one->text, one->name, one->phone,
                       one->party, signup_doubt_word(one->doubt));
        }
    }
}

/* A numbered sign-up list without its line breaks must be read as it is with them. If a comma
 * follows each line's number, it may be read as one doubtful line instead. */
static void test_run_on(const char *mark, bool may_doubt)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF text = {};
    size_t n = 2 + draw(8);
    const char *chain = "";
    for (size_t i = 0; i < n; i++) {
        text.len = 0;
        (void)put_line(i, false, &arena, &text);
        struct signups one;
        CHECK_INT(signups_read(text.data, false, &arena, &one), OK);
        chain = arena_printf(&arena, "%s%zu%s%s\n", chain, i + 1, mark, one.all[0].text);
    }
    char *joined = arena_strdup(&arena, chain);
    for (char *at = joined; (at = strpbrk(at, "\n\t")) != nullptr;) {
        *at = ' ';
    }
    const char *read = summarise(joined, false, &arena);
    if (!may_doubt || read[0] != '?' || strchr(read, '|') != nullptr) {
        CHECK_STR(read, summarise(chain, false, &arena));
    }
}

/* Whatever bytes are pasted, a line that is read as clear has a name and a party size. */
static void test_any_bytes()
{
    static const char *const bits[] = {"1",  "38",   "0037",     ".",  " ",  "\t",   "\n",
                                       "+",  "-",    "人",       "王", "芳", "姓名", "大",
                                       "带", "\xff", "\xe4\xb8", "🌸", "①",  "(",    "栋"};
    SCOPED_ARENA arena = {};
    SCOPED_BUF text = {};
    struct signups list;
    buf_puts(&text, "");
    for (size_t n = draw(200); n > 0; n--) {
        buf_puts(&text, PICK(bits));
    }
    CHECK_INT(signups_read(text.data, false, &arena, &list), OK);
    for (const struct signup *one = list.all; one < list.all + list.n; one++) {
        CHECK(utf8_is_valid(one->text, strlen(one->text)));
        CHECK(one->doubt != SIGNUP_CLEAR || (one->name[0] != '\0' && one->party >= 1));
    }
}

static void test_limits()
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF text = {};
    struct signups list;
    buf_puts(&text, HEADING);
    for (size_t i = 0; i < SIGNUPS_MAX; i++) {
        (void)put_line(i, false, &arena, &text);
    }
    CHECK_INT(signups_read(text.data, false, &arena, &list), OK);
    CHECK_INT(list.n, SIGNUPS_MAX);
    (void)put_line(SIGNUPS_MAX, false, &arena, &text);
    CHECK_INT(signups_read(text.data, false, &arena, &list), ERR_LIMIT);
    CHECK_INT(list.n, 0);
    char *long_line =
        memset(arena_alloc(&arena, SIGNUP_TEXT_BYTES_MAX + 2), 'a', SIGNUP_TEXT_BYTES_MAX);
    CHECK_INT(signups_read(long_line, false, &arena, &list), OK);
    long_line[SIGNUP_TEXT_BYTES_MAX] = 'a';
    CHECK_INT(signups_read(long_line, false, &arena, &list), ERR_LIMIT);
}

int main(int argc, char **argv)
{
    if (argc > 1) {
        return print_file(argv[1]);
    }
    test_examples();
    for (int i = 0; i < LISTS; i++) {
        test_generated(i % 3 != 0);
        test_any_bytes();
    }
    for (int i = 0; i < LISTS; i++) {
        test_run_on(". ", false);
        test_run_on("、", true);
    }
    test_limits();
    return check_done();
}
