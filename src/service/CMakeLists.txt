yizhan_library(service LINKS features)
