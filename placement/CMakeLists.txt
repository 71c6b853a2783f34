meseta_library(placement DEPS engine_event INTERNAL board board_tables rule_text crowd COLD *_text)
