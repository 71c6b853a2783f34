# Frameworks as their authors write them, against the program. The limits are many times what a test needs, so that other
# work beside the tests does no harm.
#
# ctest is run with three slots for each core. A test that keeps a core busy takes three, one that mostly waits takes one.
set(busy agent_access agent_api bounded_memory calibrate database database_image debian_image docker docker_up_postgres image_cases large_tasks master_events mesos_go mesos_go_v0 models
         parallel_jobs plan plan_search port_mapping shared_pages spark store_mesos_go sweep trace web_degraded web_page web_planning web_preemption web_report web_scale
         docker_up_postgres shop web_services check_rules detail wide_jobs job_chains kubernetes_answers plan_mix web_kubernetes)
# These do so for half of their time, or have short timers that a crowded computer would miss.
set(half_busy external_correct external_guide serve web_served
              external_check external_java cni docker_downloads docker_faults docker_parameters docker_pull docker_rights downloads exec full_disk podman store_faults traffic
              docker_disk docker_secrets docker_services docker_volume_crash docker_volume_mounts volume_mounts shop up_pacing up_proxy field_effects docker_field_effects
              docker_convert jvm_executor_faults jvm_masters jvm_executor jvm_scheduler jvm_state store_namespaces up_images v0_executor v0_scheduler)
# The long ones start first: seconds on an idle computer.
set(costs external_correct 180 external_mistakes 120 external_guide 90 external_commands 70
          external_processes 30 readme 70
          external_go 90 external_check 80 external_java 50 serve_time 40
          spark 70 service_commands 100 up_addresses 90 up_data 90 shop 80 service_drain 60 hosted_state 50 listings_client 40 jvm_masters 30
          store_faults 150 docker_faults 100 up_proxy 120 shop 70 web_page 40 docker 40 image_cases 40 cni 30 up 30 up_failover 30 traffic 30 mesos_go 20 operating 20
          database_image 40 docker_volume_crash 40 priorities_upgrade 40 stores 30 debian_image 40 survival 20 master_events 20 exec 20 port_mapping 15 podman 15 bounded_memory 15 sweep 15 tutorial 15)

# The program behind a launcher such as that of pyenv, which takes longer than Python to start.
execute_process(COMMAND python3 -c "import sys; print(sys.executable)" OUTPUT_VARIABLE python OUTPUT_STRIP_TRAILING_WHITESPACE)
if(NOT python)
  set(python python3)
endif()

if(TARGET meseta)
  file(GLOB tests RELATIVE "${PROJECT_SOURCE_DIR}/tests/clients" CONFIGURE_DEPENDS *_test.py)
  if(NOT MESETA_WITH_LINUX)
    set(tests check_test.py modules_test.py report_files_test.py shipped_scenarios_test.py sweep_test.py trace_test.py)
  elseif(NOT MESETA_WITH_DOCKER)
    list(FILTER tests EXCLUDE REGEX "^(database_image|debian_image|docker.*|image_cases|podman|up_images|up_proxy)_test.py$")
  endif()
  if(NOT MESETA_WITH_DOCKER OR NOT MESETA_WITH_WEB)
    list(REMOVE_ITEM tests command_reference_test.py)  # It is that of the whole program.
  endif()
  if(NOT MESETA_WITH_ZOOKEEPER OR NOT MESETA_WITH_ETCD)
    list(FILTER tests EXCLUDE REGEX "^store")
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
    set(processors 1)
    if(test IN_LIST busy)
      set(processors 3)
    elseif(test IN_LIST half_busy)
      set(processors 2)
    endif()
    add_test(NAME clients.${test}
             COMMAND "${python}" tests/runner.py --own-network --case-timeout=500 tests/clients/${file} ${classes}
             WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
    set_tests_properties(clients.${test} PROPERTIES LABELS linux TIMEOUT 1200 SKIP_RETURN_CODE 77 PROCESSORS ${processors}
                         ENVIRONMENT "MESETA=$<TARGET_FILE:meseta>")
    if(";${costs};" MATCHES ";${test};([0-9]+);")
      set_tests_properties(clients.${test} PROPERTIES COST ${CMAKE_MATCH_1})
    endif()
  endforeach()
endif()

# Not through the runner, which could hide its own failure.
add_test(NAME runner_test COMMAND "${python}" tests/runner_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(runner_test PROPERTIES LABELS tidy TIMEOUT 300)
