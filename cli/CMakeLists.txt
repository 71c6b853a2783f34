find_package(Boost 1.81 CONFIG REQUIRED COMPONENTS program_options)

# The commands that need only the simulator.
meseta_library(cli EXCEPT memory DEPS planning Boost::program_options
  COLD * !replay/* !plan/compact_question !plan/drain_question !plan/fit_question !plan/state_source)
meseta_embed(cli module_templates "${PROJECT_SOURCE_DIR}/modules/templates")

if(MESETA_WITH_LINUX)
  add_subdirectory(linux)
  add_executable(meseta main.cpp)
  meseta_link(meseta PRIVATE cli cli_linux)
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
