# The terminal’s shell: window, threads, files.
add_executable(yizhan-kiosk
  data_dir.c
  desk.c
  effect.c
  ending.c
  entry_thread.c
  inspect_thread.c
  link.c
  link_curl.c
  link_line.c
  link_route.c
  main.c
  news.c
  options.c
  paper.c
  post.c
  shell.c
  start.c
  window.c
  worker.c
  x11.c)
target_link_libraries(yizhan-kiosk PRIVATE flags audio upkeep screens app prepare intent census hub hub_data content entry speech render
  PkgConfig::SDL PkgConfig::X11 PkgConfig::XRANDR Threads::Threads)
# libcurl is loaded by the link, not linked: only its declarations are taken here.
target_include_directories(yizhan-kiosk SYSTEM PRIVATE ${CURL_INCLUDE_DIRS})
target_compile_definitions(yizhan-kiosk PRIVATE
  YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts"
  YIZHAN_ICONS_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
