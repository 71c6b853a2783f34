find_package(GTest 1.12 REQUIRED)
find_package(rapidcheck REQUIRED)
include(GoogleTest)

# The programs that `./dev test --quick` needs.
add_custom_target(quick_tests)

get_property(libraries GLOBAL PROPERTY meseta_libraries)
set(engine_libraries ${libraries})
list(FILTER engine_libraries INCLUDE REGEX "^engine_")

# What tests share: nouns that are valid by default, ports that fail on request, and the slow and
# obvious versions of clever code.
set(support)
foreach(folder builders fakes oracles)
  meseta_library(tests_${folder} FOLDER ${folder} DEPS ${engine_libraries})
  list(APPEND support tests_${folder})
endforeach()

# What needs an optional part, in folders that do not.
set(files_left_out)
set(cli_tests_left_out)  # LIBRARY_tests_left_out applies to the tests of that library only.
if(NOT MESETA_WITH_LINUX)
  file(GLOB_RECURSE files_left_out RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" cli/linux/* planning/calibrate/* planning/dry_run/*)
  list(APPEND files_left_out cli/help_test.cpp)
  list(APPEND cli_tests_left_out MesetaRun.UnsupportedPartsAreRefusedAtTheirPlace MesetaRun.AnUnknownBackendIsRefusedWithTheKnownOnes
       Readme.DevRunPrintsWhatItShows)
endif()
if(NOT MESETA_WITH_LUA)
  list(APPEND cli_tests_left_out Readme.ItsLargestRunsWorkInASmallerSize)
endif()

# The mirror: tests/engine/limiter is the test of engine/limiter, and linked with it. Those of the
# daemons have a label, by which they are run where only they can find anything.
# A library in the folder of `cli` or `planning` shares the test program of that folder.
set(mirrored_libraries ${libraries})
list(FILTER mirrored_libraries EXCLUDE REGEX "^(cli|planning)_")
foreach(library IN LISTS mirrored_libraries)
  get_target_property(folder ${library} MESETA_FOLDER)
  string(REPLACE "/" "_" mirrored "${folder}")
  if(mirrored STREQUAL library)
    set(label unit)
    if(folder STREQUAL "api")
      set(label api)
    elseif(folder STREQUAL "backends/linux")
      set(label linux)
    endif()
    meseta_test(${folder} LABEL ${label} EXCEPT ${files_left_out} EXCEPT_TESTS ${${library}_tests_left_out}
                DEPS ${library} ${support})
  endif()
endforeach()

# The contracts of ports also hold for a session layer that only released programs have.
if(TARGET backends_sim_test)
  target_include_directories(backends_sim_test PRIVATE "${PROJECT_SOURCE_DIR}/tools/cmake/compat")
endif()

meseta_test(bench/allocator DEPS bench_allocator_workloads tests_builders tests_oracles)

# Modules that the loader and the program are tested with.
add_subdirectory(sample_modules)
target_compile_definitions(modules_loader_test PRIVATE "SAMPLE_MODULES=\"$<TARGET_FILE_DIR:samples>\"")
add_dependencies(modules_loader_test samples kind_samples other_samples crashing_sample)
if(TARGET meseta_lua)
  meseta_test(modules/lua DEPS modules_loader ${support})
  target_compile_definitions(modules_lua_test PRIVATE "LUA_MODULE=\"$<TARGET_FILE:meseta_lua>\"")
  add_dependencies(modules_lua_test meseta_lua)
endif()

# The command line is tested from outside.
if(TARGET cli_test AND TARGET meseta)
  target_compile_definitions(cli_test PRIVATE "MESETA_BINARY=\"$<TARGET_FILE:meseta>\"")
  add_dependencies(cli_test meseta)
  if(TARGET cli_linux)
    target_link_libraries(cli_test PRIVATE meseta::cli_linux)
  endif()
endif()

# The scenarios that a test prints are replayed by the command line.
if(TARGET testing_test)
  meseta_link(testing_test PRIVATE cli)
endif()

if(TARGET planning_calibrate)
  meseta_link(planning_test PRIVATE planning_calibrate planning_dry_run)
endif()

if(TARGET backends_linux_test)
  target_compile_definitions(backends_linux_test PRIVATE "MESETA_INIT=\"$<TARGET_FILE:meseta_init>\"")
  get_property(helpers GLOBAL PROPERTY meseta_helpers)
  add_dependencies(backends_linux_test ${helpers})

  # These need servers, so clients.store_contract runs them.
  file(GLOB sources CONFIGURE_DEPENDS stores/*.cpp)
  add_executable(stores_test ${sources})
  meseta_compile_as_tests(stores_test)
  meseta_link(stores_test PRIVATE backends_linux ${support} GTest::gtest_main)
endif()

# Tests of more than one folder.
foreach(folder properties contracts)
  meseta_test(${folder} DEPS ${libraries} ${support})
endforeach()

add_test(NAME tidy COMMAND "${python}" tools/tidy/tidy.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME tidy_test COMMAND "${python}" tools/tidy/tidy_test.py
         WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(tidy tidy_test PROPERTIES LABELS tidy)

# Every rule of rules/ is shown by a test that there is.
add_test(NAME rules COMMAND "${python}" tools/rules/rules.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME rules_test COMMAND "${python}" tools/rules/rules_test.py
         WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME mutants_test COMMAND "${python}" tools/mutants/mutants_test.py
         WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME due_test COMMAND "${python}" tools/checks/due_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME new_lines_test COMMAND "${python}" tools/lint/new_lines_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(rules rules_test mutants_test due_test new_lines_test PROPERTIES LABELS tidy)

if(TARGET cli_linux AND CMAKE_UNITY_BUILD AND NOT MESETA_ALL_COLD AND NOT MESETA_SANITIZE)
  set(archives ${libraries})
  list(FILTER archives EXCLUDE REGEX "^(bench_.*|engine_ports|module|testing)$")
  list(TRANSFORM archives REPLACE "^.+$" "$<TARGET_FILE:\\0>")
  add_test(NAME cold_units COMMAND "${python}" tests/cold_units_test.py "${CMAKE_NM}" $<TARGET_FILE:meseta> ${archives}
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(cold_units PROPERTIES LABELS tidy)
endif()

add_subdirectory(clients)
add_subdirectory(conformance)
add_subdirectory(determinism)
if(MESETA_WITH_LINUX)
  add_subdirectory(fuzz)
endif()
add_subdirectory(seeds)
add_subdirectory(transcripts)
add_subdirectory(install)
