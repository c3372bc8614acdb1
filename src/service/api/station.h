/* The endpoints that describe a station. They show nothing personal. */
#ifndef SERVICE_API_STATION_H
#define SERVICE_API_STATION_H

#include "service/api/call.h"

enum { API_DAYS_USUAL = 7, API_DAYS_MAX = 31 };

/* GET /stations: the stations, with the estates and other places that an address in a form can
 * name */
void api_list_stations(struct api_call *call);
/* GET /kinds: the forms that a system can fill in */
void api_list_kinds(struct api_call *call);
/* Returns a form's questions, as /kinds and /sessions describe them. */
struct phone_in;
struct json_t *api_list_questions(const struct phone_in *form, const struct request_kind *kind);
/* GET /sessions */
void api_list_sessions(struct api_call *call);
/* GET /figures: the key figures of the staff web page */
void api_show_figures(struct api_call *call);

#endif
