#include "hub/sensors/gate.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "features/sensors/source.h"

struct sensor_gate {
    const struct env *env;
    atomic_int routine_writes;
    pthread_mutex_t lock; /* protects the fields below */
    /* the hashes of the valid secrets, each after a space; empty until they are loaded */
    struct buf hashes;
    instant second;
    int guesses; /* the number of unknown secrets admitted during `second` */
};

struct sensor_gate *sensor_gate_create(const struct env *env)
{
    struct sensor_gate *gate = xalloc(sizeof *gate);
    *gate = (struct sensor_gate){.env = env};
    pthread_mutex_init(&gate->lock, nullptr);
    return gate;
}

void sensor_gate_destroy(struct sensor_gate *gate)
{
    pthread_mutex_destroy(&gate->lock);
    buf_fini(&gate->hashes);
    free(gate);
}

bool sensor_gate_admits(struct sensor_gate *gate, const char *secret, instant now)
{
    char hash[SENSOR_HASH_SIZE];
    sensor_source_hash_secret(gate->env, secret, hash);
    pthread_mutex_lock(&gate->lock);
    if (gate->second != now) {
        gate->second = now;
        gate->guesses = 0;
    }
    bool is_admitted = gate->hashes.len == 0 || strstr(gate->hashes.data, hash) != nullptr;
    if (!is_admitted && gate->guesses < GATE_GUESSES_A_SECOND) {
        gate->guesses++;
        is_admitted = true;
    }
    pthread_mutex_unlock(&gate->lock);
    return is_admitted;
}

void sensor_gate_learn(struct sensor_gate *gate, struct store *reader)
{
    SCOPED_SECRET_ARENA arena = {};
    struct buf hashes = {};
    struct sensor_source *sources = nullptr;
    int64_t failures = store_failures(reader);
    size_t n = sensor_source_list(reader, &arena, &sources);
    for (size_t i = 0; i < n; i++) {
        if (sources[i].revoked_at == 0) {
            buf_printf(&hashes, " %s", sources[i].hash);
        }
    }
    buf_putc(&hashes, ' ');
    if (store_failures(reader) != failures) {
        buf_fini(&hashes);
        return;
    }
    pthread_mutex_lock(&gate->lock);
    buf_fini(&gate->hashes);
    gate->hashes = hashes;
    pthread_mutex_unlock(&gate->lock);
}

bool sensor_gate_begin_routine(struct sensor_gate *gate)
{
    if (atomic_fetch_add(&gate->routine_writes, 1) < GATE_ROUTINE_WRITES_MAX) {
        return true;
    }
    sensor_gate_end_routine(gate);
    return false;
}

void sensor_gate_end_routine(struct sensor_gate *gate)
{
    atomic_fetch_sub(&gate->routine_writes, 1);
}
