# The plan around the station: what is drawn of it, on the glass and on paper.
yizhan_library(plan
  SOURCES doors.c map.c portrait.c screen.c slip.c steward.c words.c
  LINKS chrome app census catalogue lang slip ui domain base)
