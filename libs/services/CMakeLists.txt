# The headers of the subfolders are not installed. Those that a release has installed stay at the top.
meseta_library(services
  INTERNAL "(abilities|data|history|network|offers|reconcile|report)/.*"
           change_checks dependency_graph framework_subscription graph_walk printed_commands service_update state_encoding time_zone
  COLD data/* !data/bindings !data/data_copies !data/data_offers network/address_pool network/ip_range network/name_settings network/network_changes network/network_directory
       offers/demand_shapes reconcile/recovery reconcile/registry_logins report/placement_settings report/released_texts change_checks dependency_graph framework_subscription journal policy_held printed_commands
  DEPS engine_scheduler placement)
