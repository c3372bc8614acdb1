#include "core/staff/slip_code.h"

#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/code_cipher.h"
#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/domain/rules_version.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "lib/db/columns.h"

/* A ticket slip that staff reprint is dated STAFF_COPY_AFTER_S after the resident's original, and
 * that date tells the two apart. The gap is a whole minute, because release 0.8 may date an
 * original issued to a phone a few seconds after the ticket was created. */
constexpr int STAFF_COPY_AFTER_S = MINUTE_S;
constexpr int COPIES = COPY_PLAIN + 1;

#define SLIP_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(SLIP_COLUMN_NUMBER, "l.number")                                                          \
    NEXT(SLIP_COLUMN_KIND, "l.kind")                                                               \
    NEXT(SLIP_COLUMN_VOIDED_AT, "l.voided_at")                                                     \
    NEXT(SLIP_COLUMN_WALL, "o.wall")                                                               \
    NEXT(SLIP_COLUMN_KIOSK, "o.kiosk")                                                             \
    NEXT(SLIP_COLUMN_VERDICT, "o.data")                                                            \
    NEXT(SLIP_COLUMN_CODE_MARK, "instr(o.body, '\"" SLIP_CODE_MARK "\":1')")
enum { COLUMNS_NUMBERED(SLIP_COLUMNS) };
#define SELECT_SLIP_COLUMNS "SELECT " COLUMNS_SQL(SLIP_COLUMNS)

bool slip_issue_find(struct store *store, const char *ticket, struct slip_issue *out)
{
    struct query *row =
        db_query(store->db,
                 SELECT_SLIP_COLUMNS
                 " FROM ticket t JOIN ticket l ON l.number = t.lead"
                 " JOIN op o ON o.n = l.op WHERE t.number = ?1 ORDER BY t.op, l.op LIMIT 1",
                 "s", ticket);
    if (!query_next(row)) {
        return false;
    }
    struct verdict verdict;
    bool is_new = query_int(row, SLIP_COLUMN_CODE_MARK) != 0 ||
                  (str_equal(query_text(row, SLIP_COLUMN_KIOSK), "hub") &&
                   verdict_from_json(query_text(row, SLIP_COLUMN_VERDICT), &verdict) == OK &&
                   verdict.rules >= RULES_SECRET_CODES);
    *out =
        (struct slip_issue){.is_request = str_equal(query_text(row, SLIP_COLUMN_KIND), "request"),
                            .has_old_code = !is_new,
                            .made_at = ticket_clamp_time(query_int(row, SLIP_COLUMN_WALL)),
                            .voided_at = query_int(row, SLIP_COLUMN_VOIDED_AT)};
    (void)str_copy(out->number, sizeof out->number, query_text(row, SLIP_COLUMN_NUMBER));
    query_end(row);
    return true;
}

instant slip_issue_date(const struct slip_issue *issue, enum slip_copy copy)
{
    if (issue->voided_at != 0) {
        return issue->voided_at;
    }
    return issue->made_at + (copy != COPY_OWN ? STAFF_COPY_AFTER_S : 0);
}

instant slip_read_token_date(const char *ticket, const char *token)
{
    struct ticket said;
    return ticket_verify(ticket, token, nullptr, &said) != PROOF_FORGED ? said.issued_at : 0;
}

bool slip_is_from_staff(struct store *store, const char *ticket, instant issued_at)
{
    struct slip_issue issue;
    return issued_at != 0 && slip_issue_find(store, ticket, &issue) &&
           issued_at >= issue.made_at + STAFF_COPY_AFTER_S;
}

bool slip_is_reprint_used(struct store *store, const struct json_t *body)
{
    const char *ticket = row_text(body, "ticket");
    instant in_token = slip_read_token_date(ticket, row_text(body, "token"));
    return slip_is_from_staff(store, ticket, in_token != 0 ? in_token : row_int(body, "issued_at"));
}

bool slip_is_void(struct store *store, const char *ticket, instant issued_at)
{
    return issued_at < db_int(store->db, 0,
                              "SELECT voided_at FROM ticket WHERE number = ?1 ORDER BY op LIMIT 1",
                              "s", ticket);
}

/* ---- short codes ---- */

static bool make_cipher(struct store *store, struct slip_keys keys, uint32_t enrolment,
                        struct code_cipher *out)
{
    struct kiosk_row kiosk;
    char hex[META_VALUE_MAX];
    unsigned char hub[KEY_SIZE];
    if (enrolment == NUMBER_OF_HUB) {
        return keys.hub != nullptr &&
               code_cipher_make(keys.hub->sign_secret, keys.hub->sign_public, out);
    }
    if (!query_kiosk_by_number(store, enrolment, &kiosk)) {
        return false;
    }
    if (keys.hub != nullptr) {
        return code_cipher_make(keys.hub->sign_secret, kiosk.key, out);
    }
    return keys.own != nullptr && memcmp(keys.own->sign_public, kiosk.key, KEY_SIZE) == 0 &&
           store_meta_get(store, "hub_key", hex, sizeof hex) && hex_decode(hex, hub, sizeof hub) &&
           code_cipher_make(keys.own->sign_secret, hub, out);
}

static bool make_code(struct store *store, struct slip_keys keys, const struct slip_issue *issue,
                      enum slip_copy copy, uint32_t *out)
{
    struct code_cipher cipher;
    SCOPED_WIPE(cipher);
    uint32_t plain = number_short(issue->number);
    copy = copy == COPY_OWN && issue->voided_at != 0 ? COPY_STAFF : copy;
    if (copy == COPY_OWN && issue->has_old_code) {
        *out = plain;
        return true;
    }
    if (!make_cipher(store, keys, number_enrolment(issue->number), &cipher)) {
        return false;
    }
    *out = code_cipher_encrypt(&cipher, issue->voided_at * COPIES + copy, plain);
    return true;
}

void slip_code_write(struct store *store, struct slip_keys keys, const char *ticket,
                     enum slip_copy copy, char out[NUMBER_SHORT_SIZE])
{
    struct slip_issue issue;
    uint32_t code = 0;
    char digits[16] = "";
    if (slip_issue_find(store, ticket, &issue) && make_code(store, keys, &issue, copy, &code)) {
        (void)snprintf(digits, sizeof digits, "%08u", (unsigned)code);
    }
    (void)str_copy(out, NUMBER_SHORT_SIZE, digits);
}

void slip_code_write_for_token(struct store *store, struct slip_keys keys, const char *ticket,
                               const char *token, char out[NUMBER_SHORT_SIZE])
{
    bool is_staffs = slip_is_from_staff(store, ticket, slip_read_token_date(ticket, token));
    slip_code_write(store, keys, ticket, is_staffs ? COPY_STAFF : COPY_OWN, out);
}

struct search {
    struct store *store;
    struct slip_keys keys;
    uint32_t code;
    void (*consider)(void *ctx, const struct slip_match *match);
    void *ctx;
};

static void try_slip(const struct search *search, const char *number, enum slip_copy copy)
{
    struct slip_match match = {.copy = copy};
    uint32_t code = 0;
    if (slip_issue_find(search->store, number, &match.issue) &&
        str_equal(match.issue.number, number) &&
        (copy == COPY_STAFF ||
         (copy == COPY_OWN ? match.issue.voided_at == 0 : match.issue.is_request)) &&
        make_code(search->store, search->keys, &match.issue, copy, &code) && code == search->code) {
        match.opens_all = copy == COPY_STAFF || (copy == COPY_OWN && !match.issue.has_old_code);
        search->consider(search->ctx, &match);
    }
}

/* Finds the tickets whose numbers end in the digits `plain` and were issued by the kiosk or hub
 * numbered `enrolment`. try_slip() then checks each against the short code being searched for. */
static void try_numbers(const struct search *search, uint32_t enrolment, uint32_t plain,
                        enum slip_copy copy)
{
    char all[NUMBER_SHORT_MATCHES][TICKET_SIZE] = {""};
    for (uint32_t i = 0; i < NUMBER_SHORT_MATCHES; i++) {
        (void)number_of_short(enrolment, plain, i, all[i]);
    }
    struct query *rows = db_query(search->store->db,
                                  "SELECT DISTINCT number FROM ticket WHERE number"
                                  " IN (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)",
                                  "sssssssssss", all[0], all[1], all[2], all[3], all[4], all[5],
                                  all[6], all[7], all[8], all[9], all[10]);
    while (query_next(rows)) {
        try_slip(search, query_text(rows, 0), copy);
    }
}

void slip_code_each(struct store *store, struct slip_keys keys, const char *station, uint32_t code,
                    void (*consider)(void *ctx, const struct slip_match *match), void *ctx)
{
    const struct search search = {store, keys, code, consider, ctx};
    struct code_cipher cipher;
    SCOPED_WIPE(cipher);
    struct query *rows = db_query(store->db,
                                  "SELECT number FROM kiosk WHERE ?1 IN ('', station)"
                                  " UNION SELECT CAST(?2 AS INTEGER)",
                                  "si", station, (int64_t)NUMBER_OF_HUB);
    while (query_next(rows)) {
        uint32_t enrolment = (uint32_t)query_int(rows, 0);
        /* Release 0.8 printed unencrypted short codes, so the code being searched for is first
         * tried without decrypting it. */
        try_numbers(&search, enrolment, code, COPY_OWN);
        bool has_cipher = make_cipher(store, keys, enrolment, &cipher);
        for (enum slip_copy copy = COPY_OWN; has_cipher && copy <= COPY_PLAIN; copy++) {
            try_numbers(&search, enrolment, code_cipher_decrypt(&cipher, copy, code), copy);
        }
    }
    /* The loop above cannot find a slip that staff have voided and reissued, because the time of
     * voiding is an input to the encryption of its new short codes. The short codes of every
     * reissued slip are therefore computed and compared one by one. */
    rows =
        db_query(store->db, "SELECT number FROM ticket WHERE voided_at <> 0 AND lead = number", "");
    while (query_next(rows)) {
        try_slip(&search, query_text(rows, 0), COPY_STAFF);
        try_slip(&search, query_text(rows, 0), COPY_PLAIN);
    }
}
