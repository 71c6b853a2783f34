meseta_library(placement DEPS engine_event INTERNAL rule_index rule_tables rule_text spread_counts COLD *_text)
