/* Pages to read, and policy cards among them. Part of catalogue.h, whose rules hold. */
#ifndef CORE_CONTENT_CATALOGUE_PAGES_H
#define CORE_CONTENT_CATALOGUE_PAGES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/content/catalogue/text.h"
#include "core/domain/calendar.h"
#include "core/domain/content.h"

#define X(name, word) PAGE_LIST_##name,
enum page_list { PAGE_LIST_LIST(X) PAGE_LIST_COUNT };
#undef X

struct page_section {
    struct text heading, body; /* body: paragraphs parted by newlines */
    const char *ref;           /* the page that it leads to, or "" */
    const char *request;       /* what can be asked for below it, or "" */
};

struct policy_answer {
    struct text name;
    bool is_unlikely; /* who says so will probably not get it */
};

struct policy_question {
    struct text label, hint;
    struct text otherwise;               /* what is left to do for who will probably not get it */
    const struct policy_answer *answers; /* none: yes, and an unlikely no */
    size_t answers_len;
};

/* 政策卡: a few questions that tell whether it is worth asking for something. */
struct policy_card {
    day_number checked; /* when somebody last held it against the rules in force */
    struct text bring, where;
    const struct policy_question *questions; /* none: the page is no card */
    size_t questions_len;
};

struct page {
    const char *id, *station, *icon;
    struct text name, line, found_by;
    const char *photo;    /* above the sections, or "" */
    enum page_list lists; /* above the sections */
    const struct page_section *sections;
    size_t sections_len;
    struct policy_card card;
};

struct photo {
    const char *id, *station;
    struct text name;
    const char *picture; /* its hash (core/store/ops/parts.h) */
    int32_t width, height;
    bool is_used; /* another object of the content, such as a page, names it as its photo */
};

#endif
