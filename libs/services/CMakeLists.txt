meseta_library(services
  INTERNAL address_book address_pool ip_range network_entry network_messages network_tables
           agent_roster agent_rules bindings data_changes data_copies data_mover data_offers dependency_graph framework_subscription graph_walk image_pulls instance_launch journal_notes listing_merge misfits
           instance_counts instance_shape offer_ranking ordering port_check prefetch recovery rollout_parts room_shapes instance_slots service_rules shared_data state_encoding suspicion time_zone version_history volume_guard
  COLD address_pool ip_range network_messages network_tables data_changes data_mover volume_guard dependency_graph framework_subscription journal policy_held recovery room_shapes shared_data
  DEPS engine_scheduler placement)
