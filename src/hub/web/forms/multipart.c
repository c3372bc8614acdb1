#include "hub/web/forms/multipart.h"

enum counter_next multipart_dispatch(struct turn *turn, const struct multipart *form,
                                     const char *path, turn_handler *dispatch)
{
    const struct counter_request *request = turn->request;
    struct counter_request plain = *request;
    plain.path = path;
    plain.form = form->fields.data;
    plain.form_len = form->fields.len;
    turn->request = &plain;
    enum counter_next next = dispatch(turn);
    turn->request = request;
    return next;
}
