# A separate program, so that unpacking an untrusted archive has only the rights of its task.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(meseta_fetch ${sources} ../container/kept_files.cpp ../container/layer_lock.cpp
               ../os/disk_room.cpp ../os/folder_tree.cpp ../os/percent.cpp ../os/read_file.cpp)
meseta_compile_options(meseta_fetch)
meseta_join(meseta_fetch COLD ALL)
meseta_link(meseta_fetch PRIVATE engine_base PkgConfig::libarchive PkgConfig::libcurl
            OpenSSL::Crypto ZLIB::ZLIB)
set_target_properties(meseta_fetch PROPERTIES OUTPUT_NAME meseta-fetch
                      RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}")
