file(GLOB sources CONFIGURE_DEPENDS *.cpp)
meseta_add_module(meseta_lua ${sources})
meseta_compile_options(meseta_lua)
meseta_join(meseta_lua)
target_link_libraries(meseta_lua PRIVATE PkgConfig::lua)
# The program looks for modules in the folder `modules` beside it.
set_target_properties(meseta_lua PROPERTIES LIBRARY_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/modules")
set_property(GLOBAL APPEND PROPERTY meseta_modules meseta_lua)
