meseta_library(backends_sim
  INTERNAL "direct/.*" recovery sim_jobs range_capacity world_host guest_launcher preemption_books claim_checker cycle_checker loan_checker room_checker victim_checker data_checker drain_checker availability_checker
           health_checker job_checker minimum_checker shortfall_meter sim_routers route_checker sim_transfers
  DEPS model_components model_results)
