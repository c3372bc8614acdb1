#include "features/signups/meaning.h"

#include <string.h>

#include "base/str.h"
#include "features/signups/words.h"

constexpr int PARTY_MAX = 20;
constexpr int ADULT_AGE = 18;
constexpr size_t PHONE_LIKE_DIGITS = 7;

struct signup_format signup_format_read(const char *heading, bool is_for_children)
{
    bool asks_for_total = signup_words_occur(heading, MSG_SIGNUP_WORD_ASKS_TOTAL);
    return (struct signup_format){
        .is_for_children = is_for_children,
        .asks_for_child = signup_words_occur(heading, MSG_SIGNUP_WORD_ASKS_CHILD) &&
                          !signup_words_occur(heading, MSG_SIGNUP_WORD_ASKS_ADULT),
        .asks_for_total =
            asks_for_total && !signup_words_occur(heading, MSG_SIGNUP_WORD_ASKS_OTHER_NUMBER),
        .has_plus = strchr(heading, '+') != nullptr,
        .has_plus_between = signup_words_occur(heading, MSG_SIGNUP_WORD_ASKS_PLUS_TOTAL),
        .counts_others = signup_words_occur(heading, MSG_SIGNUP_WORD_ASKS_OTHERS),
        .is_for_families = signup_words_occur(heading, MSG_SIGNUP_WORD_FAMILIES)};
}

void signup_doubt(struct signup *line, enum signup_doubt doubt, const char *about)
{
    if (line->doubt == SIGNUP_CLEAR) {
        line->doubt = doubt;
        line->about = about;
    } else {
        line->has_more_doubts = true;
    }
}

/* The pieces of a line, sorted by what they say. */
struct tally {
    const struct signup_format *format;
    struct arena *arena;
    struct signup *line;
    const struct signup_piece *names[SIGNUP_PIECES_MAX], *phone, *total;
    /* for each name, the kind of the piece before it, such as a label for a child */
    enum signup_piece_kind labels[SIGNUP_PIECES_MAX];
    size_t names_n, joined_n;
    int companions, flats;
    const char *unknown, *first_unknown, *digits;
    bool has_two_phones, has_unsure_party, has_child, has_plus;
};

static const char *append(struct arena *arena, const char *list, const char *between,
                          const char *text)
{
    return arena_printf(arena, "%s%s%s", list, list[0] != '\0' ? between : "", text);
}

static void add_unknown(struct tally *tally, const struct signup_piece *piece)
{
    tally->unknown = append(tally->arena, tally->unknown, " ", piece->text);
    if (tally->first_unknown == nullptr) {
        tally->first_unknown = piece->text;
    }
}

/* Returns whether the sign before a count is only a separator. Otherwise "+2" may be the total or
 * two more, and "-1" one fewer. */
static bool is_plain_sign(const struct tally *tally, char sign)
{
    return sign == 0 || (tally->phone != nullptr && tally->phone->sign == sign &&
                         (sign == '-' || tally->format->has_plus_between));
}

static void add_total(struct tally *tally, const struct signup_piece *piece)
{
    const struct signup_piece *first = tally->total;
    /* "3人（一大两小）" (3 people: one adult, two children) gives one total twice, but "1位 1位"
     * counts two people. */
    bool is_same = first != nullptr && first->value == piece->value &&
                   (first->kind == PIECE_MIXED) != (piece->kind == PIECE_MIXED);
    tally->has_unsure_party = tally->has_unsure_party || (first != nullptr && !is_same) ||
                              !is_plain_sign(tally, piece->sign) || tally->format->counts_others;
    tally->total = piece;
}

static void add_digits(struct tally *tally, const struct signup_piece *piece)
{
    if (strlen(piece->text) > 2) {
        tally->digits = append(tally->arena, tally->digits, "", piece->text);
        add_unknown(tally, piece);
    } else if (piece->value > PARTY_MAX) {
        add_unknown(tally, piece);
    } else {
        add_total(tally, piece);
        tally->has_unsure_party = tally->has_unsure_party || !tally->format->asks_for_total ||
                                  tally->phone == nullptr || piece->text[0] == '0';
    }
}

static void add_name(struct tally *tally, const struct signup_piece *piece,
                     enum signup_piece_kind before)
{
    /* A repeated name counts once: WeChat fills in the nickname, and its owner may type the same
     * name after it. */
    bool is_joined = piece->sign == '+' || before == PIECE_AND;
    if (tally->names_n == 1 && !is_joined && str_equal(tally->names[0]->text, piece->text)) {
        return;
    }
    tally->joined_n += tally->names_n > 0 && is_joined;
    tally->has_plus = tally->has_plus || (tally->names_n > 0 && piece->sign == '+');
    /* A name after a total is unclear: "2人+李明" (2 people + Li Ming) may be two people or
     * three. */
    tally->has_unsure_party =
        tally->has_unsure_party || (tally->names_n > 0 && tally->total != nullptr);
    tally->labels[tally->names_n] = before;
    tally->names[tally->names_n++] = piece;
}

static void add_piece(struct tally *tally, const struct signup_piece *piece,
                      enum signup_piece_kind before, enum signup_piece_kind after)
{
    switch (piece->kind) {
    case PIECE_NAME:
        add_name(tally, piece, before);
        break;
    case PIECE_PHONE:
        tally->has_two_phones = tally->has_two_phones || tally->phone != nullptr;
        tally->phone = tally->phone != nullptr ? tally->phone : piece;
        break;
    case PIECE_DIGITS:
        add_digits(tally, piece);
        break;
    case PIECE_TOTAL:
    case PIECE_MIXED:
        add_total(tally, piece);
        tally->has_unsure_party = tally->has_unsure_party || before == PIECE_AND;
        break;
    case PIECE_COMPANIONS:
        /* Companions after a total are unclear: "2人 带孙女" (2 people, with granddaughter) may be
         * two people or three. */
        tally->has_unsure_party = tally->has_unsure_party || tally->total != nullptr;
        tally->companions += piece->value;
        break;
    case PIECE_AGE:
        tally->has_child = tally->has_child || piece->value < ADULT_AGE;
        [[fallthrough]];
    case PIECE_REMARK:
        tally->line->remark = append(tally->arena, tally->line->remark, " ", piece->text);
        break;
    case PIECE_AND:
        tally->has_unsure_party = tally->has_unsure_party || after != PIECE_NAME;
        break;
    case PIECE_CHILD_LABEL:
    case PIECE_ADULT_LABEL:
        if (!tally->format->is_for_children || (after != PIECE_NAME && after != PIECE_PHONE)) {
            add_unknown(tally, piece);
        }
        break;
    case PIECE_FLAT:
        /* Two flat numbers in one line may be two households, or a broken phone number. */
        if (tally->flats++ > 0) {
            add_unknown(tally, piece);
        }
        break;
    case PIECE_UNKNOWN:
        add_unknown(tally, piece);
        break;
    case PIECE_NOTHING:
        break;
    }
}

/* ---- who comes ---- */

static void explain_adults(const struct tally *tally)
{
    struct signup *line = tally->line;
    int total = tally->total != nullptr ? tally->total->value : 0;
    bool are_full = true;
    for (size_t i = 0; i < tally->names_n; i++) {
        are_full = are_full && tally->names[i]->name == SIGNUP_FULL_NAME;
    }
    bool plus_separates =
        tally->format->has_plus || (tally->phone != nullptr && tally->phone->sign == '+');
    bool are_joined = tally->joined_n + 1 == tally->names_n && !(tally->has_plus && plus_separates);
    bool are_several =
        tally->names_n > 1 && (are_joined || (are_full && (size_t)total == tally->names_n));
    for (size_t i = 0; i < tally->names_n; i++) {
        /* If the names are one person's, the last is kept, because the real name follows the
         * nickname. */
        line->name =
            append(tally->arena, are_several ? line->name : "", "+", tally->names[i]->text);
    }
    int named = (are_several ? (int)tally->names_n : 1) + tally->companions;
    line->party = total > 0 ? total : named;
    if (tally->names_n == 0 || (tally->names_n > 1 && !are_several)) {
        signup_doubt(line, SIGNUP_NAME, "");
    }
    bool may_be_more =
        total == 0 && (tally->has_child || (named == 1 && tally->format->is_for_families));
    bool disagrees = line->party != named || (total > 0 && tally->total->is_group);
    if (may_be_more || (named > 1 && disagrees)) {
        signup_doubt(line, SIGNUP_PARTY, "");
    }
}

static void explain_children(const struct tally *tally)
{
    struct signup *line = tally->line;
    size_t adults = 0, unlabelled = 0;
    line->party = 0;
    for (size_t i = 0; i < tally->names_n; i++) {
        const struct signup_piece *name = tally->names[i];
        if (name->name == SIGNUP_ADULT_NAME || tally->labels[i] == PIECE_ADULT_LABEL) {
            line->name = name->text;
            adults++;
        } else {
            line->children = append(tally->arena, line->children, "+", name->text);
            line->party++;
            unlabelled += tally->labels[i] != PIECE_CHILD_LABEL;
        }
    }
    /* An unlabelled name may be the parent's and not the child's, even with an age, as in "王芳
     * 7岁" (Wang Fang, 7 years). */
    bool is_told = unlabelled == 0 || (line->party == 1 && tally->format->asks_for_child);
    if (line->party == 0 || adults > 1 || !is_told) {
        signup_doubt(line, SIGNUP_CHILD, "");
    }
    if (tally->companions > 0 || (tally->total != nullptr && tally->total->value != line->party)) {
        signup_doubt(line, SIGNUP_PARTY, "");
    }
    if (tally->phone == nullptr) {
        signup_doubt(line, SIGNUP_PHONE, "");
    }
}

static void doubt_pieces(const struct tally *tally)
{
    struct signup *line = tally->line;
    if (signup_words_occur(line->text, MSG_SIGNUP_WORD_WITHDRAWN)) {
        signup_doubt(line, SIGNUP_WITHDRAWN, "");
    }
    if (signup_words_occur(line->text, MSG_SIGNUP_WORD_EXAMPLES)) {
        signup_doubt(line, SIGNUP_STRAY, "");
    }
    if (tally->phone == nullptr && strlen(tally->digits) >= PHONE_LIKE_DIGITS) {
        line->phone = tally->digits;
        signup_doubt(line, SIGNUP_PHONE, "");
    }
    if (tally->has_two_phones) {
        signup_doubt(line, SIGNUP_PHONE, "");
    }
    if (tally->unknown[0] != '\0') {
        signup_doubt(line, SIGNUP_UNEXPLAINED, tally->unknown);
    }
}

/* If the line has no name, proposes its first unrecognised word as the name. The other unrecognised
 * words are kept as a remark. */
static void propose_unknown(const struct tally *tally)
{
    struct signup *line = tally->line;
    const char *rest = tally->unknown;
    if (tally->names_n == 0 && tally->first_unknown != nullptr &&
        !str_starts(line->phone, tally->first_unknown)) {
        *(tally->format->is_for_children ? &line->children : &line->name) = tally->first_unknown;
        rest += strlen(tally->first_unknown);
        rest += *rest == ' ';
    }
    if (rest[0] != '\0' && !str_equal(rest, line->phone)) {
        line->remark = append(tally->arena, line->remark, " ", rest);
    }
}

void signup_explain(const struct signup_format *format, const struct signup_pieces *pieces,
                    struct arena *arena, struct signup *out)
{
    struct tally tally = {format, arena, out, .unknown = "", .digits = ""};
    out->name = out->children = out->remark = out->about = "";
    for (size_t i = 0; i < pieces->n; i++) {
        add_piece(&tally, &pieces->all[i], i > 0 ? pieces->all[i - 1].kind : PIECE_NOTHING,
                  i + 1 < pieces->n ? pieces->all[i + 1].kind : PIECE_NOTHING);
        /* The 2 of "3栋2" (building 3, then 2) may be a unit, a room or the number of people. */
        if (i > 0 && pieces->all[i - 1].lacks_room && pieces->all[i].kind == PIECE_DIGITS) {
            tally.has_unsure_party = true;
        }
    }
    out->phone = tally.phone != nullptr ? tally.phone->text : "";
    out->has_name = tally.names_n > 0;
    doubt_pieces(&tally);
    (format->is_for_children ? explain_children : explain_adults)(&tally);
    const struct signup_piece *total = tally.total;
    if (tally.has_unsure_party ||
        (total != nullptr && (total->value < 1 || total->value > PARTY_MAX)) ||
        out->party > PARTY_MAX) {
        signup_doubt(out, SIGNUP_PARTY, "");
    }
    propose_unknown(&tally);
}
