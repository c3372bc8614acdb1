yizhan_library(arrange LINKS chrome app studio catalogue lang ui domain base)
