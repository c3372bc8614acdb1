/* Lets a staff page handle the other fields of a form with files as an ordinary form. */
#ifndef HUB_WEB_FORMS_MULTIPART_H
#define HUB_WEB_FORMS_MULTIPART_H

#include "hub/form/multipart.h"
#include "hub/web/counter_private.h"

static inline bool multipart_split(const struct counter_request *request,
                                   const struct multipart_limits *limits, struct multipart *out)
{
    return multipart_parse(request->form, request->form_len, limits, out);
}
/* Calls the handler `dispatch` as if the multipart form's text fields had been posted to `path` as
 * an ordinary form. */
enum counter_next multipart_dispatch(struct turn *turn, const struct multipart *form,
                                     const char *path, turn_handler *dispatch);

#endif
