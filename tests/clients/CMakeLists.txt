# Frameworks as their authors write them, against the program. The limits are many times what a test needs, so that other
# work beside the tests does no harm.
#
# The lists are for meseta_schedule_test(). These tests keep a core busy.
set(busy bounded_memory calibrate database_image debian_image detail docker docker_compose docker_compose_probe docker_up_postgres external_correct image_cases job_chains
         kubernetes_answers large_cluster large_tasks mesos_go mesos_go_v0 models parallel_jobs plan plan_buy plan_mix plan_search shared_pages slurm_policy spark store_faults
         store_mesos_go sweep trace web_manual web_page web_planning web_preemption web_report web_scale web_services wide_jobs)
# Seconds on an idle computer, for those that take more than 10.
set(costs manual_containers 20 manual_frameworks 20 manual_operators 20 manual_services 75 web_manual 20
          accounts 20 marked_values 30 team_limits 30 sensitive 20 docker_teams 25 set_up 30 store_set_up 90 teams_flag 15 private_network 50 docker_private_network 20
          docker_container_keys 20 docker_container_rights 30 docker_compose 90 docker_compose_probe 60 data_moves 170 cluster_upgrade 60
          docker_compose_health 60 docker_logins 60
          bounded_memory 15 cni 20 conditions 20 database 20 database_image 40 debian_image 40 docker 40 docker_downloads 20 docker_faults 45
          docker_fault_steps 50 docker_field_effects 20 docker_rights 30 docker_secrets 20 docker_up_postgres 40 docker_volume_crash 35
          dry_run 15 external_check 55 external_commands 30 external_correct 50 external_go 85 external_guide 55 external_java 40
          external_mistakes 60 external_processes 60 fetch 20 help 35 hosted_framework 25 hosted_state 35 identity 20 image_cases 30
          jvm_masters 30 listings_client 20 logs 35 many_agents 12 master_events 70 mesos_go 20 operating 20 passing_errors 35 port_mapping 15
          priorities_upgrade 55 readme 70 registry 20 serve_time 15 service_commands 25 service_drain 20 service_use 25 shop 70 spark 40
          postgres_data 40 stay_up 25
          store_faults 100 store_finding 20 store_served 25 store_guide 20 store_handover 55 stored_samples 30 stores 15 survival 15 sweep 15 traffic 20 tutorial 15 up 15
          up_addresses 60 up_data 25 up_failover 30 up_proxy 40 up_sidecars 25 usage 30 web_page 40 web_planning 20 web_report 30
          web_services 20 docker_networks 70 networks_upgrade 15 untidy_hosts 200 machine_identity 70)

if(TARGET meseta)
  file(GLOB tests RELATIVE "${PROJECT_SOURCE_DIR}/tests/clients" CONFIGURE_DEPENDS *_test.py)
  if(NOT MESETA_WITH_LINUX)
    set(tests check_test.py modules_test.py report_files_test.py shipped_scenarios_test.py sweep_test.py trace_test.py)
  elseif(NOT MESETA_WITH_DOCKER)
    list(FILTER tests EXCLUDE REGEX "^(cluster_upgrade|database_image|debian_image|docker.*|image_cases|podman|up_images|up_proxy)_test.py$")
  endif()
  if(NOT MESETA_WITH_DOCKER OR NOT MESETA_WITH_WEB)
    list(REMOVE_ITEM tests command_reference_test.py)  # It is that of the whole program.
  endif()
  if(NOT MESETA_WITH_ZOOKEEPER OR NOT MESETA_WITH_ETCD)
    list(FILTER tests EXCLUDE REGEX "^(store[s_]|cluster_upgrade)")
  endif()
  if(NOT MESETA_WITH_LUA)
    list(REMOVE_ITEM tests readme_test.py)
  endif()
  if(NOT MESETA_WITH_WEB)
    list(FILTER tests EXCLUDE REGEX "^web")
  endif()
  if(NOT MESETA_LIBMESOS)  # Without a JDK they stay, and say why they are skipped.
    list(FILTER tests EXCLUDE REGEX "^(external_java|jvm|spark)_")
  endif()
  foreach(file IN LISTS tests)
    string(REPLACE "_test.py" "" test "${file}")
    set(classes "")
    if(test STREQUAL "exec" AND NOT MESETA_WITH_DOCKER)
      set(classes Plain Isolated Targets)
    elseif(test STREQUAL "modules" AND NOT MESETA_WITH_LINUX)
      set(classes Flags Simulations)
    endif()
    set(kind "")
    if(test IN_LIST busy)
      set(kind BUSY)
    endif()
    add_test(NAME clients.${test}
             COMMAND "${python}" tests/runner.py --own-network --case-timeout=500 tests/clients/${file} ${classes}
             WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
    set_tests_properties(clients.${test} PROPERTIES LABELS linux TIMEOUT 1200 SKIP_RETURN_CODE 77
                         ENVIRONMENT "MESETA=$<TARGET_FILE:meseta>")
    set(seconds 10)
    if(";${costs};" MATCHES ";${test};([0-9]+);")
      set(seconds ${CMAKE_MATCH_1})
    endif()
    meseta_schedule_test(clients.${test} ${seconds} ${kind})
  endforeach()
endif()

# Not through the runner, which could hide its own failure.
add_test(NAME runner_test COMMAND "${python}" tests/runner_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(runner_test PROPERTIES LABELS tidy TIMEOUT 300)
