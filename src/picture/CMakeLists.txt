yizhan_library(picture
  SOURCES jpeg.c pack.c picture.c png.c scale.c span.c
  LINKS base PkgConfig::JPEG PkgConfig::PNG)
# Weighing each dot of a photo gains from vector code that -O2 leaves out.
target_compile_options(picture PRIVATE $<$<NOT:$<CONFIG:Debug>>:-O3>)
