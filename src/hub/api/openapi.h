/* The text of openapi.json, which the build compiles in. */
#ifndef HUB_API_OPENAPI_H
#define HUB_API_OPENAPI_H

extern const char *const api_openapi_text;

#endif
