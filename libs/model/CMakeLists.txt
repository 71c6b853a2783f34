# In the direction of dependencies.
meseta_library(model_traces FOLDER traces DEPS text engine_event COLD traces/even_model
  INTERNAL drawn_days job_links odd_rows sacct sacct_row saved_time slurm_words usage_record usage_sums)
meseta_library(model_workload FOLDER workload DEPS model_traces engine_allocator engine_scheduler placement COLD workload/job_demand
  INTERNAL agent_blocks all_offers allotted_jobs simulated_offer_turns job_chains job_demand job_graph job_host job_starter
           offer_collector offer_turns own_offers placement_ledger single_tasks turn_taker whole_jobs
           fair_tree slurm_limit_book slurm_node_map slurm_scheduler)
meseta_library(model_scenario FOLDER scenario DEPS model_workload services COLD scenario/external_kinds
  INTERNAL external_kinds longest_chain other_work price priorities)
meseta_library(model_results FOLDER results DEPS text engine_event INTERNAL account_text external_figures loss_text money_figures
  COLD results/account_text results/chart results/comparison results/loss_text results/money_figures results/summary_*)
meseta_library(model_components FOLDER components INTERNAL booked_services mean_latency route_news scenario_rule_index simulated_team
  DEPS model_scenario modules_loader engine_loop engine_master engine_agent)

# The simulator knows only the plain structs of a scenario, so it builds without the reader and protobuf.
meseta_wants(reader all)
if(reader)
  meseta_library(model_reader FOLDER reader DEPS model_components modules_loader engine_authorizer engine_limiter api_scenario_proto
                 COLD reader/build_allocators reader/build_costs reader/build_custom_policy reader/build_faults reader/build_policy reader/build_project
                      reader/build_service* reader/build_stages reader/cost_profile reader/overrides
                      reader/foreign_format reader/older_import reader/services_file reader/short_forms reader/zone_rule
                      reader/build_external reader/external_section reader/full_detail reader/build_slurm
                 INTERNAL build_project build_rules build_slurm build_service_parts every_agent foreign_format older_import priority_warnings rule_warnings
                          endless_run external_section full_detail services_file short_forms zone_rule)
  meseta_embed(model_reader embedded_cost_profiles "${PROJECT_SOURCE_DIR}/scenarios/profiles")
  if(MESETA_WITH_LINUX)
    meseta_library(model_convert FOLDER convert DEPS model_reader COLD convert/*
                   INTERNAL compose_documents compose_file compose_inputs compose_merge compose_outline draft_log
                            compose_health compose_networks compose_notes compose_ports compose_rights compose_sensitive compose_service compose_table compose_values)
  endif()
endif()
