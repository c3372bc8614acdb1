yizhan_library(office LINKS reports map census supplement figures alarm people care wall matching teams roster mechanisms store domain base)
