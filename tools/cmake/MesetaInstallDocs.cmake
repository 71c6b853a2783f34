# Runs during the installation (MesetaInstall.cmake): installs the README and docs/, with the examples that they link to.
# Each file has its path in the source without a leading libs/ or tools/, and the links follow it. A link to the rest of the source
# becomes plain text.

set(manual README.md ARCHITECTURE.md CHANGELOG.md CONTRIBUTING.md STYLE.md bench/README.md bench/peers/README.md)
foreach(folder docs libs/modules/policies tools/packaging/monitoring)
  file(GLOB_RECURSE files RELATIVE "${source}" "${source}/${folder}/*")
  list(FILTER files EXCLUDE REGEX "/([.][^/]*|__pycache__|build[^/.]*)(/|$)")
  list(APPEND manual ${files})
endforeach()
list(JOIN manual "\n" installed)

foreach(file IN LISTS manual)
  cmake_path(GET file PARENT_PATH folder)
  set(copy "${source}/${file}")
  if(file MATCHES "[.]md$")
    file(READ "${copy}" text)
    string(REPLACE "](" "<link>" marked "${text}")  # The items of a list cannot have a single bracket.
    string(REGEX MATCHALL "<link>[A-Za-z0-9_./-]+" links "${marked}")
    list(TRANSFORM links REPLACE "^<link>" "")
    foreach(link IN LISTS links)
      cmake_path(APPEND folder "${link}" OUTPUT_VARIABLE target)
      cmake_path(NORMAL_PATH target)
      string(REGEX REPLACE "/$" "" target "${target}")
      if(EXISTS "${source}/${target}" AND NOT "\n${installed}\n" MATCHES "\n${target}[/\n]" AND NOT target MATCHES "^scenarios(/|$)")
        string(REGEX REPLACE "\\[([^][]*)\\]\\(${link}(#[^)]*)?\\)" "\\1" text "${text}")
      endif()
    endforeach()
    string(REGEX REPLACE "\\]\\(([./]*)(libs|tools)/" "](\\1" text "${text}")
    set(copy "${scratch}/manual/${file}")
    file(WRITE "${copy}" "${text}")
  endif()
  string(REGEX REPLACE "^(libs|tools)/(.*)" "\\2" folder "${folder}")
  cmake_path(APPEND doc ${folder} OUTPUT_VARIABLE destination)
  file(INSTALL DESTINATION "${destination}" TYPE FILE FILES "${copy}")
endforeach()

# The scenarios are not here, because small systems leave all documentation out.
file(RELATIVE_PATH target "${doc}" "${data}/meseta/scenarios")
file(CREATE_LINK "${target}" "${scratch}/scenarios" SYMBOLIC)
file(INSTALL DESTINATION "${doc}" TYPE FILE FILES "${scratch}/scenarios")
