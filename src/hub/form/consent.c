/* Writes a web form's privacy consent, and a yes or no question for each outside party that would
 * read the data. */
#include "core/i18n/msg/privacy.h"
#include "features/consent/form.h"
#include "hub/form/fields.h"

const char *intake_say_consent(const struct intake *intake)
{
    const struct phone_in *call = &intake->call;
    struct outsiders outsiders = outsiders_read(call->store, call->station, call->arena);
    struct consent_facts facts =
        call->kind != nullptr ? consent_describe_request(intake->catalogue, &outsiders, call->kind)
                              : consent_describe_booking(&outsiders, call->series);
    return consent_word_paragraph(&facts, call->lang, call->arena);
}

void intake_put_readers(struct intake *intake)
{
    struct html *html = &intake->html;
    struct outside_readers readers = phone_in_list_readers(&intake->call);
    const char *const sentences[] = {
        intake->staff != nullptr ? html_say(html, MSG_SHARING_ASK_ALOUD) : nullptr,
        html_say(html, MSG_SHARING_WHAT), html_say(html, MSG_SHARING_IF_NOT),
        html_say(html, MSG_SHARING_LATER)};
    const char *hint =
        consent_join(sentences, sizeof sentences / sizeof sentences[0], html->lang, html->arena);
    for (size_t i = 0; i < readers.n; i++) {
        const char *name = phone_in_name_reader(&intake->call, &readers.all[i]);
        const char *label =
            html_say(html, MSG_SHARING_ASK, text_in(readers.all[i].name, html->lang));
        intake_begin_group(intake,
                           (struct intake_field){name, label, hint, .classes = "choices sharing"});
        intake_put_choice(intake, name, CONSENT_NO, html_say(html, MSG_SHARING_NO), nullptr);
        intake_put_choice(intake, name, CONSENT_YES, html_say(html, MSG_SHARING_YES), nullptr);
        intake_end_group(intake, name);
    }
}
