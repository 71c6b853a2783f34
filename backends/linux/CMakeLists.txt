# meseta_part(LINUX) in the root's CMakeLists.txt finds the packages that only this backend needs.
find_package(ZLIB REQUIRED)

add_subdirectory(containers/netlink)
set(stores "")
set(not_built "")
foreach(store zookeeper etcd)
  string(TOUPPER MESETA_WITH_${store} built)
  if(${built})
    list(APPEND stores ${built})
  else()
    list(APPEND not_built "${store}/.*")
  endif()
endforeach()
meseta_library(backends_linux DEPS netlink api model_components model_reader model_results PkgConfig::sqlite3
                                   PkgConfig::libacl PkgConfig::libcap PkgConfig::libcrypt PkgConfig::libjwt PkgConfig::libseccomp OpenSSL::SSL ZLIB::ZLIB spdlog::spdlog
               EXCEPT ${not_built}
               # Classes of Asio have another layout without exceptions, and spdlog catches those of its sinks.
               EXCEPTIONS io/net/* io/reactor/* io/coordination/etcd/* daemon/log/event_log
               COLD accounts/* !accounts/account_policy !accounts/task_limits !accounts/routes daemon/accounts/* !daemon/accounts/gate !daemon/accounts/open_streams
                    io/client/* io/coordination/* io/store/* !io/store/batching_store !io/store/record_log !io/store/registry_bytes
                    io/net/*probe* io/net/address io/net/async_* io/net/http_call io/net/plain_query io/net/port_check io/net/redirect
                    io/net/request_pipeline io/net/socket_file io/net/tls
                    io/os/access_list io/os/machine io/os/network_namespace io/os/programs io/os/signal_name io/os/temporary_folder
                    services/* !services/folder/services_scheduler !services/folder/state_folder
                    !services/use/master_use !services/use/use_figures !services/use/use_history !services/use/use_ledger
                    !services/use/use_report !services/use/use_snapshot
                    daemon/election/* daemon/scenario/* daemon/web/* daemon/why/* daemon/usage/usage_folder daemon/usage/usage_writer
                    daemon/process/* !daemon/process/daemon !daemon/process/local_master !daemon/process/agent_transport
                    !daemon/process/task_changes !daemon/process/master_endpoints
                    daemon/endpoints/agent/* !daemon/endpoints/agent/*_feed daemon/endpoints/*executor* daemon/endpoints/daemon_calls
                    daemon/endpoints/operators/*setting* daemon/endpoints/operators/operator_session daemon/endpoints/scheduler_tap
                    daemon/endpoints/v0/cram_* daemon/log/log_toggle
                    daemon/metrics/preemption_metrics daemon/metrics/service_metrics
                    daemon/pages/agent_*page* daemon/pages/cluster_timeline daemon/pages/container_page daemon/pages/group_usage
                    daemon/pages/network_statistics daemon/pages/sandbox_files daemon/pages/volumes_page
                    daemon/transport/leader_search daemon/transport/registration_size daemon/transport/remote_master
                    daemon/transport/security_watch
                    # What each start and end of a task runs is hot.
                    containers/private_network/* containers/secrets/* containers/volumes/* containers/hooks/lost_agent_hook containers/common/persistent_volume
                    containers/common/container_namespace containers/common/credential_helper containers/common/host_resolver containers/common/image_reference containers/common/download_caches
                    containers/common/leftover_processes containers/common/network_folder containers/common/network_members containers/common/registry_login
                    containers/containerizers/checks containers/containerizers/confinement containers/containerizers/docker/* containers/containerizers/fetch_command containers/containerizers/known_isolators
                    containers/containerizers/module_containerizer containers/containerizers/port_watch containers/devices/*
                    containers/isolators/* !containers/isolators/cpu_cgroup !containers/isolators/memory_cgroup !containers/isolators/own_file_system
                    containers/launcher/* !containers/launcher/container_launcher !containers/launcher/task_*)
# The agent and the keepers of Docker make persistent volumes ready as meseta-init does.
set(volume_sources)
meseta_borrow(volume_sources backends/linux/containers/init mount_calls mount_points persistent_volumes volume_owner)
add_library(volume_setup OBJECT ${volume_sources})
meseta_compile_options(volume_setup)
meseta_join(volume_setup COLD ALL)
target_include_directories(volume_setup PRIVATE ${meseta_include_roots})
target_sources(backends_linux PRIVATE $<TARGET_OBJECTS:volume_setup>)
target_compile_definitions(backends_linux PRIVATE "MESETA_VERSION=\"${PROJECT_VERSION}\"" ${stores})
if(MESETA_WITH_ZOOKEEPER)
  target_link_libraries(backends_linux PRIVATE "${ZOOKEEPER_LIBRARY}")
endif()
target_include_directories(backends_linux SYSTEM PRIVATE "${MUSTACHE_INCLUDE_DIR}")
if(MESETA_WITH_WEB)
  meseta_embed(backends_linux embedded_web_files "${PROJECT_SOURCE_DIR}/apps/web"
    "assets/dygraphs/dygraph.min.js=${DYGRAPHS_DIR}/javascript/dygraphs/dygraph.min.js")
else()
  meseta_embed(backends_linux embedded_web_files)
endif()

add_subdirectory(containers/archive)
add_subdirectory(containers/fetch)
add_subdirectory(containers/init)
add_subdirectory(containers/pull)
set(helpers meseta_init meseta_fetch meseta_pull meseta_archive)
if(MESETA_WITH_DOCKER)
  add_subdirectory(containers/containerizers/docker/keeper)
  list(APPEND helpers meseta_docker)
endif()
# The programs that an agent expects beside `meseta`.
set_property(GLOBAL PROPERTY meseta_helpers ${helpers})
