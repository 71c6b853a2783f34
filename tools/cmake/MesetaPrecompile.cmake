# Precompiles the headers that nearly all sources include, once for all cold units. Hot units do not use the result, because GCC
# would silently optimise them with the settings that it has stored in the precompiled header.
#
#   meseta_precompile(engine_limiter events UNITS units...)    each kind is made once; see common.hpp
#
# CMake's own precompiled headers contain full paths, so clones could not share the compiler cache. Here the
# cache identifies the precompiled header by a digest of its text. It is only used with joined sources
# (MesetaJoin.cmake); in other builds each source must include what it needs.

# The target meseta_common_NAME precompiles common/NAME.hpp, with the flags of `target` and the remaining arguments.
function(meseta_add_precompiled name kind target)
  string(TOUPPER "${kind}" text)
  set(text "#define MESETA_COMMON_${text}\n")
  # GCC refuses the header if a macro that it mentions has another value in the unit. The libraries' targets define these two.
  if(kind STREQUAL "nodes" AND MESETA_WITH_LINUX)
    string(APPEND text "#define MESETA_COMMON_LINUX\n")
    list(APPEND ARGN -DSIMDJSON_THREADS_ENABLED=1)
  elseif(kind STREQUAL "tests")
    list(APPEND ARGN -DGTEST_HAS_PTHREAD=1)
  endif()
  set(header "common/${name}.hpp")
  set(precompiled "${PROJECT_BINARY_DIR}/${header}.gch")
  file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/${header}" CONTENT "${text}#include \"tools/cmake/common.hpp\"\n")

  string(TOUPPER "${CMAKE_BUILD_TYPE}" type)
  separate_arguments(flags UNIX_COMMAND "${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${type}}")
  get_target_property(options ${target} COMPILE_OPTIONS)
  set(compiler "${CMAKE_CXX_COMPILER}" ${flags} ${options} "-std=c++${CMAKE_CXX_STANDARD}" ${ARGN} -x c++-header)
  # The paths are relative, as the compiler cache makes them, because failed CHECKs name their file.
  foreach(root IN LISTS meseta_include_roots)
    file(RELATIVE_PATH root "${PROJECT_BINARY_DIR}" "${root}")
    list(APPEND relative_roots "-I${root}")
  endforeach()
  list(TRANSFORM meseta_include_roots PREPEND -I OUTPUT_VARIABLE absolute_roots)
  add_custom_command(OUTPUT "${precompiled}" "${precompiled}.sum"
    COMMAND ${compiler} ${relative_roots} "${header}" -o "${precompiled}"
    COMMAND ${compiler} ${relative_roots} "${header}" -E -P -o "${precompiled}.txt"
    COMMAND "${CMAKE_COMMAND}" -E sha256sum "${header}.gch.txt" > "${precompiled}.sum"
    COMMAND ${compiler} ${absolute_roots} "${PROJECT_BINARY_DIR}/${header}" -M -MQ "${precompiled}" -MF "${precompiled}.d"
    DEPFILE "${precompiled}.d" WORKING_DIRECTORY "${PROJECT_BINARY_DIR}" COMMENT "Precompiling common headers (${name})" VERBATIM)
  add_custom_target(meseta_common_${name} DEPENDS "${precompiled}")
endfunction()

function(meseta_precompile target kind)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "" "UNITS")
  if(NOT CMAKE_UNITY_BUILD OR NOT CMAKE_GENERATOR STREQUAL "Ninja")
    return()
  endif()
  set(name ${kind}_cold)
  if(NOT TARGET meseta_common_${name})
    meseta_add_precompiled(${name} ${kind} ${target} ${meseta_cold_flags})
    # Ninja works in the order of the folders. In the folder of its first user, all units that are left would wait for this header.
    if(kind STREQUAL "events")
      meseta_add_precompiled(nodes_cold nodes ${target} ${meseta_cold_flags})
    endif()
  endif()
  add_dependencies(${target} meseta_common_${name})
  # Ninja compiles in the build's folder, so the path is the same in every clone.
  set_property(SOURCE ${arg_UNITS} APPEND PROPERTY COMPILE_OPTIONS -Winvalid-pch -include "common/${name}.hpp")
  set_property(SOURCE ${arg_UNITS} APPEND PROPERTY OBJECT_DEPENDS "${PROJECT_BINARY_DIR}/common/${name}.hpp.gch")
endfunction()
