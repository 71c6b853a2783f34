find_package(OpenSSL 3 REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(ZLIB REQUIRED)
pkg_check_modules(sqlite3 REQUIRED IMPORTED_TARGET sqlite3)
pkg_check_modules(libcrypt REQUIRED IMPORTED_TARGET libcrypt)
pkg_check_modules(libseccomp REQUIRED IMPORTED_TARGET libseccomp)
pkg_check_modules(libjwt REQUIRED IMPORTED_TARGET libjwt)
find_package(spdlog REQUIRED)

add_subdirectory(netlink)
meseta_library(backends_linux DEPS netlink api engine_loop engine_master engine_agent regex report scenarios cast PkgConfig::sqlite3
                                   PkgConfig::libcrypt PkgConfig::libjwt PkgConfig::libseccomp OpenSSL::SSL ZLIB::ZLIB spdlog::spdlog)
target_compile_definitions(backends_linux PRIVATE "MESETA_VERSION=\"${PROJECT_VERSION}\"")

add_subdirectory(fetch)
add_subdirectory(init)
add_subdirectory(pull)
add_subdirectory(containerizers/docker/keeper)
