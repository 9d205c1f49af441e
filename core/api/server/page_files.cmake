# SPDX-License-Identifier: Apache-2.0
# Writes the source that holds the page's files: cmake -DFILES=a;b -DSOURCE=out.cpp -P page_files.cmake
set(text "// The page's files, as core/api/ui has them.\n#include \"core/api/server/page_files.h\"\n\nnamespace mainstay::api {\nnamespace {\nconstexpr PageFile kFiles[] = {\n")
foreach(file IN LISTS FILES)
  get_filename_component(name ${file} NAME)
  file(READ ${file} content)
  string(APPEND text "{\"${name}\", R\"page(${content})page\"},\n")
endforeach()
string(APPEND text "{}};\n}  // namespace\n\nstd::span<const PageFile> page_files() {\n  return std::span(kFiles).first(std::size(kFiles) - 1);\n}\n\n}  // namespace mainstay::api\n")
file(WRITE ${SOURCE} "${text}")
