find_package(Boost 1.81 REQUIRED COMPONENTS program_options)

# Two libraries: `cli` has what needs only the simulator, and is installed. `cli_daemons` has what
# starts daemons, sets their options or talks to them.
file(GLOB daemons CONFIGURE_DEPENDS cluster/*.cpp cluster/*.hpp services/*.cpp services/*.hpp daemons/*.cpp daemons/*.hpp calibrate/* import/* mesos/*
     flags/*_options.cpp flags/option_flags.* flags/security_flags.* run/real_run.* terminal/temporary_folder.*)
list(TRANSFORM daemons REPLACE "^.*/([^/]+)[.][^.]+$" "\\1")
# Boost.Math takes long to compile.
set_source_files_properties("${CMAKE_CURRENT_SOURCE_DIR}/trials/confidence.cpp" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
meseta_library(cli EXCEPT memory ${daemons} DEPS backends_sim scenarios Boost::program_options)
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
  # The type Wide of the allocator, which this file sees, is not the one of the reports.
  set_source_files_properties("${CMAKE_CURRENT_SOURCE_DIR}/flags/offer_options.cpp"
    PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  meseta_library(cli_daemons ONLY ${daemons} DEPS cli backends_linux)

  add_executable(meseta main.cpp)
  meseta_link(meseta PRIVATE cli cli_daemons)
  get_property(helpers GLOBAL PROPERTY meseta_helpers)
  add_dependencies(meseta ${helpers})
else()
  add_executable(meseta simulator/main.cpp)
  meseta_link(meseta PRIVATE cli)
endif()
add_executable(meseta_simulator simulator/main.cpp)
meseta_link(meseta_simulator PRIVATE cli)
get_property(modules GLOBAL PROPERTY meseta_modules)
foreach(program meseta meseta_simulator)
  meseta_compile_options(${program})
  meseta_memory(${program})
  if(modules)
    add_dependencies(${program} ${modules})
  endif()
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
endforeach()
