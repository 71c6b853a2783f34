# Tells the optimiser of clang where its work pays, as it takes three quarters of the time of a build.

set(meseta_not_inlined_file "${CMAKE_CURRENT_LIST_DIR}/not_inlined.txt")
file(STRINGS "${meseta_not_inlined_file}" meseta_not_inlined REGEX "^[^#]")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${meseta_not_inlined_file}")

function(meseta_optimiser_options target)
  # A text is built from many calls of these. Each copies or allocates, so inlining it gains little, and makes the code up to a
  # quarter larger.
  list(TRANSFORM meseta_not_inlined REPLACE "^.+$" "-force-attribute=\\0:noinline" OUTPUT_VARIABLE options)
  # A second pass hardly ever finds more to combine. Clang 19 makes none.
  if(CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
    list(APPEND options -instcombine-max-iterations=1)
  endif()
  if(target MATCHES "^(engine_[a-z]+|model_workload|backends_sim)$" AND NOT MESETA_SANITIZE)
    # An event passes through dozens of small functions with CHECKs, which clang finds too long to inline.
    list(APPEND options -inline-threshold=700)
  elseif(target MATCHES "^(backends_linux|cli.*|harness|mesos_jni)$")
    # Their time goes into the kernel and other libraries, so only short functions are inlined.
    list(APPEND options -inline-threshold=125 -inlinehint-threshold=175)
  endif()
  list(TRANSFORM options PREPEND "SHELL:-mllvm ")
  target_compile_options(${target} PRIVATE ${options})
  # The loops of these call functions and build texts. Unrolling or vectorising them would only cost the compiler time.
  if(target MATCHES "^(api|backends_linux|cli.*|harness|mesos_jni|model_reader)$")
    target_compile_options(${target} PRIVATE -fno-unroll-loops -fno-vectorize -fno-slp-vectorize)
  endif()
endfunction()
