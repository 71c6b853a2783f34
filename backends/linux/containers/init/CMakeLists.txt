# One process of it stays with each task, so it is small and starts fast.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
meseta_borrow(sources backends/linux/containers/common kill_cgroup plan)
meseta_borrow(sources backends/linux/containers/devices device_filter device_plan)
meseta_borrow(sources backends/linux/io/os folder_tree long_output output_times percent signal_name)
add_executable(meseta_init ${sources})
meseta_compile_options(meseta_init)
meseta_join(meseta_init)
target_include_directories(meseta_init PRIVATE ${meseta_include_roots})
# Sanitizers cannot be linked statically. So the program is dynamic with MESETA_SANITIZE, and ignores those of CMAKE_CXX_FLAGS.
if(NOT MESETA_SANITIZE)
  target_compile_options(meseta_init PRIVATE -fno-sanitize=all)
  target_link_options(meseta_init PRIVATE -static -fno-sanitize=all)
endif()
set_target_properties(meseta_init PROPERTIES OUTPUT_NAME meseta-init
                      RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
