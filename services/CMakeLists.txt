meseta_library(services DEPS engine_scheduler)
