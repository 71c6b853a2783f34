meseta_library(cast DEPS engine_loop engine_master engine_agent engine_scheduler workload scenario regex loader)
