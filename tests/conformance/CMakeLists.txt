# Tests of Apache Mesos, restated against real daemons. README.md has the rules.
if(NOT TARGET meseta OR NOT MESETA_WITH_LINUX)
  return()
endif()

set(variables "MESETA=$<TARGET_FILE:meseta>" "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/clients")
file(GLOB tests RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" CONFIGURE_DEPENDS *_test.py)
if(NOT MESETA_WITH_DOCKER)
  list(REMOVE_ITEM tests docker_test.py)
endif()
foreach(file IN LISTS tests)
  string(REPLACE "_test.py" "" test "${file}")
  add_test(NAME conformance.${test}
           COMMAND "${python}" tests/runner.py --own-network --case-timeout=500 tests/conformance/${file}
           WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
  set_tests_properties(conformance.${test} PROPERTIES LABELS linux TIMEOUT 1200 SKIP_RETURN_CODE 77 ENVIRONMENT "${variables}")
  if(test STREQUAL "docker")
    meseta_schedule_test(conformance.${test} 20)
  else()
    meseta_schedule_test(conformance.${test} 5)
  endif()
endforeach()

add_test(NAME conformance.table COMMAND "${python}" tests/conformance/table.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(conformance.table PROPERTIES LABELS tidy ENVIRONMENT "${variables}")
