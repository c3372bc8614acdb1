#include "lib/ime/decoder.h"

#include <cstdio>
#include <cstring>
#include <exception>
#include <memory>
#include <string>
#include <string_view>

#include <libime/core/languagemodel.h>
#include <libime/core/lattice.h>
#include <libime/core/userlanguagemodel.h>
#include <libime/pinyin/pinyincontext.h>
#include <libime/pinyin/pinyindecoder.h>
#include <libime/pinyin/pinyindictionary.h>
#include <libime/pinyin/pinyinencoder.h>
#include <libime/pinyin/pinyinime.h>
#include <libime/pinyin/pinyinmatchstate.h>

/* Its model of the user stays empty, because nothing is ever committed to it. */
struct decoder : libime::PinyinIME {
    using PinyinIME::PinyinIME;
};

namespace
{

/* A further sentence is offered only if its log10 probability is this close to the first one's. */
constexpr float SENTENCE_DISTANCE = 1.5F;
/* libime leaves the last pointer's worth of a state to a model that builds on its own. */
constexpr size_t HISTORY_AT = libime::StateSize - sizeof(void *);

/* libime's language model, corrected by the caller's knowledge of local wording. */
class weighed_model : public libime::LanguageModel
{
  public:
    weighed_model(const libime::LanguageModel &general, const decoder_question &asked)
        : LanguageModel(general.languageModelFile()), question(asked),
          null_state(with_history(general.nullState(), 0))
    {
    }

    static libime::State with_history(libime::State state, uint32_t history)
    {
        std::memcpy(state.data() + HISTORY_AT, &history, sizeof history);
        return state;
    }

    const libime::State &nullState() const override
    {
        return null_state;
    }

    bool isUnknown(libime::WordIndex index, std::string_view word) const override
    {
        return index == unknown() && !question.knows(question.ctx, word.data(), word.size());
    }

    /* The decoder gives all unknown words at one place the same score, so they are not weighed. */
    float score(const libime::State &state, const libime::WordNode &node,
                libime::State &out) const override
    {
        const std::string &word = node.word();
        float result = LanguageModel::score(state, node, out);
        uint32_t history = 0;
        if (!word.empty() && !isUnknown(node.idx(), word)) {
            std::memcpy(&history, state.data() + HISTORY_AT, sizeof history);
            result = question.weigh(question.ctx, &history, word.data(), word.size(), result);
        }
        out = with_history(out, history);
        return word.empty() && question.is_name ? 0 : result;
    }

  private:
    const decoder_question &question;
    libime::State null_state;
};

libime::PinyinFuzzyFlags flags_of(unsigned fuzzy)
{
    using flag = libime::PinyinFuzzyFlag;
    /* In the order of enum entry_fuzzy. */
    static const libime::PinyinFuzzyFlags sounds[] = {
        flag::Z_ZH,
        flag::C_CH,
        flag::S_SH,
        flag::L_N,
        {flag::AN_ANG, flag::IAN_IANG, flag::UAN_UANG},
        flag::EN_ENG,
        flag::IN_ING,
    };
    libime::PinyinFuzzyFlags flags = {flag::CommonTypo, flag::VE_UE, flag::Inner};
    for (size_t i = 0; i < std::size(sounds); i++) {
        if ((fuzzy >> i & 1U) != 0) {
            flags |= sounds[i];
        }
    }
    return flags;
}

/* libime passes letters that are no syllable on as they are. */
bool is_letters(const std::string &word)
{
    return !word.empty() && word[0] >= 'a' && word[0] <= 'z';
}

/* Reports the sentence as far as it is Chinese. */
void report_sentence(const libime::SentenceResult &sentence, bool is_best,
                     const decoder_question &question)
{
    std::string text;
    size_t end = 0;
    for (const libime::LatticeNode *node : sentence.sentence()) {
        if (is_letters(node->word())) {
            break;
        }
        text += node->word();
        end = node->to()->index();
        if (is_best) {
            question.found(question.ctx, DECODER_PREFIX, text.c_str(), end, node->score());
            for (const libime::SegmentGraphNode *step : node->path()) {
                question.divided(question.ctx, step->index());
            }
        }
    }
    question.found(question.ctx, DECODER_SENTENCE, text.c_str(), end, sentence.score());
}

void report(const libime::SegmentGraph &graph, const libime::Lattice &lattice,
            const decoder_question &question)
{
    for (size_t i = 0; i < lattice.sentenceSize(); i++) {
        report_sentence(lattice.sentence(i), i == 0, question);
    }
    for (size_t end = 1; end <= graph.size(); end++) {
        for (const libime::SegmentGraphNode &place : graph.nodes(end)) {
            for (const libime::LatticeNode &node : lattice.nodes(&place)) {
                if (node.from() == &graph.start() && !is_letters(node.word())) {
                    question.found(question.ctx, DECODER_WORD, node.word().c_str(), end,
                                   node.score());
                }
            }
        }
    }
}

} // namespace

struct decoder *decoder_open(const char *dictionary, const char *model, char *why, size_t why_size)
{
    const char *file = model;
    try {
        auto general = std::make_unique<libime::UserLanguageModel>(model);
        auto words = std::make_unique<libime::PinyinDictionary>();
        file = dictionary;
        words->load(libime::PinyinDictionary::SystemDict, dictionary,
                    libime::PinyinDictFormat::Binary);
        return new struct decoder(std::move(words), std::move(general));
    } catch (const std::exception &failure) {
        (void)std::snprintf(why, why_size, "%s cannot be read (%s)", file, failure.what());
        return nullptr;
    }
}

bool decoder_ask(struct decoder *decoder, const struct decoder_question *question)
{
    try {
        decoder->setFuzzyFlags(flags_of(question->fuzzy));
        /* The dictionary learns of the fuzzy sounds only through these two. */
        libime::PinyinContext context(decoder);
        libime::PinyinMatchState matches(&context);
        const weighed_model model(*decoder->model(), *question);
        const libime::PinyinDecoder search(decoder->dict(), &model);
        const libime::SegmentGraph graph =
            libime::PinyinEncoder::parseUserPinyin(question->letters, decoder->fuzzyFlags());
        libime::Lattice lattice;
        if (search.decode(lattice, graph, question->sentences,
                          weighed_model::with_history(model.nullState(), question->start),
                          SENTENCE_DISTANCE, decoder->minPath(), decoder->beamSize(),
                          decoder->frameSize(), &matches)) {
            report(graph, lattice, *question);
        }
        return true;
    } catch (const std::exception &) {
        return false;
    }
}

void decoder_close(struct decoder *decoder)
{
    delete decoder;
}
