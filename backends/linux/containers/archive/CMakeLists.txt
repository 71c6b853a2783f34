# A separate program, so that no agent waits for a disk, or reads a user's archive with all its rights.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
meseta_borrow(sources backends/linux/containers/fetch shown_text)
meseta_borrow(sources backends/linux/io/os folder_tree)
add_executable(meseta_archive ${sources})
meseta_compile_options(meseta_archive)
meseta_join(meseta_archive)
meseta_link(meseta_archive PRIVATE engine_base PkgConfig::libarchive ZLIB::ZLIB)
set_target_properties(meseta_archive PROPERTIES OUTPUT_NAME meseta-archive
                      RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
