meseta_library(engine_agent INTERNAL victims past_victims COLD *victims DEPS engine_event)
