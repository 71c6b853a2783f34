# Precompiles the headers that nearly all sources include, once for all units with the same flags.
#
#   meseta_precompile(engine_limiter events UNITS units...)    each kind is made once; see common.hpp
#
# CMake's own precompiled headers contain full paths, so clones could not share the compiler cache. Here the
# cache identifies the precompiled header by a digest of its text. It is only used with joined sources
# (MesetaJoin.cmake); in other builds each source must include what it needs.

# The flags of `target` that must be the same for a precompiled header.
function(meseta_flags_of target out)
  string(TOUPPER "${CMAKE_BUILD_TYPE}" type)
  separate_arguments(flags UNIX_COMMAND "${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${type}}")
  get_target_property(options ${target} COMPILE_OPTIONS)
  list(FILTER options EXCLUDE REGEX "^SHELL:-mllvm ")  # They are for the optimiser.
  set(${out} ${flags} ${options} "-std=c++${CMAKE_CXX_STANDARD}" PARENT_SCOPE)
endfunction()

# The library meseta_common_code has the inline functions and templates of the tests' header, so their units leave them out.
function(meseta_add_common_code precompiled flags)
  set(object "${PROJECT_BINARY_DIR}/common/code_cold_0.cpp.o")
  add_custom_command(OUTPUT "${object}" "${precompiled}.names"
    COMMAND "${PROJECT_SOURCE_DIR}/tools/cmake/cold_unit.sh" "${CMAKE_NM}" "${CMAKE_OBJCOPY}" "${CMAKE_CXX_COMPILER}" ${flags}
            -Wno-unused-command-line-argument -o "${object}" -c "${precompiled}"
    DEPENDS "${precompiled}" "${PROJECT_SOURCE_DIR}/tools/cmake/cold_unit.sh" WORKING_DIRECTORY "${PROJECT_BINARY_DIR}"
    COMMENT "Compiling the tests' common code" VERBATIM)
  add_library(meseta_common_code STATIC "${object}")
  set_target_properties(meseta_common_code PROPERTIES LINKER_LANGUAGE CXX)
  target_link_libraries(meseta_common_code PRIVATE meseta::engine_event GTest::gmock rapidcheck)
  # Some functions that no test uses call what a GoogleTest that was built as C++14 lacks.
  target_link_options(meseta_common_code INTERFACE LINKER:--gc-sections)
  add_dependencies(meseta_common_code meseta_common_tests)
endfunction()

# The target meseta_common_NAME makes common/NAME.pch, with the flags of `target` and these ones. `with_code`: a flag, or empty.
function(meseta_add_precompiled name target header with_code)
  set(precompiled "${PROJECT_BINARY_DIR}/common/${name}.pch")
  file(MAKE_DIRECTORY "${PROJECT_BINARY_DIR}/common")
  meseta_flags_of(${target} flags)
  set(compiler "${CMAKE_CXX_COMPILER}" ${flags} ${ARGN} -x c++-header)
  if(name MATCHES "^nodes" AND MESETA_WITH_LINUX)
    list(APPEND compiler -DMESETA_COMMON_LINUX)
  endif()
  # Relative, as the compiler cache makes it: failed CHECKs name their file.
  set(relative_roots)
  foreach(root IN LISTS meseta_include_roots)
    file(RELATIVE_PATH root "${PROJECT_BINARY_DIR}" "${root}")
    list(APPEND relative_roots "-I${root}")
  endforeach()
  list(TRANSFORM meseta_include_roots PREPEND -I OUTPUT_VARIABLE absolute_roots)
  file(RELATIVE_PATH relative "${PROJECT_BINARY_DIR}" "${header}")
  set(compile ${compiler} ${relative_roots} "${relative}")
  add_custom_command(OUTPUT "${precompiled}" "${precompiled}.sum"
    COMMAND ${compile} -Xclang -fno-pch-timestamp -fpch-instantiate-templates ${with_code} -o "${precompiled}"
    COMMAND ${compile} -E -P -o "${precompiled}.txt"
    COMMAND "${CMAKE_COMMAND}" -E sha256sum "common/${name}.pch.txt" > "${precompiled}.sum"
    COMMAND ${compiler} ${absolute_roots} "${header}" -M -MQ "${precompiled}" -MF "${precompiled}.d"
    DEPENDS "${header}" DEPFILE "${precompiled}.d" WORKING_DIRECTORY "${PROJECT_BINARY_DIR}"
    COMMENT "Precompiling common headers (${name})" VERBATIM)
  add_custom_target(meseta_common_${name} DEPENDS "${precompiled}")
  if(with_code)
    meseta_add_common_code("${precompiled}" "${flags}")
  endif()
endfunction()

# meseta_precompile(TARGET KIND [COLD] UNITS units...). COLD: the units are not optimised.
function(meseta_precompile target kind)
  cmake_parse_arguments(PARSE_ARGV 2 arg "COLD" "" "UNITS")
  if(NOT CMAKE_UNITY_BUILD OR NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang" OR NOT CMAKE_GENERATOR STREQUAL "Ninja")
    return()
  endif()
  string(TOUPPER "-DMESETA_COMMON_${kind}" define)
  set(header "${PROJECT_SOURCE_DIR}/tools/cmake/common.hpp")
  set(name ${kind})
  set(more)
  set(with_code)
  if(kind STREQUAL "tests")
    set(more -DGTEST_HAS_PTHREAD=1)  # As GoogleTest's targets want it.
    # With clang 19, units call a constructor of <compare> that neither they nor the header's code have.
    if(meseta_has_cold_units AND NOT MESETA_ALL_COLD AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 15)
      set(header "${PROJECT_SOURCE_DIR}/tools/cmake/common_code.hpp")
      set(with_code -fpch-codegen)
    endif()
  elseif(arg_COLD)
    set(name ${kind}_cold)
    set(more -O0)
  endif()
  if(NOT TARGET meseta_common_${name})
    meseta_add_precompiled(${name} ${target} "${header}" "${with_code}" ${define} ${more})
    # Ninja works in the order of the folders. In that of its first user, all units that are left would wait for this header.
    if(kind STREQUAL "events")
      string(REPLACE events nodes later ${name})
      meseta_add_precompiled(${later} ${target} "${header}" "" -DMESETA_COMMON_NODES ${more})
    endif()
  endif()
  set(precompiled "${PROJECT_BINARY_DIR}/common/${name}.pch")
  add_dependencies(${target} meseta_common_${name})
  if(with_code)
    target_link_libraries(${target} PRIVATE meseta_common_code)
    set_property(SOURCE ${arg_UNITS} APPEND PROPERTY OBJECT_DEPENDS "${precompiled}.names")
  endif()
  # Ninja compiles in the build's folder, so the path is the same in every clone.
  set_property(SOURCE ${arg_UNITS} APPEND PROPERTY COMPILE_OPTIONS -include-pch "common/${name}.pch")
  set_property(SOURCE ${arg_UNITS} APPEND PROPERTY OBJECT_DEPENDS "${precompiled}")
endfunction()
