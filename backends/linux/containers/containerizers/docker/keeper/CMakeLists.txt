# One process of it stays with each Docker container, so it is small and starts fast.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
meseta_borrow(sources backends/linux/containers/containerizers/docker container_processes covered_folders engine image json_object pulled_images)
meseta_borrow(sources backends/linux/io/net http_call)
meseta_borrow(sources backends/linux/io/os disk_capacity processes read_file long_output output_times folder_tree percent signal_name)
meseta_borrow(sources backends/linux/containers/common credential_helper image_reference registry_login kill_cgroup plan)
meseta_borrow(sources backends/linux/containers/devices device_plan)
meseta_borrow(sources backends/linux/containers/init agent_watch duty ending error_pipe fetcher folder_copy grace nested_keeper output output_writer privileges program)
meseta_borrow(sources engine/resources json_value text_cursor)
meseta_borrow(sources libs/text base64)
meseta_borrow(sources engine/base check)
add_executable(meseta_docker ${sources} ${volume_sources})
# It also runs inside containers, whose images need not have any library. So it must be static, which sanitizers do not allow.
meseta_compile_options(meseta_docker UNSANITIZED EXCEPTIONS)  # Beast has a `throw`.
meseta_join(meseta_docker COLD ALL)  # It waits for the Docker engine.
target_compile_options(meseta_docker PRIVATE -fno-sanitize=all)
target_include_directories(meseta_docker PRIVATE ${meseta_include_roots})
target_link_options(meseta_docker PRIVATE -static -fno-sanitize=all)
set_target_properties(meseta_docker PROPERTIES OUTPUT_NAME meseta-docker
                      RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
