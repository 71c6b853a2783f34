# ./dev determinism compares the builds of the simulator by running the `rerun` of each.
if(TARGET backends_sim)
  add_executable(rerun main.cpp)
  meseta_compile_options(rerun)
  meseta_link(rerun PRIVATE backends_sim)
  set_target_properties(rerun PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
endif()

# build/services-digests shows whether a change of the scheduler of services changes what it does.
if(TARGET backends_sim AND TARGET model_reader)
  add_executable(services_digests services_digests.cpp)
  meseta_compile_options(services_digests)
  meseta_link(services_digests PRIVATE backends_sim model_reader)
  set_target_properties(services_digests PROPERTIES OUTPUT_NAME services-digests
                        RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
  add_test(NAME services_digests.prints_a_line_for_each_seed
           COMMAND services_digests scenarios/shop.yaml 1 2 WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set(digests "calls [0-9a-f]+ states [0-9a-f]+\n")
  set_tests_properties(services_digests.prints_a_line_for_each_seed PROPERTIES
    TIMEOUT 60 PASS_REGULAR_EXPRESSION "^1 ${digests}2 ${digests}$")
endif()

# Checks the messages about seeds that crash and seeds that differ between processes.
if(TARGET cli)
  add_executable(faulty faulty.cpp)
  meseta_compile_options(faulty)
  meseta_link(faulty PRIVATE cli)
  add_test(NAME check.tells_which_seeds_do_not_run_alike
           COMMAND faulty check scenarios/swarm-tiny.yaml --seeds 1..100 --faults none
                   --out "${CMAKE_CURRENT_BINARY_DIR}"
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set(rest "[^\n]*\n")
  string(CONCAT told "swarm-tiny: 100 seeds,${rest}"
         "\nseed 13: the process crashed\n${rest}  repeat with: ${rest}"
         "\nseed 17: ${rest}the scenarios differ\nevent [0-9]+ is the first that differs\n *one run: ${rest} *the other: ${rest}"
         "\n  repeat with: [^\n]*faulty check ${rest}$")
  set_tests_properties(check.tells_which_seeds_do_not_run_alike PROPERTIES
    TIMEOUT 60 PASS_REGULAR_EXPRESSION "${told}")
  add_test(NAME check.tells_of_seeds_that_die_together
           COMMAND faulty check scenarios/swarm-tiny.yaml --seeds 1001..1100 --faults none --jobs 2
                   --out "${CMAKE_CURRENT_BINARY_DIR}"
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(check.tells_of_seeds_that_die_together PROPERTIES
    TIMEOUT 60 PASS_REGULAR_EXPRESSION
    "swarm-tiny: 100 seeds,.*: fails only if seeds 1[0-9]+[.][.]1[0-9]+ all run in one process: the process crashed")
endif()
