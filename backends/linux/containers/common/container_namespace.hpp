// make_container_namespace() makes a network namespace with the settings that tasks expect.
//
// A new namespace has the kernel's defaults. This one has the TCP settings that the host had when
// the process made its first. It also has its own table of TCP sockets, which Linux can give since
// 6.1: otherwise the statistics of each container walk through the sockets of all.
#pragma once

#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta {

[[nodiscard]] Result<NetworkNamespace> make_container_namespace();

}  // namespace meseta
