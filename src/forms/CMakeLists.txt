# From an empty form to “send”: questions, places, whom to tell, and the review.
yizhan_library(forms LINKS riders chrome app intent desk catalogue lang ui domain base)
