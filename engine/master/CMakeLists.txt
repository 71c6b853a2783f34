meseta_library(engine_master
  INTERNAL "preemption/[a-z_]*" loans
  COLD loans
  DEPS engine_event engine_allocator engine_authorizer engine_limiter engine_registry)
