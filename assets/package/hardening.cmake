# Protects the programs against memory errors, as far as the compiler and the processor can. These
# options come before the builder's CFLAGS and LDFLAGS, so the builder's flags take precedence.
include(CheckCCompilerFlag)
include(CheckPIESupported)

check_pie_supported()
set(CMAKE_POSITION_INDEPENDENT_CODE ON)

# CMake compiles a static library with -fPIC. Without this option, that would stop gcc from inlining
# the library's functions.
set(hardening -fno-semantic-interposition)
foreach(option -fstack-protector-strong -fstack-clash-protection -fcf-protection=full
    -mbranch-protection=standard)
  string(MAKE_C_IDENTIFIER "HAS${option}" is_supported)
  check_c_compiler_flag("-Werror ${option}" ${is_supported})
  if(${is_supported})
    string(APPEND hardening " ${option}")
  endif()
endforeach()
# _FORTIFY_SOURCE is left off in unoptimised builds, where it does not work, and in sanitizer
# builds, where it would hide errors.
if(NOT YIZHAN_SANITIZE AND NOT CMAKE_C_FLAGS MATCHES "_FORTIFY_SOURCE|-O0")
  string(APPEND hardening " -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2")
endif()

foreach(language C CXX)
  string(PREPEND CMAKE_${language}_FLAGS "${hardening} ")
endforeach()
foreach(kind EXE SHARED MODULE)
  string(PREPEND CMAKE_${kind}_LINKER_FLAGS "-Wl,-z,relro,-z,now ")
endforeach()
