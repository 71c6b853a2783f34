find_package(Boost 1.81 CONFIG REQUIRED COMPONENTS program_options)

# Two libraries: `cli` has what needs only the simulator, and is installed. `cli_daemons` has what
# starts daemons, sets their options or talks to them.
file(GLOB daemons CONFIGURE_DEPENDS cluster/*.cpp cluster/*.hpp services/*.cpp services/*.hpp daemons/*.cpp daemons/*.hpp calibrate/* import/* mesos/*
     flags/*_options.cpp flags/option_flags.* flags/security_flags.* run/real_run.* terminal/temporary_folder.*)
list(TRANSFORM daemons REPLACE "^.*/([^/]+)[.][^.]+$" "\\1")
# Hot is what runs for each event, task or agent.
meseta_library(cli EXCEPT memory ${daemons} DEPS backends_sim scenarios Boost::program_options
  COLD * !run/* !record/* !html/base64 !html/page_* !plan/* !replay/* !trace/workload_figures !terminal/output_file
       !terminal/progress !terminal/stopwatch !trials/trial
       run/run run/run_plan run/run_scenario run/unsupported record/*_page record/summary_figures
       plan/answer plan/estimate plan/goal_runs plan/plan_commands plan/question plan/setting plan/size_* plan/value_range
       plan/wanted_task)
meseta_embed(cli module_templates "${PROJECT_SOURCE_DIR}/modules/templates")

# Reports need no Linux backend, so they look for dygraphs themselves.
include(MesetaBundle)
meseta_find(dygraphs_missing libjs-dygraphs DATA DYGRAPHS_DIR javascript/dygraphs/dygraph.min.js)
set(dygraphs "")
if(MESETA_WEB AND NOT dygraphs_missing)
  set(dygraphs "${DYGRAPHS_DIR}/javascript/dygraphs/dygraph.min.js")
endif()
meseta_bundle_report("${PROJECT_SOURCE_DIR}/web" "${CMAKE_CURRENT_BINARY_DIR}/report_files" ${dygraphs})
meseta_embed(cli report_files "${CMAKE_CURRENT_BINARY_DIR}/report_files" "icon.svg=${PROJECT_SOURCE_DIR}/web/assets/icon.svg")

if(MESETA_WITH_LINUX)
  meseta_library(cli_daemons ONLY ${daemons} DEPS cli backends_linux
    COLD * !import/* import/scenario_from !cluster/page_values !cluster/tasks !calibrate/master_wires !calibrate/mock_*
         !flags/option_flags !flags/security_flags)  # Each start of the program copies their tables.

  add_executable(meseta main.cpp)
  meseta_link(meseta PRIVATE cli cli_daemons)
  get_property(helpers GLOBAL PROPERTY meseta_helpers)
  add_dependencies(meseta ${helpers})
else()
  add_executable(meseta simulator/main.cpp)
  meseta_link(meseta PRIVATE cli)
endif()
meseta_compile_options(meseta)
meseta_memory(meseta)
get_property(modules GLOBAL PROPERTY meseta_modules)
if(modules)
  add_dependencies(meseta ${modules})
endif()
set_target_properties(meseta PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
