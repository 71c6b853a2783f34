meseta_library(planning_rehearsal DEPS planning planning_import api COLD *)
