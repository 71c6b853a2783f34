meseta_library(services
  INTERNAL address_book address_pool ip_range network_entry network_messages network_tables
           agent_fullness agent_roster agent_rules bindings data_catalog data_changes data_checks data_plan data_search data_planner host_paths path_kinds path_memory path_question path_verdict project_match data_copies data_mover data_offers dependency_graph framework_subscription graph_walk image_pulls instance_launch journal_notes listing_merge misfits
           instance_counts instance_shape offer_ranking ordering port_check prefetch printed_commands recovery room_shapes service_rules shared_data state_encoding suspicion time_zone version_history volume_guard
           "reconcile/.*"
  COLD data_catalog data_checks data_handover data_plan data_search data_left_behind data_sizes data_successors host_paths path_kinds path_memory path_verdict project_match address_pool ip_range network_messages network_tables data_changes data_mover volume_guard dependency_graph framework_subscription journal policy_held printed_commands recovery room_shapes shared_data
  DEPS engine_scheduler placement)
