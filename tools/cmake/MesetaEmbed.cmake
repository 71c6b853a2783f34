# meseta_embed(TARGET FUNCTION [FOLDER] [KEY=FILE...]): compiles all files below FOLDER, and the other files,
# into the target, which declares
#
#   namespace meseta { const std::map<std::string_view, std::string_view>& FUNCTION(); }
#
# The keys are the paths below FOLDER. A change of a file configures the build again.
function(meseta_embed target function)
  set(files ${ARGN})
  if(files AND NOT files MATCHES "^[^/][^;]*=")
    list(POP_FRONT files folder)
    file(GLOB_RECURSE keys CONFIGURE_DEPENDS RELATIVE "${folder}" "${folder}/*")
    foreach(key IN LISTS keys)
      list(APPEND files "${key}=${folder}/${key}")
    endforeach()
  endif()
  set(source "${CMAKE_CURRENT_BINARY_DIR}/embedded/${function}.cpp")
  # Writing the source takes a second, so it is done only if its input differs.
  file(SHA1 "${CMAKE_CURRENT_FUNCTION_LIST_FILE}" input)
  foreach(file IN LISTS files)
    string(REGEX REPLACE "^[^=]+=" "" path "${file}")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${path}")
    file(SHA1 "${path}" content)
    string(SHA1 input "${input} ${file} ${content}")
  endforeach()
  if(NOT EXISTS "${source}" OR NOT input STREQUAL "${MESETA_EMBEDDED_${function}}")
    meseta_write_embedded("${source}" ${function} ${files})
    set(MESETA_EMBEDDED_${function} ${input} CACHE INTERNAL "")
  endif()
  target_sources(${target} PRIVATE "${source}")
  set_source_files_properties("${source}" PROPERTIES COMPILE_OPTIONS -Wno-overlength-strings)
endfunction()

function(meseta_write_embedded source function)
  set(entries "")
  foreach(file IN LISTS ARGN)
    string(REGEX MATCH "^([^=]+)=(.+)$" file "${file}")
    set(key "${CMAKE_MATCH_1}")
    file(READ "${CMAKE_MATCH_2}" bytes HEX)
    string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${bytes}")
    string(APPEND entries "      {\"${key}\", \"${bytes}\"sv},\n")
  endforeach()
  file(CONFIGURE OUTPUT "${source}" @ONLY CONTENT [[
#include <map>
#include <string_view>
namespace meseta {
const std::map<std::string_view, std::string_view>& @function@() {
  using namespace std::string_view_literals;
  static const std::map<std::string_view, std::string_view> kFiles{
@entries@  };
  return kFiles;
}
}  // namespace meseta
]])
endfunction()
