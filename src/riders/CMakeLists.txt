# What riders have: card and check-in, what is free, reports on the way, what became of concerns.
yizhan_library(riders LINKS plan chrome app reststop catalogue lang slip ui trust domain base)
