meseta_library(services
  INTERNAL address_book agent_roster data_changes data_offers image_pulls instance_launch listing_merge misfits
           rollout_parts seats version_history
  DEPS engine_scheduler)
