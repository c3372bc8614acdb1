# Borrowing and bringing back, for visitors and for staff.
yizhan_library(lending
  SOURCES compose.c lending.c lent.c stock.c thing.c
  LINKS chrome work app intent catalogue reststop lang ui domain base)
