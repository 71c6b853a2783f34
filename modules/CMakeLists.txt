# What a module is built with. It has its own copy of the engine's values, so it needs no symbol of the program.
meseta_library(module DEPS engine_resources)
target_compile_definitions(module INTERFACE "MESETA_VERSION=\"${PROJECT_VERSION}\"")
set_target_properties(engine_base engine_resources PROPERTIES POSITION_INDEPENDENT_CODE ON)
foreach(library engine_base engine_resources)
  target_compile_options(${library} PRIVATE -fno-semantic-interposition)
endforeach()

if(MESETA_WITH_LUA)
  add_subdirectory(lua)
endif()
