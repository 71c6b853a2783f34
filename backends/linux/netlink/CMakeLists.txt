# A library of its own, as the kernel's headers that libnl includes clash with those of sockets.
# libnl.hpp is private: only the sources of this folder have the path of libnl's headers.
pkg_check_modules(libnl REQUIRED IMPORTED_TARGET libnl-route-3.0>=3.7 libnl-idiag-3.0)
meseta_library(netlink EXCEPT libnl DEPS engine_base)
target_link_libraries(netlink PRIVATE PkgConfig::libnl)
