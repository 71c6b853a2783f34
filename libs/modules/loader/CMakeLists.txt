meseta_library(modules_loader COLD * !guarded_access !guarded_hooks !guarded_policy EXCEPTIONS ALL DEPS module)
target_link_libraries(modules_loader PUBLIC ${CMAKE_DL_LIBS})
# These checks compare the addresses of type information, of which each module has its own copy.
if(MESETA_SANITIZE MATCHES "undefined")
  target_compile_options(modules_loader PRIVATE -fno-sanitize=vptr $<$<CXX_COMPILER_ID:Clang>:-fno-sanitize=function>)
endif()
