#include "hub/web/dispatch/content_index.h"

#include <stdlib.h>

#include "hub/web/counter_private.h"
#include "service/search/search.h"

struct content_index {
    const struct store *store;
    struct search *search;
    struct content_index *next;
};

struct search *content_index_find(struct turn *turn)
{
    struct counter *counter = turn->counter;
    pthread_mutex_lock(&counter->mutex);
    struct content_index *index = counter->content_indexes;
    while (index != nullptr && index->store != turn->store) {
        index = index->next;
    }
    if (index == nullptr) {
        index = xalloc(sizeof *index);
        *index = (struct content_index){.store = turn->store, .next = counter->content_indexes};
        search_create(&index->search);
        counter->content_indexes = index;
    }
    pthread_mutex_unlock(&counter->mutex);
    return index->search;
}

void content_index_destroy_all(struct content_index *first)
{
    while (first != nullptr) {
        struct content_index *next = first->next;
        search_destroy(first->search);
        free(first);
        first = next;
    }
}
