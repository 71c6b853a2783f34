# A library of its own, as the kernel's headers that libnl includes clash with those of sockets.
# libnl.hpp is private: only the sources of this folder have the path of libnl's headers.
meseta_library(netlink EXCEPT libnl COLD ALL DEPS engine_base)
target_link_libraries(netlink PRIVATE PkgConfig::libnl_route PkgConfig::libnl_idiag)
