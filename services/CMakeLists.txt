meseta_library(services
  INTERNAL address_book agent_roster agent_rules data_changes data_offers dependency_graph framework_subscription graph_walk image_pulls instance_launch listing_merge misfits
           instance_counts instance_shape port_check rollout_parts room_shapes instance_slots service_rules suspicion time_zone version_history
  COLD data_changes dependency_graph framework_subscription room_shapes
  DEPS engine_scheduler placement)
