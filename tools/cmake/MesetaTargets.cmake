# Functions for targets, with one call for each folder. All sources in the folder belong to the target, so
# new files need no change in CMake.
#
#   meseta_library(engine_limiter DEPS engine_base)   target engine_limiter, alias meseta::engine_limiter
#   meseta_proto(api_scenario_proto scenario.proto)   a library of generated protobuf code
#   meseta_test(engine/limiter DEPS ...)              tests/engine/limiter/*.cpp, one binary
#   meseta_benches()                                  bench/NAME.cpp or bench/NAME/ becomes build/bench/NAME
#
# A dependency is named as its folder's library (engine_base), or in full (Boost::headers, yaml-cpp).

# Useful warnings that both compilers have. -Wsign-conversion is off, as it has too many findings in code with
# indices. Designated initialisers omit fields on purpose.
set(meseta_warnings -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wno-sign-conversion
    -Wnon-virtual-dtor -Woverloaded-virtual -Wcast-qual -Wno-missing-field-initializers)
if(MESETA_WERROR)
  list(APPEND meseta_warnings -Werror)
endif()

# Most units of these libraries include the master, the agent and the scenario, so their precompiled header has them.
set(meseta_libraries_with_nodes "^(backends_.*|cli.*|harness|model_(components|convert|reader)|planning.*)$")
if(MESETA_ALL_COLD)  # These need only a part of it. In other builds a change of the master should not compile them again.
  string(APPEND meseta_libraries_with_nodes "|^(services|model_.*)$")
endif()

# meseta_record_sanitizer_reports(PROGRAM): with sanitizers, the program copies their reports into the file sanitizer_reports of
# the build, if that file exists. See sanitizer_runtime.cpp.
function(meseta_record_sanitizer_reports program)
  if(NOT MESETA_SANITIZE)
    return()
  endif()
  if(NOT TARGET sanitizer_runtime)
    add_library(sanitizer_runtime OBJECT "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/sanitizer_runtime.cpp")
    meseta_compile_options(sanitizer_runtime UNSANITIZED)
    target_compile_definitions(sanitizer_runtime PRIVATE "MESETA_SANITIZER_REPORTS=\"${PROJECT_BINARY_DIR}/sanitizer_reports\"")
    set_target_properties(sanitizer_runtime PROPERTIES UNITY_BUILD OFF)
    # The checks have a million addresses in their data, which each start of a position-independent program would relocate.
    target_link_options(sanitizer_runtime INTERFACE -no-pie)
  endif()
  target_link_libraries(${program} PRIVATE sanitizer_runtime)
endfunction()

# meseta_compile_options(TARGET [UNSANITIZED] [EXCEPTIONS])
# Only with EXCEPTIONS can its code throw and catch: other code is a seventh smaller, and compiles faster. RTTI stays, as tests derive
# from its classes.
function(meseta_compile_options target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "UNSANITIZED;EXCEPTIONS" "" "")
  # A fused multiply-add rounds once where two operations round twice: a report that differs between
  # processors is not reproducible.
  target_compile_options(${target} PRIVATE ${meseta_warnings} -ffp-contract=off)
  get_target_property(type ${target} TYPE)
  # Libraries, meseta and its helper programs are sanitized. Other programs only drive tests or benchmarks.
  if(MESETA_SANITIZE AND NOT arg_UNSANITIZED AND (NOT type STREQUAL "EXECUTABLE" OR target MATCHES "^meseta"))
    target_compile_options(${target} PRIVATE
      "-fsanitize=${MESETA_SANITIZE}" -fno-sanitize-recover=all -fno-omit-frame-pointer -O1 -g1
      -UNDEBUG -D_GLIBCXX_ASSERTIONS)
    set_target_properties(${target} PROPERTIES MESETA_SANITIZED TRUE)
    if(type STREQUAL "EXECUTABLE")
      meseta_record_sanitizer_reports(${target})
    endif()
  endif()
  # g++ would look for garbage in its memory again and again, which takes a fifth of its time for unoptimised units.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(${target} PRIVATE --param=ggc-min-heapsize=1500000)
  endif()
  # Some libraries need it, and all users of a precompiled header must have the same flags.
  target_compile_options(${target} PRIVATE -pthread)
  if(NOT arg_EXCEPTIONS)
    target_compile_options(${target} PRIVATE -fno-exceptions)
  endif()
endfunction()

function(meseta_link target scope)
  foreach(dep IN LISTS ARGN)
    if(dep MATCHES "^[a-z0-9_]+$")
      set(dep meseta::${dep})
    endif()
    target_link_libraries(${target} ${scope} ${dep})
  endforeach()
endfunction()

# Tests are compiled more often than run, so they are not optimised: that saves a third of the time.
# Nor are they sanitized, so the compiler cache has them for the sanitized libraries too.
function(meseta_compile_as_tests target)
  meseta_compile_options(${target} UNSANITIZED EXCEPTIONS)
  target_compile_options(${target} PRIVATE -Wno-conversion -O0)
  meseta_join(${target} PRECOMPILED tests COLD ALL)
  target_include_directories(${target} PRIVATE ${meseta_include_roots})
  target_link_libraries(${target} PRIVATE GTest::gmock rapidcheck_gtest rapidcheck)
endfunction()

# meseta_library(NAME [FOLDER folder] [EXCEPT names...] [INTERNAL names...] [COLD patterns...] [EXCEPTIONS patterns...] [DEPS libraries...])
# The .cpp and .hpp files below this folder as one static library; of headers only, an interface one.
# main.cpp never belongs to a library, nor does a folder with a CMakeLists.txt of its own. COLD, EXCEPTIONS: see meseta_join().
# EXCEPT: files that do not belong to it. INTERNAL: headers that are not installed. Both are names without suffix.
function(meseta_library name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "FOLDER" "EXCEPT;INTERNAL;COLD;EXCEPTIONS;DEPS")
  cmake_path(APPEND CMAKE_CURRENT_SOURCE_DIR ${arg_FOLDER} OUTPUT_VARIABLE folder)
  file(GLOB_RECURSE sources RELATIVE "${folder}" CONFIGURE_DEPENDS "${folder}/*.cpp")
  file(GLOB_RECURSE headers RELATIVE "${folder}" CONFIGURE_DEPENDS "${folder}/*.hpp")
  file(GLOB_RECURSE left_out RELATIVE "${folder}" "${folder}/CMakeLists.txt")
  list(REMOVE_ITEM left_out CMakeLists.txt)
  list(TRANSFORM left_out REPLACE "^(.*)/CMakeLists.txt$" "^\\1/")
  string(JOIN "|" except main ${arg_EXCEPT})
  string(JOIN "|" left_out "(^|/)(${except})[.][ch]pp$" ${left_out})
  foreach(header IN LISTS arg_INTERNAL)
    list(FILTER headers EXCLUDE REGEX "(^|/)${header}[.]hpp$")
  endforeach()
  foreach(files sources headers)
    list(FILTER ${files} EXCLUDE REGEX "${left_out}")
    list(TRANSFORM ${files} PREPEND "${folder}/")
  endforeach()

  if(sources)
    add_library(${name} STATIC ${sources})
    meseta_compile_options(${name})
    # Folders below engine/event, which come before it, must not see it.
    if(NOT TARGET engine_event)
      set(precompiled "")
    elseif(name MATCHES "${meseta_libraries_with_nodes}")
      set(precompiled PRECOMPILED nodes)
    else()
      set(precompiled PRECOMPILED events)
    endif()
    meseta_join(${name} ${precompiled} COLD ${arg_COLD} EXCEPTIONS ${arg_EXCEPTIONS})
    set(scope PUBLIC)
  else()
    add_library(${name} INTERFACE)
    set(scope INTERFACE)
  endif()
  add_library(meseta::${name} ALIAS ${name})
  meseta_include_path(folder "${folder}" root)
  target_sources(${name} ${scope} FILE_SET HEADERS BASE_DIRS "${root}" FILES ${headers})
  target_compile_features(${name} ${scope} cxx_std_23)
  meseta_link(${name} ${scope} ${arg_DEPS})
  set_target_properties(${name} PROPERTIES MESETA_FOLDER "${folder}")
  set_property(GLOBAL APPEND PROPERTY meseta_libraries ${name})
endfunction()

# meseta_borrow(LIST FOLDER names...): adds these sources of a folder to LIST, for a program that links no library with them.
function(meseta_borrow list folder)
  list(TRANSFORM ARGN REPLACE "^.+$" "${PROJECT_SOURCE_DIR}/${folder}/\\0.cpp" OUTPUT_VARIABLE paths)
  set(${list} ${${list}} ${paths} PARENT_SCOPE)
endfunction()

# meseta_proto(NAME file.proto... [ROOT folder] [DEPS libraries...])
# Generated code is included by the path of its .proto relative to ROOT, which is relative to libs/ and by default libs/ itself:
# "api/meseta/scenario.pb.h". The schemas import each other in the same way.
function(meseta_proto name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "ROOT" "DEPS")
  if(NOT arg_ROOT)
    set(arg_ROOT .)
  endif()
  cmake_path(ABSOLUTE_PATH arg_ROOT BASE_DIRECTORY "${PROJECT_SOURCE_DIR}/libs" NORMALIZE)
  file(RELATIVE_PATH root "${PROJECT_SOURCE_DIR}/libs" "${arg_ROOT}")
  cmake_path(APPEND PROJECT_BINARY_DIR "${root}" OUTPUT_VARIABLE out)
  file(MAKE_DIRECTORY "${out}")
  set(generated)
  foreach(proto IN LISTS arg_UNPARSED_ARGUMENTS)
    cmake_path(ABSOLUTE_PATH proto NORMALIZE)
    file(RELATIVE_PATH path "${arg_ROOT}" "${proto}")
    string(REGEX REPLACE "\\.proto$" "" stem "${out}/${path}")
    add_custom_command(
      OUTPUT "${stem}.pb.cc" "${stem}.pb.h"
      COMMAND protobuf::protoc "--proto_path=${arg_ROOT}" "--cpp_out=${out}" "${path}"
      WORKING_DIRECTORY "${arg_ROOT}"
      DEPENDS "${proto}" ${arg_UNPARSED_ARGUMENTS}
      COMMENT "protoc ${path}" VERBATIM)
    list(APPEND generated "${stem}.pb.cc")
  endforeach()
  # `generated`, all such code, is enough for tools that only read sources.
  add_custom_target(${name}_sources DEPENDS ${generated})
  if(NOT TARGET generated)
    add_custom_target(generated)
  endif()
  add_dependencies(generated ${name}_sources)
  add_library(${name} STATIC ${generated})
  meseta_join_generated(${name} ${generated})
  # There is a lot of it, and it is read once a message. It is never sanitized, so the compiler cache has it from the release build.
  target_compile_options(${name} PRIVATE "$<IF:$<BOOL:${MESETA_ALL_COLD}>,-O0,-O1>" -fno-exceptions)
  add_library(meseta::${name} ALIAS ${name})
  target_include_directories(${name} SYSTEM PUBLIC "$<BUILD_INTERFACE:${out}>")
  target_link_libraries(${name} PUBLIC protobuf::libprotobuf)
  meseta_link(${name} PUBLIC ${arg_DEPS})
endfunction()

# meseta_test(FOLDER [LABEL label] [EXCEPT files...] [EXCEPT_TESTS patterns...] [DEPS libraries...])
# The .cpp files below tests/FOLDER as one binary, each TEST a ctest (with sanitizers: the binary). Without any it is skipped.
# Tests run from the root of the repository, so they name its files by relative paths. EXCEPT: paths
# below tests/ that are not compiled. EXCEPT_TESTS: names, as for --gtest_filter, that ctest does not run.
function(meseta_test folder)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "LABEL" "EXCEPT;EXCEPT_TESTS;DEPS")
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/tests/${folder}/*.cpp")
  foreach(file IN LISTS arg_EXCEPT)
    list(REMOVE_ITEM sources "${PROJECT_SOURCE_DIR}/tests/${file}")
  endforeach()
  if(NOT sources)
    return()
  endif()
  if(NOT arg_LABEL)
    set(arg_LABEL unit)
  endif()
  string(REPLACE "/" "_" name "${folder}_test")
  add_executable(${name} ${sources})
  meseta_compile_as_tests(${name})
  meseta_link(${name} PRIVATE ${arg_DEPS} GTest::gtest_main)
  if(arg_LABEL MATCHES "^(api|linux)$")
    meseta_record_sanitizer_reports(${name})
  endif()
  if(NOT arg_LABEL STREQUAL "linux")
    add_dependencies(quick_tests ${name})
  endif()
  set(filter)
  list(JOIN arg_EXCEPT_TESTS ":" patterns)
  if(patterns)
    set(filter TEST_FILTER "-${patterns}")
  endif()
  # A sanitized program needs longer to start and to end than most cases do to run.
  if(MESETA_SANITIZE AND arg_LABEL STREQUAL "unit" AND NOT patterns)
    add_test(NAME ${name} COMMAND ${name} WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
    set_tests_properties(${name} PROPERTIES LABELS unit TIMEOUT 3600)
    return()
  endif()
  # Tests that start processes can wait long, so they come first, and more of them run at once.
  set(schedule PROCESSORS 2)
  if(arg_LABEL STREQUAL "linux" OR folder STREQUAL "cli")
    set(schedule COST 5)
  endif()
  gtest_discover_tests(${name} ${filter}
    DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60
    WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
    PROPERTIES LABELS ${arg_LABEL} TIMEOUT 300 ${schedule})
endfunction()

# meseta_schedule_test(NAME SECONDS [BUSY]): when ctest starts a test that takes about so long. The longest starts first.
#
# BUSY: it keeps a processor busy. Such tests get each free slot before all others, so the processors work while the others
# wait, and `./dev test` limits their number by the resource `busy`. With PROCESSORS they would start last, as ctest gives each
# single slot that becomes free to a smaller test.
function(meseta_schedule_test name seconds)
  if("BUSY" IN_LIST ARGN)
    math(EXPR seconds "${seconds} + 1000")
    set_tests_properties(${name} PROPERTIES RESOURCE_GROUPS busy:1)
  endif()
  set_tests_properties(${name} PROPERTIES COST ${seconds})
endfunction()

# How the program allocates memory: see apps/cli/memory.cpp.
function(meseta_memory target)
  if(MESETA_WITH_JEMALLOC)
    target_sources(${target} PRIVATE "${PROJECT_SOURCE_DIR}/apps/cli/memory.cpp")
    target_link_libraries(${target} PRIVATE PkgConfig::jemalloc)
  endif()
endfunction()

# A process has each 64 KiB of code resident of which it has run one function. So equal functions become one, as cold units
# have thousands of them, and the initialisers of all units lie together. No code may compare the addresses of functions.
function(meseta_compact target)
  if(MOLD AND CMAKE_UNITY_BUILD AND NOT MESETA_SANITIZE)
    target_link_options(${target} PRIVATE LINKER:--icf=all,-z,keep-text-section-prefix)
  endif()
endfunction()

# meseta_benches([EXCEPT names...] [DEPS libraries...]): every .cpp of this folder, and every folder in it
# with a main.cpp, is a program of its own. ctest runs each with --tiny, so that all keep working.
function(meseta_benches)
  cmake_parse_arguments(PARSE_ARGV 0 arg "" "" "EXCEPT;DEPS")
  file(GLOB files CONFIGURE_DEPENDS *.cpp)
  foreach(file IN LISTS files)
    cmake_path(GET file STEM name)
    if(NOT name IN_LIST arg_EXCEPT)
      meseta_bench(${name} "${file}" DEPS ${arg_DEPS})
    endif()
  endforeach()
  file(GLOB mains CONFIGURE_DEPENDS */main.cpp)
  foreach(main IN LISTS mains)
    cmake_path(GET main PARENT_PATH folder)
    cmake_path(GET folder FILENAME name)
    file(GLOB sources CONFIGURE_DEPENDS "${folder}/*.cpp")
    if(NOT name IN_LIST arg_EXCEPT)
      meseta_bench(${name} ${sources} DEPS ${arg_DEPS})
    endif()
  endforeach()
endfunction()

# meseta_bench(NAME sources... [DEPS libraries...]): the target bench_NAME, which is a part of `benches`.
# Tests run tiny_NAME, an unoptimised copy that compiles faster. With BUILD_TESTING, `all` builds only that copy.
function(meseta_bench name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "DEPS")
  add_executable(bench_${name} ${arg_UNPARSED_ARGUMENTS})
  set_target_properties(bench_${name} PROPERTIES OUTPUT_NAME ${name})
  add_dependencies(benches bench_${name})
  meseta_compile_options(bench_${name})
  meseta_join(bench_${name})
  target_include_directories(bench_${name} PRIVATE ${meseta_include_roots})
  meseta_link(bench_${name} PRIVATE ${arg_DEPS} benchmark::benchmark)
  meseta_memory(bench_${name})
  if(BUILD_TESTING)
    set_target_properties(bench_${name} PROPERTIES EXCLUDE_FROM_ALL ON)
    add_executable(tiny_${name} ${arg_UNPARSED_ARGUMENTS})
    meseta_compile_as_tests(tiny_${name})
    meseta_link(tiny_${name} PRIVATE ${arg_DEPS} benchmark::benchmark)
    add_test(NAME bench.${name} COMMAND tiny_${name} --tiny WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
    set_tests_properties(bench.${name} PROPERTIES LABELS bench TIMEOUT 300 PROCESSORS 2 SKIP_REGULAR_EXPRESSION "^skipped: ")
  endif()
endfunction()
