# What a module is built with. It has its own copy of the engine's values, so it needs no symbol of the program.
meseta_library(module DEPS engine_resources)
target_compile_definitions(module INTERFACE "MESETA_VERSION=\"${PROJECT_VERSION}\"")
set_target_properties(engine_base engine_resources PROPERTIES POSITION_INDEPENDENT_CODE ON)
foreach(library engine_base engine_resources)
  target_compile_options(${library} PRIVATE -fno-semantic-interposition)
endforeach()

if(MESETA_LUA)
  find_package(PkgConfig REQUIRED)
  # The build for C++ raises errors as exceptions, so destructors run.
  pkg_check_modules(lua IMPORTED_TARGET lua5.4-c++)
  if(lua_FOUND)
    add_subdirectory(lua)
  else()
    message(WARNING "Allocation policies in Lua are left out: liblua5.4-dev is missing. "
                    "Install it, or set -DMESETA_LUA=OFF.")
  endif()
endif()
