# Joins the sources of a target into a few units, if CMAKE_UNITY_BUILD is on. Most of the time of a build goes into
# the headers and templates that sources share, and a unit compiles them once. CMake's own unity builds contain full
# paths, so clones could not share the compiler cache.
#
#   meseta_join(cli PRECOMPILED nodes COLD flags/* !flags/flag_text help EXCEPTIONS flags/flags)
#
# PRECOMPILED: the kind of precompiled header for the cold units (MesetaPrecompile.cmake).
# COLD: ALL, or patterns for sources, relative to the current folder and without `.cpp`. One with `!` takes sources out again.
# Cold sources run seldom, or beside much slower calls of the kernel. They are not optimised, which saves most of their
# compile time.
# EXCEPTIONS: such patterns for the sources that need exceptions, in a target that is compiled without. They get units of their own.

# A larger unit saves little more, and is compiled again for each change of a source.
set(meseta_hot_sources_max 45)
set(meseta_cold_sources_max 100)
if(MESETA_ALL_COLD)
  set(meseta_hot_sources_max 100)  # Such a program is built once.
endif()

set(meseta_cold_flags -O0)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  list(APPEND meseta_cold_flags -ffold-simple-inlines)
endif()

# With sanitizers these targets are cold as a whole. That saves most of the compiler's time, and the tests spend little time in them.
string(JOIN "|" meseta_cold_with_sanitizers api backends_linux "cli.*" harness "meseta_(archive|init)"
       "model_(components|reader|results|scenario|traces)" "modules_.*" "planning.*" services text)

# Each unit has its own copies of the inline functions and templates that it calls, and the linker keeps the first copy that it sees.
# So a program gets the given units of the library as objects, ahead of its own objects and of all archives. Otherwise optimised code would
# call the unoptimised std::sort of a cold unit or a test.
function(meseta_link_first library)
  foreach(unit IN LISTS ARGN)
    cmake_path(GET unit FILENAME name)
    set(built "$<FILTER:$<TARGET_OBJECTS:${library}>,INCLUDE,/${name}[.]o$>")
    set(object "$<BUILD_INTERFACE:${built}>$<INSTALL_INTERFACE:$<INSTALL_PREFIX>/${CMAKE_INSTALL_LIBDIR}/meseta/${name}.o>")
    target_link_options(${library} INTERFACE "$<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:${object}>")
    set_property(TARGET ${library} APPEND PROPERTY MESETA_FIRST_OBJECTS "${built}")
  endforeach()
endfunction()

# Installs the objects that meseta_link_first() has chosen for the given libraries, as the exported targets refer to them.
function(meseta_install_hot_units component)
  foreach(library IN LISTS ARGN)
    get_property(objects TARGET ${library} PROPERTY MESETA_FIRST_OBJECTS)
    install(FILES ${objects} DESTINATION "${CMAKE_INSTALL_LIBDIR}/meseta" COMPONENT ${component})
  endforeach()
endfunction()

# The sources of the next unit: as many whole folders as fit, or an equal part of a folder that is too large.
function(meseta_next_unit out sources_max sources)
  set(unit)
  while(sources)
    list(GET sources 0 first)
    cmake_path(GET first PARENT_PATH folder)
    string(REGEX REPLACE "[][^$.*+?()|\\]" "\\\\\\0" exactly "${folder}")
    set(of_folder ${sources})
    list(FILTER of_folder INCLUDE REGEX "^${exactly}/[^/]+$")
    set(larger ${unit} ${of_folder})
    list(LENGTH larger size)
    if(size GREATER sources_max)
      if(NOT unit)
        math(EXPR size "${size} / ((${size} + ${sources_max} - 1) / ${sources_max})")
        list(SUBLIST of_folder 0 ${size} unit)
      endif()
      break()
    endif()
    set(unit ${larger})
    list(REMOVE_ITEM sources ${of_folder})
  endwhile()
  set(${out} ${unit} PARENT_SCOPE)
endfunction()

# Writes the units NAME_0.cpp, NAME_1.cpp and so on.
function(meseta_write_units out name sources_max sources)
  set(units)
  while(sources)
    meseta_next_unit(some ${sources_max} "${sources}")
    list(REMOVE_ITEM sources ${some})
    list(TRANSFORM some REPLACE "^${PROJECT_SOURCE_DIR}/(.*)$" "#include \"\\1\"\n")
    list(JOIN some "" text)
    list(LENGTH units number)
    set(unit "${CMAKE_CURRENT_BINARY_DIR}/joined/${name}_${number}.cpp")
    file(CONFIGURE OUTPUT "${unit}" CONTENT "${text}" @ONLY)
    list(APPEND units "${unit}")
  endwhile()
  set(${out} ${units} PARENT_SCOPE)
endfunction()

# The sources that the patterns name.
function(meseta_named_sources out patterns sources)
  if(patterns STREQUAL "ALL")
    set(${out} ${sources} PARENT_SCOPE)
    return()
  endif()
  set(chosen)
  foreach(pattern IN LISTS patterns)
    string(REGEX REPLACE "^!" "" path "${pattern}")
    cmake_path(ABSOLUTE_PATH path NORMALIZE OUTPUT_VARIABLE absolute)
    file(GLOB_RECURSE named "${absolute}.cpp")
    if(NOT named)
      message(FATAL_ERROR "meseta_join: ${pattern}: there is no such source")
    elseif(path STREQUAL pattern)
      list(APPEND chosen ${named})
    else()
      list(REMOVE_ITEM chosen ${named})
    endif()
  endforeach()
  set(others ${sources})
  list(REMOVE_ITEM others "" ${chosen})
  list(REMOVE_ITEM sources "" ${others})
  set(${out} ${sources} PARENT_SCOPE)
endfunction()

# meseta_add_units(TARGET NAME [PRECOMPILED kind] [OPTIONS flags...] [COLD patterns...] SOURCES sources...)
# The hot units NAME_0.cpp and so on, and the cold ones NAME_cold_0.cpp.
function(meseta_add_units target name)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "PRECOMPILED" "OPTIONS;COLD;SOURCES")
  set(hot ${arg_SOURCES})
  set(cold)
  if(NOT MESETA_ALL_COLD)
    meseta_named_sources(cold "${arg_COLD}" "${hot}")
  endif()
  list(REMOVE_ITEM hot "" ${cold})
  meseta_write_units(hot ${name} ${meseta_hot_sources_max} "${hot}")
  meseta_write_units(cold ${name}_cold ${meseta_cold_sources_max} "${cold}")
  target_sources(${target} PRIVATE ${hot} ${cold})
  set_property(SOURCE ${hot} ${cold} APPEND PROPERTY COMPILE_OPTIONS ${arg_OPTIONS})

  if(MESETA_ALL_COLD)
    list(APPEND cold ${hot})
    set(hot)
  endif()
  set_property(SOURCE ${cold} APPEND PROPERTY COMPILE_OPTIONS ${meseta_cold_flags})
  meseta_optimise(${target} ${hot})
  get_target_property(type ${target} TYPE)
  get_target_property(is_sanitized ${target} MESETA_SANITIZED)
  if(type STREQUAL "STATIC_LIBRARY" AND is_sanitized)
    meseta_link_first(${target} ${hot} ${cold})  # The copies of the tests are not sanitized.
  elseif(type STREQUAL "STATIC_LIBRARY")
    meseta_link_first(${target} ${hot})
  endif()
  if(arg_PRECOMPILED AND cold)
    meseta_precompile(${target} ${arg_PRECOMPILED} UNITS ${cold})
  endif()
endfunction()

function(meseta_join target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "PRECOMPILED" "COLD;EXCEPTIONS")
  if(MESETA_SANITIZE AND target MATCHES "^(${meseta_cold_with_sanitizers})$")
    set(arg_COLD ALL)
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  get_target_property(listed ${target} SOURCES)
  list(FILTER listed INCLUDE REGEX "\\.cpp$")
  set(sources)
  foreach(source IN LISTS listed)
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    list(APPEND sources "${source}")
  endforeach()
  meseta_named_sources(with_exceptions "${arg_EXCEPTIONS}" "${sources}")
  if(NOT CMAKE_UNITY_BUILD)
    set_property(SOURCE ${with_exceptions} APPEND PROPERTY COMPILE_OPTIONS -fexceptions)
    return()
  endif()
  set_source_files_properties(${sources} PROPERTIES HEADER_FILE_ONLY ON)
  target_include_directories(${target} PRIVATE ${meseta_include_roots})
  list(REMOVE_ITEM sources "" ${with_exceptions})
  meseta_add_units(${target} ${target} PRECOMPILED ${arg_PRECOMPILED} COLD ${arg_COLD} SOURCES ${sources})
  if(with_exceptions)
    meseta_add_units(${target} ${target}_exceptions OPTIONS -fexceptions COLD ${arg_COLD} SOURCES ${with_exceptions})
  endif()
endfunction()

# Joins the code that protoc generates. Each of its files defines two names that all others define too. Other versions
# of protobuf have other such names, so their files stay apart.
function(meseta_join_generated target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  if(NOT CMAKE_UNITY_BUILD OR NOT Protobuf_VERSION MATCHES "^3[.]21[.]")
    return()
  endif()
  set(text "#include <google/protobuf/generated_message_reflection.h>\n")  # It has a field `schemas`.
  foreach(source IN LISTS ARGN)
    file(RELATIVE_PATH source "${CMAKE_CURRENT_BINARY_DIR}/joined" "${source}")
    string(MAKE_C_IDENTIFIER "${source}" own)
    string(APPEND text "#define schemas schemas${own}\n#define file_default_instances instances${own}\n"
                       "#include \"${source}\"\n#undef schemas\n#undef file_default_instances\n")
  endforeach()
  set(unit "${CMAKE_CURRENT_BINARY_DIR}/joined/${target}_0.cpp")
  file(CONFIGURE OUTPUT "${unit}" CONTENT "${text}" @ONLY)
  set_source_files_properties(${ARGN} PROPERTIES HEADER_FILE_ONLY ON)
  target_sources(${target} PRIVATE "${unit}")
  if(NOT MESETA_ALL_COLD)
    meseta_link_first(${target} "${unit}")
  endif()
endfunction()
