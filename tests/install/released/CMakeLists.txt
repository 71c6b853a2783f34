# Programs of earlier releases: each file uses the older names and headers of one folder.
cmake_minimum_required(VERSION 3.25)
project(released LANGUAGES CXX)

find_package(meseta 0.1 REQUIRED COMPONENTS cli)

file(GLOB sources *.cpp)
# These are one unit, as their common headers take nearly all of the time. Lower folders come first and cannot include higher
# ones, so no file gets the names of its folder from another file.
set(joined engine_event engine_allocator engine_scheduler engine_agent engine_master workload scenarios cast backends_sim cli)
list(TRANSFORM joined REPLACE ".+" "${CMAKE_CURRENT_SOURCE_DIR}/\\0.cpp")
list(REMOVE_ITEM sources ${joined})

# Each older path is there, and compiles.
set(root "${CMAKE_CURRENT_SOURCE_DIR}/../../..")
file(STRINGS "${root}/tools/cmake/moved_headers.txt" headers REGEX "^[^#]")
list(TRANSFORM headers REPLACE " .*" "")
file(GLOB_RECURSE with_names RELATIVE "${root}/tools/cmake/compat" "${root}/tools/cmake/compat/*")
list(APPEND headers ${with_names})
# So is each header that a release has installed. The examples of the releases compile too, each with only its own includes.
set(written "${CMAKE_CURRENT_BINARY_DIR}/of_releases")
execute_process(COMMAND python3 tests/install/released/write_sources.py "${written}" WORKING_DIRECTORY "${root}"
                COMMAND_ERROR_IS_FATAL ANY)
file(STRINGS "${written}/headers.txt" listed)
list(APPEND headers ${listed})
list(REMOVE_DUPLICATES headers)
file(GLOB examples "${written}/*.cpp")
list(TRANSFORM headers REPLACE ".+" "#include \"\\0\"\n")
file(WRITE "${CMAKE_CURRENT_BINARY_DIR}/older_paths.cpp" ${headers})
list(APPEND joined "${CMAKE_CURRENT_BINARY_DIR}/older_paths.cpp")
set_source_files_properties(${joined} PROPERTIES UNITY_GROUP joined)

add_compile_options(-Wall -Werror -Wno-deprecated-declarations)
set_source_files_properties(${examples} PROPERTIES COMPILE_OPTIONS -fsyntax-only)
add_library(released OBJECT ${joined} ${sources})
target_compile_options(released PRIVATE -fsyntax-only)
set_target_properties(released PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
set(targets api_scenario_proto backends_sim cast cli engine_clock engine_launcher engine_store engine_transport loader module regex
            report scenario scenarios services workload)
list(TRANSFORM targets PREPEND meseta::)
target_link_libraries(released PRIVATE ${targets})
if(examples)
  add_library(examples OBJECT ${examples})
  target_precompile_headers(examples PRIVATE <engine/scheduler/policy.hpp>)  # Each has a policy, so none can do without it.
  target_link_libraries(examples PRIVATE ${targets})
endif()
