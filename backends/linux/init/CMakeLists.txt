# One process of it stays with each task, so it is small and starts fast.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(meseta_init ${sources} ../container/kill_cgroup.cpp ../container/plan.cpp
               ../devices/device_filter.cpp ../devices/device_plan.cpp
               ../os/folder_tree.cpp ../os/long_output.cpp ../os/percent.cpp ../os/signal_name.cpp)
# Sanitizers cannot be linked statically.
meseta_compile_options(meseta_init)
meseta_join(meseta_init)
target_compile_options(meseta_init PRIVATE -fno-sanitize=all)
target_compile_features(meseta_init PRIVATE cxx_std_20)
target_include_directories(meseta_init PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_options(meseta_init PRIVATE -static -fno-sanitize=all)
set_target_properties(meseta_init PROPERTIES OUTPUT_NAME meseta-init
                      RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
