find_package(PkgConfig REQUIRED)
# A newer RE2 needs Abseil, whose parts require each other so often that pkgconf would need half a minute for all levels.
set(ENV{PKG_CONFIG_MAXIMUM_TRAVERSE_DEPTH} 3)
pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET GLOBAL re2)
unset(ENV{PKG_CONFIG_MAXIMUM_TRAVERSE_DEPTH})
find_package(simdjson REQUIRED)
find_package(yaml-cpp REQUIRED)
find_package(ZLIB REQUIRED)
meseta_library(text DEPS engine_event PkgConfig::RE2 simdjson::simdjson yaml-cpp ZLIB::ZLIB
               INTERNAL foreign_yaml input_file page_values simple_yaml text_stream utc_time yaml_stream
               COLD flag_value known_names raw_terminal readable screen shell_word terminal utc_time wrapping yaml_text
               EXCEPTIONS yaml)
