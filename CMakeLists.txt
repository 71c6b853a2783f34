cmake_minimum_required(VERSION 4.4)
project(meseta VERSION 0.4.0 DESCRIPTION "A deterministic cluster scheduler core" LANGUAGES CXX)

option(BUILD_TESTING "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(BUILD_BENCHMARKS "Build the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(DEVELOPER "Headers are checked to compile alone, and a missing package fails a test" OFF)
option(MESETA_WERROR "Warnings are errors" OFF)
option(MESETA_ALL_COLD "Optimise nothing, for a program that is needed soon and runs once" OFF)
option(MESETA_ONLY_RUN "The program has only the subcommand run; for the preset first" OFF)
set(MESETA_PROFILE "" CACHE STRING "For ./dev tune: generate or use a profile of the libraries that are tuned")
set(MESETA_SANITIZE "" CACHE STRING "Sanitizers for the libraries, such as address,undefined")
set(MESETA_PARTS all CACHE STRING "What to build, a list of: engine sim linux all")

list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/tools/cmake")
include(MesetaSetup)
include(MesetaPrecompile)
include(MesetaOptimiser)
include(MesetaJoin)
include(MesetaTargets)
include(MesetaEmbed)
include(MesetaModule)
include(MesetaParts)

# Each is an option, such as MESETA_LINUX. docs/reference/installation.md lists them.
meseta_part(LINUX "Linux backend" FOR linux PACKAGES
  "libacl1-dev PKG_CONFIG libacl libacl"
  "libarchive-dev PKG_CONFIG libarchive libarchive"
  "libcap-dev PKG_CONFIG libcap libcap>=2.43"
  "libcrypt-dev PKG_CONFIG libcrypt libcrypt"
  "libcurl4-openssl-dev PKG_CONFIG libcurl libcurl>=7.85"
  "libjwt-dev PKG_CONFIG libjwt libjwt<3"
  "libkainjow-mustache-dev HEADER MUSTACHE_INCLUDE_DIR kainjow/mustache.hpp"
  "libnl-idiag-3-dev PKG_CONFIG libnl_idiag libnl-idiag-3.0"
  "libnl-route-3-dev PKG_CONFIG libnl_route libnl-route-3.0>=3.7"
  "libseccomp-dev PKG_CONFIG libseccomp libseccomp"
  "libspdlog-dev CMAKE spdlog"
  "libsqlite3-dev PKG_CONFIG sqlite3 sqlite3"
  "libssl-dev CMAKE OpenSSL 3")
meseta_part(DOCKER "Docker containerizer" NEEDS LINUX)
meseta_part(ZOOKEEPER "Masters on ZooKeeper" NEEDS LINUX PACKAGES "libzookeeper-mt-dev LIBRARY ZOOKEEPER_LIBRARY zookeeper_mt")
meseta_part(ETCD "Masters on etcd" NEEDS LINUX)
meseta_part(WEB "Web page" NEEDS LINUX PACKAGES "libjs-dygraphs DATA DYGRAPHS_DIR javascript/dygraphs/dygraph.min.js")
# The build of Lua for C++ raises errors as exceptions, so destructors run.
meseta_part(LUA "Lua module" PACKAGES "liblua5.4-dev PKG_CONFIG lua lua5.4-c++")
# Without it, simulating a million tasks takes a fifth longer.
meseta_part(JEMALLOC "jemalloc" FOR all PACKAGES "libjemalloc-dev PKG_CONFIG jemalloc jemalloc")
meseta_part(LIBMESOS "libmesos" EXTRA NEEDS ZOOKEEPER PACKAGES "default-jdk-headless JDK JNI_INCLUDE_DIR jni.h" "patchelf PROGRAM PATCHELF patchelf")

meseta_subdirectory(engine)
meseta_subdirectory(libs/text FOR sim linux)
meseta_subdirectory(libs/modules)
meseta_subdirectory(libs/placement)
meseta_subdirectory(libs/services)
meseta_subdirectory(libs/api FOR linux all)
meseta_subdirectory(libs/model FOR sim linux)
meseta_subdirectory(backends/sim FOR sim)
meseta_subdirectory(backends/linux FOR linux)
meseta_subdirectory(apps/planning FOR all)
if(MESETA_WITH_LINUX)
  meseta_subdirectory(apps/harness FOR all)
endif()
meseta_subdirectory(apps/cli FOR all)
if(NOT MESETA_ONLY_RUN)
  meseta_subdirectory(apps/testing FOR all)
endif()
if(MESETA_WITH_LIBMESOS)
  meseta_subdirectory(apps/libmesos)
endif()

if(BUILD_TESTING OR BUILD_BENCHMARKS)
  add_subdirectory(bench/allocator bench/allocator_workloads)  # build/bench/allocator is the program.
endif()
# Before bench, whose programs are tests too.
if(BUILD_TESTING)
  enable_testing()
  # The system's Python, if it is new enough. It has the packages that tests need, and starts in a fraction of the time that
  # one behind a launcher such as pyenv takes.
  set(python /usr/bin/python3)
  execute_process(COMMAND ${python} -c "import sys; sys.exit(sys.version_info < (3, 11))" RESULT_VARIABLE unfit)
  if(unfit)
    set(python python3)
  endif()
  add_subdirectory(tests)
endif()
if(BUILD_BENCHMARKS)
  meseta_subdirectory(bench FOR all)
endif()

include(MesetaInstall)
if(PROJECT_IS_TOP_LEVEL)
  include(MesetaPackage)
endif()
meseta_print_parts()
