find_package(Boost 1.81 CONFIG REQUIRED COMPONENTS program_options)

if(MESETA_ONLY_RUN)
  set(unused "(check|manual|module|plan|replay|sweep|trace|usage)/.*" commands completion help manual version)
endif()
# The commands that need only the simulator.
meseta_library(cli EXCEPT memory ${unused} INTERNAL addressed_namespace command_effects command_reference empty_variables packing_flags wanted_files
  examples flag_choice foreign_words external_flags junit_file shipped_scenarios usage_command usage_output DEPS planning Boost::program_options
  COLD * !replay/* EXCEPTIONS flags/flags)
meseta_embed(cli module_templates "${PROJECT_SOURCE_DIR}/libs/modules/templates")
meseta_embed(cli help_files "examples=${CMAKE_CURRENT_SOURCE_DIR}/manual/examples.txt")

# The program finds the scenarios by this link in the build, and by this relative path in an installation.
file(CREATE_LINK "${PROJECT_SOURCE_DIR}/scenarios" "${PROJECT_BINARY_DIR}/shipped_scenarios" SYMBOLIC)
file(RELATIVE_PATH scenarios "${CMAKE_INSTALL_FULL_BINDIR}" "${CMAKE_INSTALL_FULL_DATADIR}/meseta/scenarios")

set(build_info "${CMAKE_CURRENT_BINARY_DIR}/build_info.cpp")
add_custom_target(build_info BYPRODUCTS "${build_info}" COMMENT "Looking up the commit" VERBATIM
  COMMAND "${CMAKE_COMMAND}" "-Dsource=${PROJECT_SOURCE_DIR}" "-Dscenarios=${scenarios}" "-Doutput=${build_info}"
          -P "${PROJECT_SOURCE_DIR}/tools/cmake/MesetaBuildInfo.cmake")
target_sources(cli PRIVATE "${build_info}")
add_dependencies(generated build_info)

if(MESETA_ONLY_RUN)
  add_executable(meseta run/main.cpp)
  meseta_link(meseta PRIVATE cli)
elseif(MESETA_WITH_LINUX)
  add_subdirectory(linux)
  add_executable(meseta main.cpp)
  # The linker keeps the first copy of each template. In this order those of the daemons lie among their other code.
  meseta_link(meseta PRIVATE backends_linux cli_linux cli)
  meseta_compact(meseta)
  # At each start the loader looks up 12,000 symbols, in one library after the other. These have most of them, so they come first.
  # jemalloc must precede libstdc++, whose operator new it replaces.
  if(MESETA_WITH_JEMALLOC)
    target_link_options(meseta PRIVATE "$<TARGET_PROPERTY:PkgConfig::jemalloc,INTERFACE_LINK_LIBRARIES>")
  endif()
  target_link_options(meseta PRIVATE "$<TARGET_LINKER_FILE:OpenSSL::Crypto>" "$<TARGET_LINKER_FILE:protobuf::libprotobuf>" -lstdc++
    "$<TARGET_PROPERTY:PkgConfig::sqlite3,INTERFACE_LINK_LIBRARIES>" "$<TARGET_LINKER_FILE:spdlog::spdlog>")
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
