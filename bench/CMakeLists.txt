find_package(benchmark REQUIRED)
add_custom_target(benches)

set(left_out)
if(NOT MESETA_WITH_LINUX)
  list(APPEND left_out archive codecs containers daemon network pages routers use_history)
endif()
if(NOT MESETA_WITH_DOCKER)
  list(APPEND left_out docker)
endif()

get_property(libraries GLOBAL PROPERTY meseta_libraries)
list(REMOVE_ITEM libraries cli)
meseta_benches(EXCEPT allocator authorizer demand limiter policies preemption ${left_out} DEPS ${libraries})
# These need few libraries, so a comparison with another commit builds little of it.
meseta_bench(authorizer authorizer.cpp DEPS engine_authorizer)
meseta_bench(demand demand.cpp DEPS engine_allocator text)
meseta_bench(limiter limiter.cpp DEPS engine_limiter)
meseta_bench(policies policies.cpp DEPS engine_allocator modules_loader)
meseta_bench(preemption preemption/main.cpp preemption/full_cluster.cpp DEPS engine_master modules_loader)

foreach(program bench_archive tiny_archive)
  if(TARGET ${program})
    add_dependencies(${program} meseta_archive)
  endif()
endforeach()

if(TARGET tiny_limiter)
  add_test(NAME bench.parts COMMAND "${python}" tests/bench/parts_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  add_test(NAME bench.against COMMAND "${python}" tests/bench/against_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(bench.parts bench.against PROPERTIES LABELS bench TIMEOUT 300 ENVIRONMENT "PART=$<TARGET_FILE:tiny_limiter>")
endif()

if(TARGET tiny_daemon AND MESETA_WITH_ZOOKEEPER AND MESETA_WITH_ETCD)
  add_test(NAME bench.stores COMMAND "${python}" bench/stores.py --tiny --load $<TARGET_FILE:tiny_daemon> WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(bench.stores PROPERTIES LABELS bench TIMEOUT 300 PROCESSORS 2 SKIP_REGULAR_EXPRESSION "^skipped: "
                       ENVIRONMENT "MESETA=$<TARGET_FILE:meseta>")
endif()

if(TARGET tiny_daemon)
  add_test(NAME bench.services COMMAND "${python}" bench/services.py --tiny --load $<TARGET_FILE:tiny_daemon> WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  add_test(NAME bench.scale COMMAND "${python}" bench/scale.py --tiny --load $<TARGET_FILE:tiny_daemon> WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  add_test(NAME bench.protocols COMMAND "${python}" bench/protocols.py --tasks 200 --agents 2 --rounds 1 --load $<TARGET_FILE:tiny_daemon>
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  add_test(NAME bench.serve COMMAND "${python}" bench/serve.py --agents 20 --tasks 200 --rounds 1 --seeds 0 --load $<TARGET_FILE:tiny_daemon>
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  add_test(NAME bench.set_up COMMAND "${python}" bench/set_up.py --tasks 0 --rounds 1 WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  add_test(NAME bench.traffic COMMAND "${python}" bench/traffic.py --seconds 0.1 --rounds 1 WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  add_test(NAME bench.output COMMAND "${python}" bench/output.py --scale 0.01 --rounds 1 WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  add_test(NAME bench.convert COMMAND "${python}" bench/convert.py --tiny WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  add_test(NAME bench.dead_machine COMMAND "${python}" bench/dead_machine.py --seconds 1 WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(bench.dead_machine bench.traffic PROPERTIES SKIP_REGULAR_EXPRESSION "^skipped: ")
  set_tests_properties(bench.convert bench.dead_machine bench.output bench.scale bench.serve bench.traffic bench.services bench.set_up bench.protocols
                       PROPERTIES LABELS bench TIMEOUT 300 PROCESSORS 2 ENVIRONMENT "MESETA=$<TARGET_FILE:meseta>")
endif()

meseta_find(missing libssl-dev CMAKE OpenSSL 3)
if(missing)
  message(STATUS "Benchmark of the allocator: not built (missing ${missing})")
else()
  meseta_bench(allocator allocator/main.cpp allocator/machine_speed.cpp DEPS bench_allocator_workloads OpenSSL::Crypto)
endif()

# The other programs in peers/ need SimGrid and ns-3, so peers/compare.py builds them.
meseta_bench(peers_engine peers/engine.cpp DEPS engine_loop model_workload)

meseta_add_module(bench_by_share modules/by_share.cpp)
meseta_compile_options(bench_by_share)
foreach(program bench_policies tiny_policies bench_preemption tiny_preemption)
  if(NOT TARGET ${program})
    continue()
  endif()
  target_compile_definitions(${program} PRIVATE "BY_SHARE_MODULE=\"$<TARGET_FILE:bench_by_share>\"")
  add_dependencies(${program} bench_by_share)
  if(TARGET meseta_lua)
    target_compile_definitions(${program} PRIVATE "LUA_MODULE=\"$<TARGET_FILE:meseta_lua>\"")
    add_dependencies(${program} meseta_lua)
  endif()
endforeach()
