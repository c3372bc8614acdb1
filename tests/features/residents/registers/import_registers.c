/* import_registers DB FILE… imports each file into the empty register of residents of the station
 * demo, and prints what the preview said and what is stored afterwards, in the format of
 * expected.txt. It accepts every row that the import marks as doubtful. */
#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>

#include "base/file.h"
#include "base/scope.h"
#include "core/crypto/env_real.h"
#include "core/pages/ledger.h"
#include "core/spreadsheet/spreadsheet.h"
#include "core/store/internal.h"
#include "features/residents/import_runs/import_writer.h"
#include "features/residents/people.h"
#include "service/engine/step.h"
#include "service/registry/features.h"

static void must(enum status status, const char *what)
{
    if (status != OK) {
        (void)fprintf(stderr, "%s: %s\n", what, status_text(status));
        exit(EXIT_FAILURE);
    }
}

static const char *or_dash(const char *text)
{
    return text[0] != '\0' ? text : "-";
}

static void print_stored(const struct import_request *request, struct arena *arena)
{
    struct ledger_call call = {.store = request->store, .keys = request->keys, .arena = arena};
    struct people people =
        people_list(request->store, &(struct people_filter){.station = "demo"}, arena);
    for (const struct person *one = people.all; one < people.all + people.n; one++) {
        json_auto_t *sealed = ledger_open(&call, one->op);
        must(sealed != nullptr ? OK : ERR_NOT_FOUND, "a resident's envelope");
        struct person_details is = person_details_take(sealed, arena);
        printf("stored\t%s|%s %d %s %s|%s|%s|%s|%s|%s|%s\n", is.name, one->estate, one->building,
               or_dash(is.unit), or_dash(is.room), is.phone, is.born, is.sex, is.classes,
               is.contact, is.contact_phone);
    }
    if (db_int(request->store->db, 0, "SELECT count(*) FROM building", "") != 0) {
        printf("stored\ta building\n");
    }
}

static void import(struct import_request request, const char *path, struct arena *arena)
{
    char *bytes = nullptr;
    must(file_read(arena, path, SPREADSHEET_FILE_MAX, &bytes, &request.len), path);
    request.bytes = bytes;
    struct import_plan plan = import_plan(&request, arena);
    printf("file\t%s\n", path);
    for (int news = IMPORT_MISTAKE; news <= IMPORT_REMARK; news++) {
        for (const struct import_line *line = plan.lines[news].first; line; line = line->next) {
            printf("%s\t%s\t%s\n", news == IMPORT_MISTAKE ? "mistakes" : "remarks", line->label,
                   line->text);
        }
    }
    for (const struct import_line *line = plan.lines[IMPORT_NEW].first; line; line = line->next) {
        if (line->doubt != nullptr) {
            printf("doubt\t%s\t%s\n", line->label, line->doubt);
        }
    }
    if (import_is_due(&plan)) {
        must(import_carry_out(&request, &plan), path);
    }
    print_stored(&request, arena);
}

int main(int argc, char **argv)
{
    struct env env;
    struct hub_keys keys;
    struct store *store = nullptr;
    struct hub *hub = nullptr;
    SCOPED_ARENA arena = {};
    char why[256] = "import_registers DB FILE…";
    must(argc > 1 ? env_real_init(&env) : ERR_PARSE, why);
    must(store_open(
             &(struct store_options){
                 .path = argv[1], .role = STORE_HUB, .env = &env, .mechanisms = mechanisms},
             &store, why, sizeof why),
         why);
    hub_keys_make(&env, &keys);
    must(hub_open(store, &keys, &env, "http://127.0.0.1", &hub, why, sizeof why), why);
    must(store_begin(store), "begin");
    db_run(store->db, "SAVEPOINT empty", "");
    for (int i = 2; i < argc; i++) {
        import((struct import_request){.store = store,
                                       .keys = &keys,
                                       .station = "demo",
                                       .lang = LANG_ZH,
                                       .choices = IMPORT_TAKE_ALL},
               argv[i], &arena);
        /* Roll back to a savepoint, because store_rollback would make the store read the content
         * again. */
        db_run(store->db, "ROLLBACK TO empty", "");
        heads_forget(store);
        numbers_forget(store);
        arena_reset(&arena);
    }
    store_rollback(store);
    hub_close(hub);
    store_close(store);
    return EXIT_SUCCESS;
}
