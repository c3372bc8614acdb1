/* A kiosk of release 0.8 or earlier makes only the ops that its hub lists in the settings `ops` and
 * `more_ops`. Without that list it would not even offer the emergency button. */
#include "core/store/internal.h"

/* Both texts are those of a hub of 0.8, and never change. */
static const char ops[] =
    "book.more book cancel check_in file withdraw confirm reopen rate take work done refuse "
    "transfer call call_off call_answer call_close give_back open tell delay hand_over session_off"
    " session_on printed agree follow_up redo rebook accept card present lend return count move "
    "forgive hand_out condition join edit edit_back shown drafted entrust collect queue queue_call"
    " sos sos_off whistle alarm_take alarm_arrive alarm_close respond reach inspect resident "
    "resident_state building care_open care_close care_look";
static const char more_ops[] =
    "care_assess care_sign care_steward care_begin care_stop care_enter care_undo care_wish post "
    "posting_change posting_step posting_remove posting_back offer_enter offer_renew offer_end "
    "offer_look need_order need_recall recap recap_drop volunteer volunteer_hours volunteer_end "
    "roster_add roster_change roster_end roster_train roster_done supplement supplement_drop "
    "map_pin import_undo loan_look check_in_undo hand_out_undo present_undo reprint channel_add "
    "channel_templates channel_test channel_remove staff_phone search_miss search_dismiss "
    "request_note reply call_back photo poster_add poster_revoke sensor_attach sensor_detach "
    "photo_show concern_words strike consent warden_report job_pass job_show job_remind job_recall"
    " job_accept job_time job_decline job_finish reclassify merge loan_extend loan_undo card_end "
    "card_confirm care_restore care_move care_move_end warden_link warden_pass edit_dismiss "
    "contact card_add card_stop add_words rename texts body.boxed check_in.more book.turn";

static enum status tell(struct store *store, const char *key, const char *words)
{
    bool is_told = db_int(store->db, 0, "SELECT 1 FROM setting WHERE key = ?1 AND value = ?2", "ss",
                          key, words) != 0;
    return is_told ? OK : store_setting_set(store, key, words);
}

enum status store_ops_tell(struct store *store)
{
    enum status status = tell(store, "ops", ops);
    return status == OK ? tell(store, "more_ops", more_ops) : status;
}
