find_package(benchmark REQUIRED)

set(left_out)
if(NOT MESETA_WITH_LINUX)
  list(APPEND left_out containers daemon network pages)
endif()
if(NOT MESETA_WITH_DOCKER)
  list(APPEND left_out docker)
endif()

get_property(libraries GLOBAL PROPERTY meseta_libraries)
list(REMOVE_ITEM libraries cli)
meseta_benches(EXCEPT allocator ${left_out} COLD containers docker network pages DEPS ${libraries})

meseta_find(missing libssl-dev CMAKE OpenSSL 3)
if(missing)
  message(STATUS "Benchmark of the allocator: not built (missing ${missing})")
else()
  meseta_bench(allocator allocator/main.cpp allocator/machine_speed.cpp DEPS bench_allocator_workloads OpenSSL::Crypto)
endif()

# The other programs in peers/ need SimGrid and ns-3, so peers/compare.py builds them.
meseta_bench(peers_engine peers/engine.cpp DEPS engine_loop workload)

meseta_add_module(bench_by_share modules/by_share.cpp)
meseta_compile_options(bench_by_share)
target_compile_definitions(bench_policies PRIVATE "BY_SHARE_MODULE=\"$<TARGET_FILE:bench_by_share>\"")
add_dependencies(bench_policies bench_by_share)
if(TARGET meseta_lua)
  target_compile_definitions(bench_policies PRIVATE "LUA_MODULE=\"$<TARGET_FILE:meseta_lua>\"")
  add_dependencies(bench_policies meseta_lua)
endif()
