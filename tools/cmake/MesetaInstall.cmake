# Installs the libraries and headers as the CMake package `meseta`, and the program with its manual, scenarios and units.
#
#   find_package(meseta)                   the engine: link meseta::engine_limiter
#   find_package(meseta COMPONENTS cli)    the simulator and the program too: link meseta::cli, and
#                                          call meseta::cli::run_meseta() (docs/frameworks/policies.md)
#   find_package(meseta COMPONENTS module) modules: call meseta_add_module() (docs/modules/cpp.md)
#   find_package(meseta COMPONENTS testing) tests of a policy: link meseta::testing (docs/frameworks/property_tests.md)
#
# tests/install checks all of them.

include(CMakePackageConfigHelpers)
include(GNUInstallDirs)

set(package_dir "${CMAKE_INSTALL_LIBDIR}/cmake/meseta")

# Builds what is installed, and no tests.
add_custom_target(installable)

# meseta_install(COMPONENT libraries...): with their headers, as targets that the package can load.
function(meseta_install component)
  add_dependencies(installable ${ARGN})
  install(TARGETS ${ARGN} EXPORT meseta-${component}-targets
    ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}/meseta" COMPONENT ${component}
    FILE_SET HEADERS DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/meseta" COMPONENT ${component})
  install(EXPORT meseta-${component}-targets NAMESPACE meseta:: DESTINATION "${package_dir}"
    COMPONENT ${component})
  meseta_install_hot_units(${component} ${ARGN})
endfunction()

get_property(libraries GLOBAL PROPERTY meseta_libraries)
list(FILTER libraries INCLUDE REGEX "^engine_")
meseta_install(engine ${libraries} module)
install(FILES tools/cmake/MesetaModule.cmake DESTINATION "${package_dir}" COMPONENT engine)
if(TARGET cli)
  meseta_install(cli api_scenario_proto backends_sim cli modules_loader placement planning services text
                 model_components model_reader model_results model_scenario model_traces model_workload)
  # The headers of model/reader include it.
  install(FILES "${PROJECT_BINARY_DIR}/api/meseta/scenario.pb.h" DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/meseta/api/meseta"
          COMPONENT cli)
endif()
if(TARGET testing)
  meseta_install(testing testing)
endif()
include(MesetaOlderNames)

configure_package_config_file(tools/cmake/Config.cmake.in "${PROJECT_BINARY_DIR}/meseta-config.cmake"
  INSTALL_DESTINATION "${package_dir}" PATH_VARS CMAKE_INSTALL_BINDIR)
# Each version keeps the headers and targets of the earlier ones (MesetaOlderNames.cmake).
write_basic_package_version_file("${PROJECT_BINARY_DIR}/meseta-config-version.cmake"
  COMPATIBILITY SameMajorVersion)
install(FILES "${PROJECT_BINARY_DIR}/meseta-config.cmake"
              "${PROJECT_BINARY_DIR}/meseta-config-version.cmake"
  DESTINATION "${package_dir}" COMPONENT engine)

# The next three functions take the last arguments of install(), such as COMPONENT program.

# Installs programs or modules, and replaces their whole RUNPATH with the relative path to the C++ runtime in lib/meseta.
# CMake's own replacement would pad the RUNPATH in the build with empty entries, which make the loader search the current folder.
function(meseta_install_binaries targets folder)
  install(TARGETS ${targets} DESTINATION "${folder}" ${ARGN})
  cmake_path(ABSOLUTE_PATH folder BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}" OUTPUT_VARIABLE absolute)
  file(RELATIVE_PATH runtime "${absolute}" "${CMAKE_INSTALL_PREFIX}/lib/meseta")
  foreach(target IN LISTS targets)
    get_target_property(options ${target} LINK_OPTIONS)
    if(NOT "-static" IN_LIST options)
      set_target_properties(${target} PROPERTIES BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH_USE_LINK_PATH ON
                            INSTALL_RPATH "${CMAKE_BUILD_RPATH};/nonexistent/${runtime}")  # The last entry reserves space.
      install(CODE "get_filename_component(file [[${folder}/$<TARGET_FILE_NAME:${target}>]] ABSOLUTE BASE_DIR \"\${CMAKE_INSTALL_PREFIX}/\")
                    file(RPATH_SET FILE \"\$ENV{DESTDIR}\${file}\" NEW_RPATH [[$ORIGIN/${runtime}]])" ${ARGN})
    endif()
  endforeach()
endfunction()

function(meseta_install_modules)
  get_property(modules GLOBAL PROPERTY meseta_modules)
  if(modules)
    meseta_install_binaries("${modules}" lib/meseta/modules ${ARGN})
  endif()
  if(MESETA_WITH_LUA)
    install(DIRECTORY libs/modules/policies DESTINATION "${CMAKE_INSTALL_DATADIR}/meseta" ${ARGN})
    # Scenarios name the policies by their path in the source. The scenarios of earlier releases say ../modules/policies.
    foreach(folder libs/modules modules)
      file(RELATIVE_PATH target "/${folder}" /policies)
      file(MAKE_DIRECTORY "${PROJECT_BINARY_DIR}/links/${folder}")
      file(CREATE_LINK "${target}" "${PROJECT_BINARY_DIR}/links/${folder}/policies" SYMBOLIC)
      install(FILES "${PROJECT_BINARY_DIR}/links/${folder}/policies" DESTINATION "${CMAKE_INSTALL_DATADIR}/meseta/${folder}" ${ARGN})
    endforeach()
  endif()
endfunction()

function(meseta_install_programs)
  if(NOT TARGET meseta)
    return()
  endif()
  get_property(helpers GLOBAL PROPERTY meseta_helpers)
  set(programs meseta ${helpers})
  meseta_install_binaries("${programs}" "${CMAKE_INSTALL_BINDIR}" ${ARGN})
  install(FILES "${meseta_cxx_runtime}" DESTINATION lib/meseta RENAME libstdc++.so.6 ${ARGN})
  # std::format needs a newer libgcc_s than Debian 12 has.
  cmake_path(REPLACE_FILENAME meseta_cxx_runtime libgcc_s.so.1 OUTPUT_VARIABLE libgcc)
  file(REAL_PATH "${libgcc}" libgcc)
  install(FILES "${libgcc}" DESTINATION lib/meseta RENAME libgcc_s.so.1 ${ARGN})
  install(DIRECTORY scenarios DESTINATION "${CMAKE_INSTALL_DATADIR}/meseta" ${ARGN})
  set(scripts Manual Docs)
  if(TARGET cli_linux)
    list(APPEND scripts System)
    install(FILES tools/packaging/systemd/users.conf DESTINATION lib/sysusers.d RENAME meseta.conf ${ARGN})
    # The manual has them too, but small systems leave all documentation out.
    install(DIRECTORY tools/packaging/monitoring DESTINATION "${CMAKE_INSTALL_DATADIR}/meseta" ${ARGN})
  endif()
  # These files depend on the prefix, which is known only when they are installed (cmake --install --prefix).
  # They are written in a folder for each destination, so that installations can run at the same time.
  string(CONFIGURE [[
    block()
      set(source "@PROJECT_SOURCE_DIR@")
      set(built_program "$<TARGET_FILE:meseta>")
      get_filename_component(prefix "${CMAKE_INSTALL_PREFIX}/" ABSOLUTE)
      get_filename_component(meseta_program "@CMAKE_INSTALL_BINDIR@/meseta" ABSOLUTE BASE_DIR "${prefix}")
      get_filename_component(data "@CMAKE_INSTALL_DATADIR@" ABSOLUTE BASE_DIR "${prefix}")
      get_filename_component(doc "@CMAKE_INSTALL_DOCDIR@" ABSOLUTE BASE_DIR "${prefix}")
      get_filename_component(man "@CMAKE_INSTALL_MANDIR@" ABSOLUTE BASE_DIR "${prefix}")
      foreach(library libstdc++.so.6 libgcc_s.so.1)
        file(RPATH_REMOVE FILE "$ENV{DESTDIR}${prefix}/lib/meseta/${library}")
        if(CMAKE_INSTALL_DO_STRIP)
          execute_process(COMMAND "@CMAKE_STRIP@" "$ENV{DESTDIR}${prefix}/lib/meseta/${library}" COMMAND_ERROR_IS_FATAL ANY)
        endif()
      endforeach()
      string(MD5 scratch "$ENV{DESTDIR}${prefix}")
      set(scratch "@PROJECT_BINARY_DIR@/installing-${scratch}")
      file(REMOVE_RECURSE "${scratch}")
      foreach(script @scripts@)
        include("${source}/tools/cmake/MesetaInstall${script}.cmake")
      endforeach()
      file(REMOVE_RECURSE "${scratch}")
      set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
    endblock()]] code @ONLY)
  install(CODE "${code}" ${ARGN})
endfunction()

meseta_install_modules(COMPONENT program)
meseta_install_programs(COMPONENT program)

get_property(modules GLOBAL PROPERTY meseta_modules)
if(modules)
  add_dependencies(installable ${modules})
endif()
if(TARGET meseta)
  add_dependencies(installable meseta)
endif()

if(TARGET libmesos)
  add_dependencies(installable libmesos)
  # The folder is made again, as its library cannot be stripped afterwards.
  string(CONFIGURE [[
    if(EXISTS "$<TARGET_FILE:mesos_jni>")
      string(MD5 bundle "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}")
      set(bundle "@PROJECT_BINARY_DIR@/libmesos/installing-${bundle}")
      set(strip "")
      if(CMAKE_INSTALL_DO_STRIP)
        set(strip "@CMAKE_STRIP@")
      endif()
      execute_process(COMMAND "@PROJECT_SOURCE_DIR@/apps/libmesos/bundle.sh" "$<TARGET_FILE:mesos_jni>" "${bundle}" ${strip}
                      COMMAND_ERROR_IS_FATAL ANY)
      file(INSTALL DESTINATION "${CMAKE_INSTALL_PREFIX}/lib/meseta/libmesos" TYPE DIRECTORY FILES "${bundle}/")
      file(REMOVE_RECURSE "${bundle}")
    elseif(CMAKE_INSTALL_COMPONENT)
      message(FATAL_ERROR "libmesos is not built. Run ./dev libmesos, or build the target libmesos.")
    else()
      message(STATUS "Leaving out libmesos, which is not built")
    endif()]] code @ONLY)
  install(CODE "${code}" COMPONENT libmesos)
endif()
