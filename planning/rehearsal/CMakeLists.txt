meseta_library(planning_rehearsal DEPS planning api COLD *)
