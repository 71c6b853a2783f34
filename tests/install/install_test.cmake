function(run)
  execute_process(COMMAND ${ARGN} RESULT_VARIABLE status)
  if(NOT status EQUAL 0)
    list(JOIN ARGN " " command)
    message(FATAL_ERROR "failed (${status}): ${command}")
  endif()
endfunction()

file(REMOVE_RECURSE "${work}")
foreach(component IN LISTS components)
  run("${CMAKE_COMMAND}" --install "${build}" --prefix "${work}/prefix" --component ${component} OUTPUT_QUIET)
endforeach()
run("${CMAKE_COMMAND}" -S "${source}" -B "${work}/build" -G "${generator}"
    "-DCMAKE_PREFIX_PATH=${work}/prefix" "-DCMAKE_CXX_COMPILER=${compiler}"
    "-DCMAKE_CXX_FLAGS=${flags}")
run("${CMAKE_COMMAND}" --build "${work}/build")
if(EXISTS "${work}/build/consumer")
  run("${work}/build/consumer")
endif()
