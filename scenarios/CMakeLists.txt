# The plain structs are all that the simulator knows of scenarios. They build without the reader,
# which needs protobuf and yaml-cpp.
set(plain cluster fault fault_kinds fault_size forms framework load network pinned_jobs policy scenario)
meseta_library(scenario ONLY ${plain} DEPS engine_event services workload)

meseta_wants(reader all)
if(reader AND TARGET meseta::api_scenario_proto)
  find_package(yaml-cpp REQUIRED)
  find_package(ZLIB REQUIRED)
  find_package(simdjson REQUIRED)
  meseta_library(scenarios EXCEPT ${plain} DEPS scenario engine_authorizer engine_limiter regex loader api_scenario_proto yaml-cpp
                           ZLIB::ZLIB simdjson::simdjson
                 COLD build_allocators build_costs build_custom_policy build_faults build_policy build_service* cost_profile
                      known_names overrides)
  meseta_embed(scenarios embedded_cost_profiles "${CMAKE_CURRENT_SOURCE_DIR}/profiles")
endif()
