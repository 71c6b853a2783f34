# A separate program, so that unpacking an untrusted archive has only the rights of its task.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
meseta_borrow(sources backends/linux/containers/common download_caches layer_lock)
meseta_borrow(sources backends/linux/io/os disk_capacity folder_tree percent read_file)
add_executable(meseta_fetch ${sources})
meseta_compile_options(meseta_fetch)
meseta_join(meseta_fetch COLD ALL)
meseta_link(meseta_fetch PRIVATE engine_base PkgConfig::libarchive PkgConfig::libcurl
            OpenSSL::Crypto ZLIB::ZLIB)
set_target_properties(meseta_fetch PROPERTIES OUTPUT_NAME meseta-fetch
                      RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
