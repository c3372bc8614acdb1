#ifndef BASE_VERSION_H
#define BASE_VERSION_H

/* As packages are numbered: "0.6.0+20270101.043828", with the time of the commit in UTC. Builds for
 * tests, and those without git, have only the first part. */
extern const char version_text[];

#endif
