# A separate program, so that no agent ever waits for a registry or unpacks an image.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
set(linux "${PROJECT_SOURCE_DIR}/backends/linux")
set(resources "${PROJECT_SOURCE_DIR}/engine/resources")
add_executable(meseta_pull ${sources} "${linux}/container/image_reference.cpp"
               "${linux}/container/layer_lock.cpp" "${linux}/container/registry_login.cpp"
               "${PROJECT_SOURCE_DIR}/text/base64.cpp"
               "${linux}/container/kept_files.cpp" "${linux}/container/plan.cpp" "${linux}/os/folder_tree.cpp" "${linux}/os/percent.cpp"
               "${linux}/fetch/curl_client.cpp" "${linux}/fetch/check_room.cpp" "${linux}/fetch/sha256.cpp" "${linux}/fetch/shown_text.cpp"
               "${linux}/os/disk_room.cpp" "${linux}/os/read_file.cpp" "${resources}/json_value.cpp"
               "${resources}/text_cursor.cpp")
meseta_compile_options(meseta_pull)
meseta_join(meseta_pull COLD ALL)  # Its time goes to libcurl, libarchive and the kernel.
target_compile_features(meseta_pull PRIVATE cxx_std_20)
target_include_directories(meseta_pull PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(meseta_pull PRIVATE PkgConfig::libarchive PkgConfig::libcurl OpenSSL::Crypto)
set_target_properties(meseta_pull PROPERTIES OUTPUT_NAME meseta-pull
                      RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
