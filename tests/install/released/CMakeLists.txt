# Programs of earlier releases: each file uses the older names and headers of one folder.
cmake_minimum_required(VERSION 3.25)
project(released LANGUAGES CXX)

find_package(meseta 0.1 REQUIRED COMPONENTS cli)

file(GLOB sources *.cpp)
# These are one unit, as their common headers take nearly all of the time. Lower folders come first and cannot include higher
# ones, so no file gets the names of its folder from another file.
set(joined engine_event engine_allocator engine_scheduler engine_agent engine_master workload scenarios cast)
list(TRANSFORM joined REPLACE ".+" "${CMAKE_CURRENT_SOURCE_DIR}/\\0.cpp")
list(REMOVE_ITEM sources ${joined})
set_source_files_properties(${joined} PROPERTIES UNITY_GROUP joined)

add_library(released OBJECT ${joined} ${sources})
set_target_properties(released PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
target_compile_options(released PRIVATE -fsyntax-only -Wall -Werror -Wno-deprecated-declarations)
target_link_libraries(released PRIVATE meseta::cli)
