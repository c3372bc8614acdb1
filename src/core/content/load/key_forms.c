#include "core/content/load/key_forms.h"

#include <string.h>

#include "base/str.h"
#include "core/content/load/schema_rules.h"

static const struct key_form forms[] = {
    {"series",
     "#what name | cover photo category #when repeat | starts ends | other_hours "
     "#where room capacity | where #questions collected | question | questions",
     "category=$only icon=calendar capacity=20 party_max=4 waiting_max=5 by_phone=1 "
     "repeat.every=week repeat.from=$today repeat.skip_holidays=1",
     .rest = "#facts line cost whom bring not_done who when "
             "#booking closes_minutes party_max turn_minutes "
             "waiting_max answer_hours opens_days by_phone kiosk_places meals contact "
             "#day repeat overnight check_in no_show_minutes "
             "#shown icon audiences also_in found_by #rare",
     .locked = "confidential=1", .category = "activities", .has_tile = true},
    {"room",
     "#about name line | where whom cost | icon #when repeat | starts ends slot_minutes when? "
     "#how_many capacity waiting_max opens_days",
     "icon=room capacity=1 repeat.every=day starts=09:00 ends=17:00 slot_minutes=60",
     .locked = "confidential=1", .has_tile = true},
    {"repeat", .front = "every | weekdays dates day nth weekday | from? until except?"},
    {"event_question", "label kind | min max | options", .defaults = "kind=choice options=++"},
    {"event_option", .front = "name"},
    {"day_hours", .front = "dates weekdays | starts ends"},
    {"queue", "#about name line | icon #when during | repeat | starts ends",
     "icon=queue repeat.every=working-day starts=08:30 ends=17:00", .automatic = "letter",
     .has_tile = true},
    {"service",
     "#what name icon | line category #facts whom when | where cost | bring who "
     "#next target ref",
     "category=$only icon=hand", .category = "services", .has_tile = true},
    {"request",
     "#what name line | whom cost | category icon grid? #questions fields #due urgencies "
     "#privacy contact | by_phone | confidential shown",
     "category=$only icon=doc fields=+ urgencies=+", .locked = "confidential=1",
     .category = "requests", .has_tile = true},
    {"field", "label kind | place min max required | class | options",
     "kind=choice required=1 place=building options=++", .locked = "class=personal"},
    {"option", .front = "name"},
    {"urgency", "name promise | within | danger_to_life",
     .defaults = "name=@usual promise=@promise within.unit=working-days within.n=3"},
    {"within", .front = "n unit hour cutoff"},
    {"contact", .front = "phone name"},
    {"page", "#about name icon | line also_in | photo #text sections", "icon=info sections=+",
     .has_tile = true},
    {KEY_FORM_ERRAND, "#about name icon | found_by #errand card | appointment | sections?",
     .english = "name"},
    {"page_section", .front = "heading | body"},
    {"card", .front = "bring | where when | phone takes | whom cost | note topic | questions?"},
    {"lendable", "#about name line | icon #lending lent | count unit days hours",
     "icon=umbrella lent=counted count=10 days=3", .automatic = "group", .has_tile = true},
    {"supply", "#about name line | whom icon #giving count unit each | quota | from until",
     "icon=gift count=50", .automatic = "group", .has_tile = true},
    {"duty",
     .front = "#who name phone member | attends #when weekdays | dates | starts ends overnight"},
    {"calendar", .front = "#year id announced | workdays #holidays holidays #terms terms"},
    {"subject", .front = "zh | leads_to offered_as"},
    {"grid", .front = "name | steward steward_phone steward_hours | portrait | plan"},
    {"building", .front = "first last | typed_doors | units floors rooms",
     .defaults = "typed_doors=1"},
    {"building_label", .front = "number name", .explains = true},
    {"estate", "name grid | buildings | labels", .defaults = "grid=$first buildings=+"},
    {"partner", "name phone | icon | routes | offers?", .defaults = "icon=wrench"},
    {"partner_route", .front = "request | estates | straight | member answer_minutes"},
    {"partner_offer", .front = "name kind_of | skill"},
    {"category", "name of | icon", .defaults = "of=services icon=star"},
    {"station", .front = "name area | address hours | phone night_phone text_phone | desk"},
    {"team",
     .front = "name line | icon members | page | performs works | meet | learn | request settles",
     .defaults = "icon=users", .explains = true},
    {"occasion", .front = "name icon | series | page | sayings", .defaults = "icon=calendar",
     .locked = "confidential=1", .explains = true},
    {"broadcast", .front = "series | live replay | programme", .explains = true},
    {"wall", .front = "page request | neighbours | answers | opinions | steps | phrases",
     .defaults = "neighbours=support steps=++", .explains = true},
    {"help", .front = "name icon | request | needs | offered", .defaults = "icon=hand needs=+",
     .explains = true},
    {"matching", .front = "page days | series | forms | jobs", .defaults = "days=90",
     .explains = true},
    {"roster", .front = "name | posts | courses | routines | abilities | backgrounds | requests",
     .defaults = "posts=+ backgrounds=+", .explains = true},
    {"care", .front = "kinds | duty_calls | notes | needs | abilities | agreement | erase_days",
     .defaults = "kinds=+ needs=+ abilities=+ erase_days=90", .explains = true},
    {"hardship", .front = "name line | found_by | in_public", .explains = true},
    {"emergency", .front = "alarms | responses | stock | neighbours | police_text",
     .defaults = "alarms=+", .explains = true},
    {"escalation",
     .front = "head_minutes neighbours_minutes | repeat_minutes urgent_minutes | bundle_minutes | "
              "quiet | open | mute | texts",
     .explains = true},
    {"sensor", .front = "name | silent_hours life_hours | events", .defaults = "events=+",
     .explains = true},
    {"amenity", .front = "essential | name line | icon broken_until", .defaults = "icon=wrench",
     .english = "name", .explains = true},
    {"gift", .front = "name line | icon | from until | weekdays closes", .defaults = "icon=gift",
     .english = "name", .explains = true},
    {"road", .front = "name | landmarks", .defaults = "landmarks=+", .explains = true},
    {"plan", .front = "name grid | picture | points", .defaults = "points=+", .explains = true},
    {"map", .front = "name | estates | plan | photo", .explains = true},
    {"look", "photo | colour", .defaults = "colour=green", .explains = true},
    {"notice",
     "title | body | from until | board board_months | kind warning | pictures | pictures_on_phone"
     " | photo",
     .defaults = "kind=news from=$today", .english = "title", .explains = true},
    {"photo", .front = "name | picture", .explains = true},
    {"figure", .front = "name unit | counts of | share_of | red | yellow", .explains = true},
    {"overview", .front = "name line | icon | in_public contest | ranked_by | tables",
     .defaults = "icon=chart tables=+", .explains = true},
    {"report", .front = "name line | columns | rows | signs", .defaults = "columns=+ rows=+",
     .explains = true},
    {"limits", .front = "open_per_contact per_kiosk_10_min",
     .defaults = "open_per_contact=10 per_kiosk_10_min=40", .explains = true},
    {"names", .front = "surnames | addresses", .explains = true},
    {"readings", .front = "words", .defaults = "words=+", .explains = true},
    {"text", .front = "id | text", .explains = true},
    {"sounds", .front = "recordings", .explains = true},
    {"staff", .front = "name | retired", .explains = true},
    {"broadcast_date", .front = "date subject"},
    {"wall_step", .front = "name"},
    {"help_form", .front = "request answers"},
    {"matching_form", .front = "request skill"},
    {"matching_jobs", .front = "page request days", .explains = true},
    {"post", .front = "name level per_grid", .defaults = "level=grid"},
    {"training", .front = "name given_by holds_months", .defaults = "given_by=community"},
    {"routine", .front = "name every each_grid", .defaults = "every=month"},
    {"care_kind", .front = "name way every_days | until consent noted",
     .defaults = "way=visit every_days=7"},
    {"care_ability", .front = "name carried"},
    {"alarm", .front = "name icon minutes", .defaults = "icon=bell minutes=30"},
    {"response", .front = "name icon | steps | shelters | phones", .defaults = "icon=bell"},
    {"reserve", .front = "name count where"},
    {"sensor_event", .front = "name means | field is below | fire"},
    {"landmark", .front = "name grid", .defaults = "grid=$first"},
    {"point", .front = "kind name number | x y"},
    {"threshold", .front = "from below"},
    {"report_column", .front = "name span grid each_grid"},
    {"report_row", .front = "code name figure heading"},
    {"sound", .front = "text"},
};

static const struct key_condition conditions[] = {
    {"repeat", "weekdays", "every", .words = "week"},
    {"repeat", "day or_last", "every", .words = "month-day quarter-end"},
    {"repeat", "nth weekday", "every", .words = "month-weekday"},
    {"repeat", "dates", "every", .words = "date"},
    {"repeat", "from until except skip_holidays", "every", "date", .is_unless = true},
    {"series room",
     "party_max waiting_max opens_days closes_minutes no_show_minutes answer_hours check_in "
     "collected meals question questions turn_minutes by_phone",
     "capacity", "0", .is_unless = true},
    {"series", "kiosk_places", "by_phone", .words = "1"},
    {"series room request", "shown", "confidential", .words = "1"},
    {"queue", "repeat starts ends", "during", .words = "-"},
    {"service", "ref", "target", .words = "request series page"},
    {"service", "settles", "target", .words = "request"},
    {"field event_question", "options", "kind", .words = "choice choices text"},
    {"field event_question", "min", "kind", .words = "choices number date halfdays"},
    {"field event_question", "max", "kind", .words = "choices text number date halfdays"},
    {"field", "working weekdays", "kind", .words = "date halfdays"},
    {"field", "place", "kind", .words = "place"},
    {"field", "class", "kind", "text", .is_unless = true},
    {"within", "n", "unit", "same-day", .is_unless = true},
    {"within", "hour cutoff", "unit", .words = "same-day"},
    {"partner_route", "member answer_minutes", "straight", .words = "1"},
    {"lendable", "contact", "lent", .words = "scanned"},
    {"occasion", "page sayings", "confidential", .words = "-"},
    {"wall", "answers", "neighbours", .words = "claim opinion"},
    {"wall", "opinions", "neighbours", .words = "opinion"},
    {"care_kind", "until", "way", .words = "curtain call"},
    {"point", "number gate way", "kind", .words = "building"},
    {"building", "units floors rooms", "typed_doors", .words = "-"},
    {"point", "instead", "kind", .words = "gate"},
    {"sensor_event", "fire", "means", .words = "alarm -"},
    {"map", "photo", "plan", .words = "-"},
    {"notice", "pictures_on_phone", "pictures", .words = "-", .is_unless = true},
    {"notice", "board_months", "board", .words = "1"},
    {"figure", "age_from age_to sex", "counts",
     .words = "residents in-need households living-alone"},
    {"overview", "ranked_by", "contest", .words = "1"},
};

static const struct key_condition fallbacks[] = {
    {"quota", "per", "times", "-", .is_unless = true, .fallback = "season"},
    {"field", "max", "kind", "text", .fallback = "500"},
    {"field", "max", "kind", "date", .fallback = "14"},
    {"field", "max", "kind", "halfdays", .fallback = "7"},
    {"field", "min", "kind", "number", .fallback = "1"},
    {"event_question", "max", "kind", "text", .fallback = "60"},
    {"event_question", "min", "kind", "number", .fallback = "1"},
};

bool key_list_has(const char *list, const char *word)
{
    for (const char *at = list; *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, " ");
        if (len == strlen(word) && strncmp(at, word, len) == 0) {
            return true;
        }
        at += len;
    }
    return false;
}

const char *key_list_next(const char **list, struct arena *arena)
{
    const char *word = *list + strspn(*list, " ");
    size_t len = strcspn(word, " ");
    *list = word + len;
    return len > 0 ? arena_strndup(arena, word, len) : nullptr;
}

struct key_form key_form_of(const struct shape *shape)
{
    struct key_form form = {.shape = shape->word};
    for (size_t i = 0; i < LEN(forms); i++) {
        form = str_equal(forms[i].shape, shape->form != nullptr ? shape->form : shape->word)
                   ? forms[i]
                   : form;
    }
    form.english = form.has_tile ? "name" : form.english;
    const char **lists[] = {&form.front,    &form.defaults, &form.automatic, &form.locked,
                            &form.category, &form.rest,     &form.english};
    for (size_t i = 0; i < LEN(lists); i++) {
        *lists[i] = *lists[i] != nullptr ? *lists[i] : "";
    }
    return form;
}

static const struct key_condition *find(const struct key_condition *row,
                                        const struct key_condition *end, const struct shape *shape,
                                        const char *key)
{
    while (row < end && !(key_list_has(row->shapes, shape->word) && key_list_has(row->keys, key))) {
        row++;
    }
    return row < end ? row : nullptr;
}

const struct key_condition *key_condition_of(const struct shape *shape, const char *key)
{
    return find(conditions, conditions + LEN(conditions), shape, key);
}

const struct key_condition *key_fallback_next(const struct shape *shape, const char *key,
                                              const struct key_condition *after)
{
    return find(after != nullptr ? after + 1 : fallbacks, fallbacks + LEN(fallbacks), shape, key);
}

bool key_condition_holds(const struct key_condition *condition, const char *value)
{
    return key_list_has(condition->words, value[0] != '\0' ? value : "-") != condition->is_unless;
}
