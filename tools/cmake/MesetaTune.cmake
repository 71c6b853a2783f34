# The target `tuned`: build/meseta-tuned, the program of the packages. It is `meseta`, with the hot units of some libraries compiled
# twice more. All else is linked as it is, so the libraries that are installed stay ordinary ones.
#
#   1. meseta-counting counts what it does in the runs of tools/tune/runs.py. The result is a profile.
#   2. meseta-tuned is compiled with that profile, and optimised as a whole when it is linked.
#   3. Its digests are compared with those of `meseta`.

# Code of these that no run reaches is optimised for size. So a library belongs here only if the runs use much of it.
# backends_linux would make tuning take half as long again.
set(tuned_libraries "^(engine_[a-z]+|api|backends_sim|model_(components|results|scenario|workload)|text)$")

set(MESETA_TUNE_JOBS all CACHE STRING "Threads with which meseta-tuned is linked: a number, or all")

# No error of the configuration, as MESETA_TUNE stays on in a folder that is later built with fewer parts.
if(NOT meseta_has_cold_units OR NOT TARGET bench_daemon)
  add_custom_target(tuned VERBATIM
    COMMAND "${CMAKE_COMMAND}" -E echo "Cannot tune the program: that needs clang, joined sources, the Linux backend and the benchmarks."
    COMMAND "${CMAKE_COMMAND}" -E false)
  return()
endif()

set(tuning "${PROJECT_BINARY_DIR}/tuning")
set(profile "${tuning}/meseta.profdata")
set(tune "${PROJECT_SOURCE_DIR}/tools/tune")

# meseta_variant(NAME [COMPILE flags...] [LINK flags...] [DEPENDS files...]): the program meseta-NAME. Its own objects come before
# the libraries, so the linker takes no hot unit from those. Sets NAME_objects.
function(meseta_variant name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "COMPILE;LINK;DEPENDS")
  get_property(libraries GLOBAL PROPERTY meseta_libraries)
  list(FILTER libraries INCLUDE REGEX "${tuned_libraries}")
  set(objects)
  foreach(library IN LISTS libraries)
    get_target_property(units ${library} SOURCES)
    list(FILTER units INCLUDE REGEX "/joined/${library}_(exceptions_)?[0-9]+[.]cpp$")
    if(NOT units)
      continue()
    endif()
    set(target ${name}_${library})
    add_library(${target} OBJECT EXCLUDE_FROM_ALL)
    foreach(unit IN LISTS units)
      # A copy, as OBJECT_DEPENDS belongs to the file and not to the target.
      cmake_path(GET unit FILENAME copy)
      set(copy "${tuning}/${name}/${copy}")
      configure_file("${unit}" "${copy}" COPYONLY)
      target_sources(${target} PRIVATE "${copy}")
      foreach(property COMPILE_OPTIONS OBJECT_DEPENDS)
        get_property(value SOURCE "${unit}" TARGET_DIRECTORY ${library} PROPERTY ${property})
        set_property(SOURCE "${copy}" PROPERTY ${property} ${value})
      endforeach()
      set_property(SOURCE "${copy}" APPEND PROPERTY OBJECT_DEPENDS ${arg_DEPENDS})
    endforeach()
    foreach(property COMPILE_DEFINITIONS INCLUDE_DIRECTORIES LINK_LIBRARIES)
      get_property(value TARGET ${library} PROPERTY ${property})
      set_property(TARGET ${target} PROPERTY ${property} ${value})
    endforeach()
    get_target_property(options ${library} COMPILE_OPTIONS)
    list(FILTER options EXCLUDE REGEX "^SHELL:-mllvm ")  # The profile says what to inline.
    # Without the last, the profile would know a function of one file by the folder of the copy.
    target_compile_options(${target} PRIVATE ${options} ${arg_COMPILE} "SHELL:-mllvm -static-func-full-module-prefix=false")
    set_target_properties(${target} PROPERTIES EXPORT_COMPILE_COMMANDS OFF UNITY_BUILD OFF)
    add_dependencies(${target} ${library})
    list(APPEND objects "$<TARGET_OBJECTS:${target}>")
  endforeach()

  add_executable(meseta-${name} EXCLUDE_FROM_ALL ${objects} "$<TARGET_OBJECTS:meseta>")
  foreach(property LINK_LIBRARIES LINK_OPTIONS)
    get_property(value TARGET meseta PROPERTY ${property})
    set_property(TARGET meseta-${name} PROPERTY ${property} ${value})
  endforeach()
  target_link_options(meseta-${name} PRIVATE -fuse-ld=lld ${arg_LINK})
  add_dependencies(meseta-${name} meseta)
  set(${name}_objects ${objects} PARENT_SCOPE)
endfunction()

# The counters are placed before most inlining, so leaving that out changes no count, and saves much time of the compiler.
meseta_variant(counting LINK -fprofile-generate
  COMPILE -fprofile-generate "SHELL:-mllvm -inline-threshold=0" "SHELL:-mllvm -inlinehint-threshold=0" -fno-unroll-loops -fno-vectorize
          -fno-slp-vectorize)

execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-prog-name=llvm-profdata OUTPUT_VARIABLE profdata
                OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
# It depends on the objects and not on the program, which each commit changes.
add_custom_command(OUTPUT "${profile}" DEPENDS ${counting_objects} "${tune}/runs.py" "${tune}/train.py"
  COMMAND python3 "${tune}/train.py" "$<TARGET_FILE:meseta-counting>" "$<TARGET_FILE:bench_daemon>" "${profdata}" "${profile}"
  COMMENT "Training" USES_TERMINAL VERBATIM)

set(layout LINKER:-z,keep-text-section-prefix)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  list(APPEND layout LINKER:-mllvm=-enable-split-machine-functions)  # Moves the blocks that never ran out of the hot functions.
endif()
# An inline function has other blocks in a unit with exceptions than in one without. If only one of them ran, clang warns.
meseta_variant(tuned DEPENDS "${profile}" COMPILE -flto=thin "-fprofile-use=${profile}" -Wno-backend-plugin
  LINK -flto=thin ${layout} "LINKER:--thinlto-cache-dir=${tuning}/linked,--thinlto-jobs=${MESETA_TUNE_JOBS}")

add_custom_command(OUTPUT "${tuning}/compared" DEPENDS meseta meseta-tuned "${tune}/runs.py" "${tune}/compare.py"
  COMMAND python3 "${tune}/compare.py" "$<TARGET_FILE:meseta>" "$<TARGET_FILE:meseta-tuned>"
  COMMAND "${CMAKE_COMMAND}" -E touch "${tuning}/compared"
  COMMENT "Comparing the digests" USES_TERMINAL VERBATIM)
add_custom_target(tuned DEPENDS "${tuning}/compared")
