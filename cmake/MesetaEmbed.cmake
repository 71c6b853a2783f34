# meseta_embed(TARGET FUNCTION FOLDER): compiles all files below FOLDER into the target, which declares
#
#   namespace meseta { const std::map<std::string_view, std::string_view>& FUNCTION(); }
#
# The keys are the paths below FOLDER. A change of a file configures the build again.
function(meseta_embed target function folder)
  file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE "${folder}" "${folder}/*")
  set(entries "")
  foreach(file IN LISTS files)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${folder}/${file}")
    file(READ "${folder}/${file}" bytes HEX)
    string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${bytes}")
    string(APPEND entries "      {\"${file}\", \"${bytes}\"sv},\n")
  endforeach()
  set(source "${CMAKE_CURRENT_BINARY_DIR}/embedded/${function}.cpp")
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
  target_sources(${target} PRIVATE "${source}")
  set_source_files_properties("${source}" PROPERTIES COMPILE_OPTIONS -Wno-overlength-strings)
endfunction()
