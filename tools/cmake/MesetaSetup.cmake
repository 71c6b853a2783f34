# Settings for all targets: the language, the compiler cache and linker, and the selected parts.

if(NOT CMAKE_CXX_COMPILER_ID MATCHES "^(GNU|Clang)$" OR CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16
   OR (CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 22))
  message(FATAL_ERROR "${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}, but Meseta needs GCC 16 or "
                      "clang 22. See docs/start/installing.md.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
# With GNU extensions `linux` and `unix` are macros, and so no names for a namespace.
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_VERIFY_INTERFACE_HEADER_SETS ${DEVELOPER})
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# Targets in other folders link the packages through the project's libraries.
set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL ON)

include(GNUInstallDirs)

if(PROJECT_SOURCE_DIR STREQUAL PROJECT_BINARY_DIR)
  message(FATAL_ERROR "Build elsewhere than in the source tree: cmake --preset release")
endif()

if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, Debug or RelWithDebInfo" FORCE)
endif()

# Both only save time, so they are optional.
if(PROJECT_IS_TOP_LEVEL)
  find_program(CCACHE ccache)
  if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    set(CMAKE_CXX_COMPILER_LAUNCHER "${CCACHE}")
  endif()
  find_program(MOLD mold)
  if(MOLD)
    set(CMAKE_LINKER_TYPE MOLD)
    add_link_options($<$<CXX_COMPILER_ID:GNU>:-fno-link-libatomic>)  # The mold of Debian 13 cannot read GCC's script for it.
  endif()
endif()

# Clang would use the headers of the system's GCC, which lack much of C++23. So it gets those of the g++ in PATH.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  execute_process(COMMAND g++ -print-file-name= OUTPUT_VARIABLE meseta_gcc_folder OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  set(meseta_gcc_folder "--gcc-install-dir=${meseta_gcc_folder}")
  string(APPEND CMAKE_CXX_FLAGS " ${meseta_gcc_folder}")
endif()

# The C++ library of the compiler is newer than that of the system, so programs need its path, and installations carry a copy.
execute_process(COMMAND "${CMAKE_CXX_COMPILER}" ${meseta_gcc_folder} -print-file-name=libstdc++.so OUTPUT_VARIABLE meseta_cxx_runtime
                OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(REAL_PATH "${meseta_cxx_runtime}" meseta_cxx_runtime)
cmake_path(GET meseta_cxx_runtime PARENT_PATH CMAKE_BUILD_RPATH)

add_link_options(LINKER:--build-id)  # program_id() reads the build id, which not every GCC adds by default.

# Tests are linked with what the libraries are compiled with.
if(MESETA_SANITIZE)
  add_link_options("-fsanitize=${MESETA_SANITIZE}")
endif()

foreach(part IN LISTS MESETA_PARTS)
  if(NOT part MATCHES "^(engine|sim|linux|all)$")
    message(FATAL_ERROR "MESETA_PARTS: '${part}' is no part; use a list of engine, sim, linux, all")
  endif()
endforeach()

# meseta_wants(OUT part): whether MESETA_PARTS asks for `part`. The engine is always built. An optional
# part that is left out (MesetaParts.cmake) is not wanted.
function(meseta_wants out part)
  string(TOUPPER "MESETA_WITH_${part}" built)
  if(DEFINED ${built} AND NOT ${built})
    set(${out} FALSE PARENT_SCOPE)
  elseif(part IN_LIST MESETA_PARTS OR "all" IN_LIST MESETA_PARTS)
    set(${out} TRUE PARENT_SCOPE)
  else()
    set(${out} FALSE PARENT_SCOPE)
  endif()
endfunction()

# Includes are written from one of these folders: libs/text/yaml.hpp is "text/yaml.hpp". That is also its path in an installation.
set(meseta_include_roots "${PROJECT_SOURCE_DIR}/libs" "${PROJECT_SOURCE_DIR}/apps" "${PROJECT_SOURCE_DIR}")

# meseta_include_path(OUT PATH [ROOT]): sets OUT to the path by which a file or folder is included, and ROOT to its include root.
function(meseta_include_path out path)
  foreach(root IN LISTS meseta_include_roots)
    cmake_path(IS_PREFIX root "${path}" NORMALIZE is_below)
    if(is_below)
      file(RELATIVE_PATH path "${root}" "${path}")
      if(ARGC GREATER 2)
        set(${ARGV2} "${root}" PARENT_SCOPE)
      endif()
      break()
    endif()
  endforeach()
  set(${out} "${path}" PARENT_SCOPE)
endfunction()

# meseta_subdirectory(FOLDER [FOR parts...]): adds a folder, with FOR only if one of the parts is wanted.
# Its folder in the build is its include path, such as build/libmesos.
function(meseta_subdirectory folder)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "FOR")
  set(wanted TRUE)
  foreach(part IN LISTS arg_FOR)
    meseta_wants(wanted ${part})
    if(wanted)
      break()
    endif()
  endforeach()
  if(wanted AND EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    meseta_include_path(included "${CMAKE_CURRENT_SOURCE_DIR}/${folder}")
    add_subdirectory(${folder} "${PROJECT_BINARY_DIR}/${included}")
  endif()
endfunction()
