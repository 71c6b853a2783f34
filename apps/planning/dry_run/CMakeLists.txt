meseta_library(planning_dry_run DEPS planning api COLD * !cluster_image !cluster_copy !domain_losses !ideal_agent !spare_agents)
