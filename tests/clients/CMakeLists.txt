# Frameworks as their authors write them, against the program. On an idle machine none of them takes more
# than 15 s, but `survival`, `docker`, `docker_faults`, `web_page` and `up_proxy`, which take a minute or two; limits
# are ten times that, so that other work beside the tests does no harm.
if(TARGET meseta)
  file(GLOB tests RELATIVE "${PROJECT_SOURCE_DIR}/tests/clients" CONFIGURE_DEPENDS *_test.py)
  if(NOT MESETA_WITH_LINUX)
    set(tests check_test.py modules_test.py report_files_test.py sweep_test.py trace_test.py)
  elseif(NOT MESETA_WITH_DOCKER)
    list(FILTER tests EXCLUDE REGEX "^(docker.*|podman|up_proxy)_test.py$")
  endif()
  if(NOT MESETA_WITH_WEB)
    list(FILTER tests EXCLUDE REGEX "^web")
  endif()
  foreach(file IN LISTS tests)
    string(REPLACE "_test.py" "" test "${file}")
    set(classes "")
    if(test STREQUAL "exec" AND NOT MESETA_WITH_DOCKER)
      set(classes Plain Isolated Targets)
    elseif(test STREQUAL "modules" AND NOT MESETA_WITH_LINUX)
      set(classes Flags Simulations)
    endif()
    set(timeout 300)
    if(test MATCHES "^(survival|docker|docker_faults|web_page)$")
      set(timeout 900)
    elseif(test STREQUAL "up_proxy")
      set(timeout 1200)
    endif()
    add_test(NAME clients.${test} COMMAND python3 tests/clients/${file} ${classes}
             WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
    set_tests_properties(clients.${test} PROPERTIES LABELS linux TIMEOUT ${timeout}
                         ENVIRONMENT "MESETA=$<TARGET_FILE:meseta>")
  endforeach()
endif()

# Not through the runner, which could hide its own failure.
add_test(NAME runner_test COMMAND python3 tests/runner_test.py WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}")
set_tests_properties(runner_test PROPERTIES LABELS tidy TIMEOUT 300)
