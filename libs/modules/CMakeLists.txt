# What a module is built with. It has its own copy of the engine's values, so it needs no symbol of the program.
meseta_library(module DEPS engine_resources)
target_compile_definitions(module INTERFACE "MESETA_VERSION=\"${PROJECT_VERSION}\"")
set_target_properties(engine_base engine_resources PROPERTIES POSITION_INDEPENDENT_CODE ON)
foreach(library engine_base engine_resources)
  target_compile_options(${library} PRIVATE -fno-semantic-interposition)
endforeach()

# meseta_own_module(NAME libraries...): the sources of this folder as a module that comes with Meseta.
function(meseta_own_module name)
  file(GLOB sources CONFIGURE_DEPENDS *.cpp)
  meseta_add_module(${name} ${sources})
  meseta_compile_options(${name} EXCEPTIONS)
  meseta_join(${name})
  target_link_libraries(${name} PRIVATE ${ARGN})
  # The program looks for modules in the folder `modules` beside it.
  set_target_properties(${name} PROPERTIES LIBRARY_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/modules")
  set_property(GLOBAL APPEND PROPERTY meseta_modules ${name})
endfunction()

add_subdirectory(loader)
add_subdirectory(log_hook)
if(MESETA_WITH_LINUX)
  add_subdirectory(jwt)
endif()
if(MESETA_WITH_LUA)
  add_subdirectory(lua)
endif()
