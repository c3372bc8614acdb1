# A display list for those who cannot see or touch it: what is said, and where keys lead.
yizhan_library(access
  SOURCES narrate.c narrate_news.c stops.c
  LINKS catalogue lang ui base)
