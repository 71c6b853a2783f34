# The Debian packages meseta, meseta-modules, meseta-dev and meseta-libmesos: `./dev package`. Each is a group of install
# components, so together they have the files of `cmake --install --strip` with the prefix /usr. Only the program differs, if
# CPACK_MESETA_PROGRAM names another.

set(CPACK_GENERATOR DEB)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_PACKAGE_DIRECTORY "${PROJECT_BINARY_DIR}/packages")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_CONTACT "The Meseta authors <meseta@example.org>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "cluster scheduler and simulator")
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE gzip)  # Debian allows no zstd, and xz is slow.
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)

set(debian "${PROJECT_SOURCE_DIR}/tools/packaging/debian")
configure_file("${debian}/changelog.in" packaging/changelog @ONLY)
execute_process(COMMAND gzip -9nkf "${PROJECT_BINARY_DIR}/packaging/changelog" COMMAND_ERROR_IS_FATAL ANY)

# meseta_package(GROUP PACKAGE components...): the variables CPACK_DEBIAN_GROUP_* describe it.
macro(meseta_package group package)
  set(CPACK_DEBIAN_${group}_PACKAGE_NAME ${package})
  install(FILES "${debian}/copyright" "${PROJECT_BINARY_DIR}/packaging/changelog.gz"
          DESTINATION "${CMAKE_INSTALL_DATAROOTDIR}/doc/${package}" COMPONENT debian_${group})
  foreach(component ${ARGN} debian_${group})
    list(APPEND CPACK_COMPONENTS_ALL ${component})
    string(TOUPPER ${component} component)
    set(CPACK_COMPONENT_${component}_GROUP ${group})
  endforeach()
endmacro()

# The component `program` is split in two. A plain `cmake --install` skips the halves.
meseta_install_programs(COMPONENT package_programs EXCLUDE_FROM_ALL)
meseta_install_modules(COMPONENT package_modules EXCLUDE_FROM_ALL)

set(CPACK_COMPONENTS_ALL "")
set(same_meseta "meseta (= ${PROJECT_VERSION})")

meseta_package(PROGRAMS meseta package_programs)
install(FILES "${debian}/lintian-overrides" RENAME meseta DESTINATION "${CMAKE_INSTALL_DATAROOTDIR}/lintian/overrides"
        COMPONENT debian_PROGRAMS)
set(CPACK_DEBIAN_PROGRAMS_DESCRIPTION "The master, the agent, the simulator and the command line,\nwith systemd units, example scenarios and the manual.")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_DEPENDS "systemd | systemd-standalone-sysusers | systemd-sysusers")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_RECOMMENDS "meseta-modules, ca-certificates, conntrack, logrotate, nftables, tzdata")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SUGGESTS "meseta-libmesos, wireguard-tools")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_CONTROL_EXTRA "${debian}/conffiles" "${debian}/postinst" "${debian}/prerm" "${debian}/postrm")

meseta_package(MODULES meseta-modules package_modules)
set(CPACK_DEBIAN_MODULES_DESCRIPTION "The modules that come with Meseta, and examples of allocation policies in Lua.")
set(CPACK_DEBIAN_MODULES_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_MODULES_PACKAGE_DEPENDS "${same_meseta}")

meseta_package(DEV meseta-dev engine cli testing)
set(CPACK_DEBIAN_DEV_DESCRIPTION "Headers, static libraries and the CMake package for modules, frameworks and their tests.")
set(CPACK_DEBIAN_DEV_PACKAGE_SECTION libdevel)
# What Config.cmake.in names and looks for. Boost's packages have the version in their names.
find_package(Boost 1.81 REQUIRED CONFIG)
set(boost "${Boost_VERSION_MAJOR}.${Boost_VERSION_MINOR}")
string(JOIN ", " CPACK_DEBIAN_DEV_PACKAGE_DEPENDS "${same_meseta}" libboost${boost}-dev libboost-program-options${boost}-dev
       libprotobuf-dev libre2-dev libsimdjson-dev libyaml-cpp-dev pkg-config zlib1g-dev)
set(CPACK_DEBIAN_DEV_PACKAGE_RECOMMENDS "make | ninja-build")
# Debian 12 and 13 have no such versions of the two tools. Only the component testing needs the libraries.
set(CPACK_DEBIAN_DEV_PACKAGE_SUGGESTS "cmake (>= 4.4), g++ (>= 4:16), libgmock-dev, libgtest-dev, librapidcheck-dev")

# It does not depend on meseta, as the machine of a framework needs nothing else.
if(TARGET libmesos)
  meseta_package(JVM meseta-libmesos libmesos)
  install(FILES "${debian}/libmesos.lintian-overrides" RENAME meseta-libmesos
          DESTINATION "${CMAKE_INSTALL_DATAROOTDIR}/lintian/overrides" COMPONENT debian_JVM)
  set(CPACK_DEBIAN_JVM_DESCRIPTION "The library libmesos.so, with which Spark and other frameworks on the JVM\nreach a cluster of Meseta.")
  set(CPACK_DEBIAN_JVM_PACKAGE_SECTION java)
  # The libraries that it brings were built for the glibc of this system.
  execute_process(COMMAND getconf GNU_LIBC_VERSION OUTPUT_VARIABLE glibc)
  string(REGEX MATCH "[0-9.]+" glibc "${glibc}")
  set(CPACK_DEBIAN_JVM_PACKAGE_DEPENDS "libc6 (>= ${glibc})")
  set(CPACK_DEBIAN_JVM_PACKAGE_SUGGESTS default-jre-headless)
endif()

get_property(CPACK_MESETA_LEFT_OUT GLOBAL PROPERTY meseta_parts_left_out)
set(CPACK_PROJECT_CONFIG_FILE "${PROJECT_SOURCE_DIR}/tools/cmake/MesetaPackageCheck.cmake")
set(CPACK_MESETA_STRIP "${CMAKE_STRIP}")
set(CPACK_PRE_BUILD_SCRIPTS "${PROJECT_SOURCE_DIR}/tools/cmake/MesetaPackageProgram.cmake" "${PROJECT_SOURCE_DIR}/tools/cmake/MesetaPackageModes.cmake")
include(CPack)
