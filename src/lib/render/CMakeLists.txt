yizhan_library(render
  LINKS ui fonts image PkgConfig::SDL PkgConfig::TTF PkgConfig::FREETYPE PkgConfig::QRENCODE
    PkgConfig::PNG m)
# Filling and blending gain from vector code that -O2 leaves out.
target_compile_options(render PRIVATE $<$<NOT:$<CONFIG:Debug>>:-O3>)

# The icons: SVG → one sheet → two 8-bit layers each, in bin/icons.bin beside the programs; the scene
# of the attract screen stands in it, too.
find_program(RSVG_CONVERT rsvg-convert REQUIRED)
add_executable(icon_pack ${PROJECT_SOURCE_DIR}/assets/icons/pack.c)
target_include_directories(icon_pack PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(icon_pack PRIVATE flags PkgConfig::PNG)
set_target_properties(icon_pack PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
file(GLOB icon_svgs CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/icons/*.svg)
set(scene_svg ${PROJECT_SOURCE_DIR}/assets/pictures/scene.svg)
set(icon_file ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/icons.bin)
add_custom_command(OUTPUT ${icon_file}
  COMMAND Python3::Interpreter ${PROJECT_SOURCE_DIR}/assets/icons/sheet.py
    ${PROJECT_SOURCE_DIR}/assets/icons sheet.svg names
  COMMAND ${RSVG_CONVERT} --unlimited --format png --output sheet.png sheet.svg
  COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
  COMMAND ${RSVG_CONVERT} --format png --output scene.png ${scene_svg}
  COMMAND icon_pack ${icon_file} sheet.png names scene scene.png
  DEPENDS icon_pack ${icon_svgs} ${scene_svg} ${PROJECT_SOURCE_DIR}/assets/icons/sheet.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}
  COMMENT "Packing the icons" VERBATIM)
add_custom_target(icons ALL DEPENDS ${icon_file})
add_dependencies(render icons)
