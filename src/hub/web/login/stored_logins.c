/* Keeps the stored copy of the logins up to date, and reads it when the hub starts. */
#include <stdlib.h>

#include "base/scope.h"
#include "hub/web/counter_private.h"

size_t counter_load_logins(struct counter *counter, struct store *store)
{
    SCOPED_FREE struct login_row *rows = xalloc(SESSIONS_MAX * sizeof *rows);
    size_t n = login_list(store, rows, SESSIONS_MAX);
    pthread_mutex_lock(&counter->mutex);
    for (size_t i = 0; i < n; i++) {
        session_import(&counter->sessions, &rows[i]);
    }
    pthread_mutex_unlock(&counter->mutex);
    return n;
}

enum sessions_unsaved counter_unsaved(struct counter *counter)
{
    pthread_mutex_lock(&counter->mutex);
    enum sessions_unsaved unsaved = counter->sessions.unsaved;
    pthread_mutex_unlock(&counter->mutex);
    return unsaved;
}

/* Stores the logins. They are exported on the writer's thread, so an older state never overwrites a
 * newer one. */
void counter_save_logins(struct counter *counter, struct store *store)
{
    size_t n = 0;
    int64_t failures = store_failures(store);
    pthread_mutex_lock(&counter->mutex);
    SCOPED_FREE struct login_row *rows = sessions_export(&counter->sessions, &n);
    counter->sessions.unsaved = UNSAVED_NOTHING;
    pthread_mutex_unlock(&counter->mutex);
    login_save_all(store, rows, n);
    if (store_failures(store) != failures) {
        counter_note_unsaved(counter);
    }
}

/* Marks the logins as unsaved after storing them has failed. It uses the lowest urgency,
 * UNSAVED_CLICKS, so that the next attempt waits for a while. */
void counter_note_unsaved(struct counter *counter)
{
    pthread_mutex_lock(&counter->mutex);
    counter->sessions.unsaved = UNSAVED_CLICKS;
    pthread_mutex_unlock(&counter->mutex);
}
