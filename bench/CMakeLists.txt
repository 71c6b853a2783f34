find_package(benchmark REQUIRED)
find_package(OpenSSL 3 REQUIRED)

get_property(libraries GLOBAL PROPERTY meseta_libraries)
list(REMOVE_ITEM libraries cli)
meseta_benches(DEPS ${libraries})

target_link_libraries(bench_allocator PRIVATE OpenSSL::Crypto)

# The other programs in peers/ need SimGrid and ns-3, so peers/compare.py builds them.
meseta_bench(peers_engine peers/engine.cpp DEPS engine_loop workload)
