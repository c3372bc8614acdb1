/* Recognises the ways in which people name themselves in a group chat. */
#ifndef FEATURES_SIGNUPS_NAMES_H
#define FEATURES_SIGNUPS_NAMES_H

enum signup_name_kind {
    SIGNUP_NO_NAME,
    SIGNUP_FULL_NAME,  /* 王秀兰 */
    SIGNUP_ADULT_NAME, /* a form of address that only adults have, such as 周阿姨, 老刘 or 豆豆妈 */
    SIGNUP_PET_NAME,   /* 豆豆 */
};

/* Returns what kind of name the text is, which must have only Chinese characters. A rare name is
 * not recognised, so that no remark passes for one. */
enum signup_name_kind signup_name_classify(const char *text);

#endif
