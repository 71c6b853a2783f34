find_package(GTest 1.12 REQUIRED)
find_package(rapidcheck REQUIRED)
include(GoogleTest)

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

# The mirror: tests/engine/limiter is the test of engine/limiter, and linked with it. Those of the
# daemons have a label, by which they are run where only they can find anything.
foreach(library IN LISTS libraries)
  get_target_property(folder ${library} MESETA_FOLDER)
  string(REPLACE "/" "_" mirrored "${folder}")
  if(mirrored STREQUAL library)
    set(label unit)
    if(folder MATCHES "^(api|backends/linux)$")
      set(label linux)
    endif()
    meseta_test(${folder} LABEL ${label} DEPS ${library} ${support})
  endif()
endforeach()

# The workloads of a benchmark, which others decide as well.
meseta_library(bench_allocator_workloads APART FOLDER ../bench/allocator
               EXCEPT machine_speed DEPS engine_allocator)
meseta_test(bench/allocator DEPS bench_allocator_workloads tests_builders tests_oracles)

# Modules that the loader and the program are tested with.
add_subdirectory(sample_modules)
target_compile_definitions(loader_test PRIVATE "SAMPLE_MODULES=\"$<TARGET_FILE_DIR:samples>\"")
add_dependencies(loader_test samples other_samples crashing_sample)
if(TARGET meseta_lua)
  meseta_test(modules DEPS loader ${support})
  target_compile_definitions(modules_test PRIVATE "LUA_MODULE=\"$<TARGET_FILE:meseta_lua>\"")
  add_dependencies(modules_test meseta_lua)
endif()

# The command line is tested from outside.
if(TARGET cli_test AND TARGET meseta)
  target_compile_definitions(cli_test PRIVATE "MESETA_BINARY=\"$<TARGET_FILE:meseta>\"")
  add_dependencies(cli_test meseta)
  target_link_libraries(cli_test PRIVATE meseta::cli_daemons)
endif()

if(TARGET backends_linux_test)
  target_compile_definitions(backends_linux_test PRIVATE "MESETA_INIT=\"$<TARGET_FILE:meseta_init>\"")
  add_dependencies(backends_linux_test meseta_init meseta_fetch meseta_pull meseta_docker)
endif()

# Frameworks as their authors write them, against the program. On an idle machine none of them takes more
# than 15 s, but `survival`, `docker`, `docker_faults` and `up_proxy`, which take a minute or two; limits are ten times
# that, so that other work beside the tests does no harm.
if(TARGET meseta)
  file(GLOB tests RELATIVE "${PROJECT_SOURCE_DIR}/tests/clients" CONFIGURE_DEPENDS clients/*_test.py)
  foreach(file IN LISTS tests)
    string(REPLACE "_test.py" "" test "${file}")
    add_test(NAME clients.${test} COMMAND python3 tests/clients/${file}
             WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
    set_tests_properties(clients.${test} PROPERTIES LABELS linux TIMEOUT 300
                         ENVIRONMENT "MESETA=$<TARGET_FILE:meseta>")
  endforeach()
  set_tests_properties(clients.survival clients.docker clients.docker_faults PROPERTIES TIMEOUT 900)
  set_tests_properties(clients.up_proxy PROPERTIES TIMEOUT 1200)
endif()

# Tests of more than one folder.
foreach(folder properties contracts)
  meseta_test(${folder} DEPS ${libraries} ${support})
endforeach()

add_test(NAME tidy COMMAND python3 tools/tidy/tidy.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME tidy_test COMMAND python3 tools/tidy/tidy_test.py
         WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(tidy tidy_test PROPERTIES LABELS tidy)

# Every rule of rules/ is shown by a test that there is.
add_test(NAME rules COMMAND python3 tools/rules/rules.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME rules_test COMMAND python3 tools/rules/rules_test.py
         WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
add_test(NAME mutants_test COMMAND python3 tools/mutants/mutants_test.py
         WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(rules rules_test mutants_test PROPERTIES LABELS tidy)

add_subdirectory(determinism)
add_subdirectory(fuzz)
add_subdirectory(seeds)
add_subdirectory(transcripts)
add_subdirectory(install)
