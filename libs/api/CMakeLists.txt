find_package(Protobuf REQUIRED)

# Each package has its own library, so that a change to one schema does not rebuild users of the other.
meseta_proto(api_scenario_proto meseta/scenario.proto)

# The Mesos API. Only the daemons need it.
meseta_wants(daemons linux)
if(daemons)
  find_package(simdjson REQUIRED)
  file(GLOB_RECURSE schemas CONFIGURE_DEPENDS mesos/v1/*.proto)
  meseta_proto(api_mesos_proto ROOT api ${schemas})
  # libmesos.so has it, too.
  set_target_properties(api_mesos_proto PROPERTIES POSITION_INDEPENDENT_CODE ON)
  target_compile_options(api_mesos_proto PRIVATE -fno-semantic-interposition)
  # Old clients use deprecated fields.
  target_compile_options(api_mesos_proto INTERFACE -Wno-deprecated-declarations)
  meseta_proto(api_v0_proto ROOT api mesos/internal/messages.proto)
  meseta_library(api DEPS engine_event services text api_mesos_proto api_v0_proto simdjson::simdjson
                 COLD limitation refill service_container service_group payload_priorities group_container task_limits volume_uses agent_response executor_* v0/executor_*
                      agent_call agent_client client_task daemon_call error_texts framework_file master_info secret unknown_fields master/call master/policy_responses
                      image_logins team_view plain_secrets stored_task fields/default_container fields/field_table fields/older_agents fields/watched_fields v0/authentication)
endif()
