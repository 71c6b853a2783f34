# Joins the sources of a target into a few units, if CMAKE_UNITY_BUILD is on. Most of the time of a build goes into
# the headers and templates that sources share, and a unit compiles them once. CMake's own unity builds contain full
# paths, so clones could not share the compiler cache.
#
#   meseta_join(cli PRECOMPILED nodes COLD flags/* !flags/flag_text help EXCEPTIONS flags/flags)
#
# PRECOMPILED: the kind of precompiled header (MesetaPrecompile.cmake).
# COLD: ALL, or patterns for sources, relative to the current folder and without `.cpp`. One with `!` takes sources out again.
# Cold sources run seldom, or beside much slower calls of the kernel. They are not optimised, which saves three quarters of their
# time. cold_unit.sh keeps their code out of the hot units.
# EXCEPTIONS: such patterns for the sources that need exceptions, in a target that is compiled without. They get units of their own.

# A larger unit saves little more, and is compiled again for each change of a source.
set(meseta_hot_sources_max 45)
set(meseta_cold_sources_max 50)
if(MESETA_ALL_COLD)
  set(meseta_hot_sources_max 100)  # Such a program is built once.
endif()

# cold_unit.sh cannot rename the groups of constructors that g++ makes, or symbols in the files of link-time optimisation,
# which builds with profiles lead to. MesetaTune.cmake gives such flags only to hot units.
set(meseta_has_cold_units FALSE)
if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT CMAKE_INTERPROCEDURAL_OPTIMIZATION
   AND NOT CMAKE_CXX_FLAGS MATCHES "-flto|-fprofile-")
  set(meseta_has_cold_units TRUE)
endif()

# With sanitizers these targets are cold as a whole. That saves most of the compiler's time, and the tests spend little time in them.
string(JOIN "|" meseta_cold_with_sanitizers api backends_linux "cli.*" harness "meseta_(archive|init)"
       "model_(components|reader|results|scenario|traces)" "modules_.*" "planning.*" services)

# Sanitized cold units give their inline functions another suffix than the tests, which are cold but not sanitized. Otherwise the
# linker would keep the copies of the tests, and the libraries would call functions that check nothing.
set(meseta_cold_unit "${CMAKE_CURRENT_LIST_DIR}/cold_unit.sh")
set(meseta_sanitized_cold_unit "${PROJECT_BINARY_DIR}/sanitized_cold_unit.sh")
if(MESETA_SANITIZE)
  file(READ "${meseta_cold_unit}" script)
  string(REPLACE [[".unoptimised"]] [[".sanitized"]] script "${script}")
  file(GENERATE OUTPUT "${meseta_sanitized_cold_unit}" CONTENT "${script}" FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${meseta_cold_unit}")
endif()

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
  if(meseta_has_cold_units AND NOT MESETA_ALL_COLD)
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
  elseif(cold)
    set(launcher "${meseta_cold_unit}")
    get_target_property(is_sanitized ${target} MESETA_SANITIZED)
    if(is_sanitized)
      set(launcher "${meseta_sanitized_cold_unit}")
    endif()
    set_target_properties(${target} PROPERTIES CXX_COMPILER_LAUNCHER
      "${launcher};${CMAKE_NM};${CMAKE_OBJCOPY};${CMAKE_CXX_COMPILER_LAUNCHER}")
  endif()
  set_property(SOURCE ${cold} APPEND PROPERTY COMPILE_OPTIONS -O0)
  if(arg_PRECOMPILED AND hot)
    meseta_precompile(${target} ${arg_PRECOMPILED} UNITS ${hot})
  endif()
  if(arg_PRECOMPILED AND cold)
    meseta_precompile(${target} ${arg_PRECOMPILED} COLD UNITS ${cold})
  endif()
endfunction()

function(meseta_join target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "PRECOMPILED" "COLD;EXCEPTIONS")
  if(MESETA_SANITIZE AND target STREQUAL "text")
    set(arg_COLD * !boost_errors)  # A cold unit would rename its weak functions, which other units call.
  elseif(MESETA_SANITIZE AND target MATCHES "^(${meseta_cold_with_sanitizers})$")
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
  set(unit "${CMAKE_CURRENT_BINARY_DIR}/joined/${target}.pb.cc")
  file(CONFIGURE OUTPUT "${unit}" CONTENT "${text}" @ONLY)
  set_source_files_properties(${ARGN} PROPERTIES HEADER_FILE_ONLY ON)
  target_sources(${target} PRIVATE "${unit}")
endfunction()
