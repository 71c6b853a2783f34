# One process of it stays with each Docker container, so it is small and starts fast.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
set(linux "${PROJECT_SOURCE_DIR}/backends/linux")
set(engine "${PROJECT_SOURCE_DIR}/engine")
add_executable(meseta_docker ${sources} ../container_processes.cpp ../engine.cpp ../image.cpp ../json_object.cpp
               "${linux}/net/http_call.cpp" "${linux}/os/processes.cpp" "${linux}/os/read_file.cpp"
               "${linux}/container/image_reference.cpp" "${linux}/container/registry_login.cpp"
               "${linux}/container/kill_cgroup.cpp" "${linux}/container/plan.cpp" "${linux}/devices/device_plan.cpp"
               "${linux}/init/agent_watch.cpp" "${linux}/init/duty.cpp" "${linux}/init/ending.cpp"
               "${linux}/init/error_pipe.cpp" "${linux}/init/fetcher.cpp" "${linux}/init/grace.cpp" "${linux}/init/output.cpp"
               ${volume_sources}
               "${linux}/init/privileges.cpp" "${linux}/init/program.cpp" "${linux}/os/long_output.cpp"
               "${linux}/os/folder_tree.cpp" "${linux}/os/percent.cpp" "${linux}/os/signal_name.cpp" "${engine}/resources/json_value.cpp"
               "${engine}/resources/text_cursor.cpp" "${PROJECT_SOURCE_DIR}/text/base64.cpp")
# Sanitizers cannot be linked statically.
meseta_compile_options(meseta_docker)
meseta_join(meseta_docker COLD ALL)  # It waits for the Docker engine.
target_compile_options(meseta_docker PRIVATE -fno-sanitize=all)
target_compile_features(meseta_docker PRIVATE cxx_std_20)
target_include_directories(meseta_docker PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_options(meseta_docker PRIVATE -static -fno-sanitize=all)
set_target_properties(meseta_docker PROPERTIES OUTPUT_NAME meseta-docker
                      RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
