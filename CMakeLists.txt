cmake_minimum_required(VERSION 3.25)
project(meseta VERSION 0.1.0 DESCRIPTION "A deterministic cluster scheduler core" LANGUAGES CXX)

option(BUILD_TESTING "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(BUILD_BENCHMARKS "Build the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(DEVELOPER "Warnings are errors, headers are checked to compile alone" OFF)
option(MESETA_JEMALLOC
       "Link meseta with jemalloc; without it, simulating a million tasks takes a fifth longer" ON)
set(MESETA_SANITIZE "" CACHE STRING "Sanitizers for the libraries, such as address,undefined")
set(MESETA_PARTS all CACHE STRING "What to build, a list of: engine sim linux all")

list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/cmake")
include(MesetaSetup)
include(MesetaPrecompile)
include(MesetaTargets)

add_subdirectory(engine)
add_subdirectory(workload)
add_subdirectory(services)
add_subdirectory(report)
meseta_subdirectory(regex FOR sim linux)
meseta_subdirectory(api FOR linux)
add_subdirectory(scenarios)
meseta_subdirectory(cast FOR sim linux)
meseta_subdirectory(backends/sim FOR sim)
meseta_subdirectory(backends/linux FOR linux)
meseta_subdirectory(cli FOR all)

# Before bench, whose programs are tests too.
if(BUILD_TESTING)
  enable_testing()
  add_subdirectory(tests)
endif()
if(BUILD_BENCHMARKS)
  meseta_subdirectory(bench FOR all)
endif()

include(MesetaInstall)
