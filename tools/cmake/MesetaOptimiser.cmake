# Tells the optimiser of GCC where its work pays, as it takes most of the time of a build.

# These libraries keep -O3, because an event passes through dozens of their small functions. All other hot units get -O2.
set(meseta_hottest_libraries "^(engine_[a-z]+|model_workload|backends_sim|bench_.*)$")
# In a joined unit, GCC would reach its default limit of growth before it has inlined the small functions of the hottest libraries.
set(meseta_hottest_flags --param=inline-unit-growth=250 --param=max-inline-insns-auto=80)
# Code of a tuned library that no training run reaches is optimised for size. So a library is tuned only if the runs use much of it.
set(meseta_tuned_libraries "^(engine_[a-z]+|api|backends_sim|model_(components|results|scenario|workload)|text)$")

if(MESETA_PROFILE AND NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  message(FATAL_ERROR "MESETA_PROFILE needs GCC; use ./dev tune")
elseif(MESETA_PROFILE STREQUAL "generate")
  set(meseta_profile_flags -fprofile-generate)
  add_link_options(-fprofile-generate)
elseif(MESETA_PROFILE STREQUAL "use")
  # Threads lose some counts. All code that has run is hot, as the daemons' code would otherwise look cold beside a long simulation.
  set(meseta_profile_flags -fprofile-use -fprofile-correction -flto --param=hot-bb-count-ws-permille=1000)
  add_link_options(-flto=auto --param=hot-bb-count-ws-permille=1000)
elseif(MESETA_PROFILE)
  message(FATAL_ERROR "MESETA_PROFILE: '${MESETA_PROFILE}': expected generate or use")
endif()

# meseta_optimise(TARGET units...): sets the flags of the hot units of a target.
function(meseta_optimise target)
  string(TOUPPER "${CMAKE_BUILD_TYPE}" type)
  if(MESETA_SANITIZE OR NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU" OR NOT CMAKE_CXX_FLAGS_${type} MATCHES "-O3")
    return()
  endif()
  set(flags -O2)
  if(target MATCHES "${meseta_hottest_libraries}")
    set(flags ${meseta_hottest_flags})
  endif()
  if(target MATCHES "${meseta_tuned_libraries}")
    list(APPEND flags ${meseta_profile_flags})
  endif()
  set_property(SOURCE ${ARGN} APPEND PROPERTY COMPILE_OPTIONS ${flags})
endfunction()
