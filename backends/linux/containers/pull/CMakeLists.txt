# A separate program, so that no agent ever waits for a registry or unpacks an image.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
meseta_borrow(sources backends/linux/containers/common credential_helper health_words image_reference layer_lock registry_login download_caches plan)
meseta_borrow(sources libs/text base64)
meseta_borrow(sources backends/linux/io/os folder_tree percent disk_capacity read_file)
meseta_borrow(sources backends/linux/containers/fetch curl_client check_room sha256 shown_text)
meseta_borrow(sources engine/resources json_value text_cursor)
add_executable(meseta_pull ${sources})
meseta_compile_options(meseta_pull)
meseta_join(meseta_pull COLD ALL)  # Its time goes to libcurl, libarchive and the kernel.
target_include_directories(meseta_pull PRIVATE ${meseta_include_roots})
target_link_libraries(meseta_pull PRIVATE PkgConfig::libarchive PkgConfig::libcurl OpenSSL::Crypto)
set_target_properties(meseta_pull PROPERTIES OUTPUT_NAME meseta-pull
                      RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
