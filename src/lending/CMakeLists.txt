# Borrowing, bringing back and hand-outs, for visitors and for staff.
yizhan_library(lending LINKS chrome work app intent catalogue reststop lang slip ui domain base)
