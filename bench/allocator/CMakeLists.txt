# The workloads of the benchmark, which tests use too.
meseta_library(bench_allocator_workloads EXCEPT machine_speed DEPS engine_allocator)
