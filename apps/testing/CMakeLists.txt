# The sources need neither GoogleTest nor rapidcheck. Only two headers include them, so the installed package looks for them.
meseta_library(testing INTERNAL guarded_policy scenario_text story_writer DEPS backends_sim model_reader COLD ALL EXCEPTIONS guarded_policy)
