meseta_library(engine_master
  INTERNAL "preemption/[a-z_]*" allotments declared_services identity_claims loans job_parts spared_tasks team_limits unreachable_tasks
  COLD declared_services identity_claims loans spared_tasks
  DEPS engine_event engine_allocator engine_authorizer engine_limiter engine_registry)
